// Kafka's builders and handlers are package-private.
package org.apache.kafka.controller;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.metadata.BrokerRegistration;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.Replicas;

/**
 * Reads one sequence of operations per line, performs it on a new controller, and prints the state after each operation.
 * The evidence crate's controller.rs defines the operations.
 */
public final class SequenceRunner {
    /** A little more than half of broker.session.timeout.ms. */
    private static final long HALF_SESSION_MS = 5_000;
    /** A broker epoch that no sequence reaches. */
    private static final long WRONG_EPOCH = 1_000_000;

    private final InProcessController controller;
    private final List<Integer> brokers;

    public static void main(String[] args) throws IOException {
        var json = new ObjectMapper();
        var input = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = input.readLine()) != null; ) {
            var sequence = json.readTree(line);
            var runner = new SequenceRunner(sequence.get("setup"));
            var states = new ArrayList<Map<String, String>>();
            sequence.get("operations").forEach(operation -> states.add(runner.perform(operation)));
            System.out.println(json.writeValueAsString(states));
        }
    }

    private SequenceRunner(JsonNode setup) {
        controller = new InProcessController(setup.get("elr").asBoolean());
        brokers = IntStream.rangeClosed(1, setup.get("brokers").asInt()).boxed().toList();
        for (int broker : brokers) {
            controller.register(broker, Uuid.randomUuid(), -1);
            heartbeat(broker, "run");
        }

        controller.createTopic(ids(setup.get("replicas")), Map.of(
            "min.insync.replicas", setup.get("min_isr").asText(),
            "unclean.leader.election.enable", setup.get("unclean").asText()));
        brokers.forEach(broker -> heartbeat(broker, "run"));
    }

    private Map<String, String> perform(JsonNode operation) {
        var state = new TreeMap<String, String>();
        try {
            state.put("response", apply(operation));
        } catch (RuntimeException exception) {
            state.put("response", Errors.forException(exception).name());
        }

        var partition = controller.partition();
        state.put("leader", partition.hasLeader() ? String.valueOf(partition.leader) : "");
        state.put("leader_epoch", String.valueOf(partition.leaderEpoch));
        state.put("partition_epoch", String.valueOf(partition.partitionEpoch));
        state.put("recovery", partition.leaderRecoveryState.name());
        state.put("isr", list(IntStream.of(partition.isr).sorted()));
        state.put("elr", list(IntStream.of(partition.elr).sorted()));
        state.put("last_known_elr", list(IntStream.of(partition.lastKnownElr)));
        state.put("replicas", list(IntStream.of(partition.replicas)));
        state.put("adding", list(IntStream.of(partition.addingReplicas)));
        state.put("removing", list(IntStream.of(partition.removingReplicas)));
        state.put("fenced", listBrokers(BrokerRegistration::fenced));
        state.put("shutting_down", listBrokers(BrokerRegistration::inControlledShutdown));
        return state;
    }

    /** Returns the content of the response, if it has any, and throws its error. */
    private String apply(JsonNode operation) {
        int broker = operation.path("broker").asInt();
        var election = operation.path("unclean").asBoolean() ? ElectionType.UNCLEAN : ElectionType.PREFERRED;
        switch (operation.get("op").asText()) {
            case "heartbeat" -> {
                return heartbeat(broker, operation.get("wish").asText());
            }
            case "register" -> {
                return register(broker, operation.get("process").asText(), operation.get("clean").asBoolean());
            }
            case "silence" -> {
                outlastSession(broker);
                controller.checkSessions();
            }
            case "alter_partition" -> alterPartition(ids(operation.get("isr")), operation.path("oddity").asText());
            case "elect" -> controller.elect(election);
            case "elect_periodically" -> controller.electPeriodically(election);
            case "set_min_isr" -> controller.setConfig("min.insync.replicas", operation.get("value").asText());
            case "set_unclean" -> controller.setConfig("unclean.leader.election.enable", operation.get("value").asText());
            case "reassign" -> controller.reassign(ids(operation.get("replicas")));
            case "cancel_reassignment" -> controller.reassign(null);
            case "failover" -> controller.failOver();
            default -> throw new AssertionError(operation);
        }
        return "";
    }

    private String heartbeat(int broker, String wish) {
        var reply = controller.heartbeat(new BrokerHeartbeatRequestData()
            .setBrokerId(broker)
            .setBrokerEpoch(epoch(broker, wish.equals("run_stale")))
            .setCurrentMetadataOffset(wish.equals("run_behind") ? 0 : controller.offset())
            .setWantFence(wish.equals("fence"))
            .setWantShutDown(wish.equals("shut_down") || controller.registration(broker).inControlledShutdown()));
        if (reply.shouldShutDown()) {
            return "shut down";
        }
        return reply.isFenced() ? "fenced" : "";
    }

    private String register(int broker, String process, boolean clean) {
        if (process.equals("late")) {
            outlastSession(broker);
        }

        var old = controller.registration(broker);
        var incarnation = process.equals("same") ? old.incarnationId() : Uuid.randomUuid();
        try {
            long epoch = controller.register(broker, incarnation, clean ? old.epoch() : -1);
            return epoch == old.epoch() ? "same epoch" : "";
        } finally {
            controller.checkSessions();
        }
    }

    private void alterPartition(List<Integer> wanted, String oddity) {
        var partition = controller.partition();
        int sender = partition.hasLeader() && !oddity.equals("from_broker_one") ? partition.leader : 1;
        var recovery = oddity.equals("recovering") ? LeaderRecoveryState.RECOVERING : LeaderRecoveryState.RECOVERED;
        var data = new AlterPartitionRequestData.PartitionData()
            .setLeaderEpoch(shifted(partition.leaderEpoch, "leader_epoch", oddity))
            .setPartitionEpoch(shifted(partition.partitionEpoch, "partition_epoch", oddity))
            .setLeaderRecoveryState(recovery.value());

        // Kafka counts another order as a change. No leader proposes one, and the model's ISR has none.
        var current = Replicas.toList(partition.isr);
        var isr = Set.copyOf(wanted).equals(Set.copyOf(current)) ? current : wanted;
        for (int member : isr) {
            long epoch = epoch(member, member != sender && oddity.equals("stale_followers"));
            data.newIsrWithEpochs().add(new AlterPartitionRequestData.BrokerState()
                .setBrokerId(member)
                .setBrokerEpoch(oddity.equals("no_broker_epochs") ? -1 : epoch));
        }
        controller.alterPartition(sender, epoch(sender, oddity.equals("stale_sender")), data);
    }

    /** Lets the session of one broker run out, while every other broker that has one renews it. */
    private void outlastSession(int silent) {
        var others = brokers.stream().filter(broker -> broker != silent && controller.hasValidSession(broker)).toList();
        controller.sleep(HALF_SESSION_MS);
        for (int broker : others) {
            heartbeat(broker, controller.registration(broker).fenced() ? "fence" : "run");
        }
        controller.sleep(HALF_SESSION_MS);
    }

    private long epoch(int broker, boolean isStale) {
        return isStale ? WRONG_EPOCH : controller.registration(broker).epoch();
    }

    private static int shifted(int epoch, String name, String oddity) {
        if (oddity.equals("older_" + name)) {
            return Math.max(0, epoch - 1);
        }
        return oddity.equals("newer_" + name) ? epoch + 1 : epoch;
    }

    private String listBrokers(Predicate<BrokerRegistration> isListed) {
        return list(brokers.stream().map(controller::registration).filter(isListed).mapToInt(BrokerRegistration::id));
    }

    private static String list(IntStream ids) {
        return ids.mapToObj(String::valueOf).collect(Collectors.joining(","));
    }

    private static List<Integer> ids(JsonNode array) {
        var ids = new ArrayList<Integer>();
        array.forEach(id -> ids.add(id.asInt()));
        return ids;
    }
}
