//! Handles the pointer and the keyboard on one run's charts, which act as a playhead slider.

use std::sync::Arc;

use highwater_core::kafka::ids::Millis;
use highwater_diagram::charts::{self, ChartDrawing, Charts};
use highwater_diagram::side::Side;
use highwater_diagram::view::Panel;
use highwater_i18n::Text;
use highwater_lab::session::{Command, Session};
use leptos::ev::{KeyboardEvent, MouseEvent, PointerEvent};
use leptos::html::Div;
use leptos::prelude::*;
use web_sys::HtmlDivElement;

use crate::components::timelines::RunTimelines;
use crate::store::Lab;

/// The value of `MouseEvent::buttons` while only the primary button is pressed.
const PRIMARY_BUTTON: u16 = 1;
/// How far an arrow key advances live play, whose charts have no later send to go to.
const LIVE_STEP: Millis = Millis(500);

/// A place on the charts.
#[derive(Clone, Copy, PartialEq)]
pub struct Pointer {
    pub at: Millis,
    /// The chart whose values are wanted, or `None` for all.
    pub panel: Option<Panel>,
}

/// The state of one run's charts that their event handlers share.
#[derive(Clone, Copy)]
pub struct ChartInput {
    pub lab: Lab,
    pub side: Side,
    pub charts: Memo<Arc<Charts>>,
    pub timelines: RunTimelines,
    pub drawing: Memo<ChartDrawing>,
    pub plot: NodeRef<Div>,
    pub pointer: RwSignal<Option<Pointer>>,
    /// Whether the charts are a plain picture, which ignores the pointer.
    pub is_still: Signal<bool>,
}

impl ChartInput {
    /// Lets a drag go on outside the charts, so that it can reach their ends.
    pub fn capture_pointer(self, event: &PointerEvent) {
        if let Some(plot) = self.interactive_plot() {
            let _ = plot.set_pointer_capture(event.pointer_id());
        }
    }

    /// Marks the time under the pointer. A drag also moves the playhead there.
    pub fn handle_pointer_move(self, event: &PointerEvent) {
        let pointer = self.under_pointer(event);
        self.point_at(pointer);
        if let Some(Pointer { at, .. }) = pointer
            && event.buttons() == PRIMARY_BUTTON
        {
            self.seek(at);
        }
    }

    pub fn handle_click(self, event: &MouseEvent) {
        // The click that ends a drag can be on another chart.
        let pointer = self.pointer.get_untracked();
        if let Some(Pointer { at, .. }) = pointer.or_else(|| self.under_pointer(event)) {
            self.seek(at);
        }
    }

    /// Moves the playhead to the adjacent send or edge of a bar or fold, or to either end of the
    /// charts.
    pub fn handle_key(self, event: &KeyboardEvent) {
        if event.alt_key() || event.ctrl_key() || event.meta_key() {
            return;
        }

        let timelines = self.timelines.get();
        let (from, mut to) = self.charts.get().range;
        if self.lab.is_live.get() {
            // The time axis grows with the playhead, so the keys may go beyond it.
            to = self.lab.peek(Session::live_end);
        }
        let fold = self.charts.read().fold();
        let stops = timelines
            .get(self.side.index())
            .into_iter()
            .flat_map(|timeline| &timeline.sends)
            .map(|send| send.at)
            .chain(self.charts.read().bar_edges())
            .chain(fold.into_iter().flat_map(|(from, to)| [from, to]))
            .chain(self.charts.read().present().map(|now| now.plus(LIVE_STEP)))
            .filter(|at| (from..=to).contains(at));

        let now = self.lab.playhead.get().at;
        let at = match event.key().as_str() {
            "ArrowRight" | "ArrowUp" => stops.filter(|at| *at > now).min().unwrap_or(to),
            "ArrowLeft" | "ArrowDown" => stops.filter(|at| *at < now).max().unwrap_or(from),
            "Home" => from,
            "End" => to,
            _ => return,
        };

        event.prevent_default();
        self.pointer.set(None);
        self.highlight_send_at(Some(at));
        self.seek(at);
    }

    pub fn point_at(self, pointer: Option<Pointer>) {
        self.pointer.set(pointer);
        self.highlight_send_at(pointer.map(|it| it.at));
    }

    /// The time of a place, and the exact values there. Reactive.
    pub fn values_at(self, Pointer { at, panel }: Pointer, text: &Text) -> String {
        let (charts, timelines) = (self.charts.get(), self.timelines.get());
        let at = charts.present().map_or(at, |now| at.min(now));
        let timeline = timelines.get(self.side.index());
        let values = timeline.map(|it| charts.values_at(self.side, it, at, panel, text));
        format!("{} · {}", charts.time_label(at), values.unwrap_or_default())
    }

    /// The position on the time axis of the pointer, or else of the highlighted send.
    pub fn marked_fraction(self) -> Memo<Option<f64>> {
        Memo::new(move |_| {
            let pointed = self.pointer.get().map(|pointer| pointer.at);
            let at = pointed.or_else(|| self.highlighted_send_time())?;
            self.charts
                .read()
                .mark_at(at)
                .filter(|_| !self.is_still.get())
        })
    }

    /// Highlights the first record of the send at `at` in every view, or clears the highlight.
    pub fn highlight_send_at(self, at: Option<Millis>) {
        let record = at.and_then(|at| {
            let timelines = self.timelines.get_untracked();
            let send = charts::send_at(timelines.get(self.side.index())?, at)?;
            Some(send.records.first)
        });
        if self.lab.hovered.get_untracked() != record {
            self.lab.hovered.set(record);
        }
    }

    /// The time at which the hovered record, or else the selected one, was sent. Reactive.
    fn highlighted_send_time(self) -> Option<Millis> {
        let record = self.lab.hovered.get().or(self.lab.selected.get())?;
        let timelines = self.timelines.get();
        let sends = &timelines.get(self.side.index())?.sends;
        let send = sends.iter().find(|send| send.records.contains(record))?;
        Some(send.at)
    }

    fn interactive_plot(self) -> Option<HtmlDivElement> {
        let plot = self.plot.get_untracked()?;
        (!self.is_still.get_untracked()).then_some(plot)
    }

    fn under_pointer(self, event: &MouseEvent) -> Option<Pointer> {
        let area = self.interactive_plot()?.get_bounding_client_rect();
        let drawing = self.drawing.read_untracked();

        // A lesson enlarges its charts with CSS, so the area can be wider than the drawing.
        let scale = f64::from(drawing.width) / area.width();
        let x = (f64::from(event.client_x()) - area.left()) * scale;
        let y = (f64::from(event.client_y()) - area.top()) * scale;

        // A drag stays on its chart. Otherwise it would jump to the start of the next one.
        let is_dragging = event.buttons() == PRIMARY_BUTTON;
        let dragged = self.pointer.get_untracked().filter(|_| is_dragging);
        let mut plots = drawing.plots.iter();
        let plot = plots
            .find(|plot| dragged.is_some_and(|it| it.panel == Some(plot.panel)))
            .or_else(|| drawing.plot_near(x as i32, y as i32))?;
        Some(Pointer {
            at: self.charts.read_untracked().time(plot.fraction(x)),
            panel: Some(plot.panel),
        })
    }

    fn seek(self, at: Millis) {
        let instant = self.lab.peek(|session| session.instant_after_events_at(at));
        self.lab.dispatch(Command::Seek(instant));
    }
}
