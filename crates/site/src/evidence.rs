//! Writes the evidence page. It has no interactive parts, so its components stay out of the wasm
//! module.

mod claims;
mod failover;
mod layout;
mod lead;
mod omissions;
mod sources;
mod summary;
mod traffic;
mod zones;

use std::path::Path;

use anyhow::{Context, Result};
use highwater::route::Route;
use highwater_evidence::failover::{FILE as FAILOVER_FILE, FailoverRecording};
use highwater_evidence::history::Replay;
use highwater_evidence::measured::{self, TestResults, source};
use highwater_evidence::sources::{SearchCase, UnitCase, UserCases};
use highwater_evidence::traffic::TrafficRecording;
use highwater_evidence::{claim, controller, files};
use highwater_i18n::{Locale, say};
use leptos::prelude::*;

use crate::document::PageMetadata;
use crate::site::{self, Site};
use claims::ClaimsSection;
use failover::FailoverSection;
use lead::{AgreementSummary, EXAMPLE_RECORDING_ID, ExampleLogComparison};
use omissions::NotComparedSection;
use sources::{
    ExhaustiveSearchesSection, KafkaUnitTestsSection, PublicIncidentsSection, RandomRunsSection,
    RecordingsSection,
};
use summary::{Limits, TestTotals};
use traffic::TrafficSection;
use zones::ZoneFailuresSection;

pub fn write(site: &Site) -> Result<()> {
    let root = Path::new(".");
    let cases = Path::new(files::CASES);
    let measured = &TestResults::load(root)?;
    let replays: Vec<Replay> = files::recordings(root)?
        .into_iter()
        .map(Replay::of)
        .collect();
    let claims = claim::confirm_all(&replays)?;

    let example = replays
        .iter()
        .find(|replay| replay.trace.id == EXAMPLE_RECORDING_ID);
    let example =
        example.with_context(|| format!("the recording {EXAMPLE_RECORDING_ID} is missing"))?;

    let failovers = FailoverRecording::load(root)?;
    let failover_cases = failovers.cases()?;
    let traffic = TrafficRecording::load_all(root)?;
    let controller = &controller::results(&controller::sample(root)?);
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
                    <AgreementSummary replays=&replays />
                    <ExampleLogComparison replay=example />
                    <p>{say!(text, EvidenceIntro)}</p>
                    <TestTotals measured controller />
                    <NotComparedSection replays=&replays measured />
                    <Limits />
                    <ClaimsSection claims=&claims />
                    <FailoverSection recording=&failovers cases=&failover_cases />
                    <ZoneFailuresSection replays=&replays />
                    <TrafficSection recordings=&traffic />
                    <KafkaUnitTestsSection cases=&unit_cases />
                    <RecordingsSection replays=&replays />
                    <PublicIncidentsSection cases=&incidents.cases />
                    <ExhaustiveSearchesSection searches=&searches measured />
                    <RandomRunsSection measured />
                </main>
            }
        })?;
    }

    site.write("evidence/failover.json", std::fs::read(FAILOVER_FILE)?)?;
    site.write("evidence/checked.json", std::fs::read(measured::FILE)?)
}
