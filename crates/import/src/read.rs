//! Extracts facts from text in which several formats may be mixed.
//!
//! The readers run from the most distinctive format to the least. Each one blanks the lines it has
//! used, or marks them as read. The last ones warn about the lines that remain.

mod attachment;
mod blocks;
mod checkpoint;
mod client;
mod command;
mod comment;
mod completeness;
mod compose;
mod config_file;
mod container;
mod context;
mod continuation;
mod deployment;
mod describe;
mod document;
mod erasure;
mod fields;
mod hcl;
mod identify;
mod image;
mod isr_log;
mod kcat;
mod line;
mod listing;
mod mention;
mod mount;
mod outage;
mod overrides;
mod pair;
mod producer;
mod program;
mod prompt;
mod properties;
mod quorum;
mod racks;
mod reflow;
mod release;
mod sections;
mod session;
mod shell;
mod strimzi;
mod table;
mod termination;
mod tree;
mod uncertain_config;
mod unread;
mod variables;
mod yaml;
mod zookeeper_image;

use std::mem::take;

use crate::limit::InputLimit;
use crate::location::Location;
use crate::parsed_input::{Format, ParsedInput};
use crate::problem::Problem;
use crate::source::Source;
use crate::storage;
use context::Context;

/// Reads each source, then draws the conclusions that need all of them.
pub fn read(sources: &[Source]) -> Result<ParsedInput, InputLimit> {
    let mut parsed = ParsedInput::default();
    let module = hcl::Module::parse(sources, &mut parsed);

    let mut unread = Vec::new();
    for (index, source) in sources.iter().enumerate() {
        // The formats so far are set aside to see whether this source has any.
        let earlier_formats = take(&mut parsed.formats);
        let earlier_entries = parsed.entries.len();
        let has_listing = read_source(index, source, &module, &mut parsed);
        if let Some(limit) = parsed.exceeded {
            return Err(limit);
        }
        if parsed.formats.is_empty() && parsed.entries.len() == earlier_entries && !has_listing {
            unread.push(index);
        }
        parsed.formats.extend(earlier_formats);
    }

    // A Terraform file may only define variables for the others, which is no cause for a warning.
    let is_terraform = parsed.formats.contains(&Format::Terraform);
    for source in unread {
        let at = Location { source, line: 1 };
        if sources[source].text.contains('\0') {
            parsed.warn(at, Problem::Encoding);
        } else if !(is_terraform && module.includes(source)) {
            parsed.warn(at, Problem::NothingRead);
        }
    }

    parsed.index.clear();
    parsed.partitions.sort_by_key(|(at, _)| *at);
    parsed.entries.sort_by_key(|entry| entry.at);

    parsed.transcript.judge_clean_exits(&parsed.partitions);
    attachment::mark_unmatched_msk_resources(&mut parsed);
    strimzi::drop_replaced_fields(&mut parsed);
    strimzi::warn_missing_node_pools(&mut parsed);
    storage::check(&mut parsed);
    overrides::drop_unmerged_settings(sources, &mut parsed);
    sections::finalize_entries(&mut parsed);
    quorum::infer_dynamic_voters(&mut parsed);
    describe::infer_effective_configs(&mut parsed);
    producer::warn_missing_acks(&mut parsed);
    completeness::warn_incomplete_topics(&mut parsed);
    Ok(parsed)
}

/// Returns whether the source lists containers or pods, which no [`Format`] stands for.
fn read_source(
    index: usize,
    source: &Source,
    module: &hcl::Module,
    parsed: &mut ParsedInput,
) -> bool {
    let text = line::clean(&source.text);
    let locate = |line| Location {
        source: index,
        line: line + 1,
    };
    let mut joined = Vec::new();
    let mut lines = line::split(&text, parsed.new_section(), locate, parsed);
    let width = lines.iter().map(|line| line.text.len()).max();
    reflow::apply(&mut lines, &mut joined, parsed);

    completeness::warn_if_last_line_truncated(
        &mut lines,
        source.text.ends_with(['\n', '\r']),
        parsed,
    );
    line::remove_timings(&mut lines);
    let has_listing = listing::read(&mut lines, parsed);
    outage::read(&mut lines, parsed);
    completeness::read(&mut lines, parsed);
    let commands = session::read(&mut lines, width.unwrap_or_default(), parsed);

    // Tool output and logs have fixed formats, so they are read before configs and code.
    for reader in [
        quorum::read,
        racks::read,
        checkpoint::read,
        isr_log::read,
        kcat::read,
        describe::read,
        table::read,
        release::read,
        blocks::read,
    ] {
        reader(&mut lines, parsed);
    }

    let mut context = Context::new(&text);
    context.layer.profile = client::profile_of_file(&source.name);
    hcl::read(&mut lines, module, &context, parsed);
    // The readers below accept any `key: value`, so their blanking does not show understanding.
    let remaining = lines.clone();
    client::add_mirror_maker_defaults(&text, &lines, parsed);
    client::read_libraries(&mut lines, parsed);
    producer::read(&mut lines, parsed);
    comment::read(&mut lines, parsed);
    document::read_yaml(&mut lines, &context, parsed);
    properties::read(&lines, &context, parsed);
    unread::find(&remaining, commands, parsed);
    has_listing
}
