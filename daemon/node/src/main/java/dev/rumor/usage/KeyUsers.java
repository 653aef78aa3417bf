package dev.rumor.usage;

import dev.rumor.client.KeyUsage;
import dev.rumor.client.KeyUsage.Host;
import dev.rumor.client.KeyUsage.HostState;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.client.security.Rights;
import dev.rumor.host.Callback;
import dev.rumor.keys.watch.ShownKeys;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question.Topic;
import dev.rumor.state.usage.Use;
import dev.rumor.wire.questions.ForgetCodec;
import dev.rumor.wire.questions.UsageCodec;
import dev.rumor.wire.questions.UsageCodec.ClientsQuestion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Asks all members for the users of keys, and answers their questions. It belongs to the event loop.
public final class KeyUsers {

    /// The size of all answers to a question for clients.
    private static final int MAX_TOTAL_BYTES = 2 << 20;

    private final MemberQueries queries;
    private final OpenQuestions questions;
    private final QuestionBudget<ClientsQuestion, KeyUsage> budget = new QuestionBudget<>(System::nanoTime);

    public KeyUsers(MemberQueries queries, LocalUsers local, Supplier<ShownKeys> shown, OpenQuestions questions) {
        this.queries = queries;
        this.questions = questions;
        questions.serve(
                Topic.USES,
                content -> UsageCodec.decodeKeys(content).map(local::answer).map(UsageCodec::encodeUses));
        questions.serve(
                Topic.CLIENTS,
                content -> UsageCodec.decodeQuestion(content)
                        .map(question ->
                                UsageCodec.encodeHost(local.clients(question, shown.get()), question.maxBytes())));
        queries.serve(
                Topic.FORGET,
                (content, reply) -> ForgetCodec.decodeOrder(content).ifPresent(order -> {
                    budget.clear();
                    boolean isConcerned = order.concerns(queries.self().name());
                    reply.accept(ForgetCodec.encode(isConcerned ? local.forget(order) : ForgetCodec.Result.NO_READS));
                }));
    }

    /// Asks how each member uses these keys. Members that do not answer are missing.
    ///
    /// @param done also runs when the node stops, with the answers so far
    /// @throws dev.rumor.api.NodeException if too many questions are open
    public void ask(List<String> keys, Consumer<Map<String, List<Use>>> done) {
        Map<String, List<Use>> uses = new TreeMap<>();
        Optional<byte[]> question = UsageCodec.encodeKeys(keys);
        if (question.isEmpty()) {
            done.accept(uses); // no rollout can have so many keys, and its start names the limit
            return;
        }
        questions.ask(Topic.USES, question.get(), keys.size(), answers -> {
            answers.forEach((name, answer) ->
                    UsageCodec.decodeUses(answer, keys.size()).ifPresent(list -> uses.put(name, list)));
            done.accept(uses);
        });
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
            questions.ask(
                    Topic.CLIENTS,
                    UsageCodec.encodeQuestion(question),
                    maxBytes,
                    answers -> result.complete(new Contents.OfKeyUsage(key, isPrefix, hosts(answers)).result()));
            return result;
        });
    }

    /// See [dev.rumor.api.Session#forgetReader].
    public void forget(ForgetCodec.Order order, Callback<List<String>> done) {
        ReaderRemoval removal = new ReaderRemoval(order, queries);
        questions.ask(Topic.FORGET, ForgetCodec.encode(order), 1, answers -> removal.conclude(answers, done));
    }

    private List<Host> hosts(Map<String, byte[]> answers) {
        Map<String, Host> hosts = new TreeMap<>();
        BiConsumer<String, HostState> addMissing =
                (name, state) -> hosts.put(name, KeyResults.host(name, state, List.of(), false));
        addMissing.accept(queries.self().name(), HostState.SILENT);
        queries.members().forEach(each -> addMissing.accept(each.member().name(), whyMissing(each)));
        answers.forEach((name, answer) -> UsageCodec.decodeHost(name, answer).ifPresent(host -> hosts.put(name, host)));
        return List.copyOf(hosts.values());
    }

    private static HostState whyMissing(Status.MemberStatus status) {
        return MemberQueries.canAnswer(status) ? HostState.SILENT : HostState.ABSENT;
    }
}
