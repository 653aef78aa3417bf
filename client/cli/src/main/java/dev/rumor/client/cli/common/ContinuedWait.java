package dev.rumor.client.cli.common;

import static dev.rumor.client.internal.ClientAccess.ACCESS;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.Handling;
import dev.rumor.client.Member;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.internal.CallDeadline;
import dev.rumor.client.internal.ConsumerResults;
import dev.rumor.client.internal.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/// A wait for consumers or jobs that outlasts restarts of the daemon, which the awaited command itself can cause.
///
/// A restarted daemon knows only the present programs. So this class remembers the failures, and the hosts that may
/// still have to act.
@NullMarked
public final class ContinuedWait {

    /// After a new connection, the members need this time to answer.
    private static final long MIN_WAIT_MILLIS = 1000;

    private final ReconnectingClient daemon;
    private final long endNanos;
    private final Duration restartTime;
    private final List<ConsumerResult> failures = new ArrayList<>();
    private final Set<String> openHosts = new TreeSet<>();

    private ContinuedWait(ReconnectingClient daemon, Duration within, Duration restartTime) {
        this.daemon = daemon;
        this.endNanos = System.nanoTime() + within.toNanos();
        this.restartTime = restartTime;
    }

    /// @param restartTime how long the daemon may be away, even if the time of the wait is over
    /// @param request gets the rest of the time
    public static List<ConsumerResult> run(
            ReconnectingClient daemon,
            Duration within,
            Duration restartTime,
            BiFunction<RumorClient, Duration, List<ConsumerResult>> request) {
        ContinuedWait wait = new ContinuedWait(daemon, within, restartTime);
        for (Duration time = within; ; time = Duration.ofMillis(Math.max(wait.restMillis(), MIN_WAIT_MILLIS))) {
            Set<String> members = Set.of();
            try {
                members = wait.members();
                List<ConsumerResult> results = wait.withEarlier(request.apply(daemon.current(), time));
                if (results.stream().noneMatch(ConsumerResult::isCutShort) || !wait.continuesAfter(results)) {
                    return results;
                }
            } catch (RumorException e) {
                if (e.kind() != RumorException.Kind.UNREACHABLE && !e.code().isRetrySafe() || wait.restMillis() <= 0) {
                    throw e;
                }
                wait.openHosts.addAll(members);
                wait.awaitDaemon();
            }
        }
    }

    private long restMillis() {
        return Duration.ofNanos(endNanos - System.nanoTime()).toMillis();
    }

    private Set<String> members() {
        return Set.copyOf(daemon.current().members().stream().map(Member::name).toList());
    }

    private boolean continuesAfter(List<ConsumerResult> results) {
        for (ConsumerResult each : Handling.unhandled(results)) {
            if (each.state().isFinal()) {
                failures.add(each);
            } else if (!each.host().isEmpty()) {
                openHosts.add(each.host());
            }
        }
        try {
            awaitDaemon();
            return restMillis() > 0 || !restartTime.isZero();
        } catch (RumorException away) {
            return false;
        }
    }

    /// Another thread connects, because a daemon that has returned can hang for longer than the rest of the time.
    private void awaitDaemon() {
        Duration rest = Duration.ofMillis(Math.max(restMillis(), restartTime.toMillis()));
        FutureTask<Boolean> connecting = new FutureTask<>(() -> {
            Thread.sleep(ReconnectingClient.PAUSE_MILLIS);
            daemon.awaitDaemon(rest);
            return true;
        });
        DaemonThreads.start("rumor-reconnect", connecting);
        try {
            connecting.get(CallDeadline.after(rest).remainingNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RumorException known ? known : new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            throw ACCESS.timedOut("the daemon has not answered again before the end of the wait");
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw RumorException.failed("interrupted");
        } finally {
            connecting.cancel(true);
        }
    }

    private List<ConsumerResult> withEarlier(List<ConsumerResult> present) {
        List<ConsumerResult> all = new ArrayList<>(present);
        for (ConsumerResult old : failures) {
            if (all.stream()
                    .noneMatch(each ->
                            each.host().equals(old.host()) && each.name().equals(old.name()))) {
                all.add(old);
            }
        }
        if (!openHosts.isEmpty() && present.stream().noneMatch(ConsumerResult::isCutShort)) {
            Set<String> gone = new TreeSet<>(openHosts);
            gone.removeAll(members());
            all.forEach(each -> gone.remove(each.host()));
            String description = "unknown: it has left the cluster while the sender's daemon restarted";
            gone.forEach(host -> all.add(ConsumerResults.result(host, "", State.UNKNOWN, description)));
        }
        return all;
    }
}
