package dev.rumor.usage;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.host.watch.SerialExecutor;
import dev.rumor.net.Loops;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.protocol.query.Question.Topic;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private final Set<Answers> open = new HashSet<>();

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
        Answers question = new Answers(topic, content, maxBytes, done);
        if (open.stream().filter(each -> each.topic == question.topic).count() >= MAX_OPEN) {
            throw new NodeException(
                    ErrorCode.OVERLOADED, "the limit is " + MAX_OPEN + " open questions to the members; try again");
        }
        open.add(question);
        queries.ask(question);
    }

    /// The timers of the open questions can end with the event loop.
    public void close() {
        List.copyOf(open).forEach(Answers::ended);
    }

    private final class Answers implements Question {
        private final Topic topic;
        private final byte[] content;
        private final int maxBytes;
        private final Consumer<Map<String, byte[]>> done;
        private final Map<String, byte[]> byMember = new HashMap<>();

        Answers(Topic topic, byte[] content, int maxBytes, Consumer<Map<String, byte[]>> done) {
            this.topic = topic;
            this.content = content;
            this.maxBytes = maxBytes;
            this.done = done;
        }

        @Override
        public Topic topic() {
            return topic;
        }

        @Override
        public byte[] content() {
            return content;
        }

        @Override
        public void answered(Origin member, byte[] answer, long roundTripNanos) {
            // A silent member causes a second round, in which the others have nothing left to forget.
            boolean isSettled = topic == Topic.FORGET && byMember.containsKey(member.name());
            if (answer.length <= maxBytes && !isSettled) {
                byMember.put(member.name(), answer);
            }
        }

        /// The last answer arrives while the node handles an event, and the receiver may want to write.
        @Override
        public void ended() {
            if (open.remove(this)) {
                Loops.post(loop, () -> done.accept(byMember));
            }
        }
    }
}
