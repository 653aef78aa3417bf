package dev.rumor.usage;

import dev.rumor.client.KeyValue;
import dev.rumor.client.RecordId;
import dev.rumor.protocol.log.Hash;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Identifies the values of a key or a prefix at one moment.
///
/// @param newest null if there was no value
/// @param hash of the keys and ids of a prefix; 0 for a single key
record SeenValues(@Nullable RecordId newest, long hash) {

    static final SeenValues NONE = new SeenValues(null, 0);

    static SeenValues of(@Nullable KeyValue value) {
        return value == null ? NONE : new SeenValues(value.id(), 0);
    }

    String write() {
        return newest == null ? "" : newest.toString();
    }

    /// Collects the values of a prefix.
    static final class Builder {
        private @Nullable RecordId newest;
        private Instant time = Instant.MIN;
        private long hash;

        void add(KeyValue value) {
            RecordId id = value.id();
            hash += Hash.combine(
                    Hash.combine(value.key().hashCode(), id.origin().hashCode()), id.number());
            if (newest == null
                    || value.time().isAfter(time)
                    || value.time().equals(time) && id.number() > newest.number()) {
                newest = id;
                time = value.time();
            }
        }

        SeenValues build() {
            return new SeenValues(newest, hash);
        }
    }
}
