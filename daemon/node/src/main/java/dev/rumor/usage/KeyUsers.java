package dev.rumor.usage;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.KeyUsage.Host;
import dev.rumor.client.KeyUsage.HostState;
import dev.rumor.client.security.Rights;
import dev.rumor.host.watch.SerialExecutor;
import dev.rumor.host.watch.ShownKeys;
import dev.rumor.net.Loops;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.protocol.query.Question.Topic;
import dev.rumor.state.usage.Use;
import dev.rumor.wire.UsageCodec;
import dev.rumor.wire.UsageCodec.ClientsQuestion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Asks all members for the users of keys, and answers their questions. It belongs to the event loop.
public final class KeyUsers {

    /// For each topic, so that dashboards cannot keep a rollout from starting.
    private static final int MAX_OPEN = 32;

    /// The size of all answers to a question for clients.
    private static final int MAX_TOTAL_BYTES = 2 << 20;

    private final MemberQueries queries;
    private final ScheduledExecutorService loop;
    private final Executor worker = new SerialExecutor("rumor-usage-answers");
    private final QuestionBudget<ClientsQuestion, KeyUsage> budget = new QuestionBudget<>(System::nanoTime);
    private final Set<Answers> open = new HashSet<>();

    public KeyUsers(MemberQueries queries, LocalUsers local, Supplier<ShownKeys> shown, ScheduledExecutorService loop) {
        this.queries = queries;
        this.loop = loop;
        serve(
                Topic.USES,
                content -> UsageCodec.decodeKeys(content).map(local::uses).map(UsageCodec::encodeUses));
        serve(
                Topic.CLIENTS,
                content -> UsageCodec.decodeQuestion(content)
                        .map(question ->
                                UsageCodec.encodeHost(local.clients(question, shown.get()), question.maxBytes())));
    }

    /// An answer searches the whole table, which takes too long for the event loop.
    private void serve(Topic topic, Function<byte[], Optional<byte[]>> responder) {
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

    /// Asks how each member uses these keys. Members that do not answer are missing.
    ///
    /// @param done also runs when the node stops, with the answers so far
    /// @throws NodeException if too many questions are open
    public void ask(List<String> keys, Consumer<Map<String, List<Use>>> done) {
        Map<String, List<Use>> uses = new TreeMap<>();
        Optional<byte[]> question = UsageCodec.encodeKeys(keys);
        if (question.isEmpty()) {
            done.accept(uses); // no rollout can have so many keys, and its start names the limit
            return;
        }
        start(new Answers(Topic.USES, question.get(), keys.size(), answers -> {
            answers.forEach((name, answer) ->
                    UsageCodec.decodeUses(answer, keys.size()).ifPresent(list -> uses.put(name, list)));
            done.accept(uses);
        }));
    }

    /// See [dev.rumor.api.Session#usage]. Other clients can share the result, so do not cancel it.
    public CompletableFuture<KeyUsage> usage(String key, boolean isPrefix, Rights rights) {
        int members = Math.max(1, queries.members().size());
        int maxBytes = Math.min(MAX_TOTAL_BYTES / members, Message.QueryAnswer.MAX_BYTES);
        List<String> readable = rights.readable("").stream()
                .filter(each -> each.startsWith(key) || key.startsWith(each))
                .toList();
        ClientsQuestion question = new ClientsQuestion(key, isPrefix, readable, rights.isAdmin(), maxBytes);
        return budget.answer(question, members, () -> {
            CompletableFuture<KeyUsage> result = new CompletableFuture<>();
            start(new Answers(
                    Topic.CLIENTS,
                    UsageCodec.encodeQuestion(question),
                    maxBytes,
                    answers -> result.complete(new KeyUsage(key, isPrefix, hosts(answers)))));
            return result;
        });
    }

    private List<Host> hosts(Map<String, byte[]> answers) {
        Map<String, Host> hosts = new TreeMap<>();
        BiConsumer<String, HostState> addMissing =
                (name, state) -> hosts.put(name, new Host(name, state, List.of(), false));
        addMissing.accept(queries.self().name(), HostState.SILENT);
        queries.members().forEach(each -> addMissing.accept(each.member().name(), whyMissing(each)));
        answers.forEach((name, answer) -> UsageCodec.decodeHost(name, answer).ifPresent(host -> hosts.put(name, host)));
        return List.copyOf(hosts.values());
    }

    private static HostState whyMissing(Status.MemberStatus status) {
        if (MemberQueries.canAnswer(status)) {
            return HostState.SILENT;
        }
        return MemberQueries.isTooOld(status.member()) ? HostState.TOO_OLD : HostState.ABSENT;
    }

    private void start(Answers question) {
        if (open.stream().filter(each -> each.topic == question.topic).count() >= MAX_OPEN) {
            throw new NodeException(
                    ErrorCode.OVERLOADED,
                    "the limit is " + MAX_OPEN + " open questions about the users of keys; try again");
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
            if (answer.length <= maxBytes) {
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
