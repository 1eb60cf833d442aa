//! Extracts facts from text in which several formats may be mixed.
//!
//! The readers run from the most distinctive format to the least. Each one blanks the lines it has used, and the last
//! warns about remaining lines that look relevant.

mod attachment;
mod blocks;
mod checkpoint;
mod client;
mod command;
mod comment;
mod completeness;
mod compose;
mod container;
mod context;
mod crash;
mod deployment;
mod describe;
mod document;
mod fields;
mod hcl;
mod identify;
mod image;
mod isr_log;
mod kcat;
mod line;
mod mention;
mod outage;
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
mod table;
mod tree;
mod uncertain_config;
mod variables;
mod yaml;

use std::mem::take;

use crate::limit::InputLimit;
use crate::location::Location;
use crate::problem::Problem;
use crate::reading::{Format, Reading};
use crate::source::Source;
use context::Context;

pub fn read(sources: &[Source]) -> Result<Reading, InputLimit> {
    let mut reading = Reading::default();
    let module = hcl::Module::parse(sources, &mut reading);
    let mut unread = Vec::new();
    for (index, source) in sources.iter().enumerate() {
        let earlier_formats = take(&mut reading.formats);
        let earlier_entries = reading.entries.len();
        read_source(index, source, &module, &mut reading);
        if let Some(limit) = reading.exceeded {
            return Err(limit);
        }
        if reading.formats.is_empty() && reading.entries.len() == earlier_entries {
            unread.push(index);
        }
        reading.formats.extend(earlier_formats);
    }
    let is_terraform = reading.formats.contains(&Format::Terraform);
    for source in unread {
        if !(is_terraform && module.includes(source)) {
            reading.warn(Location { source, line: 1 }, Problem::NothingRead);
        }
    }
    reading.index.clear();
    reading.partitions.sort_by_key(|(at, _)| *at);
    reading.entries.sort_by_key(|entry| entry.at);
    attachment::mark_unmatched_msk_resources(&mut reading);
    sections::finalize_entries(&mut reading);
    quorum::infer_dynamic_voters(&mut reading);
    describe::infer_effective_configs(&mut reading);
    producer::warn_missing_acks(&mut reading);
    completeness::warn_incomplete_topics(&mut reading);
    Ok(reading)
}

fn read_source(index: usize, source: &Source, module: &hcl::Module, reading: &mut Reading) {
    let text = line::clean(&source.text);
    let locate = |line| Location {
        source: index,
        line: line + 1,
    };
    let mut joined = Vec::new();
    let mut lines = line::split(&text, reading.new_section(), locate, reading);
    let width = lines.iter().map(|line| line.text.len()).max();
    reflow::apply(&mut lines, &mut joined, reading);
    completeness::warn_if_last_line_truncated(&lines, source.text.ends_with(['\n', '\r']), reading);
    outage::read(&lines, reading);
    completeness::read(&mut lines, reading);
    session::read(&mut lines, width.unwrap_or_default(), reading);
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
        reader(&mut lines, reading);
    }
    let mut context = Context::new(&text);
    context.layer.profile = client::profile_of_file(&source.name);
    hcl::read(&mut lines, module, &context, reading);
    client::add_mirror_maker_defaults(&text, &lines, reading);
    client::read_libraries(&mut lines, reading);
    producer::read(&mut lines, reading);
    comment::read(&mut lines, reading);
    document::read_yaml(&mut lines, &context, reading);
    properties::read(&lines, &context, reading);
}
