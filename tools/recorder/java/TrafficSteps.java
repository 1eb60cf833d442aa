import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Makes the sends of a script's `traffic` steps in the background, and times their acks. */
final class TrafficSteps {
    /** Every send is this late, so that a step at the same time comes first, as in the model. */
    private static final long STEP_HEAD_START = 20;

    private final Clients clients;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final List<Future<?>> scheduled = new ArrayList<>();
    private final AtomicInteger pending = new AtomicInteger();
    private final AtomicLong longestAck = new AtomicLong();
    private long began;

    TrafficSteps(Clients clients) {
        this.clients = clients;
    }

    /** Replaces the running traffic. */
    void start(String producer, long interval, long sends) {
        scheduled.forEach(send -> send.cancel(false));
        scheduled.clear();
        began = Driver.now();
        long origin = began + Math.min(STEP_HEAD_START, interval / 2);
        for (long i = 1; i <= sends; i++) {
            scheduled.add(timer.schedule(() -> send(producer), origin + i * interval - Driver.now(), TimeUnit.MILLISECONDS));
        }
    }

    private void send(String producer) {
        long sent = Driver.now();
        pending.incrementAndGet();
        clients.produceTraffic(producer, (id, result) -> {
            long waited = Driver.now() - sent;
            if (result.startsWith(Clients.ACKED)) longestAck.accumulateAndGet(waited, Math::max);
            System.err.println(id + ": " + result + " after " + waited + " ms");
            pending.decrementAndGet();
        });
    }

    /** When the latest traffic started. */
    long began() {
        return began;
    }

    boolean isComplete() {
        return scheduled.stream().allMatch(Future::isDone) && pending.get() == 0;
    }

    long longestAck() {
        return longestAck.get();
    }
}
