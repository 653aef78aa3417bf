package dev.rumor.keys.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.HistoryEntry;
import dev.rumor.client.Revert;
import dev.rumor.state.entry.Lifetime;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A revert restores the right values, or refuses.
class RevertAfterFaultsTest {

    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final String TOO_SHORT = "does not reach back far enough";

    private final long start = System.currentTimeMillis() - 24 * HOUR;
    private HistoryHost host;

    @TempDir
    Path directory;

    @BeforeEach
    void open() {
        host = new HistoryHost(directory);
    }

    @AfterEach
    void close() {
        host.close();
    }

    private long hour(int number) {
        return start + number * HOUR;
    }

    private Revert toHour(String prefix, int number) {
        return Revert.ofPrefix(prefix, Instant.ofEpochMilli(hour(number)));
    }

    private void assertRefused(Revert revert, String reason) {
        assertThatThrownBy(() -> host.after(revert)).hasMessageContaining(reason);
    }

    /// The refused revisions no longer fit into memory, so the next commit saves only the map.
    private void overflowAndFreeTheDisk(long millis) {
        host.write(millis, "large/1", "x".repeat(300_000));
        host.write(millis, "large/2", "x".repeat(300_000));
        host.setDiskFull(false);
    }

    @Test
    void aFullDiskLeavesAGapAndTheHistoryContinuesWhenThereIsRoom() {
        host.write(hour(1), "a", "1");
        host.write(hour(2), "a", "2");
        host.save();
        host.setDiskFull(true);
        host.write(hour(3), "a", "3");
        host.write(hour(4), "a", "4");
        overflowAndFreeTheDisk(hour(4));
        host.save();
        host.restart(10);
        assertRefused(Revert.ofKey("a"), TOO_SHORT);

        host.write(hour(5), "a", "5");
        host.save();
        host.restart(10);
        assertThat(host.page("a").entries()).map(HistoryEntry::followsGap).containsExactly(false, true, false);
        assertThat(host.page("a").begins()).contains(Instant.ofEpochMilli(hour(4)));
        assertThat(host.after(Revert.ofKey("a"))).containsEntry("a", "4");
        assertThat(host.after(toHour("a", 1))).containsEntry("a", "1");
        assertRefused(toHour("a", 3), TOO_SHORT);
    }

    @Test
    void aKeyThatExistedOnlyWhileTheDiskWasFullIsNotOverlooked() {
        host.setDiskFull(true);
        host.write(hour(1), "p/gone", "1");
        host.write(hour(2), "p/gone", null);
        host.write(hour(3), "other", "1");
        host.forgetDeletions();
        overflowAndFreeTheDisk(hour(3));
        host.save();
        host.restart(10);

        assertRefused(toHour("p/", 1), "deleted keys with the prefix 'p/'");
        assertThat(host.after(toHour("p/", 3))).isEmpty();
    }

    @Test
    void theLogRestoresTheWritesThatAFullDiskHasRefused() {
        host.write(hour(1), "a", "1");
        host.write(hour(2), "a", "2");
        host.setDiskFull(true);
        host.restart(10);
        host.setDiskFull(false);

        assertThat(host.page("a").isComplete()).isTrue();
        assertThat(host.after(Revert.ofKey("a"))).containsEntry("a", "1");
    }

    @Test
    void aBatchWaitsInMemoryUntilTheDiskHasRoom() {
        host.setDiskFull(true);
        for (int k = 1; k <= 3; k++) {
            host.write(hour(k), "a", "secret" + k);
            host.write(hour(k), "b", "v" + k);
            host.save();
        }
        host.purge(hour(4), "a");
        host.save();
        assertThat(host.page("a").entries()).hasSize(1);
        assertThat(host.page("b").entries()).hasSize(3);

        host.setDiskFull(false);
        host.restart(10);
        assertThat(host.page("a").entries()).hasSize(1);
        assertThat(host.page("b").isComplete()).isTrue();
        assertThat(host.after(toHour("b", 1))).containsEntry("b", "v1");
    }

    @Test
    void onlyOneBatchWaitsForAFullDisk() {
        host.setDiskFull(true);
        host.write(hour(1), "a", "1");
        host.write(hour(2), "a", "2");
        host.write(hour(3), "b", "x".repeat(300_000));
        host.write(hour(3), "c", "x".repeat(300_000));

        assertRefused(Revert.ofKey("a"), TOO_SHORT);
    }

    @Test
    void aConcurrentCreationDoesNotHideAMissedValue() {
        host.copy(true, () -> {
            host.write(hour(1), "a", "1");
            host.createConcurrently(hour(2), "a", "2");
        });

        assertRefused(toHour("a", 1), TOO_SHORT);
    }

    @Test
    void aConcurrentCreationIsNoDeletionIfTheTimestampsAreAhead() {
        host.copy(false, () -> {
            host.write(hour(5), "fast", null);
            host.write(hour(1), "other", "1");
            host.forgetDeletions();
        });
        host.write(hour(2), "a", "1");
        host.createConcurrently(hour(7), "a", "2");

        assertThat(host.after(toHour("a", 6))).containsEntry("a", "1");
    }

    @Test
    void aRecordThatIsReadAgainDoesNotHideDroppedWrites() {
        host.restartWithSize(8_000);
        host.write(hour(1), "a", "1");
        host.write(hour(2), "a", null);
        host.write(hour(2), "other", "1");
        host.forgetDeletions();
        host.save();
        host.write(hour(3), "a", "2");
        for (int k = 0; k < 40; k++) {
            host.write(hour(20), "k" + k % 20, "x".repeat(k < 20 ? 300 : 1));
            host.write(hour(20), "new" + k, "1");
        }
        host.restartWithSize(1 << 20);

        assertRefused(toHour("a", 1), TOO_SHORT);
    }

    @Test
    void aGapEndsAtTheTimeOfTheClusterIfTheOwnClockIsBehind() {
        host.setClusterTime(hour(33));
        host.copy(false, () -> {
            host.write(hour(30), "p/gone", "1");
            host.write(hour(31), "p/gone", null);
            host.write(hour(32), "other", "1");
            host.forgetDeletions();
        });

        assertRefused(toHour("p/", 30), TOO_SHORT);
    }

    @Test
    void aDeletionFromAComparisonRemainsAGapAfterTheNextWrite() {
        host.write(hour(1), "a", "1");
        host.deleteByComparison("a");
        host.write(hour(5), "a", "2");
        host.save();
        host.restart(10);

        assertRefused(Revert.ofKey("a"), TOO_SHORT);
        assertThat(host.page("a").entries()).map(HistoryEntry::followsGap).containsExactly(true, false);
    }

    @Test
    void aCopiedTombstoneDoesNotShowWhenAForgottenDeletionHappened() {
        host.copy(false, () -> host.write(hour(1), "a", null));
        host.write(hour(5), "a", "2");
        host.write(hour(6), "other", null);
        host.write(hour(7), "later", "1");
        host.forgetDeletions();

        assertRefused(Revert.ofKey("a", Instant.ofEpochMilli(hour(2))), TOO_SHORT);
    }

    @Test
    void aWriteFromAClockThatIsAheadDoesNotCountAsANewKey() {
        host.write(hour(48), "a", "1");
        assertRefused(toHour("a", 23), "in the future");

        host.write(hour(2), "a", "2");
        host.write(hour(3), "a", "3");
        assertThat(host.after(toHour("a", 2))).containsEntry("a", "2");
    }

    @Test
    void aWriteFromAClockThatIsBehindDoesNotCountAsAnOldValue() {
        host.write(hour(1), "a", "1");
        host.write(hour(5), "a", "2");
        host.write(hour(2), "a", "oops");

        assertRefused(toHour("a", 3), "but follows a write of");
        assertThat(host.after(Revert.ofKey("a"))).containsEntry("a", "2");
    }

    @Test
    void aValueThatWouldExpireAtOnceIsNotRestored() {
        host.write(hour(2), "a", "1", Lifetime.until(hour(1)));
        host.write(hour(3), "a", "2");

        assertRefused(Revert.ofKey("a"), "after its expiry");
    }

    @Test
    void aValueAboveTheLimitOfThisNodeIsRefusedBeforeTheFirstWrite() {
        host.write(hour(1), "a", "x".repeat(1_001));
        host.write(hour(2), "a", "2");

        assertRefused(toHour("a", 1), "the limit of this node is 1000");
    }
}
