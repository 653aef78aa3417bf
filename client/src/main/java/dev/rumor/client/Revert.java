package dev.rumor.client;

import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A request to write earlier values again.
///
/// @param key a key, or a prefix, which may be empty
/// @param id the write that a key returns to. Without an id and a time, the key returns to its previous value
/// @param time the moment that the keys return to; required for a prefix
/// @param plan empty, or the [RevertPlan#id] that the revert must still have. A revert that is not atomic needs it
/// @param skipsUnknown whether the revert of a prefix leaves out the keys whose state at the time is unknown, instead
///     of failing
@NullMarked
public record Revert(
        String key,
        boolean isPrefix,
        Optional<RecordId> id,
        Optional<Instant> time,
        String plan,
        boolean skipsUnknown) {

    public Revert {
        Arguments.required(key, "key");
        Arguments.required(id, "id");
        Arguments.required(time, "time");
        Arguments.required(plan, "plan");
    }

    /// Restores the value before the last change or deletion, and ignores identical writes. It never deletes the key.
    public static Revert ofKey(String key) {
        return new Revert(key, false, Optional.empty(), Optional.empty(), "", false);
    }

    public static Revert ofKey(String key, RecordId id) {
        return new Revert(key, false, Optional.of(id), Optional.empty(), "", false);
    }

    public static Revert ofKey(String key, Instant time) {
        return new Revert(key, false, Optional.empty(), Optional.of(time), "", false);
    }

    /// Also deletes the keys that did not exist at this time.
    public static Revert ofPrefix(String prefix, Instant time) {
        return new Revert(prefix, true, Optional.empty(), Optional.of(time), "", false);
    }

    public Revert plan(String planId) {
        return new Revert(key, isPrefix, id, time, planId, skipsUnknown);
    }

    public Revert skipUnknown(boolean isSkipped) {
        return new Revert(key, isPrefix, id, time, plan, isSkipped);
    }
}
