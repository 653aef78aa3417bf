package dev.rumor.broadcasts.consumers;

import dev.rumor.api.NodeException;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.host.ConsumerCounts;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.host.feature.NodeFeature;
import dev.rumor.keys.replica.MemberEntries;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.wire.entries.ConsumerEntry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;

/// Connects the consumers to the node. A node without consumers runs no timer for them.
public final class ConsumersFeature implements NodeFeature {

    private static final int MAX_REQUESTS = 1_024;

    private final ConsumerRegistry.Parts parts;
    private final ConsumerRegistry<ConsumerEntry> registry;
    private final LocalConsumer.Context context;
    private final LocalConsumers local;
    private final ConsumerAnswers answers;
    private final ConsumerFindings findings;
    private final ClusterConsumers<ConsumerEntry, ConsumerStatus> cluster;

    /// Clients that only read must not take the room of broadcasts.
    private final Semaphore broadcasts = new Semaphore(MAX_REQUESTS);

    private final Semaphore questions = new Semaphore(MAX_REQUESTS);

    private volatile ConsumerCounts counts = ConsumerCounts.NONE;
    private volatile boolean isClosed;
    private boolean isTickScheduled;

    /// When the node has begun to stop.
    private long stopMillis = Long.MAX_VALUE;

    /// Reads the files, so do not call it on the event loop.
    ///
    /// @param mayConnect whether a client with this name may still have credentials
    public ConsumersFeature(
            ConsumerRegistry.Parts parts, ConsumerFiles files, Predicate<String> mayConnect, Logger log) {
        FeatureHost host = parts.node();
        LongSupplier clock = System::currentTimeMillis;
        this.parts = parts;
        this.registry = new ConsumerRegistry<>(
                parts,
                new MemberEntries.Kind<>(
                        "consumers/", ConsumerEntry::decode, ConsumerEntry::encode, ConsumerEntry::unknown));
        this.context = new LocalConsumer.Context(
                parts.name(),
                host,
                host.subscriptions(),
                files,
                new ConsumerNotes(host, files, clock),
                clock,
                System::nanoTime);
        this.local = new LocalConsumers(context, registry, mayConnect, log);
        this.answers =
                new ConsumerAnswers(local, context, registry.entries()::hash, host.node()::stored, host::hurryStore);
        this.findings = new ConsumerFindings(context, local, parts.queries());
        this.cluster = new ClusterConsumers<>(parts, registry, answers);
        local.onChange(() -> {
            answers.resultsChanged();
            scheduleTick();
        });
        host.subscriptions().setHolder(local);
        parts.queries().serve(Question.Topic.HANDLING, ifLoaded(answers::answerInquiry));
        parts.queries().serve(Question.Topic.CONSUMERS, ifLoaded(answers::answerListing));
    }

    /// Until then, the node could deny that it has a consumer whose file is lost.
    private MemberQueries.Responder ifLoaded(MemberQueries.Responder responder) {
        return (question, reply) -> {
            if (registry.entries().isLoaded() && !isClosed) {
                responder.answer(question, reply);
            }
        };
    }

    /// Counts a request until it ends. Call this first, on any thread.
    public void admit(CompletableFuture<?> request, boolean isBroadcast) {
        Semaphore room = isBroadcast ? broadcasts : questions;
        if (!room.tryAcquire()) {
            throw new NodeException(
                    ErrorCode.OVERLOADED,
                    "too many " + (isBroadcast ? "broadcasts" : "requests")
                            + " are waiting for consumers: the limit is " + MAX_REQUESTS);
        }
        request.whenComplete((_, _) -> room.release());
    }

    public LocalConsumers local() {
        return local;
    }

    public ClusterConsumers<ConsumerEntry, ConsumerStatus> cluster() {
        return cluster;
    }

    public ConsumerRegistry<ConsumerEntry> registry() {
        return registry;
    }

    public ConsumerFindings findings() {
        return findings;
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
        local.start();
        scheduleTick();
    }

    private void scheduleTick() {
        if (!isTickScheduled && !(local.all().isEmpty() && counts.all() == 0)) {
            isTickScheduled = true;
            parts.node().loop().schedule(this::tick, 1, TimeUnit.SECONDS);
        }
    }

    private void tick() {
        isTickScheduled = false;
        if (!isClosed && !parts.node().isStopping()) {
            local.tick(parts.keys().isReadable(Map.of()));
            List<ConsumerStatus> all = answers.statuses();
            counts = new ConsumerCounts(
                    all.size(),
                    count(all, ConsumerStatus.State.STUCK),
                    count(all, ConsumerStatus.State.FAILING),
                    count(all, ConsumerStatus.State.STOPPED),
                    all.stream().mapToLong(each -> each.lag().orElse(0)).sum(),
                    context.notes().count(ConsumerResult.State.FAILED),
                    context.notes().count(ConsumerResult.State.LOST),
                    context.notes().count(ConsumerResult.State.SKIPPED));
            scheduleTick();
        }
    }

    private static int count(List<ConsumerStatus> all, ConsumerStatus.State state) {
        return (int) all.stream()
                .filter(each -> each.state() == state && each.needsAttention())
                .count();
    }

    @Override
    public void eventHandled(Event event, List<Effect> effects) {
        if (event instanceof Event.StopRequested) {
            stopMillis = System.currentTimeMillis();
        } else if (event instanceof Event.Stored) {
            answers.resultsChanged();
        }
    }

    @Override
    public void close(String reason) {
        if (!isClosed) {
            isClosed = true;
            local.close(
                    new NodeException(parts.node().isStopping() ? ErrorCode.STOPPED : ErrorCode.NOT_READY, reason),
                    stopMillis);
            cluster.close();
        }
    }

    @Override
    public void awaitEnd() {
        context.files().close();
    }
}
