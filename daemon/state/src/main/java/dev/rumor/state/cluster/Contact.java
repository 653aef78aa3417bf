package dev.rumor.state.cluster;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.apply.CommitPlanner;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.cluster.ClusterNotes.Synchronised;
import dev.rumor.state.sync.SyncMessage;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// The connections of a replica to its cluster: whether it is synchronised, and since when it is out of contact.
/// Saves the [ClusterNotes].
@NullMarked
public final class Contact {

    /// After a crash, the time out of contact can be too long by this much.
    private static final long SAVE_MILLIS = Duration.ofMinutes(1).toMillis();

    private final ReplicaContext context;
    private final CommitPlanner commits;
    private final ClusterClock clock;
    private final Members members;
    private final ReturningValues returning;
    private final Synchronisation synchronisation;

    /// The name of the member at each link.
    private final Map<Long, String> links = new TreeMap<>();

    /// The links to newer releases than 0.2.
    private final Set<Long> newer = new TreeSet<>();

    /// The members that this node knew when it requested the current copy.
    private final Set<String> knownAtRequest = new TreeSet<>();

    private ClusterNotes saved;
    private boolean hasOtherMembers;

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
        this.synchronisation = new Synchronisation(context.options().mustJoin());
        this.saved = saved;
        this.commits = commits;
        this.clock = clock;
        this.members = members;
        this.contactMillis = saved.contactMillis() > 0 ? saved.contactMillis() : context.wallMillis();
    }

    /// See [Synchronisation].
    public boolean isSynchronised() {
        return synchronisation.isSynchronised();
    }

    /// Whether the node still needs the keys of its cluster.
    public boolean isWaiting() {
        return synchronisation.isWaiting();
    }

    /// Whether the node waits because its store has lost keys.
    public boolean hasLostKeys() {
        return synchronisation.note() == Synchronised.LOST;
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
            case Event.Received(long link, Message.Hello hello) -> {
                if (ClusterVersion.V0_2.isBefore(ClusterVersion.supportedBy(hello.software()))) {
                    newer.add(link);
                }
            }
            case Event.Received(long _, Message.Refusal refusal) -> synchronisation.refused(refusal);
            case Event.SeedsReached(var names) -> synchronisation.seedsReached(names);
            case Event.Disconnected(long link) -> unlinked(link);
            case Event.Started started -> {
                synchronisation.start(started, saved.synchronised());
                if (synchronisation.note() != saved.synchronised()
                        && (isWaiting() || saved.synchronised() == Synchronised.LOST)) {
                    save();
                }
            }
            default -> {}
        }
    }

    public boolean isRelease02(long link) {
        return !newer.contains(link);
    }

    public void linked(long link, String member) {
        links.put(link, member);
        if (synchronisation.note() == Synchronised.NO) { // the peer must know this when it receives the time
            context.send(link, Synchronisation.UNSYNCHRONISED.encode());
        } else if (saved.synchronised() != synchronisation.note()) {
            save(); // the member list does not show this, for example after the node has left
        }
        if (newer.contains(link)) {
            clock.linked(link, member);
        } else if (clock.correction() == 0) {
            clock.trustOwnTime();
        }
    }

    public void received(long link, SyncMessage.Time time) {
        String member = links.get(link);
        clock.received(link, time, isWaiting(), member != null && synchronisation.isUnsynchronised(member));
        // Values expire by the corrected clock at once, and must not return after a restart.
        if (clock.correction() != saved.clockCorrectionMillis()) {
            save();
        }
    }

    private void unlinked(long link) {
        newer.remove(link);
        clock.unlinked(link);
        String member = links.remove(link);
        if (member != null) {
            contactMillis = context.wallMillis();
            if (!links.containsValue(member)) {
                synchronisation.removeUnsynchronised(member);
            }
        }
    }

    // --- the first synchronisation

    public void received(long link, SyncMessage.NotReady refusal) {
        String member = links.get(link);
        if (member != null && refusal.equals(Synchronisation.UNSYNCHRONISED)) {
            synchronisation.addUnsynchronised(member);
        }
    }

    /// A member that was new when it connected can have synchronised since, so this is not a new cluster.
    public void answered(long link) {
        String member = links.get(link);
        if (member != null && newer.contains(link)) {
            synchronisation.removeUnsynchronised(member);
        }
    }

    /// Returns whether to request a copy now. A member sends the member list before the answer to such a request if
    /// its own entry has arrived before the request, so the synchronised node knows for which members to wait.
    public boolean prepareCopy() {
        if (!isWaiting() || links.isEmpty()) {
            return true;
        }
        knownAtRequest.clear();
        context.status()
                .members()
                .forEach(each -> knownAtRequest.add(each.member().name()));
        return links.values().stream().anyMatch(knownAtRequest::contains);
    }

    /// Only a synchronised member answers. Release 0.2 also answers if it has never reached its seeds, so it counts
    /// only if it knows a third member.
    public void copiedFrom(long link) {
        String member = links.get(link);
        if (member != null && knownAtRequest.contains(member)) {
            if (!newer.contains(link) && knownAtRequest.size() < 3) {
                synchronisation.addUnsynchronised(member);
            } else {
                synchronise();
            }
        }
    }

    /// The [CopyVerifier] has accepted the maps of other members.
    public void copiedFromSeveral() {
        synchronise();
    }

    public void checkForNewCluster(String own) {
        if (isWaiting() && synchronisation.hasReachedSeeds() && synchronisation.isNewCluster(own, context.status())) {
            synchronise();
        }
    }

    /// The notes and the keys are in one commit, so a crash cannot leave a synchronised directory without the keys.
    private void synchronise() {
        if (isWaiting()) {
            synchronisation.saving();
            commit = save();
            committed();
        }
    }

    public void committed() {
        if (synchronisation.isSaving() && commits.isDurable(commit)) {
            synchronisation.saved();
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
        boolean hasChanged = notes.synchronised() != saved.synchronised()
                || notes.clockCorrectionMillis() != saved.clockCorrectionMillis()
                || !notes.origins().equals(saved.origins())
                || !notes.hidden().equals(saved.hidden())
                || Math.abs(notes.contactMillis() - saved.contactMillis()) >= (links.isEmpty() ? 1 : SAVE_MILLIS);
        if (hasOtherMembers && hasChanged) {
            save();
        }
    }

    public void valuesExpired() {
        if (clock.correction() != saved.clockCorrectionMillis() || clock.isOutdated(saved.reachedMillis())) {
            save();
        }
    }

    private ClusterNotes notes() {
        return new ClusterNotes(
                synchronisation.note(),
                links.isEmpty() ? contactMillis : context.wallMillis(),
                clock.correction(),
                clock.reachedMillis(),
                members.hidden(),
                returning.origins());
    }

    private long save() {
        saved = notes();
        return commits.request();
    }

    /// The notes for the next commit.
    public ClusterNotes savedNotes() {
        return saved;
    }
}
