//! Beside a description, "safe" needs all output to have been read.

use highwater_import::{Location, Reason, Source, assess_shutdown};

use crate::cases::{check, read};
use crate::support::import;

const QUERY: &str = "kafka-topics.sh --bootstrap-server kafka-1:9092 --describe";
const PROMPTS: [&str; 4] = ["$ ", "ops@bastion:~$ ", "PS C:\\kafka> ", "kafka1> "];
const LOG: &str = "[2027-01-08 09:41:09,911] INFO [QuorumController id=1] Fencing broker 3";

fn description() -> String {
    read("healthy-describe.txt")
}

#[track_caller]
fn check_safe(text: &str) {
    check("| Safe | no-warnings", text);
    check("stop=2 | Safe | no-warnings", text);
}

/// Asserts that the first unread line is the one after `before`.
#[track_caller]
fn check_unread(before: &str, rest: &str) {
    let line = before.lines().count() + 1;
    let case = format!("| Unknown | UnreadOutput(Location{{source:0,line:{line}}})");
    check(&case, &format!("{before}{rest}\n"));
    check(&format!("stop=2 {case}"), &format!("{before}{rest}\n"));
}

#[test]
fn the_output_of_a_command_must_be_read_wherever_it_is() {
    let long = format!("kubectl --context {} logs kafka-2", "production".repeat(12));
    for (command, output) in [
        ("docker logs --tail 1 kafka-1", LOG),
        ("docker compose logs", "kafka-3  | Disk full"),
        (&long, "Aborted"),
        ("ssh kafka-1 cat /run/health", "kafka-3: down"),
        ("cat status.properties", "broker.3.state=FENCED"),
        (
            "tail -1 server.json",
            r#"{"level":"WARN","message":"broker.id=3 fenced"}"#,
        ),
        ("kubectl get events", "5s  Warning  Unhealthy  pod/kafka-2"),
        (
            "kubectl get pod kafka-2 -o yaml",
            "apiVersion: v1\nkind: Pod\nstatus:\n  phase: Pending",
        ),
        ("grep Fencing controller.log | wc -l", "4"),
        ("echo $?", "3"),
        ("echo $(cat /run/health)", "DOWN"),
        (
            "kafka-replica-verification.sh --broker-list a:9092",
            "2027-01-08: max lag is 90",
        ),
    ] {
        for prompt in PROMPTS {
            let (query, command) = (format!("{prompt}{QUERY}\n"), format!("{prompt}{command}\n"));
            check_unread(&format!("{query}{}{command}", description()), output);
            check_unread(&command, &format!("{output}\n{query}{}", description()));
        }
    }
}

#[test]
fn text_beside_a_description_must_be_read() {
    for (before, text) in [
        ("", LOG),
        ("", "Can we stop broker 2?"),
        ("", "..."),
        ("", "Failed services: kafka"),
        ("", "ops@kafka-3 has no disk left\n$ date"),
        ("", "node.id: 3\nstate: fenced"),
        ("", "WARNING: the disk of broker 3 is full"),
        ("", "broker 3 at 100% of its disk"),
        (
            "",
            "[{\"Name\": \"kafka-3\", \"State\": {\"Paused\": true}, \"Env\": [\"KAFKA_CFG_A=1\"]}]",
        ),
        ("---\n", "kafka-3: down"),
        ("acks=all\n", "state: fenced"),
        ("acks=all\n", LOG),
        ("node.id=3\n", "fenced=true"),
        ("spring:\n  kafka.producer.acks: all\n", "kafka3: down"),
        (
            "$ date\nFri Jan  8 09:41:12 UTC 2027\n",
            "Broker 3 has no disk left",
        ),
        ("$ ls /data\norders-0\n", LOG),
        (
            "$ kafka-topics.sh --bootstrap-server a:9092 --list\norders\n",
            "Broker 3 has no disk left",
        ),
        (
            "Dynamic configs for broker 1 are:\n",
            r#"{"brokers":[{"error":"disk"}]}"#,
        ),
        (
            "ProducerConfig values:\n\tacks = -1\n",
            "[2027-01-08] INFO Fenced brokers [3]",
        ),
    ] {
        check_unread(&format!("{}{before}", description()), text);
        check_unread(before, &format!("{text}\n{}", description()));
    }
}

#[test]
fn a_config_file_may_have_any_syntax_but_no_sentence_or_note() {
    let with_file = |text: &str| {
        let sources = [description().as_str(), text].map(|text| Source {
            name: String::new(),
            text: text.into(),
        });
        let swapped = [sources[1].clone(), sources[0].clone()];
        [sources, swapped].map(|sources| {
            let report = highwater_import::import(&sources, &[]).expect("a report");
            assess_shutdown(&report, &[2]).assessment.reasons
        })
    };

    for file in [
        "# Broker 1\nnode.id=1\nlisteners=PLAINTEXT://:9092\nretries=3\nfoo=a: b\n",
        "name: shop\nspring:\n  kafka:\n    producer:\n      acks: all\n",
        "/* Sends orders.\n*/\nimport os\np = KafkaProducer(acks='all')\np.flush()\n",
    ] {
        assert_eq!(with_file(file), [[], []], "{file}");

        let line = file.lines().count() + 1;
        for note in [
            LOG,
            "Broker 3 has no disk left",
            "kafka-3: down",
            "- kafka-3: down",
            "kafka3.example.com: down (since 09:41)",
            "WARNING: the disk of broker 3 is full",
        ] {
            for (reasons, source) in with_file(&format!("{file}{note}\n")).iter().zip([1, 0]) {
                let unread = Reason::UnreadOutput(Location { source, line });
                assert!(reasons.contains(&unread), "{note}: {reasons:?}");
            }
        }
    }
}

#[test]
fn time_is_a_wrapper_and_its_lines_are_notices() {
    let zsh = format!("{QUERY}  2.41s user 0.19s system 135% cpu 1.912 total\n");
    for (time, lines) in [
        ("time", "\nreal\t0m1.912s\nuser\t0m2,410s\nsys\t0m0.188s"),
        ("time -p", "real 1.91\nuser 2.41\nsys 0.18\n"),
        ("time", &zsh),
        (
            "sudo /usr/bin/time",
            "2.41user 0.18system 0:01.91elapsed 135%CPU (0avgtext+0avgdata 9120maxresident)k\n\
             0inputs+64outputs (0major+100minor)pagefaults 0swaps\n",
        ),
    ] {
        for prompt in PROMPTS.into_iter().chain([""]) {
            let session = format!("{prompt}{time} {QUERY}\n{}{lines}", description());
            check_safe(&session);
        }

        let stop = format!("$ {time} docker stop kafka-3\n$ {QUERY}\n{}", description());
        check("stop=2 | Unknown | Changed", &stop);
    }

    check_unread(&description(), "user kafka cannot write");
    let untyped = "docker stop kafka-3  0.01s user 0.01s system 1% cpu 1.2 total\n";
    check("| Unknown | Changed", &(description() + untyped));
}

#[test]
fn a_later_file_is_below_the_description() {
    let case = "log-fences-broker.txt stop=2 | Unknown | UnreadOutput";
    check(case, &description());
    check(
        "good-server.properties stop=2 | Safe | no-warnings",
        &description(),
    );
    check("newwriter.go stop=2 | Safe | no-warnings", &description());
}

#[test]
fn notices_are_harmless() {
    for notice in [
        "Picked up JAVA_TOOL_OPTIONS: -Xmx256m",
        "NOTE: Picked up JDK_JAVA_OPTIONS: --add-opens=java.base/java.nio=ALL-UNNAMED",
        "OpenJDK 64-Bit Server VM warning: Options -Xverify:none and -noverify were deprecated",
        "[0.002s][warning][os,container] Duplicate cpuset controllers detected.",
        "WARNING: A terminally deprecated method in sun.misc.Unsafe has been called",
        "SLF4J: Class path contains multiple SLF4J bindings.",
        "log4j:WARN No appenders could be found for logger (kafka.utils.Log4jControllerRegistration$).",
        "[2027-01-08 09:41:09,911] WARN The configuration 'a.b' was supplied but isn't a known config. (org.apache.kafka.clients.admin.AdminClientConfig)",
        "WARN[0000] The \"TAG\" variable is not set. Defaulting to a blank string.",
        "Defaulted container \"kafka\" out of: kafka, init (init)",
        "Warning: Permanently added 'kafka-1' (ED25519) to the list of known hosts.",
        "Connection to kafka-1 closed.",
        "# taken before the upgrade",
        "```",
    ] {
        check_safe(&format!("$ {QUERY}\n{notice}\n{}{notice}\n", description()));
        // The guard's pipeline has no commands, and each tool prints its own notices.
        check_safe(&format!(
            "{notice}\n{}{notice}\n{}",
            description(),
            read("kafka43-before-kill.txt")
        ));
    }
}

#[test]
fn output_that_says_nothing_about_health_is_harmless() {
    for (command, output) in [
        ("date -u", "Fri Jan  8 09:41:12 UTC 2027"),
        ("hostname; whoami", "bastion\nops"),
        (
            "echo '== before the restart =='",
            "== before the restart ==",
        ),
        ("wc -l a.txt b.txt", " 4 a.txt\n 4 b.txt\n 8 total"),
        (
            "ls -l /data",
            "total 8\ndrwxr-xr-x 2 kafka kafka 4096 Jan  8 09:00 orders-0",
        ),
        (
            "ssh kafka-1",
            "Welcome to Debian\nLast login: Fri Jan  8 09:00:00 2027",
        ),
        (
            "kafka-topics.sh --bootstrap-server a:9092 --list",
            "__consumer_offsets\norders",
        ),
        (
            "kafka-topics.sh --bootstrap-server a:9092 --list | wc -l",
            "12",
        ),
        ("kafka-topics.sh --version", "4.1.0"),
        (
            "docker exec kafka-1 kafka-get-offsets --bootstrap-server a:9092",
            "orders:0:12\norders:1:9",
        ),
        (
            "kafka-consumer-groups.sh --bootstrap-server a:9092 --describe --group a",
            "GROUP  TOPIC  LAG\na  orders  0",
        ),
        (
            "cat client.properties",
            "security.protocol=SSL\nssl.truststore.location=/a.jks",
        ),
        (
            "cat server.properties",
            "node.id=1\nlisteners=PLAINTEXT://:9092\nnum.io.threads=8",
        ),
        ("systemctl is-active kafka", "active"),
        (
            "systemctl status kafka -n 0",
            "● kafka.service - Kafka\n     Loaded: loaded (/etc/kafka.service; enabled)\n     \
             Active: active (running) since Mon\n   Main PID: 42 (java)\n      Tasks: 90\n     Memory: 1.2G",
        ),
    ] {
        for prompt in PROMPTS {
            let described = format!("{prompt}{QUERY}\n{}", description());
            let other = format!("{prompt}{command}\n{output}\n");
            check_safe(&format!("{described}{other}{prompt}"));
            check_safe(&format!("{other}{described}"));
        }
    }
    check_safe(&format!(
        "$ {QUERY}; date\n{}Fri Jan  8 09:41:12 UTC 2027\n",
        description()
    ));
}

#[test]
fn a_prompt_may_have_two_lines() {
    for (first, second) in [
        ("ops@laptop MINGW64 ~/kafka (main)", "$"),
        ("~/kafka on main", "❯"),
        ("┌──(ops㉿laptop)-[~/kafka]", "└─$"),
    ] {
        let prompt = format!("{first}\n{second} ");
        check_safe(&format!("{prompt}{QUERY}\n{}\n{prompt}", description()));
    }
    check_unread(
        &format!("$ {QUERY}\n{}", description()),
        "/data is full\n$ ",
    );
}

#[test]
fn a_listing_must_include_what_has_stopped() {
    let listing = "NAME      STATUS\nkafka-1   Up 3 days\n";
    for command in [
        "docker ps",
        "ssh kafka-1 sudo podman container ls",
        "docker compose ls",
        "docker ps -a --filter status=running",
        "docker ps -a | grep Up",
        "kubectl get pods --field-selector status.phase=Running",
        "kubectl get pods | head -2",
    ] {
        let text = format!("$ {command}\n{listing}$ {QUERY}\n{}", description());
        check("stop=2 | Unknown | OmitsStopped", &text);
    }
    check_safe(&format!(
        "$ docker ps -a | grep -e NAME -e kafka\n{listing}$ {QUERY}\n{}",
        description()
    ));
}

#[test]
fn a_listing_that_was_not_read_shows_no_server_down() {
    let columns = "NAME      STATUS\nkafka-1   map[running:map[]]\n";
    for text in [
        read("pods-custom-columns.txt"),
        format!("{columns}{}", description()),
    ] {
        let reasons = assess_shutdown(&import(&text), &[2]).assessment.reasons;
        assert!(matches!(reasons[0], Reason::UnreadOutput(_)), "{reasons:?}");
    }
}
