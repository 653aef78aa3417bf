package dev.rumor.protocol.receipts;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.routing.Paths;
import dev.rumor.protocol.routing.Relay;
import dev.rumor.protocol.routing.Routing;
import dev.rumor.protocol.routing.Topology;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/// Finds out which members have stored which records. This class creates the parts of its package, and is the only
/// way to reach them.
@NullMarked
public final class ReceiptTracker implements Timed {

    private final Logs logs;
    private final Routing routes;
    private final ReceiptPolicy policy;
    private final ReceiptSender sender;
    private final ReceiptCollector collector;
    private final ReceiptQueries queries;
    private final CheckpointTable confirmations;
    private final Checkpoints checkpoints;
    private final CheckpointSender checkpointSender;
    private final CommitAnnouncer announcer;
    private final QuorumWaits waits;
    private final StatusQueries statusQueries;
    private final WaitPolls polls;
    private final Timed timed;

    /// @param isAwaited whether a client that waits for all members also waits for this one
    public ReceiptTracker(
            Context context,
            Settings settings,
            RandomGenerator random,
            Directory directory,
            Logs logs,
            Membership membership,
            Topology routes,
            Paths paths,
            Relay relay,
            Predicate<Member> isAwaited,
            Supplier<List<Member>> cutOff) {
        this.logs = logs;
        this.routes = routes;
        this.policy = new ReceiptPolicy(context, routes);
        this.confirmations = new CheckpointTable(directory, membership);
        ReceiptTable table = new ReceiptTable(directory, membership, confirmations);
        this.sender = new ReceiptSender(context, directory, logs, routes, policy, membership, table, relay);
        this.queries = new ReceiptQueries(context, logs, routes, policy, membership, table, relay);
        this.checkpoints = new Checkpoints(context, random, logs, routes, policy, paths, confirmations);
        this.checkpointSender = new CheckpointSender(context, directory, logs, routes, checkpoints, sender);
        this.announcer = new CommitAnnouncer(context, directory, logs, routes, policy, routes.originLinks(), relay);
        this.waits = new QuorumWaits(context, membership, table, isAwaited);
        this.collector = new ReceiptCollector(
                context,
                settings,
                logs,
                routes,
                policy,
                routes.originLinks(),
                membership,
                table,
                sender,
                announcer,
                waits,
                queries,
                cutOff);
        this.statusQueries = new StatusQueries(context, logs, routes, membership, table, checkpoints, isAwaited);
        this.polls = new WaitPolls(context, policy, membership, waits, statusQueries);
        this.timed = Timed.inOrder(
                announcer, collector, queries, checkpointSender, statusQueries, checkpoints, polls, sender);
    }

    // --- clients

    /// Confirms the request when the quorum has stored the records up to this number.
    public void await(long request, OriginLog log, long number, Quorum quorum) {
        collector.await(request, log, number, quorum);
    }

    public void waitCancelled(long request) {
        waits.cancel(request);
    }

    /// The number of requests that wait for their confirmation.
    public int waits() {
        return waits.size();
    }

    public void requested(Event.StatusRequested request) {
        statusQueries.requested(null, new Message.StatusQuery(request.request(), request.origin(), request.number()));
    }

    /// The members that lack the first record of this log that is not committed, as far as this node knows.
    public List<String> laggingMembers(Origin origin) {
        OriginLog log = logs.get(origin);
        return log == null || log.commits().upTo() >= log.stored().number()
                ? List.of()
                : statusQueries.status(origin, log.commits().upTo() + 1).missing();
    }

    // --- changes of this node

    /// This node has stored more records of this log, or has lost some.
    public void stored(OriginLog log) {
        collector.stored(log);
        checkpointSender.stored(log);
    }

    /// The last records of a log have moved to a branch.
    public void moved(OriginLog from, OriginLog to) {
        waits.moved(from, to);
    }

    public void recordsSent() {
        sender.recordsSent();
    }

    public void membersChanged() {
        collector.membersChanged();
    }

    /// The entry of this node in the member list has another version.
    public void republished() {
        collector.republished();
    }

    public void rerouted() {
        collector.rerouted();
    }

    public void unlinked() {
        collector.unlinked();
    }

    // --- messages

    public void received(Link link, Message.Receipts message) {
        collector.received(link, message.receipts());
    }

    public void received(Message.Commits message) {
        collector.receivedCommits(message.commits());
    }

    public void received(Link link, Message.Checkpoint checkpoint) {
        if (checkpoints.received(link, checkpoint)) {
            checkpointSender.confirmSoon();
        }
    }

    public void received(Link link, Message.CheckpointReceipts message) {
        for (Message.CheckpointReceipt receipt : message.receipts()) {
            if (routes.parent() != null) {
                checkpointSender.add(receipt);
            } else if (confirmations.add(receipt)) {
                collector.confirmed(
                        link,
                        receipt.exceptions().stream()
                                .filter(each -> logs.get(each.origin()) != null)
                                .toList());
            }
        }
    }

    public void received(Link link, Message.StatusQuery query) {
        statusQueries.requested(link, query);
    }

    public void received(Link link, Message.StatusAnswer answer) {
        statusQueries.received(link, answer);
    }

    // --- comparisons, which replace lost receipts and commits

    public void received(Link link, Message.Vector vector) {
        if (vector.isAnswerRequired() && !vector.isComplete()) {
            sender.queried(vector.stored());
        }
        collector.receivedVector(link.origin(), vector.stored());
        announcer.sendCommits(link, vector.stored());
        if (vector.isComplete()
                && (vector.isAnswerRequired() || !link.progress().isPositionKnown())) {
            sendMajorities(link, logs.all());
        }
    }

    /// Sends the commits that a version vector cannot express.
    public void sendMajorities(Link link, Collection<OriginLog> of) {
        announcer.sendMajorities(link, of);
    }

    /// The logs of the member end at the same positions as those of this node. That is no receipt: a digest does not
    /// show the gaps of a member that uses the tree, or the gaps that another collector has committed.
    public void receivedEqualDigest(Link link, Member member) {
        if (policy.asksForLostReceipts() && member.isActive()) {
            queries.askForOverdue(link, member);
        }
    }

    public void receivedRemovals(Member member, List<Entry> entries) {
        collector.receivedRemovals(member, entries);
    }

    // --- members without a link

    public void receivedRelayed(Link link, Message.Statements statements) {
        collector.received(
                link, statements.receipts().stream().filter(this::counts).toList());
        collector.receivedCommits(statements.commits());
    }

    /// An origin that has a detour collects the receipts for its log itself.
    private boolean counts(Message.Receipt receipt) {
        return receipt.upTo().number() > 0
                && logs.get(receipt.origin()) != null
                && !receipt.member().equals(receipt.origin());
    }

    public List<Message.Receipt> ownReceipts(List<Origin> origins) {
        return sender.ownReceipts(origins);
    }

    public List<Message.Commit> ownCommits(List<Origin> origins) {
        return announcer.ownCommits(origins);
    }

    // --- time

    /// Counts the new receipts, and sends the messages that are due. Called after each event.
    public void finish() {
        checkpoints.finish();
        collector.finish();
        polls.finish();
        announcer.finish();
        sender.finish();
    }

    @Override
    public void expired() {
        timed.expired();
    }

    @Override
    public long alarm() {
        return timed.alarm();
    }
}
