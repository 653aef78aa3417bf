package dev.rumor.usage;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.host.TypedQuestion;
import dev.rumor.keys.watch.SerialExecutor;
import dev.rumor.net.Loops;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question.Topic;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// Bounds the questions about keys that this member asks and answers. It belongs to the event loop.
@NullMarked
public final class OpenQuestions {

    /// For each topic, so that dashboards cannot keep a rollout from starting.
    private static final int MAX_OPEN = 32;

    private final MemberQueries queries;
    private final Executor loop;
    private final Executor worker = new SerialExecutor("rumor-usage-answers");

    /// The task that ends each open question.
    private final Map<Runnable, Topic> open = new HashMap<>();

    public OpenQuestions(MemberQueries queries, Executor loop) {
        this.queries = queries;
        this.loop = loop;
    }

    /// For answers that search the whole table, which takes too long for the event loop.
    void serve(Topic topic, Function<byte[], Optional<byte[]>> responder) {
        Semaphore places = new Semaphore(2 * MAX_OPEN);
        queries.serve(topic, (question, reply) -> {
            if (places.tryAcquire()) {
                worker.execute(() -> {
                    places.release();
                    responder.apply(question).ifPresent(answer -> Loops.post(loop, () -> reply.accept(answer)));
                });
            }
        });
    }

    /// @param maxBytes a longer answer counts as silence
    /// @param done gets the answers by the name of the member, also when the node stops
    /// @throws NodeException if too many questions are open
    public void ask(Topic topic, byte[] content, int maxBytes, Consumer<Map<String, byte[]>> done) {

        if (Collections.frequency(open.values(), topic) >= MAX_OPEN) {
            throw new NodeException(
                    ErrorCode.OVERLOADED, "the limit is " + MAX_OPEN + " open questions to the members; try again");
        }
        Map<String, byte[]> answers = new HashMap<>();
        Runnable end = new Runnable() {
            /// The last answer arrives while the node handles an event, and the receiver may want to write.
            @Override
            public void run() {
                if (open.remove(this) != null) {
                    Loops.post(loop, () -> done.accept(answers));
                }
            }
        };
        open.put(end, topic);
        queries.ask(new TypedQuestion<>(
                topic,
                _ -> true,
                () -> content,
                answer -> Optional.of(answer).filter(_ -> answer.length <= maxBytes),
                // A silent member causes a second round, in which the others have nothing left to forget.
                topic == Topic.FORGET ? answers::putIfAbsent : answers::put,
                end));
    }

    /// The timers of the open questions can end with the event loop.
    public void close() {
        List.copyOf(open.keySet()).forEach(Runnable::run);
    }
}
