package dev.rumor.host.records;

import dev.rumor.client.wire.CursorTracker;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.map.RetiredOrigins;
import dev.rumor.wire.records.CursorCodec;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// The position of a reader: for each origin, the number of the last record that the reader has received or
/// skipped. It is valid on every node.
final class ReaderPosition {

    /// Records of one origin that the reader has not received yet: those after `after`, up to and including
    /// `upTo`.
    record Unread(Origin origin, long after, long upTo) {}

    private static final int MAX_NEW_ORIGINS = 8;

    private final Map<Origin, Long> numbers;
    private final Map<Origin, Unread> unread = new HashMap<>();

    /// See [#firstUnchecked].
    private final TreeSet<Origin> unchecked = new TreeSet<>();

    /// See [#setUnknown].
    private final Map<Origin, Long> unknown = new HashMap<>();

    private final boolean isCursor;
    private Runnable manyNewOrigins = () -> {};

    private boolean usesSuffixes;

    /// The last whole cursor that [#encode] has returned; null if no suffix can describe the changes since then.
    private String encoded;

    /// The [RetiredOrigins#lastId] of that result.
    private long encodedRetired;

    /// The steps of all suffixes since then.
    private int steps;

    /// The number of origins of which the reader has received the first record since the last [#encode].
    private int newOrigins;

    /// The numbers that have changed since the last [#encode].
    private Map<Origin, Long> advanced = new LinkedHashMap<>();

    /// The numbers that have changed since the last [#takeProgress]; null before its first call.
    private Map<Origin, Long> progress;

    /// @param isCursor whether the reader has received records before, so that it gets a gap for all records
    ///     that are missing; otherwise it starts at the oldest available record of a new origin
    ReaderPosition(Map<Origin, Long> numbers, boolean isCursor) {
        this.numbers = new HashMap<>(numbers);
        this.isCursor = isCursor;
    }

    Map<Origin, Long> takeProgress() {
        Map<Origin, Long> taken = progress == null ? Map.of() : progress;
        progress = new HashMap<>();
        return taken;
    }

    ReaderStart toStart() {
        return new ReaderStart(new HashMap<>(numbers), new HashMap<>(unknown));
    }

    void useSuffixes() {
        usesSuffixes = true;
    }

    /// Whether the next cursor is probably too long to repeat.
    boolean needsSuffixes() {
        return usesSuffixes && encoded != null && encoded.length() > CursorTracker.SHORT_CHARACTERS;
    }

    /// Returns the position as a cursor, or as a suffix for the previous result. A whole cursor follows from time to
    /// time, because it can omit the retired origins that the reader has passed.
    String encode(CursorCodec codec, RetiredOrigins retired) {
        encoded = encodedRetired == retired.lastId() ? encoded : null;
        encodedRetired = retired.lastId();
        boolean isSuffix = needsSuffixes() && steps + advanced.size() <= numbers.size();
        String text = isSuffix ? CursorCodec.encodeSuffix(Set.of(), advanced) : encodeWhole(codec, retired);
        encoded = isSuffix ? encoded : text;
        steps = isSuffix ? steps + advanced.size() : 0;
        advanced = new LinkedHashMap<>();
        newOrigins = 0;
        return text;
    }

    /// For a reader that has caught up, usually only one number has changed.
    private String encodeWhole(CursorCodec codec, RetiredOrigins retired) {
        if (encoded == null || steps > 0 || newOrigins > 0 || advanced.size() > 1) {
            return codec.encode(retired.shorten(numbers));
        }
        CursorTracker cursor = new CursorTracker(encoded);
        cursor.update(CursorCodec.encodeSuffix(Set.of(), advanced));
        return cursor.cursor();
    }

    /// @param action runs when the reader has passed many origins that its last cursor lacks
    void onManyNewOrigins(Runnable action) {
        manyNewOrigins = action;
    }

    /// The reader may have received the records up to this number, so it gets a gap instead of them.
    void setUnknown(Origin origin, long upTo) {
        unknown.put(origin, upTo);
    }

    long unknownUpTo(Origin origin) {
        return unknown.getOrDefault(origin, 0L);
    }

    /// Whether the reader has yet to pass records for which it gets a gap; see [#setUnknown].
    boolean hasUnknownAhead() {
        return unknown.keySet().stream()
                .anyMatch(origin -> unread.containsKey(origin) && number(origin) < unknownUpTo(origin));
    }

    long number(Origin origin) {
        return numbers.getOrDefault(origin, 0L);
    }

    /// The records of this origin that the reader can receive next, or null.
    Unread unread(Origin origin) {
        return unread.get(origin);
    }

    /// The first origin whose unread records have changed since its last [#setChecked], or null.
    Origin firstUnchecked() {
        return unchecked.isEmpty() ? null : unchecked.first();
    }

    void setChecked(Origin origin) {
        unchecked.remove(origin);
    }

    int unreadLogs() {
        return unread.size();
    }

    boolean isDone() {
        return unread.isEmpty();
    }

    /// The reader can receive all records of this origin up to this number.
    ///
    /// @param begin the number of the last record before the oldest available one
    void extend(Origin origin, long begin, long upTo) {
        if (!isCursor && !numbers.containsKey(origin)) {
            numbers.put(origin, begin);
            advanced.put(origin, begin);
            encoded = needsSuffixes() ? encoded : null;
        }
        extend(origin, upTo);
    }

    /// See [#extend(Origin, long, long)].
    void extend(Origin origin, long upTo) {
        long after = number(origin);
        if (after < upTo) {
            unread.put(origin, new Unread(origin, after, upTo));
            unchecked.add(origin);
        }
    }

    /// The reader has received or skipped all records of this origin up to this number.
    void advance(Origin origin, long number) {
        if (number(origin) == 0 && ++newOrigins >= MAX_NEW_ORIGINS) {
            manyNewOrigins.run();
        }
        advanced.put(origin, numbers.merge(origin, number, Math::max));
        if (progress != null) {
            progress.put(origin, number(origin));
        }
        Unread rest = unread.remove(origin);
        if (rest != null) {
            extend(origin, rest.upTo);
        }
    }

    /// All records of `from` that follow this number belong to another origin now.
    void move(Origin from, long after, Origin to) {
        encoded = null;
        long number = number(from);
        Unread rest = unread.remove(from);
        numbers.put(to, Math.max(number, after));
        if (number > after) {
            numbers.put(from, after);
        }
        if (rest != null) {
            extend(from, Math.min(rest.upTo, after));
            extend(to, rest.upTo);
        }
    }

    /// The log of this origin does not exist any more.
    ///
    /// @param isRetired whether the cursor is shorter with the number of this origin than without it
    void remove(Origin origin, boolean isRetired) {
        encoded = null;
        if (!isRetired) {
            numbers.remove(origin);
        }
        unread.remove(origin);
        unchecked.remove(origin);
        advanced.remove(origin);
        if (progress != null) {
            progress.remove(origin);
        }
    }
}
