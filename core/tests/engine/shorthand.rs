//! Script syntax that expands to ordinary steps and settings.

use highwater_core::clients::Client;
use highwater_core::kafka::release::Version;
use highwater_core::scenario::notices::invalid_configs;
use highwater_core::scenario::{Script, from_json, names, parse, print, to_json, unmodelled};

use crate::engine::support::{leadership, run, scenario};

fn errors(script: &str) -> String {
    let errors = parse(&script.replace(" / ", "\n")).unwrap_err();
    errors
        .iter()
        .map(ToString::to_string)
        .collect::<Vec<_>>()
        .join("\n")
}

#[test]
fn shorthand_equals_its_long_form() {
    let table = "\
        repeat 2 after 250ms produce => after 250ms produce / after 250ms produce
        Repeat 2 times every 250 ms produce => after 250ms produce / after 250ms produce
        repeat 2 produce 3 => then produce 3 / then produce 3
        at 1s kill 2,1 => at 1s kill 2 / after 0 kill 1
        Kill brokers b1, b2 => then kill 1 / after 0 kill 2
        then power-loss 1,2 keep=0 => then power-loss 1 keep=0 / after 0 power-loss 2 keep=0
        at 1s restart 1 => at 1s stop 1 / after 0 start 1
        restart leader no-wait => then stop 1 / after 0 start 1 no-wait
        kill 1 / after 5s restart 1,2 => kill 1 / after 5s start 1 / after 0 stop 2 / after 0 start 2
        wipe 1 / repeat 2 then restart 1 => wipe 1 / start 1 / stop 1 / after 0 start 1
        start isr=1,2 / broker 3 down / restart 3 => start isr=1,2 / broker 3 down / then start 3
        restart consumer 0 => then restart-consumer 0
        set message.timeout.ms=45000 => set delivery.timeout.ms=45000
        set message.timeout.ms=0 => set delivery.timeout.ms=24h
        client: librdkafka => set retries=2147483647 delivery.timeout.ms=300000
        set retries=1 client=librdkafka => set retries=1 delivery.timeout.ms=300000
        set client=java version=2.0 => set version=2.0 acks=1";
    for row in table.lines() {
        let (short, long) = row.split_once(" => ").unwrap();
        assert_eq!(scenario(short), scenario(long), "{row}");
    }
}

#[test]
fn expanded_steps_share_their_line() {
    let script = Script::parse("repeat 3 then produce\n\nthen restart 1\nthen check").unwrap();
    let line_of = |step| script.statements()[script.statement_of(step).unwrap()].line;
    let lines: Vec<_> = (0..script.scenario().steps.len()).map(line_of).collect();
    assert_eq!(lines, [1, 1, 1, 3, 3, 4]);
}

#[test]
fn a_restarted_leader_returns_as_a_follower() {
    for script in ["produce / restart 1", "produce / kill 1 / restart 1"] {
        assert_eq!(leadership(&run(script)), (Some(2), vec![1, 2, 3]));
    }
}

#[test]
fn mistakes_are_reported_once_where_they_were_typed() {
    assert_eq!(scenario("repeat 5000 then check").steps.len(), 5000);
    let table = "\
        repeat 5001 then check => column 8: found `5001`, expected at most 5000 steps
        repeat 99999999999999999999999 then check => expected at most 5000 steps
        check / repeat 2500 then kill 1,2 => line 2, column 8: found `2500`, expected at most 5000 steps
        repeat 2501 then restart 1 => column 8: found `2501`, expected at most 5000 steps
        repeat 0 then check => found `0`, expected a whole number from 1 to 5000
        repeat => found nothing, expected a whole number
        repeat 2 => found nothing, expected at, after or then
        repeat 2 repeat 2 then check => column 10: found `repeat`, expected at, after or then
        repeat 50 then produce id=a => expected an id that no earlier produce has
        repeat 2 then kill leader => found `leader`, expected a broker id
        kill 1 / restart leader => found `leader`, expected a broker id
        then kill 1,7 => column 11: found `7`, expected a broker of the cluster
        then kill 1,1 => found `1,1`, expected 1 to 9 broker ids
        then restrat 1 => write `restart`?
        set client=saramma => write `sarama`?
        set client=java client=sarama => expected it only once
        set brokers=5 => write `replication.factor=5`?
        set brokers=8 => write `brokers=1,2,3,4,5,6,7,8`?
        set default.replication.factor=2 => write `replication.factor`?
        linger.ms=5 => column 1: `linger.ms` is a Kafka setting that Highwater does not model
        then config retention.ms=5 => `retention.ms` is a Kafka setting
        set process.roles=broker,controller => lessons/en/no-quorum-no-election/
        set offsets.topic.replication.factor=1 => lessons/en/offsets-topic/";
    for row in table.lines() {
        let (script, expected) = row.trim().split_once(" => ").unwrap();
        let found = errors(script);
        assert!(
            found.contains(expected) && !found.contains('\n'),
            "{script}: {found}"
        );
    }
    assert_eq!(errors("repeat 50 kill 7 / kill 8").lines().count(), 2);
}

#[test]
fn no_modelled_setting_is_called_unmodelled() {
    for setting in names::ALL {
        for name in setting.alias.into_iter().chain([setting.name]) {
            assert_eq!(unmodelled::find(name), None, "{name}");
        }
    }
}

#[test]
fn client_defaults_survive_printing() {
    for client in Client::ALL {
        for version in Version::ALL {
            for more in ["", "defaults=kafka", "acks=1", "retries=0 defaults=kafka"] {
                let script = format!("set client={} version={version} {more}", client.id());
                let read = scenario(&script);
                assert_eq!(parse(&print(&read)).as_ref(), Ok(&read), "{script}");
                assert_eq!(from_json(&to_json(&read)).as_ref(), Ok(&read), "{script}");
                assert_eq!(invalid_configs(&read, Client::Java), [], "{script}");
            }
        }
    }
}
