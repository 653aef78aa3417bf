package dev.rumor.api;

import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/// The answer to a request for a lease; see `LeaseReply` in client.proto.
///
/// @param untilMillis on the clock of the process; empty after a refusal
@NullMarked
public record Renewal(OptionalLong untilMillis, String refusal) {
    public static Renewal until(long millis) {
        return new Renewal(OptionalLong.of(millis), "");
    }

    public static Renewal refused(String reason) {
        return new Renewal(OptionalLong.empty(), reason);
    }
}
