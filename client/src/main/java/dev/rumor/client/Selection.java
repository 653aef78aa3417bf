package dev.rumor.client;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// The name of [ReadOptions] in release 0.1.
///
/// It is a supertype of [ReadOptions], so that overloads with it are less specific. With an unrelated class, calls
/// such as `client.read(any())` of a mock would be ambiguous.
///
/// @deprecated use [ReadOptions]
@Deprecated(since = "0.2")
@NullMarked
public sealed interface Selection permits ReadOptions {

    static Selection start() {
        return ReadOptions.start();
    }

    static Selection now() {
        return ReadOptions.now();
    }

    static Selection after(String cursor) {
        return ReadOptions.after(cursor);
    }

    String from();

    Optional<String> topic();

    long limit();

    Selection topic(String topic);

    Selection limit(long limit);
}
