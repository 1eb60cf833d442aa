import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A producer that sends at a steady rate and a consumer that reads along, both with Kafka's defaults. */
final class Traffic implements AutoCloseable {
    static final long SEND_INTERVAL = 100;

    final Gaps acks = new Gaps();
    final Gaps reads = new Gaps();
    final AtomicInteger failedSends = new AtomicInteger();
    private final ScheduledExecutorService sender = Executors.newSingleThreadScheduledExecutor();
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;

    Traffic(String bootstrap) {
        producer = new KafkaProducer<>(config(bootstrap, "producer"), new StringSerializer(), new StringSerializer());
        consumer = new KafkaConsumer<>(config(bootstrap, "consumer"), new StringDeserializer(), new StringDeserializer());
        sender.scheduleAtFixedRate(this::send, 0, SEND_INTERVAL, TimeUnit.MILLISECONDS);
        Node.spawn(this::consume);
    }

    static Map<String, Object> config(String bootstrap, String clientId) {
        return Map.of("bootstrap.servers", bootstrap, "client.id", clientId, "enable.metrics.push", "false");
    }

    private void send() {
        producer.send(new ProducerRecord<>(Clients.TOPIC, 0, null, "record"), (_, error) -> {
            if (error == null) acks.add();
            else failedSends.incrementAndGet();
        });
    }

    private void consume() {
        try (consumer) {
            consumer.assign(List.of(Clients.PARTITION));
            while (true) consumer.poll(Duration.ofMillis(200)).forEach(_ -> reads.add());
        } catch (WakeupException _) {
            // The measurement is over.
        }
    }

    boolean isSteadyFor(long time) {
        return acks.isSteadyFor(time) && reads.isSteadyFor(time);
    }

    @Override
    public void close() {
        sender.shutdown();
        consumer.wakeup();
        producer.close();
    }

    /** The times between consecutive events. */
    static final class Gaps {
        /** A longer gap interrupts steady traffic. */
        private static final long INTERRUPTION = 1_000;

        private long last = Driver.now();
        private long steadySince = last;
        private long longest;

        synchronized void add() {
            long now = Driver.now();
            if (now - last > INTERRUPTION) steadySince = now;
            longest = Math.max(longest, now - last);
            last = now;
        }

        synchronized boolean isSteadyFor(long time) {
            return Driver.now() - last <= INTERRUPTION && last - steadySince >= time;
        }

        /** Returns the longest gap that has ended since the previous call. */
        synchronized long takeLongest() {
            long taken = longest;
            longest = 0;
            return taken;
        }
    }
}
