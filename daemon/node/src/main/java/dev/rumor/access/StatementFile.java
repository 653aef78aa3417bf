package dev.rumor.access;

import dev.rumor.client.security.AccessStatement;
import dev.rumor.storage.DataDirectory;
import dev.rumor.storage.Disk;
import dev.rumor.storage.log.Block;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The content of the file with the statements.
///
/// ```
/// file = version:1 settled:1 count:4 clusterId* count:4 statement* crc32c:4
/// ```
///
/// Two bytes with the length precede each id and statement. Numbers are big endian.
///
/// @param isSettled whether the node has its cluster, and so refuses further statements with unknown ids
/// @param clusterIds the ids that the node has had, the oldest first
public record StatementFile(boolean isSettled, List<String> clusterIds, List<AccessStatement> statements) {

    public static final String NAME = "access-statements";

    private static final int VERSION = 1;

    /// Empty if there is no file. A node must not start without its revocations, so damage is an error.
    ///
    /// @throws IOException with a sentence for the user
    public static Optional<StatementFile> read(Path directory) throws IOException {
        Optional<byte[]> content = readChecked(directory);
        try {
            return content.isEmpty() ? Optional.empty() : Optional.of(decode(content.get()));
        } catch (IOException | IllegalArgumentException invalid) {
            throw new IOException(directory.resolve(NAME) + " needs a newer release of Rumor", invalid);
        }
    }

    /// Like [#read], but does not decode the statements.
    public static Optional<byte[]> readChecked(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        byte[] content;
        try {
            content = Files.readAllBytes(file);
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            throw new IOException("cannot read " + file + ": " + DataDirectory.reason(e), e);
        }
        int length = content.length - Integer.BYTES;
        if (length <= 0
                || Block.checksum(ByteBuffer.wrap(content, 0, length))
                        != ByteBuffer.wrap(content).getInt(length)) {
            throw new IOException(file + " is damaged; copy it from another member, or delete it, so that the node"
                    + " gets the grants and revocations from its cluster");
        }
        return Optional.of(content);
    }

    private static StatementFile decode(byte[] content) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(content));
        if (in.readByte() != VERSION) {
            throw new IOException("unknown version");
        }
        StatementFile file = new StatementFile(in.readBoolean(), new ArrayList<>(), new ArrayList<>());
        for (int count = in.readInt(); count > 0; count--) {
            file.clusterIds.add(in.readUTF());
        }
        for (int count = in.readInt(); count > 0; count--) {
            file.statements.add(new AccessStatement(in.readNBytes(in.readUnsignedShort())));
        }
        return file;
    }

    public void write(Path directory) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeByte(VERSION);
        out.writeBoolean(isSettled);
        out.writeInt(clusterIds.size());
        for (String each : clusterIds) {
            out.writeUTF(each);
        }
        out.writeInt(statements.size());
        for (AccessStatement each : statements) {
            out.writeShort(each.bytes().length);
            out.write(each.bytes());
        }
        out.writeInt(Block.checksum(ByteBuffer.wrap(bytes.toByteArray())));
        Disk.of(directory).replace(NAME, bytes.toByteArray());
    }
}
