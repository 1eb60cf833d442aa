//! The heights of the charts' parts, and the order in which they get spare height.

use super::text::LINE_HEIGHT;

/// The heights of the parts.
#[derive(Clone, Copy)]
pub(super) struct Sizes {
    /// The strip of chips, or zero.
    pub chips: i32,
    pub ribbon: i32,
    /// A row of bars, or zero if the tracks have none.
    pub row: i32,
    /// A client's track of dots.
    pub client: i32,
    /// The plot of the lags, or zero if there is no room for it.
    pub plot: i32,
    /// The distance between two tracks.
    pub gap: i32,
    /// The line that explains abbreviations, or zero.
    pub terms: i32,
}

pub(super) const LEAST: Sizes = Sizes {
    chips: 0,
    ribbon: 15,
    row: 0,
    // Room for one fact below the title.
    client: 11 + LINE_HEIGHT,
    plot: 26,
    gap: 4,
    terms: 0,
};
pub(super) const LEAST_ROW: i32 = 17;
pub(super) const NATURAL: Sizes = Sizes {
    chips: 18,
    ribbon: 18,
    row: 21,
    client: 40,
    plot: 72,
    gap: 8,
    terms: LINE_HEIGHT + 2,
};
pub(super) const LANES: Sizes = Sizes {
    client: 45,
    plot: 40,
    gap: 14,
    terms: 0,
    ..NATURAL
};

/// One of the [`Sizes`].
type Part = fn(&mut Sizes) -> &mut i32;

/// The parts in the order in which they get spare height, each up to a limit.
const GROWTH: [(Part, i32); 11] = [
    (|it| &mut it.row, NATURAL.row),
    (|it| &mut it.plot, 40),
    (|it| &mut it.client, NATURAL.client),
    (|it| &mut it.gap, NATURAL.gap),
    (|it| &mut it.ribbon, NATURAL.ribbon),
    // A plot is mostly empty in a healthy run, so from here on the other tracks share the rest.
    (|it| &mut it.plot, 124),
    (|it| &mut it.ribbon, 30),
    (|it| &mut it.row, 30),
    (|it| &mut it.client, 120),
    (|it| &mut it.gap, 40),
    (|it| &mut it.plot, i32::MAX),
];
/// The line of terms is added before this step of [`GROWTH`], if it fits.
const TERMS_STEP: usize = 3;

impl Sizes {
    /// Shares out the height that `spare` says is left.
    pub fn grown(
        self,
        spare: &dyn Fn(Sizes) -> i32,
        needs_terms: bool,
        tallest_plot: i32,
    ) -> Sizes {
        let mut sizes = self;
        for (step, (part, most)) in GROWTH.into_iter().enumerate() {
            if step == TERMS_STEP && needs_terms && spare(sizes) >= NATURAL.terms {
                sizes.terms = NATURAL.terms;
            }

            // One px more for a part costs as many as the drawing has such parts.
            let mut grown = sizes;
            *part(&mut grown) += 1;
            let room = spare(sizes).max(0);
            let affordable = room.checked_div(spare(sizes) - spare(grown)).unwrap_or(0);
            let size = part(&mut sizes);
            if *size > 0 {
                *size = most.min(*size + affordable);
            }
            sizes.plot = sizes.plot.min(tallest_plot);
        }
        sizes
    }
}
