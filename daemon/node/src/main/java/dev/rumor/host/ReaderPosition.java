package dev.rumor.host;

import dev.rumor.client.RecordId;
import dev.rumor.client.protocol.CursorTracker;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.RetiredOrigins;
import dev.rumor.wire.CursorCodec;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// The position of a reader: for each origin, the number of the last record that the reader has received or
/// skipped. It is valid on every node.
final class ReaderPosition {

    /// Records of one origin that the reader has not received yet: those after `after`, up to and including
    /// `upTo`.
    record Unread(Origin origin, long after, long upTo) {}

    private static final int MAX_NEW_ORIGINS = 8;

    private final Map<Origin, Long> numbers;
    private final Map<Origin, Unread> unread = new TreeMap<>();

    /// See [#setUnknown].
    private final Map<Origin, Long> unknown = new HashMap<>();

    private final boolean isCursor;
    private Runnable manyNewOrigins = () -> {};

    /// The last result of [#encode]; null if more than one number has changed since then.
    private String encoded;

    /// The [RetiredOrigins#lastId] of that result.
    private long encodedRetired;

    /// The number of origins of which the reader has received the first record since then.
    private int newOrigins;

    /// The origin whose number has changed since then, or null.
    private Origin advanced;

    /// @param isCursor whether the reader has received records before, so that it gets a gap for all records
    ///     that are missing; otherwise it starts at the oldest available record of a new origin
    ReaderPosition(Map<Origin, Long> numbers, boolean isCursor) {
        this.numbers = new HashMap<>(numbers);
        this.isCursor = isCursor;
    }

    /// Returns the position as a cursor. For a reader that has caught up, usually only one number has changed.
    String encode(CursorCodec codec, RetiredOrigins retired) {
        if (encoded == null || encodedRetired != retired.lastId()) {
            encoded = codec.encode(retired.shorten(numbers));
            encodedRetired = retired.lastId();
        } else if (advanced != null) {
            encoded = new CursorTracker(encoded).advance(new RecordId(advanced.toString(), number(advanced)));
        }
        advanced = null;
        newOrigins = 0;
        return encoded;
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

    long number(Origin origin) {
        return numbers.getOrDefault(origin, 0L);
    }

    /// The records that the reader can receive next, ordered by origin.
    Collection<Unread> unread() {
        return List.copyOf(unread.values());
    }

    int unreadLogs() {
        return unread.size();
    }

    boolean hasUnread(Origin origin) {
        return unread.containsKey(origin);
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
            encoded = null;
        }
        extend(origin, upTo);
    }

    /// See [#extend(Origin, long, long)].
    void extend(Origin origin, long upTo) {
        long after = number(origin);
        if (after < upTo) {
            unread.put(origin, new Unread(origin, after, upTo));
        }
    }

    /// The reader has received or skipped all records of this origin up to this number.
    void advance(Origin origin, long number) {
        boolean isNew = number(origin) == 0;
        if (advanced != null || isNew) {
            encoded = null;
        }
        if (isNew && ++newOrigins >= MAX_NEW_ORIGINS) {
            manyNewOrigins.run();
        }
        advanced = origin;
        numbers.merge(origin, number, Math::max);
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
    }
}
