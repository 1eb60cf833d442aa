//! Aligning two short sequences: their longest common subsequence.

/// The size limit of the dynamic-programming table, in entries. For larger inputs, only the common
/// prefix is aligned.
const LARGEST_TABLE: usize = 1 << 20;

/// Returns the index pairs of a longest common subsequence, preferring early matches.
pub fn common<T>(a: &[T], b: &[T], same: impl Fn(&T, &T) -> bool) -> Vec<(usize, usize)> {
    let prefix = a.iter().zip(b).take_while(|(x, y)| same(x, y)).count();
    let mut pairs: Vec<(usize, usize)> = (0..prefix).map(|index| (index, index)).collect();
    let (a, b) = (&a[prefix..], &b[prefix..]);
    if a.len().saturating_mul(b.len()) > LARGEST_TABLE {
        return pairs;
    }

    // `lengths[i][j]` is the length of the longest common subsequence of `a[i..]` and `b[j..]`.
    let width = b.len() + 1;
    let mut lengths = vec![0u32; (a.len() + 1) * width];
    for i in (0..a.len()).rev() {
        for j in (0..b.len()).rev() {
            lengths[i * width + j] = if same(&a[i], &b[j]) {
                lengths[(i + 1) * width + j + 1] + 1
            } else {
                lengths[(i + 1) * width + j].max(lengths[i * width + j + 1])
            };
        }
    }

    let (mut i, mut j) = (0, 0);
    while i < a.len() && j < b.len() {
        if same(&a[i], &b[j]) {
            pairs.push((prefix + i, prefix + j));
            (i, j) = (i + 1, j + 1);
        } else if lengths[(i + 1) * width + j] >= lengths[i * width + j + 1] {
            i += 1;
        } else {
            j += 1;
        }
    }
    pairs
}

#[cfg(test)]
mod tests {
    use super::common;

    fn of(a: &str, b: &str) -> String {
        let (a, b): (Vec<char>, Vec<char>) = (a.chars().collect(), b.chars().collect());
        common(&a, &b, |x, y| x == y)
            .into_iter()
            .map(|(i, _)| a[i])
            .collect()
    }

    #[test]
    fn one_more_does_not_shift_the_rest() {
        assert_eq!(of("abcd", "abxcd"), "abcd");
        assert_eq!(of("xabc", "abc"), "abc");
        assert_eq!(of("abc", ""), "");
        assert_eq!(of("abcbdab", "bdcaba").len(), 4);
    }
}
