//! Wrappers around the standard stable sort, kept for API compatibility. Prefer [`slice::sort_by`].
#![allow(deprecated, reason = "the wrappers call each other")]

/// Sorts stably. `before` must be a strict weak order.
#[deprecated(note = "use `slice::sort_by`")]
pub fn insertion<T>(list: &mut [T], mut before: impl FnMut(&T, &T) -> bool) {
    list.sort_by(|a, b| before(b, a).cmp(&before(a, b)));
}

/// Equivalent to [`insertion`].
#[deprecated(note = "use `slice::sort_by`")]
pub fn heap<T>(list: &mut [T], before: impl FnMut(&T, &T) -> bool) {
    insertion(list, before);
}

/// Equivalent to [`insertion`].
#[allow(clippy::ptr_arg)] // The signature is public API.
#[deprecated(note = "use `slice::sort_by`")]
pub fn merge<T: Clone>(list: &mut Vec<T>, before: impl Fn(&T, &T) -> bool) {
    insertion(list, before);
}

#[cfg(test)]
mod tests {
    use super::{heap, insertion, merge};
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn all_sort_as_the_standard_library_does(list in prop::collection::vec(0u8..20, 0..60)) {
            let mut expected: Vec<(u8, usize)> = list.iter().copied().zip(0..).collect();
            let (mut stable, mut any) = (expected.clone(), list.clone());
            let mut merged = expected.clone();
            expected.sort_by_key(|pair| pair.0);
            merge(&mut merged, |a, b| a.0 < b.0);
            prop_assert_eq!(&merged, &expected);
            insertion(&mut stable, |a, b| a.0 < b.0);
            prop_assert_eq!(stable, expected);
            let mut sorted = list;
            sorted.sort_unstable();
            heap(&mut any, |a, b| a < b);
            prop_assert_eq!(any, sorted);
        }
    }
}
