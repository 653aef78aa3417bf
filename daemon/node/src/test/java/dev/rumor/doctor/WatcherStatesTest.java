package dev.rumor.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.WatcherState;
import dev.rumor.client.Finding;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WatcherStatesTest {
    private final AtomicLong nanos = new AtomicLong();
    private final WatcherStates watchers = new WatcherStates("n1", nanos::get);

    @Test
    void onlyAWatcherThatRepeatsItsReportCanBeSilent() {
        watchers.open("gate", false, false);
        WatcherState stopped = watchers.open("stopped", true, false);
        nanos.addAndGet(WatcherStates.MAX_SILENCE.toNanos() + 1);
        assertThat(watchers.findings()).singleElement().asString().contains("stopped", "silent");

        stopped.report("");
        assertThat(watchers.findings()).isEmpty();
    }

    @Test
    void theFindingOfAWatcherThatDoesNotReturnEnds() {
        watchers.open("moved", false, false).interrupted("rights", true);
        watchers.open("retired", false, false).interrupted("rights", false);
        assertThat(watchers.findings()).hasSize(2);
        nanos.set(WatcherStates.RECONNECT_TIME.toNanos());
        assertThat(watchers.findings()).singleElement().asString().contains("retired");
        nanos.set(WatcherStates.ENDED_TIME.toNanos());
        assertThat(watchers.findings()).isEmpty();
    }

    @Test
    void manyFindingsAreCountedAndOnlyAdminsGetTheDetails() {
        for (int k = 0; k < 40; k++) {
            watchers.open("private/" + k, true, false).report("failed");
        }
        List<Finding> findings = FindingDetails.limit(watchers.findings());

        assertThat(findings).hasSize(9).last().asString().contains("32 more");
        assertThat(FindingDetails.hide(findings.getFirst())).asString().doesNotContain("private");
    }
}
