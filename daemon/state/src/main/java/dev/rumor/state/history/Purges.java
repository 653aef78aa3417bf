package dev.rumor.state.history;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.SystemKeys;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The keys whose earlier values an admin has removed. Each purge is a permanent system entry, so it also reaches
/// absent members, and applies to records that arrive late or are read again.
///
/// @param byKey the entries of the purges, under the keys that they purge
/// @param newest the highest timestamp of a purge, or 0
public record Purges(Entries byKey, long newest) {

    public static final String NAMES = "purge/";
    public static final Purges NONE = new Purges(Entries.EMPTY, 0);

    private static final String PREFIX = SystemKeys.of(NAMES);

    /// A flag of the entry.
    private static final long DELETES_BROADCASTS = 1;

    /// The value is the timestamp of the write that remains, or 0, followed by the key.
    ///
    /// @param hash of the key, which alone can have the maximum length of a name
    public static Draft draft(String key, String hash, @Nullable KeyEntry current, boolean deletesBroadcasts) {
        return Draft.put(
                        PREFIX + hash,
                        new Encoder()
                                .fixed(Long.reverseBytes(keptOf(current)))
                                .raw(key.getBytes(UTF_8))
                                .toBytes())
                .with(Attributes.NONE.withFlags(deletesBroadcasts ? DELETES_BROADCASTS : 0));
    }

    /// The timestamp of the write that a purge leaves, or 0.
    public static long keptOf(@Nullable KeyEntry current) {
        return current == null || current.isTombstone() ? 0 : current.timestamp();
    }

    /// Empty unless this entry is a purge.
    public static Optional<String> purgedKey(String name, byte @Nullable [] value) {
        return name.startsWith(PREFIX) && value != null && value.length > Long.BYTES
                ? Optional.of(new String(value, Long.BYTES, value.length - Long.BYTES, UTF_8))
                : Optional.empty();
    }

    /// Returns this object unless the entry is a purge.
    Purges with(KeyEntry entry) {
        return purgedKey(entry.key(), entry.value())
                .map(key ->
                        KeyEntry.permanent(key, entry.version(), 0, entry.value(), entry.writes(), entry.attributes()))
                .map(purge -> new Purges(
                        byKey.with(purge), Math.max(newest, purge.version().timestamp())))
                .orElse(this);
    }

    /// That of the latest purge of this key, or 0.
    public long timestamp(String key) {
        KeyEntry purge = byKey.get(key);
        return purge == null ? 0 : purge.timestamp();
    }

    /// The [#keptOf] of the latest purge of this key.
    public long kept(String key) {
        KeyEntry purge = byKey.get(key);
        return purge == null ? 0 : Long.reverseBytes(Decoder.fixed(purge.value()));
    }

    public boolean covers(String key, long timestamp) {
        KeyEntry purge = byKey.get(key);
        return purge != null && timestamp <= purge.timestamp() && timestamp != kept(key);
    }

    /// Whether the purge of this key may delete the broadcasts that precede its values in the log.
    public boolean deletesBroadcasts(String key) {
        KeyEntry purge = byKey.get(key);
        return purge != null && (purge.attributes().flags() & DELETES_BROADCASTS) != 0;
    }

    public boolean covers(KeyEntry entry) {
        return covers(entry.key(), entry.version().timestamp());
    }

    /// A hash that changes whenever purged values may have left the map. A purge can arrive before the write that has
    /// replaced the value, and precedes the deletion of the rollouts that contain it.
    long settledIn(Entries map) {
        long hash = 0;
        for (KeyEntry purge : byKey.list("")) {
            KeyEntry current = map.get(purge.key());
            hash += current != null && !current.isTombstone() && covers(current) ? 0 : Entries.hash(purge);
        }
        for (KeyEntry plan : newest == 0 ? List.<KeyEntry>of() : map.list(SystemKeys.of(RolloutKeys.NAME))) {
            hash += plan.isVisible() && plan.version().timestamp() < newest ? Entries.hash(plan) : 0;
        }
        return hash;
    }

    void applyTo(Revisions key) {
        for (int k = 0; byKey.size() > 0 && k < key.all().size(); k++) {
            Revision each = key.all().get(k);
            if (each.hasValue() && covers(key.key(), each.timestamp())) {
                key.removeValue(k);
            }
        }
    }
}
