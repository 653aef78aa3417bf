package dev.rumor.protocol.receipts;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.message.Message.Commit;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.routing.OriginLinks;
import dev.rumor.protocol.routing.Relay;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Announces which records all members have stored, and which a majority has stored.
@NullMarked
final class CommitAnnouncer implements Timed {

    /// Each level of a tree adds its delay, and the logs are still full when a flood ends.
    private static final long AFTER_FLOOD_NANOS = Duration.ofMillis(500).toNanos();

    private final Context context;
    private final Directory directory;
    private final Logs logs;
    private final Routing routes;
    private final ReceiptPolicy policy;
    private final OriginLinks originLinks;
    private final Relay relay;

    /// The logs whose commits were not announced yet.
    private final Set<OriginLog> unannounced = new LinkedHashSet<>();

    private long announceAt = Context.NEVER;
    private long floodUntil = Long.MIN_VALUE;

    /// The value of [Logs#writtenBytes] when this node last announced commits.
    private long bytesAtAnnouncement;

    /// The value of [Logs#writtenBytes] at the oldest commit that was not announced yet.
    private long bytesAtCommit;

    /// Whether the next announcement contains records that all members have stored. A majority is announced early
    /// only if the log is full, or almost full and growing, because members trim such records while a slower member
    /// still fetches them.
    private boolean hasCompleteCommit;

    /// The logs whose commits the origin has to know immediately, because its clients wait for them.
    private final Set<OriginLog> awaited = new LinkedHashSet<>();

    CommitAnnouncer(
            Context context,
            Directory directory,
            Logs logs,
            Routing routes,
            ReceiptPolicy policy,
            OriginLinks originLinks,
            Relay relay) {
        this.relay = relay;
        this.context = context;
        this.directory = directory;
        this.logs = logs;
        this.routes = routes;
        this.policy = policy;
        this.originLinks = originLinks;
    }

    /// All active members have stored more records of this log.
    void scheduleComplete(OriginLog log) {
        schedule(log);
        hasCompleteCommit |= unannounced.contains(log);
    }

    /// A majority has stored more records of this log.
    void schedule(OriginLog log) {
        boolean isForwarding = routes.isForwarding();
        List<Link> receivers = isForwarding ? routes.commitLinks() : List.of();
        if (isForwarding && receivers.isEmpty()) {
            return; // if this member of a tree gets a child, it sends the commits with its version vector
        }
        bytesAtCommit = unannounced.isEmpty() ? logs.writtenBytes() : bytesAtCommit;
        unannounced.add(log);
        long delay = policy.commitDelayNanos(log);
        boolean followsFlood = isForwarding && context.now() < floodUntil;
        announceAt = Math.min(announceAt, context.now() + (followsFlood ? Math.min(AFTER_FLOOD_NANOS, delay) : delay));
        Link link = log.demand().isUrgent() ? originLinks.towards(log) : null;
        if (link != null && receivers.contains(link)) {
            awaited.add(log);
        }
    }

    /// Sends the commits that clients wait for, and shortens the delay of the others in a flood. Called after each
    /// event.
    void finish() {
        for (OriginLog log : awaited) {
            Link link = originLinks.towards(log);
            if (link != null) {
                context.send(link, new Message.Commits(commits(log)));
            }
        }
        awaited.clear();
        boolean isForwarding = routes.isForwarding();
        boolean isFilling =
                !unannounced.isEmpty() && logs.isAlmostFull() && logs.hasGrownOneStep(bytesAtCommit, isForwarding);
        if (isFilling || hasCompleteCommit && logs.hasGrownOneStep(bytesAtAnnouncement, isForwarding)) {
            announceAt = Math.min(announceAt, context.now() + ReceiptSender.URGENT_NANOS);
            floodUntil = context.now() + 2 * AFTER_FLOOD_NANOS;
        }
    }

    private void announce() {
        announceAt = Context.NEVER;
        hasCompleteCommit = false;
        bytesAtAnnouncement = logs.writtenBytes();
        List<Commit> commits = new ArrayList<>();
        unannounced.stream().filter(this::canAnnounce).forEach(log -> commits.addAll(commits(log)));
        unannounced.clear();
        if (!commits.isEmpty()) {
            context.send(routes.commitLinks(), new Message.Commits(commits));
            relay.send(routes.indirectMembers(), new Message.Statements(List.of(), commits, List.of()));
        }
    }

    /// The commits of the log of this node, if it is one of these.
    List<Commit> ownCommits(List<Origin> origins) {
        OriginLog log = logs.get(directory.origin());
        return log != null && origins.contains(log.origin()) ? commits(log) : List.of();
    }

    /// The peer can lack committed records if its disk was restored from a backup. It does not know yet that the
    /// records before them are committed too, and could not trim them to make room for the others.
    void sendCommits(Link link, List<Message.Stored> vector) {
        List<Commit> commits = new ArrayList<>();
        for (Message.Stored each : vector) {
            OriginLog log = logs.get(each.origin());
            if (log != null
                    && canAnnounce(log)
                    && each.committed().number() < each.upTo().number()
                    && each.upTo().number() < log.commits().upTo()
                    && log.contains(each.upTo())) {
                commits.add(complete(log, each.upTo()));
            }
        }
        if (!commits.isEmpty()) {
            context.send(link, new Message.Commits(commits));
        }
    }

    /// Version vectors do not say what a majority has stored, and a node forgets it when it stops. While a member
    /// is absent, the peer cannot trim its full log without this.
    void sendMajorities(Link link, Collection<OriginLog> of) {
        List<Commit> commits = new ArrayList<>();
        for (OriginLog log : of) {
            if (canAnnounce(log)) {
                addIncomplete(log, commits);
            }
        }
        if (!commits.isEmpty()) {
            context.send(link, new Message.Commits(commits));
        }
    }

    private boolean canAnnounce(OriginLog log) {
        return routes.trustsForwardedReceipts() || directory.isOwn(log.origin());
    }

    private static List<Commit> commits(OriginLog log) {
        List<Commit> commits = new ArrayList<>();
        commits.add(complete(log, log.committedPosition()));
        addIncomplete(log, commits);
        return commits;
    }

    private static void addIncomplete(OriginLog log, List<Commit> commits) {
        if (log.commits().majority() > log.commits().upTo()) {
            Position majority = log.positionAt(log.commits().majority());
            commits.add(new Commit(
                    log.origin(),
                    majority,
                    log.commits().majorityMembers(),
                    0,
                    false,
                    log.memberGaps().skippedByAny()));
        }
        Commit withoutSmall = log.commits().withoutSmall();
        if (withoutSmall != null && withoutSmall.upTo().number() > log.commits().upTo()) {
            commits.add(withoutSmall);
        }
    }

    private static Commit complete(OriginLog log, Position upTo) {
        return new Commit(
                log.origin(),
                upTo,
                log.commits().members(),
                log.commits().activeHash(),
                true,
                log.memberGaps().skippedByAny());
    }

    @Override
    public void expired() {
        if (context.now() >= announceAt) {
            announce();
        }
    }

    @Override
    public long alarm() {
        return announceAt;
    }
}
