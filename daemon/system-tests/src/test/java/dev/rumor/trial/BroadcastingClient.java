package dev.rumor.trial;

import static org.awaitility.Awaitility.await;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Address;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.node.TestTimeout;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/// Broadcasts through one daemon at a constant rate, and reconnects after the daemon was restarted. It never
/// repeats a record, because a record without an acknowledgement may have been stored.
public final class BroadcastingClient implements AutoCloseable {

    private static final Duration RECONNECT_DELAY = Duration.ofMillis(50);

    private final int client;
    private final Address daemon;
    private final Duration pause;
    private final ExpectedRecords expectedRecords;
    private final AtomicInteger acknowledged = new AtomicInteger();
    private final Thread thread;
    private volatile boolean isClosed;

    /// @param client the result of [ExpectedRecords#newClient]
    /// @param pause the time between two records
    public BroadcastingClient(int client, String daemon, Duration pause, ExpectedRecords expectedRecords) {
        this.client = client;
        this.daemon = Address.parse(daemon);
        this.pause = pause;
        this.expectedRecords = expectedRecords;
        this.thread = Thread.ofVirtual().name("client " + client).start(this::run);
    }

    /// Waits until each of these clients has received another acknowledgement.
    static void awaitNewAcknowledgements(List<BroadcastingClient> clients) {
        List<Integer> before =
                clients.stream().map(each -> each.acknowledged.get()).toList();
        await("a new acknowledgement for every client")
                .until(() -> IntStream.range(0, clients.size())
                        .allMatch(k -> clients.get(k).acknowledged.get() > before.get(k)));
    }

    private void run() {
        while (!isClosed) {
            try (RumorClient connection = RumorClient.connect(daemon, TestTimeout.LIMIT)) {
                broadcast(connection);
            } catch (RumorException disconnected) {
                sleep(RECONNECT_DELAY);
            }
        }
    }

    /// Broadcasts until the connection is lost or the client is closed, and then waits for the last
    /// acknowledgement.
    private void broadcast(RumorClient connection) {
        CompletableFuture<?> last = CompletableFuture.completedFuture(null);
        while (!isClosed && !isLost(last)) {
            int number = expectedRecords.newRecord();
            last = connection
                    .broadcastAsync("", List.of(ExpectedRecords.payload(client, number)))
                    .thenAccept(acknowledgement -> acknowledged(number, acknowledgement));
            sleep(pause);
        }
        last.exceptionally(failed -> null).join();
    }

    private static boolean isLost(CompletableFuture<?> last) {
        return last.isCompletedExceptionally()
                && !(last.exceptionNow() instanceof RumorException refused
                        && refused.kind() == RumorException.Kind.FAILED);
    }

    private void acknowledged(int number, Acknowledgement acknowledgement) {
        expectedRecords.acknowledged(number, acknowledgement.first());
        acknowledged.incrementAndGet();
    }

    static void sleep(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /// Returns when all outstanding acknowledgements have been recorded.
    @Override
    public void close() {
        isClosed = true;
        try {
            thread.join();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
