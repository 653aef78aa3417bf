package dev.rumor.client;

import java.util.Optional;

/// Which records to read.
///
/// ```java
/// ReadOptions options = ReadOptions.after(cursor).topic("orders");
/// ```
///
/// @param from where to start: a cursor, `start` or `now`
/// @param topic if present, read only records of this topic
/// @param limit the maximum number of records; 0 for no limit
@SuppressWarnings("deprecation")
public record ReadOptions(String from, Optional<String> topic, long limit) {

    public ReadOptions {
        Arguments.required(from, "from");
        Arguments.required(topic, "topic");
        if (limit < 0) {
            throw new IllegalArgumentException("the limit must be 0 or more, not " + limit);
        }
    }

    /// Reads all records, starting with the oldest one that is available.
    public static ReadOptions start() {
        return after("start");
    }

    /// Reads only new records.
    public static ReadOptions now() {
        return after("now");
    }

    /// Reads only the records after a cursor, see [ReadEvent#cursor].
    public static ReadOptions after(String cursor) {
        Arguments.required(cursor, "cursor");
        return new ReadOptions(cursor, Optional.empty(), 0);
    }

    public ReadOptions topic(String topic) {
        Arguments.required(topic, "topic");
        return new ReadOptions(from, Optional.of(topic), limit);
    }

    public ReadOptions limit(long limit) {
        return new ReadOptions(from, topic, limit);
    }
}
