package dev.rumor.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.api.BackupPart;
import dev.rumor.backup.BackupFormat.Header;
import dev.rumor.backup.BackupFormat.Write;
import dev.rumor.client.BackupSummary;
import dev.rumor.client.RumorException;
import dev.rumor.client.wire.Sha256;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.OriginProgress;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import dev.rumor.state.history.OldValue;
import dev.rumor.state.history.Revision;
import dev.rumor.state.map.ForgottenOrigins;
import dev.rumor.state.map.LostRecords;
import dev.rumor.state.map.MapProgress;
import dev.rumor.state.store.MemoryRowStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupFileTest {

    private static final Path GOLDEN = Path.of("src/test/resources/golden/backup-1.txt");
    private static final Origin ORIGIN = new Origin("n1", 5);

    private static final Header HEADER = new Header(
            "n1",
            1_700_000_000_000L,
            Optional.of(Duration.ofSeconds(3)),
            new MapProgress(
                    new TreeMap<>(Map.of(ORIGIN, new OriginProgress(9, 900, 1))),
                    100,
                    ForgottenOrigins.NONE,
                    LostRecords.NONE.with(ORIGIN, 1, 2)));

    private static final List<KeyEntry> ENTRIES = List.of(
            entry(
                    "a",
                    5,
                    "now",
                    Lifetime.PERMANENT,
                    Attributes.NONE.withFlags(7).withMessage("why")),
            entry("b", 6, null, Lifetime.PERMANENT, Attributes.NONE),
            entry("c", 7, "up", new Lifetime(true, 1_800_000_000_000L), Attributes.NONE));

    @TempDir
    Path directory;

    private static WriteVersion version(long number) {
        return new WriteVersion(100 * number, new StateRecordId(ORIGIN, number));
    }

    private static KeyEntry entry(String key, long number, String value, Lifetime lifetime, Attributes attributes) {
        byte[] bytes = value == null ? null : value.getBytes(UTF_8);
        Writes seen = new Writes(100, List.of(version(number)));
        return new KeyEntry(key, version(number), number, bytes, lifetime, false, seen, attributes);
    }

    private static Write write(String key, long number, OldValue value, Revision.Past past) {
        return write(key, number, value, past, false);
    }

    private static Write write(String key, long number, OldValue value, Revision.Past past, boolean isRevert) {
        boolean flag = number == 4;
        return new Write(
                key,
                new Revision(
                        version(number),
                        number,
                        value,
                        Lifetime.PERMANENT,
                        7,
                        "+ops",
                        "why",
                        flag,
                        past,
                        3,
                        flag,
                        false,
                        false,
                        isRevert));
    }

    private static final List<Write> WRITES = List.of(
            write("a", 3, new OldValue.InMemory("before".getBytes(UTF_8)), Revision.Past.CREATED),
            write("a", 4, OldValue.None.MISSING, Revision.Past.REMOVED),
            write("b", 6, OldValue.None.DELETED, Revision.Past.REPLACED));

    private static BackupPart sample(Consumer<BackupEncoder> beforeEnd) {
        BackupEncoder file = new BackupEncoder(HEADER);
        ENTRIES.forEach(file::add);
        WRITES.forEach(each -> file.addWrite(BackupFormat.encode(each, true)));
        beforeEnd.accept(file);
        return file.finish(77);
    }

    private static byte[] sample() {
        return sample(file -> {}).data();
    }

    private BackupFile file(byte[] bytes) throws IOException {
        return new BackupFile(Files.write(directory.resolve("file"), bytes), BackupNodes.NO_PROGRESS);
    }

    private BackupSummary read(byte[] bytes) throws IOException {
        return file(bytes).read(new BackupFile.Visitor() {});
    }

    private void assertRefused(byte[] bytes, String pattern) throws IOException {
        BackupFile file = file(bytes);
        Path target = directory.resolve("restored");
        assertThatThrownBy(() -> new RestoredDirectory(target).restore(file, "n1", false))
                .isInstanceOf(RumorException.class)
                .hasMessageFindingMatch(pattern);
        assertThat(target).doesNotExist();
        BackupFile stream = new BackupFile(new ByteArrayInputStream(bytes), BackupNodes.NO_PROGRESS);
        assertThatThrownBy(() -> stream.read(new RestoredStore(new MemoryRowStore(), 1)))
                .isInstanceOf(RumorException.class)
                .hasMessageFindingMatch("^standard input .*" + pattern);
    }

    private static byte[] withNewChecksum(byte[] bytes) {
        int end = bytes.length - BackupFormat.CHECKSUM_BYTES;
        byte[] checksum = Sha256.newDigest().digest(Arrays.copyOf(bytes, end));
        System.arraycopy(checksum, 0, bytes, end, checksum.length);
        return bytes;
    }

    /// Every later release must read this file. A new version of the format needs a file of its own.
    @Test
    void theFormatHasNotChanged() throws IOException {
        if (Boolean.getBoolean("golden.update") && Files.notExists(GOLDEN)) {
            Files.writeString(GOLDEN, HexFormat.of().formatHex(sample()).replaceAll("(.{1,96})", "$1\n"));
        }
        byte[] golden = HexFormat.of().parseHex(Files.readString(GOLDEN).replace("\n", ""));
        assertThat(sample()).isEqualTo(golden);

        List<Object> content = new ArrayList<>();
        BackupSummary summary = file(golden).read(new BackupFile.Visitor() {
            @Override
            public void header(Header header) {
                content.add(header);
            }

            @Override
            public void entry(KeyEntry entry) {
                content.add(entry);
            }

            @Override
            public void write(Write write) {
                content.add(write);
            }

            @Override
            public void end(long horizonMillis) {
                content.add(horizonMillis);
            }
        });
        assertThat(content.getFirst()).isEqualTo(HEADER);
        assertThat(content.subList(1, 4)).usingRecursiveComparison().isEqualTo(ENTRIES);
        assertThat(content.subList(4, 7)).usingRecursiveComparison().isEqualTo(WRITES);
        assertThat(content.getLast()).isEqualTo(77L);
        assertThat(sample(file -> {}).end()).contains(summary);
        assertThat(summary.sha256())
                .isEqualTo(HexFormat.of().formatHex(Sha256.newDigest().digest(golden)));
    }

    @Test
    void aWriteKeepsTheMarkOfARevert() throws IOException {
        Write revert = write("b", 8, OldValue.None.DELETED, Revision.Past.REPLACED, true);
        List<Write> read = new ArrayList<>();

        file(sample(file -> file.addWrite(BackupFormat.encode(revert, true))).data())
                .read(new BackupFile.Visitor() {
                    @Override
                    public void write(Write write) {
                        read.add(write);
                    }
                });

        assertThat(read).map(each -> each.revision().isRevert()).containsExactly(false, false, false, true);
    }

    @Test
    void everyTruncationAndAnAppendedByteAreRefused() throws IOException {
        byte[] whole = sample();
        assertRefused(new byte[0], "is empty");
        for (int length = 1; length < whole.length; length++) {
            assertRefused(Arrays.copyOf(whole, length), "is damaged or incomplete");
        }
        assertRefused(Arrays.copyOf(whole, whole.length + 1), "is damaged or incomplete");
    }

    @Test
    void aFlippedBitInEachByteIsRefused() throws IOException {
        Random random = new Random(51);
        byte[] whole = sample();
        for (int k = 0; k < whole.length; k++) {
            byte[] damaged = whole.clone();
            damaged[k] ^= (byte) (1 << random.nextInt(8));
            assertRefused(damaged, "(is|are) damaged");
        }
    }

    @Test
    void wrongContentWithARightChecksumCausesNoInternalError() throws IOException {
        Random random = new Random(52);
        byte[] whole = sample();
        for (int k = 0; k < whole.length; k++) {
            byte[] wrong = whole.clone();
            wrong[k] ^= (byte) (1 << random.nextInt(8));
            try {
                read(withNewChecksum(wrong));
            } catch (RumorException refused) {
                assertThat(refused).hasMessageFindingMatch("not a valid backup|newer release|not a file of");
            }
        }
    }

    @Test
    void aLaterReleaseCanAddFieldsAndOptionalBlocks() throws IOException {
        BackupPart grown = sample(file -> {
            file.block(8, new Encoder().text("optional"));
            file.addWrite(BackupFormat.encode(WRITES.getLast(), true).text("a new field"));
        });
        assertThat(grown.end()).contains(read(grown.data()));
    }

    @Test
    void requiredContentOfALaterReleaseIsRefused() throws IOException {
        assertRefused(sample(file -> file.block(11, new Encoder())).data(), "needs a newer release.*kind 11");
        byte[] newer = sample();
        newer[BackupFormat.MAGIC.length] = 2;
        assertRefused(withNewChecksum(newer), "needs a newer release.*format 2");
    }

    @Test
    void anExportIsNamedAsSuch() throws IOException {
        assertRefused("{\"key\":\"a\",\"value\":\"1\"}\n".getBytes(UTF_8), "'rumor import' reads");
    }
}
