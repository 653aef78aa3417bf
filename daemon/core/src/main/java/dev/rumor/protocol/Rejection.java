package dev.rumor.protocol;

import org.jspecify.annotations.NullMarked;

/// Why the node does not perform the request of a client.
///
/// @param reason a sentence that names the limit
@NullMarked
public record Rejection(Effect.Reject.Kind kind, String reason) {

    public Effect.Reject of(long request) {
        return new Effect.Reject(request, reason, kind);
    }
}
