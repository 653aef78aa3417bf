package dev.rumor.state.cluster;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.CommitPlanner;
import dev.rumor.state.apply.LogFollower;
import dev.rumor.state.apply.Phase;
import dev.rumor.state.apply.Phase.Action;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.apply.ReplicaEffect;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.sync.Copier;
import dev.rumor.state.sync.CopyVerifier;
import dev.rumor.state.sync.DeletionSync;
import dev.rumor.state.sync.MapSync;
import dev.rumor.state.sync.SyncMessage;
import dev.rumor.state.sync.SyncMessage.ProgressMode;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Decides when the replica copies the map of another member: after it has joined, and for records that are not in
/// the log any more. From time to time, it also compares the maps, because rare events can make them differ, such
/// as a record that is damaged on all disks.
@NullMarked
public final class CatchUp {

    public static final long RETRY_NANOS = Duration.ofMillis(200).toNanos();
    private static final long COMPARE_NANOS = Duration.ofSeconds(30).toNanos();

    /// How long other members are asked for records that are not in the log any more.
    private static final long GIVE_UP_NANOS = Duration.ofSeconds(30).toNanos();

    /// How long a second member is sought to confirm a copy: by a new member, and for missing records.
    private static final long CONFIRM_NEW_NANOS = Duration.ofSeconds(3).toNanos();

    private static final long CONFIRM_GAP_NANOS = Duration.ofSeconds(15).toNanos();
    private static final long CONFIRM_RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    /// Why the cluster can have values that are neither in this map nor in the log.
    private enum Need {
        NONE,
        JOINING,
        /// The node has replaced its origin. It can be active at once, although it has missed changes.
        REJOINING
    }

    private final ReplicaContext context;
    private final LogFollower follower;
    private final CommitPlanner commits;
    private final Contact contact;
    private final MemoryShortage shortage;
    private final TrimHandover handover;
    private final CopyVerifier verifier;
    private final Copier copier;

    private Need need = Need.NONE;
    private long nextCopy;
    private long nextComparison;

    /// Since when a copy is needed, or [Long#MAX_VALUE].
    private long unconfirmedSince = Long.MAX_VALUE;

    /// When records were missing for the first time, and for the last time. After the map has given up some of them,
    /// it does not wait again for the next ones.
    private long gapSince = -GIVE_UP_NANOS;

    private long gapSeen = -GIVE_UP_NANOS;

    /// When the last link began. After removals on both sides of a partition, a node that has just met the others
    /// seems alone until they have joined again.
    private long linkedAt = -GIVE_UP_NANOS;

    public CatchUp(
            ReplicaContext context,
            LogFollower follower,
            CommitPlanner commits,
            Contact contact,
            MemoryShortage shortage,
            TrimHandover handover) {
        this.context = context;
        this.follower = follower;
        this.commits = commits;
        this.contact = contact;
        this.shortage = shortage;
        this.handover = handover;
        this.verifier = new CopyVerifier(context, follower);
        this.copier = new Copier(context, verifier);
    }

    public Copier copier() {
        return copier;
    }

    public CopyVerifier verifier() {
        return verifier;
    }

    public boolean needsMap() {
        return need != Need.NONE;
    }

    public boolean hasLinks() {
        return !context.links().isEmpty();
    }

    private long linkedMembers() {
        return context.links().values().stream().distinct().count();
    }

    private boolean lacksValues() {
        return needsMap() || contact.isWaiting() || context.phase() == Phase.EMPTIED;
    }

    public boolean needsCopy() {
        return (lacksValues() || follower.hasGaps()) && !shortage.lacksMemory();
    }

    public long alarm() {
        if (copier.isCopying()) {
            return copier.deadline();
        }
        return verifier.isWaiting() ? verifier.deadline() : needsCopy() ? nextCopy : Long.MAX_VALUE;
    }

    // --- events

    public void opened(Origin own, boolean isRejoining) {
        need = isRejoining ? Need.REJOINING : isActive(own) ? Need.NONE : Need.JOINING;
    }

    private boolean isActive(Origin own) {
        return context.members().anyMatch(each -> each.origin().equals(own) && each.isActive());
    }

    public void linked(long link, String member) {
        contact.linked(link, member);
        linkedAt = context.nanos();
        if (context.map().hasLostRecords() && linkedMembers() == 1) {
            nextComparison = context.nanos(); // a node that is alone gives up records that other members have
        }
    }

    public void membersChanged() {
        nextCopy = contact.isWaiting() ? Math.min(nextCopy, context.nanos()) : nextCopy;
    }

    public void postpone() {
        nextCopy = context.nanos() + RETRY_NANOS;
    }

    public void received(long link, byte[] message, List<StateEvent> events) {
        try {
            switch (SyncMessage.decode(message)) {
                case SyncMessage.Request request ->
                    context.send(link, answer(request).encode());
                case SyncMessage.Answer answer -> {
                    contact.answered(link);
                    if (copier.received(link, answer, events)) {
                        contact.copiedFrom(link);
                        copied(false);
                    }
                }
                case SyncMessage.DeletionsRequest request ->
                    context.send(
                            link,
                            DeletionSync.answer(request, context.map().deletions())
                                    .encode());
                case SyncMessage.DeletionsAnswer answer -> {
                    if (copier.received(link, answer, events)) {
                        contact.copiedFrom(link);
                        copied(false);
                    }
                }
                case SyncMessage.NotReady refusal -> {
                    contact.received(link, refusal);
                    copier.received(link, refusal);
                }
                case SyncMessage.Time time -> contact.received(link, time);
                case SyncMessage.SaveRequest request -> handover.received(link, request);
                case SyncMessage.Saved saved -> handover.received(link, saved);
            }
        } catch (InvalidStateException e) {
            String member = context.links().getOrDefault(link, "a former member");
            context.warn(
                    ReplicaEffect.Warn.Kind.UNDECODABLE,
                    "cannot compare the keys with " + member + ": " + e.getMessage());
            gapSince = context.nanos(); // this member can have the missing changes, so they are not lost
        }
    }

    private SyncMessage answer(SyncMessage.Request request) {
        return context.may(Action.ANSWER)
                ? MapSync.answer(request, context.map())
                : new SyncMessage.NotReady(request.number());
    }

    /// Completes a copy that has waited for records.
    public void finishVerifiedCopy() {
        if (verifier.tryAdvance()) {
            boolean mayPrecedeLog = lacksValues();
            contact.synchronise();
            copied(mayPrecedeLog);
        }
    }

    private void copied(boolean mayPrecedeLog) {
        if (follower.hasPassedGap()) {
            context.map().recordsMayBeLost();
        }
        if (context.phase() == Phase.EMPTIED) {
            context.history().recordsMissed(); // the next commit drops the keys of the store
            follower.continueAfterCopy();
        }
        need = Need.NONE;
        context.enter(context.phase().afterCopy(mayPrecedeLog));
        follower.readNext();
        follower.checkOwnLog();
        commits.requestIfChanged(); // the log would not repeat a copy after a restart
    }

    // --- decisions

    /// Begins the next copy or comparison if it is due. Returns whether the phase may have to change.
    public boolean proceed(Origin own, List<StateEvent> events) {
        if (shortage.lacksMemory()) {
            copier.cancel();
        } else if (!copier.isCopying() && !verifier.isWaiting() && context.nanos() >= nextCopy) {
            if (needsCopy()) {
                copyMissing(own, events);
                return true;
            }
            compare(own);
        }
        return false;
    }

    private void compare(Origin own) {
        boolean isRoutine = !verifier.lacksDeletions();
        unconfirmedSince = Long.MAX_VALUE;
        if (context.nanos() >= nextComparison) {
            // Two pairs of members that always compare at the same moment could swap a disputed value forever.
            long jitter = Math.floorMod(Hash.combine(Hash.of(own), context.nanos()), COMPARE_NANOS / 2);
            nextComparison =
                    context.nanos() + COMPARE_NANOS - (context.options().verifiesCopies() ? jitter : 0);
            copier.restartInAnotherOrder();
            verifier.beginComparison();
            if (copier.start(isRoutine ? ProgressMode.IF_DIFFERENT : ProgressMode.ALWAYS, isRoutine)) {
                context.map().comparisonStarted();
            }
        } else if (!verifier.needsAnotherMap() || !copier.start(ProgressMode.ALWAYS, isRoutine)) {
            verifier.reset();
        }
    }

    private void copyMissing(Origin own, List<StateEvent> events) {
        long now = context.nanos();
        boolean lacksRecords = needsMap() || follower.hasGaps();
        if (lacksRecords) {
            gapSince = now >= gapSeen + GIVE_UP_NANOS ? now : gapSince;
            gapSeen = now;
        }
        if (!contact.prepareCopy()) {
            postpone();
            return;
        }
        unconfirmedSince = hasLinks() || lacksRecords ? Math.min(unconfirmedSince, now) : Long.MAX_VALUE;
        if (copier.start(ProgressMode.ALWAYS, false)) {
            return;
        }
        if (lacksValues() && verifier.answers() > 0 || verifier.hasSources()) {
            endUnconfirmedRound(events);
        } else if (copier.unconfirmedExcess() > 0) {
            shortage.copyStopped(copier.unconfirmedExcess());
            copier.cancel();
        } else {
            endEmptyRound(own);
        }
    }

    /// No other member has more than this node.
    private void endEmptyRound(Origin own) {
        verifier.reset();
        boolean isAlone = context.status().members().size() < 2;
        if (isActive(own) && (need == Need.JOINING || isAlone || hasLinks())) {
            need = Need.NONE;
        }
        if (shortage.hasUnloadedMap() || !hasMajority()) {
            gapSince = context.nanos(); // the missing changes are not lost
        } else if (isAlone && context.nanos() >= linkedAt + GIVE_UP_NANOS
                || hasLinks() && context.nanos() >= gapSince + GIVE_UP_NANOS) {
            follower.skipGaps();
        }
        copier.restart();
        postpone();
    }

    /// A wait can have succeeded on the other members, so a minority cannot know that a change is lost.
    private boolean hasMajority() {
        List<Status.MemberStatus> members = context.status().members();
        long absent = members.stream()
                .filter(each -> each.reachability() == Status.Reachability.ABSENT)
                .count();
        return absent == 0 || 2 * absent < members.size();
    }

    /// Other members have more than this node, but no two of them have confirmed it.
    private void endUnconfirmedRound(List<StateEvent> events) {
        long waited = context.nanos() - unconfirmedSince;
        boolean hasAskedAll = linkedMembers() >= context.status().members().size() - 1;
        if (lacksValues() && verifier.answers() == 1 && (hasAskedAll || waited >= CONFIRM_NEW_NANOS)) {
            events.addAll(verifier.trustLastMap());
        }
        verifier.endRound(waited >= CONFIRM_GAP_NANOS);
        if (waited >= (lacksValues() ? CONFIRM_GAP_NANOS : GIVE_UP_NANOS)) {
            verifier.ignoreGaps();
        }
        copier.restart();
        nextCopy = context.nanos() + CONFIRM_RETRY_NANOS;
    }
}
