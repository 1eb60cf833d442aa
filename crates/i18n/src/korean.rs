//! Korean particles: 은/는, 이/가, 을/를, 과/와, 으로/로 follow the last sound of the word before them, as it
//! is read aloud: ISR is read 아이에스알, 10 is read 십, REQUEST_TIMED_OUT ends in 아웃.

/// How a word ends when it is read aloud.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Sound {
    Vowel,
    /// The word ends in ㄹ, which 으로/로 treats as a vowel.
    Rieul,
    /// The word ends in a consonant other than ㄹ.
    Consonant,
}

/// Chooses the form of a particle that fits the last sound of `word`.
pub fn particle<'a>(word: &str, after_consonant: &'a str, after_vowel: &'a str) -> &'a str {
    match last_sound(word) {
        Sound::Vowel => after_vowel,
        Sound::Rieul if after_consonant.starts_with("으로") => after_vowel,
        Sound::Rieul | Sound::Consonant => after_consonant,
    }
}

/// Writes "10.1 s" as "10.1초", because Korean prose spells the unit out.
pub fn with_spelled_seconds(text: &str) -> String {
    let mut spelled = String::with_capacity(text.len());
    for part in text.split_inclusive([' ', '\u{a0}']) {
        let follows_number = spelled
            .chars()
            .rev()
            .nth(1)
            .is_some_and(|c| c.is_ascii_digit());
        match part.strip_prefix('s') {
            Some(rest)
                if follows_number && !rest.starts_with(|c: char| c.is_ascii_alphanumeric()) =>
            {
                spelled.pop();
                spelled.push('초');
                spelled.push_str(rest);
            }
            _ => spelled.push_str(part),
        }
    }
    spelled
}

/// The last sound of `word`, ignoring trailing punctuation.
pub fn last_sound(word: &str) -> Sound {
    // Ignore a trailing "(예: …)" ("for example …"), because the particle agrees with the word
    // before the parentheses.
    let word = match word.rsplit_once("(예: ") {
        Some((before, example)) if example.ends_with(')') => before,
        _ => word,
    };

    let word = word.trim_end_matches(|c| !(is_hangul(c) || c.is_ascii_alphanumeric()));
    match word.chars().next_back() {
        Some(last) if is_hangul(last) => hangul(last),
        Some(last) if last.is_ascii_digit() => number(word),
        Some(last) if last.is_ascii_alphabetic() => latin(word),
        _ => Sound::Vowel,
    }
}

fn is_hangul(c: char) -> bool {
    ('가'..='힣').contains(&c)
}

/// A syllable's index in Unicode's Hangul block, modulo 28, gives its final consonant (0 = none,
/// 8 = ㄹ).
fn hangul(syllable: char) -> Sound {
    match (syllable as u32).wrapping_sub('가' as u32) % 28 {
        0 => Sound::Vowel,
        8 => Sound::Rieul,
        _ => Sound::Consonant,
    }
}

fn number(word: &str) -> Sound {
    let before = word.trim_end_matches(|c: char| c.is_ascii_digit());
    let digits = word.get(before.len()..).unwrap_or("");
    let significant = digits.trim_end_matches('0');
    let zeros = digits.len() - significant.len();
    // The particle depends on the last spoken word. For 300 that is "hundred", but decimals are
    // spoken digit by digit.
    if zeros > 0 && !significant.is_empty() && !before.ends_with('.') {
        // 십, 백, 천, 만, 억 and 경 end in a consonant; 조 (10^12) in a vowel.
        return if (12..16).contains(&zeros) {
            Sound::Vowel
        } else {
            Sound::Consonant
        };
    }

    match digits.chars().next_back() {
        Some('1' | '7' | '8') => Sound::Rieul,
        Some('0' | '3' | '6') => Sound::Consonant,
        _ => Sound::Vowel,
    }
}

/// English words whose Korean reading ends in ㄹ (올, 어베일러블). Words in neither this list nor
/// `CONSONANT` are taken to end in a vowel.
const RIEUL: [&str; 6] = ["all", "available", "enable", "interval", "null", "level"];
const CONSONANT: [&str; 13] = [
    "out",
    "version",
    "exception",
    "partition",
    "registration",
    "unclean",
    "clean",
    "on",
    "commit",
    "min",
    "position",
    "shutdown",
    "election",
];

fn latin(word: &str) -> Sound {
    let before = word.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let token = word.get(before.len()..).unwrap_or("");
    // Abbreviations such as ISR are read letter by letter, but NOT_ENOUGH_REPLICAS is read as
    // words.
    if !before.ends_with('_') && token.len() <= 4 && token.chars().all(|c| c.is_ascii_uppercase()) {
        return match token.chars().next_back() {
            Some('L' | 'R') => Sound::Rieul,
            Some('M' | 'N') => Sound::Consonant,
            _ => Sound::Vowel,
        };
    }

    let is_token = |known: &&str| token.eq_ignore_ascii_case(known);
    if RIEUL.iter().any(is_token) {
        Sound::Rieul
    } else if CONSONANT.iter().any(is_token) {
        Sound::Consonant
    } else {
        Sound::Vowel
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn subject(word: &str) -> String {
        format!("{word}{}", particle(word, "이", "가"))
    }

    fn towards(word: &str) -> String {
        format!("{word}{}", particle(word, "으로", "로"))
    }

    #[test]
    fn seconds_are_spelled_out_but_milliseconds_are_not() {
        assert_eq!(
            with_spelled_seconds("10.1 s 동안, 8 ms 동안 (최대 9\u{a0}s), 2 sends, a s, 3 s"),
            "10.1초 동안, 8 ms 동안 (최대 9초), 2 sends, a s, 3초"
        );
    }

    #[test]
    fn an_example_in_brackets_is_not_what_the_particle_follows() {
        assert_eq!(particle("시간(예: 530ms, 2m)", "이다", "다"), "이다");
        assert_eq!(particle("주소(예: 열)", "이다", "다"), "다");
    }

    #[test]
    fn digits_are_read_aloud() {
        let read: Vec<String> = (0..=9).map(|n: u32| subject(&n.to_string())).collect();
        assert_eq!(
            read,
            [
                "0이", "1이", "2가", "3이", "4가", "5가", "6이", "7이", "8이", "9가"
            ]
        );
        for number in [
            "10",
            "20",
            "100",
            "1000",
            "10000",
            "300000000",
            "120000",
            "10000000000000000",
        ] {
            assert_eq!(subject(number), format!("{number}이"));
        }
        assert_eq!(subject("1000000000000"), "1000000000000가"); // 일조
        assert_eq!(subject("1239742830"), "1239742830이"); // …삼십
        assert_eq!(subject("12"), "12가");
    }

    #[test]
    fn latin_tokens_are_spelled_or_read() {
        for (word, expect) in [
            ("ISR", "ISR이"),
            ("HW", "HW가"),
            ("LEO", "LEO가"),
            ("ELR", "ELR이"),
            ("LSO", "LSO가"),
            ("acks=all", "acks=all이"),
            ("acks=1", "acks=1이"),
            ("acks=0", "acks=0이"),
            ("m3", "m3이"),
            ("m5–m9", "m5–m9가"),
            ("{1, 2, 3}", "{1, 2, 3}이"),
            ("{1, 2}", "{1, 2}가"),
            ("5.00 s", "5.00 s가"),
            ("524 ms", "524 ms가"),
            ("NOT_ENOUGH_REPLICAS", "NOT_ENOUGH_REPLICAS가"),
            ("REQUEST_TIMED_OUT", "REQUEST_TIMED_OUT이"),
            ("OFFSET_NOT_AVAILABLE", "OFFSET_NOT_AVAILABLE이"),
            ("NETWORK_EXCEPTION", "NETWORK_EXCEPTION이"),
            ("NOT_LEADER_OR_FOLLOWER", "NOT_LEADER_OR_FOLLOWER가"),
            (
                "unclean.leader.election.enable",
                "unclean.leader.election.enable이",
            ),
            ("min.insync.replicas", "min.insync.replicas가"),
            ("KIP-966", "KIP-966이"),
            ("컨트롤러", "컨트롤러가"),
            ("컨슈머", "컨슈머가"),
            ("레코드 5개", "레코드 5개가"),
        ] {
            assert_eq!(subject(word), expect);
        }
    }

    #[test]
    fn rieul_takes_the_short_form_of_towards_only() {
        assert_eq!(towards("1"), "1로");
        assert_eq!(towards("3"), "3으로");
        assert_eq!(towards("2"), "2로");
        assert_eq!(towards("10"), "10으로");
        assert_eq!(towards("ISR"), "ISR로");
        assert_eq!(towards("8"), "8로");
    }
}
