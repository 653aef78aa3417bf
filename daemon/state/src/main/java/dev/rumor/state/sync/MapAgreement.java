package dev.rumor.state.sync;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.deletions.Deletion;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.OriginProgress;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.map.MapProgress;
import dev.rumor.state.map.StateMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// The entries and the progress on which the maps of two members agree.
///
/// Honest members also differ, because they answer at different times. If only one of them has applied the newest
/// write of a key, this node takes that write from its log, where the origin has signed it.
final class MapAgreement {

    private final ReportedMap first;
    private final ReportedMap second;
    private final Set<Origin> trusted;
    private final ToLongFunction<Origin> lastRecord;
    private final Predicate<Origin> isStalled;
    private final Set<Origin> divided;
    private final MapProgress ownProgress;
    private final MapProgress progress;
    private final Deletions ownDeletions;
    private final List<KeyEntry> accepted = new ArrayList<>();
    private final List<KeyEntry> missing = new ArrayList<>();
    private final List<KeyEntry> unshared = new ArrayList<>();

    /// The last record of each origin that only one member has reported.
    private final TreeMap<Origin, Long> awaited = new TreeMap<>();

    private final boolean bothKnowOwnDeletions;
    private final boolean haveSameDeletions;
    private final boolean hasTrustedDeletions;
    private boolean isComplete = true;
    private String disputedKey;

    /// @param trusted the origins whose new records need only the report of the first member
    /// @param lastRecord returns the end of a log of this node
    /// @param isStalled whether the next records of an origin may never reach this node
    MapAgreement(
            StateMap own,
            ReportedMap first,
            ReportedMap second,
            Set<Origin> trusted,
            ToLongFunction<Origin> lastRecord,
            Predicate<Origin> isStalled) {
        this.first = first;
        this.second = second;
        this.trusted = trusted;
        this.lastRecord = lastRecord;
        this.isStalled = isStalled;
        divided = own.dividedOrigins();
        ownProgress = own.progress();
        ownDeletions = own.deletions();
        progress = commonProgress();
        bothKnowOwnDeletions = first.progress().includesDeletionsOf(ownProgress)
                && second.progress().includesDeletionsOf(ownProgress);
        haveSameDeletions = first.progress().includesDeletionsOf(second.progress())
                && second.progress().includesDeletionsOf(first.progress());
        hasTrustedDeletions =
                trusted.stream().anyMatch(origin -> progress.of(origin).removed() > own.applied(origin));

        TreeSet<String> keys = new TreeSet<>(first.differingKeys());
        keys.addAll(second.differingKeys());
        keys.forEach(key -> compare(
                own.find(key), first.entries().get(key), second.entries().get(key)));
    }

    private MapProgress commonProgress() {
        TreeMap<Origin, OriginProgress> common = new TreeMap<>();
        first.progress().origins().forEach((origin, each) -> {
            if (trusted.contains(origin)) {
                // A single member must not make this node ignore records that have not arrived yet.
                long last = lastRecord.applyAsLong(origin);
                common.put(origin, each.number() <= last ? each : each.min(new OriginProgress(last, 0, last)));
            } else if (second.progress().origins().containsKey(origin)) {
                common.put(origin, each.min(second.progress().of(origin)));
            }
        });
        first.progress().forgottenBy(second.progress()).forEach(common::putIfAbsent);
        second.progress().forgottenBy(first.progress()).forEach(common::putIfAbsent);
        return new MapProgress(
                common,
                Math.min(first.progress().removedTimestamp(), second.progress().removedTimestamp()),
                first.progress().forgotten().intersection(second.progress().forgotten()),
                first.progress().lost().with(second.progress().lost(), any -> 0),
                first.progress().horizon().max(second.progress().horizon()));
    }

    /// Each entry is null if its map lacks the key.
    private void compare(KeyEntry own, KeyEntry ofFirst, KeyEntry ofSecond) {
        boolean isKnown = ofFirst != null || ofSecond != null;
        if (isNewer(own, ofFirst) && isNewer(own, ofSecond) && (isKnown || !own.isTombstone())) {
            unshared.add(own);
        }
        if (ofFirst == null && (ofSecond == null || hasTrustedDeletions)) {
            // A map that has given up records, or has followed another continuation of a log, also lacks keys.
            if (own != null
                    && progress.includes(own.version())
                    && (first.progress().mayHaveForgotten(own.version())
                            || first.deletions().covers(own)
                            || second.deletions().covers(own))) {
                missing.add(own);
            }
        } else if (ofFirst != null && ofSecond != null && isSameWrite(ofFirst, ofSecond)) {
            accept(own, ofFirst.merge(ofSecond));
        } else if (ofFirst != null && isTrusted(ofFirst.version())) {
            accept(own, ofFirst);
        } else if (isNewer(ofFirst, ofSecond)) {
            checkUnconfirmed(own, ofFirst, first, second);
        } else {
            checkUnconfirmed(own, ofSecond, second, first);
        }
    }

    /// The writer itself can also report writes after the end of the log. A full log would never receive them,
    /// because it keeps its records until the map has passed the gap.
    private boolean isTrusted(WriteVersion write) {
        boolean isWriter = first.member().equals(write.id().origin().name());
        return trusted.contains(write.id().origin())
                && (isWriter ? first.progress() : progress).includes(write)
                && !ownProgress.includes(write);
    }

    static boolean isNewer(KeyEntry entry, KeyEntry other) {
        return entry != null && (other == null || entry.compareOrder(other) > 0);
    }

    /// Members notice the end of a lifetime at different times.
    private boolean isSameWrite(KeyEntry one, KeyEntry other) {
        boolean hasEnded = !one.lifetime().isPermanent() && (one.isTombstone() || other.isTombstone());
        return (one.version().equals(other.version()) || isMoved(one, other))
                && one.wallMillis() == other.wallMillis()
                && one.lifetime().equals(other.lifetime())
                && one.attributes().equals(other.attributes())
                && (hasEnded || Arrays.equals(one.value(), other.value()));
    }

    /// A member that had trimmed a record before it moved to a branch keeps the former id. A single member can invent
    /// a branch, so the other id must neither prolong a value nor hide that this node has applied its record.
    private boolean isMoved(KeyEntry one, KeyEntry other) {
        return one.version().isSameWrite(other.version())
                && one.lifetime().isPermanent()
                && Stream.of(one.version(), other.version())
                        .allMatch(each -> divided.contains(each.id().origin()) && ownProgress.includes(each));
    }

    /// If this node has applied the write and lacks the key, the key was deleted, and must not return. But if both
    /// members know all those deletions and still have the value, this node has lost it.
    private void accept(KeyEntry own, KeyEntry entry) {

        boolean isLost = bothKnowOwnDeletions || !ownProgress.mayHaveForgotten(entry.version());
        if (own != null || !ownProgress.includes(entry.version()) || isLost && !entry.isTombstone()) {
            accepted.add(entry);
        }
    }

    /// @param other the map that lacks the entry
    private void checkUnconfirmed(KeyEntry own, KeyEntry entry, ReportedMap source, ReportedMap other) {
        if (!entry.isTombstone() && ownDeletions.covers(entry) && (own == null || own.isTombstone())) {
            return;
        }
        boolean isAbsent = other.entries().get(entry.key()) == null;
        // Nobody repeats such a deletion if its record is lost, so this node must not wait for it.
        boolean isDeletedEverywhere = entry.isTombstone() && (own == null && isAbsent || hasEnded(own, entry, other));
        boolean isNeeded = !ownProgress.includes(entry.version()) && isNewer(entry, own) && !isDeletedEverywhere;
        if (isNeeded
                && isStalled.test(entry.writer())
                && source.member().equals(entry.writer().name())) {
            accept(own, entry); // the record may never arrive, and its writer could sign any value
        } else if (!progress.includes(entry.version())) {
            // A trusted copy advances only the trusted origins, and a full log may have no room for other records.
            if (isNeeded && (trusted.isEmpty() || trusted.contains(entry.writer()))) {
                awaited.merge(entry.writer(), entry.id().number(), Math::max);
            }
        } else if (entry.isTombstone() && hasRemoved(other, entry)) {
            accept(own, entry);
        } else if (isAbsent && hasEndedIn(other, entry)) {
            accept(own, entry.toTombstone());
        } else {
            isComplete &= !isNeeded;
            boolean mayBeDeleted = entry.isTombstone() || !entry.lifetime().isPermanent() || !haveSameDeletions;
            if ((!isAbsent || !mayBeDeleted) && !isDeletedInAll(own, entry, other)) {
                disputedKey = entry.key();
            }
        }
    }

    /// After the removal of a tombstone, a copy can bring an older one of the same key.
    private static boolean hasRemoved(ReportedMap map, KeyEntry tombstone) {
        KeyEntry known = map.entries().get(tombstone.key());
        return known == null
                ? tombstone.timestamp() <= map.progress().removedTimestamp()
                : known.isTombstone()
                        && isNewer(tombstone, known)
                        && map.deletions().covers(tombstone);
    }

    /// Like [#isSameWrite], for a map that has removed the tombstone.
    private static boolean hasEndedIn(ReportedMap map, KeyEntry entry) {
        Deletion deletion = map.deletions().covering(entry);
        return deletion != null
                && deletion.isTiedWith(entry)
                && !entry.lifetime().isPermanent();
    }

    /// Whether the entry belonged to a membership, and neither of the other two maps has a value that it would end.
    private static boolean hasEnded(KeyEntry own, KeyEntry entry, ReportedMap other) {
        return entry.lifetime().isWhileUp() && isDeletedInAll(own, entry, other);
    }

    /// The tombstones can have different versions, for example after a fork.
    private static boolean isDeletedInAll(KeyEntry own, KeyEntry entry, ReportedMap other) {
        KeyEntry ofOther = other.entries().get(entry.key());
        return entry.isTombstone() && (own == null || own.isTombstone()) && (ofOther == null || ofOther.isTombstone());
    }

    List<KeyEntry> accepted() {
        return accepted;
    }

    /// The entries of this node that both members have deleted.
    List<KeyEntry> missing() {
        return missing;
    }

    /// The entries of this node that are newer than those of both members.
    List<KeyEntry> unshared() {
        return unshared;
    }

    MapProgress progress() {
        return progress;
    }

    /// Whether the accepted entries and the awaited records cover all writes up to [#progress].
    boolean isComplete() {
        return isComplete;
    }

    /// @param position returns the record up to which this node has a log
    boolean hasAwaitedRecords(ToLongFunction<Origin> position) {
        return awaited.entrySet().stream().allMatch(each -> position.applyAsLong(each.getKey()) >= each.getValue());
    }

    /// A key that differs although both members claim to have applied its newest write, or null.
    String disputedKey() {
        return disputedKey;
    }
}
