//! Tracking parameters that other sites append to links.

pub(super) const NAMES: &[&str] = &[
    "igsh",
    "igshid",
    "mc_cid",
    "mc_eid",
    "mkt_tok",
    "ref",
    "ref_src",
    "ref_url",
    "source",
    "si",
    "spm",
    "from",
    "scene",
    "srsltid",
    "cmpid",
    "trk",
    "isappinstalled",
    "vd_source",
    "nsukey",
    "napm",
    "li_fat_id",
    "mibextid",
    "vero_id",
    "oly_enc_id",
    "oly_anon_id",
    "rcm",
    "s",
    "t",
];
pub(super) const PREFIXES: &[&str] = &[
    "utm", "_", "gad_", "n_", "pk_", "mtm_", "share", "hs", "at_",
];
pub(super) const SUFFIXES: &[&str] = &["clid", "clkid", "braid"];

/// Whether `name` is a known tracking parameter, such as `fbclid`. Ignores case.
pub fn is_tracking(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    NAMES.contains(&name.as_str())
        || SUFFIXES.iter().any(|end| name.ends_with(end))
        || PREFIXES.iter().any(|start| name.starts_with(start))
}

#[cfg(test)]
mod tests {
    use super::is_tracking;
    use highwater_core::scenario::names;

    #[test]
    fn no_setting_is_mistaken_for_a_tracker() {
        for setting in names::ALL {
            for name in [Some(setting.name), setting.alias].into_iter().flatten() {
                assert!(!is_tracking(name), "{name}");
            }
        }
        assert!(is_tracking("UTM_source") && is_tracking("fbclid") && is_tracking("ref"));
    }
}
