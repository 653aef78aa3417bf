package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Answers the question which members have stored a record, for clients and for other members.
@NullMarked
final class StatusQueries {

    private static final int MAX_NAMES = 1_000;

    /// How long other members can take to answer a question.
    private static final long ANSWER_NANOS = Duration.ofSeconds(2).toNanos();

    private static final int MAX_QUESTIONS = 1_000;

    /// A question that was forwarded towards the collector.
    private record Question(Consumer<Message.StatusAnswer> asker, long deadline) {}

    /// A question that waits until the members have confirmed a checkpoint.
    private record Delayed(Question question, Origin origin, long record) {}

    private final Context context;
    private final Logs logs;
    private final Routing routes;
    private final Membership membership;
    private final ReceiptTable table;
    private final Checkpoints checkpoints;
    private final Predicate<Member> isAwaited;

    private final Map<Long, Question> questions = new LinkedHashMap<>();
    private long lastQuestion;

    /// Sorted by deadline.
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
    /// @param number the number of the question at the peer or client
    void requested(@Nullable Link from, long number, Origin origin, long record) {
        ask(from, origin, record, answer -> {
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
    void ask(Origin origin, long record, Consumer<Message.StatusAnswer> asker) {
        ask(null, origin, record, asker);
    }

    private void ask(@Nullable Link from, Origin origin, long record, Consumer<Message.StatusAnswer> asker) {
        Message.StatusAnswer answer = status(0, origin, record);
        Link next = routes.receiptLink(origin);
        long confirmedAt = answer.missing().isEmpty() ? context.now() : confirmedAt(logs.get(origin), record);
        if (confirmedAt > context.now() && delayed.size() < MAX_QUESTIONS) {
            delayed.add(new Delayed(new Question(asker, confirmedAt), origin, record));
        } else if (answer.isKnown() || next == null || next == from || questions.size() >= MAX_QUESTIONS) {
            asker.accept(answer);
        } else {
            questions.put(++lastQuestion, new Question(asker, context.now() + ANSWER_NANOS));
            context.send(next, new Message.StatusQuery(lastQuestion, origin, record));
        }
    }

    /// The members send single receipts at once if a client waits for them.
    private long confirmedAt(@Nullable OriginLog log, long record) {
        return log == null || log.isRecentlyUrgent(context.now()) && record <= log.urgentUpTo
                ? context.now()
                : checkpoints.confirmedAt(log, record);
    }

    void received(Message.StatusAnswer answer) {
        Question question = questions.remove(answer.number());
        if (question != null) {
            question.asker.accept(answer);
        }
    }

    /// Which members have stored this record, as far as this node knows.
    Message.StatusAnswer status(long query, Origin origin, long number) {
        OriginLog log = logs.get(origin);
        boolean isCollected = routes.collects(origin) && !routes.isDetached();
        if (log == null
                || !isCollected && (!isCommittedByAll(log, number) || number <= log.memberGaps.skippedByAny())
                || number
                        <= Math.min(
                                log.memberGaps.skippedByAny(),
                                log.positions.begin().number())) {
            return new Message.StatusAnswer(query, false, 0, List.of());
        }
        List<String> missing = new ArrayList<>();
        int stored = 0;
        for (Member member : membership.all()) {
            // The origin stores a record before it sends the record.
            boolean isOrigin = member.origin().equals(origin);
            boolean isStored = isOrigin || isPast(member, log, number) && !table.isSkippedBy(member, log, number);
            if (isStored && !isOrigin && !table.knowsGaps(member, log, number)) {
                return new Message.StatusAnswer(query, false, 0, List.of());
            }
            if (isStored) {
                stored += member.isActive() ? 1 : 0;
            } else if (isAwaited.test(member) && missing.size() < MAX_NAMES) {
                missing.add(member.name());
            }
        }
        return new Message.StatusAnswer(query, true, stored, missing);
    }

    /// Whether the member has stored or skipped the record.
    private boolean isPast(Member member, OriginLog log, long number) {
        return table.storedBy(member, log) >= number || member.isActive() && isCommittedByAll(log, number);
    }

    /// A member that has become active after a commit can lack its records.
    private boolean isCommittedByAll(OriginLog log, long number) {
        return number <= log.committed && log.committedHash == membership.activeHash();
    }

    /// Answers the questions to which the collector has not answered in time.
    void expired() {
        while (!delayed.isEmpty() && context.now() >= delayed.getFirst().question.deadline) {
            Delayed next = delayed.remove();
            next.question.asker.accept(status(0, next.origin, next.record));
        }
        while (!questions.isEmpty() && context.now() >= firstQuestion().deadline) {
            received(new Message.StatusAnswer(questions.keySet().iterator().next(), false, 0, List.of()));
        }
    }

    long alarm() {
        return Math.min(
                questions.isEmpty() ? Context.NEVER : firstQuestion().deadline,
                delayed.isEmpty() ? Context.NEVER : delayed.getFirst().question.deadline);
    }

    private Question firstQuestion() {
        return questions.values().iterator().next();
    }
}
