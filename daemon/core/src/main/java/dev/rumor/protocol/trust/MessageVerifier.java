package dev.rumor.protocol.trust;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect.Warn;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.links.Verifier;
import dev.rumor.protocol.links.Witnesses;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Directory;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.NumberSeal;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Protects the logs of a node with security from a compromised member. A peer speaks only for itself: records of
/// another origin need the signature of that origin. Receipts and commits of other members count only in a tree.
public final class MessageVerifier implements Verifier {

    /// See [#canCount].
    private static final int MAX_EARLY_LOGS = 1_000;

    /// Limits the time for the signatures of one invalid message.
    private static final int MAX_INVALID_RUNS = 100;

    /// How often this node asks a peer for its own lost records. A transfer can end early.
    private static final long OWN_LOG_NANOS = Duration.ofSeconds(30).toNanos();

    /// A member can try one wrong seal in this time, so it would need more than a century to guess one.
    private static final long SEAL_NANOS = Duration.ofSeconds(1).toNanos();

    /// The same for the 16 bits of a [NumberSeal].
    private static final long NUMBER_SEAL_NANOS = Duration.ofDays(1).toNanos();

    private final Context context;
    private final Directory directory;
    private final Membership membership;
    private final Logs logs;
    private final Routing routes;
    private final EntryVerifier entries;
    private final Witnesses witnesses;
    private int earlyLogs;

    /// When this node checks the next seal of a peer, by name, because a new link must not allow a new attempt.
    private final Map<String, Long> nextSealChecks = new LinkedHashMap<>();

    private final Map<String, Long> nextNumberChecks = new LinkedHashMap<>();

    public MessageVerifier(
            Context context,
            Directory directory,
            Membership membership,
            Logs logs,
            Routing routes,
            EntryVerifier entries) {
        this.context = context;
        this.directory = directory;
        this.membership = membership;
        this.logs = logs;
        this.routes = routes;
        this.entries = entries;
        this.witnesses = new Witnesses(membership);
    }

    @Override
    public void verify(Link link, Message.Entries message, Consumer<Entry> merge) {
        entries.verify(link, message, merge);
    }

    @Override
    public Message verify(Link link, Message message) {
        return switch (message) {
            case Message.Runs runs -> verify(link, runs);
            case Message.Vector vector -> verify(link, vector);
            case Message.Receipts(var receipts) ->
                new Message.Receipts(select(
                        receipts, each -> canCount(each.origin()) && speaksFor(link, each.member(), "a receipt")));
            case Message.Commits(var commits) ->
                new Message.Commits(
                        select(commits, each -> isKnown(each.origin()) && speaksFor(link, each.origin(), "a commit")));
            case Message.Unavailable answer -> isPossible(link, answer.origin(), answer.next()) ? answer : null;
            // Without positions, the message says only that the peer cannot provide the requested records.
            case Message.History history ->
                canDivide(link, history) ? history : new Message.History(history.origin(), List.of(), List.of());
            case Message.Entries _,
                    Message.EntryIds _,
                    Message.Heartbeat _,
                    Message.Reports _,
                    Message.ReportIds _,
                    Message.Ping _,
                    Message.Pong _,
                    Message.Attach _,
                    Message.Subscribe _,
                    Message.InTransit _,
                    Message.Query _,
                    Message.QueryAnswer _,
                    Message.AccessSync _,
                    Message.Relayed _, // the relay verifies it at its destination
                    Message.Checkpoint _, // only a tree uses checkpoints
                    Message.CheckpointReceipts _,
                    Message.Summary _,
                    Message.Fetch _,
                    Message.Digest _,
                    Message.StatusQuery _,
                    Message.StatusAnswer _,
                    Message.StateSync _,
                    Message.DirectoryQuery _,
                    Message.DirectoryStatus _,
                    Message.Claim _,
                    Message.Hello _,
                    Message.Refusal _ -> message;
        };
    }

    @Override
    public List<Origin> unknownOrigins(Message.Vector vector) {
        return vector.stored().stream()
                .map(Message.Stored::origin)
                .filter(origin -> !isKnown(origin))
                .toList();
    }

    private static <T> List<T> select(List<T> all, Predicate<T> condition) {
        return all.stream().filter(condition).toList();
    }

    /// A log needs an entry in the member list, so that a peer cannot add any number of logs.
    private boolean isKnown(Origin origin) {
        return logs.get(origin) != null || membership.writerOf(origin) != null;
    }

    /// In a tree, receipts can overtake the entry of a new origin, and nobody sends them again soon.
    private boolean canCount(Origin origin) {
        if (isKnown(origin)) {
            return true;
        }
        if (!routes.trustsForwardedReceipts() || earlyLogs == MAX_EARLY_LOGS) {
            return false;
        }
        earlyLogs++;
        return true;
    }

    private boolean speaksFor(Link link, Origin origin, String statement) {
        boolean isAllowed = routes.trustsForwardedReceipts() || link.isTo(origin);
        if (!isAllowed) {
            context.refuse(Warn.Kind.UNCONFIRMED, link, statement + " of " + origin + ": only this member can send it");
        }
        return isAllowed;
    }

    /// A member whose log has two continuations first replaces its origin, see [#isPossible]. This node may be the only
    /// one with the other continuation, so it visits that member.
    private boolean canDivide(Link link, Message.History history) {
        Origin origin = history.origin();
        if (!history.positions().isEmpty()
                && provesLoss(link, origin, history.positions().getLast())) {
            directory.lostRecords();
            return false;
        }
        Member member = membership.get(origin);
        if (member != null) {
            routes.visit(member);
            context.refuse(Warn.Kind.UNCONFIRMED, link, "the claim that the directory " + origin + " was copied");
        }
        return member == null;
    }

    /// If the first runs are invalid, the peer cannot provide these records. Their origin may have sent them to
    /// all members with a wrong signature. If that origin is not a member any more, this node reports a gap.
    private Message verify(Link link, Message.Runs message) {
        List<Run> runs = message.runs();
        List<Run> valid = runs.stream().takeWhile(run -> isAuthentic(link, run)).toList();
        if (!valid.isEmpty() || runs.isEmpty()) {
            return new Message.Runs(message.delivery(), valid);
        }
        Run first = runs.getFirst();
        if (membership.get(first.origin()) != null || membership.writerOf(first.origin()) == null) {
            return null;
        }
        Run last = runs.stream()
                .skip(1)
                .limit(MAX_INVALID_RUNS)
                .takeWhile(run -> run.origin().equals(first.origin()) && !isAuthentic(link, run))
                .reduce(first, (earlier, later) -> later);
        return new Message.Unavailable(first.origin(), first.previous(), last.end(), false);
    }

    private boolean isAuthentic(Link link, Run run) {
        Origin writer = membership.writerOf(run.origin());
        if (writer == null) {
            context.refuse(Warn.Kind.UNCONFIRMED, link, "the records " + run + ": their origin is not a member");
            return false;
        }
        String key = membership.keyOf(writer);
        // An origin without a key has written its records before the cluster used security.
        boolean isAuthentic = key.equals(link.key())
                || key.isEmpty() && link.name().equals(writer.name())
                || context.signatures().isSigned(run.withOrigin(writer), key);
        if (!isAuthentic) {
            context.refuse(Warn.Kind.FORGED, link, "the records " + run + ": their origin has not signed them");
        }
        return isAuthentic;
    }

    private Message verify(Link link, Message.Vector vector) {
        List<Message.Stored> stored = vector.stored().stream()
                .filter(each -> isPossible(link, each.origin(), each.upTo()))
                .map(each -> routes.trustsForwardedReceipts() || link.isTo(each.origin()) ? each : each.withoutCommit())
                .toList();
        return new Message.Vector(stored, vector.isComplete(), vector.isAnswerRequired(), vector.isActive());
    }

    /// If the peer has records of this node that this node lacks, the directory was restored or copied, and needs
    /// a new origin. This node believes it if the position has its own seal, or when a second member says the same.
    /// The runs of older releases have no seal, so it also asks for a run with its own signature.
    private boolean isPossible(Link link, Origin origin, Position position) {
        if (!isMissingInOwnLog(origin, position)) {
            return isKnown(origin);
        }
        if (provesLoss(link, origin, position) || witnesses.areTwo(link.name(), "lost records of " + origin)) {
            directory.lostRecords();
        } else if (link.comparison().mayRequestOwnLog(context.now())) {
            link.comparison().ownLogRequested(context.now(), OWN_LOG_NANOS);
            context.refuse(Warn.Kind.UNCONFIRMED, link, "the claim that this node has lost records: it has no proof");
            context.send(
                    link, new Message.Fetch(List.of(new Message.Missing(origin, Position.START, Position.MAX_NUMBER))));
        }
        return false;
    }

    private boolean isMissingInOwnLog(Origin origin, Position position) {
        return directory.isOwn(origin) && position.number() > 0 && !logs.contains(origin, position);
    }

    private boolean provesLoss(Link link, Origin origin, Position position) {
        OriginLog log = directory.isOwn(origin) ? logs.get(origin) : null;
        if (!isMissingInOwnLog(origin, position) && (log == null || !log.contradicts(position))) {
            return false;
        }
        nextSealChecks.values().removeIf(time -> time <= context.now());
        return nextSealChecks.putIfAbsent(link.name(), context.now() + SEAL_NANOS) == null
                && (context.signatures().hasOwnSeal(origin, position) || isLostNumber(link, origin, position.number()));
    }

    private boolean isLostNumber(Link link, Origin origin, long number) {
        OriginLog log = logs.get(origin);
        nextNumberChecks.values().removeIf(time -> time <= context.now());
        if (log != null && log.atOrBefore(number).number() == number || nextNumberChecks.containsKey(link.name())) {
            return false;
        }
        boolean isValid = NumberSeal.isValid(context.signatures(), origin, number);
        if (!isValid) {
            nextNumberChecks.put(link.name(), context.now() + NUMBER_SEAL_NANOS);
        }
        return isValid;
    }
}
