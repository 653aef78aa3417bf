package dev.rumor.state.sync;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.LogFollower;
import dev.rumor.state.apply.Phase;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.apply.ReplicaEffect.Warn.Kind;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.OriginProgress;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.map.MapProgress;
import dev.rumor.state.map.StateMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Applies the map of another member only where a second member confirms it. The entries of a map have no
/// signatures, so a compromised member could otherwise report values and progress in the name of any origin.
///
/// Each map is compared with the previous one. A round asks all connected members, until two of them agree.
public final class CopyVerifier {

    /// How long to wait for records that only one of two members has reported.
    private static final long AWAIT_NANOS = 3_000_000_000L;

    /// A suspected write is lost if no member has reported it within this time.
    private static final long LOST_NANOS = 20_000_000_000L;

    /// A write that other members have lacked since this time.
    private record Suspected(KeyEntry entry, long since) {}

    private final ReplicaContext context;
    private final StateMap map;
    private final ConcurrentDeletions concurrent;
    private final LogFollower follower;

    /// The progress of the members that have answered in this round.
    private final TreeMap<String, MapProgress> answers = new TreeMap<>();

    /// The only member that has the missing records of an origin.
    private final TreeMap<Origin, String> onlySources = new TreeMap<>();

    private final TreeMap<String, Suspected> suspected = new TreeMap<>();
    private final UnconfirmedDeletions unconfirmed = new UnconfirmedDeletions();
    private final List<KeyEntry> lost = new ArrayList<>();

    private ReportedMap previous;

    /// A gap for which the last round has found two sources, or null. Their maps must be compared with each other.
    private Origin wanted;

    private boolean needsAnotherMap;
    private boolean ignoresGaps;
    private boolean lacksDeletions;

    /// The agreement that waits for records, or null.
    private MapAgreement waiting;

    private long deadline;

    public CopyVerifier(ReplicaContext context, LogFollower follower) {
        this.context = context;
        this.map = context.map();
        this.concurrent = new ConcurrentDeletions(map);
        this.follower = follower;
        // The previous process can have ended between an unconfirmed copy and its deletions.
        this.lacksDeletions = context.options().verifiesCopies();
    }

    void received(ReportedMap reported, List<StateEvent> events) {
        answers.put(reported.member(), reported.progress());
        suspected
                .values()
                .removeIf(each -> !isCurrent(each.entry)
                        || !MapAgreement.isNewer(each.entry, reported.entries().get(each.entry.key())));
        findWritesWithoutRecord(reported);
        concurrent.received(reported);
        takeOwnTimestamp(reported);
        map.followRemovals(reported.progress().removedTimestamp());
        unconfirmed.received(reported, map, context.nanos());
        needsAnotherMap = reported.differs();
        lacksDeletions &= needsAnotherMap;
        TreeSet<Origin> trusted = new TreeSet<>(onlySources.keySet());
        trusted.removeIf(origin -> !onlySources.remove(origin, reported.member()));
        if (!trusted.isEmpty()) {
            context.warn("copying the keys of " + trusted + " from " + reported.member()
                    + " without confirmation, because no other connected member has them");
            events.addAll(apply(reported, new ReportedMap("this node", map), trusted));
            lacksDeletions |= reported.hasOtherDeletions();
            follower.copiedWithoutConfirmation(trusted, reported.deletions());
        } else if (previous != null && !previous.member().equals(reported.member())) {
            events.addAll(apply(reported, previous, trusted));
            lacksDeletions = false;
            follower.copyConfirmed();
        }
        events.addAll(endValuesThatTheirWriterLacks(reported));
        concurrent.addConflicts(events);
        if (wanted == null || previous == null || reported.progress().of(wanted).number() > map.applied(wanted)) {
            previous = reported;
        }
    }

    /// A map that has skipped the last record of a member lacks its timestamp. The member needs no confirmation for
    /// its own timestamp.
    private void takeOwnTimestamp(ReportedMap reported) {
        reported.progress().origins().forEach((origin, progress) -> {
            if (origin.name().equals(reported.member()) && progress.number() == map.applied(origin)) {
                map.advance(origin, new OriginProgress(progress.number(), progress.timestamp(), 0));
            }
        });
    }

    private List<StateEvent> apply(ReportedMap first, ReportedMap second, Set<Origin> trusted) {
        Deletions confirmed = first.deletions().intersection(second.deletions());
        Set<String> keys = new TreeSet<>(first.differingKeys());
        keys.addAll(second.differingKeys());
        List<StateEvent> events = map.mergeDeletions(confirmed.buckets(), keys, first.progress());
        // A gap prevents trimming. The log can then fill up, and receives no records of other origins either.
        List<Origin> gaps = follower.gaps();
        Predicate<Origin> isStalled = origin -> gaps.contains(origin) || ignoresGaps && !gaps.isEmpty();
        MapAgreement agreement = new MapAgreement(map, first, second, trusted, follower::available, isStalled);
        needsAnotherMap = agreement.disputedKey() != null;
        if (needsAnotherMap) {
            context.warn(
                    Kind.COPY_REFUSED,
                    "did not copy the key '" + agreement.disputedKey() + "', because " + first.member() + " and "
                            + second.member()
                            + " report different values; if this continues, set the key again or evict the"
                            + " member with the wrong value");
        }
        waiting = agreement.isComplete() ? agreement : null;
        deadline = context.nanos() + AWAIT_NANOS;
        events.addAll(map.write(agreement.accepted()));

        events.addAll(map.deleteMissing(agreement.missing()));
        if (first != second) {
            findLostWrites(agreement.unshared(), first.progress(), second.progress());
        }
        return events;
    }

    /// A write is lost if both members have passed its record and lack it. If only one has, that member may lie,
    /// and the other one may be slow. New members never pass the trimmed records of a former member. In a
    /// larger cluster, a third member can have replaced the write, so it needs the time to answer too.
    private void findLostWrites(List<KeyEntry> unshared, MapProgress first, MapProgress second) {
        Set<Origin> members = context.memberOrigins();
        for (KeyEntry entry : unshared) {
            // The time also counts while the members still wait for the record. They can give it up much later.
            unreportedSince(entry);
            if (first.includes(entry.version()) && second.includes(entry.version()) && members.size() <= 3) {
                lost.add(entry);
            } else if (first.includes(entry.version())
                    || second.includes(entry.version())
                    || !members.contains(entry.writer())) {
                suspect(entry);
            }
        }
    }

    /// The record of a copied entry can be lost, or can have moved to a branch. New members then wait for it and
    /// do not answer, so there may be no second map to compare.
    private void findWritesWithoutRecord(ReportedMap reported) {
        Set<Origin> members = context.memberOrigins();
        for (String key : reported.differingKeys()) {
            KeyEntry own = map.find(key);
            KeyEntry theirs = reported.entries().get(key);
            if (MapAgreement.isNewer(own, theirs)
                    && (own.id().number() > follower.available(own.writer()) || willNotGet(reported, own, members))
                    && !hasRemoved(reported, own)) {
                suspect(own);
            }
        }
    }

    /// The rule of [#findLostWrites] for one map. That map can lack the value because of a deletion, so the repeat
    /// must be certain to lose against one.
    private boolean willNotGet(ReportedMap reported, KeyEntry value, Set<Origin> members) {
        return !value.isTombstone()
                && Rank.of(value).timestamp() > reported.progress().horizon().any()
                && (value.lifetime().isWhileUp() || !reported.deletions().covers(value))
                && (reported.progress().includes(value.version()) || !members.contains(value.writer()));
    }

    /// Members remove a tombstone at different times, so a missing one is not a lost write.
    private static boolean hasRemoved(ReportedMap reported, KeyEntry entry) {
        return entry.isTombstone()
                && reported.entries().get(entry.key()) == null
                && reported.progress().includes(entry.version());
    }

    private long unreportedSince(KeyEntry entry) {
        return suspected.computeIfAbsent(entry.key(), any -> new Suspected(entry, context.nanos())).since;
    }

    private void suspect(KeyEntry entry) {
        if (context.nanos() - unreportedSince(entry) >= LOST_NANOS) {
            lost.add(entry);
        }
    }

    /// The writes that only this map contains, because their records are lost on all disks. The other members do
    /// not believe a single map, so this node has to repeat the writes under its own name.
    public List<Draft> takeLostWrites() {
        List<Draft> drafts = lost.stream()
                .distinct()
                .filter(entry -> isCurrent(entry) && (!entry.lifetime().isWhileUp() || endsReportedValue(entry)))
                .map(CopyVerifier::repeat)
                .collect(Collectors.toCollection(ArrayList::new));
        lost.clear();
        drafts.addAll(unconfirmed.takeDrafts(context));
        return drafts;
    }

    private static Draft repeat(KeyEntry entry) {
        return entry.lifetime().isWhileUp() ? Draft.delete(entry.key()).inPlaceOf(Rank.of(entry)) : Draft.repeat(entry);
    }

    /// If the writer of a lost while-up value has lost it too, nobody can repeat or confirm it. The writer needs no
    /// confirmation for its own values, because it could also delete them.
    private List<StateEvent> endValuesThatTheirWriterLacks(ReportedMap reported) {
        return map.write(lost.stream()
                .filter(entry -> entry.lifetime().isWhileUp() && !entry.isTombstone() && isCurrent(entry))
                .filter(entry -> entry.writer().name().equals(reported.member())
                        && (reported.progress().includes(entry.version())
                                || entry.id().number() > follower.available(entry.writer()))
                        && lacksValue(reported, entry.key()))
                .map(KeyEntry::toTombstone)
                .toList());
    }

    /// An older value of the writer can be in use, and would end together with the newer one.
    private static boolean lacksValue(ReportedMap reported, String key) {
        KeyEntry entry = reported.entries().get(key);
        return entry == null || entry.isTombstone();
    }

    /// Only its writer can repeat a while-up value. When it has ended, the value that it has replaced must end too.
    private boolean endsReportedValue(KeyEntry entry) {
        KeyEntry reported = previous == null ? null : previous.entries().get(entry.key());
        return entry.isTombstone()
                && reported != null
                && !reported.isTombstone()
                && MapAgreement.isNewer(entry, reported)
                && !SystemKeys.isOwned(entry.key());
    }

    private boolean isCurrent(KeyEntry entry) {
        KeyEntry current = map.find(entry.key());
        return current != null
                && current.version().equals(entry.version())
                && current.isTombstone() == entry.isTombstone();
    }

    /// Advances the map if the awaited records have arrived, and returns whether it did.
    public boolean tryAdvance() {
        if (waiting != null && waiting.hasAwaitedRecords(this::position)) {
            map.advance(waiting.progress());
            ignoresGaps = false;
            waiting = null;
            return true;
        }
        waiting = context.nanos() >= deadline ? null : waiting;
        return false;
    }

    /// The next agreement does not wait for the records in a gap. If only one member has their values, the others
    /// would wait for each other forever.
    public void ignoreGaps() {
        ignoresGaps = true;
    }

    /// The map with which the next one will be compared, or null.
    ReportedMap previous() {
        return previous;
    }

    /// The map must apply an awaited record first if it can. Otherwise it would skip an older write of the same
    /// key, and the node would confirm that write without having either of them.
    private long position(Origin origin) {
        if (context.phase() == Phase.EMPTIED
                || follower.isStopped(origin)
                || ignoresGaps && follower.gaps().contains(origin)) {
            return follower.available(origin);
        }
        long agreed =
                Math.max(map.applied(origin), waiting.progress().of(origin).number());
        return follower.gaps().contains(origin) ? follower.readableAfter(origin, agreed) : follower.position(origin);
    }

    public boolean isWaiting() {
        return waiting != null;
    }

    /// When [#tryAdvance] stops waiting.
    public long deadline() {
        return deadline;
    }

    /// Whether the map may have passed records on the word of one member, whose deletions still need a second one.
    public boolean lacksDeletions() {
        return lacksDeletions;
    }

    public boolean needsAnotherMap() {
        return needsAnotherMap;
    }

    /// The number of members that have answered in this round.
    public int answers() {
        return answers.size();
    }

    /// Whether a member has reported records that the log lacks.
    public boolean hasSources() {
        return follower.gaps().stream().anyMatch(origin -> !sources(origin).isEmpty());
    }

    /// A single member does not count if it has only given the records up, or if their writer has answered and lacks
    /// them.
    private List<String> sources(Origin origin) {
        List<String> sources = answers.keySet().stream()
                .filter(member -> answers.get(member).of(origin).number() > map.applied(origin))
                .toList();
        if (sources.size() == 1
                && answers.get(sources.getFirst())
                        .lost()
                        .containsAll(origin, map.applied(origin), follower.gapEnd(origin))) {
            return List.of();
        }
        boolean hasAnswered =
                answers.containsKey(origin.name()) || origin.name().equals(ownName());
        return sources.size() == 1 && hasAnswered && !sources.contains(origin.name()) ? List.of() : sources;
    }

    /// Empty while this node replaces its origin.
    private String ownName() {
        Origin own = context.status().origin();
        return own == null ? "" : own.name();
    }

    /// One member alone can never report values under the name of another member.
    private boolean speaksFor(String member, Origin origin) {
        return member.equals(origin.name())
                || context.members().noneMatch(each -> each.name().equals(origin.name()));
    }

    /// Applies the last map without confirmation.
    public List<StateEvent> trustLastMap() {
        return apply(previous, previous, new TreeSet<>());
    }

    /// @param trustsOnlySources whether the next round accepts missing records that only one member has
    public void endRound(boolean trustsOnlySources) {
        wanted = null;
        onlySources.clear();
        for (Origin origin : follower.gaps()) {
            List<String> sources = sources(origin);
            wanted = sources.size() > 1 ? origin : wanted;
            if (trustsOnlySources && sources.size() == 1 && speaksFor(sources.getFirst(), origin)) {
                onlySources.put(origin, sources.getFirst());
            }
        }
        answers.clear();
    }

    /// The members that are not ready can wait for a lost write, which this node finds only if it asks the others.
    public void beginComparison() {
        reset();
        needsAnotherMap = context.options().verifiesCopies();
    }

    /// Discards all reported maps.
    public void reset() {
        answers.clear();
        onlySources.clear();
        wanted = null;
        previous = null;
        waiting = null;
        needsAnotherMap = false;
    }
}
