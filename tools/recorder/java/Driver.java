import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.config.ConfigResource;

/** Performs plan.json on a new cluster and writes observed.json. The plan's fields are documented in src/plan.rs. */
public final class Driver {
    public record Plan(List<String> brokers, List<Integer> replicas, int controllerId, boolean transactional,
            List<String> features, Map<String, String> racks, Map<String, String> server, Map<String, String> topic,
            Map<String, String> consumer, Map<String, Map<String, String>> producers, long latency, long settle,
            int recordBytes, List<Step> steps) {}

    public record PlannedTraffic(long interval, long sends) {}

    public record Step(String text, JsonNode action, String producer, PlannedTraffic traffic, long limit, long pause,
            Long nextAt, boolean awaitsTraffic, List<String> awaited, boolean settles, boolean observes) {}

    static final ObjectMapper JSON = new ObjectMapper();
    static final long STARTUP_LIMIT = 300_000;
    private static final long SETTLE_LIMIT = 60_000;
    private static final long SEND_GRACE = 5_000;

    private final Plan plan;
    private final Gate gate = new Gate();
    private final Cluster cluster;
    private final Clients clients;
    private final TrafficSteps traffic;

    private Driver(Plan plan) throws IOException {
        this.plan = plan;
        cluster = Cluster.dedicated(plan, gate);
        clients = new Clients(plan, cluster.bootstrap());
        traffic = new TrafficSteps(clients);
    }

    public static void main(String[] args) {
        runAndExit(() -> {
            var driver = new Driver(JSON.readValue(new File("plan.json"), Plan.class));
            driver.startCluster();
            JSON.writeValue(new File("observed.json"), driver.run(Arrays.stream(args).findFirst().map(Path::of)));
        });
    }

    interface Task {
        void run() throws Exception;
    }

    /** Exits when the task or the parent process ends, which stops the cluster. */
    static void runAndExit(Task task) {
        Node.onParentExit(() -> System.exit(1));
        try {
            task.run();
            System.exit(0);
        } catch (Throwable error) {
            System.out.println(error);
            error.printStackTrace();
            System.exit(1);
        }
    }

    static long now() {
        return System.nanoTime() / 1_000_000;
    }

    static boolean await(long limit, Callable<Boolean> condition) throws Exception {
        for (long end = now() + limit; !condition.call(); Thread.sleep(Math.min(100, limit))) {
            if (now() >= end) return false;
        }
        return true;
    }

    private List<String> nodes() {
        var nodes = new ArrayList<>(plan.brokers);
        nodes.add(0, Cluster.CONTROLLER);
        return nodes;
    }

    private void startCluster() throws Exception {
        for (String node : nodes()) cluster.start(node);
        boolean ready = await(STARTUP_LIMIT, () -> {
            for (String node : nodes()) {
                if (!cluster.isRunning(node)) throw new IOException("node " + node + " exited; see its server.log");
            }
            return Disk.metadata().unfenced().size() == plan.brokers.size() + (plan.transactional ? 1 : 0);
        });
        if (!ready) throw new IOException("the brokers did not start in time");
        clients.createTopics();
        clients.connect();
        gate.defaultLatency = plan.latency;
    }

    private Map<String, Object> run(Optional<Path> describeFolder) throws Exception {
        int checks = 0;
        var start = settle(plan.settle);
        var entries = new ArrayList<Map<String, Object>>();
        long began = now();
        for (var step : plan.steps) {
            var entry = new ConcurrentHashMap<String, Object>(Map.of("t_ms", now() - began));
            entries.add(entry);
            System.out.printf("%7.1f s  %s%n", (now() - began) / 1000.0, step.text);
            perform(step, result -> entry.put("result", result));
            if (!await(step.limit, () -> isDone(step.action))) System.out.println("           did not complete");
            long next = step.nextAt == null ? now() + step.pause : traffic.began() + step.nextAt;
            if (step.nextAt == null) await(step.pause + SEND_GRACE, () -> step.awaited.stream().allMatch(this::isComplete));
            if (step.awaitsTraffic) await(step.pause + SETTLE_LIMIT, traffic::isComplete);
            if (step.settles) settle(next - now());
            else Thread.sleep(Math.max(0, next - now()));
            if (step.observes) entry.put("observed", observe());
            if (describeFolder.isPresent() && step.action.get("do").asText().equals("check")) {
                cluster.describe(describeFolder.get().resolve("describe-" + ++checks + ".txt"));
            }
        }
        if (plan.steps.stream().allMatch(step -> step.traffic == null)) return Map.of("start", start, "steps", entries);
        return Map.of("start", start, "steps", entries, "longest_ack_ms", traffic.longestAck());
    }

    /** Waits at least {@code pause}, and until nothing has changed for the settle time. */
    private JsonNode settle(long pause) throws Exception {
        long end = now() + pause;
        var state = observe();
        for (long changed = now(); now() < Math.min(Math.max(end, changed + plan.settle), end + SETTLE_LIMIT); ) {
            Thread.sleep(200);
            var next = observe();
            if (!next.equals(state)) changed = now();
            state = next;
        }
        return state;
    }

    private ObjectNode observe() throws IOException {
        var metadata = Disk.metadata();
        var partition = metadata.partition();
        var brokers = plan.brokers.stream().map(Integer::valueOf).toList();
        ObjectNode state = JSON.valueToTree(Map.of(
                "leader", partition.leader,
                "leader_epoch", partition.leaderEpoch,
                "isr", partition.isr,
                "elr", partition.elr,
                "fenced", brokers.stream().filter(id -> !metadata.unfenced().contains(id)).toList(),
                "running", brokers.stream().filter(id -> cluster.isRunning("" + id)).toList(),
                "acks", clients.acks,
                "consumed", clients.consumed));
        for (int id : partition.replicas) {
            var replica = Disk.replica("" + id);
            state.withObject("/leo").put("" + id, replica.leo());
            state.withObject("/hw").put("" + id, replica.hw());
            state.withObject("/logs").set("" + id, JSON.valueToTree(replica.records()));
        }
        return state;
    }

    private void perform(Step step, Consumer<String> result) throws Exception {
        var action = step.action;
        String broker = action.path("broker").asText();
        var link = new Gate.Link(action.path("from").asText(), action.path("to").asText());
        switch (action.get("do").asText()) {
            case "produce" -> produce(step);
            case "traffic" -> traffic.start(step.producer, step.traffic.interval, step.traffic.sends);
            case "begin-transaction" -> clients.transaction(KafkaProducer::beginTransaction, result);
            case "commit-transaction" -> clients.transaction(KafkaProducer::commitTransaction, result);
            case "abort-transaction" -> clients.transaction(KafkaProducer::abortTransaction, result);
            case "restart-consumer" -> clients.restartConsumer(
                    action.get("offset").asLong(), Optional.ofNullable(action.get("epoch")).map(JsonNode::asInt));
            case "start" -> start(broker, step.limit, action.has("no-wait"));
            case "stop" -> cluster.signal(broker, "TERM");
            case "freeze" -> cluster.signal(broker, "STOP");
            case "thaw" -> cluster.signal(broker, "CONT");
            case "kill" -> cluster.kill(broker);
            case "power-loss" -> {
                cluster.kill(broker);
                Disk.loseTail(broker, action.get("keep").asLong());
            }
            case "wipe" -> {
                cluster.kill(broker);
                cluster.format(broker);
            }
            case "kill-controller" -> cluster.kill(Cluster.CONTROLLER);
            case "start-controller" -> cluster.start(Cluster.CONTROLLER);
            case "pause-fetch" -> gate.fetchPaused.add(broker);
            case "resume-fetch", "catch-up" -> gate.fetchPaused.remove(broker);
            case "blackhole" -> gate.silent.add(broker);
            case "isolate" -> nodes().forEach(other -> gate.setCut(broker, other, true));
            case "heal" -> {
                nodes().forEach(other -> gate.setCut(broker, other, false));
                gate.silent.remove(broker);
            }
            case "heal-all" -> {
                gate.cut.clear();
                gate.silent.clear();
            }
            case "cut-controller" -> gate.setCut(broker, Cluster.CONTROLLER, true);
            case "heal-controller" -> gate.setCut(broker, Cluster.CONTROLLER, false);
            case "cut" -> gate.setCut(link.from(), link.to(), true);
            case "heal-link" -> gate.setCut(link.from(), link.to(), false);
            case "slow" -> gate.latency.put(link, action.get("latency").asLong());
            case "hold" -> gate.held.add(link);
            case "release" -> gate.held.remove(link);
            case "hold-metadata" -> gate.metadataHeld.add(broker);
            case "deliver-metadata" -> gate.metadataHeld.remove(broker);
            case "hold-alter-partition" -> gate.alterPartitionHeld.add(broker);
            case "release-alter-partition" -> gate.alterPartitionHeld.remove(broker);
            case "elect" -> result.accept(elect(action.get("winner").asText()));
            case "config" -> result.accept(configure(action));
            case "reassign" -> result.accept(reassign(ids(action.get("replicas"))));
            case "cancel-reassignment" -> result.accept(reassign(null));
            case "retention" -> deleteRecords(action.get("offset").asLong());
            case "wait" -> Thread.sleep(Math.min(action.get("time").asLong(), step.limit));
            case "check", "await-fenced", "await-unfenced", "await-isr", "await-ack" -> {}
            default -> throw new IllegalArgumentException("unsupported step: " + step.text);
        }
    }

    private boolean isDone(JsonNode action) throws IOException {
        int broker = action.path("broker").asInt();
        return switch (action.get("do").asText()) {
            case "stop" -> !cluster.isRunning("" + broker);
            case "start", "await-unfenced" -> action.has("no-wait") || Disk.metadata().unfenced().contains(broker);
            case "await-fenced" -> !Disk.metadata().unfenced().contains(broker);
            case "await-isr" -> Set.copyOf(ids(Disk.metadata().partition().isr)).equals(Set.copyOf(ids(action.get("isr"))));
            case "await-ack" -> isComplete(action.get("id").asText());
            case "catch-up" -> Disk.replica("" + broker).leo() == leader().leo();
            default -> true;
        };
    }

    private boolean isComplete(String send) {
        return !Clients.PENDING.equals(clients.acks.get(send));
    }

    private static Disk.Replica leader() throws IOException {
        return Disk.replica("" + Disk.metadata().partition().leader);
    }

    private static List<Integer> ids(Object array) {
        return Arrays.asList(JSON.convertValue(array, Integer[].class));
    }

    private void produce(Step step) {
        String lose = step.action.path("lose").asText();
        // The lock keeps traffic from taking the next value.
        synchronized (clients) {
            if (Set.of("request", "both").contains(lose)) gate.loseRequest.add(clients.nextValue());
            if (Set.of("response", "both").contains(lose)) gate.loseResponse.add(clients.nextValue());
            clients.produce(step.producer, step.action.get("id").asText(), step.action.path("records").asInt(1));
        }
    }

    /** Waits for the new registration, because the killed process's session may still be unfenced. */
    private void start(String broker, long limit, boolean noWait) throws Exception {
        if (cluster.isRunning(broker)) return;
        Callable<Integer> registrations = () -> Collections.frequency(Disk.metadata().registrations(), Integer.valueOf(broker));
        int before = registrations.call();
        cluster.start(broker);
        if (!noWait) await(limit, () -> registrations.call() > before);
    }

    private String elect(String winner) throws Exception {
        if (winner.equals("preferred") || winner.equals("unclean")) {
            var type = winner.equals("preferred") ? ElectionType.PREFERRED : ElectionType.UNCLEAN;
            return clients.admin(admin -> admin.electLeaders(type, Set.of(Clients.PARTITION)).all());
        }
        // Kafka cannot name a winner, so the broker becomes the preferred replica for one election.
        var replicas = ids(Disk.metadata().partition().replicas);
        var reordered = new ArrayList<>(replicas);
        if (!reordered.remove(Integer.valueOf(winner))) throw new IllegalArgumentException(winner + " is not a replica");
        reordered.add(0, Integer.valueOf(winner));
        reassign(reordered);
        String result = elect("preferred");
        reassign(replicas);
        return result;
    }

    /** Starts a reassignment, or cancels it if {@code replicas} is null. */
    private String reassign(List<Integer> replicas) throws InterruptedException {
        var target = Optional.ofNullable(replicas).map(NewPartitionReassignment::new);
        return clients.admin(admin -> admin.alterPartitionReassignments(Map.of(Clients.PARTITION, target)).all());
    }

    private String configure(JsonNode action) throws InterruptedException {
        var changes = plan.topic.keySet().stream().filter(action::has)
                .map(name -> new AlterConfigOp(new ConfigEntry(name, action.get(name).asText()), AlterConfigOp.OpType.SET))
                .toList();
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, Clients.TOPIC);
        return clients.admin(admin -> admin.incrementalAlterConfigs(Map.of(topic, changes)).all());
    }

    /** Like retention, this stops at the high watermark, which DeleteRecords calls -1. */
    private void deleteRecords(long offset) throws InterruptedException {
        var records = Map.of(Clients.PARTITION, RecordsToDelete.beforeOffset(offset));
        String result = clients.admin(admin -> admin.deleteRecords(records).all());
        if (offset >= 0 && result.equals("OFFSET_OUT_OF_RANGE")) deleteRecords(-1);
    }
}
