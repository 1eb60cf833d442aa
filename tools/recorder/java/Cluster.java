import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;

/** The controller and broker processes. Each has a directory, named after it, in the working directory. */
final class Cluster {
    static final String CONTROLLER = "controller";

    private final Gate gate;
    private final List<String> features;
    private final String id = Uuid.randomUuid().toString();
    private final Map<String, Process> processes = new HashMap<>();
    private final List<String> addresses = new ArrayList<>();
    private boolean closed;

    private Cluster(Gate gate, List<String> features) {
        this.gate = gate;
        this.features = features;
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /** The plan's brokers, and one controller in a process of its own. */
    static Cluster dedicated(Driver.Plan plan, Gate gate) throws IOException {
        var cluster = new Cluster(gate, plan.features());
        // Ports stay reserved until all are chosen, so that no two listeners get the same one.
        var reserved = new ArrayList<ServerSocket>();
        var controller = cluster.listener("CONTROLLER", CONTROLLER, reserved);
        var listeners = new ArrayList<>(List.of(controller));
        // The model's transaction coordinator never fails, so it runs beside the controller.
        if (plan.transactional()) listeners.add(cluster.listener("PLAINTEXT", "coordinator", reserved));
        String voter = plan.controllerId() + "@" + controller.advertised;
        cluster.configure(CONTROLLER, "" + plan.controllerId(), listeners, voter, plan.server());
        for (String broker : plan.brokers()) {
            var listener = cluster.listener("PLAINTEXT", broker, reserved);
            cluster.addresses.add(listener.advertised);
            var settings = new HashMap<>(plan.server());
            if (plan.racks().containsKey(broker)) settings.put("broker.rack", plan.racks().get(broker));
            cluster.configure(broker, broker, List.of(listener), voter, settings);
        }
        for (var socket : reserved) socket.close();
        return cluster;
    }

    /** Nodes that are each a broker and a voter, with the release's default timeouts and features. */
    static Cluster combined(List<String> nodes, Gate gate) throws IOException {
        var cluster = new Cluster(gate, List.of());
        var reserved = new ArrayList<ServerSocket>();
        var controllers = new HashMap<String, Listener>();
        for (String node : nodes) controllers.put(node, cluster.listener("CONTROLLER", node, reserved));
        String voters = String.join(",", nodes.stream().map(node -> node + "@" + controllers.get(node).advertised).toList());
        for (String node : nodes) {
            var listener = cluster.listener("PLAINTEXT", node, reserved);
            cluster.addresses.add(listener.advertised);
            cluster.configure(node, node, List.of(listener, controllers.get(node)), voters, Map.of());
        }
        for (var socket : reserved) socket.close();
        return cluster;
    }

    private record Listener(String name, String bound, String advertised) {
        String role() {
            return name.equals("CONTROLLER") ? "controller" : "broker";
        }
    }

    private Listener listener(String name, String node, List<ServerSocket> reserved) throws IOException {
        var socket = Gate.bind();
        reserved.add(socket);
        int port = socket.getLocalPort();
        return new Listener(name, Gate.HOST + ":" + port, Gate.HOST + ":" + gate.listen(node, name.equals("CONTROLLER"), port));
    }

    private void configure(String node, String nodeId, List<Listener> listeners, String voters, Map<String, String> settings)
            throws IOException {
        var config = new Properties();
        try (var fixed = Node.class.getResourceAsStream("server.properties")) {
            config.load(fixed);
        }
        config.putAll(settings);
        config.put("node.id", nodeId);
        config.put("process.roles", String.join(",", listeners.stream().map(Listener::role).toList()));
        config.put("log.dirs", data(node).toString());
        config.put("controller.quorum.voters", voters);
        config.put("listeners", String.join(",", listeners.stream().map(l -> l.name + "://" + l.bound).toList()));
        config.put("advertised.listeners", String.join(",", listeners.stream().map(l -> l.name + "://" + l.advertised).toList()));
        try (var file = Files.newBufferedWriter(Files.createDirectories(Path.of(node)).resolve("server.properties"))) {
            config.store(file, null);
        }
        format(node);
    }

    static Path data(String node) {
        return Path.of(node, "data").toAbsolutePath();
    }

    String bootstrap() {
        return String.join(",", addresses);
    }

    /** Gives a stopped node an empty disk. */
    void format(String node) throws IOException {
        Utils.delete(data(node).toFile());
        var args = new ArrayList<>(List.of("format", "--cluster-id=" + id, "--config=" + node + "/server.properties"));
        features.forEach(feature -> args.add("--feature=" + feature));
        if (kafka.tools.StorageTool.execute(args.toArray(String[]::new), System.err) != 0) {
            throw new IOException("cannot format node " + node);
        }
    }

    /** The command that starts another JVM like this one. */
    private static List<String> java(String... arguments) {
        var command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Saves the standard output of `kafka-topics.sh --describe`. */
    void describe(Path file) throws Exception {
        var builder = new ProcessBuilder(java("org.apache.kafka.tools.TopicCommand", "--bootstrap-server", bootstrap(), "--describe"));
        builder.directory(Files.createDirectories(Path.of("tools")).toFile());
        var process = builder.redirectOutput(file.toFile()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        if (process.waitFor() != 0) System.out.println("           the topic command failed");
    }

    synchronized void start(String node) throws IOException {
        if (closed || isRunning(node)) return;
        var command = java("Node", "server.properties");
        var log = ProcessBuilder.Redirect.appendTo(Path.of(node, "server.log").toFile());
        var builder = new ProcessBuilder(command).directory(Path.of(node).toFile());
        processes.put(node, builder.redirectErrorStream(true).redirectOutput(log).start());
    }

    synchronized boolean isRunning(String node) {
        return processes.containsKey(node) && processes.get(node).isAlive();
    }

    synchronized void signal(String node, String signal) throws Exception {
        if (!isRunning(node)) return;
        var kill = new ProcessBuilder("sh", "-c", "kill -" + signal + " " + processes.get(node).pid()).start();
        if (kill.waitFor() != 0) throw new IOException("cannot send SIG" + signal + " to node " + node);
    }

    synchronized void kill(String node) {
        processes.get(node).destroyForcibly().onExit().join();
        gate.disconnect((from, to) -> from.equals(node) || to.equals(node));
    }

    private synchronized void close() {
        closed = true;
        processes.keySet().forEach(this::kill);
    }
}
