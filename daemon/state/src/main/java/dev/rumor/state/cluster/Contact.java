package dev.rumor.state.cluster;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.Refusal;
import dev.rumor.state.apply.CommitPlanner;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.cluster.ClusterNotes.Synchronised;
import dev.rumor.state.sync.SyncMessage;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The connections of a replica to its cluster: whether it is synchronised, and since when it is out of contact.
/// Saves the [ClusterNotes].
///
/// A node is *synchronised* if it has ever had the keys of its cluster. Until then, it does not know which keys are
/// absent, or who the members are. A node is synchronised if it need not join a cluster, if it has copied the map of a
/// synchronised member, or if it has reached all its seeds and none of them is synchronised.
@NullMarked
public final class Contact {

    /// After a crash, the time out of contact can be too long by this much.
    private static final long SAVE_MILLIS = Duration.ofMinutes(1).toMillis();

    /// No request has the number 0.
    private static final SyncMessage.NotReady UNSYNCHRONISED = new SyncMessage.NotReady(0);

    private enum State {
        WAITING,
        /// The store has lost keys. Only the map of a synchronised member ends this state.
        LOST,
        /// The node has the keys, but would not have them after a restart yet.
        SAVING,
        SYNCHRONISED
    }

    private final ReplicaContext context;
    private final CommitPlanner commits;
    private final ClusterClock clock;
    private final Members members;
    private final ReturningValues returning;
    private final Map<Long, String> links;

    /// The members that this node knew when it requested the current copy.
    private final Set<String> knownAtRequest = new TreeSet<>();

    private State state;
    private boolean isRestored;

    /// Null until all seeds have answered.
    private @Nullable List<String> seeds;

    /// The connected members that are not synchronised.
    private final Set<String> unsynchronised = new TreeSet<>();

    /// The nodes that have refused this one. One of them can have the name of this node.
    private final Set<String> refusing = new TreeSet<>();

    private ClusterNotes saved;
    private boolean hasOtherMembers;
    private boolean hasMetNewMember;

    /// The number of the commit that completes the first synchronisation.
    private long commit;

    /// When the last link has ended, in milliseconds since 1970.
    private long contactMillis;

    public Contact(
            ReplicaContext context,
            CommitPlanner commits,
            ClusterNotes saved,
            ClusterClock clock,
            Members members,
            ReturningValues returning) {
        this.returning = returning;
        this.context = context;
        this.links = context.links();
        this.state = context.options().mustJoin() ? State.WAITING : State.SYNCHRONISED;
        this.saved = saved;
        this.commits = commits;
        this.clock = clock;
        this.members = members;
        this.contactMillis = saved.contactMillis() > 0 ? saved.contactMillis() : context.wallMillis();
    }

    public boolean isSynchronised() {
        return state == State.SYNCHRONISED;
    }

    /// Whether the keys come from a backup, and the node knew no other member at its start.
    public boolean isRestored() {
        return isRestored;
    }

    /// Whether the node still needs the keys of its cluster.
    public boolean isWaiting() {
        return state == State.WAITING || state == State.LOST;
    }

    /// Whether this process has had a link to a member that was not synchronised.
    public boolean hasMetNewMember() {
        return hasMetNewMember;
    }

    /// Whether the node waits because its store has lost keys.
    public boolean hasLostKeys() {
        return state == State.LOST;
    }

    /// Since when no member is connected, in milliseconds since 1970; 0 if one is, or if the node is a cluster of
    /// its own.
    public long outOfContactSince() {
        return links.isEmpty() && (hasOtherMembers || !isSynchronised()) ? contactMillis : 0;
    }

    /// How far the clock of each connected member is ahead of the clock of this node, in milliseconds.
    public SortedMap<String, Long> clockOffsets() {
        return clock.offsets();
    }

    // --- links

    public void eventOccurred(Event event) {
        switch (event) {
            case Event.Received(long _, Refusal refusal) -> refused(refusal);
            case Event.SeedsReached(var names) -> seeds = names;
            case Event.Disconnected(long link) -> unlinked(link);
            case Event.Started started -> start(started);
            default -> {}
        }
    }

    void linked(long link, String member) {
        links.put(link, member);
        if (note() == Synchronised.NO) { // the peer must know this when it receives the time
            context.send(link, UNSYNCHRONISED.encode());
        } else if (saved.synchronised() != note()) {
            save(); // the member list does not show this, for example after the node has left
        }
        clock.linked(link, member);
    }

    void received(long link, SyncMessage.Time time) {
        String member = links.get(link);
        clock.received(link, time, isWaiting(), member != null && unsynchronised.contains(member));
        // Values expire by the corrected clock at once, and must not return after a restart.
        if (clock.correction() != saved.clockCorrectionMillis()) {
            save();
        }
    }

    private void unlinked(long link) {
        clock.unlinked(link);
        String member = links.remove(link);
        if (member != null) {
            contactMillis = context.wallMillis();
            if (!links.containsValue(member)) {
                unsynchronised.remove(member);
            }
        }
    }

    // --- the first synchronisation

    /// A directory that has never known another member was a cluster of its own, and has got its seeds later.
    private void start(Event.Started started) {
        Synchronised before = saved.synchronised();
        boolean knowsOthers = ClusterNotes.knowsOthers(started);
        isRestored = before == Synchronised.RESTORED && !knowsOthers;
        state = knowsOthers && before == Synchronised.YES || before == Synchronised.RESTORED
                ? State.SYNCHRONISED
                : state;
        state = before == Synchronised.LOST && !hasAllKeysInLog(started) ? State.LOST : state;
        if (note() != before && (isWaiting() || before == Synchronised.LOST)) {
            save();
        }
    }

    /// Whether the node has written all its keys itself, and still has their records.
    private static boolean hasAllKeysInLog(Event.Started started) {
        return started.entries().stream()
                        .allMatch(each ->
                                started.origin().filter(each.origin()::equals).isPresent())
                && started.logs().stream()
                        .allMatch(log -> log.begin().number() == 0
                                && log.skipped().isEmpty()
                                && log.damaged().isEmpty());
    }

    private void refused(Refusal refusal) {
        boolean isForAnotherCluster = refusal.reason() == Refusal.Reason.WRONG_CLUSTER
                || refusal.reason() == Refusal.Reason.WRONG_PROTOCOL
                || refusal.reason() == Refusal.Reason.NAME_IN_USE;
        if (isForAnotherCluster && seeds == null && refusing.size() < 1_000) {
            refusing.add(refusal.name());
        }
    }

    void received(long link, SyncMessage.NotReady refusal) {
        String member = links.get(link);
        if (member != null && refusal.equals(UNSYNCHRONISED)) {
            unsynchronised.add(member);
            hasMetNewMember = true;
        }
    }

    /// A member that was new when it connected can have synchronised since, so this is not a new cluster.
    void answered(long link) {
        String member = links.get(link);
        if (member != null) {
            unsynchronised.remove(member);
        }
    }

    /// Returns whether to request a copy now. A member sends the member list before the answer to such a request if
    /// its own entry has arrived before the request, so the synchronised node knows for which members to wait.
    boolean prepareCopy() {
        if (!isWaiting() || links.isEmpty()) {
            return true;
        }
        knownAtRequest.clear();
        context.members().forEach(each -> knownAtRequest.add(each.name()));
        return links.values().stream().anyMatch(knownAtRequest::contains);
    }

    /// Only a synchronised member answers.
    void copiedFrom(long link) {
        String member = links.get(link);
        if (member != null && knownAtRequest.contains(member)) {
            synchronise();
        }
    }

    /// This node and its seeds can form a new cluster. It must know their entries, so that it waits for them.
    public void checkForNewCluster(String own) {
        if (state == State.WAITING && seeds != null && seeds.stream().allMatch(seed -> isNewSeed(seed, own))) {
            synchronise();
        }
    }

    private boolean isNewSeed(String seed, String own) {
        return seed.equals(own)
                ? !refusing.contains(own)
                : unsynchronised.contains(seed)
                        && context.members().anyMatch(each -> each.name().equals(seed));
    }

    /// The notes and the keys are in one commit, so a crash cannot leave a synchronised directory without the keys.
    void synchronise() {
        if (isWaiting()) {
            state = State.SAVING;
            commit = save();
            committed();
        }
    }

    public void committed() {
        if (state == State.SAVING && commits.isDurable(commit)) {
            state = State.SYNCHRONISED;
        }
    }

    // --- the notes

    /// Call this every few seconds, and after the member list has changed.
    public void update(Status status) {
        clock.update();
        hasOtherMembers = status.members().size() > 1;
        if (!hasOtherMembers) {
            clock.trustOwnTime();
        }
        contactMillis = links.isEmpty() ? contactMillis : context.wallMillis();
        ClusterNotes notes = notes();
        boolean hasOtherOrigins = !notes.origins().equals(saved.origins());
        boolean hasChanged = notes.synchronised() != saved.synchronised()
                || notes.clockCorrectionMillis() != saved.clockCorrectionMillis()
                || notes.leadEndMillis() != saved.leadEndMillis()
                || hasOtherOrigins
                || !notes.hidden().equals(saved.hidden())
                || Math.abs(notes.contactMillis() - saved.contactMillis()) >= (links.isEmpty() ? 1 : SAVE_MILLIS);
        // A node that is alone after a rejoin can rejoin again, and its log names only the last origin.
        if (hasOtherMembers ? hasChanged : hasOtherOrigins && notes.origins().size() > 1) {
            save();
        }
    }

    /// The node may stop before the next [#update].
    public void saveOrigins() {
        if (!returning.origins().equals(saved.origins())) {
            save();
        }
    }

    public void valuesExpired() {
        if (clock.correction() != saved.clockCorrectionMillis() || clock.isOutdated(saved.reachedMillis())) {
            save();
        }
    }

    private Synchronised note() {
        return switch (state) {
            case WAITING -> Synchronised.NO;
            case LOST -> Synchronised.LOST;
            case SAVING, SYNCHRONISED -> isRestored ? Synchronised.RESTORED : Synchronised.YES;
        };
    }

    private ClusterNotes notes() {
        return new ClusterNotes(
                note(),
                links.isEmpty() ? contactMillis : context.wallMillis(),
                clock.correction(),
                clock.reachedMillis(),
                members.hidden(),
                returning.origins(),
                ClusterNotes.NONE.unread(),
                clock.leadEndMillis(),
                DeletionWarnings.Saved.NONE);
    }

    private long save() {
        saved = notes();
        return commits.request();
    }

    /// The notes for the next commit. A map never lacks the origins of its own values, because the commit after a
    /// rejoin can fail.
    public ClusterNotes savedNotes(SortedMap<Origin, Long> unread, DeletionWarnings.Saved warnings) {
        return saved.withCurrent(returning.origins(), unread, warnings);
    }
}
