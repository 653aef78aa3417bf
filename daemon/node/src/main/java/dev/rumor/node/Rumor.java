package dev.rumor.node;

import static dev.rumor.client.internal.ClientAccess.ACCESS;
import static java.util.Objects.requireNonNull;

import dev.rumor.api.Callbacks;
import dev.rumor.api.EmbeddedSession;
import dev.rumor.api.NodeException;
import dev.rumor.api.Session;
import dev.rumor.api.WriteNote;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Address;
import dev.rumor.client.Cache;
import dev.rumor.client.CacheOptions;
import dev.rumor.client.CatalogMember;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployResult;
import dev.rumor.client.DoctorReport;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Flags;
import dev.rumor.client.Handling;
import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.KeyValue;
import dev.rumor.client.Member;
import dev.rumor.client.MemberDiagnosis;
import dev.rumor.client.Purged;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.Receipts;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RecordId;
import dev.rumor.client.RecordRange;
import dev.rumor.client.RecordView;
import dev.rumor.client.Revert;
import dev.rumor.client.RevertReport;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RumorException;
import dev.rumor.client.RunningConsumer;
import dev.rumor.client.SchemaReport;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.Status;
import dev.rumor.client.Versions;
import dev.rumor.client.Wait;
import dev.rumor.client.WatchedValues;
import dev.rumor.client.internal.CallDeadline;
import dev.rumor.client.text.Quantity;
import dev.rumor.host.NodeObserver;
import dev.rumor.protocol.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// A node that runs inside an application. Several nodes in one process share their threads.
///
/// You can call all methods from any thread. Subscribers, and functions that you add to a returned future, run
/// on virtual threads. They may block and may call the node. A subscriber receives one call at a time. The
/// functions of different futures run concurrently and in any order.
///
/// ```java
/// try (Rumor rumor = Rumor.start(Config.of(Map.of("name", "n1", "seeds", "10.0.0.7:7400")))) {
///     rumor.subscribe(record -> System.out.println(record.text().orElse("")));
///     rumor.broadcast("news", "hello".getBytes(UTF_8)).join();
/// }
/// ```
public final class Rumor implements AutoCloseable {

    static {
        LoggingBackend.initialize();
    }

    private final StartedNode node;
    private final EmbeddedSession session;
    private final EmbeddedPrograms programs;

    Rumor(StartedNode node) {
        this.node = node;
        this.session = node.session();
        this.programs = new EmbeddedPrograms(session);
        node.ended().whenComplete((done, failure) -> programs.giveUpLeases());
    }

    /// Starts a node. You can broadcast immediately: the records wait in memory until the node is ready.
    ///
    /// @throws IOException if the node cannot use its address or its data directory; the message is for users
    /// @throws IllegalStateException if the application has a library in a version that the node cannot use
    public static Rumor start(Config config) throws IOException {
        return new Rumor(StartedNode.start(requireNonNull(config, "config").values));
    }

    /// Starts a node with an observer, for example [dev.rumor.metrics.NodeMetrics].
    ///
    /// @throws IOException if the node cannot use its address or its data directory; the message is for users
    /// @throws IllegalStateException if the application has a library in a version that the node cannot use
    public static Rumor start(Config config, NodeObserver observer) throws IOException {
        return start(config, observer, settings -> settings);
    }

    /// For tests that need settings of the core that [Config] does not have.
    static Rumor start(Config config, NodeObserver observer, UnaryOperator<Settings> adjust) throws IOException {
        return new Rumor(StartedNode.start(
                requireNonNull(config, "config").values, requireNonNull(observer, "observer"), adjust));
    }

    public String name() {
        return node.config().name();
    }

    /// The data directory; empty if the node keeps its records only in memory.
    public Optional<Path> dataDir() {
        return node.config().dataDir();
    }

    /// The address that the node listens on. If the setting has port 0, this address has the port that the
    /// system has chosen.
    public Address address() {
        return node.address();
    }

    AssembledNode host() {
        return node.host();
    }

    /// Completes with this node when the node can store records. Without seeds, the node is ready immediately,
    /// otherwise within about two seconds.
    public CompletableFuture<Rumor> ready() {
        return completeOnVirtualThread(node.ready().thenApply(origin -> this));
    }

    /// Completes when the node has stopped. If the node stops without a call of [#close], the future completes
    /// with a [RumorException] that contains the reason.
    public CompletableFuture<Void> ended() {
        return completeOnVirtualThread(node.ended());
    }

    /// Completes each returned future on its own virtual thread, because the thread that completes a future also
    /// runs the functions that the application has added. A function that blocks would stop all nodes if it ran
    /// on the event loop, and delay other futures if it ran on a shared thread.
    private static <T> CompletableFuture<T> completeOnVirtualThread(CompletableFuture<T> internal) {
        return internal.isDone()
                ? internal.copy()
                : internal.whenCompleteAsync((value, failure) -> {}, Callbacks::startThread);
    }

    /// Translates the failure of a request, and completes the result on a virtual thread.
    private static <T> CompletableFuture<T> forApplication(CompletableFuture<T> answer) {
        return completeOnVirtualThread(answer.exceptionally(failure -> {
            Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
            throw cause instanceof NodeException known ? translate(known) : new CompletionException(cause);
        }));
    }

    /// Ends a wait at its deadline, also if the event loop or the disk hangs.
    ///
    /// @param within zero for a request without a time limit
    static <T> CompletableFuture<T> limit(Duration within, CompletableFuture<T> answer) {
        if (within.isZero()) {
            return answer;
        }
        return CallDeadline.after(within)
                .limit(answer, () -> ACCESS.timedOut("no answer from the node within " + Quantity.format(within)));
    }

    static RumorException translate(NodeException failure) {
        RumorException refused = RumorException.of(failure.code(), failure.getMessage());
        return failure.valueRefusal()
                .map(value -> refused.quoting(value.key(), value.textWithoutValue()))
                .orElse(refused);
    }

    /// The methods for broadcasts report an invalid record at once, and other failures in their future.
    private static <T> CompletableFuture<T> throwIfInvalid(CompletableFuture<T> answer) {
        if (answer.state() == Future.State.FAILED
                && answer.exceptionNow() instanceof NodeException failure
                && (failure.code() == ErrorCode.INVALID || failure.code() == ErrorCode.TOO_LARGE)) {
            throw new IllegalArgumentException(failure.getMessage());
        }
        return forApplication(answer);
    }

    /// Broadcasts one record. The future completes with the id of the record when this node has stored it, or
    /// with a [RumorException] if the node refuses the record.
    ///
    /// @param topic at most 255 bytes of UTF-8, may be empty
    /// @param payload at most the setting `max-payload`, may be empty
    /// @throws IllegalArgumentException if the topic or the payload is too large; the message is for users
    public CompletableFuture<RecordId> broadcast(String topic, byte[] payload) {
        try {
            return session.broadcastCombined(requireNonNull(topic, "topic"), requireNonNull(payload, "payload"));
        } catch (NodeException invalid) {
            throw new IllegalArgumentException(invalid.getMessage());
        }
    }

    /// Broadcasts one record, and passes its id to a callback before any other node can receive the record.
    ///
    /// @param stored receives the id; runs on the event loop and must not block
    public CompletableFuture<RecordId> broadcast(String topic, byte[] payload, Consumer<RecordId> stored) {
        return throwIfInvalid(session.broadcast(
                requireNonNull(topic, "topic"), requireNonNull(payload, "payload"), requireNonNull(stored, "stored")));
    }

    /// Broadcasts one record. The future completes when other members have stored the record too. If the time
    /// limit of `wait` is exceeded first, the record is still stored, and the other members receive it later.
    ///
    /// ```java
    /// Acknowledgement result = rumor.broadcast("orders", payload, Wait.all(Duration.ofSeconds(5))).join();
    /// if (!result.reached()) {
    ///     System.err.println(result.first() + " is not yet stored by " + result.missing());
    /// }
    /// ```
    public CompletableFuture<Acknowledgement> broadcast(String topic, byte[] payload, Wait wait) {
        return throwIfInvalid(limit(
                requireNonNull(wait, "wait").within(),
                session.broadcast(requireNonNull(topic, "topic"), requireNonNull(payload, "payload"), wait)));
    }

    /// Calls the consumer once for each new record. Records of the same origin arrive in their order. The node
    /// logs a warning if it deletes records before the consumer has received them.
    ///
    /// On a new node, this method waits up to four seconds for another member, to learn which records are old.
    ///
    /// If the consumer throws an exception, the subscription ends, and the exception goes to the uncaught
    /// exception handler.
    public ListenerSubscription subscribe(Consumer<ReceivedRecord> consumer) {
        requireNonNull(consumer, "consumer");
        return subscribeInPlace(view -> consumer.accept(view.copy()));
    }

    /// Like [#subscribe(Consumer)], but does not copy the records. Each view is valid only until the consumer
    /// returns.
    public ListenerSubscription subscribeInPlace(Consumer<RecordView> consumer) {
        requireNonNull(consumer, "consumer");
        Consumer<RecordRange> gaps = gap ->
                node.log().warn("a subscriber missed records that were deleted before it received them: {}", gap);
        return ListenerSubscription.ofViews(
                        await(session.subscribe(ReadOptions.now(), false)), session.callbacks(), consumer, gaps)
                .of(session);
    }

    /// Calls the listener for each record and gap. The options can contain a cursor from any node of the
    /// cluster, to continue after this cursor.
    ///
    /// ```java
    /// rumor.subscribe(ReadOptions.after(cursor).topic("orders"), event -> {
    ///     if (event instanceof ReadEvent.Received received) {
    ///         handle(received.record(), received.cursor());
    ///     }
    /// });
    /// ```
    ///
    /// @throws RumorException if the node has stopped, or if the cursor is invalid
    public ListenerSubscription subscribe(ReadOptions options, Consumer<ReadEvent> listener) {
        requireNonNull(listener, "listener");
        return ListenerSubscription.ofRecords(
                        await(session.subscribe(requireNonNull(options, "options"), true)),
                        session.callbacks(),
                        listener)
                .of(session);
    }

    // --- caches

    /// See [dev.rumor.client.RumorClient#cache(String)].
    public <V> Cache<V> cache(String name) {
        return cache(name, CacheOptions.defaults());
    }

    /// See [dev.rumor.client.RumorClient#cache(String, CacheOptions)]. When the node has stopped, each read loads.
    public <V> Cache<V> cache(String name, CacheOptions options) {
        return programs.caches.get(name, options);
    }

    // --- consumers

    /// Creates a consumer on this node, or continues it. [RecordConsumer#hasNext] returns false when the node stops.
    ///
    /// @throws RumorException if the consumer is new, and the node has never reached its cluster
    public RecordConsumer consume(ConsumerOptions options) {
        return programs.consume(requireNonNull(options, "options"));
    }

    /// See [dev.rumor.client.RumorClient#consume(ConsumerOptions, Consumer, Runnable)]. It ends when the node
    /// stops.
    public RunningConsumer consume(ConsumerOptions options, Consumer<ReceivedRecord> onRecord, Runnable onGap) {
        return programs.consume(requireNonNull(options, "options"), onRecord, onGap);
    }

    /// See [dev.rumor.client.RumorClient#broadcastHandled].
    public CompletableFuture<Handling> broadcastHandled(String topic, byte[] payload, Duration within) {
        return throwIfInvalid(limit(
                requireNonNull(within, "within"),
                session.broadcastHandled(requireNonNull(topic, "topic"), requireNonNull(payload, "payload"), within)));
    }

    /// See [dev.rumor.client.RumorClient#purge].
    public CompletableFuture<Handling> purge(String cache, List<String> keys, Duration within) {
        return throwIfInvalid(limit(
                requireNonNull(within, "within"),
                session.consumers()
                        .purge(requireNonNull(cache, "cache"), List.copyOf(requireNonNull(keys, "keys")), within)));
    }

    /// See [dev.rumor.client.RumorClient#handling].
    public CompletableFuture<Handling> handling(RecordId id) {
        return forApplication(session.consumers().handling(requireNonNull(id, "id")));
    }

    /// See [dev.rumor.client.RumorClient#awaitHandling(RecordId, Duration)].
    public CompletableFuture<Handling> awaitHandling(RecordId id, Duration within) {
        return forApplication(limit(
                requireNonNull(within, "within"),
                session.consumers().await(requireNonNull(id, "id"), Optional.empty(), within)));
    }

    /// See [dev.rumor.client.RumorClient#dismissFailures].
    public CompletableFuture<List<String>> dismissFailures(String name, String host) {
        return forApplication(session.consumers().dismiss(requireNonNull(name, "name"), requireNonNull(host, "host")));
    }

    /// See [dev.rumor.client.RumorClient#consumers].
    public CompletableFuture<List<ConsumerStatus>> consumers(String host) {
        return forApplication(session.consumers().list(requireNonNull(host, "host")));
    }

    /// See [dev.rumor.client.RumorClient#removeConsumer].
    public CompletableFuture<List<String>> removeConsumer(String name, String host) {
        return forApplication(session.consumers().remove(requireNonNull(name, "name"), requireNonNull(host, "host")));
    }

    // --- keys and values

    /// Sets the value of a key on all nodes. The future completes with the id of the write when this node has
    /// stored it. The last write of a key wins.
    ///
    /// ```java
    /// rumor.set("flags/checkout", "on".getBytes(UTF_8)).join();
    /// String flag = rumor.get("flags/checkout").flatMap(KeyValue::text).orElse("off");
    /// ```
    ///
    /// @param key 1 to 512 bytes of UTF-8 without control characters
    /// @param value at most the setting `max-payload`
    public CompletableFuture<RecordId> set(String key, byte[] value) {
        return write(List.of(KeyChange.set(requireNonNull(key, "key"), value)), Wait.local())
                .thenApply(Acknowledgement::first);
    }

    /// Deletes a key on all nodes.
    public CompletableFuture<RecordId> delete(String key) {
        return write(List.of(KeyChange.delete(requireNonNull(key, "key"))), Wait.local())
                .thenApply(Acknowledgement::first);
    }

    /// Writes several keys. All changes become visible at the same time. The future completes when the members of
    /// `wait` have stored them. It completes with a [RumorException] of the kind
    /// [RumorException.Kind#CONDITION_FAILED] if a key does not have the expected value.
    public CompletableFuture<Acknowledgement> write(List<KeyChange> changes, Wait wait) {
        return write(changes, "", wait);
    }

    /// Like [#write(List, Wait)], with a message for the history.
    public CompletableFuture<Acknowledgement> write(List<KeyChange> changes, String message, Wait wait) {
        requireNonNull(changes, "changes");
        return forApplication(limit(requireNonNull(wait, "wait").within(), session.write(changes, note(message), wait))
                .thenApply(Session.Written::acknowledgement));
    }

    /// Java reports a user without a name as `?`.
    private static WriteNote note(String message) {
        String user = System.getProperty("user.name", "?");
        return new WriteNote(user.equals("?") ? "" : user, requireNonNull(message, "message"));
    }

    /// Returns the value of a key. This method only reads memory, and needs no lock. After the start, it waits
    /// until the node has loaded its keys, or has received those of its cluster.
    ///
    /// @throws RumorException if the node has never reached its cluster, and has not written this key itself
    public Optional<KeyValue> get(String key) {
        try {
            return session.getStored(requireNonNull(key, "key"));
        } catch (NodeException failure) {
            throw translate(failure);
        }
    }

    /// Returns all keys that begin with this text, sorted. Like [#get], this method only reads memory.
    public List<KeyValue> list(String prefix) {
        try {
            return session.listStored(requireNonNull(prefix, "prefix"));
        } catch (NodeException failure) {
            throw translate(failure);
        }
    }

    /// Passes the current values of all keys with this prefix to the listener, and then all changes. The listener
    /// receives one call at a time.
    ///
    /// @param cursor the last [KeyEvent.Live#cursor], to get only the changes after it; null or empty for all
    ///     values
    /// @throws RumorException if the node has stopped, or if the cursor is invalid
    public ListenerSubscription watch(String prefix, String cursor, Consumer<KeyEvent> listener) {
        requireNonNull(listener, "listener");
        return ListenerSubscription.ofKeys(
                        await(session.watch(requireNonNull(prefix, "prefix"), cursor == null ? "" : cursor, true)),
                        session.callbacks(),
                        listener)
                .of(session);
    }

    /// See [dev.rumor.client.RumorClient#watchValues(String, String, Consumer)]. It waits until the node is ready,
    /// and then up to ten seconds for values that `onChange` accepts. The watch ends when the node stops.
    public WatchedValues watchValues(String prefix, String name, Consumer<Map<String, KeyValue>> onChange) {
        return programs.watch(prefix, name, onChange);
    }

    /// Like [#watchValues(String, String, Consumer)], and accepts all values.
    public WatchedValues watchValues(String prefix, String name) {
        return watchValues(prefix, name, _ -> {});
    }

    /// See [dev.rumor.client.RumorClient#flags]. The flags keep their last values when the node stops.
    public Flags flags(String prefix, String name, Map<String, ?> defaults) {
        return programs.flags(prefix, name, defaults);
    }

    // --- history

    /// Returns the writes of a key or a prefix, the newest first.
    public CompletableFuture<HistoryPage> readHistory(HistoryQuery query) {
        return forApplication(session.history().read(requireNonNull(query, "query"), ""));
    }

    /// Returns the changes of a revert without making them.
    public CompletableFuture<RevertReport> planRevert(Revert revert) {
        return forApplication(session.history().plan(requireNonNull(revert, "revert")));
    }

    /// Writes earlier values again. Fails if the history is too short, or if a key changes meanwhile.
    public CompletableFuture<RevertReport> revert(Revert revert) {
        return revert(revert, "", Wait.local());
    }

    /// Like [#revert(Revert)], with a message for the history, and with members to wait for.
    public CompletableFuture<RevertReport> revert(Revert revert, String message, Wait wait) {
        requireNonNull(revert, "revert");
        return forApplication(session.history().revert(revert, note(message), requireNonNull(wait, "wait")));
    }

    /// Erases all values of a key except the current one, and completes when no file of any member has them. With
    /// `OUTCOME_UNKNOWN`, values may remain; a repeated call is safe.
    public CompletableFuture<Acknowledgement> purgeHistory(String key) {
        return purgeHistory(key, false).thenApply(Purged::acknowledgement);
    }

    /// @param deleteBroadcasts whether the members may delete broadcasts that precede the values. If they have to,
    ///     and may not, the purge fails with `CONDITION_FAILED` and changes nothing
    public CompletableFuture<Purged> purgeHistory(String key, boolean deleteBroadcasts) {
        return forApplication(
                session.history().purge(requireNonNull(key, "key"), deleteBroadcasts, note(""), Purged.DEFAULT_WAIT));
    }

    // --- rollouts

    /// Starts a staged rollout, which this node advances. The future completes when this node has stored the plan.
    ///
    /// ```java
    /// var changes = List.of(KeyChange.set("limits/rate", "200".getBytes(UTF_8)));
    /// String id = rumor.startRollout(RolloutPlan.of(changes).stages("1,10%,all")).join().id();
    /// boolean isStable = rumor.awaitRolloutReport(id).join().hasSucceeded();
    /// ```
    public CompletableFuture<RolloutReport> startRollout(RolloutPlan plan) {
        return forApplication(session.rollouts().start(requireNonNull(plan, "plan"), note("").user()));
    }

    /// @throws RumorException if the node does not know this rollout
    public RolloutReport rollout(String id) {
        return await(session.rollouts().status(requireNonNull(id, "id")));
    }

    /// Returns the open rollouts and those that have ended recently, the newest first.
    public List<RolloutReport> rollouts() {
        return await(session.rollouts().list());
    }

    /// Completes when the rollout has ended. A paused rollout has not ended. Check the result with
    /// [RolloutReport#hasSucceeded].
    public CompletableFuture<RolloutReport> awaitRolloutReport(String id) {
        CompletableFuture<RolloutReport> end = session.rollouts().awaitEnd(requireNonNull(id, "id"));
        CompletableFuture<RolloutReport> result = forApplication(end);
        result.whenComplete((report, failure) -> end.cancel(false));
        return result;
    }

    /// Ends a rollout. All members show the stable values.
    public CompletableFuture<RolloutReport> abortRollout(String id) {
        return forApplication(session.rollouts().abort(requireNonNull(id, "id"), note("").user()));
    }

    /// Makes this node the member that advances a rollout.
    public CompletableFuture<RolloutReport> resumeRollout(String id) {
        return forApplication(session.rollouts().resume(requireNonNull(id, "id"), note("").user()));
    }

    /// Makes the values of a rollout stable without the remaining stages.
    public CompletableFuture<RolloutReport> promoteRollout(String id) {
        return forApplication(session.rollouts().promote(requireNonNull(id, "id"), note("").user()));
    }

    /// Starts a rollout of the values that differ, which their users must test. Follow it with [#awaitRolloutReport].
    public CompletableFuture<DeployResult> deploy(DeployPlan plan) {
        return forApplication(session.rollouts().deploy(requireNonNull(plan, "plan"), note("").user()));
    }

    /// Checks a plan like [#deploy], returns the changes and the chosen hosts, and writes nothing.
    public CompletableFuture<DeployResult> planDeployment(DeployPlan plan) {
        return forApplication(session.rollouts().plan(requireNonNull(plan, "plan"), note("").user()));
    }

    /// Continues a deployment that waits for an approval.
    public CompletableFuture<RolloutReport> approveRollout(String id) {
        return forApplication(session.rollouts().approve(requireNonNull(id, "id"), note("").user()));
    }

    /// Writes the values that a completed rollout has replaced, unless one of its keys has changed since.
    ///
    /// @param message for the history; may be empty
    public CompletableFuture<RolloutReport> undoRollout(String id, String message) {
        return forApplication(session.rollouts().undo(requireNonNull(id, "id"), note(message)));
    }

    // --- users and rules

    /// Asks all members which clients use a key or a prefix. This takes up to five seconds if a member is silent.
    public CompletableFuture<KeyUsage> usage(String key, boolean isPrefix) {
        return forApplication(session.usage(requireNonNull(key, "key"), isPrefix));
    }

    /// See [dev.rumor.client.RumorClient#forgetReader].
    public CompletableFuture<List<String>> forgetReader(String key, boolean isPrefix, String client, String host) {
        return forApplication(session.forgetReader(
                requireNonNull(key, "key"), isPrefix, requireNonNull(client, "client"), requireNonNull(host, "host")));
    }

    /// Adds a rule for values, or replaces the one with the same pattern, and lists the existing values that break it.
    public CompletableFuture<SchemaReport> setSchema(SchemaRule rule, String message, Wait wait) {
        requireNonNull(rule, "rule");
        return forApplication(session.schemas().set(rule, note(message), requireNonNull(wait, "wait")));
    }

    /// Returns the rules for values, sorted by pattern.
    public List<SchemaRule> schemas() {
        return await(session.schemas().list());
    }

    /// Removes a rule. The result is empty if no rule has exactly this pattern.
    public CompletableFuture<Optional<Acknowledgement>> deleteSchema(String pattern, String message, Wait wait) {
        requireNonNull(pattern, "pattern");
        return forApplication(
                limit(requireNonNull(wait, "wait").within(), session.schemas().delete(pattern, note(message), wait)));
    }

    // --- services

    /// Adds or replaces an instance of a service on this member. Checks with the same id keep their state.
    ///
    /// ```java
    /// rumor.register(ServiceDefinition.of("web", 8080).withCheck(CheckDefinition.tcp("localhost:8080"))).join();
    /// ```
    public CompletableFuture<Void> register(ServiceDefinition service) {
        return forApplication(session.services().register(requireNonNull(service, "service")));
    }

    /// Removes an instance of this member with its checks. The result is whether it existed.
    public CompletableFuture<Boolean> deregister(String id) {
        return forApplication(session.services().deregister(requireNonNull(id, "id")));
    }

    /// Adds or replaces a check of the instance [CheckDefinition#serviceId], or of this member.
    public CompletableFuture<Void> addCheck(CheckDefinition check) {
        return forApplication(session.services().addCheck(requireNonNull(check, "check")));
    }

    /// The result is whether the check existed.
    public CompletableFuture<Boolean> removeCheck(String id) {
        return forApplication(session.services().removeCheck(requireNonNull(id, "id")));
    }

    /// Reports the status of a TTL check.
    public CompletableFuture<Void> updateCheck(String id, CheckStatus status, String output) {
        requireNonNull(id, "id");
        return forApplication(
                session.services().updateCheck(id, requireNonNull(status, "status"), requireNonNull(output, "output")));
    }

    /// Begins or ends maintenance, during which an instance is critical.
    ///
    /// @param id the id of an instance; empty for all instances of this member
    public CompletableFuture<Void> maintenance(String id, boolean enabled, String reason) {
        return forApplication(
                session.services().maintenance(requireNonNull(id, "id"), enabled, requireNonNull(reason, "reason")));
    }

    /// Returns the instances of a service on all members, including critical ones. This method only reads memory.
    ///
    /// @param service empty for all services
    /// @throws RumorException if the node has never reached its cluster, or has stopped
    public List<ServiceInstance> instances(String service) {
        return await(session.services().catalog()).instancesOrAll(requireNonNull(service, "service"));
    }

    /// Returns the members with their tags and checks, like [#instances].
    public List<CatalogMember> catalogMembers() {
        return await(session.services().catalog()).members();
    }

    /// Passes the [#instances] of a service to the listener when the node is ready, and again after each change. A
    /// slow listener receives only the newest list.
    public ListenerSubscription watchService(String service, Consumer<List<ServiceInstance>> listener) {
        ServiceFollower watch = new ServiceFollower(
                session.services(), requireNonNull(service, "service"), requireNonNull(listener, "listener"));
        return ListenerSubscription.ofService(watch, Callbacks::startThread).of(session);
    }

    // --- the cluster

    /// The members of the cluster, ordered by name, including this node.
    ///
    /// @throws RumorException if the node has stopped
    public List<Member> members() {
        return await(session.overview()).members();
    }

    /// Asks all members for their problems. This takes up to five seconds if a member does not answer.
    ///
    /// @throws RumorException if the node has stopped
    public DoctorReport doctor() {
        return await(session.doctor());
    }

    /// Explains why this node considers a member present or absent.
    ///
    /// @throws RumorException if no member has this name, or if the node has stopped
    public MemberDiagnosis diagnose(String member) {
        return await(session.diagnose(requireNonNull(member, "member"))).diagnosis();
    }

    /// @throws RumorException if the node has stopped
    public Status status() {
        return await(session.overview()).status();
    }

    /// Returns the versions of this node and of its cluster.
    ///
    /// @throws RumorException if the node has stopped
    public Versions versions() {
        return await(session.versions());
    }

    /// Returns which members have stored a record, as far as this node knows.
    ///
    /// @throws RumorException if the node does not know which members have stored the record
    public Receipts receipts(RecordId id) {
        return await(session.receipts(requireNonNull(id, "id")));
    }

    static <T> T await(CompletableFuture<T> result) {
        try {
            return result.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RumorException late ? late : translate(NodeException.of(e));
        }
    }

    /// Stops the node. This takes at most ten seconds, even if other members or the disk are slow.
    ///
    /// A node with a data directory remains a member of the cluster. An ephemeral or transient node leaves the
    /// cluster. If no other member has its records, it logs a warning, and [#ended] completes with the reason. If
    /// other programs are connected to its consumers or jobs, it first gives them three more seconds to close.
    @Override
    public void close() {
        stop().join();
    }

    CompletableFuture<Void> stop() {
        return programs.giveUpLeases()
                .thenCompose(_ -> session.stop(node.config().leavesAtStop()))
                .handle((done, failure) -> node.ended())
                .thenCompose(ended -> ended)
                .exceptionally(failure -> null);
    }
}
