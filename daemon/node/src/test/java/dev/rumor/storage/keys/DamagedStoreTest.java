package dev.rumor.storage.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.KeyValue;
import dev.rumor.keys.history.HistoryHost;
import dev.rumor.storage.Disk;
import dev.rumor.storage.log.FaultyDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Damages a real database. `-Ddamage.flips=N` flips more bits.
class DamagedStoreTest {

    private static final int FLIPS = Integer.getInteger("damage.flips", 60);

    private final Map<String, List<KeyValue>> histories = new TreeMap<>();
    private long millis = System.currentTimeMillis() - 1_000_000;
    private List<String> entries;
    private byte[] intact;

    @TempDir
    Path directory;

    /// Only the history knows the deleted keys. The names are long, so that each index has several pages.
    @BeforeEach
    void create() throws IOException {
        try (HistoryHost host = new HistoryHost(directory)) {
            for (int k = 0; k < 40; k++) {
                String key = k + "/" + "-".repeat(150);
                host.write(millis++, key, "old value " + k + ".");
                host.write(millis++, key, "large ".repeat(k % 10 == 0 ? 1_000 : 1));
                host.write(millis++, key, k % 4 == 0 ? null : "current value " + k + ".");
                histories.put(key, List.of());
            }
            host.write(millis++, "later", "write");
            host.forgetDeletions();
            host.save();
            histories.replaceAll((key, none) -> values(host.page(key)));
            entries = entries(host);
        }
        assertThat(histories.values()).allMatch(each -> each.size() == 3);
        intact = Files.readAllBytes(file());
    }

    private Path file() {
        return directory.resolve(SqliteRowStore.NAME);
    }

    private static List<KeyValue> values(HistoryPage page) {
        return page.entries().stream().map(HistoryEntry::value).toList();
    }

    private static List<String> entries(HistoryHost host) {
        return host.map().entries().stream("")
                .map(each -> each.key() + each.version() + Arrays.toString(each.value()))
                .toList();
    }

    private void replaceFile(byte[] bytes) throws IOException {
        for (String name : Disk.of(directory).fileNames()) {
            Files.delete(directory.resolve(name));
        }
        Files.write(file(), bytes);
    }

    private byte[] flipped(int position, int bit) {
        byte[] damaged = intact.clone();
        damaged[position] ^= (byte) (1 << bit);
        return damaged;
    }

    private byte[] flipped(String text) {
        return flipped(FaultyDisk.indexOf(intact, text.getBytes(UTF_8)), 0);
    }

    private void assertNothingIsWrong(byte[] damaged, String damage) throws IOException {
        replaceFile(damaged);
        try (HistoryHost host = new HistoryHost(directory)) {
            if (!host.isComplete()) { // such a node answers no read
                assertThat(entries(host)).isSubsetOf(entries);
                assertThat(host.map().versionVector()).isEmpty();
                return;
            }
            assertThat(entries(host)).isEqualTo(entries);
            histories.forEach((key, all) -> {
                HistoryPage page = host.page(key);
                assertThat(values(page)).isSubsetOf(all);
                assertThat(page.isComplete() && !values(page).equals(all))
                        .as("a silent gap")
                        .isFalse();
            });
        } catch (RuntimeException | AssertionError e) {
            throw new AssertionError(damage + ": " + e.getMessage(), e);
        }
    }

    @Test
    void aFlippedBitNeverGivesAWrongValueOrASilentGap() throws IOException {
        Random random = new Random(51);
        for (int k = 0; k < FLIPS; k++) {
            // The beginning of a page has its structure, and no checksum covers that.
            int page = random.nextInt(intact.length / Disk.PAGE_BYTES);
            int position = page * Disk.PAGE_BYTES + random.nextInt(k % 2 == 0 ? Disk.PAGE_BYTES : page == 0 ? 120 : 16);
            int bit = random.nextInt(8);
            assertNothingIsWrong(flipped(position, bit), "bit " + bit + " of byte " + position);
        }
    }

    @Test
    void aPageThatHidesRowsCausesNoSilentLoss() throws IOException {
        for (int count = Disk.PAGE_BYTES + 4; count < intact.length; count += Disk.PAGE_BYTES) {
            if (intact[count - 4] == 10 && intact[count] > 1) { // a leaf of an index
                byte[] damaged = intact.clone();
                damaged[count] /= 2;
                assertNothingIsWrong(damaged, "byte " + count);
            }
        }
    }

    @Test
    void aCutFileNeverGivesAWrongValueOrASilentGap() throws IOException {
        for (int length :
                List.of(0, 1, 99, Disk.PAGE_BYTES, intact.length / 2, intact.length - 4_096, intact.length - 1)) {
            assertNothingIsWrong(Arrays.copyOf(intact, length), "length " + length);
        }
    }

    @Test
    void aCutFileKeepsTheKeysThatPrecedeTheCut() throws IOException {
        replaceFile(Arrays.copyOf(intact, intact.length - Disk.PAGE_BYTES));
        try (HistoryHost host = new HistoryHost(directory)) {
            assertThat(entries(host)).hasSizeGreaterThan(entries.size() / 2);
        }
    }

    @Test
    void aDamagedEntryCostsOnlyItsKeyAndTheOriginalFileRemains() throws IOException {
        byte[] damaged = flipped("current value 7.");
        replaceFile(damaged);
        for (int start = 0; start < 2; start++) {
            try (HistoryHost host = new HistoryHost(directory)) {
                assertThat(host.isComplete()).isFalse();
                assertThat(entries(host)).hasSize(entries.size() - 1);
            }
            assertThat(directory.resolve("keys.db.damaged")).hasBinaryContent(damaged);
        }
    }

    @Test
    void aQueryRepairsADamagedRowOfTheHistory() throws IOException {
        replaceFile(flipped("old value 7."));
        try (HistoryHost host = new HistoryHost(directory)) {
            assertThat(host.warnings()).isEmpty();
            assertThat(host.page("7/" + "-".repeat(150)).entries())
                    .singleElement()
                    .matches(HistoryEntry::followsGap);
            assertThat(host.page("9/" + "-".repeat(150)).entries()).hasSize(3);
            assertRepaired(host);
        }
    }

    @Test
    void aCommitRepairsADamagedRowOfTheHistory() throws IOException {
        replaceFile(flipped("old value 7."));
        try (HistoryHost host = new HistoryHost(directory)) {
            host.write(millis, "7/" + "-".repeat(150), "new");
            assertRepaired(host);
            assertThat(host.page("7/" + "-".repeat(150)).entries())
                    .map(HistoryEntry::followsGap)
                    .containsExactly(false, true);
        }
    }

    /// The erasure follows the commit, and the log is trimmed after both.
    @Test
    void anErasureThatMeetsADamagedPageRestoresItsEntries() throws IOException {
        try (HistoryHost host = new HistoryHost(directory)) {
            host.dropCache();
            int position = FaultyDisk.indexOf(intact, "current value 25.".getBytes(UTF_8));
            replaceFile(flipped(position - position % Disk.PAGE_BYTES, 6));
            host.purge(millis, "later");
            assertRepaired(host);
        }
    }

    private static void assertRepaired(HistoryHost host) {
        List<String> expected = entries(host);
        assertThat(host.save().problem()).isEmpty();
        host.crash(10);
        assertThat(host.isComplete()).isTrue();
        assertThat(entries(host)).isEqualTo(expected);
        assertThat(host.warnings()).singleElement().asString().startsWith("the store of the keys is damaged");
    }
}
