package dev.rumor.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/// Encodes a revision without its value. Numbers are big-endian. A text is a length of two bytes, and UTF-8.
final class RevisionCodec {

    private static final Revision.Past[] PASTS = Revision.Past.values();

    // The bits above the ordinal of the past.
    private static final int WHILE_UP = 4;
    private static final int EXPIRES = 8;
    private static final int HAS_FLAGS = 16;
    private static final int OF_ROLLOUT = 32;
    private static final int UNKNOWN_END = 64;

    private RevisionCodec() {}

    /// The bytes of a revision in a [HistoryFile].
    static long size(String key, Revision revision) {
        Authorship by = revision.authorship();
        int optional = (revision.flags() == 0 ? 0 : 8) + (revision.lifetime().isPermanent() ? 0 : 8);
        int texts = utf8Bytes(key)
                + revision.version().id().origin().name().length()
                + utf8Bytes(by.label())
                + utf8Bytes(by.message());
        return 59L + optional + texts + revision.value().length();
    }

    /// Allocates nothing for ASCII.
    private static int utf8Bytes(String text) {
        for (int k = 0; k < text.length(); k++) {
            if (text.charAt(k) > 0x7f) {
                return text.getBytes(UTF_8).length;
            }
        }
        return text.length();
    }

    static void encode(Revision revision, ByteBuffer out) {
        StateRecordId id = revision.version().id();
        Lifetime lifetime = revision.lifetime();
        int bits = revision.past().ordinal()
                | (revision.isOfRollout() ? OF_ROLLOUT : 0)
                | (revision.hasUnknownEnd() ? UNKNOWN_END : 0)
                | (lifetime.isWhileUp() ? WHILE_UP : 0)
                | (lifetime.expiresMillis() == Lifetime.NEVER ? 0 : EXPIRES)
                | (revision.flags() == 0 ? 0 : HAS_FLAGS);
        out.put((byte) bits);
        putText(id.origin().name(), out);
        out.putInt(id.origin().tag()).putLong(id.number());
        out.putLong(revision.timestamp()).putLong(revision.millis());
        if ((bits & EXPIRES) != 0) {
            out.putLong(lifetime.expiresMillis());
        }
        if ((bits & HAS_FLAGS) != 0) {
            out.putLong(revision.flags());
        }
        putText(revision.authorship().label(), out);
        putText(revision.authorship().message(), out);
        out.putLong(revision.earlier());
    }

    /// @param previous the result shares its equal parts with this revision
    /// @param origins those of earlier calls, by tag
    static Revision decode(ByteBuffer in, OldValue value, @Nullable Revision previous, Map<Integer, Origin> origins) {
        int bits = in.get();
        Origin origin = previous == null ? null : previous.version().id().origin();
        String name = text(in, origin == null ? "" : origin.name());
        int tag = in.getInt();
        origin = origin != null && origin.tag() == tag ? origin : origins.get(tag);
        if (origin == null || !origin.name().equals(name)) {
            origin = new Origin(name, tag);
            origins.put(tag, origin);
        }
        Authorship by = previous == null ? Authorship.NONE : previous.authorship();
        StateRecordId id = new StateRecordId(origin, in.getLong());
        return new Revision(
                new WriteVersion(in.getLong(), id),
                in.getLong(),
                value,
                new Lifetime((bits & WHILE_UP) != 0, (bits & EXPIRES) == 0 ? Lifetime.NEVER : in.getLong()),
                (bits & HAS_FLAGS) == 0 ? 0 : in.getLong(),
                new Authorship(text(in, by.label()), text(in, by.message())),
                (bits & OF_ROLLOUT) != 0,
                PASTS[bits % WHILE_UP],
                in.getLong(),
                (bits & UNKNOWN_END) != 0);
    }

    static void putText(String text, ByteBuffer out) {
        byte[] bytes = text.getBytes(UTF_8);
        out.putChar((char) bytes.length).put(bytes);
    }

    /// @param likely is returned instead of a copy if it is the same ASCII text
    static String text(ByteBuffer in, String likely) {
        int length = in.getChar();
        int start = in.position();
        byte[] bytes = in.position(start + length).array();
        boolean isSame = length == likely.length();
        for (int k = length - 1; isSame && k >= 0; k--) {
            isSame = bytes[start + k] == likely.charAt(k);
        }
        return isSame ? likely : new String(bytes, start, length, UTF_8);
    }

    static int checksum(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }
}
