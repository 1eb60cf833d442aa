//! The legend, which all the views on a screen share.

use highwater_diagram::cluster::records::{RowMark, draw_sample};
use highwater_diagram::marks::{LegendEntry, LegendSample};
use highwater_i18n::{Text, say};
use leptos::prelude::*;

use super::term::Term;
use crate::i18n::use_text;
use crate::store::use_lab;

/// Explains the symbols and colours of a view. When several views show one session, only one legend
/// is rendered, and it lists the entries of every view.
#[component]
pub fn Legend(
    /// An entry for each symbol or colour that the view draws.
    entries: Memo<Vec<LegendEntry>>,
    /// Places the shared legend here. By default it is under the first view mounted. The last
    /// `is_main` legend mounted wins.
    #[prop(optional)]
    is_main: bool,
) -> impl IntoView {
    let legends = use_lab().legends;
    let text = use_text();

    legends.update(|all| all.insert(if is_main { 0 } else { all.len() }, entries));
    on_cleanup(move || {
        legends.try_update(|all| all.retain(|other| *other != entries));
    });

    let shown = Memo::new(move |_| {
        let all = legends.get();
        if all.first() != Some(&entries) {
            return Vec::new();
        }
        LegendEntry::merge(all.iter().filter_map(|view| view.try_get()).flatten())
    });

    move || legend_list(text, shown.get())
}

/// Renders `entries`, or nothing if there are none.
pub fn legend_list(text: &Text, entries: Vec<LegendEntry>) -> impl IntoView + use<> {
    let items: Vec<_> = entries.into_iter().map(entry_view).collect();
    let name = say!(text, MarkLegend);
    (!items.is_empty()).then(|| view! { <ul class="legend" aria-label=name>{items}</ul> })
}

fn entry_view(entry: LegendEntry) -> impl IntoView {
    let LegendEntry {
        sample,
        meaning,
        term,
    } = entry;
    let class = match sample {
        LegendSample::Record(mark) => Some(mark.class().to_owned()),
        LegendSample::Line(line) => Some(format!("tl-cell {}", line.class())),
        LegendSample::Fill(fill) => Some(format!("tl-cell {}", fill.class())),
        LegendSample::LagBar => Some("legend-lag".to_owned()),
        LegendSample::HarmfulLagBar => Some("legend-lag legend-harmful".to_owned()),
        LegendSample::Cause => Some("mark mark-strong legend-cause".to_owned()),
        LegendSample::Ring => Some("legend-ring".to_owned()),
        LegendSample::Row(_) | LegendSample::Notation => None,
    };
    let drawing = match sample {
        LegendSample::Row(mark) => Some(row_mark_sample(mark)),
        _ => None,
    };

    let meaning = match term {
        Some(id) => view! { <Term id>{meaning}</Term> }.into_any(),
        None => meaning.into_any(),
    };
    view! { <li>{class.map(|class| view! { <i class=class /> })}{drawing}{meaning}</li> }
}

pub fn row_mark_sample(mark: RowMark) -> impl IntoView {
    view! { <svg class="rec-sample" aria-hidden="true"><g inner_html=draw_sample(mark) /></svg> }
}
