import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.BrokerRegistrationChangeRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.apache.kafka.metadata.PartitionRegistration;

/** Reads the cluster's state from its files, which also works for dead, frozen and unreachable nodes. */
final class Disk {
    /** The size of a record batch's header (magic 2). Kafka's own reader moves between packages across releases. */
    private static final int HEADER = 61;
    private static final int CONTROL_FLAG = 0x20;
    private static final String METADATA = "__cluster_metadata";

    record Batch(Path file, int position, long end, int epoch, boolean control, List<ByteBuffer> values) {}

    record Metadata(PartitionRegistration partition, Set<Integer> unfenced, List<Integer> registrations) {}

    record Replica(long leo, long hw, List<String> records) {}

    static Metadata metadata() throws IOException {
        return metadata(Cluster.CONTROLLER);
    }

    /** Replays one voter's copy of the metadata log. */
    static Metadata metadata(String voter) throws IOException {
        Uuid topic = null;
        PartitionRegistration partition = null;
        var unfenced = new TreeSet<Integer>();
        var registrations = new ArrayList<Integer>();
        for (var batch : batches(voter, METADATA)) {
            if (batch.control) continue;
            for (var value : batch.values) {
                var message = MetadataRecordSerde.INSTANCE.read(new ByteBufferAccessor(value), value.remaining()).message();
                if (message instanceof TopicRecord r && r.name().equals(Clients.TOPIC)) {
                    topic = r.topicId();
                } else if (message instanceof PartitionRecord r && r.topicId().equals(topic)) {
                    partition = new PartitionRegistration(r);
                } else if (message instanceof PartitionChangeRecord r && r.topicId().equals(topic)) {
                    partition = partition.merge(r);
                } else if (partition != null && message.getClass().getSimpleName().equals("ClearElrRecord")) {
                    // Matched by name because 3.9 lacks the class.
                    partition = partition.merge(new PartitionChangeRecord().setEligibleLeaderReplicas(List.of()));
                } else if (message instanceof RegisterBrokerRecord r) {
                    registrations.add(r.brokerId());
                    if (r.fenced()) unfenced.remove(r.brokerId());
                } else if (message instanceof BrokerRegistrationChangeRecord r) {
                    if (r.fenced() < 0) unfenced.add(r.brokerId());
                    if (r.fenced() > 0) unfenced.remove(r.brokerId());
                }
            }
        }
        return new Metadata(partition, unfenced, registrations);
    }

    /** The id of the active controller as one voter knows it, or -1 during an election. */
    static int activeController(String voter) throws IOException {
        var state = Cluster.data(voter).resolve(METADATA + "-0").resolve("quorum-state");
        return Driver.JSON.readTree(state.toFile()).get("leaderId").asInt();
    }

    static Replica replica(String broker) throws IOException {
        long start = checkpoint(broker, "log-start-offset-checkpoint");
        long leo = start;
        for (var file : segments(broker, Clients.TOPIC)) {
            leo = Math.max(leo, Long.parseLong(file.getFileName().toString().replace(".log", "")));
        }
        var records = new ArrayList<String>();
        for (var batch : batches(broker, Clients.TOPIC)) {
            leo = Math.max(leo, batch.end);
            if (batch.end <= start) continue;
            for (var value : batch.values) {
                records.add((batch.control ? "marker" : Clients.name(ISO_8859_1.decode(value).toString())) + "@" + batch.epoch);
            }
        }
        return new Replica(leo, checkpoint(broker, "replication-offset-checkpoint"), records);
    }

    /** Removes the batches that reach beyond {@code keep}, as if they had never been flushed. */
    static void loseTail(String broker, long keep) throws IOException {
        for (var batch : batches(broker, Clients.TOPIC)) {
            if (batch.end <= keep) continue;
            try (var file = new RandomAccessFile(batch.file.toFile(), "rw")) {
                file.setLength(Math.min(file.length(), batch.position));
            }
        }
    }

    private static long checkpoint(String broker, String name) throws IOException {
        String prefix = Clients.TOPIC + " 0 ";
        var lines = new String(read(Cluster.data(broker).resolve(name)), ISO_8859_1).lines();
        return lines.filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length()))).findFirst().orElse(0);
    }

    private static byte[] read(Path file) throws IOException {
        try {
            return Files.readAllBytes(file);
        } catch (NoSuchFileException _) {
            return new byte[0];
        }
    }

    private static List<Path> segments(String node, String topic) throws IOException {
        try (var files = Files.list(Cluster.data(node).resolve(topic + "-0"))) {
            return files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
        } catch (NoSuchFileException _) {
            return List.of();
        }
    }

    private static List<Batch> batches(String node, String topic) throws IOException {
        var batches = new ArrayList<Batch>();
        for (var file : segments(node, topic)) {
            var bytes = ByteBuffer.wrap(read(file));
            for (int at = 0, size; at + HEADER <= bytes.limit(); at += size) {
                size = 12 + bytes.getInt(at + 8);
                if (size < HEADER || at + size > bytes.limit()) break;
                var values = values(bytes.slice(at + HEADER, size - HEADER));
                boolean control = (bytes.getShort(at + 21) & CONTROL_FLAG) != 0;
                batches.add(new Batch(file, at, bytes.getLong(at) + values.size(), bytes.getInt(at + 12), control, values));
            }
        }
        return batches;
    }

    private static List<ByteBuffer> values(ByteBuffer records) {
        var reader = new ByteBufferAccessor(records);
        var values = new ArrayList<ByteBuffer>();
        while (records.hasRemaining()) {
            var record = new ByteBufferAccessor(reader.readByteBuffer(reader.readVarint()));
            record.readByte(); // attributes
            record.readVarlong(); // timestamp delta
            record.readVarint(); // offset delta
            record.readByteBuffer(Math.max(0, record.readVarint())); // key
            values.add(record.readByteBuffer(record.readVarint()));
        }
        return values;
    }
}
