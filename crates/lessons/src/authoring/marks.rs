//! Resolves the keys `marks` and `request`.
//!
//! `marks` switches on extra details of the cluster view. `request` adds a row that shows one
//! *exchange*: a request and its response.

use highwater_core::kafka::message::Body;
use highwater_core::sim::Instant;
use highwater_lab::session::RunResult;

use super::diagnostic::Source;
use super::requests::{Requests, exchange_of};
use super::spec::{self, Expression};
use crate::marks::{Exchange, ExchangeRow, LaterExchange, LessonMarks, field_values};
use crate::query::{Mismatch, Query, anchor};
use crate::walkthrough::{SubjectMessage, Walkthrough, is_same_kind};

/// Parses names such as `waiting errors`.
pub fn named(names: Option<&Expression>, source: &mut Source) -> LessonMarks {
    let mut marks = LessonMarks::default();
    let Some(names) = names else { return marks };
    for name in names.get_ref().split_whitespace() {
        match name {
            "waiting" => marks.waiting = true,
            "errors" => marks.errors = true,
            "disk" => marks.disk = true,
            _ => source.error_at(names, Mismatch::new(name, "waiting, errors or disk")),
        }
    }
    marks
}

/// Finds the request of a step in each of its runs. `opening` is the instant at which the step
/// opens.
pub fn exchange_row(
    spec: &spec::Request,
    asked: Option<&Query>,
    runs: &[&RunResult],
    opening: Instant,
    walkthrough: Option<&Walkthrough>,
    source: &mut Source,
) -> Option<ExchangeRow> {
    let requests = Requests::parse(&spec.api, &spec.from, source)?;
    let mut exchanges = Vec::new();
    for result in runs {
        let at = match &spec.at {
            Some(at) => source.take(at, anchor::instant(result, at.get_ref()))?,
            None => opening,
        };
        exchanges.push(requests.find(&result.run, at));
    }
    if exchanges.iter().all(Option::is_none) {
        source.error_at(&spec.from, requests.not_found());
        return None;
    }

    let later = walkthrough.map_or_else(Vec::new, |own| later_exchanges(own, runs, &exchanges));
    let shown: Vec<_> = runs
        .iter()
        .zip(&exchanges)
        .filter_map(|(result, exchange)| Some((*result, (*exchange)?)))
        .chain(later.iter().map(|later| (runs[later.side], later.exchange)))
        .collect();

    // Checks the listed fields against the requests or the responses, whichever `message` picks.
    let mut names = |names: &Option<Expression>, message: fn(Exchange) -> Option<usize>| {
        let Some(names) = names else {
            return Some(Vec::new());
        };
        let bodies = shown.iter().filter_map(|(result, exchange)| {
            Some(&result.run.messages[message(*exchange)?].message.body)
        });
        source.take(names, field_names(names.get_ref(), bodies))
    };
    let fields = [
        names(&spec.fields, |exchange| Some(exchange.request))?,
        names(&spec.response, |exchange| exchange.response)?,
    ];

    Some(ExchangeRow {
        later,
        runs: exchanges,
        fields,
        asked: asked.cloned(),
    })
}

/// Finds the sentences about a later request like the `first` of their run, or about its response.
fn later_exchanges(
    walkthrough: &Walkthrough,
    runs: &[&RunResult],
    first: &[Option<Exchange>],
) -> Vec<LaterExchange> {
    let of_sentence = |index: usize| {
        let moment = &walkthrough.moments[index];
        let side = moment.side?;
        let run = &runs[side].run;
        let first = &run.messages[first[side]?.request];
        let request = SubjectMessage::new(run, moment.message()?).request();
        if request.id <= first.id || !is_same_kind(request, first) {
            return None;
        }

        // A follower fetches again as soon as a response arrives, and the previous sentence may be
        // about that response.
        let previous = walkthrough.moments[..index]
            .last()
            .map_or(walkthrough.opening, |moment| moment.at);
        let after = run.after(request.sent_event).max(previous);

        Some(LaterExchange {
            side,
            after,
            exchange: exchange_of(run, request),
        })
    };

    (0..walkthrough.moments.len())
        .filter_map(of_sentence)
        .collect()
}

/// Splits `names`, each of which must be a field of one of `bodies`.
fn field_names<'a>(
    names: &str,
    bodies: impl Iterator<Item = &'a Body>,
) -> Result<Vec<String>, Mismatch> {
    let mut known = Vec::new();
    for (name, _) in bodies.flat_map(field_values) {
        if !known.contains(&name) {
            known.push(name);
        }
    }

    let check = |name: &str| {
        if known.contains(&name) {
            Ok(name.to_owned())
        } else if known.is_empty() {
            Err(Mismatch::new(name, "no field, because no response arrives"))
        } else {
            let expected = format!("a field of this message: {}", known.join(", "));
            Err(Mismatch::new(name, expected))
        }
    };
    names.split_whitespace().map(check).collect()
}
