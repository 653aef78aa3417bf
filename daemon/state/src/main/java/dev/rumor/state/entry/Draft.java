package dev.rumor.state.entry;

/// A change that a client requests.
///
/// @param value the new value; null to delete the key
/// @param expected the id of the current write, see [StateRecordId#toString]; [#ABSENT] if the key must not exist;
///     null if the change is unconditional
/// @param attributes those of this key, such as its flags
public record Draft(String key, byte[] value, Lifetime lifetime, String expected, Attributes attributes) {

    public static final String ABSENT = "";

    public Draft {
        lifetime = value == null ? Lifetime.PERMANENT : lifetime;
    }

    /// Writes the value of this entry again, or deletes its key again.
    public static Draft repeat(KeyEntry entry) {
        return new Draft(entry.key(), entry.value(), entry.lifetime(), null, entry.attributes())
                .inPlaceOf(Rank.of(entry));
    }

    /// Lets a repeated write keep the rank of the original, so that it loses against a later write or deletion that has
    /// not arrived yet. An owned entry has no other writer.
    public Draft inPlaceOf(Rank original) {
        Attributes ranked = attributes.withRank(original);
        boolean isPossible = ranked.findProblemWith(Attributes.NONE).isEmpty();
        return isPossible && !SystemKeys.isOwned(key) ? with(ranked) : this;
    }

    public static Draft put(String key, byte[] value) {
        return new Draft(key, value, Lifetime.PERMANENT, null, Attributes.NONE);
    }

    public static Draft delete(String key) {
        return put(key, null);
    }

    public Draft with(Lifetime newLifetime) {
        return new Draft(key, value, newLifetime, expected, attributes);
    }

    public Draft with(Attributes newAttributes) {
        return new Draft(key, value, lifetime, expected, newAttributes);
    }

    /// The change fails if the current value was written by another record.
    public Draft ifMatch(String id) {
        return new Draft(key, value, lifetime, id, attributes);
    }
}
