package dev.rumor.restarts;

import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.wire.questions.JobCodec;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds the jobs that restart without a rest. It does not ask for the cause, because a loop can run through keys,
/// health checks or other programs. It is thread-safe.
final class RestartLoops {

    private static final int MIN_RESTARTS = 10;
    private static final Duration REST = Duration.ofMinutes(5);

    /// @param endNanos the job has rested if it takes no step until then
    record Series(String job, int restarts, long endNanos) {}

    private final Map<Long, Series> series = new HashMap<>();

    /// The wait for a turn is no rest, because one round of a large service can take hours.
    synchronized void noteStep(long job, RestartRequest step, boolean beginsReload, long nanos) {
        forgetRested(nanos);
        Series last = series.get(job);
        if (last != null || beginsReload && series.size() < JobCodec.MAX_JOBS) {
            Pacing pacing = step.pacing();
            int restarts = (last == null ? 0 : last.restarts()) + (beginsReload ? 1 : 0);
            long restNanos =
                    REST.plus(pacing.drain()).plus(pacing.confirmTimeout()).toNanos();
            series.put(job, new Series(Restart.printable(step.job()), restarts, nanos + restNanos));
        }
    }

    synchronized List<Series> find(long nanos) {
        forgetRested(nanos);
        return series.values().stream()
                .filter(each -> each.restarts() >= MIN_RESTARTS)
                .toList();
    }

    private void forgetRested(long nanos) {
        series.values().removeIf(each -> nanos - each.endNanos() >= 0);
    }
}
