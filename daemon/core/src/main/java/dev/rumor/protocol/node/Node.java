package dev.rumor.protocol.node;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.MissingLogs;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.leases.Roll;
import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Links;
import dev.rumor.protocol.links.OwnIdentity;
import dev.rumor.protocol.links.Verifier;
import dev.rumor.protocol.links.Witnesses;
import dev.rumor.protocol.liveness.Connectivity;
import dev.rumor.protocol.liveness.Observations;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.members.VersionAgreement;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.presence.Claims;
import dev.rumor.protocol.presence.FailureOracle;
import dev.rumor.protocol.presence.Liveness;
import dev.rumor.protocol.presence.Presence;
import dev.rumor.protocol.receipts.ReceiptTracker;
import dev.rumor.protocol.routing.Paths;
import dev.rumor.protocol.routing.Relay;
import dev.rumor.protocol.routing.Routing;
import dev.rumor.protocol.routing.Topology;
import dev.rumor.protocol.routing.ZoneTransfers;
import dev.rumor.protocol.transfer.AntiEntropy;
import dev.rumor.protocol.transfer.Branches;
import dev.rumor.protocol.transfer.EntryExchange;
import dev.rumor.protocol.transfer.Fetcher;
import dev.rumor.protocol.transfer.PeerLogs;
import dev.rumor.protocol.transfer.RelayedStatements;
import dev.rumor.protocol.transfer.Sender;
import dev.rumor.protocol.trust.DisputedRemovals;
import dev.rumor.protocol.trust.EntryVerifier;
import dev.rumor.protocol.trust.MessageVerifier;
import dev.rumor.protocol.writing.ClosedLogs;
import dev.rumor.protocol.writing.Departures;
import dev.rumor.protocol.writing.DiskHealth;
import dev.rumor.protocol.writing.LagWindow;
import dev.rumor.protocol.writing.Publisher;
import dev.rumor.protocol.writing.Retention;
import dev.rumor.protocol.writing.WriteThrottle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// A member of the cluster as a deterministic state machine. This class passes each event to the components. If
/// a result of one component concerns another one, this class passes it on.
public final class Node implements Links.Listener, Routing.Listener {

    private final Settings settings;
    private final Context context;
    private final Directory directory;
    private final Membership membership;
    private final VersionAgreement versions;
    private final OwnIdentity identity;
    private final Links links;
    private final Claims claims;
    private final Logs logs;
    private final Topology routes;
    private final RelayedStatements relayed;
    private final ZoneTransfers zones;
    private final Liveness liveness;
    private final Presence presence;
    private final Sender sender;
    private final Fetcher fetcher;
    private final PeerLogs peerLogs;
    private final DiskHealth disk;
    private final ReceiptTracker receipts;
    private final EntryExchange entries;
    private final AntiEntropy antiEntropy;
    private final Branches branches;
    private final Publisher publisher;
    private final Retention retention;
    private final ClosedLogs closedLogs;
    private final Departures departures;
    private final DisputedRemovals disputes;
    private final Verifier verifier;

    /// All components that need the alarm.
    private final Timed timed;

    private int membersVersion = -1;
    private int listVersion = -1;
    private long publishedVersion;
    private boolean isBehind;
    private long alarm = Context.NEVER;
    private Roll roll;
    private int rollVersion;

    /// @param random the only source of random numbers
    /// @param signatures null without security
    public Node(Settings settings, RandomGenerator random, Signatures signatures) {
        this(settings, random, signatures, null);
    }

    /// Creates a node for a simulation. It runs no failure detector, so real members would find it absent.
    public static Node withOracle(
            Settings settings, RandomGenerator random, Signatures signatures, FailureOracle oracle) {
        return new Node(settings, random, signatures, oracle);
    }

    private Node(Settings settings, RandomGenerator random, Signatures signatures, FailureOracle oracle) {
        this.context = new Context(signatures);
        this.settings = settings;
        this.membership = new Membership(context, settings);
        this.logs = new Logs(context, settings);
        this.directory = new Directory(context, settings, random, logs);
        this.versions = new VersionAgreement(context, settings, membership);
        this.identity = new OwnIdentity(context, settings, random.nextLong(), directory, membership);
        this.links = new Links(context, settings, identity, directory, logs, membership, versions, this);
        Paths paths = new Paths(settings, membership, links);
        this.routes = new Topology(context, settings, random, directory, links, logs, membership, paths, this);
        Relay relay = new Relay(context, settings, directory, membership, paths);
        this.zones = new ZoneTransfers(context, paths, routes);
        this.liveness = new Liveness(context, settings, random, membership, links, routes, paths, oracle);
        this.presence = new Presence(context, settings, random, directory, membership, liveness);
        this.claims = new Claims(context, settings.name(), identity, links, membership, presence);
        this.sender = new Sender(context, directory, links, logs, routes);
        this.fetcher = new Fetcher(context, settings, random, links, logs, routes, membership, zones, relay);
        this.peerLogs = new PeerLogs(context, logs, membership, routes, fetcher);
        this.disk = new DiskHealth(context, logs, fetcher, presence);
        this.receipts = new ReceiptTracker(
                context,
                settings,
                random,
                directory,
                logs,
                membership,
                routes,
                paths,
                relay,
                liveness::isAwaited,
                liveness::cutOff);
        this.relayed = new RelayedStatements(logs, relay, receipts, fetcher);
        this.entries = new EntryExchange(context, settings, membership, links, routes, paths);
        this.antiEntropy =
                new AntiEntropy(context, settings, random, logs, membership, fetcher, routes, receipts, entries);
        this.branches = new Branches(context, directory, logs, membership, receipts);
        this.retention = new Retention(context, settings, logs, membership, presence, liveness::cutOff);
        WriteThrottle throttle =
                new WriteThrottle(context, logs, retention, () -> links.all().forEach(antiEntropy::requestVector));
        LagWindow window = new LagWindow(context, settings, membership, liveness::cutOff);
        this.publisher = new Publisher(
                context, settings, directory, logs, receipts, window, throttle, disk, links::requireVersion);
        this.closedLogs = new ClosedLogs(context, logs, membership, retention);
        this.departures = new Departures(context, links, logs, membership, presence, publisher, antiEntropy);
        this.disputes = new DisputedRemovals(
                context, settings, directory, membership, presence, links, logs, relay, new Witnesses(membership));
        this.verifier = context.hasSecurity()
                ? new MessageVerifier(
                        context,
                        directory,
                        membership,
                        logs,
                        routes,
                        new EntryVerifier(context, settings, membership, presence, links, logs, routes, disputes))
                : Verifier.NONE;
        this.timed = componentsWithAlarms();
    }

    private Timed componentsWithAlarms() {
        return Timed.inOrder(
                directory,
                links,
                claims,
                routes,
                presence,
                sender,
                fetcher,
                disk,
                entries,
                antiEntropy,
                receipts,
                departures,
                liveness,
                membership,
                publisher,
                retention);
    }

    /// Handles an event, and returns what the host has to do, in this order. The caller owns the list.
    ///
    /// @param now monotonic time in nanoseconds
    public List<Effect> handle(Event event, long now) {
        context.begin(now);
        if (!context.isStopped()) {
            liveness.heartbeats().checkClock(event instanceof Event.AlarmExpired);
            dispatch(event);
        }
        if (!context.isStopped()) {
            finish();
        }
        return context.effects();
    }

    private void dispatch(Event event) {
        switch (event) {
            case Event.Started started -> start(started);
            case Event.IdentityLoaded saved -> identity.loaded(saved);
            case Event.OriginOpened _ -> opened();
            case Event.AlarmExpired _ -> expired();
            case Event.StopRequested stop -> {
                publisher.reject("this node is stopping");
                sender.stop();
                identity.stop();
                presence.setDetail(Details.STOPPED, "true");
                liveness.heartbeats().stop(stop.isHostStopping());
            }
            case Event.Connected connected -> links.connected(connected.link(), connected.isDialler());
            case Event.Authenticated peer -> links.authenticated(peer.link(), peer.key());
            case Event.Disconnected disconnected -> links.disconnected(disconnected.link());
            case Event.SeedsReached(List<String> names) -> {
                versions.clusterFound();
                directory.seedsReached(names);
            }
            case Event.Synchronised _ -> versions.clusterFound();
            case Event.SendBufferFull full -> links.sendBufferChanged(full.link(), true);
            case Event.SendBufferDrained drained -> {
                links.sendBufferChanged(drained.link(), false);
                Link link = links.get(drained.link());
                if (link != null) {
                    sender.resume(link);
                }
            }
            case Event.Overloaded overloaded -> routes.overloaded(links.get(overloaded.member()), overloaded.times());
            case Event.Received received -> {
                Link link = links.received(received.link(), received.message());
                Message verified = link == null ? null : verifier.verify(link, received.message());
                if (verified != null) {
                    received(link, verified, received.message());
                }
            }
            case Event.Receiving receiving -> receiving(links.get(receiving.link()));
            case Event.Stored stored -> stored(stored);
            case Event.Sent sent -> sender.sent(sent.reference(), sent.upTo());
            case Event.NotSent notSent -> sender.notSent(notSent.reference());
            case Event.Trimmed trimmed -> {
                logs.trimmed(trimmed);
                retention.trimmed(trimmed);
            }
            case Event.Damaged damaged -> logs.damaged(damaged.origin(), damaged.gap());
            case Event.ChangesApplied applied -> {
                directory.applied(applied);
                logs.applied(applied);
            }
            case Event.ErasureRequested erasure -> retention.erase(erasure.records());
            case Event.ChangesPending pending -> logs.pending(pending);
            case Event.HealthChanged health -> liveness.heartbeats().announce(health.notice());
            case Event.DetailChanged detail -> changed(detail);
            case Event.DiskChanged changed -> disk.changed(changed);
            case Event.StoreFailed failed -> context.stop(failed.reason());
            case Event.BroadcastRequested request when identity.isRefused() -> refuse(request.request());
            case Event.LeaveRequested request when identity.isRefused() -> refuse(request.request());
            case Event.EvictRequested request when identity.isRefused() -> refuse(request.request());
            case Event.BroadcastRequested request -> publisher.requested(request);
            case Event.WaitCancelled cancelled -> receipts.waitCancelled(cancelled.request());
            case Event.StatusRequested request -> receipts.requested(request);
            case Event.LeaveRequested request -> departures.requested(request);
            case Event.EvictRequested request -> presence.requested(request);
        }
    }

    private void changed(Event.DetailChanged detail) {
        presence.setDetail(detail.name(), detail.value());
        if (detail.name().equals(Details.TOO_SMALL)) {
            disk.update();
        }
    }

    private void refuse(long request) {
        context.add(new Effect.Reject(request, identity.refusal()));
    }

    /// Changes whenever the member list does, a member becomes absent or present, or its notice changes.
    public long membersVersion() {
        return (long) membership.version() + membership.verdicts().notices().version();
    }

    // --- start

    private void start(Event.Started started) {
        context.setWallClock(started.wallMillis());
        membership.load(started.entries());
        liveness.start(started.entries());
        versions.start(started.clusterVersion());
        logs.start(started);
        directory.start(started);
        disk.start(membership.get(directory.origin()));
        identity.start(started.origin());
        liveness.connectEarly(directory.origin());
    }

    private void opened() {
        directory.opened();
        presence.opened();
        links.directoryOpened();
        antiEntropy.start();
        logs.all().forEach(fetcher::damaged);
        publisher.write();
    }

    // --- links

    private void receiving(Link link) {
        if (link != null) {
            links.receiving(link);
            zones.receiving(link);
        }
    }

    @Override
    public void linked(Link link) {
        entries.linked(link);
        routes.linked(link);
        liveness.linked(link);
        claims.linked(link);
    }

    @Override
    public void claimed(Link link, Message.Claim claim) {
        claims.received(link, claim);
    }

    @Override
    public boolean isReached(Member member) {
        return liveness.isReached(member);
    }

    @Override
    public void unlinked(Link link) {
        fetcher.unlinked(link);
        peerLogs.unlinked(link);
        departures.unlinked(link);
        receipts.unlinked();
        routes.unlinked(link);
        liveness.unlinked(link);
    }

    @Override
    public void vectorDue(Link link) {
        if (settings.hasConnections()) {
            entries.offerRecent(link);
            antiEntropy.start(link);
            peerLogs.started(link);
        }
        if (!antiEntropy.needsCompleteVector()) {
            sender.startAfterStored(link);
        }
    }

    @Override
    public void comparisonDue(Link link) {
        antiEntropy.compare(link);
    }

    @Override
    public void rerouted() {
        receipts.rerouted();
    }

    /// @param original the message before the verifier has removed statements from it
    private void received(Link link, Message received, Message original) {
        if (received instanceof Message.Runs || received instanceof Message.StateSync) {
            link.route().used(context.now());
        }
        switch (received) {
            case Message.Ping ping -> context.send(link, new Message.Pong(ping.number()));
            case Message.Pong pong -> departures.received(link, pong);
            case Message.Heartbeat heartbeat -> liveness.heartbeats().received(link, heartbeat);
            case Message.ReportIds ids -> liveness.heartbeats().received(link, ids);
            case Message.Reports reports -> liveness.heartbeats().received(link, reports);
            case Message.Entries message -> received(link, message);
            case Message.EntryIds ids -> entries.received(link, ids);
            case Message.Attach attach -> routes.attached(link, attach);
            case Message.Subscribe subscribe -> sender.subscribed(link, subscribe);
            case Message.InTransit _ -> zones.noticed(link);
            case Message.Relayed message -> {
                if (!message.statements().removed().isEmpty()) {
                    disputes.received(link, message);
                } else if (!routes.isForwarding()) {
                    relayed.received(link, message);
                }
            }
            case Message.Checkpoint checkpoint -> receipts.received(link, checkpoint);
            case Message.CheckpointReceipts message -> receipts.received(link, message);
            case Message.Summary summary -> received(link, summary);
            case Message.Runs runs -> runs.runs().forEach(run -> received(link, runs.delivery(), run));
            case Message.Fetch fetch -> fetch.missing().forEach(missing -> requested(link, missing));
            case Message.Unavailable unavailable -> {
                checkOwn(unavailable.origin(), unavailable.next());
                fetcher.refused(link, unavailable);
            }
            case Message.Digest digest -> {
                Member member = membership.get(link.origin());
                if (antiEntropy.received(link, digest) && member != null) {
                    receipts.receivedEqualDigest(link, member);
                }
                if (settings.hasConnections() && antiEntropy.hasSameEntries(digest)) {
                    links.memberListConfirmed();
                }
            }
            case Message.Vector vector -> received(link, vector, (Message.Vector) original);
            case Message.History history -> {
                branches.received(history);
                fetcher.diverged(link, history.origin());
            }
            case Message.Receipts message -> receipts.received(link, message);
            case Message.Commits commits -> receipts.received(commits);
            case Message.StatusQuery query -> receipts.received(link, query);
            case Message.StatusAnswer answer -> receipts.received(link, answer);
            case Message.StateSync sync -> context.add(new Effect.ReceiveState(link.id(), sync));
            case Message.Query _, Message.QueryAnswer _, Message.AccessSync _ -> {} // the host handles them
            case Message.DirectoryQuery _,
                    Message.DirectoryStatus _,
                    Message.Hello _,
                    Message.Claim _,
                    Message.Refusal _ -> {}
        }
    }

    private void received(Link link, Message.Entries message) {
        entries.received(link, message, verifier);
        Member member = membership.get(link.origin());
        if (member != null && !routes.trustsForwardedReceipts()) {
            receipts.receivedRemovals(member, message.entries());
            fetcher.offeredClosedLogs(link, message.entries());
        }
    }

    // --- records

    private void received(Link link, Message.Delivery delivery, Run received) {
        Run run = logs.resolve(received);
        checkOwn(run.origin(), run.end());
        Position before = logs.received(run.origin());
        boolean isRequested = fetcher.hasRequested(link, run.origin());
        boolean isRepair = fetcher.canRepair(link, logs.get(run.origin()));
        switch (logs.receive(run, isRequested, isRepair)) {
            case APPENDED -> {
                OriginLog log = logs.get(run.origin());
                if (delivery.isReceiptUrgent()) {
                    log.demand().becameUrgent(run.end().number(), context.now());
                }
                routes.recordsArrived(link, log, isRequested);
                if (isRequested) {
                    antiEntropy.arrivedLate();
                }
                sender.added(log, before, link, delivery.isForwarded(), other -> fetcher.wouldReturn(run, other));
                fetcher.progressed(run.origin(), false);
            }
            case REPAIRED -> fetcher.progressed(run.origin(), true);
            case EARLY, DISCARDED -> fetcher.notStored(link, run);
            case DIVERGED -> {
                diverged(link, run.origin());
                fetcher.contradicted(link, run);
            }
            case KNOWN -> {}
        }
    }

    /// If another member has newer records of this node, this node must not continue the log.
    private void checkOwn(Origin origin, Position position) {
        if (directory.isOwn(origin) && position.number() > 0 && !logs.contains(origin, position)) {
            directory.lostRecords();
        }
    }

    /// With security, only the origin can resolve this, and it must first see the other continuation.
    private void diverged(Link link, Origin origin) {
        branches.diverged(link, origin);
        Member member = membership.get(origin);
        if (member != null && context.hasSecurity()) {
            routes.visit(member);
        }
    }

    private void requested(Link link, Message.Missing missing) {
        OriginLog log = logs.get(missing.origin());
        if (log != null && log.contradicts(missing.after())) {
            diverged(link, missing.origin());
        } else {
            sender.requested(link, missing);
        }
    }

    private void received(Link link, Message.Vector vector, Message.Vector original) {
        for (Message.Stored each : vector.stored()) {
            OriginLog log = logs.get(each.origin());
            if (log != null && log.contradicts(each.upTo())) {
                diverged(link, each.origin());
            } else {
                checkOwn(each.origin(), each.upTo());
            }
        }
        antiEntropy.received(link, vector, () -> verifier.unknownOrigins(original));
        peerLogs.received(link, vector, original);
        receipts.received(link, vector);
        if (vector.isComplete() && !link.progress().isPositionKnown()) {
            sender.positionsKnown(link, vector.stored());
        }
        departures.received(link, vector);
    }

    /// A link that has got its use in a mesh can still wait for a complete vector.
    private void received(Link link, Message.Summary summary) {
        antiEntropy.received(link, summary);
        if (!antiEntropy.needsCompleteVector() && !link.progress().isPositionKnown()) {
            sender.startAfterStored(link);
        }
    }

    private void stored(Event.Stored stored) {
        OriginLog log = logs.stored(stored);
        disk.progressed();
        if (log == null) {
            return;
        }
        boolean isNew = stored.upTo().equals(log.received());
        if (isNew && directory.isOwn(stored.origin())) {
            sender.added(log, stored.after(), null, true, any -> false);
        }
        publisher.stored(stored, log);
    }

    // --- after each event

    private void expired() {
        alarm = Context.NEVER;
        timed.expired();
    }

    /// Passes on what the components have changed during this event.
    private void finish() {
        finishMembers();
        if (!context.isStopped()) {
            claims.finish();
            finishRecords();
            setAlarm();
        }
    }

    private void finishMembers() {
        presence.publishDetails();
        liveness.finish(directory.isOpen() ? directory.origin() : null);
        if (membersVersion != membership.version()) {
            membersVersion = membership.version();
            presence.membersChanged();
            receipts.membersChanged();
            if (context.isStopped()) {
                return;
            }
            long version = membership.versionOf(directory.origin());
            if (publishedVersion != version) {
                publishedVersion = version;
                receipts.republished();
            }
        }
        branches.apply();
        if (!directory.isOpen()) {
            links.originReplaced();
        }
        if (listVersion != membership.listVersion()) {
            listVersion = membership.listVersion();
            routes.membersChanged();
            links.membersChanged();
            liveness.membersChanged();
            receipts.rerouted();
        }
        if (directory.isOpen() && antiEntropy.isCaughtUp()) {
            presence.activate();
        }
        List<Entry> unsent = membership.takeUnsent();
        if (!unsent.isEmpty()) {
            boolean hasMoved = isBehind != presence.details().has(Details.BEHIND);
            isBehind = presence.details().has(Details.BEHIND);
            entries.forward(unsent, hasMoved);
            departures.entriesSent();
        }
    }

    private void finishRecords() {
        for (OriginLog log : logs.takeChanged()) {
            receipts.stored(log);
            antiEntropy.changed(log);
            fetcher.damaged(log);
        }
        receipts.finish();
        Set<Link> receivers = sender.send();
        if (!receivers.isEmpty()) {
            antiEntropy.recordsSent(receivers);
            receipts.recordsSent();
        }
        closedLogs.check();
        publisher.write();
        retention.check();
        disk.schedule();
    }

    private void setAlarm() {
        long next = timed.alarm();
        if (next != alarm && next != Context.NEVER) {
            context.add(new Effect.SetAlarm(next));
        }
        alarm = next;
    }

    // --- state

    /// Whether all connected peers have got all records that this node sends them, so that the process can stop.
    public boolean isIdle() {
        return publisher.isIdle() && sender.isIdle();
    }

    /// The details of this node, even if it has not published them yet.
    public Details details() {
        return presence.details();
    }

    /// Why the log accepts no records, or an empty string.
    public String diskProblem() {
        return disk.problemOfLog();
    }

    /// See [AntiEntropy#catchUpTarget].
    public Optional<Map<Origin, Long>> catchUpTarget() {
        return antiEntropy.catchUpTarget();
    }

    /// See [Presence#reachesMajority].
    public boolean reachesMajority() {
        return presence.reachesMajority();
    }

    /// Null while the directory has no origin.
    public Roll roll() {
        if (!directory.isOpen()) {
            return null;
        }
        List<Member> unreachable = liveness.unreachable();
        if (roll == null
                || roll.unreachable() != unreachable
                || rollVersion != membership.version()
                || roll.self() != directory.origin()
                || roll.version() != versions.current()) {
            rollVersion = membership.version();
            roll = new Roll(
                    directory.origin(), membership.all(), unreachable, membership.removals(), versions.current());
        }
        return roll;
    }

    /// The number of the last record of this log that is on the disk.
    public long stored(Origin origin) {
        OriginLog log = logs.get(origin);
        return log == null ? 0 : log.stored().number();
    }

    /// See [Fetcher#targets].
    public Map<Origin, Long> fetchTargets() {
        return fetcher.targets();
    }

    public MissingLogs missingLogs() {
        return peerLogs;
    }

    public KnownMembers knownMembers() {
        return new KnownMembers(directory, membership, links);
    }

    public int activeMembers() {
        return membership.activeMembers();
    }

    /// The first active members that have not stored all records of this node. Empty if only another member
    /// knows them.
    public List<String> laggingMembers() {
        return receipts.laggingMembers(directory.origin());
    }

    public Status status() {
        List<Status.MemberStatus> members = new ArrayList<>();
        for (Member member : membership.all()) {
            members.add(new Status.MemberStatus(
                    member,
                    reachability(member),
                    membership.verdicts().absentNanos(member.origin()),
                    membership.verdicts().silentNanos(member.origin()),
                    liveness.isReached(member),
                    membership.verdicts().notices().of(member.origin())));
        }
        List<Status.LogStatus> states = logs.all().stream()
                .filter(log -> log.received().number() > 0)
                .map(log -> new Status.LogStatus(
                        log.origin(), log.begin(), log.stored(), log.commits().upTo()))
                .sorted(Comparator.comparing(Status.LogStatus::origin))
                .toList();
        return new Status(
                directory.isOpen() ? directory.origin() : null,
                antiEntropy.isCaughtUp() || members.size() < 2,
                members,
                states,
                logs.bytes(),
                publisher.waitingRecords(),
                versions.current(),
                versions.heldBackBy());
    }

    /// False while a process that has just started does not know which members have failed in the meantime.
    public boolean isLivenessKnown() {
        return liveness.isKnown();
    }

    /// Whether this node uses a tree, and not a mesh.
    public boolean isInTree() {
        return routes.isForwarding();
    }

    /// Whether most members around this node are too slow.
    public boolean isOverloaded() {
        return liveness.isOverloaded();
    }

    /// Explains why this node considers a member present or absent.
    public Observations observations(Origin member) {
        return liveness.heartbeats().observations(member);
    }

    public Connectivity connectivity() {
        return liveness.heartbeats().connectivity();
    }

    private Status.Reachability reachability(Member member) {
        if (member.name().equals(settings.name())) {
            return Status.Reachability.SELF;
        }
        if (membership.isAbsent(member)) {
            return Status.Reachability.ABSENT;
        }
        return links.to(member.name()) != null ? Status.Reachability.CONNECTED : Status.Reachability.INDIRECT;
    }
}
