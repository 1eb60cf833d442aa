import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;

/** Times how long writes and reads stop when one of three combined nodes fails, and writes observed.json. */
public final class Failover {
    /** A step of the scenario language, and whether it hits the partition's leader or a follower. */
    private record Fault(String step, boolean leader) {}

    /** The fields are documented in crates/evidence/src/failover.rs. */
    public record Take(String fault, boolean leader, boolean active, long writes, long reads, int failed, boolean election) {}

    private static final List<Fault> FAULTS = List.of(
            new Fault("stop", true),
            new Fault("kill", true),
            new Fault("kill", false),
            new Fault("blackhole", true),
            new Fault("freeze", false),
            new Fault("pause-fetch", false));
    private static final List<String> NODES = List.of("1", "2", "3");
    private static final int ROUNDS = 3;
    private static final int MIN_ISR = 2;
    /** The shortest fault. A broker of What if's rolling restart is down for as long. */
    private static final long DOWN_TIME = 10_000;
    /** Traffic must flow for this long before a fault, and before a stop counts as over. */
    private static final long STEADY_TIME = 5_000;
    private static final long HEARTBEAT_INTERVAL = 2_000;

    private final Gate gate = new Gate();
    private final Cluster cluster = Cluster.combined(NODES, gate);
    private final Admin admin = Admin.create(Traffic.config(cluster.bootstrap(), "admin"));

    private Failover() throws IOException {}

    public static void main(String[] args) {
        Driver.runAndExit(() -> new Failover().run());
    }

    private void run() throws Exception {
        for (String node : NODES) cluster.start(node);
        await("the brokers to start", () -> Disk.metadata("1").unfenced().size() == NODES.size());
        var topic = new NewTopic(Clients.TOPIC, 1, (short) NODES.size()).configs(Map.of("min.insync.replicas", "" + MIN_ISR));
        admin.createTopics(List.of(topic)).all().get();
        var takes = new ArrayList<Take>();
        double load = 0;
        for (int round = 0; round < ROUNDS; round++) {
            for (var fault : FAULTS) {
                for (boolean active : List.of(false, true)) {
                    var take = measure(fault, active);
                    System.out.println(take);
                    takes.add(take);
                    load = Math.max(load, ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
                }
            }
        }
        Driver.JSON.writeValue(new File("observed.json"), Map.of(
                "cores", Runtime.getRuntime().availableProcessors(),
                "load", Math.round(load),
                "min_isr", MIN_ISR,
                "send_interval", Traffic.SEND_INTERVAL,
                "takes", takes));
    }

    private Take measure(Fault fault, boolean active) throws Exception {
        // Kafka cannot be told which voter to elect, so the partition's leader moves instead.
        int controller = Disk.activeController("1");
        int victim = active ? controller : next(controller);
        String witness = "" + next(victim);
        lead(fault.leader ? victim : next(victim));
        try (var traffic = new Traffic(cluster.bootstrap())) {
            await("steady traffic", () -> traffic.isSteadyFor(STEADY_TIME));
            // The fault must not always come at the same time after a heartbeat.
            Thread.sleep(ThreadLocalRandom.current().nextLong(HEARTBEAT_INTERVAL));
            if (Disk.activeController(witness) != controller || !isInSync(witness)) {
                throw new IOException("the cluster changed without a fault; the machine may be overloaded");
            }
            traffic.acks.takeLongest();
            traffic.reads.takeLongest();
            inject(fault.step, "" + victim);
            Thread.sleep(DOWN_TIME);
            await("traffic to resume", () -> traffic.isSteadyFor(STEADY_TIME));
            boolean election = Disk.activeController(witness) != controller;
            // Only the restart includes the broker's return, as in What if.
            if (fault.step.equals("stop")) {
                await("the broker to stop", () -> !cluster.isRunning("" + victim));
                repair("" + victim, witness);
                await("traffic to resume", () -> traffic.isSteadyFor(STEADY_TIME));
            }
            var take = new Take(fault.step, fault.leader, active,
                    traffic.acks.takeLongest(), traffic.reads.takeLongest(), traffic.failedSends.get(), election);
            repair("" + victim, witness);
            return take;
        }
    }

    private static int next(int node) {
        return node % NODES.size() + 1;
    }

    private void lead(int leader) throws Exception {
        var replicas = new NewPartitionReassignment(List.of(leader, next(leader), next(next(leader))));
        admin.alterPartitionReassignments(Map.of(Clients.PARTITION, Optional.of(replicas))).all().get();
        admin.electLeaders(ElectionType.PREFERRED, Set.of(Clients.PARTITION)).partitions().get();
        await("broker " + leader + " to lead", () -> {
            var partition = Disk.metadata("" + leader).partition();
            return partition != null && partition.leader == leader;
        });
    }

    private void inject(String step, String node) throws Exception {
        switch (step) {
            case "stop" -> cluster.signal(node, "TERM");
            case "kill" -> cluster.kill(node);
            case "freeze" -> cluster.signal(node, "STOP");
            case "blackhole" -> gate.silent.add(node);
            case "pause-fetch" -> gate.fetchPaused.add(node);
            default -> throw new IllegalArgumentException("unsupported step: " + step);
        }
    }

    /** Undoes any fault. The witness goes first, because the victim's metadata may still be from before the fault. */
    private void repair(String victim, String witness) throws Exception {
        gate.silent.clear();
        gate.fetchPaused.clear();
        cluster.signal(victim, "CONT");
        cluster.start(victim);
        await("a full ISR", () -> isInSync(witness) && isInSync(victim));
    }

    private static boolean isInSync(String voter) throws IOException {
        return Disk.metadata(voter).partition().isr.length == NODES.size();
    }

    private static void await(String what, Callable<Boolean> condition) throws Exception {
        if (!Driver.await(Driver.STARTUP_LIMIT, condition)) throw new IOException("timed out waiting for " + what);
    }
}
