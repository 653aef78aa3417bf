package dev.rumor.storage.migration;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.node.TestTimeout;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.state.history.StoredHistory;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.RowStore.Table;
import dev.rumor.storage.Disk;
import dev.rumor.storage.keys.SqliteRowStore;
import dev.rumor.storage.keys.WatchedDisk;
import dev.rumor.storage.log.FaultyDisk;
import dev.rumor.storage.log.LogLines;
import dev.rumor.storage.log.SampleData;
import dev.rumor.storage.log.StoreOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.helpers.NOPLogger;

/// Migrates a directory of release 0.3 that has keys, history, notes and a rollout, and that of a lone node of release
/// 0.7, which has the old files besides its store.
class KeyMigrationTest {

    static final StoredHistory.Options HISTORY = new StoredHistory.Options(10, 1 << 20, 1 << 20);

    @TempDir
    static Path temporary;

    private static Path sample;
    private static Map<String, String> expected;
    private static Path lone;
    private static Map<String, String> expectedOfLone;
    private static int copies;

    private Path directory;

    @BeforeAll
    static void unpack() throws Exception {
        sample = SampleData.unpack("format-3", temporary).resolve("n1");
        expected = rows(upgrade(copy(sample)));
        assertThat(expected.keySet()).hasSizeGreaterThan(150).contains("NOTES final");
        lone = SampleData.unpack("lone-0.7", temporary).resolve("stopped/n1");
        expectedOfLone = rows(copy(lone));
        assertThat(expectedOfLone.keySet()).anyMatch(key -> key.startsWith("HISTORY early/"));
    }

    @BeforeEach
    void copySample() throws IOException {
        directory = copy(sample);
    }

    private static Path copy(Path from) throws IOException {
        return WatchedDisk.copy(from, temporary.resolve("copy-" + copies++));
    }

    static StoreOptions options(Disk disk) {
        return new StoreOptions("test", disk, () -> {}, 1 << 20, () -> 0, () -> 1, TestTimeout.LIMIT);
    }

    static void upgrade(Path path, Disk disk) throws IOException {
        DirectoryMigration.run(path, options(disk), HISTORY, false);
    }

    static Path upgrade(Path path) throws IOException {
        upgrade(path, new WatchedDisk(path, any -> {}));
        return path;
    }

    /// The summary of the history begins with the time of its last gap.
    static Map<String, String> rows(Path path) {
        Map<String, String> all = new TreeMap<>();
        try (RowStore rows = new SqliteRowStore(path)) {
            for (Table table : Table.values()) {
                rows.scan(
                        table,
                        "",
                        (key, row) -> all.put(table + " " + key, HexFormat.of().formatHex(row)) == null);
            }
        }
        all.remove("NOTES downgrade");
        return all;
    }

    private void assertOnlyAGap() {
        Map<String, String> rows = rows(directory);
        assertThat(rows.get("HISTORY ").substring(0, 16))
                .isNotEqualTo(expected.get("HISTORY ").substring(0, 16));
        expected.forEach((key, row) ->
                assertThat(key.startsWith("HISTORY") ? row : rows.get(key)).isEqualTo(row));
    }

    private StoredMap.Loaded load() {
        try (RowStore rows = new SqliteRowStore(directory)) {
            return new StoredKeys(rows, true, HISTORY, any -> {})
                    .load(_ -> Long.MAX_VALUE)
                    .map();
        }
    }

    private void flip(String name, int position) throws IOException {
        byte[] bytes = Files.readAllBytes(directory.resolve(name));
        bytes[position] ^= 1;
        Files.write(directory.resolve(name), bytes);
    }

    // --- results

    @Test
    void theUpgradeDeletesTheOldFilesAndSavesTheLowestClusterVersion() throws IOException {
        upgrade(directory);

        assertThat(Disk.of(directory).fileNames()).noneMatch(name -> name.matches("(state|notes|history|rollouts).*"));
        assertThat(directory.resolve("node")).content().contains("format=7\n", "cluster-version=0.7\n");
        assertThat(load().isComplete()).isTrue();
    }

    @Test
    void theFilesOfADowngradeAloneHaveAllKeysAndNotes() throws IOException {
        directory = copy(lone);
        Files.delete(directory.resolve(SqliteRowStore.NAME));
        Map<String, String> rows = rows(upgrade(directory));

        assertThat(load().isComplete()).isTrue();
        assertThat(rows.get("HISTORY ")).as("a gap").isNotEqualTo(expectedOfLone.get("HISTORY "));
        assertThat(expectedOfLone.keySet())
                .filteredOn(key -> key.matches("ENTRIES.*|ORIGINS .+|NOTES cluster"))
                .hasSizeGreaterThan(10)
                .allSatisfy(key -> assertThat(rows.get(key)).as(key).isEqualTo(expectedOfLone.get(key)));
    }

    @Test
    void anUnchangedDirectoryNeedsNoImportAndHasNoGap() throws IOException {
        directory = copy(lone);
        try (LogLines log = new LogLines()) {
            assertThat(rows(upgrade(directory))).isEqualTo(expectedOfLone);
            assertThat(log.all()).singleElement().asString().contains("releases before 0.7 cannot open it");
        }
    }

    @Test
    void aMigratedDirectoryIsNotChangedAgain() throws IOException {
        List<String> operations = new ArrayList<>();
        upgrade(upgrade(directory), new WatchedDisk(directory, operations::add));

        assertThat(operations).isEmpty();
    }

    @Test
    void writesOfAReleaseWithoutHistoryAreAGap() throws IOException {
        directory = copy(lone);
        StateMap written = OldStateFile.write(directory, 3, 1);
        Map<String, String> rows = rows(upgrade(directory));

        assertThat(new StateMap(load().map()).entries().hash())
                .isEqualTo(written.entries().hash());
        assertThat(rows.get("HISTORY ")).isNotEqualTo(expectedOfLone.get("HISTORY "));
        assertThat(rows.keySet())
                .containsAll(expectedOfLone.keySet().stream()
                        .filter(key -> key.startsWith("HISTORY"))
                        .toList());
    }

    /// The store has the first file of the sample before the downgrade, and release 0.3 writes the second one.
    @Test
    void theHistoryOfRelease03ContinuesThatOfTheStore() throws IOException {
        HistoryFiles.Manifest whole = HistoryFiles.decodeManifest(
                new NoteFiles(Disk.of(directory)).read("history").orElseThrow());
        long checkpoint = whole.checkpoints().getLast();
        writeManifest(whole.horizon(), checkpoint, 1);
        new KeyMigration(directory, Disk.of(directory), NOPLogger.NOP_LOGGER).run(HISTORY, false);
        assertThat(rows(directory)).isNotEqualTo(expected);
        long downgraded = System.currentTimeMillis();
        try (RowStore rows = new SqliteRowStore(directory)) {
            long fingerprintOfAnotherFile = 1;
            rows.put(Table.NOTES, "downgrade", numbers(downgraded, checkpoint, fingerprintOfAnotherFile));
            rows.commit();
        }
        writeManifest(downgraded, checkpoint, 2);

        assertThat(rows(upgrade(directory))).isEqualTo(expected);
    }

    private void writeManifest(long horizon, long checkpoint, int file) throws IOException {
        Files.write(directory.resolve("history"), NoteFiles.withChecksum(numbers(1, horizon, 1, checkpoint, file, 0)));
    }

    private static byte[] numbers(long... numbers) {
        ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
        bytes.asLongBuffer().put(numbers);
        return bytes.array();
    }

    /// Release 0.7 was killed while it wrote the old files.
    @Test
    void theOldFilesOfAnUnfinishedDowngradeAreIgnored() throws IOException {
        directory = copy(lone);
        Path node = directory.resolve("node");
        Files.writeString(node, Files.readString(node).replace("format=1", "format=4"));
        Files.write(directory.resolve("state"), new byte[3]);

        assertThat(rows(upgrade(directory))).isEqualTo(expectedOfLone);
        assertThat(directory.resolve("state")).doesNotExist();
    }

    // --- crashes and failures

    @Test
    void theUpgradeCanStopAtEachOperation() throws Exception {
        stopAtEachOperation(expected);
    }

    @Test
    void theUpgradeAfterADowngradeCanStopAtEachOperation() throws Exception {
        directory = copy(lone);
        stopAtEachOperation(expectedOfLone);
    }

    private void stopAtEachOperation(Map<String, String> rows) throws Exception {
        List<Path> stopped = new ArrayList<>();
        Path killed = copy(directory);
        upgrade(killed, new WatchedDisk(killed, any -> stopped.add(copy(killed))));
        int operations = stopped.size();
        assertThat(operations).isGreaterThanOrEqualTo(5);
        for (int k = 0; k < operations; k++) {
            Path failed = copy(directory);
            int[] left = {k};
            Disk failing = new WatchedDisk(failed, operation -> {
                if (left[0]-- == 0) {
                    throw new IOException("No space left on device");
                }
            });
            assertThatThrownBy(() -> upgrade(failed, failing))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("space");
            stopped.add(failed);
        }
        for (Path each : stopped) {
            assertEarlierReleaseRefusesOrHasItsFiles(each);
            assertThat(rows(upgrade(each))).as("stop %d", stopped.indexOf(each)).isEqualTo(rows);
        }
    }

    private void assertEarlierReleaseRefusesOrHasItsFiles(Path stopped) throws IOException {
        if (!Files.readString(stopped.resolve("node")).contains("format=7")) {
            assertThat(Disk.of(directory).fileNames())
                    .filteredOn(name -> !name.startsWith(SqliteRowStore.NAME))
                    .allSatisfy(
                            name -> assertThat(stopped.resolve(name)).hasSameBinaryContentAs(directory.resolve(name)));
        }
    }

    @Test
    void anUpgradeWithoutSpaceKeepsTheOldFiles() throws IOException {
        OldStateFile.write(directory, 40, 100_000);
        WatchedDisk disk = new WatchedDisk(directory, any -> {});
        disk.setFreeSpace(3 << 20);
        assertThatThrownBy(() -> upgrade(directory, disk))
                .hasMessageContainingAll("old files are unchanged", "free some space");
        assertThat(directory.resolve("node")).hasSameBinaryContentAs(sample.resolve("node"));

        upgrade(directory);
        assertThat(load().map().entries().size()).isEqualTo(40);
    }

    // --- damage

    @Test
    void aDamagedStateFileLosesOnlyTheKeysAfterTheDamage() throws IOException {
        OldStateFile.write(directory, 10, 100_000);
        flip("state", 900_000);
        upgrade(directory);

        assertThat(load().isComplete()).isFalse();
        assertThat(load().map().entries().size()).isEqualTo(8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"history", "history-1", "history-2"})
    void aDamagedFileOfTheHistoryIsOnlyAGap(String name) throws IOException {
        int size = (int) Files.size(sample.resolve(name));
        for (int position = 0; position < size; position += size / 5) {
            for (boolean cuts : List.of(false, true)) {
                directory = copy(sample);
                flip(name, position);
                if (cuts) {
                    Files.write(
                            directory.resolve(name), Arrays.copyOf(Files.readAllBytes(sample.resolve(name)), position));
                }
                upgrade(directory);
                assertOnlyAGap();
            }
        }
    }

    @Test
    void afterADowngradeTheStoreRepairsTheStateFile() throws IOException {
        directory = copy(lone);
        flip("state", 100);

        assertThat(rows(upgrade(directory))).isEqualTo(expectedOfLone);
    }

    @Test
    void afterADowngradeTheStateFileRepairsTheStore() throws IOException {
        directory = copy(lone);
        Path file = directory.resolve(SqliteRowStore.NAME);
        Files.writeString(file, Files.readString(file, ISO_8859_1).replace("early/", "Early/"), ISO_8859_1);
        upgrade(directory);

        assertThat(load().isComplete()).isTrue();
        assertThat(rows(directory).get("ENTRIES ")).isEqualTo(expectedOfLone.get("ENTRIES "));
    }

    @Test
    void aStateFileThatIsMissingAfterADowngradeIsNoEmptyMap() throws IOException {
        directory = copy(lone);
        Files.delete(directory.resolve("state"));
        upgrade(directory);

        assertThat(load().isComplete()).isFalse();
    }

    // --- notes

    @Test
    void aMissingFileOfRolloutsIsNoDamage() throws IOException {
        assertThat(new NoteFiles(new FaultyDisk()).readNotes(false).rollouts()).isEmpty();
    }

    @Test
    void cutNotesNeverReadAsAnEarlierState() throws IOException {
        FaultyDisk disk = new FaultyDisk();
        for (String name : List.of("notes", "rollouts")) {
            disk.replace(name, Files.readAllBytes(sample.resolve(name)));
        }
        NoteFiles notes = new NoteFiles(disk);
        Commit.Notes whole = notes.readNotes(false);
        assertThat(whole.cluster()).isNotEqualTo(ClusterNotes.NEW.encode());
        assertThat(whole.rollouts()).isNotEqualTo(StoredKeys.damaged());
        byte[] rollouts = disk.bytes("rollouts");
        for (int length = 0; length < rollouts.length; length++) {
            disk.replace("rollouts", Arrays.copyOf(rollouts, length));
            assertThat(notes.readNotes(false).rollouts())
                    .isEqualTo(length < rollouts.length - 1 ? StoredKeys.damaged() : whole.rollouts());
        }
        byte[] cluster = disk.bytes("notes");
        for (int length = 0; length < cluster.length; length++) {
            disk.replace("notes", Arrays.copyOf(cluster, length));
            assertThat(notes.readNotes(false).cluster()).isEqualTo(ClusterNotes.NEW.encode());
        }
    }
}
