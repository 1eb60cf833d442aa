import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.TransactionAbortedException;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's own producer, consumer and admin client, and what they report to the application. */
final class Clients {
    static final String TOPIC = "lab";
    static final TopicPartition PARTITION = new TopicPartition(TOPIC, 0);
    static final String PENDING = "pending";
    static final String ACKED = "NONE@";
    private static final String WARM_UP = "warm-up";
    private static final String TRANSACTIONAL = "transactional";
    /** More than half of batch.size: a padded record always starts a new batch. */
    private static final String PADDING = " ".repeat(9000);

    final Map<String, String> acks = new ConcurrentSkipListMap<>();
    final List<String> consumed = new CopyOnWriteArrayList<>();
    private final Driver.Plan plan;
    private final String bootstrap;
    private final Map<String, KafkaProducer<String, String>> producers = new HashMap<>();
    /** One thread per producer: a commit, or a send that lacks metadata, must not block the script. */
    private final Map<String, ExecutorService> applications = new HashMap<>();
    private KafkaConsumer<String, String> consumer;
    private int nextRecord = 1;

    Clients(Driver.Plan plan, String bootstrap) {
        this.plan = plan;
        this.bootstrap = bootstrap;
    }

    void createTopics() throws InterruptedException {
        var topics = new ArrayList<NewTopic>();
        topics.add(new NewTopic(TOPIC, Map.of(0, plan.replicas())).configs(plan.topic()));
        topics.add(new NewTopic(WARM_UP, Map.of(0, plan.replicas())));
        if (plan.transactional()) topics.add(new NewTopic("__transaction_state", Map.of(0, List.of(plan.controllerId()))));
        String result = admin(admin -> admin.createTopics(topics).all());
        if (!result.equals("NONE")) throw new IllegalStateException("cannot create the topics: " + result);
    }

    /** Writes to a second topic, so that the script starts with loaded classes and open connections. */
    void connect() throws Exception {
        try (var patient = producer(Map.of())) {
            patient.send(new ProducerRecord<>(WARM_UP, "")).get();
        }
        for (var entry : plan.producers().entrySet()) {
            var producer = producer(entry.getValue());
            producers.put(entry.getKey(), producer);
            applications.put(entry.getKey(), Executors.newSingleThreadExecutor());
            producer.partitionsFor(TOPIC);
            boolean transactional = entry.getKey().equals(TRANSACTIONAL);
            if (transactional) {
                producer.initTransactions();
                producer.beginTransaction();
            }
            producer.send(new ProducerRecord<>(WARM_UP, "")).get();
            if (transactional) producer.commitTransaction();
        }
        restartConsumer(0, Optional.empty());
    }

    private Map<String, Object> config(String clientId, Map<String, String> settings) {
        var config = new HashMap<String, Object>(settings);
        config.putAll(Map.of("bootstrap.servers", bootstrap, "client.id", clientId, "enable.metrics.push", "false"));
        return config;
    }

    private KafkaProducer<String, String> producer(Map<String, String> settings) {
        return new KafkaProducer<>(config("producer-" + producers.size(), settings), new StringSerializer(), new StringSerializer());
    }

    synchronized String nextValue() {
        return "record:m" + nextRecord + ":";
    }

    static String name(String value) {
        return value.split(":")[1];
    }

    synchronized void produce(String producer, String id, int count) {
        var records = new ArrayList<ProducerRecord<String, String>>();
        for (int i = 0; i < count; i++, nextRecord++) {
            records.add(new ProducerRecord<>(TOPIC, 0, null, nextValue() + (i == 0 ? PADDING : "")));
        }
        send(producer, id, records, _ -> {});
    }

    /** Sends one record of the model's size, which the producer may batch. {@code done} gets the send's id and result. */
    synchronized void produceTraffic(String producer, BiConsumer<String, String> done) {
        String value = String.format("%-" + plan.recordBytes() + "s", nextValue());
        String id = "traffic m" + nextRecord++;
        send(producer, id, List.of(new ProducerRecord<>(TOPIC, 0, null, value)), result -> done.accept(id, result));
    }

    private void send(String producer, String id, List<ProducerRecord<String, String>> records, Consumer<String> done) {
        Consumer<String> finish = result -> {
            acks.put(id, result);
            done.accept(result);
        };
        acks.put(id, PENDING);
        applications.get(producer).execute(() -> {
            try {
                producers.get(producer).send(records.get(0), (metadata, error) -> finish.accept(outcome(metadata, error)));
                records.stream().skip(1).forEach(producers.get(producer)::send);
            } catch (KafkaException | IllegalStateException error) {
                finish.accept(errorName(error));
            }
        });
    }

    void transaction(Consumer<KafkaProducer<String, String>> call, Consumer<String> result) {
        applications.get(TRANSACTIONAL).execute(() -> {
            try {
                call.accept(producers.get(TRANSACTIONAL));
                result.accept("NONE");
            } catch (KafkaException | IllegalStateException error) {
                result.accept(errorName(error));
            }
        });
    }

    void restartConsumer(long offset, Optional<Integer> epoch) {
        if (consumer != null) consumer.wakeup();
        var next = new KafkaConsumer<>(config("consumer", plan.consumer()), new StringDeserializer(), new StringDeserializer());
        consumer = next;
        Node.spawn(() -> {
            try (next) {
                next.assign(List.of(PARTITION));
                next.seek(PARTITION, new OffsetAndMetadata(offset, epoch, ""));
                while (true) next.poll(Duration.ofMillis(200)).forEach(record -> consumed.add(name(record.value())));
            } catch (WakeupException | OffsetOutOfRangeException stopped) {
                System.err.println("The consumer stopped: " + stopped);
            }
        });
    }

    /** Uses a new client each time, whose metadata names no broker that has since failed. */
    String admin(Function<Admin, KafkaFuture<?>> call) throws InterruptedException {
        try (var admin = Admin.create(config("admin", Map.of("request.timeout.ms", "15000")))) {
            call.apply(admin).get();
            return "NONE";
        } catch (ExecutionException error) {
            return errorName(error);
        }
    }

    private static String outcome(RecordMetadata metadata, Exception error) {
        if (error == null) return metadata.hasOffset() ? ACKED + metadata.offset() : "no answer expected";
        if (error instanceof NetworkException) return "connection closed";
        // An expired batch and a timed-out request have the same exception class.
        return String.valueOf(error.getMessage()).startsWith("Expiring") ? "no answer" : errorName(error);
    }

    /** The protocol error behind an exception; the two that exist only in the client get the nearest one. */
    private static String errorName(Throwable error) {
        error.printStackTrace();
        while (!(error instanceof ApiException) && error.getCause() != null) error = error.getCause();
        if (error instanceof TransactionAbortedException) return Errors.TRANSACTION_ABORTABLE.name();
        if (error instanceof IllegalStateException) return Errors.INVALID_TXN_STATE.name();
        return Errors.forException(error).name();
    }
}
