package dev.rumor.protocol.receipts;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.links.Link;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.routing.Routing;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Answers the question which members have stored a record, for clients and for other members.
@NullMarked
final class StatusQueries implements Timed {

    private static final int MAX_NAMES = 1_000;

    /// How long other members can take to answer a question.
    private static final long ANSWER_NANOS = Duration.ofSeconds(2).toNanos();

    private static final int MAX_QUESTIONS = 1_000;

    private static final Message.StatusAnswer UNKNOWN = new Message.StatusAnswer(0, false, 0, List.of());

    /// A question that was forwarded towards the collector.
    private record Question(Consumer<Message.StatusAnswer> asker, Link asked, long deadline) {}

    /// A question that waits until the members have confirmed a checkpoint.
    private record Delayed(Consumer<Message.StatusAnswer> asker, Message.StatusQuery query, long deadline) {}

    private final Context context;
    private final Logs logs;
    private final Routing routes;
    private final Membership membership;
    private final ReceiptTable table;
    private final Checkpoints checkpoints;
    private final Predicate<Member> isAwaited;

    private final SequencedMap<Long, Question> questions = new LinkedHashMap<>();
    private long lastQuestion;

    private final ArrayDeque<Delayed> delayed = new ArrayDeque<>();

    StatusQueries(
            Context context,
            Logs logs,
            Routing routes,
            Membership membership,
            ReceiptTable table,
            Checkpoints checkpoints,
            Predicate<Member> isAwaited) {
        this.context = context;
        this.logs = logs;
        this.routes = routes;
        this.membership = membership;
        this.table = table;
        this.checkpoints = checkpoints;
        this.isAwaited = isAwaited;
    }

    /// Finds out which members have stored a record. If this node does not know it, it asks the collector.
    ///
    /// @param from the peer that has asked; null for a client of this node
    void requested(@Nullable Link from, Message.StatusQuery query) {
        long number = query.number();
        ask(from, query, answer -> {
            Message.StatusAnswer numbered =
                    new Message.StatusAnswer(number, answer.isKnown(), answer.stored(), answer.missing());
            if (from == null) {
                context.add(new Effect.ReportStatus(number, numbered));
            } else {
                context.send(from, numbered);
            }
        });
    }

    /// The same for a component of this node.
    void ask(Message.StatusQuery query, Consumer<Message.StatusAnswer> asker) {
        ask(null, query, asker);
    }

    private void ask(@Nullable Link from, Message.StatusQuery query, Consumer<Message.StatusAnswer> asker) {
        Message.StatusAnswer answer = status(query);
        OriginLog log = logs.get(query.origin());
        Link next = routes.receiptLink(query.origin());
        long dueAt = log == null || answer.missing().isEmpty() || hasSingleReceipts(log, query.record())
                ? context.now()
                : checkpoints.requestFor(log, query.record());
        if (dueAt > context.now() && delayed.size() < MAX_QUESTIONS) {
            delayed.add(new Delayed(asker, query, dueAt));
        } else if (answer.isKnown() || next == null || next == from || questions.size() >= MAX_QUESTIONS) {
            asker.accept(answer);
        } else {
            questions.put(++lastQuestion, new Question(asker, next, context.now() + ANSWER_NANOS));
            context.send(next, new Message.StatusQuery(lastQuestion, query.origin(), query.record(), query.end()));
        }
    }

    /// The members send them at once if a client waits.
    private boolean hasSingleReceipts(OriginLog log, long record) {
        return log.demand().isRecentlyUrgent(context.now())
                && record <= log.demand().urgentUpTo();
    }

    void received(Link link, Message.StatusAnswer answer) {
        Question question = questions.get(answer.number());
        if (question != null && question.asked == link) {
            questions.remove(answer.number());
            question.asker.accept(answer);
        }
    }

    private Message.StatusAnswer status(Message.StatusQuery query) {
        OriginLog log = logs.get(query.origin());
        boolean isSameLog = query.end().number() == 0 || log != null && log.contains(query.end());
        return isSameLog ? status(query.origin(), query.record()) : UNKNOWN;
    }

    /// Which members have stored this record, as far as this node knows.
    Message.StatusAnswer status(Origin origin, long number) {
        OriginLog log = logs.get(origin);
        boolean isCollected = routes.collects(origin) && !routes.isDetached();
        if (log == null
                || !isCollected
                        && (!isCommittedByAll(log, number)
                                || number <= log.memberGaps().skippedByAny())
                || number
                        <= Math.min(log.memberGaps().skippedByAny(), log.begin().number())) {
            return UNKNOWN;
        }
        List<String> missing = new ArrayList<>();
        // A member that has just rejoined is listed with two origins, but has only one disk.
        Set<String> holders = new LinkedHashSet<>();
        for (Member member : membership.all()) {
            // The origin stores a record before it sends the record.
            boolean isOrigin = member.origin().equals(origin);
            boolean isStored = isOrigin || isPast(member, log, number) && !table.isSkippedBy(member, log, number);
            if (isStored && !isOrigin && !table.knowsGaps(member, log, number)) {
                return UNKNOWN;
            }
            if (isStored && member.isActive()) {
                holders.add(member.name());
            } else if (!isStored && isAwaited.test(member) && missing.size() < MAX_NAMES) {
                missing.add(member.name());
            }
        }
        return new Message.StatusAnswer(0, true, holders.size(), missing);
    }

    /// Whether the member has stored or skipped the record.
    private boolean isPast(Member member, OriginLog log, long number) {
        return table.storedBy(member, log) >= number || member.isActive() && isCommittedByAll(log, number);
    }

    /// A member that has become active after a commit can lack its records.
    private boolean isCommittedByAll(OriginLog log, long number) {
        return number <= log.commits().upTo() && log.commits().activeHash() == membership.activeHash();
    }

    /// Answers the questions to which the collector has not answered in time.
    @Override
    public void expired() {
        while (!delayed.isEmpty() && context.now() >= delayed.getFirst().deadline) {
            Delayed next = delayed.remove();
            next.asker.accept(status(next.query));
        }
        while (!questions.isEmpty() && context.now() >= firstQuestion().deadline) {
            questions.pollFirstEntry().getValue().asker.accept(UNKNOWN);
        }
    }

    @Override
    public long alarm() {
        return Math.min(
                questions.isEmpty() ? Context.NEVER : firstQuestion().deadline,
                delayed.isEmpty() ? Context.NEVER : delayed.getFirst().deadline);
    }

    private Question firstQuestion() {
        return questions.values().iterator().next();
    }
}
