//! Listings of containers, pods and services beside a description of the partitions.

use std::assert_matches;

use highwater_import::{Reason, assess_shutdown};

use crate::cases::{check, read};
use crate::support::import;

const SAFE: &str = "stop=2 | Safe | no-warnings";
const IN_TROUBLE: &str = "stop=2 | Unknown | UnnamedOutage";

/// The output of several tools, with `{}` for the state of one broker.
const LISTINGS: [&str; 5] = [
    "$ docker compose ps --all\nNAME      STATUS\nkafka-1   Up 2 hours\nkafka-2   Up 2 hours\nkafka-3   {}\n",
    "$ sudo docker compose -f prod.yml ps -a\n\
     NAME      COMMAND        SERVICE   STATUS   PORTS\n\
     kafka-1   \"/etc/run…\"   kafka-1   Up   9092/tcp\n\
     kafka-2   \"/etc/run…\"   kafka-2   Up   9092/tcp\n\
     kafka-3   \"/etc/run…\"   kafka-3   {}   9092/tcp\n",
    "$ docker-compose ps -a\n  Name      Command     State     Ports\n------------------\n\
     kafka_1   /etc/run   Up   9092/tcp,\n                 9093/tcp\n\
     kafka_2   /etc/run   Up\nkafka_3   /etc/run   {}\n",
    "$ podman ps -a\nCONTAINER ID   IMAGE   CREATED   STATUS   PORTS   NAMES\n\
     0a1b2c3d4e5f   example/broker   2 days ago   {}      kafka-3\n",
    "$ docker container ls -a --format 'table {{.Names}}\\t{{.Status}}'\nNAMES\tSTATUS\nkafka-3\t{}\n",
];

/// Checks a listing above the description, below it, and in a file of its own.
#[track_caller]
fn check_everywhere(case: &str, listing: &str) {
    let description = described();
    check(case, &format!("{listing}{description}"));
    check(case, &format!("{description}{listing}"));
    check(&format!("healthy-describe.txt {case}"), listing);
}

fn described() -> String {
    let output = read("healthy-describe.txt");
    format!("$ kafka-topics.sh --bootstrap-server localhost:9092 --describe\n{output}")
}

/// Checks that a line above the description shows no outage, and only that nothing has read it.
#[track_caller]
fn check_only_unread(line: &str) {
    let report = import(&format!("{line}\n{}", described()));
    let reasons = assess_shutdown(&report, &[2]).assessment.reasons;
    assert_matches!(reasons[..], [Reason::UnreadOutput(_)], "{line}");
}

#[test]
fn a_healthy_listing_changes_nothing() {
    for listing in LISTINGS {
        for state in ["Up", "Up 2 hours (healthy)", "running", "running (healthy)"] {
            check_everywhere(SAFE, &listing.replace("{}", state));
        }
    }
    for listing in [
        "$ docker compose ps -a\nNAME         STATUS\nkafka-init   Exited (0) 2 hours ago\n\
         kafka-1      Up\nkafka-2      Up\nkafka-3      Up\n",
        "$ kubectl get pods -A\nNAMESPACE   NAME   READY   STATUS   RESTARTS   AGE\n\
         kafka   kafka-1   1/1   Running   0   9d\nkafka   kafka-2   1/1   Running   0   9d\n\
         kafka   kafka-3   1/1   Running   4 (2d ago)   9d\n",
        "$ docker compose ls --all\nNAME   STATUS       CONFIG FILES\nshop   running(3)   /srv/a.yml\n",
        "$ kubectl get kafka\nNAME   REPLICAS   READY   STATUS\nkafka   3   3   RUNNING\n",
        "$ kubectl get pvc\nNAME   STATUS   VOLUME\ndata-kafka-3   Bound   pvc-1\n",
    ] {
        check_everywhere(SAFE, listing);
    }
}

#[test]
fn any_other_state_rules_out_a_safe_stop() {
    let states = [
        "Restarting (0) 1 second ago",
        "Up 2 hours (Paused)",
        "Up 2 hours (unhealthy)",
        "Up 2 seconds (health: starting)",
        "Up 2 seconds (warming up)",
        "running (starting)",
        "Exited (2) 3 seconds ago",
        "Exited (255) 3 seconds ago",
        "exited (137)",
        "exited",
        "Exit 137",
        "restarting",
        "Created",
        "Stopping",
        "Dead",
    ];
    for state in states {
        check(IN_TROUBLE, &format!("kafka-3   {state}\n{}", described()));
    }

    // Below a header, the state need not be a known one.
    for state in states.into_iter().chain([
        "Initialized",
        "hibernating",
        "exited(1), running(2)",
        "running(0)",
    ]) {
        for listing in LISTINGS {
            check_everywhere(IN_TROUBLE, &listing.replace("{}", state));
        }
    }
}

#[test]
fn pods_and_services_must_be_running() {
    for (state, case) in [
        (pods("kafka-1 kafka-2 kafka-3").as_str(), SAFE),
        ("kafka-3   1/1   Unknown   0   9d", IN_TROUBLE),
        ("kafka-3   1/2   Running   0   9d", IN_TROUBLE),
        ("  Active: active (running) since Mon", SAFE),
        ("  Active: active (exited) since Mon", IN_TROUBLE),
        ("  Active: reloading (reload) since Mon", IN_TROUBLE),
        ("  Active: failed (Result: signal)", IN_TROUBLE),
        ("active", SAFE),
        ("kafka3: active", SAFE),
        ("failed", IN_TROUBLE),
        ("dead", IN_TROUBLE),
        ("activating", IN_TROUBLE),
        ("kafka3.example.com: inactive", IN_TROUBLE),
        ("broker 3: failed", IN_TROUBLE),
        (
            "NAME   DESIRED   READY\nkafka-5d8f   0   0",
            "stop=2 | Unknown | UnreadOutput",
        ),
        ("10.0.0.3:22: failed", IN_TROUBLE),
        ("  kafka.service loaded active running Kafka", SAFE),
        ("● kafka.service loaded failed failed Kafka", IN_TROUBLE),
        ("kafka@3.service   loaded   inactive   dead", IN_TROUBLE),
        (
            "service \"kafka-3\" is not running container #1",
            IN_TROUBLE,
        ),
        ("kafka is not running.", IN_TROUBLE),
        (
            "WARN Removing server k3:9092 from bootstrap.servers as DNS resolution failed for k3",
            IN_TROUBLE,
        ),
        ("# kafka3: failed", SAFE),
    ] {
        check(case, &format!("{state}\n{}", described()));
    }

    for line in [
        "pgrep java || echo \"kafka is not running\"",
        "orders-dead-letter",
        "topic: failed",
        "topic: orders-failed",
        "Messages that were retried and failed",
    ] {
        check_only_unread(line);
    }
}

#[test]
fn a_line_which_says_that_a_node_ended_counts_wherever_it_is() {
    for line in [
        "kafka-3 exited with code 137",
        "shop-kafka-3-1 exited with code 0",
        " ✔ Container shop-kafka-3-1  Stopped      1.2s",
        "Killing shop_kafka_3 ... done",
        "[1]+  Killed                  java kafka.Kafka",
        "Jan 05 10:01:02 k3 systemd[1]: kafka.service: Main process exited, code=killed, status=9/KILL",
        "[8812.1] Out of memory: Killed process 4242 (java)",
        "[2026-03-01 03:12:44,101] INFO [BrokerServer id=3] shut down completed (kafka.server.BrokerServer)",
        "[2026-03-01 03:12:44,101] INFO Terminating process due to signal SIGTERM",
        "broker 3 was killed a moment ago",
    ] {
        let (line, description) = (format!("{line}\n"), described());
        check(IN_TROUBLE, &format!("{line}{description}"));
        check(IN_TROUBLE, &format!("{description}{line}"));
        check(&format!("healthy-describe.txt {IN_TROUBLE}"), &line);
    }

    for line in [
        "shop-kafka-init-1 exited with code 0",
        "[2026-03-01 03:12:44,101] INFO [ReplicaFetcher replicaId=1, leaderId=2] Shutting down (kafka.server.ReplicaFetcherThread)",
        "Can we shut down broker 2?",
    ] {
        check_only_unread(line);
    }
    for line in [
        "$ docker logs kafka-1 | grep killed",
        "# The broker is stopped for upgrades",
        "controlled.shutdown.enable=true",
    ] {
        check(SAFE, &format!("{line}\n{}", described()));
    }
}

#[test]
fn a_listed_name_is_no_state() {
    const LIST: &str = "$ kafka-topics.sh --bootstrap-server localhost:9092 --list";
    for (session, case) in [
        (format!("{LIST}\n__consumer_offsets\ndead\ninactive"), SAFE),
        (
            format!("{LIST} \\\n  --command-config a.conf\nfailed"),
            SAFE,
        ),
        (format!("{LIST}\norders\n$ ./status\nfailed"), IN_TROUBLE),
        (format!("{LIST}\norders\nkafka3: failed"), IN_TROUBLE),
        (
            format!("{LIST} && systemctl is-active kafka\norders\nfailed"),
            IN_TROUBLE,
        ),
    ] {
        check(case, &format!("{session}\n{}", described()));
    }
}

#[test]
fn a_broker_that_ended_cleanly_needs_a_later_description() {
    for state in ["Exited (0) 2 hours ago", "Exit 0"] {
        for listing in LISTINGS {
            let listing = listing.replace("{}", state);
            check(SAFE, &format!("{listing}{}", described()));
            check(IN_TROUBLE, &format!("{}{listing}", described()));
        }
    }
}

#[test]
fn only_a_whole_description_excuses_a_clean_exit() {
    const EXIT: &str = "NAME      STATUS\nkafka-3   Exited (0) 5 seconds ago\n";
    const AUDIT: &str = "Topic: audit PartitionCount: 1 ReplicationFactor: 3 Configs: min.insync.replicas=2\n\
        Topic: audit Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n";
    const DESCRIBE: &str = "$ kafka-topics.sh --bootstrap-server localhost:9092 --describe";
    let (whole, bare) = (described(), read("healthy-describe.txt"));

    check(IN_TROUBLE, &format!("{whole}{EXIT}{whole}"));
    check(SAFE, &format!("{EXIT}{bare}"));
    check(
        SAFE,
        &format!("{EXIT}{whole}{DESCRIBE} --topic audit\n{AUDIT}"),
    );
    for later in [
        format!("{DESCRIBE} --topic audit\n{AUDIT}"),
        format!("{DESCRIBE} | grep -v internal\n{bare}"),
        format!("$ cat yesterday.txt\n{bare}"),
        AUDIT.to_owned(),
    ] {
        check(IN_TROUBLE, &format!("{whole}{EXIT}{later}"));
        check(
            &format!("healthy-describe.txt {IN_TROUBLE}"),
            &format!("{EXIT}{later}"),
        );
    }
    let (_header, rows) = bare.split_once('\n').expect("a header");
    check(IN_TROUBLE, &format!("{whole}{EXIT}{DESCRIBE}\n{rows}"));
    let one_topic = format!("{EXIT}{DESCRIBE} --topic audit\n{AUDIT}");
    check("| Unknown | UnnamedOutage", &one_topic);
}

#[test]
fn the_answer_names_the_line_of_the_server() {
    for (file, line) in [
        ("is-active-failed.txt", 4),
        ("exit-before-one-topic.txt", 9),
        ("exit-before-one-partition.txt", 9),
        ("podset-without-pods.txt", 3),
        ("dns-warning.txt", 2),
        ("service-not-running.txt", 2),
    ] {
        let reasons = assess_shutdown(&import(&read(file)), &[2])
            .assessment
            .reasons;
        assert_matches!(reasons[..], [Reason::UnnamedOutage(at)] if at.line == line,
            "{file}: {reasons:?}"
        );
    }
}

#[test]
fn a_ready_column_must_say_that_everything_is_ready() {
    for (listing, ready, unready) in [
        (
            "NAME    READY   AGE\nkafka   {}   12d\n",
            "3/3",
            &["2/3", "0/0", "?"][..],
        ),
        (
            "NAMESPACE   NAME   READY   AGE\nshop   kafka   {}   12d\n",
            "3/3",
            &["2/3"],
        ),
        ("statefulset.apps/kafka   {}   12d\n", "3/3", &["2/3"]),
        (
            "NAME   DESIRED   CURRENT   READY\nkafka   3   3   {}\n",
            "3",
            &["2"],
        ),
        (
            "NAME   REPLICAS   READY   WARNINGS\nshop              {}   True\n",
            "True ",
            &["False", "     "],
        ),
    ] {
        let session = |cell| {
            format!(
                "{}$ kubectl get all\n{}",
                described(),
                listing.replace("{}", cell)
            )
        };
        check(SAFE, &session(ready));
        for cell in unready {
            check(IN_TROUBLE, &session(cell));
        }
    }
}

#[test]
fn only_the_state_column_shows_health() {
    for listing in [
        "NAME   SERVICE   STATUS\nkafka-1   a   Up\nkafka-2   b   Up\nkafka-3   running   {}\n",
        "NAME   STATUS\n<masked>   {}\n",
        "NAME   COMMAND   STATUS   PORTS\nkafka-3   \"sh -c '  run…\"   {}\n",
        "NAMES     COMMAND   STATUS\nkafka-3             {}\n",
    ] {
        check_everywhere(SAFE, &listing.replace("{}", "Up 2 hours"));
        check_everywhere(IN_TROUBLE, &listing.replace("{}", "Created"));
    }
}

#[test]
fn a_job_is_known_by_its_service_or_by_the_last_word_of_its_name() {
    let service = "NAME   SERVICE   STATUS\nshop-init   {}   Exited (0) 1 hour ago\n\
        kafka-1   a   Up\nkafka-2   b   Up\nkafka-3   c   Up\n";
    let container = "NAME   STATUS\n{}   Exited (0) 1 hour ago\n";
    let pod = "NAME   READY   STATUS\n{}   0/1   Completed\n";
    for (listing, job, broker) in [
        (service, "init-kafka", "kafka-3"),
        (service, "kafka-setup", "infinity"),
        (service, "create-topics", "job-board-kafka"),
        (container, "shop-kafka-init-1", "job-board-kafka-3-1"),
        (service, "db-seed", "kafka-seed"),
        (service, "seed-topics", "seed-broker"),
        (container, "shop-db-seed-1", "shop-kafka-seed-1"),
        (container, "shop_setup_1", "init-kafka-1"),
        (pod, "create-topics-x7k2p", "job-kafka"),
        (pod, "pod/seed", "seed-0"),
    ] {
        check(SAFE, &(described() + &listing.replace("{}", job)));
        check(IN_TROUBLE, &(described() + &listing.replace("{}", broker)));
    }
}

#[test]
fn a_listing_hides_no_other_command() {
    for command in [
        "docker ps -q | xargs docker stop",
        "docker rm -f $(docker ps -q)",
        "docker compose -p ps down",
        "docker ps --format '{{.Names}} {{.State}}'",
    ] {
        let session = format!("{}$ {command}\n", described());
        check("stop=2 | Unknown | Changed", &session);
    }
}

const PODS: &str = "NAME   READY   STATUS   RESTARTS   AGE\n";

fn pods(names: &str) -> String {
    let row = |name| format!("{name}   1/1   Running   0   9d\n");
    names.split(' ').map(row).collect()
}

#[test]
fn nothing_may_have_started_within_the_last_minute() {
    let pod = format!(
        "{PODS}{}kafka-3   1/1   Running   {{}}\n",
        pods("kafka-1 kafka-2")
    );
    let wide = pod
        .replace("AGE", "AGE   IP")
        .replace("{}", "{}   10.0.0.3");
    let ages = [
        "0   3s",
        "0   59s",
        "7 (45s ago)   9d",
        "1 (<invalid> ago)   9d",
    ];
    let old_ages = ["0   61s", "0   2m3s", "7 (5m45s ago)   9d"];
    let states = [
        "Up 3 seconds",
        "Up Less than a second",
        "Up 1 second (healthy)",
    ];
    let old_states = ["Up About a minute", "Up 2 minutes (healthy)"];

    let mut cases = vec![
        (pod.replace(PODS, ""), &ages[..], &old_ages[..]),
        (pod, &ages, &old_ages),
        (wide, &ages, &old_ages),
        ("zookeeper {}\n".to_owned(), &states, &old_states),
        (
            "  Active: active (running) since Fri 2027-01-08 09:41:09 UTC; {} ago\n".to_owned(),
            &["3s", "59s"],
            &["1min 3s", "2 days"],
        ),
    ];
    cases.extend(LISTINGS.map(|it| (it.to_owned(), &states[..], &old_states[..])));
    for (listing, recent, old) in cases {
        for value in recent {
            check_everywhere(
                "stop=2 | Unknown | RecentStart",
                &listing.replace("{}", value),
            );
        }
        for value in old {
            let text = described() + &listing.replace("{}", value);
            check(SAFE, &text);
        }
    }

    let jobs = "NAME   STATUS   COMPLETIONS   DURATION   AGE\ntopics   Complete   1/1   5s   9d\n";
    check_everywhere(SAFE, jobs);
}

#[test]
fn a_listing_of_the_cluster_must_have_every_broker() {
    const SHORT: &str = "stop=2 | Unknown | ShortListing";
    let containers = |names: &str| {
        let row = |name| format!("{name}   Up 2 hours\n");
        names.split(' ').map(row).collect::<String>()
    };

    for (two, third, others) in [
        (
            "kafka1 kafka2",
            "kafka3",
            "kafka-ui kafka-connect-0 zookeeper-1",
        ),
        (
            "kafka-kafka-1-1 kafka-kafka-2-1",
            "kafka-kafka-3-1",
            "kafka-zk-1 kafka-init-kafka-1",
        ),
        (
            "a-broker-0 a-broker-1",
            "a-broker-2",
            "a-kafka-controller-3 a-kafka-exporter-x7k2p",
        ),
        (
            "kafka-controller-0 kafka-controller-1",
            "kafka-controller-2",
            "nginx-controller-0",
        ),
        (
            "a-pool-a-0 a-pool-b-1",
            "a-pool-b-2",
            "a-entity-operator-5d8f7c9b4-x7k2p",
        ),
    ] {
        for (case, names) in [
            (SHORT, format!("{two} {others}")),
            (SAFE, format!("{two} {others} {third}")),
        ] {
            let (pods, containers) = (pods(&names), containers(&names));
            check_everywhere(case, &format!("$ kubectl get pods\n{PODS}{pods}"));
            check_everywhere(case, &format!("SERVICE   STATUS\n{containers}"));
            check_everywhere(
                case,
                &format!("$ docker compose ps -a\nNAME   STATUS\n{containers}"),
            );
            check(case, &(described() + &pods));
            // One host need not run every broker.
            check_everywhere(
                SAFE,
                &format!("$ docker ps -a\nNAMES   STATUS\n{containers}"),
            );
        }
    }

    let whole = format!("{PODS}{}", pods("kafka-1 kafka-2 kafka-3"));
    check_everywhere(SHORT, &format!("{whole}{PODS}{}", pods("kafka-1 kafka-2")));
    check_everywhere(SHORT, "$ docker compose ps -a\nNAME   SERVICE   STATUS\n");
}
