package dev.rumor.protocol.presence;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Duplicate;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.links.OwnIdentity;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message.Claim;
import dev.rumor.protocol.message.Message.Claimant;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Carries claims between processes with the same name, see [OwnIdentity], and names each [Duplicate] that contacts
/// this node. Routes lead to members, not to processes, so a node without a link to the receiver sends a claim to
/// all peers.
@NullMarked
public final class Claims implements Timed {

    /// Twice the longest pause after which a host dials again.
    private static final long REMEMBER_NANOS = Duration.ofMinutes(1).toNanos();

    private static final long REPEAT_NANOS = Duration.ofSeconds(5).toNanos();
    private static final int MAX_FORWARDED = 4_096;

    private final Context context;
    private final String name;
    private final OwnIdentity identity;
    private final Links links;
    private final Membership membership;
    private final Presence presence;
    private final SequencedSet<Integer> forwarded = new LinkedHashSet<>();

    /// The values of [Duplicate#detail], and when they end.
    private final Map<String, Long> duplicates = new LinkedHashMap<>();

    private long nextOwnClaim = Long.MIN_VALUE;

    public Claims(
            Context context, String name, OwnIdentity identity, Links links, Membership membership, Presence presence) {
        this.context = context;
        this.name = name;
        this.identity = identity;
        this.links = links;
        this.membership = membership;
        this.presence = presence;
    }

    public void received(Link link, Claim claim) {
        if (claim.claimant().isRefused()) {
            note(claim);
        } else if (claim.claimant().name().equals(name)) {
            reply(link, claim);
        } else {
            forward(link, claim);
        }
    }

    private void reply(Link link, Claim claim) {
        Claim reply = identity.received(claim);
        if (reply != null) {
            context.send(link, reply);
        }
        if (identity.isRefused()) {
            links.closeAll("this node is a duplicate");
            if (!context.hasSecurity()) {
                context.stop(identity.refusal()); // as for any other name that is in use
            }
        }
    }

    private void forward(Link source, Claim claim) {
        List<Link> receivers = links.receiversOf(claim);
        if (receivers.isEmpty()) {
            flood(source, claim);
        }
        context.send(receivers, claim);
        receivers.stream().filter(link -> !link.isAccepted()).forEach(link -> links.answered(link, claim));
    }

    private void flood(@Nullable Link source, Claim claim) {
        if (forwarded.add((claim.statement("") + claim.signature()).hashCode())) {
            context.send(
                    links.all().stream()
                            .filter(link -> link != source && link.hello().claim() != null)
                            .toList(),
                    claim);
        }
        if (forwarded.size() > MAX_FORWARDED) {
            forwarded.removeFirst();
        }
    }

    /// Two copies can have joined on two sides of a partition, and have no peer in common. Call this after each event.
    public void finish() {
        if (context.now() >= nextOwnClaim && !links.all().isEmpty() && presence.takeContested()) {
            nextOwnClaim = context.now() + REPEAT_NANOS;
            flood(null, identity.claim());
        }
    }

    // --- duplicates

    private void note(Claim claim) {
        Claimant refused = claim.claimant();
        Member member = membership.get(refused.name());
        String value = refused.name() + " " + refused.address();
        if (member != null
                && (duplicates.size() < Duplicate.MAX_PER_WITNESS || duplicates.containsKey(value))
                && identity.isSigned(claim, member.proof().key())
                && duplicates.put(value, context.now() + REMEMBER_NANOS) == null) {
            context.warn("the daemon at " + refused.address() + " is a duplicate of '" + refused.name()
                    + "', and takes no part in the cluster; see its log");
            publish();
        }
    }

    /// A duplicate can return with a new identity, or after a takeover.
    public void linked(Link link) {
        Claim claim = link.hello().claim();
        if (claim != null
                && duplicates
                        .keySet()
                        .removeIf(each -> each.endsWith(" " + claim.claimant().address()))) {
            publish();
        }
    }

    /// Needs no alarm, because [Presence] has one every few seconds.
    @Override
    public long alarm() {
        return Context.NEVER;
    }

    @Override
    public void expired() {
        if (duplicates.values().removeIf(end -> context.now() >= end)) {
            publish();
        }
    }

    private void publish() {
        List<String> values = List.copyOf(duplicates.keySet());
        for (int k = 0; k < Duplicate.MAX_PER_WITNESS; k++) {
            presence.setDetail(Duplicate.detail(k), k < values.size() ? values.get(k) : "");
        }
    }
}
