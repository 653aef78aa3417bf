package dev.rumor.rollouts;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RolloutReport.State;
import dev.rumor.client.text.ShortList;
import dev.rumor.client.text.TerminalText;
import dev.rumor.host.RolloutCounts;
import dev.rumor.keys.replica.KeyValues;
import dev.rumor.state.rollout.RolloutProgress;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// Follows the status of all rollouts, for waiting clients, the log and the metrics. It has no timer while no
/// rollout is open.
public final class RolloutMonitor {

    /// A status takes time for each member, so a large cluster collects its changes for longer.
    private static final long DELAY_MICROS_PER_HOST = 200;

    /// A member becomes silent or absent without a write.
    private static final Duration POLL = Duration.ofMillis(500);

    private final KeyValues keys;
    private final ScheduledExecutorService loop;
    private final Logger log;
    private final Map<CompletableFuture<?>, Runnable> waiters = new ConcurrentHashMap<>();
    private final Map<String, RolloutProgress> known = new HashMap<>();

    /// The id of each rollout, by the id of its staged values.
    private final Map<String, String> byStagedId = new HashMap<>();

    private final Map<State, Long> ended = new EnumMap<>(State.class);

    private volatile Optional<RolloutCounts> counts = Optional.empty();
    private @Nullable ScheduledFuture<?> timer;
    private long delayMicros;
    private long lastFailureMillis;
    private boolean isOutdated;
    private boolean isClosed;

    RolloutMonitor(KeyValues keys, ScheduledExecutorService loop, Logger log) {
        this.keys = keys;
        this.loop = loop;
        this.log = log;
    }

    /// Empty while the node is not ready. Any thread can call this method.
    public Optional<RolloutCounts> counts() {
        return counts;
    }

    /// The rollout whose staged values have or had this id, on any member.
    public Optional<RolloutProgress> withStagedId(String id) {
        if (isOutdated) {
            cancelTimer();
            refresh();
        }
        return Optional.ofNullable(byStagedId.get(id)).flatMap(keys.rollouts()::status);
    }

    /// Runs the check now and after each change, until the result is complete.
    public void await(CompletableFuture<?> result, Runnable check) {
        waiters.put(result, check);
        result.whenComplete((value, failure) -> waiters.remove(result));
        check.run();
    }

    void changed() {
        isOutdated = true;
        schedule(delayMicros);
    }

    private void schedule(long micros) {
        if (!isClosed && (timer == null || timer.getDelay(TimeUnit.MICROSECONDS) > micros)) {
            cancelTimer();
            timer = loop.schedule(this::refresh, micros, TimeUnit.MICROSECONDS);
        }
    }

    private void cancelTimer() {
        if (timer != null) {
            timer.cancel(false);
        }
    }

    private void refresh() {
        timer = null;
        isOutdated = false;
        if (!keys.isReadable(Map.of())) {
            counts = Optional.empty();
            return;
        }
        List<RolloutProgress> all = keys.rollouts().list();
        all.reversed().forEach(this::reportChange);
        known.clear();
        byStagedId.clear();
        delayMicros = 0;
        for (RolloutProgress each : all) {
            known.put(each.id(), each);
            byStagedId.put(each.values().getFirst().version().id().toString(), each.id());
            delayMicros = Math.max(delayMicros, each.hosts().size() * DELAY_MICROS_PER_HOST);
            if (each.phase() == Phase.FAILED) {
                lastFailureMillis = Math.max(lastFailureMillis, each.endedMillis());
            }
        }
        long running = count(Phase.RUNNING);
        long paused = count(Phase.PAUSED);
        int staged = keys.rollouts().staged().byKey().size();
        counts = Optional.of(new RolloutCounts(running, paused, lastFailureMillis, staged, Map.copyOf(ended)));
        if (running + paused > 0) {
            schedule(TimeUnit.MICROSECONDS.convert(POLL));
        }
        List.copyOf(waiters.values()).forEach(Runnable::run);
    }

    private long count(Phase phase) {
        return known.values().stream().filter(each -> each.phase() == phase).count();
    }

    private void reportChange(RolloutProgress now) {
        RolloutProgress before = known.get(now.id());
        boolean isOld = before == null
                ? counts.isEmpty() && now.phase().hasEnded()
                : before.phase() == now.phase() && before.stage() == now.stage();
        if (isOld) {
            return;
        }
        if (now.phase().hasEnded() && (before == null || !before.phase().hasEnded())) {
            ended.merge(State.valueOf(now.phase().name()), 1L, Long::sum);
        }
        int others = now.values().size() - 1;
        String text = TerminalText.escape(
                "rollout " + now.id() + " of '" + now.values().getFirst().key() + "'"
                        + ShortList.more(others) + ": "
                        + now.phase().name().toLowerCase(Locale.ROOT) + " in stage " + (now.stage() + 1) + " of "
                        + now.stages().size()
                        + (now.reason().isEmpty() ? "" : "; " + now.reason().summary()));
        if (now.phase() == Phase.FAILED || now.phase() == Phase.PAUSED) {
            log.warn("{}", text);
        } else {
            log.info("{}", text);
        }
    }

    void close(String reason) {
        isClosed = true;
        cancelTimer();
        waiters.keySet().forEach(each -> each.completeExceptionally(new NodeException(ErrorCode.STOPPED, reason)));
    }
}
