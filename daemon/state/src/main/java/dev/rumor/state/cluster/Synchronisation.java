package dev.rumor.state.cluster;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.message.Message.Refusal;
import dev.rumor.state.cluster.ClusterNotes.Synchronised;
import dev.rumor.state.sync.SyncMessage;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Decides whether this node has ever had the keys of its cluster. Until then, it does not know which keys are
/// absent, or who the members are.
///
/// A node is synchronised if it need not join a cluster, if it has copied the map of a synchronised member, or if
/// it has reached all its seeds and none of them is synchronised.
@NullMarked
final class Synchronisation {

    /// No request has the number 0, so release 0.2 ignores this message.
    static final SyncMessage.NotReady UNSYNCHRONISED = new SyncMessage.NotReady(0);

    private enum State {
        WAITING,
        /// The store has lost keys. Only the map of a synchronised member ends this state.
        LOST,
        /// The node has the keys, but would not have them after a restart yet.
        SAVING,
        SYNCHRONISED
    }

    private State state;
    private boolean isRestored;

    /// Null until all seeds have answered.
    private @Nullable List<String> seeds;

    /// The connected members that are not synchronised.
    private final Set<String> unsynchronised = new TreeSet<>();

    /// The nodes that have refused this one. One of them can have the name of this node.
    private final Set<String> refusing = new TreeSet<>();

    /// @param mustJoin whether the node has seeds, and is not declared the first of its cluster
    Synchronisation(boolean mustJoin) {
        this.state = mustJoin ? State.WAITING : State.SYNCHRONISED;
    }

    /// A directory that has never known another member was a cluster of its own, and has got its seeds later.
    void start(Event.Started started, Synchronised saved) {
        boolean knowsOthers = started.origin()
                .filter(own -> started.entries().stream()
                        .anyMatch(each -> !each.origin().name().equals(own.name())))
                .isPresent();
        boolean wasActive = started.entries().stream()
                .anyMatch(each -> each instanceof Member member
                        && member.isActive()
                        && member.origin().equals(started.origin().orElse(null)));
        boolean wasSynchronised = saved == Synchronised.YES || saved == Synchronised.UNKNOWN && wasActive;
        isRestored = saved == Synchronised.RESTORED && !knowsOthers;
        state = knowsOthers && wasSynchronised || saved == Synchronised.RESTORED ? State.SYNCHRONISED : state;
        state = saved == Synchronised.LOST && !hasAllKeysInLog(started) ? State.LOST : state;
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

    Synchronised note() {
        return switch (state) {
            case WAITING -> Synchronised.NO;
            case LOST -> Synchronised.LOST;
            case SAVING, SYNCHRONISED -> isRestored ? Synchronised.RESTORED : Synchronised.YES;
        };
    }

    boolean isSaving() {
        return state == State.SAVING;
    }

    boolean isWaiting() {
        return state == State.WAITING || state == State.LOST;
    }

    boolean isSynchronised() {
        return state == State.SYNCHRONISED;
    }

    void saving() {
        state = State.SAVING;
    }

    void saved() {
        state = State.SYNCHRONISED;
    }

    // --- a new cluster

    void seedsReached(List<String> names) {
        seeds = names;
    }

    boolean hasReachedSeeds() {
        return seeds != null;
    }

    void refused(Refusal refusal) {
        boolean isForAnotherCluster = refusal.reason() == Refusal.Reason.WRONG_CLUSTER
                || refusal.reason() == Refusal.Reason.WRONG_PROTOCOL
                || refusal.reason() == Refusal.Reason.NAME_IN_USE;
        if (isForAnotherCluster && seeds == null && refusing.size() < 1_000) {
            refusing.add(refusal.name());
        }
    }

    void addUnsynchronised(String member) {
        unsynchronised.add(member);
    }

    void removeUnsynchronised(String member) {
        unsynchronised.remove(member);
    }

    boolean isUnsynchronised(String member) {
        return unsynchronised.contains(member);
    }

    /// Whether this node and its seeds form a new cluster. It must know their entries, so that it waits for them.
    boolean isNewCluster(String own, Status status) {
        return state == State.WAITING
                && seeds != null
                && seeds.stream()
                        .allMatch(seed -> seed.equals(own)
                                ? !refusing.contains(own)
                                : unsynchronised.contains(seed) && isMember(seed, status));
    }

    private static boolean isMember(String name, Status status) {
        return status.members().stream().anyMatch(each -> each.member().name().equals(name));
    }
}
