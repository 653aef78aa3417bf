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
/// @param topics read only records that match these patterns
/// @param limit the maximum number of records; 0 for no limit
public record ReadOptions(String from, Optional<String> topic, TopicPatterns topics, long limit) {

    public ReadOptions {
        Arguments.required(from, "from");
        Arguments.required(topic, "topic");
        Arguments.required(topics, "topics");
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
        return new ReadOptions(cursor, Optional.empty(), TopicPatterns.ALL, 0);
    }

    public ReadOptions topic(String topic) {
        Arguments.required(topic, "topic");
        return new ReadOptions(from, Optional.of(topic), topics, limit);
    }

    public ReadOptions topics(TopicPatterns patterns) {
        return new ReadOptions(from, topic, patterns, limit);
    }

    public ReadOptions limit(long limit) {
        return new ReadOptions(from, topic, topics, limit);
    }
}
