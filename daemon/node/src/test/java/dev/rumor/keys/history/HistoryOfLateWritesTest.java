package dev.rumor.keys.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.Revert;
import dev.rumor.state.entry.KeyEntry;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryOfLateWritesTest {

    private HistoryHost host;

    @BeforeEach
    void start(@TempDir Path directory) {
        host = new HistoryHost(directory);
    }

    @AfterEach
    void stop() {
        host.close();
    }

    private void deleteWithoutTombstone() {
        host.write(100, "k", null);
        host.write(101, "other", "x");
        host.forgetDeletions();
        host.save();
        assertThat(host.map().find("k")).isNull();
    }

    private List<String> values() {
        return host.page("k").entries().stream()
                .map(each -> each.value().text().orElse("-")
                        + (each.isLost() ? " lost" : "")
                        + (each.attributes().isLate() ? " late" : ""))
                .toList();
    }

    @Test
    void aWriteThatLosesAgainstARememberedDeletionIsLostAndNotLate() {
        host.write(1, "k", "same");
        deleteWithoutTombstone();
        host.createLate(50, "k", "same");

        assertThat(values()).containsExactly("-", "same lost", "same");
        assertThat(host.after(Revert.ofKey("k"))).containsEntry("k", "same");
    }

    @Test
    void aRestoredValueIsListedAlthoughTheKeyHasTenNewerChanges() {
        host.map().keepNoDeletions();
        IntStream.range(60, 80).forEach(k -> host.write(k, "k", "v" + k));
        deleteWithoutTombstone();
        host.createLate(50, "k", "stale");

        assertThat(values()).startsWith("stale late");
        host.restart(10);
        assertThat(values()).startsWith("stale late");
    }

    @Test
    void anOlderTombstoneInTheMapDoesNotChangeTheOrder() {
        host.map().keepNoDeletions();
        host.write(1, "k", "first");
        KeyEntry first = host.map().find("k");
        host.write(2, "k", "second");
        deleteWithoutTombstone();

        host.map().write(List.of(first.toTombstone()));

        assertThat(values()).containsExactly("-", "second", "first");
    }

    @Test
    void aRevertSkipsARepeatThatHasLost() {
        host.write(1, "k", "first");
        KeyEntry first = host.map().find("k");
        host.write(2, "k", "good");
        host.repeat(3, first);
        host.write(4, "k", "oops");

        assertThat(host.after(Revert.ofKey("k"))).containsEntry("k", "good");
    }

    @Test
    void aDeletionRemainsTheNewestEntryAfterARepeat() {
        host.write(1, "k", "first");
        KeyEntry first = host.map().find("k");
        deleteWithoutTombstone();
        host.repeat(200, first);

        assertThat(values()).startsWith("-");
        assertThat(host.page("k").begins()).isEmpty();
    }

    @Test
    void aPurgeKeepsTheDeletion() {
        host.write(1, "k", "secret");
        deleteWithoutTombstone();
        host.purge(200, "k");
        host.restart(10);
        host.createLate(50, "k", "secret");

        assertThat(host.map().get("k")).isNull();
        assertThat(values()).containsExactly("-");
    }

    @Test
    void aRevertToATimeDoesNotBlameTheClocks() {
        host.map().keepNoDeletions();
        host.write(900_000, "k", "newer");
        deleteWithoutTombstone();
        host.createLate(50, "k", "stale");

        assertThatThrownBy(() -> host.after(Revert.ofKey("k", Instant.ofEpochMilli(60))))
                .hasMessageContaining("a late write may have restored");
    }
}
