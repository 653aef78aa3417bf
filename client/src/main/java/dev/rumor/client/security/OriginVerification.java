package dev.rumor.client.security;

import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Asks the daemon to verify the origins of a read; see `origins` of `ReadRequest` in client.proto.
///
/// @param log gets the warnings of the daemon, on any thread
@NullMarked
public record OriginVerification(TrustedOrigins trusted, Consumer<String> log) {

    /// For a reader that accepts all members.
    public static final OriginVerification NONE = new OriginVerification(TrustedOrigins.ANY, message -> {});

    /// Ignores an empty text.
    public void warn(String text) {
        if (!text.isEmpty()) {
            log.accept("warning: " + text);
        }
    }
}
