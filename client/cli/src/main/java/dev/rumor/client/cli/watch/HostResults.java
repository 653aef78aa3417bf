package dev.rumor.client.cli.watch;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.DaemonThreads;
import dev.rumor.client.security.UnknownNodeException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The results of a change on all hosts, for `rumor watch --halt-on-failure`.
///
/// The result of a host is the value of the key `rumor-watch/PREFIX/NODE`, for example `8c1f03ab52d7 ok`. The
/// value is hidden while the node is out of contact.
final class HostResults implements AutoCloseable {

    static final String KEYS = "rumor-watch/";

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
    private static final Duration WRITE_PAUSE = Duration.ofSeconds(5);

    private final String resultPrefix;
    private final int maxFailures;
    private final Duration timeout;
    private final Supplier<RumorClient> connect;
    private final Consumer<Duration> pause;
    private final Consumer<String> log;

    /// The newest result while a thread repeats its write, or null. Only that thread writes then, to keep the order.
    private final AtomicReference<String> unsaved = new AtomicReference<>();

    private volatile boolean isClosed;

    /// @param prefix the prefix of the watch
    /// @param maxFailures a change is not applied if it has failed on this number of hosts
    /// @param timeout of a connection
    /// @param pause waits for a time
    HostResults(
            String prefix,
            int maxFailures,
            Duration timeout,
            Supplier<RumorClient> connect,
            Consumer<Duration> pause,
            Consumer<String> log) {
        this.resultPrefix = KEYS + prefix + (prefix.endsWith("/") ? "" : "/");
        this.maxFailures = maxFailures;
        this.timeout = timeout;
        this.connect = connect;
        this.pause = pause;
        this.log = log;
    }

    /// Returns a reason if the change has failed on too many other hosts. Waits until a node answers: without their
    /// results, a bad change could reach all hosts.
    Optional<String> reasonToHalt(String change) {
        return reasonToHalt(change, any -> true);
    }

    /// Counts only the failures that meet this condition.
    Optional<String> reasonToHalt(String change, Predicate<ChangeResult> counts) {
        List<String> failed = call(RETRY_PAUSE, client -> {
            String own = resultPrefix + client.status().name();
            return client.list(resultPrefix).stream()
                    .filter(value -> resultOf(change, value)
                            .filter(ChangeResult::isFailed)
                            .filter(counts)
                            .isPresent())
                    .map(KeyValue::key)
                    .filter(key -> !key.equals(own))
                    .map(key -> key.substring(resultPrefix.length()))
                    .toList();
        });
        return failed.size() < maxFailures
                ? Optional.empty()
                : Optional.of("the change has failed on " + String.join(", ", failed));
    }

    private static Optional<ChangeResult> resultOf(String change, KeyValue value) {
        return value.text()
                .filter(text -> text.startsWith(change + " "))
                .flatMap(text -> ChangeResult.parse(text.substring(change.length() + 1)));
    }

    /// Repeats a failed write in the background, because a node with a faulty disk still delivers changes.
    ///
    /// @param result see [ChangeResult#text]
    void publish(String change, String result) {
        String value = change + " " + result;
        if (unsaved.getAndUpdate(older -> older == null ? null : value) != null) {
            return;
        }
        try (RumorClient client = connect.get()) {
            write(client, value);
        } catch (RumorException e) {
            throwIfPermanent(e);
            log.accept("cannot save the result of this host: " + e.getMessage() + "; trying again");
            unsaved.set(value);
            DaemonThreads.start("rumor-result", this::writeLater);
        }
    }

    private void writeLater() {
        try {
            pause.accept(RETRY_PAUSE);
            boolean isSaved = false;
            while (!isSaved) {
                String written = call(WRITE_PAUSE, client -> write(client, unsaved.get()));
                isSaved = unsaved.compareAndSet(written, null);
            }
            log.accept("saved the result of this host");
        } catch (RuntimeException e) {
            // If the cause remains, the next change ends the watcher with it.
            unsaved.set(null);
            log.accept("cannot save the result of this host: " + e.getMessage());
        }
    }

    private String write(RumorClient client, String value) {
        KeyChange write = KeyChange.set(resultPrefix + client.status().name(), value.getBytes(StandardCharsets.UTF_8));
        client.write(List.of(write.whileUp(true)), Wait.local());
        return value;
    }

    /// Repeats the request after each temporary failure.
    private <T> T call(Duration interval, Function<RumorClient, T> request) {
        String lastProblem = "";
        Duration unknownFor = Duration.ZERO;
        while (!isClosed) {
            try (RumorClient client = connect.get()) {
                return request.apply(client);
            } catch (RumorException e) {
                throwIfPermanent(e);
                unknownFor = e.getCause() instanceof UnknownNodeException ? unknownFor.plus(interval) : Duration.ZERO;
                if (unknownFor.compareTo(UnknownNodeException.retryTime(timeout)) > 0) {
                    throw e;
                }
                if (!lastProblem.equals(e.getMessage())) {
                    log.accept(e.getMessage() + "; trying again");
                }
                lastProblem = e.getMessage();
            }
            pause.accept(interval);
        }
        throw RumorException.failed("the watch has ended");
    }

    /// An unknown outcome is temporary, because a second write of the same result does no harm.
    private static void throwIfPermanent(RumorException failure) {
        if (!failure.code().isRetrySafe() && failure.code() != ErrorCode.OUTCOME_UNKNOWN) {
            throw failure;
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
