package dev.rumor.host;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Health;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.internal.ClusterResults;
import dev.rumor.client.internal.Contents;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.MapUsage;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecordId;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Converts the types of `dev.rumor.state` to the public types of `dev.rumor.client`, and back.
public final class KeyMapper {

    /// @param isRevert whether the change gets the mark of [KeyAttributes#isRevert]
    /// @param nowMillis milliseconds since 1970
    public static Draft draft(KeyChange change, boolean isRevert, long nowMillis) {
        // An embedded node accepts any duration, but a record can contain only a time that is not negative.
        long millis = Math.clamp(TimeUnit.MILLISECONDS.convert(change.ttl()), -nowMillis, Lifetime.NEVER - nowMillis);
        long expires = change.ttl().isZero() ? Lifetime.NEVER : nowMillis + millis;
        Attributes stored = change.flags() == 0 || change.value() == null
                ? Attributes.NONE
                : Attributes.NONE.withFlags(change.flags());
        return new Draft(
                change.key(),
                change.value(),
                new Lifetime(change.whileUp(), expires),
                change.expected().orElse(null),
                isRevert ? stored.asRevert() : stored);
    }

    public static KeyValue value(KeyEntry entry) {
        return value(entry, "");
    }

    /// @param rollout the rollout that has staged the entry; empty for a stable one
    public static KeyValue value(KeyEntry entry, String rollout) {
        Attributes stored = entry.attributes();
        return value(
                entry.key(),
                entry.isVisible() ? entry.value() : null,
                entry.version().id(),
                entry.wallMillis(),
                entry.lifetime(),
                KeyAttributes.NONE
                        .withFlags(stored.flags())
                        .withRevert(stored.isRevert())
                        .withRollout(rollout));
    }

    /// A write that may have been replaced.
    public static KeyValue value(StateRecordId id, long clock, Change change) {
        return value(
                change.key(),
                change.value(),
                id,
                clock >>> Run.CLOCK_COUNTER_BITS,
                change.lifetime(),
                KeyAttributes.NONE);
    }

    private static KeyValue value(
            String key, byte[] value, StateRecordId id, long millis, Lifetime lifetime, KeyAttributes attributes) {
        boolean expires = lifetime.expiresMillis() != Lifetime.NEVER;
        return new Contents.OfKeyValue(
                        key,
                        value,
                        ApiMapper.id(id.origin(), id.number()),
                        Instant.ofEpochMilli(millis),
                        expires ? Optional.of(Instant.ofEpochMilli(lifetime.expiresMillis())) : Optional.empty(),
                        lifetime.isWhileUp(),
                        attributes)
                .result();
    }

    public static KeyEvent.Conflict conflict(StateEvent.Conflict event) {
        return new KeyEvent.Conflict(value(event.lost()), value(event.winner()));
    }

    public static Health.Keys usage(MapUsage usage, String ownName, boolean isEphemeral, Optional<String> refusal) {
        return ClusterResults.keys(
                usage.keys(),
                usage.limits().maxKeys(),
                usage.bytes(),
                usage.limits().maxBytes(),
                usage.memory(),
                usage.capacity(),
                usage.limitedBy().isEmpty() ? ownName : usage.limitedBy(),
                refusal.orElseGet(() -> KeyMemory.describeProblem(usage, isEphemeral)));
    }

    public static NodeException failure(Preparation.Rejected rejected) {
        ErrorCode code = switch (rejected.kind()) {
            case INVALID -> ErrorCode.INVALID;
            case TOO_LARGE -> ErrorCode.TOO_LARGE;
            case FULL -> ErrorCode.QUOTA;
        };
        return new NodeException(code, rejected.reason());
    }

    public static NodeException failure(Preparation.ConditionFailed failed) {
        String key = failed.key();
        if (failed.current() == null) {
            return NodeException.keyBusy("another client is writing the key '" + key + "' at the moment");
        }
        return failed.current().isEmpty()
                ? NodeException.conditionFailed("the key '" + key + "' does not exist", null)
                : NodeException.conditionFailed(
                        "the current value of the key '" + key + "' has the id " + failed.current(), failed.current());
    }

    private KeyMapper() {}
}
