package dev.rumor.consul.index;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/// The two parts of the [IndexFile]. Each has a checksum, so damaged versions do not lose the counter.
final class IndexFormat {

    private static final int FORMAT = 1;

    private IndexFormat() {}

    static byte[] counter(long counter) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(counter)
                .putLong(ContentHash.add(0, counter))
                .array();
    }

    /// @param isFinal whether the daemon serves no further versions
    static byte[] versions(IndexTable.Content content, boolean isFinal) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        CheckedOutputStream checked = new CheckedOutputStream(bytes, new CRC32C());
        DataOutputStream out = new DataOutputStream(checked);
        out.writeByte(FORMAT);
        out.writeLong(content.counter());
        for (Map.Entry<Object, ContentVersion> each : content.versions()) {
            ContentVersion version = each.getValue();
            if (isFinal || version.hash() != Numbering.ABSENT) {
                out.writeBoolean(true);
                out.writeBoolean(each.getKey() instanceof String);
                if (each.getKey() instanceof String key) {
                    out.writeUTF(key);
                } else {
                    out.writeLong((Long) each.getKey());
                }
                out.writeLong(isFinal ? version.hash() : Numbering.UNKNOWN);
                out.writeLong(version.created());
                out.writeLong(version.modified());
            }
        }
        out.writeBoolean(false);
        out.writeLong(checked.getChecksum().getValue());
        return bytes.toByteArray();
    }

    static long readCounter(InputStream file) throws IOException {
        DataInputStream in = new DataInputStream(file);
        long counter = in.readLong();
        require(in.readLong() == ContentHash.add(0, counter));
        return counter;
    }

    /// @param counter from [#readCounter]. If the versions were saved at another one, later ones may have been served
    static List<Map.Entry<Object, ContentVersion>> readVersions(InputStream file, long counter, long maxBytes)
            throws IOException {
        CheckedInputStream checked = new CheckedInputStream(file, new CRC32C());
        DataInputStream in = new DataInputStream(checked);
        require(in.readByte() == FORMAT);
        boolean isCurrent = in.readLong() == counter;
        List<Map.Entry<Object, ContentVersion>> versions = new ArrayList<>();
        long room = maxBytes;
        while (in.readBoolean()) {
            Object id = in.readBoolean() ? in.readUTF() : in.readLong();
            long hash = in.readLong();
            ContentVersion version =
                    new ContentVersion(isCurrent ? hash : Numbering.UNKNOWN, in.readLong(), in.readLong());
            room -= IndexTable.size(id);
            if (room >= 0 && version.modified() <= counter) {
                versions.add(Map.entry(id, version));
            }
        }
        require(checked.getChecksum().getValue() == in.readLong());
        return versions;
    }

    private static void require(boolean isValid) throws IOException {
        if (!isValid) {
            throw new IOException("the content is damaged");
        }
    }
}
