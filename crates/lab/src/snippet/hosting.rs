//! Resolves the URLs from which a published figure loads its files, and validates the URLs that the
//! author types.

use highwater_i18n::{Text, say};

/// The file name of the ZIP archive of the widget files, which is in the site root.
pub const ARCHIVE_FILE_NAME: &str = "highwater-widget.zip";
/// The name of the top-level folder in [`ARCHIVE_FILE_NAME`].
pub const ARCHIVE_FOLDER_NAME: &str = "highwater";
/// The name of the folder for the author's own pictures. They stay out of [`ARCHIVE_FOLDER_NAME`],
/// which an update may replace.
pub const PICTURE_FOLDER_NAME: &str = "highwater-pictures";
/// The URL of the widget files when the author unpacks the ZIP archive in the root of their site.
pub const DEFAULT_FOLDER_URL: &str = "/highwater/";
/// The example of a public Highwater URL in the Share dialog's hints and errors.
pub const EXAMPLE_ADDRESS: &str = "https://lab.example/";

/// The hosting options of the Share dialog, as the author typed them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Hosting {
    /// The URL of a public copy of Highwater. It is used only if the Share dialog itself is served
    /// from a loopback address such as `localhost`.
    pub address: String,
    /// Whether the author's own site serves the widget files.
    pub own_files: bool,
    /// The URL of the widget files on the author's site. If it is empty, [`DEFAULT_FOLDER_URL`] is
    /// used.
    pub folder: String,
}

/// The URLs that a snippet uses, each with a trailing slash.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Addresses {
    /// The URL of the Highwater site that the snippet links to. It may be `localhost` if the author
    /// gave no public URL.
    pub(super) site: String,
    /// The URL of the widget files on the author's own site, or `None` if the Highwater site serves
    /// them.
    pub(super) folder: Option<String>,
}

impl Addresses {
    /// The URL of the folder that serves `embed.js` and `embed.html`.
    pub(super) fn widget_base_url(&self) -> &str {
        self.folder.as_ref().unwrap_or(&self.site)
    }
}

/// Why a URL that the author typed would not work for readers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AddressError {
    /// The text is not a valid URL. Holds the text and an example of a valid one.
    Malformed(String, &'static str),
    /// The URL has a loopback address such as `localhost`, which only the author can open.
    Loopback(String),
}

impl AddressError {
    pub fn message(&self, text: &Text) -> String {
        match self {
            Self::Malformed(found, example) => {
                say!(text, EmbedBadAddress, found, example = *example)
            }
            Self::Loopback(found) => say!(text, EmbedLocalAddress, found),
        }
    }
}

impl Hosting {
    /// Resolves the URLs for a snippet, ignoring invalid input. `site` is the URL of this copy of
    /// Highwater.
    pub fn addresses(&self, site: &str) -> Addresses {
        let public = self.public_site_url(site).unwrap_or_default();
        Addresses {
            site: public.unwrap_or_else(|| site.to_owned()),
            folder: self.self_hosted_url().unwrap_or_default(),
        }
    }

    /// Returns the URL at which readers can open the lab. This is normally `site`, the URL of this
    /// copy of Highwater. A copy on `localhost` uses the `address` that the author typed instead,
    /// and returns `None` while that is blank.
    pub fn public_site_url(&self, site: &str) -> Result<Option<String>, AddressError> {
        if !is_loopback(site) {
            return Ok(Some(site.to_owned()));
        }

        match self.address.trim() {
            "" => Ok(None),
            typed => parse_folder_url(typed, false).map(Some),
        }
    }

    /// The validated URL of the widget files on the author's site, or `None` if the author does not
    /// host them.
    pub fn self_hosted_url(&self) -> Result<Option<String>, AddressError> {
        if !self.own_files {
            return Ok(None);
        }

        match self.folder.trim() {
            "" => Ok(Some(DEFAULT_FOLDER_URL.to_owned())),
            typed => parse_folder_url(typed, true).map(Some),
        }
    }
}

/// Whether the host of `url` is `localhost` or a loopback or unspecified IP address, which readers
/// cannot reach.
pub fn is_loopback(url: &str) -> bool {
    let host = host(url).unwrap_or_default().to_ascii_lowercase();
    let host = host.trim_end_matches('.');
    let is_numeric = host.chars().all(|c| c.is_ascii_digit() || c == '.');
    ["localhost", "0.0.0.0", "[::1]", "[::]"].contains(&host)
        || host.ends_with(".localhost")
        || (is_numeric && host.starts_with("127."))
}

/// Removes the user name and the password from a URL that is about to be published.
pub(crate) fn without_credentials(url: &str) -> String {
    let start = url.find("//").map_or(0, |at| at + 2);
    let (scheme, rest) = url.split_at(start);
    let authority = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let is_host = host(&format!("http://{authority}")).is_some();
    // Without a scheme, `a@2x.png` is a file, and `script=a:b@c` a parameter.
    let is_url = start > 0 || (authority.contains(':') && !authority.contains('='));
    if is_host || !is_url {
        return url.to_owned();
    }

    // A password that was not escaped can reach past the authority.
    let end = authority.rfind('@').or_else(|| rest.find('@'));
    format!("{scheme}{}", &rest[end.map_or(0, |at| at + 1)..])
}

/// The host of an HTTP or HTTPS URL. `None` for any other scheme, or if the host or the port is
/// invalid.
pub(crate) fn host(url: &str) -> Option<&str> {
    let (scheme, rest) = url.split_once("://")?;
    let is_http = ["http", "https"].contains(&scheme.to_ascii_lowercase().as_str());
    let authority = rest.split(['/', '?', '#']).next()?;
    let host = match authority.rsplit_once(':') {
        // The colons of a bracketed IPv6 address do not start a port.
        Some((host, port)) if !authority.ends_with(']') => {
            port.parse::<u16>().ok()?;
            host
        }
        _ => authority,
    };

    (is_http && is_valid_host(host)).then_some(host)
}

/// Whether `host` has the form of a bracketed IPv6 address, or of labels separated by dots.
fn is_valid_host(host: &str) -> bool {
    match host.strip_prefix('[').and_then(|ip| ip.strip_suffix(']')) {
        Some(ip) => ip.contains(':') && ip.chars().all(|c| c.is_ascii_hexdigit() || c == ':'),
        None => host.trim_end_matches('.').split('.').all(|label| {
            !label.is_empty()
                && label
                    .chars()
                    .all(|c| c.is_alphanumeric() || "-_".contains(c))
        }),
    }
}

/// Validates a URL and reduces it to its folder: `https://a.example/lab/embed.js?v=1` becomes
/// `https://a.example/lab/`. Rejects loopback hosts. `may_be_path` also allows a path that starts
/// with `/`, `./` or `../`.
fn parse_folder_url(typed: &str, may_be_path: bool) -> Result<String, AddressError> {
    let url = typed.split(['?', '#']).next().unwrap_or_default();
    let files = ["/index.html", "/embed.html", "/embed.js"];
    let url = files
        .iter()
        .find_map(|file| url.strip_suffix(file))
        .unwrap_or(url);

    let is_path = ["/", "./", "../"]
        .iter()
        .any(|start| typed.starts_with(start));
    let is_url_or_path =
        host(url).is_some() || (may_be_path && is_path && !typed.starts_with("//"));
    let is_unescaped = |c: char| c.is_whitespace() || c.is_control() || "\"<>\\`{}|^".contains(c);

    if !is_url_or_path || url.contains(is_unescaped) {
        let example = if may_be_path {
            DEFAULT_FOLDER_URL
        } else {
            EXAMPLE_ADDRESS
        };
        return Err(AddressError::Malformed(typed.to_owned(), example));
    }
    if is_loopback(url) {
        return Err(AddressError::Loopback(typed.to_owned()));
    }
    Ok(format!("{}/", url.trim_end_matches('/')))
}

#[cfg(test)]
mod tests {
    use super::*;

    const LOCAL: &str = "http://127.0.0.1:8080/";

    fn typed(text: &str) -> Hosting {
        Hosting {
            address: text.to_owned(),
            own_files: true,
            folder: text.to_owned(),
        }
    }

    #[test]
    fn only_a_copy_on_loopback_takes_the_typed_address() {
        let hosting = typed(EXAMPLE_ADDRESS);
        for local in [
            "127.0.0.1:80",
            "127.8.0.2",
            "LocalHost",
            "a.localhost:1",
            "[::1]:8",
            "[::1]",
            "0.0.0.0",
        ] {
            let site = format!("http://{local}/lab/");
            assert_eq!(
                hosting.public_site_url(&site),
                Ok(Some(EXAMPLE_ADDRESS.into()))
            );
            assert_eq!(Hosting::default().public_site_url(&site), Ok(None));
            assert_eq!(
                typed(&site).public_site_url(LOCAL),
                Err(AddressError::Loopback(site))
            );
        }
        for public in [
            "127.example",
            "localhost.example",
            "a.example/localhost",
            "[2001:db8::1]",
        ] {
            let site = format!("https://{public}/");
            assert_eq!(hosting.public_site_url(&site), Ok(Some(site)));
        }
    }

    #[test]
    fn only_credentials_are_removed_from_a_url() {
        for (url, public) in [
            ("https://me:pw@a.example/", "https://a.example/"),
            ("https://me@a.example:8/x@v1/", "https://a.example:8/x@v1/"),
            ("https://me@corp:p@ss@[::1]/", "https://[::1]/"),
            ("https://me:p/w#d@a.example/", "https://a.example/"),
            ("//me:pw@a.example/", "//a.example/"),
            ("me:pw@a.example/", "a.example/"),
        ] {
            assert_eq!(without_credentials(url), public);
        }
        for url in [
            "",
            "https://a.example/@me/?x=a@b",
            "../a@2x.png",
            "script=start_epochs=0:1@2",
        ] {
            assert_eq!(without_credentials(url), url);
        }
    }

    #[test]
    fn an_address_is_reduced_to_its_folder() {
        for end in [
            "",
            "/",
            "//",
            "/index.html",
            "/embed.js",
            "/?acks=1&v=1",
            "#top",
            " ",
        ] {
            let hosting = typed(&format!("https://a.example:8443/카프카{end}"));
            let expected = Ok(Some("https://a.example:8443/카프카/".to_owned()));
            assert_eq!(hosting.public_site_url(LOCAL), expected);
            assert_eq!(hosting.self_hosted_url(), expected);
        }
        for (folder, url) in [
            ("", DEFAULT_FOLDER_URL),
            ("/blog/hw", "/blog/hw/"),
            ("../hw/", "../hw/"),
            ("/embed.js", "/"),
        ] {
            assert_eq!(typed(folder).self_hosted_url(), Ok(Some(url.to_owned())));
        }
    }

    #[test]
    fn a_malformed_address_is_quoted_with_an_example() {
        for address in [
            "a.example",
            "//a.example",
            "https://",
            "https:///lab",
            "https://a..example",
            "https://a.example:http",
            "https://me@a.example",
            "https://a.example/a b",
            "https://a.example/\"",
            "ftp://a.example",
            "C:\\blog",
        ] {
            let error = |example| Err(AddressError::Malformed(address.to_owned(), example));
            assert_eq!(
                typed(address).public_site_url(LOCAL),
                error(EXAMPLE_ADDRESS)
            );
            assert_eq!(typed(address).self_hosted_url(), error(DEFAULT_FOLDER_URL));
        }
        let error = typed("/lab/").public_site_url(LOCAL).expect_err("a path");
        let message = error.message(&Text::english());
        assert!(
            message.contains("/lab/") && message.contains(EXAMPLE_ADDRESS),
            "{message}"
        );
    }
}
