package dev.rumor.keys.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.Revert;
import dev.rumor.state.deletions.Bucket;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.map.StateMap;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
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

    /// Other deletions of the same time fill the bucket of the key.
    private void deleteAndForget() throws InvalidStateException {
        deleteWithoutTombstone();
        StateMap map = host.map();
        int index = map.deletions().buckets().firstKey();
        for (long k = 0; map.deletions().find("k") != null; k++) {
            Encoder other = new Encoder()
                    .fixed(Long.MIN_VALUE + ((long) index << 48) + k)
                    .fixed(map.removedTimestamp())
                    .bytes(new byte[1]);
            map.mergeDeletions(Map.of(index, Bucket.decode(index, other.toBytes())), List.of(), map.progress());
        }
        host.save();
    }

    private List<String> values() {
        return host.page("k").entries().stream()
                .map(each -> each.value().text().orElse("-")
                        + (each.isLost() ? " lost" : "")
                        + (each.value().attributes().isLate() ? " late" : ""))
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
    void aRestoredValueIsListedAlthoughTheKeyHasTenNewerChanges() throws InvalidStateException {
        IntStream.range(60, 80).forEach(k -> host.write(k, "k", "v" + k));
        deleteAndForget();
        host.createLate(50, "k", "stale");

        assertThat(values()).startsWith("stale late");
        host.restart(10);
        assertThat(values()).startsWith("stale late");
    }

    @Test
    void anOlderTombstoneInTheMapDoesNotChangeTheOrder() throws InvalidStateException {
        host.write(1, "k", "first");
        KeyEntry first = host.map().find("k");
        host.write(2, "k", "second");
        deleteAndForget();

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
    void aRevertToATimeDoesNotBlameTheClocks() throws InvalidStateException {
        host.write(900_000, "k", "newer");
        deleteAndForget();
        host.createLate(50, "k", "stale");

        assertThatThrownBy(() -> host.after(Revert.ofKey("k", Instant.ofEpochMilli(60))))
                .hasMessageContaining("a late write may have restored");
    }
}
