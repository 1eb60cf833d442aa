//! Random clicks during live play: the past never changes, and the future never shows.

use highwater_core::kafka::ids::Millis;
use highwater_core::sim::Instant;
use highwater_diagram::messages::idle::MessageIndex;
use highwater_diagram::messages::{Diagram, Layout};
use highwater_diagram::part::Parts;
use highwater_diagram::steps::Steps;
use highwater_i18n::Text;
use highwater_summary::{Part, Severity};
use proptest::prelude::*;
use proptest::sample::{Index, select};

use super::live::playing_from;
use super::playback::{controls, view};
use super::{at, set};
use crate::session::present::Present;
use crate::session::{Command, Session, views};

pub(super) const SCRIPTS: &[&str] = &[
    "set client=java\ntraffic every 1s for 30s\n",
    "set acks=0\ntraffic every 1s for 20s\nat 6.5s kill 1\n",
    "set client=java version=2.8\ntraffic every 700ms for 20s\nthen restart 1\nthen restart 2\n",
    "set client=java voters=1,2,3\nat 1s traffic every 1s for 20s\nafter 6s kill 2\n",
    "set client=java acks=1\ntraffic every 1s for 30s\nat 2s pause-fetch 2,3\nat 6.5s kill 1\n",
];

/// A click on one of the buttons that the cluster offers, or on Keep sending.
pub(super) fn click(session: &Session, choice: Index) -> Command {
    let nodes = view(session).rows(Parts::ALL).into_iter();
    let mut commands: Vec<_> = nodes
        .flat_map(|node| controls(session, node))
        .map(|control| control.command)
        .collect();
    commands.extend(vec![Command::KeepSending(!session.is_sending()); 8]);
    choice.get(&commands).clone()
}

/// The record numbers in a view's text, such as 9 and 18 in "m9–m18".
fn named_records(words: &str) -> impl Iterator<Item = usize> {
    let words = words.split(|c: char| !c.is_ascii_alphanumeric());
    words.filter_map(|word| word.strip_prefix('m')?.parse().ok())
}

/// Checks the tiles, the caption, Story, Steps and Messages against the verdict's own times.
fn assert_shows_no_future(session: &Session, now: Instant) {
    let text = Text::english();
    let result = session.result();
    let records = &result.verdict.records;
    let context = format!("at {now:?} of\n{}", session.text());
    let is_past = |event| result.run.after(event) <= now;
    let is_acked = |n: usize| {
        records[n - 1]
            .acknowledged
            .is_some_and(|ack| is_past(ack.event))
    };
    let sent = records.partition_point(|record| is_past(record.sent.event));

    // The verdict gives the run's last event for a loss that it cannot date.
    let may_be_lost = |n: usize| {
        let record = &records[n - 1];
        let is_undated = |event| {
            result
                .run
                .events
                .last()
                .is_some_and(|last| last.id == event)
        };
        n <= sent
            && !record.in_final_log
            && record
                .lost
                .is_none_or(|lost| lost.at <= now.at || is_undated(lost.event))
    };

    let present = Present::new(&text, result, now);
    let data = present.tile(Part::Data);
    assert!(
        named_records(&data.note).all(may_be_lost),
        "{data:?} {context}"
    );
    if records
        .iter()
        .any(|record| record.lost.is_some_and(|lost| is_past(lost.event)))
    {
        assert_eq!(data.severity, Severity::Loss, "{context}");
    }
    let shows_ack = present.tile(Part::Copies).value != "no ack yet";
    assert_eq!(shows_ack, (1..=sent).any(is_acked), "{context}");
    assert_eq!(session.selected(), None);

    let until = session.horizon();
    assert!(until.is_some_and(|until| until <= now));
    let timelines = views::timelines_until(session, until);
    for send in &timelines[0].sends {
        let record = send.records.first as usize;
        assert!(send.ack.is_err() || is_acked(record), "{send:?} {context}");
        assert!(
            send.loss.is_none() || may_be_lost(record),
            "{send:?} {context}"
        );
    }

    let sources = views::sources(&text, session, &timelines);
    let steps = Steps::new(
        &sources,
        &views::timeline_options(session, Parts::ALL),
        &text,
    );
    assert!(steps.rows().all(|row| row.at <= now.at), "{context}");

    let layout = Layout {
        until,
        ..views::message_layout(session, 800, Parts::ALL)
    };
    let index = MessageIndex::new(&result.run);
    let diagram = Diagram::new(&text, &sources[0], &index, session.clock(), layout);
    for arrow in diagram
        .rows_between(0, diagram.height())
        .iter()
        .filter_map(|row| row.arrow())
    {
        let message = &result.run.messages[arrow.message.0 as usize];
        assert!(is_past(message.sent_event), "{context}");
    }

    let story = views::story_from_timelines(&text, session, &timelines, until, Parts::ALL);
    let lines = story
        .rows
        .iter()
        .flat_map(|row| row.describe(&text, &story.brokers));
    for line in lines.chain(present.caption()) {
        assert!(named_records(&line).all(|n| n <= sent), "{line} {context}");
    }
    if story.rows.iter().any(|row| row.heading.shows_data_loss) {
        assert!((1..=sent).any(may_be_lost), "{context}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn no_click_changes_an_event_before_the_playhead(
        script in select(SCRIPTS),
        clicks in prop::collection::vec((0..25_000_u64, any::<Index>()), 1..6),
    ) {
        let mut session = playing_from(script, 0);
        for (ms, choice) in clicks {
            session.apply(Command::Seek(at(ms)));
            session.apply(Command::PlayPause);
            session.apply(Command::Tick(130.0));

            let before = session.clone();
            let command = click(&session, choice);
            session.apply(command.clone());
            let context = format!("{command:?} turned\n{}into\n{}", before.text(), session.text());
            prop_assert_eq!(session.error(), None, "{}", context);

            // Traffic that sent nothing is removed, and takes its own event with it.
            let traffic_steps = |of: &Session| of.result().traffic.begun_by(Millis(u64::MAX)).len();
            let is_removal = traffic_steps(&session) < traffic_steps(&before);
            let kept_until = match before.result().traffic.running_at(before.playhead().at) {
                Some(period) if is_removal => at(period.start.0),
                _ => before.playhead(),
            };
            let [old, new] = [&before, &session].map(|session| &session.result().run);
            let seen = old.events_before(kept_until);
            // A shortened run may end earlier, but only by idle polling.
            let (kept, dropped) = old.events[..seen].split_at(seen.min(new.events.len()));
            prop_assert!(new.events.starts_with(kept), "{}", context);
            prop_assert!(dropped.iter().all(|event| event.idle), "{}", context);
        }
    }

    #[test]
    fn a_playing_screen_shows_no_later_loss_or_ack(
        script in select(SCRIPTS),
        acks in select(&["0", "1", "all"][..]),
        clicks in prop::collection::vec((1_000..15_000_u64, any::<Index>()), 0..3),
        looks in prop::collection::vec(0..30_000_u64, 5),
    ) {
        let mut session = playing_from(script, 0);
        session.apply(set("acks", acks));
        for (ms, choice) in clicks {
            session.apply(Command::Seek(at(ms)));
            session.apply(click(&session, choice));
        }

        for ms in looks {
            session.apply(Command::Play { from: Some(at(ms)), to: None });
            for command in [Command::Tick(130.0), Command::Pause] {
                session.apply(command);
                if let Some(now) = session.present() {
                    assert_shows_no_future(&session, now);
                }
            }
        }
    }
}
