//! Finds producers in source code that do not set `acks`, so that another producer's value is not
//! assumed for them.

use super::client::KAFKA_GO_WRITER_CONFIG_MARKER;
use super::line::{Line, trailing_comment};
use super::mention;
use crate::entry::Scope;
use crate::keys::ACKS;
use crate::parsed_input::ParsedInput;
use crate::problem::Problem;

/// The producer constructor of kafka-python and aiokafka. In kafka-python, the default `acks`
/// depends on the version.
const PYTHON_CONSTRUCTOR: &str = "KafkaProducer(";
/// Substrings of code that creates a producer or its config with kafka-python, aiokafka, kafka-go
/// or Sarama.
const CONSTRUCTOR_MARKERS: [&str; 4] = [
    PYTHON_CONSTRUCTOR,
    "kafka.Writer{",
    KAFKA_GO_WRITER_CONFIG_MARKER,
    "sarama.NewConfig(",
];

struct Producer<'a> {
    line: &'a Line<'a>,
    /// Whether `acks` is set between this line and the next producer. A `kafka.WriterConfig` counts
    /// as set, because it defaults to `all`.
    has_acks: bool,
}

/// Records the first producer of each section whose `acks` is unknown.
pub fn read(lines: &mut [Line], parsed: &mut ParsedInput) {
    for section in lines.chunk_by(|a, b| a.section == b.section) {
        let code = section.iter().filter(|line| !line.is_comment());
        if !code.clone().any(|line| count_producers(line.text) > 0) {
            continue;
        }

        let mut producers = Vec::new();
        let mut has_acks = false;
        for line in code {
            let text = &line.text[..trailing_comment(line.text).unwrap_or(line.text.len())];
            // Cap the count, because two producers on one line already leave one without `acks`:
            // only the last is marked below.
            for _ in 0..count_producers(text).min(2) {
                producers.push(Producer {
                    line,
                    has_acks: text.contains(KAFKA_GO_WRITER_CONFIG_MARKER),
                });
            }
            if sets_acks(text) {
                has_acks = true;
                if let Some(last) = producers.last_mut() {
                    last.has_acks = true;
                }
            }
        }

        // Find a producer whose `acks` is unknown. A sole producer is assumed to use the section's
        // `acks`, even one set above its constructor. With no `acks` at all, only Python producers
        // are in doubt: their default varies by library version.
        let without_acks = producers.iter().find(|producer| {
            if has_acks {
                !producer.has_acks && producers.len() > 1
            } else {
                producer.line.text.contains(PYTHON_CONSTRUCTOR)
            }
        });
        if let Some(producer) = without_acks {
            parsed.producers_without_acks.push(producer.line.at);
        }
    }
}

fn count_producers(code: &str) -> usize {
    // Java's constructor would otherwise match `PYTHON_CONSTRUCTOR`.
    if code.contains("new KafkaProducer") {
        return 0;
    }
    let has_no_config =
        code.contains("sarama.New") && code.contains("Producer(") && code.contains(", nil)");
    let counts = CONSTRUCTOR_MARKERS
        .iter()
        .map(|mark| code.matches(mark).count());
    counts.sum::<usize>() + usize::from(has_no_config)
}

/// Whether a line mentions `acks` and looks like source code, rather than a config file pasted next
/// to it.
fn sets_acks(text: &str) -> bool {
    let is_code = text.contains(['"', '\'', '(', ','])
        || text.contains("RequiredAcks")
        || (text.starts_with([' ', '\t']) && text.contains('='));
    is_code && mention::settings(text).contains(&ACKS)
}

/// Warns about the producers without `acks` if a value from elsewhere would be applied to them.
pub fn warn_missing_acks(parsed: &mut ParsedInput) {
    let has_other_value = parsed.entries.iter().any(|entry| {
        entry.name == ACKS
            && !(parsed.has_kafka_python_version && entry.layer.scope == Scope::SoftwareDefault)
    });
    if has_other_value {
        for at in std::mem::take(&mut parsed.producers_without_acks) {
            parsed.warn(at, Problem::ProducerWithoutAcks);
        }
    }
}
