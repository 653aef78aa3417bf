package dev.rumor.storage.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.storage.Disk;
import dev.rumor.storage.log.FaultyDisk;
import dev.rumor.storage.log.LogLines;
import dev.rumor.storage.log.LogRange;
import dev.rumor.storage.log.SampleData;
import dev.rumor.storage.log.Segment;
import dev.rumor.storage.log.StoreOptions;
import dev.rumor.storage.log.TestStore;
import dev.rumor.wire.records.RecordCodec;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Migrates directories that release 0.1 has written, on a disk that fails.
class Format1MigrationTest {
    private static final String FIRST_SEGMENT = Segment.fileName(1);
    private static final Set<String> CHANGES = Set.of("create", "write", "truncate", "rename", "delete", "sync");

    @TempDir
    private static Path samples;

    @BeforeAll
    static void unpack() throws Exception {
        SampleData.unpack("format-1", samples);
        SampleData.unpack("format-1-uneven", samples);
    }

    private static FaultyDisk disk(String directory) throws IOException {
        FaultyDisk disk = new FaultyDisk();
        try (Stream<Path> files = Files.list(samples.resolve(directory))) {
            for (Path file : files.toList()) {
                disk.replace(file.getFileName().toString(), Files.readAllBytes(file));
            }
        }
        return disk;
    }

    private static void migrate(Disk disk, long segmentBytes) throws IOException {
        migrate(disk, segmentBytes, Long.MAX_VALUE, () -> 0);
    }

    private static void migrate(Disk disk, long segmentBytes, long heapBytes, LongSupplier clock) throws IOException {
        StoreOptions options =
                new StoreOptions("test", disk, () -> {}, segmentBytes, clock, new Random(1)::nextLong, Duration.ZERO);
        Format1Migration.runIfNeeded(options, heapBytes);
    }

    /// Opens the store, and returns a description of each readable record by its id.
    private static Map<String, String> records(Disk disk) throws IOException {
        Map<String, String> records = new TreeMap<>();
        try (TestStore store = TestStore.open(disk)) {
            for (LogRange log : LogRange.allOf(store.durableStore)) {
                long next = store.durableStore.nextReadable(log.origin(), 0, log.last());
                while (next <= log.last()) {
                    List<Run> runs = store.read(log.origin(), next - 1, log.last());
                    runs.forEach(run -> records.put(log.origin().recordId(run.first()), describe(run)));
                    next = store.durableStore.nextReadable(
                            log.origin(), runs.getLast().end().number(), log.last());
                }
            }
        }
        try (Disk.File state = disk.open(StateFile.NAME)) {
            assertThatNoException().isThrownBy(() -> new StateFile(state).read(entry -> {}));
        }
        assertThat(disk.fileNames()).noneMatch(name -> name.startsWith("migration"));
        return records;
    }

    private static String describe(Run run) {
        String topic = RecordCodec.readableRecords(run).getFirst().topic();
        return run.previous() + " " + run.end() + " " + run.clock() + " " + topic + " " + Arrays.hashCode(run.bytes());
    }

    private static void assertUnchanged(FaultyDisk disk, FaultyDisk original) {
        assertThat(disk.fileNames()).isEqualTo(original.fileNames());
        original.fileNames()
                .forEach(name -> assertThat(Arrays.equals(disk.bytes(name), original.bytes(name)))
                        .as(name)
                        .isTrue());
    }

    // --- result

    @Test
    void membersWithDifferentRecordsComputeTheSameRuns() throws IOException {
        Map<String, String> all = new TreeMap<>();
        List<Integer> counts = new ArrayList<>();
        for (String name : List.of("n1", "n2", "n3")) {
            Map<String, String> records = records(disk("format-1-uneven/" + name));
            records.forEach(
                    (id, run) -> assertThat(all.computeIfAbsent(id, any -> run)).isEqualTo(run));
            counts.add(records.size());
        }
        assertThat(counts).containsExactly(480, 548, 88);
        assertThat(all).hasSize(558);
    }

    /// Members that different releases have migrated must agree too.
    @Test
    void theOriginsAndPositionsNeverChange() throws IOException {
        try (TestStore store = TestStore.open(disk("format-1/n1"))) {
            assertThat(store.started.logs().stream()
                            .map(log -> log.origin()
                                            .recordId(log.runEnds().getLast().number()) + " "
                                    + Long.toHexString(log.runEnds().getLast().hash())))
                    .containsExactly(
                            "n1~e3n706/00927ryel1es de2d65c4b3aa5328",
                            "n2~e3n6ck/00927ryel1cx 181771b49c3fd96",
                            "n2~e3nlgu/00927ryel1dv d198d9533530d425",
                            "n3~e3n6pz/00927ryel1du 5fe475b589590226",
                            "n3~e3o0d2/00927ryel1cy ba0b23321be5d085");
            assertThat(store.started.entries().stream()
                            .filter(Member.class::isInstance)
                            .map(Entry::key))
                    .containsExactly("member n1~04qg1x", "member n2~sq5edc", "member n3~oke01l");
        }
    }

    @Test
    void theMigrationReportsItsProgressAndNoLoss() throws IOException {
        try (LogLines lines = new LogLines()) {
            AtomicLong clock = new AtomicLong();
            migrate(disk("format-1-uneven/n2"), 1 << 20, Long.MAX_VALUE, () -> clock.addAndGet(5_000));
            assertThat(lines.all())
                    .allMatch(line -> line.startsWith("INFO"))
                    .containsSubsequence(
                            "INFO migration: checked 1 of 2 segments",
                            "INFO converting 548 records, which need up to 3 MiB of free space",
                            "INFO migration: converted 2 of 2 segments",
                            "INFO migrated 548 records; Rumor 0.1 cannot open this directory any more");
        }
    }

    @Test
    void theRecordsCountNoMoreTowardsTheLimitsThanBeforeAndCanBeTrimmed() throws IOException {
        FaultyDisk disk = disk("format-1/n1");
        migrate(disk, 16 << 10);
        try (TestStore store = TestStore.open(disk)) {
            // Release 0.1 has counted 70,180 bytes for the same records, in 300 runs.
            assertThat(store.started.bytes()).isEqualTo(70_180 - 300 * Run.RUN_OVERHEAD_BYTES);
            Effect.Removable[] all = LogRange.allOf(store.durableStore).stream()
                    .map(log -> new Effect.Removable(log.origin(), log.last()))
                    .toArray(Effect.Removable[]::new);
            assertThat(store.trim(0, 0, all).bytes()).isEqualTo(store.started.bytes());
            assertThat(store.durableStore.recordCount()).isZero();
        }
    }

    // --- crashes and errors

    private static final class Killed extends Error {
        private static final long serialVersionUID = 1;
    }

    /// Lets the process end instead of performing a change of the disk, so that it cannot clean up.
    private static <T> T killedAfter(AtomicInteger changes, Class<T> type, Object target) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, args) -> {
            if (CHANGES.contains(method.getName()) && changes.decrementAndGet() < 0) {
                throw new Killed();
            }
            try {
                Object result = method.invoke(target, args);
                return result instanceof Disk.File ? killedAfter(changes, Disk.File.class, result) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    /// Returns false if the migration has ended before it was killed.
    private static boolean migrateUntilKilled(FaultyDisk disk, int changes) throws IOException {
        try {
            migrate(killedAfter(new AtomicInteger(changes), Disk.class, disk), 1 << 20);
            return false;
        } catch (Killed expected) {
            return true;
        }
    }

    @Test
    void aKillOrAPowerFailureAtAnyStepLosesNothing() throws IOException {
        FaultyDisk original = disk("format-1-uneven/n2");
        Map<String, String> expected = records(original.copy());
        Random random = new Random(1);
        int step = 0;
        for (boolean isKilled = true; isKilled; step++) {
            for (boolean isPowerFailure : new boolean[] {false, true}) {
                FaultyDisk disk = original.copy();
                isKilled = migrateUntilKilled(disk, step);
                if (isPowerFailure) {
                    disk.crash(random);
                    migrateUntilKilled(disk, random.nextInt(step + 1));
                    disk.crash(random);
                }
                assertThat(records(disk)).as("killed at step %d", step).isEqualTo(expected);
                assertThat(disk.segmentNames()).doesNotContainAnyElementsOf(original.segmentNames());
            }
        }
        assertThat(step).isGreaterThan(30);
    }

    /// Release 0.1 refuses a directory with a segment in format 2, and ignores the temporary files.
    @Test
    void aMigrationThatWasKilledDoesNotUseItsFilesAfterTheOldLogHasChanged() throws IOException {
        FaultyDisk later = disk("format-1-uneven/n3");
        FaultyDisk earlier = later.copy();
        byte[] log = later.bytes(FIRST_SEGMENT);
        earlier.replace(FIRST_SEGMENT, Arrays.copyOf(log, FaultyDisk.indexOf(log, "only n3 1".getBytes(UTF_8))));
        for (int step = 0; ; step++) {
            FaultyDisk disk = earlier.copy();
            migrateUntilKilled(disk, step);
            if (!disk.segmentNames().equals(earlier.segmentNames())) {
                break;
            }
            disk.replace(FIRST_SEGMENT, log);
            assertThat(records(disk)).hasSize(88);
        }
    }

    @Test
    void aDiskThatBecomesFullAtAnyPointKeepsTheOldFiles() throws IOException {
        FaultyDisk original = disk("format-1/n1");
        Map<String, String> expected = records(original.copy());
        int failures = 0;
        for (long free = 0; ; free += 997) {
            FaultyDisk disk = original.copy();
            disk.setFreeSpace(free);
            disk.reportSpaceOnce();
            try {
                migrate(disk, 16 << 10);
                disk.clearFaults();
                assertThat(records(disk)).isEqualTo(expected);
                break;
            } catch (IOException e) {
                failures++;
                assertThat(e).hasMessageContainingAll("No space left on device", "it needs 1 MiB of free space");
                assertUnchanged(disk, original);
            }
        }
        assertThat(failures).isGreaterThan(50);
    }

    @Test
    void theSpaceThatTheErrorNamesIsEnough() throws IOException {
        FaultyDisk original = disk("format-1-uneven/n2");
        FaultyDisk disk = original.copy();
        disk.setFreeSpace(2 << 20);
        assertThatThrownBy(() -> TestStore.open(disk))
                .hasMessageContainingAll(
                        "from Rumor 0.1", "the old files are unchanged", "it needs 3 MiB of free space");
        assertUnchanged(disk, original);
        disk.setFreeSpace(3 << 20);
        assertThat(records(disk)).hasSize(548);
    }

    @Test
    void aFailedWriteOrSyncAtAnyStepLosesNothing() throws IOException {
        FaultyDisk original = disk("format-1/n1");
        Map<String, String> expected = records(original.copy());
        for (boolean isSync : new boolean[] {false, true}) {
            int step = 0;
            for (boolean hasFailed = true; hasFailed; step++) {
                FaultyDisk disk = original.copy();
                if (isSync) {
                    disk.failAfterSyncs(step);
                } else {
                    disk.failAfterWrites(step);
                }
                try {
                    migrate(disk, 32 << 10);
                    hasFailed = false;
                } catch (IOException e) {
                    assertThat(e).hasMessageContainingAll("migration from Rumor 0.1", "Input/output error");
                }
                disk.clearFaults();
                disk.crash(new Random(step));
                assertThat(records(disk)).isEqualTo(expected);
            }
            assertThat(step).isGreaterThan(10);
        }
    }

    @Test
    void aReadErrorOrASmallHeapStopsTheMigration() throws IOException {
        FaultyDisk original = disk("format-1/n1");
        FaultyDisk disk = original.copy();
        assertThatThrownBy(() -> migrate(disk, 1 << 20, 32 << 20, () -> 0))
                .hasMessageContaining("300 records need a heap of 33 MiB, and this process has 32 MiB");
        disk.failReadsFrom(40_000);
        assertThatThrownBy(() -> migrate(disk, 1 << 20)).hasMessageContaining("cannot read a part of " + FIRST_SEGMENT);
        assertUnchanged(disk, original);
    }

    @Test
    void oldSegmentsThatWereCopiedIntoAMigratedDirectoryAreNotDeleted() throws IOException {
        FaultyDisk disk = disk("format-1/n1");
        byte[] old = disk.bytes(FIRST_SEGMENT);
        migrate(disk, 1 << 20);
        disk.replace(FIRST_SEGMENT, old);
        FaultyDisk mixed = disk.copy();
        assertThatThrownBy(() -> TestStore.open(disk)).hasMessageContaining("contains the files of two logs");
        assertUnchanged(disk, mixed);
    }

    // --- damage

    @Test
    void anInterruptedWriteIsDiscardedWithAWarning() throws IOException {
        FaultyDisk disk = disk("format-1-uneven/n3");
        byte[] log = disk.bytes(FIRST_SEGMENT);
        disk.replace(FIRST_SEGMENT, Arrays.copyOf(log, FaultyDisk.indexOf(log, "only n3 1".getBytes(UTF_8))));
        try (LogLines lines = new LogLines()) {
            assertThat(records(disk)).hasSize(78);
            assertThat(lines.all().stream().filter(line -> line.startsWith("WARN")))
                    .singleElement()
                    .asString()
                    .matches("WARN unclean shutdown of Rumor 0.1: discarded [0-9]+ bytes");
        }
    }

    @Test
    void aDamagedRecordIsReportedAndTheRestOfItsRunRemains() throws IOException {
        FaultyDisk disk = disk("format-1-uneven/n1");
        String name = disk.segmentNames().getLast();
        for (String payload : List.of("without n3 100", "without n3 101")) {
            disk.flipBit(name, 8L * FaultyDisk.indexOf(disk.bytes(name), payload.getBytes(UTF_8)));
        }
        try (LogLines lines = new LogLines();
                TestStore store = TestStore.open(disk)) {
            assertThat(lines.all()).anyMatch(line -> line.matches("WARN the records \\[148-149] of n1/.* are damaged"));
            assertThat(store.durableStore.recordCount()).isEqualTo(478);
            Event.StoredLog log = store.started.logs().getFirst();
            assertThat(log.damaged()).hasSize(1);
            assertThat(log.runEnds().stream().map(Position::number))
                    .as("the node knows the ends of the damaged runs")
                    .hasSize((int)
                            (log.runEnds().getLast().number() - log.begin().number()))
                    .isSorted();
        }
    }

    @Test
    void damageAnywhereIsNeverSilentAndChangesNoRecord() throws IOException {
        FaultyDisk original = disk("format-1/n2");
        Map<String, String> expected = records(original.copy());
        Origin own;
        try (TestStore store = TestStore.open(original.copy())) {
            own = store.started.origin().orElseThrow();
        }
        for (int start = 0; start < original.bytes(FIRST_SEGMENT).length; start += 2_999) {
            byte[] log = original.bytes(FIRST_SEGMENT);
            // The first copy of the segment header is followed by a second one.
            Arrays.fill(log, start, start == 0 ? 48 : Math.min(log.length, start + 1 + start % 700), (byte) 0x55);
            FaultyDisk disk = original.copy();
            disk.replace(FIRST_SEGMENT, log);
            try (LogLines lines = new LogLines()) {
                Map<String, String> records = records(disk);
                assertThat(expected).containsAllEntriesOf(records);
                assertThat(records.size()).isGreaterThan(290);
                if (records.size() < expected.size()) {
                    assertThat(lines.all()).as("damage at %d", start).anyMatch(line -> line.startsWith("WARN"));
                }
                boolean hasUnknownLoss = lines.all().stream().anyMatch(line -> line.contains("a part of the log"));
                try (TestStore store = TestStore.open(disk)) {
                    assertThat(store.started.origin().orElse(null)).isEqualTo(hasUnknownLoss ? null : own);
                }
            }
        }
    }

    @Test
    void theRecordsOfALostSegmentAreFetched() throws IOException {
        FaultyDisk disk = disk("format-1-uneven/n2");
        disk.removeFile(FIRST_SEGMENT);
        try (LogLines lines = new LogLines();
                TestStore store = TestStore.open(disk)) {
            assertThat(lines.all())
                    .anyMatch(line -> line.matches("WARN the records \\[1-[0-9]+] of n1/.* are damaged"));
            Event.StoredLog log = store.started.logs().getFirst();
            assertThat(log.damaged().getFirst().after()).isEqualTo(Position.START);
            assertThat(log.runEnds()).hasSize(448);
        }
    }
}
