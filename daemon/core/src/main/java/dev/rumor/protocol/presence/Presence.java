package dev.rumor.protocol.presence;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Effect.Reject.Kind;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Rejection;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.liveness.Timing;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.origins.Directory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/// Publishes this node's own entry in the member list, and removes members that are unreachable for too long.
///
/// Only a node that reaches a majority removes a durable member, so that the two halves of a partitioned cluster do
/// not remove each other. A member that has announced its stop is not in the other half.
public final class Presence implements Timed {

    private static final long CHECK_NANOS = Duration.ofSeconds(5).toNanos();

    /// An ephemeral member cannot return after it has stopped, so it is removed earlier.
    private static final Duration FORGET_EPHEMERAL = Duration.ofMinutes(1);

    /// Longer than a reboot, but autoscaling has probably destroyed the host.
    private static final Duration FORGET_TRANSIENT = Duration.ofMinutes(3);

    /// If the wall clock is behind, the version increases by a random number. After a crash, a node can have lost
    /// its newest entry, and should not use the same version for another one.
    private static final int MAX_VERSION_STEP = 10_000;

    /// The first replacements can be late messages of processes that have ended.
    private static final int MAX_REPLACEMENTS = 3;

    private final Context context;
    private final Settings settings;
    private final RandomGenerator random;
    private final Directory directory;
    private final Membership membership;
    private final Liveness liveness;

    private long nextCheck = Context.NEVER;
    private long joinedMillis;
    private boolean isLeaving;

    /// How often another process with the key of this node has replaced its origin.
    private int replacements;

    /// The newest entry that this node has published. Other members can have a newer one, if this node has lost
    /// it in a crash.
    private Member published;

    private Details details = Details.NONE;

    /// How often another process has overwritten the entry of this node. The first time, it can be a former one.
    private int overwrites;

    private boolean isContested;

    public Presence(
            Context context,
            Settings settings,
            RandomGenerator random,
            Directory directory,
            Membership membership,
            Liveness liveness) {
        this.liveness = liveness;
        this.context = context;
        this.settings = settings;
        this.random = random;
        this.directory = directory;
        this.membership = membership;
    }

    // --- the own entry

    /// The directory has a new origin, or this node was restarted.
    public void opened() {
        Member known = membership.get(directory.origin());
        joinedMillis = known == null ? context.wallMillis() : known.joinedMillis();
        boolean isActive = known == null ? !directory.hasJoined() : known.isActive();
        if (known != null && known.details().has(Details.VOTER)) {
            setDetail(Details.VOTER, known.details().get(Details.VOTER));
        }
        publish(isActive);
        removeReplaced();
        nextCheck = context.now() + CHECK_NANOS;
    }

    private Member entry(long version, boolean isActive) {
        Member entry = new Member(
                directory.origin(),
                version,
                isActive,
                joinedMillis,
                settings.isEphemeral(),
                settings.addresses(),
                settings.software(),
                Proof.NONE,
                details);
        return context.hasSecurity()
                ? entry.withProof(context.signatures().sign(entry.statement(settings.cluster())))
                : entry;
    }

    private void publish(boolean isActive) {
        Member known = membership.get(directory.origin());
        long newest = known == null ? 0 : known.version();
        long version = context.wallMillis();
        if (version <= newest) {
            version = newest + 1 + random.nextInt(MAX_VERSION_STEP);
        }
        if (version > Member.MAX_VERSION) {
            directory.renew("has an entry in the member list that it cannot change any more");
        } else {
            published = entry(version, isActive);
            membership.publish(published);
        }
    }

    public void setDetail(String name, String value) {
        if (!details.get(name).equals(value)) {
            details = details.with(name, value);
        }
    }

    public Details details() {
        return details;
    }

    /// Publishes details that have changed. Called after each event.
    public void publishDetails() {
        if (directory.isOpen() && !isLeaving && published.details() != details) {
            publish(published.isActive());
        }
    }

    /// This node has all records of the cluster, so its receipts count from now on.
    public void activate() {
        if (!published.isActive()) {
            publish(true);
        }
    }

    /// Called when the member list has changed.
    public void membersChanged() {
        if (!directory.isOpen()) {
            return;
        }
        Removal removal = membership.removal(directory.origin());
        if (removal != null && !isLeaving) {
            removed(removal);
            return;
        }
        Member own = membership.get(directory.origin());
        // The identity check avoids the first call of the generated equals method, which delays the start.
        if (own != null && own != published && !own.equals(published)) {
            isContested |= ++overwrites > 1;
            publish(own.isActive());
        }
        removeReplaced();
    }

    /// Whether the member list has shown signs of another process with this name since the last call.
    boolean takeContested() {
        boolean was = isContested;
        isContested = false;
        return was;
    }

    /// With security, two copies of a directory replace each other until their [Claims] arrive. If the claims are lost,
    /// the copy that notices the replacements first stops.
    private void removed(Removal removal) {
        isContested |= removal.reason() == Removal.Reason.REPLACED;
        boolean isReplaced = removal.reason() == Removal.Reason.REPLACED
                && context.hasSecurity()
                && membership.named(settings.name()).stream()
                        .anyMatch(each ->
                                each.proof().key().equals(context.signatures().key()));
        if (isReplaced && ++replacements >= MAX_REPLACEMENTS) {
            context.stop(
                    "another node has the name '" + settings.name() + "' and runs with a copy of this data directory");
        } else {
            directory.renew("was removed from the cluster");
        }
    }

    /// Removes former directories of this node.
    private void removeReplaced() {
        for (Member other : membership.named(settings.name())) {
            if (!directory.isOwn(other.origin())) {
                removeOwn(other, Removal.Reason.REPLACED);
            }
        }
    }

    // --- absent members

    @Override
    public void expired() {
        if (context.now() < nextCheck) {
            return;
        }
        nextCheck = context.now() + CHECK_NANOS - Math.floorMod(context.now(), CHECK_NANOS); // with other checks
        if (context.hasSecurity()
                && !isLeaving
                && directory.isOpen()
                && !published.proof().admission().equals(context.signatures().admission())) {
            publish(published.isActive()); // new members may not trust the previous certificate
        }
        for (Origin origin : membership.verdicts().missing()) {
            Member member = membership.get(origin);
            if (member != null && overdueNanos(member) >= forgetAfter(member).toNanos() && mayRemove(member)) {
                membership.publish(removal(member, Removal.Reason.ABSENT, ""));
            }
        }
    }

    /// The part of the member's silence that counts for its removal; negative if it is not absent.
    private long overdueNanos(Member member) {
        return membership.verdicts().silentNanos(member.origin()) - Timing.SILENCE_BEFORE_REMOVAL;
    }

    /// Whether this node agrees with the removal of an absent member. Another node can have noticed the absence
    /// a little earlier.
    public boolean wouldRemoveSoon(Member member) {
        return isAbsentForLong(member) && mayRemove(member);
    }

    /// Whether the member has been absent for about `--forget-after`.
    public boolean isAbsentForLong(Member member) {
        long nanos = forgetAfter(member).toNanos();
        return overdueNanos(member) >= Math.max(nanos / 2, nanos - 2 * Timing.SILENCE_BEFORE_REMOVAL);
    }

    private boolean mayRemove(Member member) {
        return member.isEphemeral() || member.hasStopped() || reachesMajority();
    }

    private Duration forgetAfter(Member member) {
        Duration time = settings.forgetAfter();
        Duration limit = member.details().has(Details.TRANSIENT) ? FORGET_TRANSIENT : time;
        limit = member.isEphemeral() ? FORGET_EPHEMERAL : limit;
        return time.compareTo(limit) > 0 ? limit : time;
    }

    /// Whether this node and the members that it can reach are more than half of the cluster.
    public boolean reachesMajority() {
        return 2 * liveness.unreachable().size() < membership.all().size();
    }

    public boolean isStarting() {
        return !directory.isOpen();
    }

    /// Whether all members have left, including this node.
    public boolean isClusterEmpty() {
        return membership.all().isEmpty();
    }

    /// This node leaves the cluster, and joins again only after [#rejoin].
    public void leave() {
        isLeaving = true;
        Member own = membership.get(directory.origin());
        if (own != null) {
            removeOwn(own, Removal.Reason.LEFT);
        }
    }

    /// This node has left, but cannot stop. It joins with a new origin.
    public void rejoin() {
        isLeaving = false;
        membersChanged();
    }

    private void removeOwn(Member member, Removal.Reason reason) {
        membership.publish(sign(removal(member, reason, "")));
    }

    /// Confirms the removal of an origin of this node, so that all members believe it.
    public Removal sign(Removal removal) {
        if (!context.hasSecurity()) {
            return removal;
        }
        String signature =
                context.signatures().sign(removal.statement(settings.cluster())).signature();
        return removal.withProof(removal.proof().withSignature(signature));
    }

    private Removal removal(Member member, Removal.Reason reason, String signature) {
        Proof proof = member.proof().withSignature(signature);
        return new Removal(member.origin(), reason, context.wallMillis(), 0, proof, isForged(member));
    }

    /// A new node does not verify the entries of its seed. Without a key, an entry is from the time before security.
    public boolean isForged(Member member) {
        Proof proof = member.proof();
        return context.hasSecurity()
                && !proof.key().isEmpty()
                && !context.signatures().isSigned(member.statement(settings.cluster()), proof.signature(), proof.key());
    }

    @Override
    public long alarm() {
        return nextCheck;
    }

    // --- requests of operators

    public void requested(Event.EvictRequested event) {
        Member member = membership.get(event.name());
        Rejection rejection = problem(event, member);
        if (rejection == null) {
            membership.publish(removal(member, Removal.Reason.EVICTED, event.approval()));
            context.add(new Effect.Complete(event.request()));
        } else {
            context.add(rejection.of(event.request()));
        }
    }

    /// Returns null if the member can be evicted.
    private Rejection problem(Event.EvictRequested event, Member member) {
        if (!directory.isOpen()) {
            return new Rejection(Kind.NOT_READY, "this node is starting");
        }
        if (member == null) {
            List<String> names = new ArrayList<>();
            membership.all().forEach(each -> names.add(each.name()));
            return new Rejection(
                    Kind.INVALID,
                    "there is no member '" + event.name() + "'; the members are " + String.join(", ", names));
        }
        if (directory.isOwn(member.origin())) {
            return new Rejection(Kind.INVALID, "'" + event.name() + "' is this node; use leave to remove it");
        }
        return event.isForced() || member.hasStopped() || reachesMajority()
                ? null
                : new Rejection(
                        Kind.NOT_READY,
                        "this node cannot reach a majority of the members, so it removes '" + event.name()
                                + "' only if you force it (--force)");
    }
}
