package dev.rumor.maelstrom;

import java.time.Duration;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Passes lines and alarms to a host that can be late, and finds out how long each line has waited. It has no thread
/// and no clock. All times are nanoseconds since time 0 of the host.
@NullMarked
final class InputDelays {

    /// An idle process still takes a turn after this time, so that a longer time between two turns shows a pause.
    private static final long IDLE_NANOS = Duration.ofMillis(500).toNanos();

    /// After a pause, Maelstrom needs up to this time to write the lines for which the pipe had no room.
    private static final long REFILL_NANOS = Duration.ofMillis(250).toNanos();

    private final MaelstromHost host;

    /// The recent pauses. A line that is read before the key may have waited since the value, the start of the pause.
    private final TreeMap<Long, Long> pauses = new TreeMap<>();

    private long lastTurn;

    InputDelays(MaelstromHost host) {
        this.host = host;
    }

    /// When the caller has to call [#idle] if no line arrives.
    long nextTurn() {
        return Math.min(host.nextAlarm(), lastTurn + IDLE_NANOS);
    }

    void idle(long now) {
        startTurn(now);
        host.answerLateReads(now - earliestSending(now));
        host.wake(now);
    }

    /// Handles lines and alarms in the order of their times, even if the process is late. Otherwise an alarm
    /// could send a batch while messages that belong to the batch are still in the input queue.
    void receive(String line, long readAt, long now) {
        startTurn(now);
        if (readAt >= host.nextAlarm()) {
            host.wake(now);
        }
        long longest = now - earliestSending(readAt);
        host.answerLateReads(longest);
        host.receive(line, readAt, new MaelstromHost.Delay(now - readAt, longest));
    }

    private long earliestSending(long readAt) {
        pauses.headMap(readAt).clear();
        return pauses.isEmpty() ? readAt : Math.min(readAt, pauses.firstEntry().getValue());
    }

    private void startTurn(long now) {
        if (now - lastTurn > 2 * IDLE_NANOS) {
            pauses.put(now + REFILL_NANOS, lastTurn);
        }
        lastTurn = now;
    }
}
