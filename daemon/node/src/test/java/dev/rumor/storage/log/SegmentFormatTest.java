package dev.rumor.storage.log;

import static dev.rumor.storage.log.TestRuns.A;
import static dev.rumor.storage.log.TestRuns.B;
import static dev.rumor.storage.log.TestRuns.gap;
import static dev.rumor.storage.log.TestRuns.position;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.storage.Disk;
import dev.rumor.storage.log.LogWriter.WriteRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Compares a new segment with the golden file `golden/log-segment.txt`. A difference means that the format has
/// changed, and existing logs may be unreadable. To accept the new format, run the test with
/// `-Dgolden.update=true`.
class SegmentFormatTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/log-segment.txt");
    private static final long SALT = 0x0123456789abcdefL;
    private static final Origin C = new Origin("c", 3);

    /// Ordered by key.
    private static final List<Entry> ENTRIES = List.of(
            new Absence(B, 7),
            new Branch(A, position(A, 4)),
            new Member(A, 3, true, 99, false, List.of("a:7400"), "0.1"),
            new Removal(B, Removal.Reason.LEFT, 5, 6));

    private final FaultyDisk disk = new FaultyDisk();

    @Test
    void theFormatOfASegmentHasNotChanged() throws IOException {
        try (SegmentWriter writer = SegmentWriter.create(disk, new Segment(1, 0, SALT, false), new LogState())) {
            List<StateChange> entries = new ArrayList<>();
            ENTRIES.forEach(entry -> entries.add(new StateChange.EntrySaved(entry)));
            writer.writeGroup(List.of(), entries);
            writer.writeGroup(List.of(append(run(1, "hello", "", "rumor")), append(run(4, "x"))), List.of());
            writer.writeGroup(
                    List.of(),
                    List.of(
                            new StateChange.OriginOpened(A),
                            new StateChange.Log(B, position(B, 1), position(B, 2)),
                            new StateChange.Skipped(B, gap(B, 2, 6)),
                            new StateChange.Trimmed(B, position(B, 2)),
                            new StateChange.Moved(A, gap(A, 3, 4), C),
                            new StateChange.EntrySaved(new Absence(C, 1)),
                            new StateChange.EntryDeleted("absence c~000003"),
                            new StateChange.Forgotten(new Origin("d", 4))));
            writer.writeSyncedOffset();
            writer.writeGroup(List.of(), List.of(new StateChange.CleanShutdown()));
        }
        List<String> lines = describeBlocks();
        if (Boolean.getBoolean("golden.update")) {
            Files.write(GOLDEN, lines);
        }
        assertThat(lines).isEqualTo(Files.readAllLines(GOLDEN));
    }

    @Test
    void anExistingSegmentIsReadable() throws IOException {
        StringBuilder hex = new StringBuilder();
        Files.readAllLines(GOLDEN).forEach(line -> hex.append(line.substring(line.indexOf(' ') + 1)));
        disk.replace(Segment.fileName(1), HexFormat.of().parseHex(hex));
        Recovery recovery = Recovery.run(disk);
        assertThat(recovery.state().isComplete()).isTrue();
        assertThat(recovery.state().isCleanShutdown()).isTrue();
        long bytes = run(1, "hello", "", "rumor").cost() + run(4, "x").cost();
        List<Event.StoredLog> logs = List.of(
                new Event.StoredLog(A, position(A, 0), List.of(position(A, 3)), List.of(), List.of()),
                new Event.StoredLog(B, position(B, 2), List.of(position(B, 6)), List.of(), List.of(gap(B, 2, 6))),
                new Event.StoredLog(C, position(A, 3), List.of(position(A, 4)), List.of(), List.of()));
        assertThat(recovery.describe(0))
                .isEqualTo(new Event.Started(Optional.of(A), 99L << 16, logs, bytes, ENTRIES, 0));
    }

    private List<String> describeBlocks() throws IOException {
        List<String> lines = new ArrayList<>();
        byte[] bytes = disk.bytes(Segment.fileName(1));
        lines.add("HEADER " + HexFormat.of().formatHex(bytes, 0, Segment.HEADER_BYTES));
        try (Disk.File file = disk.open(Segment.fileName(1))) {
            BufferedFileReader reader = new BufferedFileReader(file);
            long position = Segment.HEADER_BYTES;
            while (position < bytes.length) {
                Block block = Block.read(reader, SALT, position, bytes.length);
                lines.add(block.kind() + " " + HexFormat.of().formatHex(bytes, (int) position, (int) block.end()));
                position = block.end();
            }
        }
        return lines;
    }

    private static WriteRequest.AppendRun append(Run run) {
        return new WriteRequest.AppendRun(run, false, true);
    }

    private static Run run(long first, String... records) {
        int[] lengths = Arrays.stream(records).mapToInt(String::length).toArray();
        byte[] bytes = String.join("", records).getBytes(StandardCharsets.US_ASCII);
        long hash = position(A, first + records.length - 1).hash();
        return new Run(A, position(A, first - 1), first, 99L << 16, lengths, bytes, hash);
    }
}
