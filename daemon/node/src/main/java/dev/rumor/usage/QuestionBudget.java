package dev.rumor.usage;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.text.Quantity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Limits the traffic that the questions of clients cause. Each question adds a debt for each member, and time pays it
/// off. A few questions always get fresh answers, while clients that poll share theirs.
final class QuestionBudget<Q, A> {

    /// In the long run, this node receives 100 answers per second.
    private static final long ANSWER_NANOS = Duration.ofMillis(10).toNanos();

    private static final int FRESH_QUESTIONS = 4;
    private static final int MAX_QUESTIONS = 32;

    /// A small cluster can afford more questions at once.
    private static final int MIN_MEMBERS = 50;

    private static final long MAX_AGE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int MAX_KEPT = 8;

    private record Asked<A>(CompletableFuture<A> answer, long nanos) {}

    private final LongSupplier clock;
    private final SequencedMap<Q, Asked<A>> recent = new LinkedHashMap<>();
    private long paidAt;

    QuestionBudget(LongSupplier clock) {
        this.clock = clock;
        this.paidAt = clock.getAsLong();
    }

    /// The earlier answers are outdated.
    void clear() {
        recent.clear();
    }

    CompletableFuture<A> answer(Q question, int members, Supplier<CompletableFuture<A>> ask) {
        long now = clock.getAsLong();
        long debt = Math.max(0, paidAt - now);
        long unit = Math.max(members, MIN_MEMBERS) * ANSWER_NANOS;
        long maxAge = Math.min(debt - FRESH_QUESTIONS * unit, MAX_AGE_NANOS);
        Asked<A> last = recent.get(question);
        if (last != null && (!last.answer.isDone() || now - last.nanos < maxAge)) {
            return last.answer;
        }
        if (debt > MAX_QUESTIONS * unit) {
            throw new NodeException(
                    ErrorCode.OVERLOADED,
                    "too many questions about the users of keys: the limit is one in "
                            + Quantity.format(Duration.ofNanos(members * ANSWER_NANOS))
                            + "; ask for a prefix instead of each key");
        }
        CompletableFuture<A> answer = ask.get();
        paidAt = now + debt + members * ANSWER_NANOS;
        recent.putLast(question, new Asked<>(answer, now));
        if (recent.size() > MAX_KEPT) {
            recent.pollFirstEntry();
        }
        return answer;
    }
}
