//! Writes the evidence page. It has no interactive parts, so its components stay out of the wasm module.

mod claims;
mod failover;
mod layout;
mod lead;
mod omissions;
mod sources;
mod summary;
mod zones;

use std::path::Path;

use anyhow::{Context, Result};
use highwater::route::Route;
use highwater_evidence::failover::{FILE as FAILOVER_FILE, FailoverRecording};
use highwater_evidence::history::Replay;
use highwater_evidence::measured::{self, TestResults, source};
use highwater_evidence::sources::{SearchCase, UnitCase, UserCases};
use highwater_evidence::{claim, files};
use highwater_i18n::{Locale, say};
use leptos::prelude::*;

use crate::document::PageMetadata;
use crate::site::{self, Site};
use claims::Claims;
use failover::Failovers;
use lead::{EXAMPLE, Example, LeadSentence};
use omissions::Omissions;
use sources::{Incidents, RandomRuns, Recordings, Searches, UnitTests};
use summary::{Limits, Totals};
use zones::Zones;

pub fn write(site: &Site) -> Result<()> {
    let (root, cases) = (Path::new("."), Path::new(files::CASES));
    let measured = &TestResults::load(root)?;
    let replays: Vec<Replay> = files::recordings(root)?
        .into_iter()
        .map(Replay::of)
        .collect();
    let claims = claim::confirm_all(&replays)?;
    let example = replays.iter().find(|replay| replay.trace.id == EXAMPLE);
    let example = example.with_context(|| format!("the recording {EXAMPLE} is missing"))?;
    let failovers = FailoverRecording::load(root)?;
    let failover_cases = failovers.cases()?;
    let unit_cases: Vec<UnitCase> = files::json(&cases.join(source::UNIT_CASES))?;
    let incidents: UserCases = files::json(&cases.join(source::USER_CASES))?;
    let searches: Vec<SearchCase> = files::json(&cases.join(source::SEARCHES))?;

    for locale in Locale::ALL {
        let text = site::text(locale);
        let page = PageMetadata {
            route: Route::Evidence,
            locale,
            title: say!(text, EvidenceTitle),
            description: say!(text, EvidenceIntro),
            preview: None,
        };
        site.write_page(page, || {
            view! {
                <main class="evidence" id="main">
                    <h1>{say!(text, EvidenceTitle)}</h1>
                    <LeadSentence replays=&replays />
                    <Example replay=example />
                    <p>{say!(text, EvidenceIntro)}</p>
                    <Totals measured />
                    <Omissions replays=&replays measured />
                    <Limits />
                    <Claims claims=&claims />
                    <Failovers recording=&failovers cases=&failover_cases />
                    <Zones replays=&replays />
                    <UnitTests cases=&unit_cases />
                    <Recordings replays=&replays />
                    <Incidents cases=&incidents.cases />
                    <Searches searches=&searches measured />
                    <RandomRuns measured />
                </main>
            }
        })?;
    }
    site.write("evidence/failover.json", std::fs::read(FAILOVER_FILE)?)?;
    site.write("evidence/checked.json", std::fs::read(measured::FILE)?)
}
