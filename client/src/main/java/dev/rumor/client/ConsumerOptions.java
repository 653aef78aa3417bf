package dev.rumor.client;

import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Describes a [RecordConsumer].
///
/// ```java
/// ConsumerOptions options = ConsumerOptions.of("purge", "cache.*").expiry(Duration.ofDays(7));
/// ```
///
/// @param name 1 to 64 of `A-Z a-z 0-9 . _ -`, and not only dots
/// @param topics the client needs the right `read` for all of them
/// @param from where a new consumer starts: `now`, `start` or a cursor. An existing one ignores it
/// @param expiry the daemon removes the consumer when it has been stopped for this time: 1 s to 36,500 days, or zero
///     for a [#temporary] one
/// @param file the job file of `rumor apply` that defines the consumer; empty for any other consumer
@NullMarked
public record ConsumerOptions(String name, TopicPatterns topics, String from, Optional<Duration> expiry, String file) {

    /// The maximum number of durable consumers of one daemon.
    public static final int MAX_PER_DAEMON = 128;

    /// The maximum number of durable consumers that one client name has on one daemon.
    public static final int MAX_PER_CLIENT = 64;

    /// The maximum number of temporary consumers of one daemon. Each process counts.
    public static final int MAX_TEMPORARY = 512;

    private static final int MAX_PATH_CHARACTERS = 4_096;

    /// @throws IllegalArgumentException with a sentence for the user
    public ConsumerOptions {
        checkName(name);
        Arguments.required(topics, "topics");
        Arguments.required(from, "from");
        Arguments.required(expiry, "expiry").filter(time -> !time.isZero()).ifPresent(ConsumerOptions::checkExpiry);
        if (Arguments.required(file, "file").length() > MAX_PATH_CHARACTERS) {
            throw new IllegalArgumentException("the path of a job file has at most 4,096 characters");
        }
    }

    public ConsumerOptions(String name, TopicPatterns topics, String from, Optional<Duration> expiry) {
        this(name, topics, from, expiry, "");
    }

    /// A consumer that starts now, and never expires.
    ///
    /// @param topics see [TopicPatterns]; none for all topics
    public static ConsumerOptions of(String name, String... topics) {
        TopicPatterns patterns =
                Arguments.required(topics, "topics").length == 0 ? TopicPatterns.ALL : TopicPatterns.of(topics);
        return new ConsumerOptions(name, patterns, ReadOptions.now().from(), Optional.empty());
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

    public ConsumerOptions from(String start) {
        return new ConsumerOptions(name, topics, start, expiry, file);
    }

    public ConsumerOptions expiry(Duration time) {
        checkExpiry(Arguments.required(time, "time"));
        return new ConsumerOptions(name, topics, from, Optional.of(time), file);
    }

    /// A consumer that belongs to one [RecordConsumer], and ends with it. Many processes can use its name at once, and
    /// each gets all records. It needs the cluster version 0.7.
    public ConsumerOptions temporary() {
        return new ConsumerOptions(name, topics, from, Optional.of(Duration.ZERO), file);
    }

    public boolean isTemporary() {
        return expiry.filter(Duration::isZero).isPresent();
    }
}
