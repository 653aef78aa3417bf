package dev.rumor.jobs;

import dev.rumor.broadcasts.consumers.ClusterConsumers;
import dev.rumor.broadcasts.consumers.ConsumerRegistry;
import dev.rumor.broadcasts.consumers.LoopPolling;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.JobStatus;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.keys.replica.MemberEntries.Known;
import dev.rumor.keys.watch.KeyWatchers;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.entries.JobEntry;
import dev.rumor.wire.questions.JobCodec;
import dev.rumor.wire.questions.JobCodec.Answer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The states and results of the jobs of this node, in the form in which the members exchange them.
record JobKind(
        String self,
        LocalJobs local,
        ConsumerRegistry<JobEntry> registry,
        KeyWatchers watchers,
        FeatureHost node,
        Supplier<JobKeys> keys,
        Function<Pacing, Optional<Answer>> outages)
        implements ClusterConsumers.Kind<JobEntry, Answer> {

    private static final Duration MAX_HOLD = Duration.ofMillis(50);

    /// After a removal that is not stored, this member is silent.
    void answer(byte[] question, Consumer<byte[]> reply) {
        JobCodec.decodeInquiry(question)
                .filter(inquiry -> registry.entries().isLoaded() && inquiry.concerns(self))
                .ifPresent(inquiry -> remove(inquiry.removals())
                        .thenCompose(_ -> awaitRecords(inquiry))
                        .thenRun(() -> reply.accept(encodeAnswers(inquiry))));
    }

    /// The question follows its records closely, and a repeated one would take much longer than the disk.
    private CompletableFuture<Void> awaitRecords(JobCodec.Inquiry inquiry) {
        long deadline = System.nanoTime() + MAX_HOLD.toNanos();
        return LoopPolling.until(node, () -> {
            if (isStored(inquiry)) {
                return true;
            }
            node.hurryStore();
            return System.nanoTime() - deadline >= 0;
        });
    }

    /// The map can also have a value without its record, and then saves it itself.
    private boolean isStored(JobCodec.Inquiry inquiry) {
        Map<Origin, Long> after = inquiry.after().orElse(Map.of());
        return keys.get().has(after)
                && after.entrySet().stream()
                        .allMatch(each -> node.node().stored(each.getKey())
                                >= Math.min(
                                        each.getValue(),
                                        node.subscriptions().logs().last(each.getKey())));
    }

    private byte[] encodeAnswers(JobCodec.Inquiry inquiry) {
        JobKeys current = keys.get();
        Map<Long, Answer> answers = local.map(job -> inquiry.after()
                .map(after -> result(job, after, inquiry.keys(), current))
                .orElseGet(job::status));
        return JobCodec.encodeAnswers(
                answers, isStored(inquiry) ? OptionalLong.of(registry.entries().hash()) : OptionalLong.empty());
    }

    private CompletableFuture<Void> remove(List<Long> ids) {
        registry.discard(each -> ids.contains(id(each)));
        return ids.isEmpty() ? CompletableFuture.completedFuture(null) : local.remove(ids);
    }

    /// A job gets a cursor only with a change of its keys, so the node sends one to each job that lacks the records.
    private Answer result(LocalJob job, Map<Origin, Long> after, Set<Long> awaited, JobKeys current) {
        Answer answer = job.result(cursor -> current.contains(cursor, after), awaited);
        boolean isFinal = ConsumerMessages.resultState(answer.state()).isFinal();
        if (!isFinal && job.isWatching() && current.has(after)) {
            watchers.renewCursorsOfJobs(job.entry().prefixes());
        }
        boolean isApplied = answer.state().equals(ConsumerResult.State.HANDLED.label());
        return job.entry().pacing().filter(_ -> isApplied).flatMap(outages).orElse(answer);
    }

    @Override
    public CompletableFuture<Map<String, Answer>> listOwn(List<Long> removals) {
        return remove(removals).thenApply(_ -> byName(local.map(LocalJob::status)));
    }

    private static Map<String, Answer> byName(Map<Long, Answer> byId) {
        return byId.entrySet().stream()
                .collect(Collectors.toMap(each -> LocalJobs.name(each.getKey()), Map.Entry::getValue));
    }

    @Override
    public Optional<Map<String, Answer>> decodeStates(byte[] answer) {
        return JobCodec.decodeAnswers(answer).map(JobKind::byName);
    }

    @Override
    public byte[] encodeListing(Set<String> hosts, List<Long> removals) {
        return JobCodec.encode(new JobCodec.Inquiry(hosts, Optional.empty(), Set.of(), removals));
    }

    @Override
    public Question.Topic listingTopic() {
        return Question.Topic.JOBS;
    }

    @Override
    public long id(Known<JobEntry> known) {
        return LocalJobs.id(known.name());
    }

    @Override
    public String name(Known<JobEntry> known) {
        return JobStatus.PREFIX + known.entry().name();
    }

    /// A job is removed only after its process has ended it, for example to continue with another directory.
    @Override
    public boolean reportsRemoval() {
        return false;
    }
}
