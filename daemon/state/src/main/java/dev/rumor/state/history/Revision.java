package dev.rumor.state.history;

import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.WriteVersion;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One write of a key.
///
/// @param author `+` and a verified name, `?` and a stated name, or empty
/// @param isOfRollout whether the write loses against each plain write that it has not seen. A write that a node
///     repeats with its original rank does so too
/// @param earlier a timestamp whose meaning depends on `past`
/// @param hasUnknownEnd whether a comparison has deleted the value. It does not name the writes that have followed
/// @param isRepeat whether the revision before it is known to have the [same value][#hasSameValue]
/// @param isLate whether the write may have restored a deleted key
/// @param isRevert whether a revert or an undo has made the write; false in the history of releases before 0.8
public record Revision(
        WriteVersion version,
        long millis,
        OldValue value,
        Lifetime lifetime,
        long flags,
        String author,
        String message,
        boolean isOfRollout,
        Past past,
        long earlier,
        boolean hasUnknownEnd,
        boolean isRepeat,
        boolean isLate,
        boolean isRevert) {

    /// An expiry and the time of its write come from two readings of a clock, so equal TTLs can differ slightly.
    private static final long TTL_TOLERANCE_MILLIS = 1_000;

    /// The state of the key before the write. The store contains the ordinals, and the higher one wins in a merge.
    public enum Past {
        /// The revision comes from the map, and not from its record.
        UNKNOWN,
        /// `earlier` is the timestamp of the replaced write.
        REPLACED,
        /// The writer did not know the key. `earlier` is the newest deletion that it had forgotten, or 0.
        CREATED,
        /// The history has removed the previous write.
        REMOVED,
        /// The history omits writes since the timestamp `earlier`, which all had this value. Files contain a flag and
        /// [Revision#storedPast].
        REPEATED
    }

    static Revision of(WriteVersion version, long millis, Change change, String topic, Attributes ofRecord) {
        List<WriteVersion> seen = change.seen().newest();
        Attributes attributes = ofRecord.with(change.attributes()); // as in the entry of the map
        return new Revision(
                version,
                millis,
                content(change.value(), Lifetime.PERMANENT),
                change.lifetime(),
                flagsOf(attributes),
                authorOf(topic, attributes),
                messageOf(attributes),
                attributes.rank() != null,
                seen.isEmpty() ? Past.CREATED : Past.REPLACED,
                seen.isEmpty() ? change.seen().upTo() : seen.getFirst().timestamp(),
                false,
                false,
                false,
                attributes.isRevert());
    }

    static Revision of(KeyEntry entry) {
        return new Revision(
                entry.version(),
                entry.wallMillis(),
                content(entry.value(), entry.lifetime()),
                entry.lifetime(),
                flagsOf(entry.attributes()),
                authorOf("", entry.attributes()),
                messageOf(entry.attributes()),
                entry.attributes().rank() != null,
                Past.UNKNOWN,
                0,
                false,
                false,
                false,
                entry.attributes().isRevert());
    }

    /// A tombstone with a lifetime is a value that has ended.
    private static OldValue content(byte @Nullable [] value, Lifetime lifetime) {
        if (value != null) {
            return new OldValue.InMemory(value);
        }
        return lifetime.isPermanent() ? OldValue.None.DELETED : OldValue.None.MISSING;
    }

    private static long flagsOf(Attributes attributes) {
        return attributes.isEmpty() ? 0 : attributes.flags();
    }

    /// @param topic that of the record. It names the author, unless the attributes do
    public static String authorOf(String topic, Attributes attributes) {
        return attributes.isEmpty()
                ? topic
                : attributes
                        .author()
                        .map(each -> (each.isVerified() ? "+" : "?") + each.name())
                        .orElse(topic);
    }

    private static String messageOf(Attributes attributes) {
        return attributes.isEmpty() ? "" : attributes.message();
    }

    /// The bytes that count towards the size of the history.
    public long size(String key) {
        return 59L
                + key.length()
                + version.id().origin().name().length()
                + author.length()
                + message.length()
                + value.length();
    }

    public long timestamp() {
        return version.timestamp();
    }

    public boolean hasValue() {
        return !(value instanceof OldValue.None);
    }

    boolean isDeletion() {
        return value == OldValue.None.DELETED;
    }

    public boolean isMissing() {
        return value == OldValue.None.MISSING;
    }

    boolean isWrite(WriteVersion other) {
        return version.isSameWrite(other);
    }

    /// Whether both are deletions, or have the same bytes, flags and kind of lifetime. False if a value is missing.
    public boolean hasSameValue(Revision other) {
        if (!hasValue() || !other.hasValue()) {
            return isDeletion() && other.isDeletion();
        }
        return flags == other.flags
                && value.length() == other.value.length()
                && (lifetime.equals(other.lifetime) || hasSameTtl(other))
                && Arrays.equals(value.read(), other.value.read());
    }

    private boolean hasSameTtl(Revision other) {
        long own = lifetime.expiresMillis() - millis;
        long others = other.lifetime.expiresMillis() - other.millis;
        return lifetime.isWhileUp() == other.lifetime.isWhileUp()
                && Math.abs(own - others) <= TTL_TOLERANCE_MILLIS + Math.min(own, others) / 100;
    }

    /// Whether this revision stands for the omitted writes around this timestamp.
    public boolean omits(long timestamp) {
        return past == Past.REPEATED && earlier < timestamp && timestamp < timestamp();
    }

    /// The past in the stored form, which has no constant for omitted renewals.
    public Past storedPast() {
        if (past != Past.REPEATED) {
            return past;
        }
        return lifetime.isPermanent() ? Past.REPLACED : Past.REMOVED;
    }

    /// Combines two reports of the same write. A copy of the map can report a deleted value as a deletion.
    Revision merge(Revision later) {
        Revision informed = later.past.compareTo(past) > 0 ? later : this;
        return new Revision(
                later.version,
                millis,
                later.hasValue() || isDeletion() ? later.value : value,
                lifetime,
                flags,
                author.isEmpty() ? later.author : author,
                author.isEmpty() ? later.message : message,
                isOfRollout,
                informed.past,
                informed.earlier,
                hasUnknownEnd || later.hasUnknownEnd || isDeletion() != later.isDeletion(),
                isRepeat && (!isDeletion() || later.isDeletion()),
                isLate || later.isLate,
                isRevert || later.isRevert);
    }

    Revision withoutValue() {
        return hasValue() ? withValue(OldValue.None.MISSING) : this;
    }

    /// The timestamp of the predecessor cannot stand for the gap, because a late write can have the same one.
    Revision asOldest() {
        return past == Past.REPEATED ? this : withPast(Past.REMOVED, earlier);
    }

    Revision withValue(OldValue newValue) {
        return with(newValue, past, earlier, isRepeat, isLate);
    }

    Revision withPast(Past newPast, long newEarlier) {
        return with(value, newPast, newEarlier, isRepeat, isLate);
    }

    Revision withRepeat(boolean repeats) {
        return repeats == isRepeat ? this : with(value, past, earlier, repeats, isLate);
    }

    Revision asLate() {
        return with(value, past, earlier, isRepeat, true);
    }

    private Revision with(OldValue newValue, Past newPast, long newEarlier, boolean repeats, boolean late) {
        return new Revision(
                version,
                millis,
                newValue,
                lifetime,
                flags,
                author,
                message,
                isOfRollout,
                newPast,
                newEarlier,
                hasUnknownEnd,
                repeats,
                late,
                isRevert);
    }

    /// Whether the next write has replaced this one without knowing it. As for the conflicts of watchers, nothing
    /// is lost if both have the same value, or if this value had expired.
    public boolean isLostTo(Revision next) {
        boolean isUnseen = next.past != Past.UNKNOWN
                && next.past != Past.REMOVED
                && next.earlier < timestamp()
                && !next.version.id().origin().equals(version.id().origin());
        if (!isUnseen || lifetime.expiresMillis() <= next.millis) {
            return false;
        }
        return hasValue() && next.hasValue()
                ? !Arrays.equals(value.read(), next.value.read())
                : isDeletion() != next.isDeletion();
    }
}
