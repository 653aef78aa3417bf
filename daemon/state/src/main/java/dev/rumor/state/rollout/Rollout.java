package dev.rumor.state.rollout;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.deletions.Deletion;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.rollout.RolloutDefinition.Target;
import dev.rumor.state.rollout.RolloutRequest.Deployment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads one rollout from the map. Its entries come from different members, so they can arrive in any order.
@NullMarked
final class Rollout {

    /// How the stable entry of a key relates to the one that the rollout replaces.
    enum Base {
        SAME,
        /// The base has not arrived yet.
        OLDER,
        /// The entry is newer, but the map lacks records that can complete the rollout.
        UNDECIDED,
        REPLACED
    }

    final String id;
    final KeyEntry entry;
    final RolloutDefinition definition;
    final List<String> keys;

    /// The entries that selected members show, in the order of the items. They have the id of the definition.
    final List<KeyEntry> staged;

    private final Map<String, KeyEntry> bases = new TreeMap<>();
    private final StateMap map;

    /// When this process has learned of the rollout.
    private final long knownNanos;

    /// Those of the definition, with the earlier stages of the substitutes.
    private final List<Target> targets;

    /// The positions of the members that [Waves] have selected, and the groups that were tested before them.
    private final BitSet inWaves = new BitSet();

    private final BitSet testedBeforeWaves = new BitSet();
    private int stage;

    /// The last stage that has selected all its members.
    private int openStage;

    private long stageNanos;
    private RolloutEnd.@Nullable Cause cause;

    /// The id of a later rollout of one of the keys, or an empty string.
    private String rival = "";

    Rollout(KeyEntry entry, StateMap map, long nanos) throws InvalidStateException {
        this.id = RolloutKeys.idOf(entry.key());
        if (!isId(id)) {
            throw new InvalidStateException("its id is invalid");
        }
        this.entry = entry;
        this.map = map;
        this.stageNanos = nanos;
        this.definition = RolloutDefinition.decode(entry.value());
        this.knownNanos = nanos;
        this.targets = new ArrayList<>(definition.targets());
        definition.items().forEach(each -> bases.put(each.key(), each.base()));
        this.keys = definition.keys();
        this.staged = definition.items().stream().map(this::stagedEntry).toList();
    }

    static boolean isId(String text) {
        return text.matches("[A-Za-z0-9_-]{1,40}");
    }

    static Set<Origin> presentMembers(Status status) {
        Set<Origin> present = new TreeSet<>();
        for (MemberStatus each : status.members()) {
            if (each.reachability() != Reachability.ABSENT) {
                present.add(each.member().origin());
            }
        }
        return present;
    }

    private KeyEntry stagedEntry(RolloutDefinition.Item item) {
        return KeyEntry.permanent(
                item.key(),
                entry.version(),
                entry.wallMillis(),
                item.value(),
                entry.writes(),
                entry.attributes().with(item.attributes()).withRank(finalRank(item)));
    }

    /// See [RolloutProgress#values].
    List<KeyEntry> requestedValues() {
        return definition.withSkipped(
                staged, same -> stagedEntry(new RolloutDefinition.Item(same, same.value(), Attributes.NONE)));
    }

    Rank finalRank(RolloutDefinition.Item item) {
        return Rank.of(item.base()).finalWrite(id);
    }

    /// Call this after an entry of any rollout has changed.
    void update(Collection<Rollout> all, long nanos) {
        for (int k = definition.stages().size() - 1; k > openStage; k--) {
            if (visible(RolloutKeys.stage(id, k)) != null) {
                openStage = k;
                stage = Math.max(stage, k);
                stageNanos = nanos;
            }
        }
        map.listSystem(RolloutKeys.waves(id)).forEach(each -> addWave(each, nanos));
        map.listSystem(RolloutKeys.substitutes(id)).forEach(each -> addSubstitute(each, nanos));
        cause = Stream.of(RolloutEnd.Cause.values())
                .filter(each -> visible(RolloutKeys.end(id, each)) != null)
                .findFirst()
                .orElse(cause);
        if (cause == null && rival.isEmpty()) {
            all.stream().filter(this::yieldsTo).findFirst().ifPresent(later -> rival = later.id);
        }
    }

    /// The write that moves the target at this position into the current stage.
    Draft substitution(int position) {
        byte[] value = new Encoder().number(position).number(stage).toBytes();
        return Draft.put(SystemKeys.of(RolloutKeys.substitutes(id) + stage + "-" + position), value);
    }

    private void addSubstitute(KeyEntry substitution, long nanos) {
        try {
            Decoder decoder = new Decoder(substitution.value());
            int position = (int) decoder.number("position", targets.size() - 1);
            int earlier = (int) decoder.number("stage", RolloutDefinition.MAX_STAGES);
            Target target = targets.get(position);
            if (earlier < target.stage()) {
                targets.set(position, target.in(earlier, target.role()));
                stageNanos = nanos;
            }
        } catch (InvalidStateException invalid) {
            // The stage still lacks its canary, so the advancer writes the entry again.
        }
    }

    /// The write that selects these members of a stage. An advancer has one key for each wave, so it cannot begin
    /// two waves at once, and cannot replace the wave of another advancer.
    Draft wave(int ofStage, BitSet positions, BitSet tested) {
        Encoder value =
                new Encoder().number(ofStage).bytes(positions.toByteArray()).bytes(tested.toByteArray());
        return Draft.put(
                SystemKeys.of(RolloutKeys.waves(id) + inWaves.cardinality() + "-" + advancer()), value.toBytes());
    }

    private void addWave(KeyEntry wave, long nanos) {
        try {
            Decoder decoder = new Decoder(wave.value());
            int ofStage = (int) decoder.number("stage", definition.stages().size() - 1);
            BitSet added = BitSet.valueOf(decoder.bytes());
            testedBeforeWaves.or(BitSet.valueOf(decoder.bytes()));
            added.andNot(inWaves);
            if (!added.isEmpty()) {
                inWaves.or(added);
                stage = Math.max(stage, ofStage);
                stageNanos = nanos;
            }
        } catch (InvalidStateException invalid) {
            // The wave has selected no member, so the advancer writes the entry again.
        }
    }

    private boolean yieldsTo(Rollout other) {
        if (other.entry.version().compareTo(entry.version()) <= 0) {
            return false;
        }
        Set<String> own = new TreeSet<>(keys);
        return other.definition.items().stream()
                .anyMatch(each ->
                        own.contains(each.key()) && !Rank.of(each.base()).isFinalWriteOf(id));
    }

    private @Nullable KeyEntry visible(String key) {
        return map.entries().getVisible(key);
    }

    // --- progress

    int stage() {
        return stage;
    }

    /// When this process has learned of the current stage.
    long stageNanos() {
        return stageNanos;
    }

    /// Whether the current stage has selected only some of its members, see [Waves].
    boolean isInWaves() {
        return openStage < stage;
    }

    /// Whether the turn of the target at this position has come.
    boolean hasBegun(int position) {
        Target target = targets.get(position);
        boolean isHeld = isInWaves() && target.stage() == stage && !inWaves.get(position);
        return target.stage() <= stage && !isHeld;
    }

    /// The position of the member among those whose turn has come, or -1.
    int position(Origin member) {
        for (int k = 0; k < targets.size(); k++) {
            Target target = targets.get(k);
            if (hasBegun(k) && target.role().takesPart() && target.origin().equals(member)) {
                return k;
            }
        }
        return -1;
    }

    List<Target> targets() {
        return targets;
    }

    BitSet testedInEarlierStages() {
        KeyEntry current = visible(RolloutKeys.stage(id, stage));
        BitSet tested = current == null ? new BitSet() : BitSet.valueOf(current.value());
        tested.or(testedBeforeWaves);
        return tested;
    }

    boolean lacksApproval() {
        Deployment deployment = definition.deployment();
        return deployment != null
                && deployment.approvals().contains(stage)
                && visible(RolloutKeys.approval(id, stage)) == null;
    }

    /// Only the starter can compare its wall clock with the start. A wrong clock of another member has no effect.
    boolean isOverdue(Origin own, long nanos, long wallMillis) {
        Deployment deployment = definition.deployment();
        return deployment != null
                && (nanos - knownNanos >= deployment.deadline().toNanos()
                        || own.equals(entry.writer())
                                && wallMillis - entry.wallMillis()
                                        >= deployment.deadline().toMillis());
    }

    String advancer() {
        KeyEntry takeover = visible(RolloutKeys.takeover(id));
        return takeover == null ? definition.starter() : takeover.writer().name();
    }

    int tolerated() {
        KeyEntry takeover = visible(RolloutKeys.takeover(id));
        try {
            return takeover == null
                    ? definition.tolerated()
                    : (int) new Decoder(takeover.value()).number("tolerance", Integer.MAX_VALUE);
        } catch (InvalidStateException invalid) {
            return 0;
        }
    }

    /// An invalid report counts as silence.
    @Nullable
    RolloutNote report(Origin member) {
        KeyEntry reports = visible(RolloutKeys.reports(member.name()));
        try {
            return reports == null ? null : RolloutNote.decode(reports.value()).get(id);
        } catch (InvalidStateException invalid) {
            return null;
        }
    }

    /// The reports are stored by name, and a member list can contain two directories with one name.
    boolean isReporter(Origin member) {
        KeyEntry reports = visible(RolloutKeys.reports(member.name()));
        return reports != null && reports.writer().equals(member);
    }

    // --- the end

    /// Null until a member has written an end.
    RolloutEnd.@Nullable Cause cause() {
        return cause;
    }

    @Nullable
    KeyEntry endEntry() {
        return cause == null ? null : visible(RolloutKeys.end(id, cause));
    }

    Optional<RolloutEnd> end() {
        return Optional.ofNullable(endEntry()).map(end -> RolloutEnd.decode(end.value()));
    }

    /// Null unless the rollout has completed and has changed a value.
    private @Nullable KeyEntry finalWrite() {
        return cause == RolloutEnd.Cause.COMPLETED && !definition.changedItems().isEmpty() ? endEntry() : null;
    }

    /// Whether the rollout has changed values, and all its keys still have them.
    boolean isUndoable() {
        return finalWrite() != null && definition.items().stream().allMatch(each -> hasValue(each.key(), each.value()));
    }

    /// @param value null for a key that does not exist
    boolean hasValue(String key, byte @Nullable [] value) {
        KeyEntry current = map.get(key);
        return Arrays.equals(current == null ? null : current.value(), value);
    }

    /// Whether a member has undone the final write because it has lost a race. The undo of a client does not count.
    boolean isUndone() {
        return visible(RolloutKeys.undone(id)) != null;
    }

    boolean isRunning() {
        return cause == null && whySuperseded().isEmpty();
    }

    /// Whether a copy of another map has brought the end, and can still bring the final values.
    boolean isCompleting() {
        KeyEntry end = endEntry();
        return cause == RolloutEnd.Cause.COMPLETED && end != null && !map.hasApplied(end.version());
    }

    /// Returns an empty string if nothing else has changed the keys.
    String whySuperseded() {
        for (RolloutDefinition.Item item : definition.items()) {
            if (base(item) == Base.REPLACED) {
                return "another write has changed '" + item.key() + "'";
            }
        }
        return rival.isEmpty() ? "" : "the later rollout " + rival + " changes the same key";
    }

    /// Whether another write has replaced a key, before or after a final write that has not arrived. The write can be
    /// an emergency fix, so a member must not show the other staged values with it.
    boolean isOvertaken() {
        return definition.items().stream().anyMatch(each -> {
            KeyEntry current = map.find(each.key());
            Base base = base(each);
            return base == Base.REPLACED
                    || base == Base.UNDECIDED && !Rank.of(current).isFinalWriteOf(id);
        });
    }

    boolean hasAllBases() {
        return definition.items().stream().allMatch(each -> base(each) == Base.SAME);
    }

    Base base(RolloutDefinition.Item item) {
        KeyEntry base = item.base();
        KeyEntry current = map.find(item.key());
        if ((current == null || current.isTombstone()) && isDeletedSince(base)) {
            return Base.REPLACED;
        }
        if (current == null) {
            return base.isTombstone() ? Base.SAME : map.hasApplied(base.version()) ? Base.REPLACED : Base.OLDER;
        }
        if (base.isTombstone() && current.isTombstone() && Rank.of(current).compare(Rank.of(base)) <= 0) {
            return Base.SAME;
        }
        if (current.version().isSameWrite(base.version())) {
            return current.isTombstone() ? Base.REPLACED : Base.SAME;
        }
        if (current.compareOrder(base) < 0) {
            return Base.OLDER;
        }
        boolean mayFollowFinalWrite = current.writes().newest().stream()
                .anyMatch(each -> each.timestamp() > entry.timestamp()
                        && !each.equals(current.version())
                        && !map.hasApplied(each));
        return Rank.of(current).isFinalWriteOf(id) || mayFollowFinalWrite ? Base.UNDECIDED : Base.REPLACED;
    }

    /// Whether a plain write has deleted the key after this entry, and its tombstone was removed.
    private boolean isDeletedSince(KeyEntry base) {
        Deletion deletion = map.deletions().covering(base);
        return deletion != null && deletion.rankTimestamp() > Rank.of(base).timestamp();
    }

    /// Whether an earlier write or a rival has won against the final write. A copy of a map reports no conflict.
    boolean hasLostToEarlierWrite(Collection<Rollout> all) {
        KeyEntry end = finalWrite();
        return end != null && staged.stream().anyMatch(each -> hasLost(each, end.version(), all));
    }

    /// Whether a plain write that has not seen the final write has won against a write that followed it. The final
    /// write was replaced before, so no conflict names it.
    boolean hasLostWithSuccessor(StateEvent.Conflict conflict) {
        KeyEntry end = finalWrite();
        KeyEntry winner = conflict.winner();
        return end != null
                && winner.attributes().rollout().isEmpty()
                && winner.writes().lacks(end.version())
                && conflict.lost().writes().covers(end.version())
                && staged.stream()
                        .anyMatch(each ->
                                each.key().equals(winner.key()) && !Arrays.equals(each.value(), winner.value()));
    }

    /// The rank names the last plain write, even if later rollouts have replaced it.
    private boolean hasLost(KeyEntry value, WriteVersion finalWrite, Collection<Rollout> all) {
        KeyEntry current = map.find(value.key());
        if (current == null) {
            return false;
        }
        Rank own = Rank.of(value);
        current = ancestor(current, own.undo(), all);
        Rank other = Rank.of(current);
        boolean isRival = !other.rollout().equals(id) && other.compare(own) >= 0 && other.compare(own.undo()) <= 0;
        if (Arrays.equals(current.value(), value.value())) {
            return isRival && other.isUndo(); // that rival has wanted another value, so both rollouts have raced
        }
        return isRival || other.timestamp() > own.timestamp() && other.timestamp() <= finalWrite.timestamp();
    }

    /// Follows the bases of later rollouts back to this rank, because they can have built on a rival.
    private static KeyEntry ancestor(KeyEntry entry, Rank limit, Collection<Rollout> all) {
        Rank rank = Rank.of(entry);
        return all.stream()
                .filter(each -> rank.compare(limit) > 0
                        && each.id.equals(rank.rollout())
                        && each.bases.containsKey(entry.key()))
                .map(each -> Objects.requireNonNull(each.bases.get(entry.key())))
                .filter(base -> Rank.of(base).timestamp() == limit.timestamp()
                        && Rank.of(base).compare(rank) < 0)
                .findFirst()
                .map(base -> ancestor(base, limit, all))
                .orElse(entry);
    }

    /// The writes that restore the keys which still have the final values.
    List<Draft> undo(RolloutIndex index) {
        List<Draft> drafts = new ArrayList<>();
        for (RolloutDefinition.Item item : definition.items()) {
            KeyEntry current = map.find(item.key());
            // A comparison of maps deletes a value under its own version.
            if (current != null
                    && source(current, index).isFinalWriteOf(id)
                    && current.isTombstone() == (item.value() == null)) {
                Attributes attributes = Attributes.NONE
                        .withFlags(item.base().attributes().flags())
                        .withMessage("undo of the rollout " + id)
                        .withRank(undoRank(Rank.of(current)));
                drafts.add(new Draft(item.key(), item.base().value(), Lifetime.PERMANENT, null, attributes));
            }
        }
        return drafts;
    }

    /// An undo that replaces another one keeps its step, and wins as the later write.
    private Rank undoRank(Rank current) {
        return current.isUndo() ? new Rank(current.timestamp(), current.step(), id) : current.undo();
    }

    /// The rank of the write that has introduced a value. The undo of a rollout can restore the final value of an
    /// earlier one, which may need an undo too.
    private static Rank source(KeyEntry entry, RolloutIndex index) {
        Rank rank = Rank.of(entry);
        Rollout undone = rank.isUndo() ? index.find(rank.rollout()) : null;
        if (undone == null || !undone.keys.contains(entry.key())) {
            return rank;
        }
        int item = undone.keys.indexOf(entry.key());
        KeyEntry base = undone.definition.items().get(item).base();
        return Rank.of(base).compare(rank) < 0 ? source(base, index) : rank;
    }
}
