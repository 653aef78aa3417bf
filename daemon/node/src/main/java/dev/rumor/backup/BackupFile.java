package dev.rumor.backup;

import static dev.rumor.backup.BackupFormat.CHECKSUM_BYTES;
import static dev.rumor.backup.BackupFormat.MAGIC;

import dev.rumor.backup.BackupFormat.Header;
import dev.rumor.backup.BackupFormat.Write;
import dev.rumor.client.BackupSummary;
import dev.rumor.client.RumorException;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.shared.BackupContent;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.wire.Sha256;
import dev.rumor.state.deletions.Bucket;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.storage.DataDirectory;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads a backup file with the memory for one block. Each failure is a [RumorException].
final class BackupFile {

    /// Receives the content in the order of the file. It counts only when [BackupFile#read] has returned.
    interface Visitor {
        default void header(Header header) {}

        default void statement(AccessStatement statement) {}

        default void deletions(int index, Bucket bucket) {}

        default void entry(KeyEntry entry) {}

        default void write(Write write) {}

        default void end(long horizonMillis) {}
    }

    private static final int BUFFER_BYTES = 64 << 10;

    private final Path path;
    private final @Nullable InputStream standardInput;
    private final BackupContent.Steps steps;

    BackupFile(Path path, BackupContent.Steps steps) {
        this.path = path;
        this.standardInput = null;
        this.steps = steps;
    }

    BackupFile(InputStream standardInput, BackupContent.Steps steps) {
        this.path = BackupContent.STREAM;
        this.standardInput = standardInput;
        this.steps = steps;
    }

    /// Whether it can be read only once. A container may have no room for a temporary copy.
    boolean isStream() {
        return standardInput != null;
    }

    /// Verifies the checksum of a file before it decodes anything, and again afterwards, because the file can change.
    BackupSummary read(Visitor visitor) {
        try {
            if (standardInput != null) {
                return decode(standardInput, visitor);
            } else if (Files.exists(path) && !Files.isRegularFile(path)) {
                throw refused("is not a regular file; '-' reads standard input");
            }
            try (Input input = new Input(Files.newInputStream(path))) {
                input.verify();
            }
            return decode(Files.newInputStream(path), visitor);
        } catch (NoSuchFileException missing) {
            throw refused("does not exist");
        } catch (IOException e) {
            throw refused("cannot be read: " + DataDirectory.reason(e));
        } catch (InvalidStateException e) {
            throw refused("is not a valid backup: " + e.getMessage());
        }
    }

    private BackupSummary decode(InputStream source, Visitor visitor) throws IOException, InvalidStateException {
        try (Input input = new Input(source)) {
            BackupFormat.Totals totals = new BackupFormat.Totals();
            Header header;
            try {
                header = decodeBlocks(input, visitor, totals);
            } catch (InvalidStateException | RuntimeException failure) {
                input.verify(); // damage can cause any failure, and is the better explanation
                throw failure;
            }
            String sha256 = input.verify();
            return totals.summary(header, input.size, sha256);
        }
    }

    private Header decodeBlocks(Input input, Visitor visitor, BackupFormat.Totals totals)
            throws IOException, InvalidStateException {
        int version = input.read(1)[0] & 0xff;
        if (version != BackupFormat.VERSION) {
            throw needsNewerRelease("the format " + version + ", and this release reads " + BackupFormat.VERSION);
        }
        Block block = input.nextBlock();
        Header header = BackupFormat.decodeHeader(block.expect(BackupFormat.HEADER));
        visitor.header(header);
        for (block = input.nextBlock(); block.kind() == BackupFormat.STATEMENT; block = input.nextBlock()) {
            visitor.statement(BackupFormat.decodeStatement(block.content()));
        }
        for (; block.kind() == BackupFormat.DELETIONS; block = input.nextBlock()) {
            Map.Entry<Integer, Bucket> bucket = BackupFormat.decodeBucket(block.content());
            visitor.deletions(bucket.getKey(), bucket.getValue());
        }
        String previous = "";
        for (; block.kind() == BackupFormat.ENTRY; block = input.nextBlock()) {
            KeyEntry entry = BackupFormat.decodeEntry(block.content());
            require(entry.key().compareTo(previous) > 0, "its keys are not sorted");
            previous = entry.key();
            totals.add(entry);
            visitor.entry(entry);
        }
        for (; block.kind() == BackupFormat.WRITE; block = input.nextBlock()) {
            Write write = BackupFormat.decodeWrite(block.content());
            require(Change.findProblem(write.key()).isEmpty(), "its history has an invalid key");
            totals.addWrite();
            visitor.write(write);
        }
        visitor.end(BackupFormat.decodeEnd(block.expect(BackupFormat.END)));
        require(input.readAtMost(1).length == 0, "data follows its last block");
        return header;
    }

    private static void require(boolean condition, String problem) throws InvalidStateException {
        if (!condition) {
            throw new InvalidStateException(problem);
        }
    }

    private RumorException refused(String problem) {
        return RumorException.failed((isStream() ? "standard input" : path) + " " + problem);
    }

    private RumorException damaged() {
        return refused("is damaged or incomplete: checksum mismatch; use another copy or an earlier backup");
    }

    private RumorException needsNewerRelease(String content) {
        return refused("needs a newer release of Rumor: it has " + content);
    }

    private record Block(int kind, byte[] content) {
        byte[] expect(int expected) throws InvalidStateException {
            require(kind == expected, "it has a block of the kind " + kind + " instead of " + expected);
            return content;
        }
    }

    /// One pass over the file.
    private final class Input implements AutoCloseable {

        private final MessageDigest ofBlocks = Sha256.newDigest();
        private final MessageDigest ofFile = Sha256.newDigest();
        private final PushbackInputStream stream;

        /// The bytes that were read so far.
        private long size;

        Input(InputStream source) throws IOException {
            this.stream = new PushbackInputStream(new BufferedInputStream(source, BUFFER_BYTES), CHECKSUM_BYTES);
            try {
                checkStart(digested(stream.readNBytes(MAGIC.length)));
            } catch (IOException | RuntimeException e) {
                stream.close();
                throw e;
            }
        }

        private void checkStart(byte[] start) {
            if (start.length == 0) {
                throw refused("is empty");
            } else if (!Arrays.equals(start, Arrays.copyOf(MAGIC, start.length))) {
                throw refused("is not a file of 'rumor backup', or its first bytes are damaged;"
                        + " 'rumor import' reads the output of 'rumor export'");
            }
        }

        private byte[] digested(byte[] bytes) {
            ofBlocks.update(bytes);
            ofFile.update(bytes);
            size += bytes.length;
            return bytes;
        }

        /// Leaves the last bytes of the input unread, because they are the checksum.
        byte[] readAtMost(int count) throws IOException {
            byte[] bytes = new byte[count + CHECKSUM_BYTES];
            int available = stream.readNBytes(bytes, 0, bytes.length);
            int length = Math.max(0, available - CHECKSUM_BYTES);
            stream.unread(bytes, length, available - length);
            return digested(Arrays.copyOf(bytes, length));
        }

        byte[] read(int count) throws IOException, InvalidStateException {
            byte[] bytes = readAtMost(count);
            require(bytes.length == count, "it ends before its last block");
            return bytes;
        }

        /// Skips the optional blocks of later releases.
        Block nextBlock() throws IOException, InvalidStateException {
            while (true) {
                ByteBuffer head = ByteBuffer.wrap(read(BackupFormat.BLOCK_HEAD_BYTES));
                int kind = Byte.toUnsignedInt(head.get());
                long length = Integer.toUnsignedLong(head.getInt());
                if (kind % 2 == 1 && kind > BackupFormat.STATEMENT) {
                    throw needsNewerRelease("a block of the kind " + kind);
                } else if (length > BackupFormat.MAX_BLOCK_BYTES) {
                    throw new InvalidStateException("a block has " + Quantity.number(length)
                            + " bytes, and the limit is " + Quantity.number(BackupFormat.MAX_BLOCK_BYTES));
                }
                byte[] content = read((int) length);
                if (kind % 2 == 1 || kind == BackupFormat.DELETIONS) {
                    steps.advance(1, 0);
                    return new Block(kind, content);
                }
            }
        }

        /// Skips the remaining blocks, and returns the SHA-256 of the whole file.
        String verify() throws IOException {
            for (byte[] part = readAtMost(BUFFER_BYTES); part.length > 0; part = readAtMost(BUFFER_BYTES)) {
                steps.advance(0, part.length);
            }
            if (!Arrays.equals(ofBlocks.digest(), digested(stream.readNBytes(CHECKSUM_BYTES + 1)))) {
                throw damaged();
            }
            return HexFormat.of().formatHex(ofFile.digest());
        }

        @Override
        public void close() throws IOException {
            stream.close();
        }
    }
}
