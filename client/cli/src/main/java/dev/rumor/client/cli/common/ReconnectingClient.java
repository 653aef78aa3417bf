package dev.rumor.client.cli.common;

import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// A client that is replaced when its daemon has restarted. This class repeats only waits, which store nothing.
@NullMarked
public final class ReconnectingClient implements AutoCloseable {

    /// How long a line of the input waits for a daemon.
    public static final Duration RESTART_TIME = Duration.ofMinutes(2);

    private static final long PAUSE_MILLIS = 200;

    /// After a new connection, the members need this time to answer.
    private static final long MIN_WAIT_MILLIS = 1000;

    private final Supplier<RumorClient> connect;
    private final Consumer<String> log;
    private volatile RumorClient client;

    /// Fails at once if no daemon can be reached.
    public ReconnectingClient(Supplier<RumorClient> connect, Consumer<String> log) {
        this.connect = connect;
        this.log = log;
        this.client = connect.get();
    }

    public RumorClient current() {
        return client;
    }

    /// Continues a wait after a lost connection, because the awaited command itself can restart the daemon.
    ///
    /// @param restartTime how long the daemon may be away, even if the time of the wait is over
    /// @param wait gets the rest of the time
    public <T> T await(Duration within, Duration restartTime, BiFunction<RumorClient, Duration, T> wait) {
        long end = System.nanoTime() + within.toNanos();
        Duration time = within;
        while (true) {
            try {
                return wait.apply(client, time);
            } catch (RumorException e) {
                boolean isLost =
                        e.kind() == RumorException.Kind.UNREACHABLE || e.code().isRetrySafe();
                if (!isLost || millisUntil(end) <= 0) {
                    throw e;
                }
                try {
                    Thread.sleep(PAUSE_MILLIS);
                    awaitDaemon(Duration.ofMillis(Math.max(millisUntil(end), restartTime.toMillis())));
                } catch (InterruptedException stopped) {
                    Thread.currentThread().interrupt();
                    throw e;
                }
                time = Duration.ofMillis(Math.max(millisUntil(end), MIN_WAIT_MILLIS));
            }
        }
    }

    private static long millisUntil(long nanoTime) {
        return Duration.ofNanos(nanoTime - System.nanoTime()).toMillis();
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
