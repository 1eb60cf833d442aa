//! Parsing and rate limiting of host messages.

use proptest::prelude::*;

use super::*;

#[test]
fn requests_are_parsed_in_order() {
    assert_eq!(
        read("highwater:1?theme=dark&lang=ko&at=530.2&play=on&elr=off"),
        Some(vec![
            HostRequest::Theme("dark"),
            HostRequest::Language("ko".to_owned()),
            HostRequest::At(Playhead::At(530, 2)),
            HostRequest::Play(true),
            HostRequest::Set("eligible.leader.replicas", "off".to_owned()),
        ])
    );
    assert_eq!(
        read("highwater:1?at=end"),
        Some(vec![HostRequest::At(Playhead::End)])
    );
}

#[test]
fn one_invalid_part_rejects_the_message() {
    let long = format!("{PREFIX}caption={}", "x".repeat(MAX_LENGTH));
    let many = format!("{PREFIX}{}", "at=1&".repeat(MAX_PARTS + 1));
    for text in [
        "",
        "highwater:1?",
        "highwater:1",
        "highwater:2?theme=dark",
        " highwater:1?theme=dark",
        "Highwater:1?theme=dark",
        "highwater:1?theme",
        "highwater:1?theme=__proto__",
        "highwater:1?__proto__=1",
        "highwater:1?constructor=1&theme=dark",
        "highwater:1?toString=acks",
        "highwater:1?theme=dark&",
        "highwater:1?theme=dark&&at=1",
        "highwater:1?lang=de",
        "highwater:1?at=1e9",
        "highwater:1?at=-1",
        "highwater:1?at=99999999999999999999",
        "highwater:1?at=1.4294967296",
        "highwater:1?play=true",
        "highwater:1?script=kill",
        "highwater:1?scenario=state-e",
        "highwater:1?lang=%ff",
        "{\"theme\":\"dark\"}",
        "[object Object]",
        &long,
        &many,
    ] {
        assert_eq!(read(text), None, "{text}");
    }
}

#[test]
fn the_rate_limit_resets_after_its_window() {
    let mut limiter = RateLimiter::default();
    let through = (0..10_000).filter(|_| limiter.allows(9_000.0)).count();
    assert_eq!(through, RateLimiter::LIMIT as usize);
    assert!(!limiter.allows(9_000.0 + f64::from(RateLimiter::WINDOW_MS) - 1.0));
    assert!(limiter.allows(9_000.0 + f64::from(RateLimiter::WINDOW_MS)));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(test_sample::count(4_000)))]
    #[test]
    fn parsed_requests_are_in_range(
        rest in "((theme|lang|at|play|acks|elr|__proto__|min.isr|\\PC{0,3})(=|%3D|)(dark|ko|on|end|[0-9.]{0,22}|%[0-9a-f]{2}|\\PC{0,3})&?){0,6}",
    ) {
        for request in read(&format!("{PREFIX}{rest}")).into_iter().flatten() {
            match request {
                HostRequest::At(Playhead::At(at, _)) => prop_assert!(at <= 86_400_000),
                HostRequest::Set(name, _) => prop_assert!(names::find(name).is_some()),
                _ => {}
            }
        }
    }

    #[test]
    fn unrelated_text_is_ignored(text in "\\PC*") {
        prop_assert_eq!(read(&text), None);
    }
}
