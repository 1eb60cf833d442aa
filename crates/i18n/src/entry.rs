//! Words the entries of a run. They are in the present tense, so that live play, the finished run
//! and the terminal share them.

mod event;
mod forecast;
mod loss;
mod wait;

use highwater_core::kafka::ids::Millis;
use highwater_summary::entry::{Entry, EntryEffect, EntryList};
use highwater_summary::prevention::Traffic;
use highwater_summary::{Answer, Part, Phase, Service, ServiceOutage, Timeout};

pub(crate) use event::clause as event_clause;
pub use forecast::describe_forecast;
pub(crate) use wait::clause as wait_clause;

use crate::headline::paragraph;
use crate::impact::duration;
use crate::prevention::traffic_name;
use crate::timeout::with_timeout;
use crate::{Text, say};

/// One entry as translated text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EntryText {
    pub at: Millis,
    /// The sentence of the event, or else of the first effect.
    pub event: String,
    /// The part of `event` that gives a timeout's setting. May be empty.
    pub setting: String,
    /// The sentences that follow it. May be empty.
    pub effects: String,
    pub is_key: bool,
    /// Whether records are lost in this entry.
    pub is_loss: bool,
}

impl EntryText {
    /// For example, "10.6 s".
    pub fn time(&self) -> String {
        duration(self.at)
    }

    /// The event's words before its setting, that setting, and the words after it.
    pub fn event_parts(&self) -> [&str; 3] {
        match self.event.split_once(&self.setting) {
            Some((before, after)) => [before, &self.setting, after],
            None => [&self.event, "", ""],
        }
    }

    /// The event and its effects.
    pub fn words(&self, text: &Text) -> String {
        let parts = [&self.event, &self.effects].into_iter();
        text.sentences(parts.filter(|it| !it.is_empty()).cloned())
    }
}

/// Words each entry. A timeout's setting is given once, where it first runs out.
pub fn describe_list(text: &Text, list: &EntryList) -> Vec<EntryText> {
    let mut named: Vec<Timeout> = Vec::new();
    let describe = |(index, entry): (usize, &Entry)| {
        let timeout = entry.timeout().filter(|it| !named.contains(it));
        named.extend(timeout);

        let mut clauses = event::clauses(text, entry, timeout);
        clauses.extend(effect_clauses(text, entry, list.has_traffic));
        let mut sentences = clauses.into_iter().map(|it| sentence(text, it));
        EntryText {
            at: entry.at,
            event: sentences.next().unwrap_or_default(),
            setting: with_timeout(text, String::new(), timeout),
            effects: text.sentences(sentences),
            is_key: list.key == Some(index),
            is_loss: entry.largest_loss().is_some(),
        }
    };
    list.entries.iter().enumerate().map(describe).collect()
}

/// One line for each entry, with the times in a column.
pub fn format_list(text: &Text, list: &EntryList) -> Vec<String> {
    let entries = describe_list(text, list);
    let width = entries.iter().map(|it| it.time().len()).max().unwrap_or(0);
    let line = |entry: &EntryText| format!("{:>width$}  {}", entry.time(), entry.words(text));
    entries.iter().map(line).collect()
}

/// The key entry as it is shown without its list: with its main effect and the deciding setting.
pub fn describe_key_entry(text: &Text, list: &EntryList) -> Option<String> {
    let entry = list.key_entry()?;
    let effects = if let Some(loss) = entry.largest_loss() {
        vec![loss::with_deciding_setting(text, loss, list.has_traffic)]
    } else if let Some((traffic, phase)) = waits(entry).pop() {
        vec![with_timeout(
            text,
            wait::clause(text, traffic, phase),
            phase.timeout,
        )]
    } else {
        effect_clauses(text, entry, list.has_traffic)
    };

    let clauses = event::clause(text, entry, None).into_iter().chain(effects);
    Some(text.sentences(clauses.map(|it| sentence(text, it))))
}

/// Says in one statement why the tile of `part` says what it does.
pub fn main_statement(text: &Text, answer: &Answer, part: Part) -> Option<String> {
    let explanation = answer.explain(part);
    let key = describe_key_entry(text, &explanation.list);
    let first_line = || Some(paragraph(text, explanation.closing.first()?));
    key.filter(|_| !explanation.is_led_by_finding)
        .or_else(first_line)
}

/// Says in a clause what a client waited for when its `outage` ended, and which timeout ended it.
pub fn describe_outage_cause(
    text: &Text,
    service: Service,
    outage: &ServiceOutage,
) -> Option<String> {
    let phase = outage.phases.last()?;
    let cause = with_timeout(
        text,
        wait::clause(text, service.into(), phase),
        phase.timeout,
    );
    Some(say!(text, PhaseUntilThen, cause))
}

pub(crate) fn sentence(text: &Text, clause: String) -> String {
    say!(text, CauseWhole, cause = clause)
}

/// The harm to records, then who resumes, then who waits.
fn effect_clauses(text: &Text, entry: &Entry, has_traffic: bool) -> Vec<String> {
    let losses = entry
        .effects
        .iter()
        .flat_map(|it| loss::clauses(text, it, has_traffic));
    let mut clauses: Vec<String> = losses.collect();

    let [writes, reads] = Service::BOTH.map(|service| {
        let mut effects = entry.effects.iter();
        effects.any(|it| matches!(it, EntryEffect::Resume(own, _) if *own == service))
    });
    let resumed = Traffic::of(writes, reads).map(traffic_name);
    clauses.extend(resumed.map(|traffic| say!(text, EffectResumes, traffic)));

    for (traffic, phase) in waits(entry) {
        clauses.push(wait::clause(text, traffic, phase));
        clauses.extend(wait::passed_over(text, &phase.reason));
    }
    if entry
        .effects
        .iter()
        .any(|it| matches!(it, EntryEffect::AckedStayHidden(_)))
    {
        clauses.push(say!(text, PhaseAckedHidden));
    }

    // Two reasons can have the same words.
    clauses.dedup();
    clauses
}

/// The phases that begin in `entry`. Clients that wait for one reason share theirs.
fn waits(entry: &Entry) -> Vec<(Traffic, &Phase)> {
    let mut waits: Vec<(Traffic, &Phase)> = Vec::new();
    for effect in &entry.effects {
        let EntryEffect::Wait(service, phase) = effect else {
            continue;
        };
        let own = Traffic::from(*service);
        match waits
            .iter_mut()
            .find(|(_, it)| it.reason.is_like(&phase.reason))
        {
            Some((traffic, _)) if *traffic != own => *traffic = Traffic::Both,
            Some(_) => {}
            None => waits.push((own, phase)),
        }
    }
    waits
}
