package dev.rumor.client.cli.common;

import static dev.rumor.client.internal.ClientAccess.ACCESS;

import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// A client that is replaced when its daemon has restarted. Unlike a [RumorClient], it waits for the daemon, and lets
/// its caller choose and check the next one. This class repeats no request of its callers.
@NullMarked
public final class ReconnectingClient implements AutoCloseable {

    /// How long a line of the input waits for a daemon.
    public static final Duration RESTART_TIME = Duration.ofMinutes(2);

    static final long PAUSE_MILLIS = 200;

    private final Supplier<RumorClient> connect;
    private final Consumer<String> log;
    private volatile RumorClient client;

    /// Fails at once if no daemon can be reached.
    public ReconnectingClient(Supplier<RumorClient> connect, Consumer<String> log) {
        this.connect = () -> ACCESS.pinConnection(connect.get());
        this.log = log;
        this.client = this.connect.get();
    }

    public RumorClient current() {
        return client;
    }

    /// Returns when a daemon has answered, or throws the last failure after the limit. No request may be pending.
    /// Only a request shows that an idle connection has ended, and a broadcast would then have an unknown result.
    public void awaitDaemon(Duration limit) throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        for (int failures = 0; ; failures++) {
            try {
                if (failures > 0) {
                    client.close();
                    client = connect.get();
                }
                client.status();
                return;
            } catch (RumorException failed) {
                // No failure is final, because a starting daemon can refuse a valid token.
                if (failures > 0 && System.nanoTime() - end >= 0) {
                    throw failed;
                } else if (failures == 1) {
                    log.accept(failed.getMessage() + " (trying again for " + Quantity.format(limit) + ")");
                }
                Thread.sleep(failures == 0 ? 0 : PAUSE_MILLIS);
            }
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
