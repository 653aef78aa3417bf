package dev.rumor.usage;

import dev.rumor.client.RecordId;
import dev.rumor.state.usage.Use;
import dev.rumor.usage.UsageTable.Row;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/// The content of the file `usage`. It is compressed with gzip, whose checksum reveals damage.
final class UsageFormat {

    private static final int VERSION = 1;

    /// Replaces the byte 1 of a prefix if the row covers all keys and is no export.
    private static final int USES_ALL_KEYS = 2;

    /// The state of the table at the time of the write. The ordinal is part of the format.
    enum State {
        /// New rows were still arriving, so a crash has probably lost some.
        GROWING,
        /// The file has all rows, but the clients can have received newer values.
        SETTLED,
        /// The node was stopping.
        FINAL
    }

    /// @param sinceMillis see [UsageTable#sinceMillis]
    record Saved(State state, long sinceMillis, List<Row> rows) {}

    private UsageFormat() {}

    static byte[] encode(Saved saved) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(new GZIPOutputStream(bytes)))) {
            out.writeByte(VERSION);
            out.writeByte(saved.state().ordinal());
            out.writeLong(saved.sinceMillis());
            out.writeShort(saved.rows().size());
            for (Row row : saved.rows()) {
                write(row, saved.state() == State.FINAL ? row.seen() : null, out);
            }
        }
        return bytes.toByteArray();
    }

    private static void write(Row row, @Nullable SeenValues seen, DataOutputStream out) throws IOException {
        out.writeUTF(row.interest().client());
        out.writeUTF(row.interest().key());
        if (row.interest().isAllKeys() && !row.isExport()) {
            out.writeByte(USES_ALL_KEYS);
        } else {
            out.writeBoolean(row.interest().isPrefix());
        }
        out.writeBoolean(row.isFolded());
        out.writeBoolean(row.use() != Use.READ);
        out.writeLong(row.lastMillis());
        out.writeBoolean(seen != null);
        if (seen != null) {
            out.writeUTF(seen.write());
            out.writeLong(seen.hash());
        }
    }

    static Saved decode(byte[] content) throws IOException {
        try (DataInputStream in =
                new DataInputStream(new BufferedInputStream(new GZIPInputStream(new ByteArrayInputStream(content))))) {
            if (in.readByte() != VERSION) {
                throw new IOException("its format is unknown");
            }
            Saved saved = new Saved(State.values()[in.readByte()], in.readLong(), new ArrayList<>());
            for (int left = in.readShort(); left > 0; left--) {
                saved.rows().add(read(in));
            }
            if (in.read() >= 0) { // also verifies the checksum
                throw new IOException("it is too long");
            }
            return saved;
        } catch (IllegalArgumentException | IndexOutOfBoundsException invalid) {
            throw new IOException("it is damaged", invalid);
        }
    }

    private static Row read(DataInputStream in) throws IOException {
        String client = in.readUTF();
        String key = in.readUTF();
        int extent = in.readByte();
        Interest interest = new Interest(client, key, extent != 0);
        boolean isFolded = in.readBoolean();
        boolean isExport = interest.isAllKeys() && !isFolded && extent != USES_ALL_KEYS;
        Use use = in.readBoolean() ? Use.POLL : Use.READ;
        long lastMillis = in.readLong();
        return new Row(interest, isFolded, isExport, use, lastMillis, in.readBoolean() ? readSeen(in) : null);
    }

    private static SeenValues readSeen(DataInputStream in) throws IOException {
        String write = in.readUTF();
        return new SeenValues(write.isEmpty() ? null : RecordId.parse(write), in.readLong());
    }
}
