package dev.rumor.host.records;

import static dev.rumor.storage.log.TestRuns.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SenderOrderTest {

    private static final Origin FIRST = new Origin("ci", 1);
    private static final Origin SECOND = new Origin("ci", 2);

    private final ReadableLogs logs = new ReadableLogs();
    private final AtomicLong nanos = new AtomicLong();
    private final Map<Origin, Long> missing = new HashMap<>();
    private final SenderOrder order = new SenderOrder(logs, nanos::get);

    @BeforeEach
    void restartTheSender() {
        logs.entrySaved(new Removal(FIRST, Removal.Reason.LEFT, 0, 0));
        order.setMissing(() -> missing);
    }

    private List<Origin> releaseAfter(int seconds) {
        nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
        return order.release();
    }

    @Test
    void aLogWaitsForTheEarlierLogOfItsHost() {
        missing.put(FIRST, 5L);
        order.appended(run(SECOND, 101, 102));
        order.appended(run(new Origin("other", 1), 101, 102));
        assertThat(releaseAfter(29)).isEmpty();

        // The fetch ends before the records are readable.
        missing.clear();
        assertThat(releaseAfter(0)).isEmpty();
        logs.delivered(new Effect.Deliver(FIRST, 0, 5));
        assertThat(releaseAfter(0)).containsExactly(SECOND);
        assertThat(order.holdsAny()).isFalse();
    }

    @Test
    void aLogDoesNotWaitForALaterOne() {
        missing.put(SECOND, 102L);
        order.appended(run(FIRST, 3, 5));
        assertThat(order.holdsAny()).isFalse();
    }

    @Test
    void anOldLogWaitsUntilTheNodeKnowsWhatElseItLacks() {
        order.appended(run(SECOND, 1, 2));
        assertThat(releaseAfter(0)).isEmpty();
        assertThat(releaseAfter(1)).containsExactly(SECOND);
    }

    @Test
    void aLogThatNeverArrivesBlocksNothingForEver() {
        missing.put(FIRST, 5L);
        order.appended(run(SECOND, 101, 102));
        assertThat(releaseAfter(30)).containsExactly(SECOND);
    }
}
