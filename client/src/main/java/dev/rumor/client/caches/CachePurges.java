package dev.rumor.client.caches;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.RumorClient;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The records that purge a cache. Each has one key as its payload.
@NullMarked
public final class CachePurges {

    /// The empty key stands for all keys.
    public static final List<String> CLEAR = List.of("");

    /// A silent process delays a purge by at most eight seconds.
    public static final Duration DEFAULT_WITHIN = Duration.ofSeconds(10);

    private static final int MAX_CHARACTERS = 500_000;

    private CachePurges() {}

    /// @throws IllegalArgumentException with a sentence for the user
    public static String topic(String cache) {
        return "cache." + ConsumerOptions.checkName(cache, "a cache");
    }

    /// Returns [#CLEAR] for keys that one batch cannot name, because a cache may always forget more.
    ///
    /// @throws IllegalArgumentException if there is no key
    public static List<String> limit(Collection<String> keys) {
        if (keys.isEmpty()) {
            throw new IllegalArgumentException("a purge needs a key");
        }
        boolean fits = fits(keys.size(), keys.stream().mapToLong(String::length).sum())
                && keys.stream().allMatch(UTF_8.newEncoder()::canEncode);
        return fits && !keys.contains("") ? List.copyOf(keys) : CLEAR;
    }

    /// Whether one batch can have this many keys, with this length together.
    public static boolean fits(int keys, long characters) {
        return keys <= RumorClient.MAX_RECORDS && characters <= MAX_CHARACTERS;
    }
}
