package dev.rumor.client;

import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Describes a [RecordConsumer].
///
/// ```java
/// ConsumerOptions options = ConsumerOptions.of("purge", "cache.*").expiry(Duration.ofDays(7));
/// ```
@NullMarked
public final class ConsumerOptions {

    /// The maximum number of durable consumers of one daemon.
    public static final int MAX_PER_DAEMON = 128;

    /// The maximum number of durable consumers that one client name has on one daemon.
    public static final int MAX_PER_CLIENT = 64;

    /// The maximum number of temporary consumers of one daemon. Each process counts.
    public static final int MAX_TEMPORARY = 512;

    private static final int MAX_PATH_CHARACTERS = 4_096;

    private final String name;
    private final TopicPatterns topics;
    private final String from;
    private final Optional<Duration> expiry;
    private final boolean isTemporary;
    private final String file;

    private ConsumerOptions(
            String name,
            TopicPatterns topics,
            String from,
            Optional<Duration> expiry,
            boolean isTemporary,
            String file) {
        this.name = checkName(name);
        this.topics = Arguments.required(topics, "topics");
        this.from = Arguments.required(from, "from");
        this.expiry = expiry;
        this.isTemporary = isTemporary;
        this.file = file;
    }

    /// A consumer that starts now, and never expires.
    ///
    /// @param name 1 to 64 of `A-Z a-z 0-9 . _ -`, and not only dots
    /// @param topics see [TopicPatterns]; none for all topics. The client needs the right `read` for all of them
    /// @throws IllegalArgumentException with a sentence for the user
    public static ConsumerOptions of(String name, String... topics) {
        return of(
                name, Arguments.required(topics, "topics").length == 0 ? TopicPatterns.ALL : TopicPatterns.of(topics));
    }

    /// Like [#of(String, String...)].
    public static ConsumerOptions of(String name, TopicPatterns topics) {
        return new ConsumerOptions(name, topics, ReadOptions.now().from(), Optional.empty(), false, "");
    }

    /// Returns the name.
    ///
    /// @throws IllegalArgumentException with a sentence for the user
    public static String checkName(String name) {
        return checkName(name, "a consumer");
    }

    /// Like [#checkName(String)], for another subject, such as `a watch`.
    public static String checkName(String name, String subject) {
        // A name is a segment of a URL, in which `.` and `..` have another meaning.
        if (!Arguments.required(name, "name").matches("[\\w.-]{1,64}") || name.matches("\\.+")) {
            throw new IllegalArgumentException(
                    "the name of " + subject + " must be 1 to 64 of A-Z a-z 0-9 . _ -, and not only dots");
        }
        return name;
    }

    private static void checkExpiry(Duration time) {
        if (time.getSeconds() < 1 || time.compareTo(Duration.ofDays(Quantity.MAX_TTL_DAYS)) > 0) {
            throw new IllegalArgumentException("the expiry of a consumer must be 1 s to "
                    + Quantity.number(Quantity.MAX_TTL_DAYS) + " d, not " + Quantity.format(time));
        }
    }

    /// Where a new consumer starts: `now`, `start` or a cursor. An existing one ignores it.
    public ConsumerOptions from(String start) {
        return new ConsumerOptions(name, topics, start, expiry, isTemporary, file);
    }

    /// A durable consumer that the daemon removes when it has been stopped for this time.
    ///
    /// @param time 1 s to 36,500 days
    public ConsumerOptions expiry(Duration time) {
        checkExpiry(Arguments.required(time, "time"));
        return new ConsumerOptions(name, topics, from, Optional.of(time), false, file);
    }

    /// A consumer that belongs to one [RecordConsumer], and ends with it. Many processes can use its name at once, and
    /// each gets all records. It has no expiry.
    public ConsumerOptions temporary() {
        return new ConsumerOptions(name, topics, from, Optional.empty(), true, file);
    }

    /// A consumer that a job file defines. `rumor apply` removes it when this file is gone.
    public ConsumerOptions file(String path) {
        if (Arguments.required(path, "path").length() > MAX_PATH_CHARACTERS) {
            throw new IllegalArgumentException("the path of a job file has at most 4,096 characters");
        }
        return new ConsumerOptions(name, topics, from, expiry, isTemporary, path);
    }

    public String name() {
        return name;
    }

    public TopicPatterns topics() {
        return topics;
    }

    public String from() {
        return from;
    }

    public Optional<Duration> expiry() {
        return expiry;
    }

    public boolean isTemporary() {
        return isTemporary;
    }

    /// Empty unless a job file defines the consumer.
    public String file() {
        return file;
    }

    private List<Object> values() {
        return List.of(name, topics, from, expiry, isTemporary, file);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ConsumerOptions that && values().equals(that.values());
    }

    @Override
    public int hashCode() {
        return values().hashCode();
    }

    @Override
    public String toString() {
        return "ConsumerOptions" + values();
    }
}
