import java.io.IOException;

/** A Kafka process that ends when its parent does. */
public final class Node {
    public static void main(String[] args) {
        onParentExit(() -> Runtime.getRuntime().halt(1));
        kafka.Kafka.main(args);
    }

    /** The parent holds our standard input open, so it closes even if the parent is killed. */
    static void onParentExit(Runnable action) {
        spawn(() -> {
            try {
                System.in.readAllBytes();
            } catch (IOException _) {
                // Same meaning as the end of input.
            }
            action.run();
        });
    }

    static Thread spawn(Runnable task) {
        var thread = new Thread(task);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
