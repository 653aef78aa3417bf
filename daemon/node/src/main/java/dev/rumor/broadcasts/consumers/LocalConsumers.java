package dev.rumor.broadcasts.consumers;

import dev.rumor.api.ConsumerStream;
import dev.rumor.api.NodeException;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.consumers.Attempt;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ClientProcess.Lease;
import dev.rumor.client.consumers.ConsumerAck;
import dev.rumor.client.consumers.JobFiles;
import dev.rumor.client.text.Quantity;
import dev.rumor.host.records.LogHolder;
import dev.rumor.host.records.ReadableLogs;
import dev.rumor.keys.replica.MemberEntries.Known;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.entries.Lifespan;
import dev.rumor.wire.entries.SavedConsumer;
import dev.rumor.wire.entries.SavedProcess;
import dev.rumor.wire.entries.SavedProgress;
import dev.rumor.wire.frame.MalformedException;
import java.time.Duration;
import java.util.ArrayList;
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
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/// The consumers of this node. Their files decide which ones exist, and their entries follow the files. A new consumer
/// gets its file first, and a removed durable one loses it last, because an entry without a file means a lost position.
public final class LocalConsumers implements LogHolder, ConsumerRegistry.Local<ConsumerEntry> {

    /// A consumer that has lost its position also repeats the records of this time before its creation, because the
    /// clocks of the members differ.
    private static final Duration CLOCK_MARGIN = Duration.ofHours(1);

    private static final Duration MAX_SAVE_WAIT = Duration.ofSeconds(2);

    final EndedConsumers ended;

    private final LocalConsumer.Context context;
    private final ConsumerRegistry<ConsumerEntry> registry;
    private final Predicate<String> mayConnect;
    private final Logger log;
    private final SortedMap<String, NamedConsumer> consumers = new TreeMap<>();

    /// The last change of each name that has an unfinished one.
    private final Map<String, CompletableFuture<?>> changes = new HashMap<>();

    private final ConsumerLeases leases;

    private Runnable changed = () -> {};
    private @Nullable NodeException closeReason;

    /// @param mayConnect whether a client with this name may still have credentials
    LocalConsumers(
            LocalConsumer.Context context,
            ConsumerRegistry<ConsumerEntry> registry,
            Predicate<String> mayConnect,
            Logger log) {
        this.context = context;
        this.registry = registry;
        this.mayConnect = mayConnect;
        this.log = log;
        this.leases = new ConsumerLeases(context, registry, this::processes);
        this.ended = new EndedConsumers(context.node(), context.files());
        registry.setLocal(this);
        context.files().load().stream()
                .sorted(Comparator.comparingLong(each -> each.entry().beganMillis()))
                .forEach(this::load);
    }

    /// A file that could not be deleted can belong to an earlier consumer with the same name.
    private void load(SavedConsumer saved) {
        NamedConsumer earlier = consumers.get(saved.name());
        if (earlier != null && earlier.entry().id() != saved.entry().id()) {
            consumers.remove(saved.name());
            earlier.processes().forEach(each -> context.files().delete(each.snapshot()));
        }
        add(saved);
    }

    private LocalConsumer add(SavedConsumer saved) {
        LocalConsumer consumer = new LocalConsumer(context, saved);
        consumer.onDisconnect = () -> context.node().tryPost(() -> endIfOver(consumer));
        consumers
                .computeIfAbsent(saved.name(), name -> new NamedConsumer(name, saved.entry()))
                .add(consumer);
        return consumer;
    }

    /// @param listener runs when a consumer or a result has changed
    void onChange(Runnable listener) {
        changed = listener;
    }

    Collection<NamedConsumer> all() {
        return consumers.values();
    }

    private List<LocalConsumer> processes() {
        return all().stream().flatMap(each -> each.processes().stream()).toList();
    }

    public boolean exists(String name, long process) {
        return find(name, process)
                        .filter(each ->
                                !(each.process().isCache() && each.process().hasEnded()))
                        .isPresent()
                && !changes.containsKey(name);
    }

    private Optional<LocalConsumer> find(String name, long process) {
        return Optional.ofNullable(consumers.get(name)).flatMap(each -> each.find(process));
    }

    /// Runs the changes of one name in their order.
    private <T> CompletableFuture<T> change(String name, Supplier<CompletableFuture<T>> action) {
        CompletableFuture<?> previous = changes.getOrDefault(name, CompletableFuture.completedFuture(true));
        CompletableFuture<T> result = previous.handle((_, _) -> true)
                .thenCompose(_ -> closeReason == null ? action.get() : CompletableFuture.failedFuture(closeReason));
        changes.put(name, result);
        return result.whenComplete((_, _) -> changes.remove(name, result));
    }

    // --- connections

    /// The registry must be loaded, unless the consumer [#exists].
    public CompletableFuture<ConsumerStream> open(ConsumerOptions options, ConsumerClient client) {
        return change(options.name(), () -> displace(options, client).thenCompose(_ -> openNow(options, client)));
    }

    /// A durable consumer gets another process only when the earlier one is no longer current.
    private CompletableFuture<Void> displace(ConsumerOptions options, ConsumerClient client) {
        LocalConsumer earlier = find(options.name(), client.process().id()).orElse(null);
        if (options.isTemporary()
                || earlier != null && earlier.entry().lifespan().isTemporary()) {
            return CompletableFuture.completedFuture(null);
        } else if (earlier == null) {
            return leases.awaitInherited(options.name());
        }
        prepareTakeOver(earlier, options, client);
        return earlier.process().id() == client.process().id()
                ? CompletableFuture.completedFuture(null)
                : leases.end(List.of(earlier), earlier.replaced());
    }

    private CompletableFuture<ConsumerStream> openNow(ConsumerOptions options, ConsumerClient client) {
        if (closeReason != null || !leases.admits(client.process())) {
            throw Objects.requireNonNullElseGet(closeReason, NodeException::stopped);
        }
        find(options.name(), client.process().id())
                .filter(each -> each.process().isCache())
                .ifPresent(this::endIfOver);
        NamedConsumer named = consumers.get(options.name());
        if (named != null && named.isTemporary() != options.isTemporary()) {
            throw new NodeException(
                    ErrorCode.INVALID,
                    "the consumer '" + options.name() + "' is " + (named.isTemporary() ? "temporary" : "durable")
                            + "; choose another name, or remove it with 'rumor consumers remove'");
        }
        Optional<ConsumerEntry> published = Optional.ofNullable(named).map(NamedConsumer::entry);
        Optional<LocalConsumer> existing = find(options.name(), client.process().id());
        existing.filter(_ -> options.isTemporary()).ifPresent(each -> prepareTakeOver(each, options, client));
        LocalConsumer consumer = existing.orElseGet(() -> create(options, client));
        return store(consumer, consumer.entry().with(client.name(), options), published, existing.isEmpty())
                .whenComplete((_, failure) -> {
                    if (failure != null
                            && existing.isEmpty()
                            && NodeException.of(failure).code() != ErrorCode.OUTCOME_UNKNOWN) {
                        drop(consumer, removed(consumer.name()));
                    } else if (failure != null && existing.isEmpty()) {
                        consumer.process().disconnected(false);
                    }
                })
                .thenApply(_ -> connect(consumer, client, existing.isEmpty()));
    }

    private void prepareTakeOver(LocalConsumer consumer, ConsumerOptions options, ConsumerClient client) {
        ConsumerEntry entry = consumer.entry();
        boolean isConnected = consumer.process().isConnected();
        boolean isSameProcess = client.process().id() == consumer.process().id();
        // A new token may read the same topics, so it gains nothing but the position.
        boolean isHeir = options.topics().equals(entry.topics())
                && (isSameProcess
                        || !isConnected
                                && (!options.file().isEmpty() && options.file().equals(entry.file())
                                        || !mayConnect.test(entry.client())));
        if (!isHeir) {
            checkOwner(consumer, client.name());
        }
        if (isConnected && !isSameProcess) {
            log.warn(
                    "another process has taken over the consumer '{}'; if both need the records, use --temporary",
                    consumer.name());
            Objects.requireNonNull(consumers.get(consumer.name())).displacedMillis =
                    context.clock().getAsLong();
        }
    }

    private static void checkOwner(LocalConsumer consumer, String client) {
        if (!consumer.entry().client().equals(client)) {
            throw new NodeException(
                    ErrorCode.DENIED,
                    "permission denied: the consumer '" + consumer.name() + "' belongs to the client '"
                            + consumer.entry().client()
                            + "'; revoke its token, choose another name, or remove it with 'rumor consumers remove'");
        }
    }

    private LocalConsumer create(ConsumerOptions options, ConsumerClient client) {
        NamedConsumer named = consumers.get(options.name());
        Optional<ConsumerEntry> former = Optional.ofNullable(
                        registry.entries().of(context.self()).get(options.name()))
                .filter(each -> named == null && each.isDecoded() && !registry.isCurrent(each))
                .map(Known::entry);
        former.filter(each -> each.lifespan().isTemporary())
                .ifPresent(each -> context.notes()
                        .forgetSidecars(options.name(), each.lifespan().processes()));
        Optional<ConsumerEntry> earlier = named != null
                ? Optional.of(named.entry())
                : former.filter(
                        each -> !options.isTemporary() && !each.lifespan().isTemporary());
        Optional<LocalConsumer> predecessor = (named == null ? List.<LocalConsumer>of() : named.processes())
                .stream()
                        .filter(each -> each.process().precedes(client.process())
                                && !client.connection().resumes())
                        .max(Comparator.comparing(each -> each.process().hasCrashed()));
        // A sidecar that has only lost its connection can return, so it still counts.
        Optional<LocalConsumer> replaced =
                predecessor.filter(each -> each.process().hasCrashed());
        if (replaced.isEmpty()) {
            checkLimits(options.isTemporary(), client.name());
        }
        List<ProcessState> others = named == null ? List.of() : named.states();
        NewConsumer start = new NewConsumer(
                context, options, client, earlier, others.stream().anyMatch(each -> each.mayPrecede(client.process())));
        LocalConsumer consumer = add(predecessor.map(start::succeed).orElseGet(start::begin));
        consumer.starting(client.process());
        others.forEach(each -> each.joinedBy(client.process()));
        consumer.predecessor = predecessor.map(each -> each.process().id()).orElse(0L);
        findClosedLogs(consumer);
        consumer.saver().save().thenAccept(problem -> {
            if (problem.isEmpty()) {
                replaced.ifPresent(each -> drop(each, removed(each.name())));
                start.place().ifPresent(place -> context.notes().setForgotten(options.name(), place, false));
            }
        });
        changed.run();
        return consumer;
    }

    private void checkLimits(boolean isTemporary, String client) {
        List<LocalConsumer> alike = processes().stream()
                .filter(each -> each.entry().lifespan().isTemporary() == isTemporary)
                .toList();
        if (isTemporary && alike.size() >= ConsumerOptions.MAX_TEMPORARY) {
            throw new NodeException(
                    ErrorCode.QUOTA,
                    "this node has " + ConsumerOptions.MAX_TEMPORARY
                            + " temporary consumers, which is the limit; each process counts");
        }
        long ofClient = alike.stream()
                .filter(each -> each.entry().client().equals(client))
                .count();
        String problem = alike.size() >= ConsumerOptions.MAX_PER_DAEMON
                ? "this node has " + ConsumerOptions.MAX_PER_DAEMON + " consumers"
                : ofClient >= ConsumerOptions.MAX_PER_CLIENT
                        ? "the client '" + client + "' has " + ConsumerOptions.MAX_PER_CLIENT
                                + " consumers on this node"
                        : "";
        if (!isTemporary && !problem.isEmpty()) {
            throw new NodeException(
                    ErrorCode.QUOTA, problem + ", which is the limit; remove one with 'rumor consumers remove'");
        }
    }

    /// A changed entry must be in the file first, because a restart would otherwise pass the records of new topics.
    ///
    /// @param published the entry of its name before the request
    private CompletableFuture<Void> store(
            LocalConsumer consumer, ConsumerEntry entry, Optional<ConsumerEntry> published, boolean isNew) {
        NamedConsumer named = Objects.requireNonNull(consumers.get(consumer.name()));
        return consumer.change(entry)
                .thenCompose(dropped -> {
                    if (dropped > 0) {
                        log.warn(
                                "the consumer '{}' has other topics, and gets a gap instead of {}",
                                consumer.name(),
                                Quantity.records(dropped));
                    }
                    named.updateEntry();
                    return isNew || !consumer.saver().saved().entry().equals(entry)
                            ? consumer.saver().save()
                            : CompletableFuture.completedFuture("");
                })
                .thenCompose(problem -> {
                    if (!problem.isEmpty()) {
                        throw new NodeException(ErrorCode.NOT_READY, "cannot save the consumer: " + problem);
                    }
                    return published.equals(Optional.of(named.entry()))
                            ? registry.awaitReturn(named.name)
                            : registry.entries().publish();
                });
    }

    private ConsumerStream connect(LocalConsumer consumer, ConsumerClient client, boolean isNew) {
        if (closeReason != null) {
            throw closeReason;
        } else if (find(consumer.name(), consumer.process().id()).orElse(null) != consumer) {
            throw new NodeException(ErrorCode.NOT_READY, "the consumer has ended meanwhile; connect again");
        }
        ConsumerStream stream = consumer.connect(client, isNew);
        registry.entries().publish(); // the process can use leases in another way than the others
        return stream;
    }

    /// See [dev.rumor.api.Consumers#acknowledge].
    public CompletableFuture<Boolean> acknowledge(
            String name, ConsumerClient client, List<ConsumerAck> batch, boolean awaitsSave) {
        LocalConsumer consumer = findOwn(name, client);
        try {
            consumer.acknowledge(client.connection().number(), batch);
        } finally {
            changed.run();
        }
        return awaitsSave ? save(consumer) : CompletableFuture.completedFuture(false);
    }

    /// See [dev.rumor.api.Consumers#attempt].
    public CompletableFuture<Attempt.Answer> attempt(String name, ConsumerClient client, Attempt attempt) {
        LocalConsumer consumer = findOwn(name, client);
        Optional<Attempt.Answer> refusal = consumer.attempt(client.connection().number(), attempt);
        changed.run();
        return refusal.map(CompletableFuture::completedFuture)
                .orElseGet(() -> save(consumer)
                        .thenApply(
                                isSaved -> Attempt.Answer.of(isSaved ? Attempt.State.SAVED : Attempt.State.UNSAVED)));
    }

    private static CompletableFuture<Boolean> save(LocalConsumer consumer) {
        return consumer.saver()
                .save()
                .thenApply(String::isEmpty)
                .completeOnTimeout(false, MAX_SAVE_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private LocalConsumer findOwn(String name, ConsumerClient client) {
        long process = client.process().id();
        LocalConsumer consumer = find(name, process)
                .filter(each -> process == 0 || each.process().id() == process)
                .orElse(null);
        if (closeReason != null) {
            throw closeReason;
        } else if (consumer == null) {
            throw client.connection().number() != 0 && process == 0 ? removed(name) : unknown(name, process);
        }
        checkOwner(consumer, client.name());
        return consumer;
    }

    private NodeException unknown(String name, long process) {
        String quoted = MalformedException.quote(name);
        if (consumers.containsKey(name) && process == 0) {
            return new NodeException(
                    ErrorCode.INVALID,
                    "the consumer " + quoted + " is temporary, so an acknowledgement must name its process");
        }
        return new NodeException(
                ErrorCode.NOT_KNOWN,
                "this node has no " + (consumers.containsKey(name) ? "such process of the " : "") + "consumer " + quoted
                        + "; this is " + context.self()
                        + ", and only the daemon that has sent a record accepts its acknowledgement");
    }

    /// See [dev.rumor.api.Consumers#endProcess].
    public void endProcess(long process) {
        for (LocalConsumer each : processes()) {
            if (each.process().id() == process) {
                each.process().ending();
                each.saver().saveSoon();
                if (each.process().place().isEmpty()) {
                    each.disconnect(new NodeException(ErrorCode.STOPPED, "the process has announced its end"));
                }
                endIfOver(each);
            }
        }
    }

    /// See [dev.rumor.api.NodeApi#processRefused].
    public void refused(long process) {
        all().stream()
                .flatMap(each -> each.states().stream())
                .filter(each -> each.id() == process)
                .forEach(ProcessState::refused);
    }

    public ConsumerLeases leases() {
        return leases;
    }

    @Override
    public boolean hasProcess(Predicate<ProcessState> isSelected) {
        return all().stream().flatMap(each -> each.states().stream()).anyMatch(isSelected);
    }

    @Override
    public Lease lease(String name) {
        NamedConsumer named = consumers.get(name);
        return named == null ? Lease.NONE : ProcessState.leaseOf(named.states());
    }

    // --- removals

    /// Removes the consumers whose job files are gone. The result is false if one may still be running.
    public CompletableFuture<Boolean> retain(String client, JobFiles files, ClientProcess sender) {
        List<CompletableFuture<Boolean>> results = new ArrayList<>();
        for (LocalConsumer each : processes()) {
            ProcessState process = each.process();
            boolean isOwn = sender.id() != 0 && process.id() == sender.id();
            if (each.entry().lifespan().isTemporary()) {
                if (isOwn && !files.defines(each.entry().file(), true)) {
                    process.ending();
                }
            } else if (!sender.isTemporary()
                    && each.entry().client().equals(client)
                    && files.lacksHandler(each.entry().file())) {
                // Another process can have the same path but other files, or can start before its files are there.
                boolean isGone = !process.mayRun() || process.hasCrashed() && process.precedes(sender);
                results.add(
                        isGone && (isOwn || each.lag() == 0)
                                ? forget(each, "its job file is gone").thenApply(_ -> true)
                                : CompletableFuture.completedFuture(isGone));
            }
        }
        return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> results.stream().allMatch(CompletableFuture::join));
    }

    /// Removes a durable consumer although nobody has asked for it, so its program gets a gap if it returns.
    private CompletableFuture<Void> forget(LocalConsumer consumer, String cause) {
        return remove(consumer.name(), consumer.entry().id(), "because " + cause, () -> {
            consumer.noteDropped(cause);
            context.notes().setForgotten(consumer.name(), "", true);
        });
    }

    /// Removes consumers for a client. Fails if one remains.
    CompletableFuture<Void> remove(List<Long> ids) {
        List<CompletableFuture<?>> removals = new ArrayList<>();
        for (NamedConsumer each : List.copyOf(all())) {
            if (ids.contains(each.entry().id())) {
                removals.add(remove(each.name, each.entry().id(), "as requested by a client", () -> {
                    each.processes().forEach(process -> process.abandon(State.REMOVED, ""));
                    context.notes().dismiss(each.name, Optional.empty());
                }));
            }
        }
        if (!ids.isEmpty()) {
            registry.discard(each -> ids.contains(each.entry().id()));
            removals.add(registry.entries().publish());
        }
        return CompletableFuture.allOf(removals.toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> remove(String name, long id, String cause, Runnable beforeDrop) {
        return change(name, () -> {
            NamedConsumer named = consumers.get(name);
            if (named == null || named.entry().id() != id) {
                return CompletableFuture.completedFuture(null);
            }
            return leases.end(named.processes(), removed(name))
                    .thenCompose(_ -> {
                        named.isRemoved = true;
                        registry.entries().claim(name);
                        return registry.entries().publish();
                    })
                    .whenComplete((_, _) -> named.isRemoved = false)
                    .thenCompose(_ -> {
                        log.info("removed the consumer '{}' {}", name, cause);
                        beforeDrop.run();
                        consumers.remove(name);
                        changed.run();
                        return CompletableFuture.allOf(List.copyOf(named.processes()).stream()
                                .map(each -> drop(each, removed(name))
                                        .thenAcceptAsync(
                                                problem -> keepIfFailed(each, problem), context.node()::tryPost))
                                .toArray(CompletableFuture<?>[]::new));
                    });
        });
    }

    /// The result is that of [ConsumerFiles#delete].
    private CompletableFuture<String> drop(LocalConsumer consumer, NodeException reason) {
        ended.add(consumer.snapshot(), hasSuccessor(consumer) ? List.of() : consumer.abandoned());
        NamedConsumer named = consumers.get(consumer.name());
        if (named != null) {
            named.remove(consumer);
            publish(named);
        }
        return context.files().delete(consumer.close(reason, false));
    }

    private boolean hasSuccessor(LocalConsumer consumer) {
        NamedConsumer named = consumers.get(consumer.name());
        return named != null
                && named.processes().stream()
                        .anyMatch(each -> each.predecessor != 0
                                && each.predecessor == consumer.process().id());
    }

    private void publish(NamedConsumer named) {
        if (named.isEmpty()) {
            consumers.remove(named.name, named);
        }
        registry.entries().publish();
        changed.run();
    }

    /// The next start would load the file, so the consumer must not seem to be gone until then.
    private void keepIfFailed(LocalConsumer consumer, String problem) {
        if (!problem.isEmpty()) {
            add(consumer.snapshot());
            registry.entries().publish();
            throw new NodeException(ErrorCode.OUTCOME_UNKNOWN, problem);
        }
    }

    /// Call this when the node has left the cluster.
    public void memberLeft() {
        closeReason = new NodeException(ErrorCode.STOPPED, "the node has left the cluster");
        registry.entries().close();
        processes().forEach(each -> drop(each, removed(each.name())));
        context.notes().clear();
        ended.clear();
    }

    private static NodeException removed(String name) {
        return new NodeException(
                ErrorCode.CONDITION_FAILED, "the consumer " + MalformedException.quote(name) + " was removed");
    }

    // --- the entries

    @Override
    public Map<String, ConsumerEntry> entries() {
        return all().stream()
                .filter(each -> !each.isRemoved)
                .collect(Collectors.toMap(each -> each.name, NamedConsumer::entry));
    }

    @Override
    public List<SavedProcess> running(String name) {
        return Objects.requireNonNull(consumers.get(name)).running();
    }

    /// Restores each consumer that has an entry but no file. A durable one of an earlier data directory is not
    /// restored, because its position is unknown; see [NewConsumer].
    @Override
    public void adopt(List<Known<ConsumerEntry>> entries) {
        for (Known<ConsumerEntry> each : entries) {
            ConsumerEntry entry = each.entry();
            if (closeReason != null || consumers.containsKey(each.name()) || changes.containsKey(each.name())) {
                continue;
            } else if (entry.lifespan().isTemporary()) {
                consumers
                        .computeIfAbsent(each.name(), name -> new NamedConsumer(name, entry))
                        .await(entry.lifespan(), context.nanos());
                context.notes().forgetSidecars(each.name(), entry.lifespan().awaited());
            } else if (registry.isCurrent(each)) {
                log.warn(
                        "the consumer '{}' has lost its position, and repeats the records since its creation",
                        each.name());
                long since = entry.readsEarlier() ? 0 : entry.beganMillis() - CLOCK_MARGIN.toMillis();
                add(new SavedConsumer(
                        each.name(),
                        entry.with(Lifespan.DURABLE),
                        SavedProgress.NONE,
                        Optional.empty(),
                        0,
                        since,
                        SavedProcess.UNKNOWN,
                        List.of()));
            }
        }
        changed.run();
    }

    // --- upkeep

    void start() {
        processes().forEach(this::findClosedLogs);
        processes().forEach(LocalConsumer::countBacklog);
    }

    /// Call this each second.
    ///
    /// @param isReady whether the node is, so that programs can connect
    void tick(boolean isReady) {
        List<LocalConsumer> processes = processes();
        for (LocalConsumer each : processes) {
            each.replies.tick(Replies.BYTES_PER_NODE / processes.size());
            each.tick(isReady);
            if (each.hasExpired() && !changes.containsKey(each.name())) {
                forget(each, "it has expired");
            } else {
                endIfOver(each);
            }
        }
        for (NamedConsumer each : List.copyOf(all())) {
            if (isReady && each.tick()) {
                each.updateEntry();
                publish(each);
            }
        }
    }

    /// The program of a sidecar that has not announced its end can still be running.
    private void endIfOver(LocalConsumer consumer) {
        ProcessState process = consumer.process();
        if (!consumer.entry().lifespan().isTemporary()
                || !process.hasEnded()
                || closeReason != null
                || find(consumer.name(), process.id()).orElse(null) != consumer) {
            return;
        } else if (process.isCache() && !process.isEnding()) {
            log.info(
                    "ended {} of the cache '{}', whose lease has expired",
                    process.label().orElse("a process"),
                    consumer.name());
        }
        if (!process.place().isEmpty() && !process.isEnding() && !hasSuccessor(consumer)) {
            consumer.noteDropped("its sidecar has not returned");
            context.notes().setForgotten(consumer.name(), process.place(), true);
        }
        drop(
                consumer,
                new NodeException(
                        ErrorCode.NOT_READY, "the temporary consumer has ended without a sign of life; connect again"));
    }

    /// The node stops, so the temporary consumers whose programs have closed them or end with it end now.
    public void endClosed() {
        processes().stream()
                .filter(each -> each.entry().lifespan().isTemporary()
                        && (each.isInProcess()
                                || !each.process().mayRun()
                                || each.process().isCache() && !each.process().holdsLease()))
                .forEach(each -> drop(each, NodeException.stopped()));
    }

    /// @param stopMillis when the node has begun to stop, and to close the connections of its clients
    void close(NodeException reason, long stopMillis) {
        closeReason = reason;
        registry.entries().close();
        context.notes().close();
        ended.close();
        processes().forEach(each -> context.files().save(each.close(reason, each.wasRunningAt(stopMillis))));
    }

    // --- the log

    @Override
    public long releasedUpTo(Origin origin) {
        return processes().stream()
                .mapToLong(each -> each.saver().saved().progress().position().getOrDefault(origin, 0L))
                .reduce(Long.MAX_VALUE, Math::min);
    }

    @Override
    public void moved(Origin from, long after, Origin to) {
        processes().forEach(each -> each.moved(from, after, to));
    }

    @Override
    public void forgotten(Origin origin, long last) {
        processes().forEach(each -> each.logForgotten(origin, last));
    }

    @Override
    public void closed(Removal removal) {
        processes().forEach(each -> each.logClosed(removal));
    }

    private void findClosedLogs(LocalConsumer consumer) {
        ReadableLogs logs = context.subscriptions().logs();
        logs.removals().values().stream()
                .filter(each -> each.storedUpTo() > logs.last(each.origin()))
                .forEach(consumer::logClosed);
    }
}
