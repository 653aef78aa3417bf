package dev.rumor.consumers;

import dev.rumor.api.ConsumerStream;
import dev.rumor.api.NodeException;
import dev.rumor.client.ConsumerAck;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.JobFiles;
import dev.rumor.client.ReadOptions;
import dev.rumor.host.records.LogHolder;
import dev.rumor.host.records.ReaderStart;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.entries.SavedConsumer;
import dev.rumor.wire.entries.SavedProgress;
import dev.rumor.wire.frame.MalformedException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The consumers of this node. Their files decide which ones exist, and their entries follow the files. A new consumer
/// gets its file first, and a removed one loses it last, because an entry without a file means a lost position.
public final class LocalConsumers implements LogHolder {

    /// A consumer that has lost its position also repeats the records of this time before its creation, because the
    /// clocks of the members differ.
    private static final Duration CLOCK_MARGIN = Duration.ofHours(1);

    private static final Duration MAX_SAVE_WAIT = Duration.ofSeconds(2);

    interface Entries {

        /// The future completes on the event loop.
        ///
        /// @param entry empty to delete it
        CompletableFuture<Void> write(String name, Optional<ConsumerEntry> entry);
    }

    private final LocalConsumer.Context context;
    private final ConsumerRegistry registry;
    private final Entries entries;
    private final Logger log;
    private final SortedMap<String, LocalConsumer> consumers = new TreeMap<>();

    /// The last change of each name that has an unfinished one.
    private final Map<String, CompletableFuture<?>> changes = new HashMap<>();

    private final ChangeRate rate = new ChangeRate();
    private Runnable resultsChanged = () -> {};
    private @Nullable NodeException closeReason;

    LocalConsumers(LocalConsumer.Context context, ConsumerRegistry registry, Entries entries, Logger log) {
        this.context = context;
        this.registry = registry;
        this.entries = entries;
        this.log = log;
        // A file that could not be deleted can belong to an earlier consumer with the same name.
        context.files().load().stream()
                .sorted(Comparator.comparingLong(each -> each.entry().beganMillis()))
                .map(each -> consumers.put(each.name(), new LocalConsumer(context, each)))
                .filter(Objects::nonNull)
                .forEach(earlier -> context.files().delete(earlier.entry().id()));
    }

    void onResult(Runnable listener) {
        resultsChanged = listener;
    }

    Collection<LocalConsumer> all() {
        return consumers.values();
    }

    public boolean exists(String name) {
        return consumers.containsKey(name) && !changes.containsKey(name);
    }

    /// Runs the changes of one name in their order.
    private <T> CompletableFuture<T> change(String name, Supplier<CompletableFuture<T>> action) {
        CompletableFuture<?> previous = changes.getOrDefault(name, CompletableFuture.completedFuture(true));
        CompletableFuture<T> result = previous.handle((_, _) -> true)
                .thenCompose(_ -> closeReason == null ? action.get() : CompletableFuture.failedFuture(closeReason));
        changes.put(name, result);
        return result.whenComplete((_, _) -> changes.remove(name, result));
    }

    // --- requests

    /// The registry must be loaded, unless the consumer [#exists].
    public CompletableFuture<ConsumerStream> open(ConsumerOptions options, ConsumerClient client) {
        return change(options.name(), () -> {
            LocalConsumer existing = consumers.get(options.name());
            if (existing == null) {
                return create(options, client).thenCompose(created -> connect(created, created.entry(), client));
            }
            if (!isSameJob(existing, options)) {
                checkOwner(existing, client);
            }
            ConsumerEntry entry = existing.entry().with(client.name(), options);
            if (entry.equals(existing.entry())) {
                return connect(existing, entry, client);
            }
            rate.count(client.name(), context.clock().getAsLong());
            return entries.write(options.name(), Optional.of(entry)).thenCompose(_ -> connect(existing, entry, client));
        });
    }

    /// A changed entry must be in the file first, because a restart would otherwise pass the records of new topics.
    private CompletableFuture<ConsumerStream> connect(
            LocalConsumer consumer, ConsumerEntry entry, ConsumerClient client) {
        if (closeReason != null) {
            throw closeReason;
        }
        ConsumerStream stream = consumer.connect(entry, client);
        CompletableFuture<Void> saved =
                consumer.saver().savedEntry().equals(entry) ? CompletableFuture.completedFuture(null) : save(consumer);
        return saved.whenComplete((_, failure) -> {
                    if (failure != null) {
                        stream.close();
                    }
                })
                .thenApply(_ -> stream);
    }

    private static CompletableFuture<Void> save(LocalConsumer consumer) {
        return consumer.saver().save().thenAccept(problem -> {
            if (!problem.isEmpty()) {
                throw new NodeException(ErrorCode.NOT_READY, "cannot save the consumer: " + problem);
            }
        });
    }

    /// The consumer of a job file continues with a new token, which may read the same topics.
    private static boolean isSameJob(LocalConsumer consumer, ConsumerOptions options) {
        return !options.file().isEmpty()
                && options.file().equals(consumer.entry().file())
                && options.topics().equals(consumer.entry().topics())
                && consumer.status("").state() == ConsumerStatus.State.STOPPED;
    }

    private static void checkOwner(LocalConsumer consumer, ConsumerClient client) {
        if (!consumer.entry().client().equals(client.name())) {
            throw new NodeException(
                    ErrorCode.DENIED,
                    "permission denied: the consumer '" + consumer.name() + "' belongs to the client '"
                            + consumer.entry().client()
                            + "'; choose another name, or remove it with 'rumor consumers remove'");
        }
    }

    private CompletableFuture<LocalConsumer> create(ConsumerOptions options, ConsumerClient client) {
        checkLimits(client.name());
        rate.count(client.name(), context.clock().getAsLong());
        LocalConsumer consumer = new LocalConsumer(context, describe(options, client.name()));
        consumers.put(options.name(), consumer);
        return save(consumer)
                .thenCompose(_ -> entries.write(options.name(), Optional.of(consumer.entry())))
                .whenComplete((_, failure) -> {
                    if (failure != null && NodeException.of(failure).code() != ErrorCode.OUTCOME_UNKNOWN) {
                        drop(consumer);
                    }
                })
                .thenApply(_ -> consumer);
    }

    private void checkLimits(String client) {
        long ofClient = all().stream()
                .filter(each -> each.entry().client().equals(client))
                .count();
        String problem = consumers.size() >= ConsumerOptions.MAX_PER_DAEMON
                ? "this node has " + ConsumerOptions.MAX_PER_DAEMON + " consumers"
                : ofClient >= ConsumerOptions.MAX_PER_CLIENT
                        ? "the client '" + client + "' has " + ConsumerOptions.MAX_PER_CLIENT
                                + " consumers on this node"
                        : "";
        if (!problem.isEmpty()) {
            throw new NodeException(
                    ErrorCode.QUOTA, problem + ", which is the limit; remove one with 'rumor consumers remove'");
        }
    }

    private SavedConsumer describe(ConsumerOptions options, String client) {
        ReaderStart start;
        try {
            start = context.subscriptions().resolve(options.from());
        } catch (MalformedException invalid) {
            throw new NodeException(ErrorCode.INVALID, String.valueOf(invalid.getMessage()));
        }
        long now = context.clock().getAsLong();
        boolean readsEarlier = !options.from().equals(ReadOptions.now().from());
        var entry = new ConsumerEntry(
                ThreadLocalRandom.current().nextLong(),
                client,
                options.topics(),
                options.expiry(),
                now,
                readsEarlier,
                options.file());
        // A cursor can be ahead of this node. The consumer never gets the records in between.
        Map<Origin, Long> began = context.subscriptions().old().ends();
        start.position().forEach((origin, number) -> began.merge(origin, number, Math::max));
        var progress = new SavedProgress(start.position(), began, Map.of(), start.missing(), List.of());
        return new SavedConsumer(options.name(), entry, progress, Optional.empty(), now, 0);
    }

    /// See [dev.rumor.api.Consumers#acknowledge].
    public CompletableFuture<Boolean> acknowledge(
            String name, ConsumerClient client, List<ConsumerAck> batch, boolean awaitsSave) {
        LocalConsumer consumer = consumers.get(name);
        if (closeReason != null) {
            throw closeReason;
        } else if (consumer == null) {
            throw client.connection() == 0
                    ? new NodeException(
                            ErrorCode.NOT_KNOWN, "this node has no consumer " + MalformedException.quote(name))
                    : removed(name);
        }
        checkOwner(consumer, client);
        try {
            consumer.acknowledge(client.connection(), batch);
        } finally {
            resultsChanged.run();
        }
        return awaitsSave
                ? consumer.saver()
                        .save()
                        .thenApply(String::isEmpty)
                        .completeOnTimeout(false, MAX_SAVE_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                : CompletableFuture.completedFuture(false);
    }

    /// Removes the stopped consumers of a client whose job files are gone. The result is false if one is connected.
    public CompletableFuture<Boolean> retain(String client, JobFiles files) {
        List<LocalConsumer> gone = all().stream()
                .filter(each -> each.entry().client().equals(client)
                        && files.lacksHandler(each.entry().file()))
                .toList();
        CompletableFuture<?>[] removals = gone.stream()
                .filter(each -> each.status("").state() == ConsumerStatus.State.STOPPED)
                .map(each -> remove(each, "because its job file is gone"))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(removals).thenApply(_ -> removals.length == gone.size());
    }

    /// Fails if the consumer remains.
    CompletableFuture<Void> remove(LocalConsumer consumer, String cause) {
        return change(
                consumer.name(),
                () -> consumers.get(consumer.name()) != consumer
                        ? CompletableFuture.completedFuture(null)
                        : entries.write(consumer.name(), Optional.empty()).thenCompose(_ -> {
                            log.info("removed the consumer '{}' {}", consumer.name(), cause);
                            return drop(consumer)
                                    .thenAcceptAsync(
                                            problem -> keepIfFailed(consumer, problem), context.node()::tryPost);
                        }));
    }

    /// The result is that of [ConsumerFiles#delete].
    private CompletableFuture<String> drop(LocalConsumer consumer) {
        consumers.remove(consumer.name());
        consumer.close(removed(consumer.name()), false);
        resultsChanged.run();
        return context.files().delete(consumer.entry().id());
    }

    /// The next start would load the file, so the consumer must not seem to be gone until then.
    private void keepIfFailed(LocalConsumer consumer, String problem) {
        if (!problem.isEmpty()) {
            consumers.put(consumer.name(), new LocalConsumer(context, consumer.snapshot()));
            throw new NodeException(ErrorCode.OUTCOME_UNKNOWN, problem);
        }
    }

    /// Call this when the node has left the cluster, which deletes its entries.
    public void memberLeft() {
        closeReason = new NodeException(ErrorCode.STOPPED, "the node has left the cluster");
        List.copyOf(all()).forEach(this::drop);
    }

    private static NodeException removed(String name) {
        return new NodeException(
                ErrorCode.CONDITION_FAILED, "the consumer " + MalformedException.quote(name) + " was removed");
    }

    // --- upkeep

    /// Restores each consumer that has an entry but no file. The entry of an earlier data directory is not restored,
    /// because its member is gone.
    void recover(Origin self) {
        for (KnownConsumer each : registry.of(self.name()).values()) {
            if (closeReason == null
                    && each.writer().equals(self)
                    && !consumers.containsKey(each.name())
                    && !changes.containsKey(each.name())) {
                log.warn(
                        "the consumer '{}' has lost its position, and repeats the records since its creation",
                        each.name());
                long since = each.entry().readsEarlier() ? 0 : each.entry().beganMillis() - CLOCK_MARGIN.toMillis();
                var saved =
                        new SavedConsumer(each.name(), each.entry(), SavedProgress.NONE, Optional.empty(), 0, since);
                consumers.put(each.name(), new LocalConsumer(context, saved));
            }
        }
    }

    /// Call this each second, after [#recover]. A write that fails is repeated by the next call.
    void tick(String self) {
        for (LocalConsumer each : List.copyOf(all())) {
            each.tick();
            if (each.hasExpired() && !changes.containsKey(each.name())) {
                remove(each, "after its expiry");
            }
        }
        if (registry.isLoaded()) {
            Stream.concat(consumers.keySet().stream(), registry.of(self).keySet().stream())
                    .toList()
                    .forEach(name -> publish(name, registry.of(self).get(name)));
        }
    }

    private void publish(String name, @Nullable KnownConsumer known) {
        Optional<ConsumerEntry> entry = Optional.ofNullable(consumers.get(name)).map(LocalConsumer::entry);
        if (!changes.containsKey(name)
                && !entry.equals(Optional.ofNullable(known).map(KnownConsumer::entry))) {
            change(name, () -> entries.write(name, entry));
        }
    }

    /// @param stopMillis when the node has begun to stop, and to close the connections of its clients
    void close(NodeException reason, long stopMillis) {
        closeReason = reason;
        all().forEach(each -> context.files().save(each.close(reason, each.wasRunningAt(stopMillis))));
    }

    // --- the log

    @Override
    public long releasedUpTo(Origin origin) {
        return all().stream()
                .mapToLong(each -> each.saver().savedPosition(origin))
                .reduce(Long.MAX_VALUE, Math::min);
    }

    @Override
    public void moved(Origin from, long after, Origin to) {
        all().forEach(each -> each.moved(from, after, to));
    }

    @Override
    public void forgotten(Origin origin, long last) {
        all().forEach(each -> each.logForgotten(origin, last));
    }
}
