package dev.rumor.wire.records;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.protobuf.CodedInputStream;
import dev.rumor.client.wire.Format1Id;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.frame.MalformedException;
import java.io.IOException;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;

/// Converts a cursor of release 0.1 to positions in the migrated logs:
///
/// ```
/// AdX-Q8EBqTfG…         the positions, in base64url
/// ~n1~mwow0tvj~42       optional: the id of a later record that the reader has received
/// ~0k3x9zp              CRC32C of everything before it, seven digits in base 36
/// ```
///
/// The positions begin with the version and a hash of the cluster name. For each node, they contain a hash of its
/// name, an epoch before which the reader has received everything, and the last received sequence of later epochs.
@NullMarked
public final class Format1Cursor {
    private static final int VERSION = 1;
    private static final Pattern FORMAT =
            Pattern.compile("(([A-Za-z0-9_-]+)(?:~([A-Za-z0-9._-]{1,64})~([1-9a-z][0-9a-z]{0,12})~([1-9][0-9]{0,18}))?)"
                    + "~([0-9a-z]{7})");

    private final List<Format1Id> logs;
    private final Map<Long, String> namesByHash = new HashMap<>();
    private final Map<Origin, Long> numbers = new TreeMap<>();

    private Format1Cursor(Map<Origin, Long> newest, Collection<String> names) {
        logs = newest.entrySet().stream()
                .flatMap(log -> Format1Id.of(log.getKey().name(), log.getKey().tag(), log.getValue()).stream())
                .toList();
        List.of(".", "..").forEach(this::addName);
        names.forEach(this::addName);
        logs.forEach(log -> addName(log.node()));
    }

    private void addName(String name) {
        namesByHash.put(Hash.of(name), Format1Id.name(name));
    }

    /// Whether the text has the form of a cursor of 0.1. No later cursor has this form.
    public static boolean matches(String text) {
        return text.length() <= CursorCodec.MAX_CHARACTERS
                && FORMAT.matcher(text).matches();
    }

    /// @param newest the number of the last record of each log of this node
    /// @param names the names of the members, whose records this node may not have yet
    /// @return for each origin, the number of the last record that the reader has received
    /// @throws MalformedException if the cursor is invalid; the message is for users
    public static Map<Origin, Long> decode(
            String text, String cluster, Map<Origin, Long> newest, Collection<String> names) throws MalformedException {
        Matcher parts = FORMAT.matcher(text);
        if (!parts.matches() || checksum(parts.group(1)) != Long.parseLong(parts.group(6), Character.MAX_RADIX)) {
            throw invalid("its checksum does not match; copy the whole cursor");
        }
        Format1Cursor cursor = new Format1Cursor(newest, names);
        try {
            boolean hasPositions = cursor.addPositions(Base64.getUrlDecoder().decode(parts.group(2)), cluster);
            if (parts.group(3) != null) {
                long epoch = Long.parseLong(parts.group(4), Character.MAX_RADIX);
                cursor.add(new Format1Id(parts.group(3), epoch, Long.parseLong(parts.group(5))));
            }
            if (cursor.logs.isEmpty() && (hasPositions || parts.group(3) != null)) {
                throw invalid("this node has no records of that release; use start or now");
            }
        } catch (IOException | IllegalArgumentException e) {
            throw invalid("its content is invalid");
        }
        return cursor.numbers;
    }

    private static long checksum(String text) {
        CRC32C sum = new CRC32C();
        sum.update(text.getBytes(US_ASCII));
        return sum.getValue();
    }

    private static MalformedException invalid(String reason) {
        return new MalformedException("the cursor is from Rumor 0.1, and " + reason);
    }

    /// Returns whether there are any positions.
    private boolean addPositions(byte[] bytes, String cluster) throws IOException, MalformedException {
        CodedInputStream in = CodedInputStream.newInstance(bytes);
        if (in.readRawByte() != VERSION) {
            throw invalid("its version is unknown");
        }
        if (in.readFixed32() != (int) Hash.of(cluster)) {
            throw invalid("it belongs to another cluster than '" + cluster + "'");
        }
        boolean hasPositions = !in.isAtEnd();
        while (!in.isAtEnd()) {
            String name = namesByHash.get(in.readFixed64()); // null for a former member without stored records
            long epoch = in.readUInt64();
            for (Format1Id log : logs) {
                if (log.node().equals(name) && log.epoch() < epoch) {
                    add(new Format1Id(log.node(), log.epoch(), Format1Id.MAX_SEQUENCE));
                }
            }
            for (int left = in.readUInt32(); left > 0; left--) {
                epoch += in.readUInt64();
                long sequence = in.readUInt64();
                if (name != null) {
                    add(new Format1Id(name, epoch, sequence));
                }
            }
        }
        return hasPositions;
    }

    private void add(Format1Id received) {
        numbers.merge(Format1Stream.origin(received.node(), received.tag()), received.number(), Math::max);
    }
}
