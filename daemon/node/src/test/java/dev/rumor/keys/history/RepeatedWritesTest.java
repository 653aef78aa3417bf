package dev.rumor.keys.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.RecordId;
import dev.rumor.client.Revert;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Lifetime;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Identical writes count as one change. The tests write the key `k` once in each second.
class RepeatedWritesTest {

    private static final Revert PREVIOUS = Revert.ofKey("k");

    private final long start = System.currentTimeMillis() - 20_000_000;
    private int second;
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

    private long millis(int seconds) {
        return start + 1_000L * seconds;
    }

    private void write(int times, String value) {
        IntStream.range(0, times).forEach(k -> host.write(millis(++second), "k", value));
    }

    private void renew(int times, String value, int ttlSeconds) {
        for (int k = 0; k < times; k++) {
            host.write(millis(++second), "k", value, Lifetime.until(millis(second + ttlSeconds) - k % 7));
        }
    }

    private String after(Revert revert) {
        return host.after(revert).get("k");
    }

    private String at(int seconds) {
        return after(Revert.ofKey("k", Instant.ofEpochMilli(millis(seconds))));
    }

    private RecordId newestId() {
        return host.page("k").entries().getFirst().value().id();
    }

    @ParameterizedTest
    @CsvSource({"2, 3, 1, 99", "60, 3, 1, 99", "25, 3, 1, 1", "60, 600, 40, 13", "14, 300000, 2, 5"})
    void repeatsHideNoValueAndLeaveNoGap(int times, int bytes, int writers, int writesPerRestart) {
        write(1, "good");
        String bad = "x".repeat(bytes);
        for (int k = 1; k <= times; k++) {
            host.write(new Origin("w" + k % writers, 5), millis(++second), "k", bad, Lifetime.PERMANENT);
            if (k % writesPerRestart == 0) {
                host.restart(10);
            }
        }

        assertThat(after(PREVIOUS)).isEqualTo("good");
        assertThat(at(1)).isEqualTo("good");
        assertThat(at(3)).isEqualTo(bad);
        assertThat(host.page("k").isComplete()).isTrue();
        assertThat(host.page("k").entries()).hasSizeLessThanOrEqualTo(12).noneMatch(each -> each.isLost());
    }

    @Test
    void theLimitCountsChangesAndEachTimeKeepsItsValue() {
        IntStream.range(0, 11).forEach(k -> write(15, "v" + k));
        host.restart(10);

        IntStream.rangeClosed(16, second).forEach(k -> assertThat(at(k)).isEqualTo("v" + (k - 1) / 15));
        assertThatThrownBy(() -> at(15)).hasMessageContaining("does not reach back");
        assertThat(host.page("k").entries()).hasSizeLessThan(30);
    }

    @Test
    void theLatestWritesKeepTheirIds() {
        write(2, "a");
        Revert inner = Revert.ofKey("k", newestId());
        write(8, "a");
        write(1, "b");
        assertThat(after(inner)).isEqualTo("a");

        write(1, "b");
        assertThatThrownBy(() -> after(inner)).hasMessageContaining("pass a time to --to");
    }

    @Test
    void repeatedDeletionsKeepTheValue() {
        write(1, "good");
        write(30, null);
        assertThat(after(PREVIOUS)).isEqualTo("good");
    }

    @Test
    void aKeyThatWasDeletedAndWrittenAgainNeedsAnId() {
        write(1, "older");
        RecordId older = newestId();
        write(1, "good");
        write(1, null);
        write(2, "good");
        assertThatThrownBy(() -> after(PREVIOUS)).hasMessageContainingAll("before its deletion", "--to " + older);
    }

    @Test
    void omittedRenewalsKeepAValueAliveButHideNoExpiry() {
        write(1, "good");
        renew(30, "up", 3);
        assertThat(at(12)).isEqualTo("up");
        assertThat(after(PREVIOUS)).isEqualTo("good");

        second = 100;
        renew(30, "up", 3);
        assertThatThrownBy(() -> at(70)).hasMessageContaining("does not reach back");
        assertThat(at(110)).isEqualTo("up");
        assertThat(at(1)).isEqualTo("good");
    }

    @Test
    void anotherLifetimeIsAChange() {
        write(1, "older");
        renew(1, "same", 3_600);
        renew(2, "same", 60);
        assertThat(after(PREVIOUS)).isEqualTo("same");
    }

    @Test
    void repeatsDoNotCloseAGap() {
        write(1, "good");
        RecordId good = newestId();
        write(3, "bad");
        host.copy(true, () -> {
            write(1, "missed");
            write(1, "bad");
        });
        write(30, "bad");
        host.restart(10);

        assertThatThrownBy(() -> at(5)).hasMessageContaining("does not reach back");
        assertThatThrownBy(() -> after(PREVIOUS)).hasMessageContaining("--to " + good);
        assertThat(at(10)).isEqualTo("bad");
    }

    @Test
    void aLateWriteBetweenOmittedOnesIsAGapOnlyIfItDiffers() {
        write(1, "good");
        write(30, "bad");
        host.save();
        host.createLate(millis(5) + 1, "k", "bad");
        assertThat(after(PREVIOUS)).isEqualTo("good");

        host.createLate(millis(8) + 1, "k", "lost");
        write(30, "bad");
        assertThat(at(7)).isEqualTo("bad");
        assertThatThrownBy(() -> at(12)).hasMessageContaining("does not reach back");
    }

    @Test
    void aPurgeAlsoRemovesRepeats() {
        write(30, "secret");
        write(3, "new");
        host.purge(millis(++second), "k");
        host.restart(10);
        assertThat(host.page("k").entries()).hasSize(1);
    }
}
