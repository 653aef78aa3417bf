package dev.rumor.protocol.trust;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect.Warn;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.links.Witnesses;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.presence.Presence;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Protects the member list of a node with security from a compromised member.
///
/// A member signs its own entry. A removal needs the member itself, an admin, a majority of the members, or the own
/// observation of this node. Comparisons repeat refused entries, so an entry that arrives before its proof is not
/// lost.
public final class EntryVerifier {

    /// The number of origins that one peer can add in [#QUOTA_NANOS]. Further ones must come from other peers.
    private static final int MAX_NEW_ORIGINS = 1_000;

    private static final long QUOTA_NANOS = Duration.ofHours(1).toNanos();

    /// A branch counts as this number of origins, because the member list has less room for branches.
    private static final int BRANCH_COST = 20;

    /// The rest of a message is ignored after this number of refused entries, because each one costs CPU time.
    private static final int MAX_REFUSED = 256;

    private static final long MAX_AHEAD_MILLIS = Duration.ofMinutes(1).toMillis();

    /// Why an entry is not accepted.
    private record Problem(Warn.Kind kind, String text) {

        /// Honest members send such entries too, and send them again later.
        static final Problem TOO_EARLY = new Problem(Warn.Kind.OTHER, "");
    }

    private final Context context;
    private final Settings settings;
    private final Membership membership;
    private final Presence presence;
    private final Links links;
    private final Logs logs;
    private final Routing routes;
    private final Witnesses witnesses;
    private final DisputedRemovals disputes;

    /// The number of origins that each peer has added since the quota began.
    private final Map<String, Integer> added = new LinkedHashMap<>();

    private long quotaEnd;

    public EntryVerifier(
            Context context,
            Settings settings,
            Membership membership,
            Presence presence,
            Links links,
            Logs logs,
            Routing routes,
            DisputedRemovals disputes) {
        this.context = context;
        this.settings = settings;
        this.membership = membership;
        this.presence = presence;
        this.links = links;
        this.logs = logs;
        this.routes = routes;
        this.witnesses = disputes.witnesses();
        this.disputes = disputes;
    }

    void verify(Link link, Message.Entries message, Consumer<Entry> merge) {
        if (message.isComplete() && link.isDialler() && membership.isNew()) {
            // A new node has to believe its seed.
            message.entries()
                    .forEach(each ->
                            merge.accept(each instanceof Removal removal ? removal.withSecondHand(true) : each));
            return;
        }
        // A removal frees a name for a member, but a new member can also have signed the removal.
        List<Entry> sorted = new ArrayList<>(message.entries());
        sorted.sort(Comparator.comparing(entry -> !(entry instanceof Removal)));
        List<Entry> refused = new ArrayList<>();
        for (int k = 0; k < sorted.size() && refused.size() < MAX_REFUSED; k++) {
            if (mergeIfValid(link, sorted.get(k), merge) != null) {
                refused.add(sorted.get(k));
            }
        }
        for (Entry entry : refused) {
            Problem problem = mergeIfValid(link, entry, merge);
            if (problem != null && problem != Problem.TOO_EARLY) {
                context.refuse(problem.kind, link, "the entry '" + entry.key() + "': " + problem.text);
            }
        }
    }

    /// Returns null if the entry was merged.
    private Problem mergeIfValid(Link link, Entry entry, Consumer<Entry> merge) {
        Problem problem = switch (entry) {
            case Member member -> check(link, member);
            case Removal removal -> check(link, removal);
            case Absence _ -> null; // the member list ignores it
            case Branch branch -> check(link, branch);
        };
        if (problem == null) {
            merge.accept(
                    switch (entry) {
                        case Member member -> verifiedPart(member);
                        case Removal removal -> verifiedPart(link, removal);
                        case Absence _, Branch _ -> entry;
                    });
        }
        return problem;
    }

    // --- members

    private Problem check(Link link, Member member) {
        Removal removal = membership.removal(member.origin());
        if (removal != null) {
            dispute(link, member, removal);
        }
        Member known = membership.get(member.origin());
        if (membership.removal(member.origin()) != null || known != null && known.merge(member) == known) {
            return null; // changes nothing
        }
        Proof proof = member.proof();
        String key = known == null ? "" : known.proof().key();
        if (!isSigned(member, key.isEmpty() ? proof.key() : key)) {
            return new Problem(Warn.Kind.FORGED, "this member has not signed it");
        }
        if (!key.isEmpty()) {
            return null;
        }
        if (!membership.canUse(member.name(), proof.key())) {
            return new Problem(Warn.Kind.UNCONFIRMED, "the name belongs to another key");
        }
        // With several entries, one member could count as a majority. It has to remove its former origin first.
        boolean isSecond = known == null
                && membership.get(member.name()) != null
                && !member.name().equals(settings.name());
        return isSecond && !routes.trustsForwardedReceipts() ? Problem.TOO_EARLY : admit(link, member.origin(), proof);
    }

    /// The peer lists a member that this node has removed.
    private void dispute(Link link, Member member, Removal removal) {
        if (removal.isSecondHand() || hasNewCertificate(member, removal)) {
            if (!presence.isForged(member) && !isSigned(removal, member.proof().key()) && !isSignedByAdmin(removal)) {
                disputes.doubtedBy(link, member.origin());
            }
        } else if (removal.reason() == Removal.Reason.ABSENT
                && isSigned(member, removal.proof().key())) {
            disputes.listedBy(link, member, removal);
        }
    }

    /// After an absence, this node can get the revocation of a certificate before the entry with its replacement.
    private boolean hasNewCertificate(Member member, Removal removal) {
        return removal.reason() == Removal.Reason.EVICTED
                && !member.proof().admission().equals(removal.proof().admission())
                && context.signatures().isAdmitted(member.name(), member.proof());
    }

    /// No signature covers the admission, although it decides whether the certificate of the member is revoked.
    private Member verifiedPart(Member member) {
        Member known = membership.get(member.origin());
        Proof proof = member.proof();
        if (known == null
                || known.merge(member) == known
                || known.proof().admission().equals(proof.admission())
                || context.signatures().isAdmitted(member.name(), proof)) {
            return member;
        }
        return member.withProof(new Proof(proof.key(), known.proof().admission(), proof.signature()));
    }

    private boolean isSigned(Member member, String key) {
        Proof proof = member.proof();
        return key.equals(proof.key())
                && context.signatures().isSigned(member.statement(settings.cluster()), proof.signature(), key);
    }

    /// The authority can have been replaced since the proof was created. Other members then confirm the key.
    private Problem admit(Link link, Origin origin, Proof proof) {
        boolean isAdmitted = link.name().equals(origin.name())
                || context.signatures().isAdmitted(origin.name(), proof)
                || witnesses.areMajority(link, "key of " + origin + " " + proof.key(), origin.name());
        return isAdmitted ? useQuota(link, 1) : new Problem(Warn.Kind.UNCONFIRMED, "it has no valid certificate");
    }

    private Problem useQuota(Link link, int origins) {
        if (context.now() >= quotaEnd) {
            quotaEnd = context.now() + QUOTA_NANOS;
            added.clear();
        }
        int sum = added.getOrDefault(link.name(), 0) + origins;
        if (sum > MAX_NEW_ORIGINS) {
            return new Problem(
                    Warn.Kind.UNCONFIRMED, "a peer can add at most " + MAX_NEW_ORIGINS + " origins per hour");
        }
        added.put(link.name(), sum);
        return null;
    }

    // --- removals

    private Problem check(Link link, Removal removal) {
        Origin origin = removal.origin();
        if (membership.removal(origin) != null) {
            return null;
        }
        boolean isNameUsed = membership.get(origin.name()) != null || links.to(origin.name()) != null;
        boolean isConfirmed = isNameUsed
                ? isByMember(link, removal) || isByAdmin(removal) || isByOthers(link, removal)
                : isFormerMember(link, removal);
        if (!isConfirmed) {
            return new Problem(
                    Warn.Kind.UNCONFIRMED, "neither this member, nor an admin, nor a majority has confirmed it");
        }
        return membership.get(origin) == null ? admit(link, origin, removal.proof()) : null;
    }

    /// This node does not know the name, but the member can have joined a moment ago.
    private boolean isFormerMember(Link link, Removal removal) {
        return isSigned(removal, removal.proof().key())
                || witnesses.areTwo(link.name(), removal.statement(settings.cluster()));
    }

    private boolean isSigned(Removal removal, String key) {
        String signature = removal.proof().signature();
        return context.signatures().isSigned(removal.statement(settings.cluster()), signature, key);
    }

    /// Another origin with this name can sign too, but a seed can have invented one.
    private boolean isByMember(Link link, Removal removal) {
        String name = removal.origin().name();
        Member removed = membership.get(removal.origin());
        return link.name().equals(name)
                || membership.named(name).stream()
                        .map(Member::proof)
                        .filter(signer -> isSigned(removal, signer.key()))
                        .anyMatch(signer -> removed == null
                                || signer.key().equals(removed.proof().key())
                                || context.signatures().isAdmitted(name, signer));
    }

    /// The signature of an admin does not cover the key, so this node must know the key itself.
    private boolean isByAdmin(Removal removal) {
        return membership.get(removal.origin()) != null && isSignedByAdmin(removal);
    }

    private boolean isSignedByAdmin(Removal removal) {
        String statement = "evict " + settings.cluster() + " " + removal.origin();
        return context.signatures().isSignedByAdmin(statement, removal.proof().signature());
    }

    private boolean isByOthers(Link link, Removal removal) {
        Origin origin = removal.origin();
        Member member = membership.get(origin);
        String statement = removal.statement(settings.cluster());
        if (origin.name().equals(settings.name())) {
            // This node has forgotten a former origin, or only has to join again.
            return member == null
                    ? isOwnKey(removal.proof()) || witnesses.areTwo(link.name(), statement)
                    : disputes.believesOwnRemoval(link.name(), removal, member);
        }
        boolean isMajority = witnesses.areMajority(link, statement, origin.name());
        if (member == null) {
            return isMajority;
        }
        boolean isSeen = disputes.isSeenByTwo(link.name(), removal, member);
        boolean isConnected = links.to(origin) != null;
        return isMajority && (isSeen || presence.isAbsentForLong(member))
                || !isConnected && presence.wouldRemoveSoon(member);
    }

    private boolean isOwnKey(Proof proof) {
        Signatures signatures = context.signatures();
        return proof.key().equals(signatures.key())
                || signatures.hasAuthority() && signatures.isAdmitted(settings.name(), proof);
    }

    /// No signature covers [Removal#storedUpTo], although it lets members trim records.
    private Removal verifiedPart(Link link, Removal removal) {
        Origin origin = removal.origin();
        Removal known = membership.removal(origin);
        OriginLog log = logs.get(origin);
        long upTo = removal.storedUpTo();
        boolean isStored = upTo <= (known == null ? 0 : known.storedUpTo())
                || routes.trustsForwardedReceipts()
                || log != null && upTo <= log.commits().upTo()
                || witnesses.areMajority(link, "stored " + origin + " " + upTo, origin.name());
        Member member = membership.get(origin);
        Proof proof = member == null
                ? removal.proof()
                : member.proof().withSignature(removal.proof().signature());
        // A full list forgets its oldest removals, so removals from the future would displace all others.
        long millis = Math.min(removal.removedMillis(), context.wallMillis() + MAX_AHEAD_MILLIS);
        boolean isSecondHand = member == null || presence.isForged(member);
        Removal verified = new Removal(origin, removal.reason(), millis, isStored ? upTo : 0, proof, isSecondHand);
        return known == null && origin.name().equals(settings.name()) ? presence.sign(verified) : verified;
    }

    // --- branches

    private Problem check(Link link, Branch branch) {
        if (membership.contains(branch)) {
            return null;
        }
        if (membership.get(branch.origin()) != null || membership.get(branch.target()) != null) {
            return new Problem(Warn.Kind.UNCONFIRMED, "a member still writes to this log");
        }
        return membership.writerOf(branch.origin()) == null ? Problem.TOO_EARLY : useQuota(link, BRANCH_COST);
    }
}
