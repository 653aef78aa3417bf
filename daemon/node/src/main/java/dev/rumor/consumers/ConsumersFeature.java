package dev.rumor.consumers;

import dev.rumor.api.NodeException;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Finding;
import dev.rumor.client.text.Quantity;
import dev.rumor.host.ConsumerCounts;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.host.keys.OwnedEntries;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.entries.ConsumerEntry;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;

/// Connects the consumers to the node. A node without consumers runs no timer for them.
public final class ConsumersFeature implements NodeFeature {

    private final FeatureHost host;
    private final String name;
    private final MemberQueries queries;
    private final ConsumerRegistry registry;
    private final ConsumerFiles files;
    private final LocalConsumers local;
    private final ConsumerAnswers answers;
    private final ClusterConsumers cluster;
    private volatile ConsumerCounts counts = ConsumerCounts.NONE;
    private volatile boolean isClosed;
    private boolean isTickScheduled;

    /// When the node has begun to stop.
    private long stopMillis = Long.MAX_VALUE;

    /// Reads files, so do not call it on the event loop.
    public ConsumersFeature(
            FeatureHost host,
            String name,
            OwnedEntries owned,
            MemberQueries queries,
            Optional<Path> dataDir,
            Logger log) {
        this.host = host;
        this.name = name;
        this.queries = queries;
        this.registry = new ConsumerRegistry(name);
        this.files = new ConsumerFiles(dataDir, log);
        var context = new LocalConsumer.Context(host, host.subscriptions(), files, System::currentTimeMillis);
        LocalConsumers.Entries entries = (consumer, entry) -> owned.write(
                        name,
                        Map.of(ConsumerRegistry.PREFIX + consumer, entry.map(ConsumerEntry::encode)),
                        entry.isPresent())
                .whenCompleteAsync((_, _) -> scheduleTick(), host::tryPost);
        this.local = new LocalConsumers(context, registry, entries, log);
        this.answers = new ConsumerAnswers(name, local, context);
        this.cluster = new ClusterConsumers(new ClusterConsumers.Parts(host, queries, registry), answers);
        local.onResult(answers::resultsChanged);
        registry.onOwnChange(this::ownEntriesChanged);
        owned.observe(ConsumerRegistry.PREFIX, registry);
        host.subscriptions().setHolder(local);
        queries.serve(Question.Topic.HANDLING, ifLoaded(answers::answerInquiry));
        queries.serve(Question.Topic.CONSUMERS, ifLoaded(answers::answerListing));
    }

    /// Until then, the node could deny that it has a consumer whose file is lost.
    private MemberQueries.Responder ifLoaded(MemberQueries.Responder responder) {
        return (question, reply) -> {
            if (registry.isLoaded() && !isClosed) {
                responder.answer(question, reply);
            }
        };
    }

    public LocalConsumers local() {
        return local;
    }

    public ClusterConsumers cluster() {
        return cluster;
    }

    /// Any thread can call this method.
    public ConsumerCounts counts() {
        return counts;
    }

    /// Any thread can call this method.
    public boolean isClosed() {
        return isClosed;
    }

    @Override
    public void start() {
        local.all().forEach(LocalConsumer::countBacklog);
        scheduleTick();
    }

    private void ownEntriesChanged() {
        if (!registry.of(name).isEmpty()) {
            local.recover(queries.self());
        }
        scheduleTick();
    }

    private void scheduleTick() {
        if (!isTickScheduled && !(local.all().isEmpty() && registry.of(name).isEmpty() && counts.all() == 0)) {
            isTickScheduled = true;
            host.loop().schedule(this::tick, 1, TimeUnit.SECONDS);
        }
    }

    private void tick() {
        isTickScheduled = false;
        if (!isClosed && !host.isStopping()) {
            ownEntriesChanged();
            local.tick(name);
            List<ConsumerStatus> all = answers.statuses();
            counts = new ConsumerCounts(
                    all.size(),
                    count(all, ConsumerStatus.State.STUCK),
                    count(all, ConsumerStatus.State.FAILING),
                    count(all, ConsumerStatus.State.STOPPED),
                    all.stream().mapToLong(each -> each.lag().orElse(0)).sum());
        }
    }

    private static int count(List<ConsumerStatus> all, ConsumerStatus.State state) {
        return (int) all.stream()
                .filter(each -> each.state() == state && each.needsAttention())
                .count();
    }

    /// Each client can see them, so they omit the topics and the reasons of failures.
    public List<Finding> findings() {
        return answers.statuses().stream()
                .filter(ConsumerStatus::needsAttention)
                .map(this::finding)
                .toList();
    }

    private Finding finding(ConsumerStatus status) {
        boolean isFailing = status.state() == ConsumerStatus.State.FAILING;
        long lag = status.lag().orElse(0);
        String message = "the consumer '" + status.name() + "' is " + (isFailing ? "failing" : status.description())
                + (lag == 0 ? "" : ", and has not handled " + Quantity.records(lag));
        String remedy = status.state() == ConsumerStatus.State.STOPPED
                ? "start its program, or run 'rumor consumers remove " + status.name() + " --host " + name + "'"
                : "run 'rumor consumers --host " + name + "', and read the log of its program";
        return new Finding(Finding.Severity.WARNING, "consumer", name, message, remedy);
    }

    @Override
    public void eventHandled(Event event, List<Effect> effects) {
        if (event instanceof Event.StopRequested) {
            stopMillis = System.currentTimeMillis();
        }
    }

    @Override
    public void close(String reason) {
        if (!isClosed) {
            isClosed = true;
            local.close(
                    new NodeException(host.isStopping() ? ErrorCode.STOPPED : ErrorCode.NOT_READY, reason), stopMillis);
            cluster.close();
        }
    }

    @Override
    public void awaitEnd() {
        files.close();
    }
}
