package dev.rumor.history;

import dev.rumor.protocol.log.Origin;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Revisions that are sorted by key and never change. Each consists of:
///
/// 1. the length (2 bytes) and the CRC-32C of the header
/// 2. the header: the length (4 bytes) and the CRC-32C of the value, the key, and the fields of [RevisionCodec]
/// 3. the value
final class HistoryFile {

    private static final int PREFIX_BYTES = 6;
    private static final int MAX_HEADER_BYTES = 15 << 10;
    private static final int READ_BYTES = 16 << 10;
    private static final int WRITE_BYTES = 128 << 10;

    /// A reader takes values up to this size from its buffer.
    private static final int SMALL_VALUE_BYTES = 512;

    private static final int MAX_INDEX_ENTRIES = 256;

    // Lengths of revisions without a value.
    private static final int DELETED = -1;
    private static final int MISSING = -2;

    /// The file now ends before the damage, so the caller can try again.
    static final class DamageException extends IOException {
        private static final long serialVersionUID = 1;

        DamageException(String message) {
            super(message);
        }
    }

    private final HistoryMedium medium;
    private final long number;
    private final String name;
    private long size;

    /// The positions of some of the keys that readers have passed.
    private final TreeMap<String, Long> index = new TreeMap<>(Map.of("", 0L));

    private long indexedUpTo;

    HistoryFile(HistoryMedium medium, long number, long size) {
        this.medium = medium;
        this.number = number;
        this.name = HistoryMedium.PREFIX + "-" + number;
        this.size = size;
    }

    long number() {
        return number;
    }

    String name() {
        return name;
    }

    long size() {
        return size;
    }

    void write(Revisions.Source source) throws IOException {
        ByteBuffer out = ByteBuffer.allocate(WRITE_BYTES);
        for (Revisions each = source.next(); each != null; each = source.next()) {
            for (Revision revision : each.all()) {
                write(each.key(), revision, out);
            }
        }
        flush(out);
    }

    private void write(String key, Revision revision, ByteBuffer out) throws IOException {
        if (out.remaining() < PREFIX_BYTES + MAX_HEADER_BYTES) {
            flush(out);
        }
        byte[] value = revision.value().read();
        int start = out.position();
        int withoutValue = revision.isDeletion() ? DELETED : MISSING;
        out.position(start + PREFIX_BYTES).putInt(revision.hasValue() ? value.length : withoutValue);
        out.putInt(RevisionCodec.checksum(value, 0, value.length));
        RevisionCodec.putText(key, out);
        RevisionCodec.encode(revision, out);
        int length = out.position() - start - PREFIX_BYTES;
        out.putChar(start, (char) length);
        out.putInt(start + Character.BYTES, RevisionCodec.checksum(out.array(), start + PREFIX_BYTES, length));
        int done = 0;
        while (value.length - done > out.remaining()) {
            int count = out.remaining();
            flush(out.put(value, done, count));
            done += count;
        }
        out.put(value, done, value.length - done);
    }

    private void flush(ByteBuffer out) throws IOException {
        size += out.position();
        medium.append(name, out.flip());
        out.clear();
    }

    /// Returns this key and all later ones.
    Revisions.Source from(String key) throws IOException {
        Reader reader = new Reader(Objects.requireNonNull(index.floorEntry(key)).getValue());
        do {
            reader.advance();
        } while (reader.revision != null && reader.key.compareTo(key) < 0);
        return reader;
    }

    private void check(boolean isValid, long position) throws DamageException {
        if (!isValid) {
            size = Math.min(size, position);
            throw new DamageException("the file " + name + " is damaged at byte " + position);
        }
    }

    /// @param start the position of the revision
    private record LargeValue(HistoryFile file, long start, long position, int length, int crc) implements OldValue {
        @Override
        public byte[] read() throws IOException {
            byte[] bytes = new byte[length];
            // The JDK allocates direct memory for the whole of each read.
            for (int done = 0; done < length; done += WRITE_BYTES) {
                ByteBuffer part = ByteBuffer.wrap(bytes, done, Math.min(WRITE_BYTES, length - done));
                file.medium.read(file.name, position + done, part);
            }
            file.check(RevisionCodec.checksum(bytes, 0, length) == crc, start);
            return bytes;
        }
    }

    private final class Reader implements Revisions.Source {

        private final Map<Integer, Origin> origins = new HashMap<>();

        /// Between two revisions, its remaining bytes begin at [#position].
        private final ByteBuffer in = ByteBuffer.allocate(READ_BYTES).limit(0);

        private long position;
        private String key = "";
        private @Nullable Revision revision;

        Reader(long position) {
            this.position = position;
        }

        @Override
        public @Nullable Revisions next() throws IOException {
            Revisions result = new Revisions(key);
            while (revision != null && key.equals(result.key())) {
                result.all().add(revision);
                advance();
            }
            return result.all().isEmpty() ? null : result;
        }

        private void require(int bytes) throws IOException {
            if (in.remaining() < bytes) {
                medium.read(name, position, in.clear());
                check(in.flip().remaining() >= bytes, position);
            }
        }

        private void advance() throws IOException {
            if (position >= size) {
                revision = null;
                return;
            }
            require(PREFIX_BYTES);
            int header = in.getChar(in.position());
            require(PREFIX_BYTES + header);
            int crc = RevisionCodec.checksum(in.array(), in.position() + PREFIX_BYTES, header);
            check(header > 0 && crc == in.getInt(in.position() + Character.BYTES), position);
            OldValue value = readValue(PREFIX_BYTES + header);
            int total = PREFIX_BYTES + header + value.length();
            int end = in.position() + total;
            String previous = key;
            key = RevisionCodec.text(in.position(in.position() + PREFIX_BYTES + 2 * Integer.BYTES), previous);
            revision = RevisionCodec.decode(in, value, revision, origins);
            if (position > indexedUpTo + Math.max(READ_BYTES, size / MAX_INDEX_ENTRIES) && !key.equals(previous)) {
                index.put(key, position);
                indexedUpTo = position;
            }
            in.position(Math.min(end, in.limit()));
            position += total;
        }

        private OldValue readValue(int offset) throws IOException {
            int length = in.getInt(in.position() + PREFIX_BYTES);
            int crc = in.getInt(in.position() + PREFIX_BYTES + Integer.BYTES);
            if (length < 0) {
                return length == DELETED ? OldValue.None.DELETED : OldValue.None.MISSING;
            }
            if (length > SMALL_VALUE_BYTES) {
                return new LargeValue(HistoryFile.this, position, position + offset, length, crc);
            }
            require(offset + length);
            byte[] bytes = new byte[length];
            in.get(in.position() + offset, bytes);
            check(RevisionCodec.checksum(bytes, 0, length) == crc, position);
            return new OldValue.InMemory(bytes);
        }
    }
}
