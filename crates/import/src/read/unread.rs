//! Finds text that no reader understood. It may show any trouble, so beside a description of
//! partitions it rules out "safe".

use std::collections::BTreeMap;

use super::line::{self, Line};
use super::mention;
use crate::location::Location;
use crate::parsed_input::ParsedInput;

/// Phrases, separated by `|`, of the notices of the JVM, Kafka's tools, Docker, kubectl, ssh and
/// GNU time, and of systemd's lines about a unit that runs.
const HARMLESS_PHRASES: &str = "Picked up JAVA_|Picked up _JAVA_|Picked up JDK_|VM warning:|\
    s][warning][|llegal reflective access|llegal access operations|Please consider reporting this|\
    sun.misc.Unsafe|estricted method|java.lang.System::|--enable-native-access|SLF4J|log4j:WARN|\
    Log4j 2.x|tools-log4j2.yaml|deprecated|DEPRECATED|isn't a known config|are not used yet|\
    limitations in metric names|Created topic|Completed updating|is obsole|WARN[0000]|Last login|\
    variable is not set|Found orphan containers|Emulate Docker CLI|What's next|Try Docker Debug|\
    Learn more at https://docs.docker|Defaulted container|Defaulting container|use a TTY|\
    containers in this pod|Permanently added|Pseudo-terminal will not|[sudo] password for|\
    .service - |  Loaded: loaded|Active: active (running)|loaded active running| Main PID: |\
    CGroup: /|  Tasks: |  Memory: |     CPU: |   Docs: |    └─|    ├─|maxresident)k|)pagefaults ";

/// Text, besides the replication settings, that shows a config, a program or kcat's JSON.
const CONFIG_MARKERS: &str = "apiVersion: services: spring: spring. bootstrap.servers broker.id= \
    node.id= broker.rack process.roles zookeeper.connect listeners= log.dirs= log.retention. \
    num.partitions security.protocol sasl.mechanism ssl.truststore KAFKA_CFG_ _LISTENERS retries= \
    KafkaProducer TopicBuilder ProducerConfig. kafka.Writer sarama. kafkajs \"isrs\"";

/// Records the first unread line. The tools' readers have blanked or marked their `lines`, and
/// `commands` has each typed command with the number of harmless lines that it prints.
pub fn find(lines: &[Line], mut commands: BTreeMap<Location, usize>, parsed: &mut ParsedInput) {
    let is_left = |line: &Line| !line.text.is_empty() && !line.is_read;
    let is_config_file = lines.iter().all(is_left) && lines.iter().any(shows_config);

    // A prompt of two lines repeats the line above the first command.
    let first_command = commands.keys().next().copied();
    let above = lines.windows(2).find(|it| Some(it[1].at) == first_command);
    let above = above.filter(|it| parsed.partitions.iter().all(|(at, _)| it[0].at < *at));
    let prompt = above.map_or("", |it| it[0].text);
    let shows_directory = prompt.contains('~') || (prompt.contains('@') && prompt.contains('/'));
    let is_prompt = |line: &Line| line.text == prompt && shows_directory && !line.is_log();

    let blocks = lines.chunk_by(|a, b| a.section == b.section && is_left(a) == is_left(b));
    for block in blocks.filter(|block| is_left(&block[0])) {
        let is_config = block.iter().any(shows_config);
        let margin = block[0].indent();
        let nests = |line: &Line| line.indent() > margin || line.text.contains(": {");
        let is_nested = block.iter().any(nests);

        for line in block.iter().filter(|it| !is_harmless(it) && !is_prompt(it)) {
            let is_in_config = if is_config_file {
                is_file_syntax(line, is_nested)
            } else {
                is_config && is_config_syntax(line, margin, is_nested)
            };
            match commands.range_mut(..line.at).next_back() {
                _ if is_in_config && !line.is_log() => {}
                Some((_, harmless @ 1..)) if !line.is_log() => *harmless -= 1,
                _ => return parsed.transcript.add_unread(line.at),
            }
        }
    }
}

/// Whether a line is a comment, a rule, a code fence, a file's name or a notice.
fn is_harmless(line: &Line) -> bool {
    let text = line.text.trim();
    (line.is_comment() && !text.starts_with("!!"))
        || text.chars().all(|c| "-=+|─ []{}();".contains(c))
        || (text.starts_with("```") && !text.contains(' '))
        || (text.starts_with("Connection to ") && text.ends_with(" closed."))
        || line::names_file(text)
        || text.rsplit(": ").next() == Some("active")
        || HARMLESS_PHRASES.split('|').any(|it| line.text.contains(it))
}

fn shows_config(line: &Line) -> bool {
    let before_values = line.text.rsplit(['=', ':']).skip(1);
    let mut keys = before_values.filter_map(|it| it.split_whitespace().next_back());
    let is_setting = keys.any(|key| !mention::settings(key).is_empty());
    !line.is_log() && (is_setting || CONFIG_MARKERS.split(' ').any(|it| line.text.contains(it)))
}

/// Whether a line of a separate config file is neither a sentence nor a note like `kafka-3: down`.
fn is_file_syntax(line: &Line, is_nested: bool) -> bool {
    let text = line.text.trim_end().trim_start_matches("- ");
    let (label, value) = text.split_once(':').unwrap_or_default();
    let may_be_note = !value.is_empty() && !label.contains(['=', '{', '(']);

    ["/*", "*/"].iter().any(|it| text.starts_with(it))
        || (text.contains(['=', ':', ';', '{', '}', '(', ')']) && !may_be_note)
        || is_config_syntax(&Line { text, ..*line }, 0, is_nested)
}

/// Whether a line can be part of a config or a program, unlike `kafka-3: down` or `state: failed`.
fn is_config_syntax(line: &Line, margin: usize, is_nested: bool) -> bool {
    let text = line.text.trim().trim_start_matches("export ");
    let (key, _) = text.split_once(['=', ':']).unwrap_or_default();
    let is_name = key.starts_with(char::is_alphabetic) && !key.trim_end().contains(' ');
    let is_word = key.starts_with(char::is_lowercase) && !key.contains(char::is_numeric);
    let is_numbered = |part: &str| part.ends_with(char::is_numeric);
    let is_host = text[key.len()..].starts_with(':') && key.split(['.', '_']).any(is_numbered);
    let is_key = (key.contains(['.', '_']) && !is_host) || (is_word && is_nested);
    let is_code = text.contains(['{', '%']) || text.contains("= ");
    let is_import = text.starts_with("import ") || text.starts_with("from kafka");

    line.indent() > margin
        || (is_name && is_key)
        || (shows_config(line) && (is_name || is_code))
        || text.ends_with([';', '{', '('])
        || is_import
}
