import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.apache.kafka.common.protocol.ApiKeys;

/** A loopback proxy in front of every node that delays, holds or drops Kafka frames. */
final class Gate {
    static final String HOST = "127.0.0.1";
    /** Finds the sender in a client id such as "broker-2-fetcher-0" or "producer-1". */
    private static final Pattern SENDER = Pattern.compile("producer|consumer|admin|\\d+");

    record Link(String from, String to) {}

    final Set<Link> cut = ConcurrentHashMap.newKeySet();
    final Set<Link> held = ConcurrentHashMap.newKeySet();
    final Map<Link, Long> latency = new ConcurrentHashMap<>();
    final Set<String> silent = ConcurrentHashMap.newKeySet();
    final Set<String> fetchPaused = ConcurrentHashMap.newKeySet();
    final Set<String> metadataHeld = ConcurrentHashMap.newKeySet();
    final Set<String> alterPartitionHeld = ConcurrentHashMap.newKeySet();
    /** Record values whose next produce request, or its response, breaks the connection. */
    final Set<String> loseRequest = ConcurrentHashMap.newKeySet();
    final Set<String> loseResponse = ConcurrentHashMap.newKeySet();
    volatile long defaultLatency;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();

    static ServerSocket bind() throws IOException {
        return new ServerSocket(0, 64, InetAddress.getByName(HOST));
    }

    /** Returns the port through which others reach a node that listens on {@code target}. */
    int listen(String node, boolean isController, int target) throws IOException {
        var listener = bind();
        Node.spawn(() -> {
            try (listener) {
                while (true) Node.spawn(new Connection(listener.accept(), node, isController, target)::run);
            } catch (IOException error) {
                error.printStackTrace();
                System.exit(1);
            }
        });
        return listener.getLocalPort();
    }

    void setCut(String a, String b, boolean isCut) {
        var links = List.of(new Link(a, b), new Link(b, a));
        if (isCut) cut.addAll(links);
        else links.forEach(cut::remove);
        disconnect((from, to) -> cut.contains(new Link(from, to)));
    }

    void disconnect(BiPredicate<String, String> which) {
        connections.stream().filter(c -> which.test(c.from, c.to)).forEach(Connection::close);
    }

    private static ByteBuffer readFrame(Socket socket) throws IOException {
        var input = new DataInputStream(socket.getInputStream());
        int size = input.readInt();
        var frame = ByteBuffer.allocate(4 + size).putInt(size);
        input.readFully(frame.array(), 4, size);
        return frame;
    }

    private final class Connection {
        private final Socket client;
        private final Socket server = new Socket();
        private final Map<Integer, ByteBuffer> requests = new ConcurrentHashMap<>();
        private final String to;
        private final boolean toController;
        private final int target;
        private String from;

        Connection(Socket client, String to, boolean toController, int target) {
            this.client = client;
            this.to = to;
            this.toController = toController;
            this.target = target;
        }

        void run() {
            try {
                var first = readFrame(client);
                var sender = SENDER.matcher(new String(first.array(), 14, Math.max(0, first.getShort(12)), ISO_8859_1));
                from = sender.find() ? sender.group() : "unknown";
                connections.add(this);
                server.connect(new java.net.InetSocketAddress(HOST, target));
                server.setTcpNoDelay(true);
                client.setTcpNoDelay(true);
                Node.spawn(() -> pump(server, null, new Link(to, from)));
                pump(client, first, new Link(from, to));
            } catch (IOException _) {
                close();
            }
        }

        /** Reads ahead of the writer, so that the latencies of pipelined frames overlap. */
        private void pump(Socket source, ByteBuffer first, Link link) {
            var writer = Executors.newSingleThreadExecutor();
            try {
                for (var next = first == null ? readFrame(source) : first; ; next = readFrame(source)) {
                    var frame = next;
                    long due = Driver.now() + latency.getOrDefault(link, defaultLatency);
                    writer.execute(() -> forward(frame, source == client, link, due));
                }
            } catch (IOException _) {
                writer.execute(this::close);
                writer.shutdown();
            }
        }

        private void forward(ByteBuffer frame, boolean isRequest, Link link, long due) {
            if (isRequest) requests.put(frame.getInt(8), frame);
            var request = isRequest ? frame : requests.remove(frame.getInt(4));
            var api = ApiKeys.forId(request.getShort(4));
            try {
                Thread.sleep(Math.max(0, due - Driver.now()));
                while (!client.isClosed() && isHeld(api, isRequest, link)) Thread.sleep(10);
                var losses = isRequest ? loseRequest : loseResponse;
                boolean lost = api == ApiKeys.PRODUCE && losses.removeIf(new String(request.array(), ISO_8859_1)::contains);
                if (lost || cut.contains(link)) close();
                else (isRequest ? server : client).getOutputStream().write(frame.array());
            } catch (IOException | InterruptedException _) {
                close();
            }
        }

        private boolean isHeld(ApiKeys api, boolean isRequest, Link link) {
            if (held.contains(link) || silent.contains(from) || silent.contains(to)) return true;
            return switch (api) {
                case ALTER_PARTITION -> isRequest && alterPartitionHeld.contains(from);
                case FETCH, LIST_OFFSETS, OFFSET_FOR_LEADER_EPOCH -> toController
                        ? !isRequest && metadataHeld.contains(from)
                        : isRequest && fetchPaused.contains(from);
                default -> false;
            };
        }

        void close() {
            try (client; server) {
                connections.remove(this);
            } catch (IOException _) {
                // Nothing is left to release.
            }
        }
    }
}
