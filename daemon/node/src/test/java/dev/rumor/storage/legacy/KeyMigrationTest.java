package dev.rumor.storage.legacy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.apply.Commit;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.cluster.ClusterNotes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Format;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.history.StoredHistory;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.StoredMap;
import dev.rumor.state.map.UnsavedKeys;
import dev.rumor.state.store.MemoryRowStore;
import dev.rumor.state.store.RowStore;
import dev.rumor.state.store.RowStore.Table;
import dev.rumor.storage.DirectoryFormat;
import dev.rumor.storage.Disk;
import dev.rumor.storage.keys.SqliteRowStore;
import dev.rumor.storage.keys.WatchedDisk;
import dev.rumor.storage.log.FaultyDisk;
import dev.rumor.storage.log.LogLines;
import dev.rumor.storage.log.SampleData;
import java.io.IOException;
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
import org.slf4j.LoggerFactory;

/// Migrates a directory of release 0.3 that has keys, history, notes and a rollout.
class KeyMigrationTest {

    static final StoredHistory.Options HISTORY = new StoredHistory.Options(10, 1 << 20, 1 << 20);

    private interface Step {
        void run(Path directory, Disk disk) throws IOException;
    }

    @TempDir
    static Path temporary;

    private static Path sample;
    private static Map<String, String> expected;
    private static int copies;

    private Path directory;

    @BeforeAll
    static void unpack() throws Exception {
        sample = SampleData.unpack("format-3", temporary).resolve("n1");
        expected = rows(upgrade(copy(sample)));
        assertThat(expected.keySet()).hasSizeGreaterThan(150).contains("NOTES final");
    }

    @BeforeEach
    void copySample() throws IOException {
        directory = copy(sample);
    }

    private static Path copy(Path from) throws IOException {
        return WatchedDisk.copy(from, temporary.resolve("copy-" + copies++));
    }

    private static KeyMigration migration(Path path, Disk disk) {
        return new KeyMigration(path, disk, LoggerFactory.getLogger("rumor.test"));
    }

    private static void upgrade(Path path, Disk disk) throws IOException {
        migration(path, disk).upgrade(HISTORY, false);
    }

    static Path upgrade(Path path) throws IOException {
        upgrade(path, new WatchedDisk(path, any -> {}));
        return path;
    }

    static ClusterVersion downgrade(Path path) throws IOException {
        return migration(path, new WatchedDisk(path, any -> {})).downgrade();
    }

    /// The summary of the history begins with the time of its last gap.
    private static Map<String, String> rows(Path path) {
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

    /// Replaces the file `state`, as an earlier release does after it has written these keys.
    static StateMap writeState(Path path, int keys, int valueBytes) throws IOException {
        StateMap map = new StateMap();
        for (int k = 1; k <= keys; k++) {
            Change change = new Change("k" + k, new byte[valueBytes], Lifetime.PERMANENT, new Writes(0, List.of()));
            map.apply(new StateRecordId(new Origin("n1", 1), k), k, new StateRecord(k, List.of(change)));
        }
        StoredMap rows = new StoredMap(new MemoryRowStore());
        rows.write(map.snapshot(), UnsavedKeys.all(), map.progress());
        Files.deleteIfExists(path.resolve(StateFile.NAME));
        try (Disk.File file = Disk.of(path).create(StateFile.NAME)) {
            new StateFile(file).write(rows, Format.TAGGED);
        }
        return map;
    }

    // --- results

    @Test
    void theUpgradeDeletesTheOldFilesAndKeepsTheClusterVersion() throws IOException {
        upgrade(directory);

        assertThat(Disk.of(directory).fileNames()).noneMatch(name -> name.matches("(state|notes|history|rollouts).*"));
        assertThat(directory.resolve("node")).content().contains("format=4\n", "cluster-version=0.3\n");
        assertThat(load().isComplete()).isTrue();
    }

    @Test
    void theFilesOfADowngradeHaveAllKeysAndNotes() throws IOException {
        assertThat(downgrade(upgrade(directory))).isEqualTo(ClusterVersion.V0_3);
        assertThat(directory.resolve("node")).content().contains("format=3\n");
        for (String name : List.of("notes", "rollouts", "rollouts.complete")) {
            assertThat(directory.resolve(name)).hasSameBinaryContentAs(sample.resolve(name));
        }

        Files.delete(directory.resolve(SqliteRowStore.NAME));
        upgrade(directory);
        assertOnlyAGap();
    }

    @Test
    void anUnchangedDirectoryNeedsNoImportAndHasNoGap() throws IOException {
        upgrade(directory);
        try (LogLines log = new LogLines()) {
            for (int k = 0; k < 2; k++) {
                downgrade(directory);
                assertThat(rows(upgrade(directory))).isEqualTo(expected);
            }
            assertThat(log.all()).isEmpty();
        }
    }

    @Test
    void writesOfAReleaseWithoutHistoryAreAGap() throws IOException {
        downgrade(upgrade(directory));
        StateMap written = writeState(directory, 3, 1);
        Map<String, String> rows = rows(upgrade(directory));

        assertThat(new StateMap(load().map()).entries().hash())
                .isEqualTo(written.entries().hash());
        assertThat(rows.get("HISTORY ")).isNotEqualTo(expected.get("HISTORY "));
        assertThat(rows.keySet())
                .containsAll(expected.keySet().stream()
                        .filter(key -> key.startsWith("HISTORY"))
                        .toList());
    }

    /// The store has the first file of the sample before the downgrade, and release 0.3 writes the second one.
    @Test
    void theHistoryOfRelease03ContinuesThatOfTheStore() throws IOException {
        Disk disk = Disk.of(directory);
        HistoryFiles.Manifest whole =
                HistoryFiles.decodeManifest(new NoteFiles(disk).read("history").orElseThrow());
        writeManifest(whole.horizon(), whole.checkpoints().getLast(), 1);
        downgrade(upgrade(directory));
        long downgraded = HistoryFiles.decodeManifest(
                        new NoteFiles(disk).read("history").orElseThrow())
                .horizon();
        Files.copy(sample.resolve("history-2"), directory.resolve("history-2"));
        writeManifest(downgraded, whole.checkpoints().getLast(), 2);

        assertThat(rows(upgrade(directory))).isEqualTo(expected);
    }

    private void writeManifest(long horizon, long checkpoint, int file) throws IOException {
        byte[] manifest = Arrays.copyOf(HistoryFiles.encodeManifest(horizon, checkpoint), 6 * Long.BYTES);
        manifest[5 * Long.BYTES - 1] = (byte) file;
        Files.write(directory.resolve("history"), NoteFiles.withChecksum(manifest));
    }

    @Test
    void aClusterOfRelease04HasNoDowngrade() throws IOException {
        DirectoryFormat format = new DirectoryFormat(Disk.of(upgrade(directory)));
        format.load(ClusterVersion.V0_4);

        assertThat(downgrade(directory)).isEqualTo(ClusterVersion.V0_4);
        assertThat(directory.resolve("state")).doesNotExist();
        assertThat(directory.resolve("node")).content().contains("format=4\n");
    }

    // --- crashes and failures

    @Test
    void theUpgradeCanStopAtEachOperation() throws Exception {
        stopAtEachOperation(KeyMigrationTest::upgrade);
    }

    @Test
    void theDowngradeCanStopAtEachOperation() throws Exception {
        upgrade(directory);
        stopAtEachOperation((path, disk) -> migration(path, disk).downgrade());
    }

    @Test
    void theUpgradeAfterADowngradeCanStopAtEachOperation() throws Exception {
        downgrade(upgrade(directory));
        stopAtEachOperation(KeyMigrationTest::upgrade);
    }

    private void stopAtEachOperation(Step step) throws Exception {
        List<Path> stopped = new ArrayList<>();
        Path killed = copy(directory);
        step.run(killed, new WatchedDisk(killed, any -> stopped.add(copy(killed))));
        int operations = stopped.size();
        assertThat(operations).isGreaterThan(5);
        for (int k = 0; k < operations; k++) {
            Path failed = copy(directory);
            int[] left = {k};
            Disk failing = new WatchedDisk(failed, operation -> {
                if (left[0]-- == 0) {
                    throw new IOException("No space left on device");
                }
            });
            assertThatThrownBy(() -> step.run(failed, failing))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("space");
            stopped.add(failed);
        }
        for (Path each : stopped) {
            assertEarlierReleaseRefusesOrHasAllKeys(each);
            assertThat(rows(upgrade(each))).as("stop %d", stopped.indexOf(each)).isEqualTo(expected);
        }
    }

    private static void assertEarlierReleaseRefusesOrHasAllKeys(Path path) throws IOException, InvalidStateException {
        if (!Files.readString(path.resolve("node")).contains("format=4")) {
            try (Disk.File file = Disk.of(path).open(StateFile.NAME)) {
                List<String> keys = new ArrayList<>(List.of("ENTRIES "));
                new StateFile(file).read(entry -> keys.add("ENTRIES " + entry.key()));
                assertThat(keys)
                        .isEqualTo(expected.keySet().stream()
                                .filter(key -> key.startsWith("ENTRIES"))
                                .toList());
            }
            assertThat(path.resolve("notes")).hasSameBinaryContentAs(sample.resolve("notes"));
            assertThat(path.resolve("rollouts")).hasSameBinaryContentAs(sample.resolve("rollouts"));
        }
    }

    @Test
    void anUpgradeWithoutSpaceKeepsTheOldFiles() throws IOException {
        writeState(directory, 40, 100_000);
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
    void aDamagedStateFileLosesKeysAndPreventsADowngrade() throws IOException {
        writeState(directory, 10, 100_000);
        flip("state", 900_000);
        upgrade(directory);

        assertThat(load().isComplete()).isFalse();
        assertThat(load().map().entries().size()).isEqualTo(6);
        assertThatThrownBy(() -> downgrade(directory)).hasMessageContaining("the store has lost keys");
        assertThat(directory.resolve("node")).content().contains("format=4\n");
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
        downgrade(upgrade(directory));
        flip("state", 100);

        assertThat(rows(upgrade(directory))).isEqualTo(expected);
    }

    @Test
    void afterADowngradeTheStateFileRepairsTheStore() throws IOException {
        downgrade(upgrade(directory));
        Path file = directory.resolve(SqliteRowStore.NAME);
        Files.writeString(file, Files.readString(file, ISO_8859_1).replace("early/", "Early/"), ISO_8859_1);
        upgrade(directory);

        assertThat(load().isComplete()).isTrue();
        assertThat(rows(directory).get("ENTRIES ")).isEqualTo(expected.get("ENTRIES "));
    }

    @Test
    void aStateFileThatIsMissingAfterADowngradeIsNoEmptyMap() throws IOException {
        downgrade(upgrade(directory));
        Files.delete(directory.resolve("state"));
        upgrade(directory);

        assertThat(load().isComplete()).isFalse();
    }

    // --- notes

    @Test
    void aMemberWithoutRolloutsWritesNoFileForThem() throws IOException {
        FaultyDisk disk = new FaultyDisk();
        new NoteFiles(disk).write(new Commit.Notes(ClusterNotes.NEW.encode(), new byte[0], false));

        assertThat(disk.fileNames()).containsExactly("notes");
        assertThat(new NoteFiles(disk).readNotes(false).rollouts()).isEmpty();
    }

    @Test
    void cutNotesNeverReadAsAnEarlierState() throws IOException {
        FaultyDisk disk = new FaultyDisk();
        NoteFiles notes = new NoteFiles(disk);
        notes.write(new Commit.Notes(
                ClusterNotes.NONE.with(ClusterNotes.Synchronised.YES).encode(), new byte[] {1}, false));
        byte[] rollouts = disk.bytes("rollouts");
        for (int length = 0; length < rollouts.length; length++) {
            disk.replace("rollouts", Arrays.copyOf(rollouts, length));
            assertThat(notes.readNotes(false).rollouts()).containsExactly(length < rollouts.length - 1 ? -1 : 1);
        }
        byte[] cluster = disk.bytes("notes");
        for (int length = 0; length < cluster.length; length++) {
            disk.replace("notes", Arrays.copyOf(cluster, length));
            assertThat(notes.readNotes(false).cluster()).isEqualTo(ClusterNotes.NEW.encode());
        }
    }
}
