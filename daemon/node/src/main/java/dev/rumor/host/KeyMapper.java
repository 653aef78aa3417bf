package dev.rumor.host;

import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.Change;
import dev.rumor.state.Draft;
import dev.rumor.state.KeyEntry;
import dev.rumor.state.Lifetime;
import dev.rumor.state.StateEvent;
import dev.rumor.state.StateRecordId;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Converts the types of `dev.rumor.state` to the public types of `dev.rumor.client`, and back.
public final class KeyMapper {

    /// @param nowMillis milliseconds since 1970
    /// @throws IllegalArgumentException with a sentence for the user if the key is invalid
    static Draft draft(KeyChange change, long nowMillis) {
        checkKey(change.key());
        // An embedded node accepts any duration, but a record can contain only a time that is not negative.
        long millis = Math.clamp(TimeUnit.MILLISECONDS.convert(change.ttl()), -nowMillis, Lifetime.NEVER - nowMillis);
        long expires = change.ttl().isZero() ? Lifetime.NEVER : nowMillis + millis;
        return new Draft(
                change.key(),
                change.value(),
                new Lifetime(change.whileUp(), expires),
                change.expected().orElse(null));
    }

    public static KeyValue value(KeyEntry entry) {
        return value(
                entry.key(),
                entry.isVisible() ? entry.value() : null,
                entry.version().id(),
                entry.wallMillis(),
                entry.lifetime());
    }

    /// A write that may have been replaced.
    static KeyValue value(StateRecordId id, long clock, Change change) {
        return value(change.key(), change.value(), id, clock >>> Run.CLOCK_COUNTER_BITS, change.lifetime());
    }

    private static KeyValue value(String key, byte[] value, StateRecordId id, long millis, Lifetime lifetime) {
        boolean expires = lifetime.expiresMillis() != Lifetime.NEVER;
        return new KeyValue(
                key,
                value,
                ApiMapper.id(id.origin(), id.number()),
                Instant.ofEpochMilli(millis),
                expires ? Optional.of(Instant.ofEpochMilli(lifetime.expiresMillis())) : Optional.empty(),
                lifetime.isWhileUp());
    }

    static KeyEvent conflict(StateEvent.Conflict event) {
        return new KeyEvent.Conflict(value(event.lost()), value(event.winner()));
    }

    /// @throws IllegalArgumentException with a sentence for the user if this cannot be a key
    public static void checkKey(String key) {
        String problem = Change.findProblem(key);
        if (!problem.isEmpty()) {
            throw new IllegalArgumentException(problem);
        }
    }

    /// Returns a sentence for the user.
    ///
    /// @param current see [KeyValues.WriteCallback#conditionFailed]
    public static String conditionFailed(String key, String current) {
        if (current == null) {
            return "another client is writing the key '" + key + "' at the moment";
        }
        return current.isEmpty()
                ? "the key '" + key + "' does not exist"
                : "the current value of the key '" + key + "' has the id " + current;
    }

    private KeyMapper() {}
}
