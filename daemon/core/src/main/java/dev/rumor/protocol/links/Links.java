package dev.rumor.protocol.links;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Duplicate;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Effect.Reject.Kind;
import dev.rumor.protocol.Rejection;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.members.VersionAgreement;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Claim;
import dev.rumor.protocol.message.Message.Hello;
import dev.rumor.protocol.message.Message.Refusal;
import dev.rumor.protocol.message.Message.Refusal.Reason;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The connections of this node, and the handshake that identifies the peer.
///
/// There is at most one accepted link to each peer. Two processes with the same name cannot both be members: if
/// the known one still answers, the new one is refused and stops. Copies of one data directory decide this
/// themselves, see [OwnIdentity].
public final class Links implements Timed {

    /// If another process claims the name of an accepted peer, the peer must answer a ping within this time.
    private static final long RIVAL_NANOS = Duration.ofSeconds(2).toNanos();

    /// The time for two copies to exchange their claims. The one that continues then connects again.
    private static final long DISPUTE_NANOS = Duration.ofSeconds(4).toNanos();

    /// If two nodes open connections to each other within this time, [#isPreferred] decides which one they keep.
    private static final long CROSSING_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long SEEK_NANOS = Duration.ofSeconds(5).toNanos();

    public interface Listener {

        /// The peer of this link is identified.
        void linked(Link link);

        /// An accepted link has ended.
        void unlinked(Link link);

        /// The peer of this link, which need not be accepted, has sent or forwarded a claim.
        void claimed(Link link, Claim claim);

        /// Whether a path leads to the member at the moment.
        boolean isReached(Member member);
    }

    private final Context context;
    private final Settings settings;
    private final Directory directory;
    private final Logs logs;
    private final Membership membership;
    private final VersionAgreement versions;
    private final Listener listener;
    private final OwnIdentity identity;
    private final Map<Long, Link> links = new LinkedHashMap<>();
    private final Map<String, Link> accepted = new LinkedHashMap<>();

    /// The accepted links that have a [LinkHandshake#rival].
    private final Set<Link> challenged = new LinkedHashSet<>();

    /// The removed members to which the host connects, and until when.
    private final Map<String, Long> sought = new LinkedHashMap<>();

    /// The links that wait for an exchange of claims, and until when.
    private final Map<Link, Long> undecided = new LinkedHashMap<>();

    public Links(
            Context context,
            Settings settings,
            OwnIdentity identity,
            Directory directory,
            Logs logs,
            Membership membership,
            VersionAgreement versions,
            Listener listener) {
        this.context = context;
        this.settings = settings;
        this.directory = directory;
        this.logs = logs;
        this.membership = membership;
        this.versions = versions;
        this.listener = listener;
        this.identity = identity;
    }

    /// This node gets a new origin. The peers know it by the old one, so they must connect again.
    public void originReplaced() {
        for (Link link : List.copyOf(links.values())) {
            if (link.handshake().isHelloSent()) {
                close(link, "this node has got another origin");
            }
        }
    }

    /// The directory has an origin now, so this node can identify itself.
    public void directoryOpened() {
        if (!settings.hasConnections()) {
            addFixedMembers();
            return;
        }
        originReplaced();
        for (Link link : List.copyOf(links.values())) {
            if (link.isDialler() && !link.handshake().isHelloSent() && !identity.isRefused()) {
                sendHello(link);
            } else if (link.handshake().isIdentified() && !link.isAccepted() && links.containsKey(link.id())) {
                identified(link);
            }
        }
    }

    private void addFixedMembers() {
        for (int k = 0; k < settings.fixedMembers().size(); k++) {
            String name = settings.fixedMembers().get(k);
            if (!name.equals(settings.name()) && !links.containsKey((long) k)) {
                Link link = new Link(k, false, context.now());
                link.handshake().identified(hello(new Origin(name, 0)));
                links.put(link.id(), link);
                accept(link);
            }
        }
    }

    private Hello hello(Origin origin) {
        return new Hello(
                settings.cluster(),
                Message.PROTOCOL,
                origin,
                identity.process(),
                membership.versionOf(directory.origin()),
                identity.wasAccepted(),
                membership.settledHash(),
                settings.software(),
                versions.current(),
                ownClaim());
    }

    private Claim ownClaim() {
        return settings.hasConnections() ? identity.claim() : null;
    }

    // --- connections

    public void connected(long id, boolean isDialler) {
        Link link = new Link(id, isDialler, context.now());
        links.put(id, link);
        if (isDialler && directory.isOpen() && !identity.isRefused()) {
            sendHello(link);
        } else if (isDialler && (directory.isQuerying() || identity.isRefused())) {
            context.send(
                    link,
                    new Message.DirectoryQuery(settings.cluster(), Message.PROTOCOL, directory.origin(), ownClaim()));
        }
    }

    private void sendHello(Link link) {
        link.handshake().helloSent(versions.current());
        context.send(link, hello(directory.origin()));
    }

    public void disconnected(long id) {
        Link link = links.get(id);
        if (link != null) {
            remove(link);
        }
    }

    private void remove(Link link) {
        links.remove(link.id());
        undecided.remove(link);
        if (link.isAccepted() && accepted.remove(link.name(), link)) {
            Link rival = takeRival(link);
            listener.unlinked(link);
            if (rival != null) {
                accept(rival);
            }
        }
    }

    /// Tries for some seconds to connect to a removed member, unless its name is in use again.
    public void seek(Member removed) {
        if (membership.get(removed.name()) == null
                && sought.putIfAbsent(removed.name(), context.now() + SEEK_NANOS) == null) {
            context.add(new Effect.Connect(removed.name(), removed.addresses()));
        }
    }

    public void authenticated(long id, String key) {
        Link link = links.get(id);
        if (link != null) {
            link.handshake().authenticated(key);
        }
    }

    /// A peer can have connected before this node knew the owner of its name.
    public void membersChanged() {
        if (context.hasSecurity()) {
            List.copyOf(accepted.values()).stream()
                    .filter(link -> !ownsName(link))
                    .forEach(this::refuseName);
        }
    }

    private boolean ownsName(Link link) {
        return membership.canUse(link.name(), link.key());
    }

    private void refuseName(Link link) {
        String text = "the name '" + link.name() + "' belongs to a member with another key";
        context.warn(Effect.Warn.Kind.FORGED, "refused a connection: " + text);
        refuse(
                link,
                Reason.NAME_IN_USE,
                text + "; if that member has lost its data directory, remove it with 'rumor evict " + link.name()
                        + "'");
    }

    public void sendBufferChanged(long id, boolean isFull) {
        Link link = links.get(id);
        if (link != null) {
            link.sendBufferChanged(isFull);
        }
    }

    public void receiving(Link link) {
        // The ping of a child waits behind its large message, and the child would replace this silent parent.
        if (link.partArrived(context.now()) && link.route().leadsToChild()) {
            context.send(link, new Message.Pong(0));
        }
    }

    // --- handshake

    /// Handles the messages of the handshake. Returns the link if it is accepted and the message has another
    /// type, and null otherwise.
    public Link received(long id, Message message) {
        Link link = links.get(id);
        if (link == null) {
            return null;
        }
        if (identity.isRefused()) {
            close(link, "this node is a duplicate");
            return null;
        }
        link.messageArrived(context.now());
        switch (message) {
            case Refusal refusal -> refused(link, refusal);
            case Claim claim
            when link.isDialler()
                    || link.handshake().isIdentified()
                    || link.handshake().wasQuestioned() -> listener.claimed(link, claim);
            case Message.Pong pong when link.handshake().answersChallenge(pong) -> rivalRefused(link);
            case Message.DirectoryQuery query when !link.isAccepted() -> answer(link, query);
            case Message.DirectoryStatus status
            when !link.isAccepted() && link.isDialler() -> directory.received(status);
            case Hello hello when !link.isAccepted() && !link.handshake().isIdentified() -> received(link, hello);
            case Hello hello
            when link.isAccepted() && settings.hasConnections() ->
                agreeOnVersion(link, link.hello().with(hello.clusterVersion()));
            default -> {
                if (link.isAccepted()) {
                    return link;
                }
                refuse(link, Reason.UNEXPECTED_MESSAGE, "expected a hello message");
            }
        }
        return null;
    }

    private void received(Link link, Hello hello) {
        if (!refuseIncompatible(
                link, hello.cluster(), hello.protocol(), hello.origin().name())) {
            link.handshake().identified(hello);
            identified(link);
        }
    }

    /// Refuses a peer that belongs to another cluster or uses another protocol. Returns whether it has done so.
    private boolean refuseIncompatible(Link link, String cluster, int protocol, String name) {
        if (!cluster.equals(settings.cluster())) {
            refuse(
                    link,
                    Reason.WRONG_CLUSTER,
                    "'" + name + "' belongs to the cluster '" + cluster + "', but '" + settings.name() + "' to '"
                            + settings.cluster() + "'");
            return true;
        }
        if (protocol != Message.PROTOCOL) {
            refuse(
                    link,
                    Reason.WRONG_PROTOCOL,
                    "'" + name + "' uses protocol version " + protocol + ", but '" + settings.name() + "' version "
                            + Message.PROTOCOL);
            return true;
        }
        return false;
    }

    private void answer(Link link, Message.DirectoryQuery query) {
        String name = query.origin().name();
        if (refuseIncompatible(link, query.cluster(), query.protocol(), name)) {
            return;
        }
        Claim claim = query.claim();
        if (claim != null && claim.claimant().isRefused()) {
            listener.claimed(link, claim);
            close(link, "it is a duplicate");
        } else if (claim != null
                && name.equals(settings.name())
                && claim.claimant().process() != identity.process()) {
            // A copy that does not give up now sends its hello message soon.
            link.handshake().questioned();
            listener.claimed(link, claim);
            if (directory.isOpen()
                    && links.containsKey(link.id())
                    && !claim.claimant().competesWith(identity.claim().claimant())) {
                refuse(link, Reason.NAME_IN_USE, "another node has the name '" + name + "'");
            }
        } else if (!name.equals(settings.name())) {
            boolean isRemoved = membership.removal(query.origin()) != null;
            context.send(link, new Message.DirectoryStatus(logs.received(query.origin()), isRemoved));
        } else if (claim != null || directory.isOwn(query.origin())) {
            // The claim is that of this process, whose directory can have a new origin by now.
            refuse(link, Reason.SAME_PROCESS, "'" + name + "' has connected to itself");
        } else if (directory.isOpen()) {
            refuse(link, Reason.NAME_IN_USE, "another node has the name '" + name + "'");
        }
    }

    private void identified(Link link) {
        Hello hello = link.hello();
        if (undecided.containsKey(link)) {
            return;
        }
        if (hello.process() == identity.process()) {
            refuse(link, Reason.SAME_PROCESS, "'" + link.name() + "' has connected to itself");
        } else if (!directory.isOpen()) {
            directory.peerWaits(); // continued by directoryOpened()
        } else if (!ownsName(link)) {
            refuseName(link);
        } else if (link.name().equals(settings.name())) {
            resolveSameName(link);
        } else if (agreeOnVersion(link, hello)) {
            admit(link);
        }
    }

    private void admit(Link link) {
        Link known = accepted.get(link.name());
        if (known == null && mayRunElsewhere(link)) {
            undecided.put(link, context.now() + RIVAL_NANOS);
            question(link);
        } else if (known == null) {
            accept(link);
        } else if (known.hello().process() != link.hello().process()) {
            challenge(known, link);
        } else if (isPreferred(link, known)) {
            accept(link);
        } else {
            refuse(link, Reason.DUPLICATE, "another connection exists");
        }
    }

    /// Another process has the name of this one. The one that was accepted by other members continues. If both
    /// were, while the network was partitioned, the newer one continues.
    private void resolveSameName(Link link) {
        question(link);
        if (hasClaim(link) && isCopy(link, link.hello().claim())) {
            dispute(link);
            return;
        }
        String text = "another node has the name '" + settings.name() + "'";
        boolean isOwnOlder = isNewer(link.hello(), hello(directory.origin()));
        if (link.hello().wasAccepted() && (isOwnOlder || !identity.wasAccepted())) {
            context.stop(text);
        } else {
            refuse(link, Reason.NAME_IN_USE, text);
        }
    }

    /// A node can get a new directory while its clock is behind. The entry of the former one is then not newer.
    private boolean isNewer(Hello one, Hello other) {
        boolean isRemoved = membership.removal(one.origin()) != null;
        boolean isOtherRemoved = membership.removal(other.origin()) != null;
        if (isRemoved != isOtherRemoved) {
            return isOtherRemoved;
        }
        int order = Long.compare(one.version(), other.version());
        return order != 0 ? order > 0 : one.process() > other.process();
    }

    /// Of two connections between the same processes, both sides keep the newer one, because the older one may
    /// be dead at one side. If both sides have connected at the same time, they keep the one of the lower name.
    private boolean isPreferred(Link link, Link known) {
        boolean isCrossing =
                link.isDialler() != known.isDialler() && link.connectedAt() - known.connectedAt() < CROSSING_NANOS;
        boolean isLower = settings.name().compareTo(link.name()) < 0;
        return !isCrossing || link.isDialler() == isLower;
    }

    /// Asks a known process whether it still runs, because another one claims its name.
    private void challenge(Link known, Link rival) {
        Link earlier = known.handshake().rival();
        if (earlier != null && links.containsKey(earlier.id())) {
            Link loser = isNewer(rival.hello(), earlier.hello()) ? earlier : rival;
            refuse(loser, Reason.DUPLICATE, "another process with the name '" + rival.name() + "' is connecting");
            if (loser == rival) {
                return;
            }
        }
        known.handshake().challenged(rival, context.now() + RIVAL_NANOS);
        challenged.add(known);
        question(rival); // the answer precedes that to the ping

        context.send(known, new Message.Ping(rival.id()));
    }

    /// The known process has answered. It keeps its name, unless both processes were accepted by other members
    /// while the network was partitioned: then the newer one gets it, and the other one is refused when it connects
    /// again. Only a process that answers a later ping stops another one, so a late hello of a dead one cannot.
    private void rivalRefused(Link known) {
        Link rival = takeRival(known);
        if (rival == null) {
            return;
        }
        if (rival.hello().wasAccepted() && isNewer(rival.hello(), known.hello())) {
            accept(rival);
        } else {
            refuse(rival, Reason.NAME_IN_USE, "another node has the name '" + known.name() + "'");
        }
    }

    /// Removes and returns the rival of this link; null if it has none, or if the rival has disconnected.
    private Link takeRival(Link known) {
        Link rival = known.handshake().rival();
        known.handshake().challengeEnded();
        challenged.remove(known);
        return rival != null && links.containsKey(rival.id()) ? rival : null;
    }

    private void accept(Link link) {
        Link known = accepted.get(link.name());
        if (known != null) {
            takeRival(known);
            close(known, link.name(), "replaced by a newer connection");
        }
        if (settings.hasConnections()) {
            stateVersion(link);
        }
        link.handshake().accepted();
        accepted.put(link.name(), link);
        identity.accepted();
        if (settings.hasConnections()) {
            context.add(new Effect.Accept(link.id(), link.name()));
        }
        listener.linked(link);
    }

    private void refuse(Link link, Reason reason, String text) {
        context.send(link, new Refusal(reason, text, settings.name()));
        close(link, reason == Reason.SAME_PROCESS ? settings.name() : link.name(), text);
        if (reason == Reason.WRONG_CLUSTER || reason == Reason.WRONG_PROTOCOL) {
            context.warn("refused a connection: " + text);
        }
    }

    private void refused(Link link, Refusal refusal) {
        boolean hasIdentified = link.handshake().isHelloSent() || link.isDialler() && directory.isQuerying();
        close(link, refusal.name(), refusal.text());
        switch (refusal.reason()) {
            case NAME_IN_USE -> {
                String text = "'" + refusal.name() + "' has refused the connection: " + refusal.text();
                // With security, only the seed of a new node can stop it. An ephemeral node has a new key after a
                // crash, and waits until the others have removed its former entry.
                if (context.hasSecurity() && (!link.isDialler() || !membership.isNew() || settings.isEphemeral())) {
                    context.warn(Effect.Warn.Kind.UNCONFIRMED, text);
                } else if (hasIdentified) {
                    context.stop(text);
                }
            }
            case SAME_PROCESS, DUPLICATE -> {}
            case WRONG_CLUSTER, WRONG_PROTOCOL, UNEXPECTED_MESSAGE ->
                context.warn("'" + refusal.name() + "' has refused a connection: " + refusal.text());
        }
    }

    public void close(Link link, String reason) {
        close(link, link.name(), reason);
    }

    private void close(Link link, String name, String reason) {
        remove(link);
        context.add(new Effect.Close(link.id(), name, reason));
    }

    /// The end of an accepted link would admit its rival.
    public void closeAll(String reason) {
        List.copyOf(challenged).forEach(this::takeRival);
        List.copyOf(links.values()).forEach(link -> close(link, "", reason));
    }

    // --- copies of a data directory

    /// The claim in the hello message of a member is a question, so handling it closes no link.
    private boolean hasClaim(Link link) {
        return link.handshake().isIdentified()
                && link.hello().claim() != null
                && link.hello().claim().answered() == 0;
    }

    private void question(Link link) {
        link.handshake().questioned();
        if (hasClaim(link)) {
            listener.claimed(link, link.hello().claim());
        }
    }

    /// Whether a new process has another address than its member, which others still hear. A restart does not wait.
    private boolean mayRunElsewhere(Link link) {
        if (!hasClaim(link) || link.handshake().wasQuestioned() || link.hello().wasAccepted()) {
            return false;
        }
        Member member = membership.get(link.name());
        return member != null
                && !member.details().has(Details.STOPPED)
                && member.proof().key().equals(link.key())
                && !Duplicate.describe(member.addresses())
                        .equals(link.hello().claim().claimant().address())
                && listener.isReached(member);
    }

    /// Whether a peer with the name of this node also has its identity.
    private boolean isCopy(Link link, Claim claim) {
        return context.hasSecurity()
                ? link.key().equals(context.signatures().key())
                : claim.claimant().competesWith(identity.claim().claimant());
    }

    /// A question is for the accepted process with the same name, and an answer for the process that has asked.
    public List<Link> receiversOf(Claim claim) {
        return links.values().stream()
                .filter(link ->
                        hasClaim(link) && link.name().equals(claim.claimant().name()))
                .filter(link -> claim.answered() == 0
                        ? link.isAccepted()
                                && link.hello().process() != claim.claimant().process()
                        : link.hello().process() == claim.answered())
                .toList();
    }

    /// Another process with its name has answered a peer that is not accepted.
    public void answered(Link link, Claim answer) {
        if (context.hasSecurity()
                ? identity.isSigned(answer, link.key())
                : answer.claimant().competesWith(link.hello().claim().claimant())) {
            dispute(link);
        } else if (!context.hasSecurity() && undecided.containsKey(link)) {
            refuse(link, Reason.NAME_IN_USE, "another node has the name '" + link.name() + "'");
        }
    }

    private void dispute(Link link) {
        Link known = accepted.get(link.name());
        if (known != null && known.handshake().rival() == link) {
            takeRival(known);
        }
        if (!link.handshake().isDisputed()) {
            link.handshake().disputed();
            undecided.put(link, context.now() + DISPUTE_NANOS);
        }
    }

    private void decide(Link link) {
        undecided.remove(link);
        if (link.handshake().isDisputed()) {
            refuse(link, Reason.DUPLICATE, "another process with the name '" + link.name() + "' is running");
        } else {
            identified(link);
        }
    }

    // --- the cluster version

    /// Follows a peer with a higher version. Returns false if the link is refused.
    private boolean agreeOnVersion(Link link, Hello hello) {
        String problem = versions.findProblemOfOlderPeer(hello);
        problem = problem.isEmpty() ? versions.considerNewerPeer(hello) : problem;
        if (!problem.isEmpty()) {
            refuse(link, Reason.WRONG_PROTOCOL, problem);
            return false;
        }
        link.handshake().versionAgreed(hello.clusterVersion());
        raiseVersion(hello.clusterVersion());
        return true;
    }

    /// A peer has the same member list as this node, so the list lacks no older member.
    public void memberListConfirmed() {
        ClusterVersion version = versions.allowedByAll();
        if (versions.current().isBefore(version) && areAllPeersMembers()) {
            raiseVersion(version);
        }
    }

    /// Raises the version if a request needs this. Returns null, or why that is impossible.
    public Rejection requireVersion(ClusterVersion needed) {
        if (!versions.current().isBefore(needed)) {
            return null;
        }
        String problem = versions.findProblemOfRequest(needed);
        if (!problem.isEmpty()) {
            return new Rejection(Kind.NEEDS_UPGRADE, problem);
        }
        if (!areAllPeersMembers()) {
            return new Rejection(
                    Kind.NOT_READY,
                    "this request needs the cluster version " + needed + ", and a member is joining; try again");
        }
        raiseVersion(needed);
        return null;
    }

    /// Otherwise, the member list of a peer is still on its way.
    private boolean areAllPeersMembers() {
        return accepted.keySet().stream().allMatch(name -> membership.get(name) != null);
    }

    private void raiseVersion(ClusterVersion version) {
        if (!versions.raise(version)) {
            return;
        }
        // The end of an accepted link admits its rival, so the rivals are checked first.
        List<Link> all = new ArrayList<>(links.values());
        all.sort(Comparator.comparing(Link::isAccepted));
        for (Link link : all) {
            if (!link.handshake().isIdentified() || !links.containsKey(link.id())) {
                continue;
            }
            String problem = versions.findProblemOfOlderPeer(link.hello());
            if (!problem.isEmpty()) {
                refuse(link, Reason.WRONG_PROTOCOL, problem);
            } else if (link.isAccepted()) {
                stateVersion(link);
            }
        }
    }

    /// Sends a hello, unless the peer has got one with the current version.
    private void stateVersion(Link link) {
        if (!link.handshake().hasStated(versions.current())) {
            sendHello(link);
        }
    }

    // --- time

    @Override
    public void expired() {
        for (Link link : List.copyOf(undecided.keySet())) {
            if (context.now() >= undecided.getOrDefault(link, Context.NEVER)) {
                decide(link);
            }
        }
        sought.entrySet().removeIf(each -> {
            boolean hasEnded = context.now() >= each.getValue();
            if (hasEnded && membership.get(each.getKey()) == null) {
                context.add(new Effect.Disconnect(each.getKey()));
            }
            return hasEnded;
        });
        for (Link link : List.copyOf(challenged)) {
            Link rival = context.now() >= link.handshake().rivalDeadline() ? takeRival(link) : null;
            if (rival != null) {
                accept(rival);
            }
        }
    }

    @Override
    public long alarm() {
        long first = undecided.isEmpty() ? Context.NEVER : Collections.min(undecided.values());
        for (Link link : challenged) {
            first = Math.min(first, link.handshake().rivalDeadline());
        }
        return first;
    }

    // --- queries

    /// The accepted links.
    public Collection<Link> all() {
        return Collections.unmodifiableCollection(accepted.values());
    }

    /// The link to this member, or null.
    public Link to(String name) {
        return accepted.get(name);
    }

    /// The link to the process that writes under this origin, or null.
    public Link to(Origin origin) {
        Link link = to(origin.name());
        return link != null && link.isTo(origin) ? link : null;
    }

    /// The accepted link with this number, or null.
    public Link get(long id) {
        Link link = links.get(id);
        return link != null && link.isAccepted() ? link : null;
    }
}
