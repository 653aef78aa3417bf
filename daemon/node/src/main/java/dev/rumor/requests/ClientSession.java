package dev.rumor.requests;

import dev.rumor.api.BackupStream;
import dev.rumor.api.Batches;
import dev.rumor.api.Consumers;
import dev.rumor.api.EncodedBroadcast;
import dev.rumor.api.History;
import dev.rumor.api.JobWatch;
import dev.rumor.api.Jobs;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.KeyView;
import dev.rumor.api.NewRecord;
import dev.rumor.api.Principal;
import dev.rumor.api.RecordBatch;
import dev.rumor.api.Rollouts;
import dev.rumor.api.Schemas;
import dev.rumor.api.Services;
import dev.rumor.api.Session;
import dev.rumor.api.WatcherGate;
import dev.rumor.api.WatcherState;
import dev.rumor.api.WriteNote;
import dev.rumor.client.AccessResult;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.Author;
import dev.rumor.client.DoctorReport;
import dev.rumor.client.Handling;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyScope;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.KeyValue;
import dev.rumor.client.LocalHost;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.Receipts;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.Versions;
import dev.rumor.client.Wait;
import dev.rumor.client.security.AccessList;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.client.security.Rights;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.NodeState;
import dev.rumor.host.records.LogReader;
import dev.rumor.keys.history.RequestChanges;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.rollouts.CommandGates;
import dev.rumor.state.entry.Change;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.helpers.NOPLogger;

/// Passes each request of a client to the class that is responsible for it.
sealed class ClientSession implements Session permits ApplicationSession {

    final NodeRequests parts;
    final KeyRequests keys;
    final RecordRequests records;

    private final Duration maxWait;
    private final boolean usesSuffixes;

    /// A little longer, because the event loop reports more exactly why a request for keys is late.
    private final Duration keyLimit;

    ClientSession(NodeRequests parts, Principal client, Duration maxWait, ReadMode mode, boolean usesSuffixes) {
        this.parts = parts;
        this.maxWait = maxWait;
        this.keyLimit = maxWait.plusSeconds(1);
        this.keys = new KeyRequests(parts, client, maxWait, mode);
        this.usesSuffixes = usesSuffixes;
        this.records = new RecordRequests(parts, client);
    }

    private MemberRequests members() {
        return new MemberRequests(parts, keys.client(), newChanges());
    }

    /// For one request.
    RequestChanges newChanges() {
        return new RequestChanges(
                parts.logsChanges() ? parts.log() : NOPLogger.NOP_LOGGER,
                new Author(keys.clientName(), keys.isVerified()),
                keys.client().address());
    }

    /// @param request may throw a [dev.rumor.api.NodeException]
    <T> CompletableFuture<T> start(Consumer<Answer<T>> request) {
        return new Answer<T>(parts.node()).run(request);
    }

    private <T> CompletableFuture<T> query(Consumer<Answer<T>> request, Duration limit) {
        return new Answer<T>(parts.node()).run(request).limitTo(limit);
    }

    /// For a request without an effect that needs the keys.
    <T> CompletableFuture<T> query(Consumer<Answer<T>> request) {
        return query(request, keyLimit);
    }

    @Override
    public boolean isValidKey(String key) {
        return Change.findProblem(key).isEmpty();
    }

    @Override
    public CompletableFuture<Boolean> ready() {
        return query(keys::ready);
    }

    @Override
    public CompletableFuture<Boolean> current() {
        return query(keys::current);
    }

    @Override
    public boolean isReady() {
        return parts.keys().isReadable(Map.of());
    }

    @Override
    public CompletableFuture<Optional<KeyValue>> get(String key, String after) {
        return query(answer -> keys.get(key, after, answer));
    }

    @Override
    public Session stable() {
        return with(keys.mode().stable());
    }

    private Session with(ReadMode mode) {
        return new ClientSession(parts, keys.client(), maxWait, mode, usesSuffixes);
    }

    @Override
    public Session withCursorSuffixes() {
        return new ClientSession(parts, keys.client(), maxWait, keys.mode(), true);
    }

    @Override
    public CompletableFuture<Iterator<KeyValue>> list(String prefix) {
        return query(answer -> keys.list(prefix, answer));
    }

    @Override
    public CompletableFuture<KeyView> view() {
        return query(keys::view);
    }

    @Override
    public CompletableFuture<List<KeyValue>> history(String key, String after) {
        return query(answer -> keys.history(key, after, answer));
    }

    @Override
    public CompletableFuture<Batches<KeyBatch>> watch(String prefix, String cursor, boolean follows) {
        return start(answer -> keys.watch(prefix, cursor, follows, usesSuffixes, answer));
    }

    @Override
    public CompletableFuture<Batches<KeyBatch>> watch(JobWatch job, String cursor) {
        return start(answer -> keys.watch(job, cursor, usesSuffixes, answer));
    }

    @Override
    public CompletableFuture<Written> write(List<KeyChange> changes, WriteNote note, Wait wait) {
        return start(answer -> keys.write(
                changes,
                false,
                note,
                wait,
                answer,
                write -> keys.whenCheckable(
                        changes, answer, () -> new SchemaRequests(this).whenValid(changes, note, answer, write))));
    }

    @Override
    public Schemas schemas() {
        return new SchemaRequests(this);
    }

    @Override
    public CompletableFuture<AccessList> listAccess(String name) {
        return query(answer -> new AccessRequests(parts, keys.client()).list(name, answer), maxWait);
    }

    @Override
    public CompletableFuture<AccessResult> changeAccess(List<AccessStatement> statements, String revokedName) {
        return start(answer -> new AccessRequests(parts, keys.client()).change(statements, revokedName, answer));
    }

    @Override
    public History history() {
        return new HistoryRequests(this, keys);
    }

    @Override
    public BackupStream backup() {
        return new BackupRequests(this);
    }

    @Override
    public CompletableFuture<Acknowledgement> broadcast(String topic, byte[] payload, Wait wait) {
        return broadcast(List.of(new NewRecord(topic, payload)), wait);
    }

    @Override
    public CompletableFuture<Acknowledgement> broadcast(List<NewRecord> batch, Wait wait) {
        return start(answer -> records.broadcast(batch, wait, answer));
    }

    @Override
    public CompletableFuture<Acknowledgement> broadcast(EncodedBroadcast encoded, Wait wait) {
        return start(answer -> records.broadcast(encoded, wait, answer));
    }

    @Override
    public CompletableFuture<Batches<RecordBatch>> read(ReadOptions options, boolean follows) {
        Consumer<LogReader> configure = usesSuffixes ? LogReader::useSuffixes : reader -> {};
        return query(answer -> records.read(options, follows, configure, answer), maxWait);
    }

    @Override
    public Optional<Duration> outOfContact() {
        return parts.outOfContact();
    }

    @Override
    public CompletableFuture<Handling> broadcastHandled(String topic, byte[] payload, Duration within) {
        return broadcastHandled(List.of(new NewRecord(topic, payload)), within);
    }

    @Override
    public CompletableFuture<Handling> broadcastHandled(List<NewRecord> batch, Duration within) {
        return new ConsumerRequests(this).broadcast(batch, within);
    }

    @Override
    public Consumers consumers() {
        return new ConsumerRequests(this);
    }

    @Override
    public Jobs jobs() {
        return new JobRequests(this);
    }

    @Override
    public CompletableFuture<ReceivedRecord> record(RecordId id) {
        return query(answer -> records.find(id, answer), maxWait);
    }

    @Override
    public CompletableFuture<RecordPage> latest(TopicPatterns topics, Optional<RecordId> before) {
        return start(answer -> records.latest(topics, before, answer));
    }

    @Override
    public CompletableFuture<Receipts> receipts(RecordId id) {
        return query(answer -> records.receipts(id, answer, keys), maxWait);
    }

    @Override
    public Session named(String stated) {
        return with(keys.mode().named(stated));
    }

    @Override
    public Session inspecting() {
        return with(keys.mode().inspecting());
    }

    @Override
    public CompletableFuture<KeyUsage> usage(String key, boolean isPrefix) {
        return query(answer -> keys.usage(key, isPrefix, answer), keyLimit.plus(MemberQueries.MAX_WAIT));
    }

    @Override
    public CompletableFuture<List<String>> forgetReader(String key, boolean isPrefix, String client, String host) {
        return start(answer -> keys.forgetReader(key, isPrefix, client, host, answer));
    }

    @Override
    public CompletableFuture<WatcherGate> openGate(String prefix, String program, boolean sharesOutput) {
        return openGate(
                new CommandGates.Watcher(keys.clientName(), List.of(prefix), program, sharesOutput), Optional.empty());
    }

    @Override
    public CompletableFuture<WatcherGate> openGate(JobWatch job, KeyScope scope) {
        return openGate(
                new CommandGates.Watcher(keys.clientName(), job.prefixes(), job.name(), false), Optional.of(scope));
    }

    private CompletableFuture<WatcherGate> openGate(CommandGates.Watcher watcher, Optional<KeyScope> scope) {
        return start(answer -> {
            PermittedKeys.check(watcher.prefixes(), keys.client().rights());
            answer.succeeded(parts.rollouts().commands().open(watcher, scope, keys.client()::rights));
        });
    }

    @Override
    public Optional<WatcherState> openWatcherState(String name, boolean repeats, boolean isJob) {
        return mayWatch() ? Optional.of(parts.doctor().watchers().open(name, repeats, isJob)) : Optional.empty();
    }

    boolean mayWatch() {
        Rights rights = keys.client().rights();
        return rights.watchDenial("").isEmpty() || rights.discoverDenial("").isEmpty();
    }

    @Override
    public Rollouts rollouts() {
        return new RolloutRequests(parts, this, keys.client());
    }

    @Override
    public Services services() {
        return new ServiceRequests(parts, this, keys.client());
    }

    @Override
    public CompletableFuture<Overview> overview() {
        return fromState(state -> new Overview(
                ApiMapper.status(state, parts.keys().awaitedSeeds()),
                ApiMapper.members(state),
                ApiMapper.versions(state),
                state.status().isCaughtUp(),
                state.laggingMembers(),
                parts.commitLag().update(state),
                state.status().members().stream()
                        .map(each -> each.member())
                        .filter(member -> member.details().has(Details.HTTP))
                        .collect(Collectors.toMap(
                                member -> member.name(),
                                member -> member.details().get(Details.HTTP),
                                (first, second) -> second))));
    }

    @Override
    public CompletableFuture<Diagnosed> diagnose(String member) {
        return query(
                answer -> answer.runOnLoop(
                        () -> answer.succeeded(parts.node().view().diagnose(member))),
                maxWait);
    }

    @Override
    public CompletableFuture<DoctorReport> doctor() {
        return query(members()::examine, maxWait.plus(MemberQueries.MAX_WAIT));
    }

    @Override
    public CompletableFuture<Versions> versions() {
        return parts.node().versions();
    }

    @Override
    public LocalHost localHost() {
        return parts.services().host();
    }

    private <T> CompletableFuture<T> fromState(Function<NodeState, T> mapper) {
        return query(
                answer -> answer.runOnLoop(
                        () -> answer.succeeded(mapper.apply(parts.node().view().state()))),
                maxWait);
    }

    @Override
    public CompletableFuture<String> leave(Duration within) {
        return start(answer -> members().leave(within, answer));
    }

    @Override
    public CompletableFuture<Evicted> evict(String name, boolean isForced, String approval, boolean isPreview) {
        return start(answer -> members().evict(name, isForced, approval, isPreview, answer));
    }
}
