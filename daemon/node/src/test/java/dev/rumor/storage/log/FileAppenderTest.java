package dev.rumor.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.storage.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileAppenderTest {
    private static final String NAME = "file";
    private static final int[] SIZES = {1, 300, 4_096, 20_000, 70_000};

    private final FaultyDisk disk = new FaultyDisk();
    private final Random random = new Random(1);

    @Test
    void smallAndLargeWritesFormOneFile() throws IOException {
        appendAndCompare(disk);
        assertThat(disk.directWrites()).isPositive();
    }

    @Test
    void normalReadsFindTheDataOfDirectWritesOnARealDisk(@TempDir Path directory) throws IOException {
        appendAndCompare(Disk.of(directory));
    }

    @Test
    void aFileSystemThatRejectsDirectWritesGetsNormalOnes() throws IOException {
        disk.rejectDirectWrites();
        appendAndCompare(disk);
    }

    @Test
    void anUnreadableFirstPageIsNotOverwritten() throws IOException {
        byte[] bytes = randomBytes(30_000);
        try (Disk.File file = disk.create(NAME);
                FileAppender appender = new FileAppender(disk, file, 100, FileAppender.newBuffer())) {
            file.write(ByteBuffer.wrap(bytes, 0, 100), 0);
            appender.enableDirectWrites(NAME);
            disk.failReadsFrom(0);
            appender.append(ByteBuffer.wrap(bytes, 100, bytes.length - 100));
            appender.flush();
        }
        assertThat(disk.bytes(NAME)).isEqualTo(bytes);
    }

    /// The first write is larger than the buffer. Between the others, the file is truncated, or another appender uses
    /// the buffer.
    private void appendAndCompare(Disk target) throws IOException {
        ByteBuffer expected = ByteBuffer.allocate(8 << 20);
        try (Disk.File file = target.create(NAME);
                FileAppender appender = new FileAppender(target, file, 0, FileAppender.newBuffer())) {
            appender.enableDirectWrites(NAME);
            for (int step = 0; step < 80; step++) {
                byte[] bytes = randomBytes(step == 0 ? 1_100_000 : SIZES[random.nextInt(SIZES.length)]);
                expected.put(bytes);
                appender.append(ByteBuffer.wrap(bytes));
                appender.flush();
                assertThat(appender.position()).isEqualTo(expected.position());
                assertContent(file, expected);
                if (step % 7 == 3) {
                    expected.position(expected.position() - random.nextInt(10_000));
                    appender.truncate(expected.position());
                } else if (step % 7 == 5) {
                    appender.shareBuffer().clear().put(randomBytes(Disk.PAGE_BYTES));
                }
            }
        }
    }

    private static void assertContent(Disk.File file, ByteBuffer expected) throws IOException {
        int end = expected.position();
        ByteBuffer actual = ByteBuffer.allocate((int) file.size());
        file.read(actual, 0);
        assertThat(actual.slice(0, end).mismatch(expected.slice(0, end))).isEqualTo(-1);
        byte[] padding = Arrays.copyOfRange(actual.array(), end, actual.capacity());
        assertThat(padding).hasSizeLessThan(Disk.PAGE_BYTES).isEqualTo(new byte[padding.length]);
    }

    private byte[] randomBytes(int count) {
        byte[] bytes = new byte[count];
        random.nextBytes(bytes);
        return bytes;
    }
}
