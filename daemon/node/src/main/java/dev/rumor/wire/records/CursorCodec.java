package dev.rumor.wire.records;

import dev.rumor.client.wire.CursorTracker;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.state.map.CursorMarks;
import dev.rumor.wire.frame.MalformedException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/// Encodes the position of a reader as text that needs no quoting in a URL, a header or a shell:
///
/// ```
/// prod                            the cluster
/// /web-1~0k3f9x/e3k9x0a1b2c4      the last record that the reader has received of this origin
/// /web-2~1x8a02/e3k9x0a1b2c9      the same for each other origin
/// /0k3x9zp                        CRC32C of everything before it, seven digits in base 36
/// ```
///
/// A node sends one cursor for many records. To get the cursor after a record, the client replaces the number of
/// its origin (see [CursorTracker]). It can also append a *suffix*, whose steps have no checksum:
///
/// ```
/// ,web-1~0k3f9x/e3k9x0a1b2c5      the new number of this origin
/// ,_.v.3k9.1x8~000000             the cursor does not contain this mark any more, see [CursorMarks]
/// ```
///
/// An instance belongs to one thread.
public final class CursorCodec {

    /// The maximum length of a cursor.
    public static final int MAX_CHARACTERS = CursorTracker.MAX_CHARACTERS;

    private static final int CHECKSUM_DIGITS = 7;

    private static final Pattern NUMBER = Pattern.compile("[0-9a-z]{12}");

    /// The part of a cursor for one origin.
    private record Part(Origin origin, long number, String text) {}

    private final String cluster;

    /// The parts of the last encoded cursor. The next cursor usually differs in only one of them.
    private Part[] lastParts = {};

    /// @param cluster the cluster that the cursors belong to
    public CursorCodec(String cluster) {
        this.cluster = cluster;
    }

    /// The codec of the cluster that this cursor names.
    public static CursorCodec of(String cursor) {
        return new CursorCodec(cursor.substring(0, Math.max(0, cursor.indexOf('/'))));
    }

    public String cluster() {
        return cluster;
    }

    /// @param numbers for each origin, the number of the last record that the reader has received
    public String encode(Map<Origin, Long> numbers) {
        if (lastParts.length != numbers.size()) {
            lastParts = new Part[numbers.size()];
        }
        StringJoiner text = new StringJoiner("/").add(cluster);
        int index = 0;
        for (Map.Entry<Origin, Long> each : numbers.entrySet()) {
            text.add(encodePart(index++, each.getKey(), each.getValue()));
        }
        return withChecksum(text.toString());
    }

    private String encodePart(int index, Origin origin, long number) {
        Part last = lastParts[index];
        if (last == null || last.number != number || !last.origin.equals(origin)) {
            lastParts[index] = new Part(origin, number, origin.recordId(number));
        }
        return lastParts[index].text;
    }

    public static String encodeSuffix(Set<Origin> removed, Map<Origin, Long> changed) {
        StringBuilder text = new StringBuilder();
        removed.forEach(origin -> text.append(CursorTracker.STEP).append(origin));
        changed.forEach((origin, number) -> text.append(CursorTracker.STEP).append(origin.recordId(number)));
        return text.toString();
    }

    /// @return for each origin, the number of the last record that the reader has received; in the order of the
    ///     cursor
    /// @throws MalformedException if the cursor is invalid; the message is for users
    public Map<Origin, Long> decode(String text) throws MalformedException {
        if (text.length() > MAX_CHARACTERS) {
            throw new MalformedException(
                    "a cursor has at most " + MAX_CHARACTERS + " characters, not " + text.length());
        }
        String[] steps = text.split(CursorTracker.STEP, -1);
        Map<Origin, Long> numbers = decodeWhole(steps[0]);
        try {
            for (int k = 1; k < steps.length; k++) {
                applyStep(steps[k], numbers);
            }
        } catch (MalformedException invalid) {
            throw new MalformedException("invalid suffix of the cursor: " + invalid.getMessage());
        }
        return numbers;
    }

    /// Only the marks of a watcher are ever removed. Otherwise, a step that has lost its end would make a reader
    /// repeat all records of the origin.
    private static void applyStep(String step, Map<Origin, Long> numbers) throws MalformedException {
        String[] parts = step.split("/", 2);
        Origin origin = OriginCodec.decode(parts[0]);
        if (parts.length == 2) {
            numbers.put(origin, number(parts[1]));
        } else {
            MalformedException.check(CursorMarks.isMark(origin), "a step must end with a record number", step);
            numbers.remove(origin, 0L);
        }
    }

    private Map<Origin, Long> decodeWhole(String text) throws MalformedException {
        int end = text.lastIndexOf('/');
        MalformedException.check(
                end > 0, "the cursor must be one that Rumor has printed, or for records also start or now", text);
        String content = text.substring(0, end);
        if (!withChecksum(content).equals(text)) {
            throw new MalformedException("invalid cursor: checksum mismatch; copy the whole cursor");
        }
        String[] parts = content.split("/", -1);
        if (!parts[0].equals(cluster)) {
            throw new MalformedException("the cursor belongs to the cluster " + MalformedException.quote(parts[0])
                    + ", not to '" + cluster + "'");
        }
        Map<Origin, Long> numbers = new LinkedHashMap<>();
        try {
            for (int k = 1; k < parts.length; k += 2) {
                numbers.put(OriginCodec.decode(parts[k]), number(k + 1 < parts.length ? parts[k + 1] : ""));
            }
        } catch (MalformedException invalid) {
            throw new MalformedException("invalid cursor: " + invalid.getMessage());
        }
        return numbers;
    }

    private static long number(String text) throws MalformedException {
        // Twelve digits in base 36 always fit into a long.
        long number = NUMBER.matcher(text).matches() ? Long.parseLong(text, Character.MAX_RADIX) : -1;
        if (number < 0 || number > Position.MAX_NUMBER) {
            throw new MalformedException(MalformedException.quote(text) + " is not a record number");
        }
        return number;
    }

    private static String withChecksum(String text) {
        CRC32C sum = new CRC32C();
        sum.update(text.getBytes(StandardCharsets.UTF_8));
        String digits = Long.toString(sum.getValue(), Character.MAX_RADIX);
        return text + "/" + "0".repeat(CHECKSUM_DIGITS - digits.length()) + digits;
    }
}
