package dev.rumor.backup;

import static dev.rumor.backup.BackupFormat.CHECKSUM_BYTES;
import static dev.rumor.backup.BackupFormat.MAGIC;

import dev.rumor.backup.BackupFormat.Header;
import dev.rumor.backup.BackupFormat.Write;
import dev.rumor.client.BackupSummary;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.BackupContent;
import dev.rumor.client.protocol.Sha256;
import dev.rumor.client.text.Quantity;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.storage.DataDirectory;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;

/// Reads a backup file with the memory for one block. Each failure is a [RumorException].
final class BackupFile {

    /// Receives the content in the order of the file. It counts only when [BackupFile#read] has returned.
    interface Visitor {
        default void header(Header header) {}

        default void entry(KeyEntry entry) {}

        default void write(Write write) {}

        default void end(long horizonMillis) {}
    }

    private static final int BUFFER_BYTES = 64 << 10;

    private final Path path;
    private final BackupContent.Steps steps;

    BackupFile(Path path, BackupContent.Steps steps) {
        this.path = path;
        this.steps = steps;
    }

    /// Verifies the checksum before it decodes anything, and again afterwards, because the file can change.
    BackupSummary read(Visitor visitor) {
        try {
            if (Files.exists(path) && !Files.isRegularFile(path)) {
                throw refused("is not a regular file");
            }
            long size = Files.size(path);
            try (Input input = new Input(size)) {
                input.skipBlocks();
                input.verify();
            }
            try (Input input = new Input(size)) {
                return decode(input, visitor);
            }
        } catch (NoSuchFileException missing) {
            throw refused("does not exist");
        } catch (EOFException shorter) {
            throw damaged();
        } catch (IOException e) {
            throw refused("cannot be read: " + DataDirectory.reason(e));
        } catch (InvalidStateException e) {
            throw refused("is not a valid backup: " + e.getMessage());
        }
    }

    private BackupSummary decode(Input input, Visitor visitor) throws IOException, InvalidStateException {
        int version = input.read(1)[0] & 0xff;
        if (version != BackupFormat.VERSION) {
            throw needsNewerRelease("the format " + version + ", and this release reads " + BackupFormat.VERSION);
        }
        Block block = input.nextBlock();
        Header header = BackupFormat.decodeHeader(block.expect(BackupFormat.HEADER));
        visitor.header(header);
        BackupFormat.Totals totals = new BackupFormat.Totals();
        String previous = "";
        for (block = input.nextBlock(); block.kind() == BackupFormat.ENTRY; block = input.nextBlock()) {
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
        require(input.remaining == 0, "data follows its last block");
        return totals.summary(header, input.size, input.verify());
    }

    private static void require(boolean condition, String problem) throws InvalidStateException {
        if (!condition) {
            throw new InvalidStateException(problem);
        }
    }

    private RumorException refused(String problem) {
        return RumorException.failed(path + " " + problem);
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
        private final DataInputStream stream;
        private final long size;

        /// The bytes before the checksum that were not read yet.
        private long remaining;

        Input(long size) throws IOException {
            this.size = size;
            this.remaining = size - CHECKSUM_BYTES - MAGIC.length;
            this.stream = new DataInputStream(new DigestInputStream(
                    new DigestInputStream(new BufferedInputStream(Files.newInputStream(path), BUFFER_BYTES), ofFile),
                    ofBlocks));
            try {
                checkStart(stream.readNBytes(MAGIC.length));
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
            } else if (remaining <= 0) {
                throw damaged();
            }
        }

        void skipBlocks() throws IOException, InvalidStateException {
            while (remaining > 0) {
                steps.advance(0, read((int) Math.min(remaining, BUFFER_BYTES)).length);
            }
        }

        byte[] read(int count) throws IOException, InvalidStateException {
            require(count <= remaining, "it ends before its last block");
            byte[] bytes = new byte[count];
            stream.readFully(bytes);
            remaining -= count;
            return bytes;
        }

        /// Skips the optional blocks of later releases.
        Block nextBlock() throws IOException, InvalidStateException {
            while (true) {
                ByteBuffer head = ByteBuffer.wrap(read(BackupFormat.BLOCK_HEAD_BYTES));
                int kind = Byte.toUnsignedInt(head.get());
                long length = Integer.toUnsignedLong(head.getInt());
                if (kind % 2 == 1 && kind > BackupFormat.END) {
                    throw needsNewerRelease("a block of the kind " + kind);
                } else if (length > BackupFormat.MAX_BLOCK_BYTES) {
                    throw new InvalidStateException("a block has " + Quantity.number(length)
                            + " bytes, and the limit is " + Quantity.number(BackupFormat.MAX_BLOCK_BYTES));
                }
                byte[] content = read((int) length);
                if (kind % 2 == 1) {
                    steps.advance(1, 0);
                    return new Block(kind, content);
                }
            }
        }

        /// Returns the SHA-256 of the whole file.
        String verify() throws IOException {
            if (!Arrays.equals(ofBlocks.digest(), stream.readNBytes(CHECKSUM_BYTES + 1))) {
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
