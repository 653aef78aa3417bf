package dev.rumor.tcp.clients;

import dev.rumor.api.BackupStream;
import dev.rumor.api.Batches;
import dev.rumor.api.ConsumerStream;
import dev.rumor.api.EncodedBroadcast;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.NodeApi;
import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.api.RecordBatch;
import dev.rumor.api.Session;
import dev.rumor.api.WriteNote;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Handling;
import dev.rumor.client.RevertProgress;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.wire.Release;
import dev.rumor.net.CloseDetector;
import dev.rumor.net.Loops;
import dev.rumor.net.Sockets;
import dev.rumor.tcp.channel.ConnectionLimits;
import dev.rumor.tcp.channel.RightsListener;
import dev.rumor.wire.clients.ClientCodec;
import dev.rumor.wire.clients.Reply;
import dev.rumor.wire.clients.Request;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;

/// Translates the requests of one client into calls of a [Session]. It stops reading from the connection while the
/// client has too many unanswered broadcasts, while a read is in progress, and while the client does not read its
/// replies.
final class ClientHandler extends SimpleChannelInboundHandler<ByteBuf> implements Principal, RightsListener {

    /// Maximum size of a client's unanswered broadcasts.
    static final long MAX_UNANSWERED_BYTES = 4 << 20;

    /// If all clients together have more unanswered bytes, each of them can send only one request at a time. The
    /// node would refuse requests if too many of them waited for room in its log.
    private static final long MAX_TOTAL_UNANSWERED_BYTES = 8 << 20;

    private static final String INCOMPLETE_LIST = "the list is incomplete, because the keys have changed faster than"
            + " this client has read them, or the node is stopping; try again";

    /// Heartbeats of checks must not wait for a slow disk. Requests up to this size therefore pass the backpressure of
    /// the node, unless they follow an unanswered write.
    private static final int MAX_EXEMPT_BYTES = 8 << 10;

    /// Memory that an unanswered record uses in addition to its bytes.
    private static final int RECORD_OVERHEAD_BYTES = 64;

    /// The request for a revert is small, but its values and its reply can be large.
    private static final int REVERT_OVERHEAD_BYTES = 1 << 20;

    /// Maximum number of unanswered requests of a client, apart from its broadcasts and writes.
    private static final int MAX_UNANSWERED_QUERIES = 4_096;

    /// Larger batches are encoded on another thread. For smaller ones, the change of threads would take longer.
    private static final int MAX_RECORDS_ON_LOOP = 32;

    /// A watcher gets an empty batch after this time without changes, which shows that the node is alive.
    static final int HEARTBEAT_SECONDS = 2;

    /// A client has a time limit of its own, and closes the connection when it is exceeded.
    private static final Duration MAX_WAIT = Duration.ofDays(1);

    private final Session session;
    private final boolean hasSecurity;
    private final ServiceHandler services;
    private final RolloutHandler rollouts;
    private final JobHandler jobs;
    private final ConsumerHandler consumer = new ConsumerHandler();
    private final LeaseHandler leases;
    private final ClientTransport transport;
    private final FairQueue readQueue;
    private final Framing.Decoder framing;
    private final ConnectionLimits.LimitedConnection connection;
    private final Logger log;

    /// The reads and watches that have not ended.
    private final Deque<Request> reads = new ArrayDeque<>();

    /// The oldest read, and the task that requests its next batch; null if it has not started yet.
    private Batches<?> stream;

    private Runnable requestBatch;
    private boolean waitsForBatch;
    private Future<?> heartbeat;

    /// The requests that the node has not answered, to cancel them when the client goes away.
    private final Set<CompletableFuture<?>> unanswered = new HashSet<>();

    /// The last request that can be large, or whose reply can be.
    private CompletableFuture<?> largeQuery;

    /// The name that the client has stated.
    private String user = "";
    private String clientRelease = "";

    private ClientIdentity identity = ClientIdentity.UNNAMED;

    /// The session with this identity, for the reads of keys and the log of changes.
    private Session reader;

    /// Null unless the oldest read is a backup that has started.
    private BackupStream backup;

    /// The start of the oldest read.
    private CompletableFuture<? extends Batches<?>> opening;

    /// The result of the last broadcast that stops after a failure; null if there was none.
    private CompletableFuture<?> lastInSequence;

    private final AtomicLong totalUnansweredBytes;
    private long unansweredBytes;
    private int unansweredWrites;

    /// Whether the last request was a broadcast or a write.
    private boolean hasWritten;

    /// Whether a write waits for the grants that the node has missed. The later requests wait behind it.
    private boolean isDelayed;

    /// Whether the client has said that the end of this connection is not the end of its program.
    private boolean runsOn;

    private boolean closing;
    private Channel channel;
    private CloseDetector closeDetector;

    /// Watchers read the rights on another thread.
    private volatile Rights rights = new Rights("anonymous", List.of());

    /// @param readQueue runs the reads of all clients
    /// @param totalUnansweredBytes is shared by all clients of the node
    ClientHandler(
            NodeApi node,
            ClientTransport transport,
            FairQueue readQueue,
            AtomicLong totalUnansweredBytes,
            Framing.Decoder framing,
            ConnectionLimits.LimitedConnection connection,
            Logger log) {
        this.session = node.open(this, MAX_WAIT);
        this.hasSecurity = node.authenticator().isPresent();
        this.reader = session;
        this.services = new ServiceHandler(session, this::post);
        this.rollouts = new RolloutHandler(session);
        this.jobs = new JobHandler(session);
        this.leases = new LeaseHandler(node, session.consumers(), this::post, this::reply);
        this.transport = transport;
        this.readQueue = readQueue;
        this.totalUnansweredBytes = totalUnansweredBytes;
        this.framing = framing;
        this.connection = connection;
        this.log = log;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        channel = context.channel();
        closeDetector = CloseDetector.addTo(channel);
        updateRights();
        framing.exempt(length -> length <= MAX_EXEMPT_BYTES && (!hasWritten || unansweredBytes == 0));
    }

    /// Looks up the rights of the client, and closes the connection if the client or its read is no longer
    /// permitted.
    @Override
    public void updateRights() {
        Optional<Rights> current = transport.rights(channel);
        current.ifPresent(found -> rights = found);
        if (current.isPresent() && (stream == null || stream.isPermitted())) {
            return;
        }
        boolean reconnects = current.isPresent()
                && reads.peek() instanceof Request.Watch watch
                && watch.prefixes().stream().map(rights::watchDenial).anyMatch(Optional::isEmpty);
        interruptWatch("its credentials or rights have changed", reconnects);
        if (beginClosing()) {
            transport.closeRevoked(channel, "the credentials or rights of client '" + rights.name() + "' have changed");
        }
    }

    @Override
    public Rights rights() {
        return rights;
    }

    @Override
    public boolean isOnThisHost() {
        return Sockets.isSameHost(channel.localAddress(), channel.remoteAddress());
    }

    @Override
    public String address() {
        return Sockets.text(channel.remoteAddress());
    }

    long unansweredBytes() {
        return unansweredBytes;
    }

    // --- requests

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) throws MalformedException {
        if (closing) {
            return;
        }
        connection.frameReceived();
        Request request = ClientCodec.decodeRequest(frame.nioBuffer());
        Optional<CompletableFuture<Void>> delay =
                request.isWrite() ? transport.delayOfWrites(rights) : Optional.empty();
        if (delay.isPresent()) {
            delay(ByteBufUtil.getBytes(frame), delay.get());
        } else {
            accept(request, frame.readableBytes());
        }
    }

    /// Keeps a copy of the frame, because a decoded request can refer to its buffer.
    private void delay(byte[] frame, CompletableFuture<Void> delay) {
        isDelayed = true;
        updateReading();
        delay.thenRun(() -> post(() -> {
            isDelayed = false;
            updateRights();
            if (!closing && channel.isActive()) {
                channel.pipeline().context(framing).fireChannelRead(Unpooled.wrappedBuffer(frame));
            }
        }));
    }

    private void accept(Request request, int bytes) {
        hasWritten = request instanceof Request.Broadcast
                || request instanceof Request.Handled
                || request instanceof Request.CachePurge
                || request instanceof Request.Write;
        serve(request.id(), request, bytes);
        transport.received(request, Framing.LENGTH_BYTES + bytes);
        updateReading();
    }

    private void serve(long id, Request request, int bytes) {
        switch (request) {
            case Request.Call<?, ?> call -> perform(call);
            case Request.Broadcast broadcast -> broadcast(id, broadcast);
            case Request.Handled handled ->
                answerHandled(
                        id, bytes, session.broadcastHandled(handled.topic(), handled.payload(), handled.within()));
            case Request.CachePurge purge ->
                answerHandled(id, bytes, session.consumers().purge(purge.cache(), purge.keys(), purge.within()));
            case Request.Write write -> write(write);
            case Request.Service service -> changeService(id, service, bytes);
            case Request.Read _, Request.Consume _, Request.Watch _, Request.Catalog _, Request.Backup _ -> {
                reads.add(request);
                readQueue.add(this::continueRead);
            }
            case Request.Get get -> get(get);
            case Request.Revert revert -> revert(id, revert, bytes);
            case Request.Purge purge -> purge(id, purge, bytes);
            case Request.Versions versions -> greet(id, versions);
            case Request.Scope report -> rollouts.report(report);
            case Request.Signal signal -> {
                runsOn |= signal.reconnects();
                consumer.signal(signal);
                signal.timeMillis().ifPresent(time -> leases.renew(id, time, stream != null));
            }
            case Request.Gate report -> rollouts.report(report);
            case Request.Watcher report -> {
                rollouts.report(report);
                jobs.report(report);
            }
            case Request.Faulty faulty -> {
                // It may have been a part of the sequence.
                lastInSequence = CompletableFuture.failedFuture(
                        new NodeException(ErrorCode.INVALID, faulty.answer().text()));
                reply(faulty.answer());
            }
        }
    }

    private <A, R> void perform(Request.Call<A, R> call) {
        CompletableFuture<R> result = call.start(reader, user);
        largeQuery = call.isLarge() ? result : largeQuery;
        answer(call.id(), result, value -> new Reply.Result<>(call, value));
    }

    private void greet(long id, Request.Versions request) {
        if (Release.isBefore(request.client(), Release.OLDEST_CLIENT) && beginClosing()) {
            transport.closeOutdated(
                    channel,
                    "the client has the release " + request.client() + ", and a daemon of Rumor " + Release.CURRENT
                            + " needs " + Release.OLDEST_CLIENT + " or newer; upgrade the client");
            return;
        }
        clientRelease = request.client();
        user = request.user().isEmpty() ? user : request.user();
        identity = request.identity().equals(ClientIdentity.UNNAMED) ? identity : request.identity();
        Session named = session.named(identity.name().isEmpty() ? user : identity.name());
        reader = identity.isInspecting() ? named.inspecting() : named;
        log.debug("client {} has the release {}", channel.remoteAddress(), request.client());
        answer(id, session.versions(), result -> new Reply.Versions(id, result, session.localHost(), hasSecurity));
    }

    private void broadcast(long id, Request.Broadcast request) {
        EncodedBroadcast records = request.encoded(request.stopsAfterFailure() ? lastInSequence : null);
        Wait wait = request.waitFor();
        long bytes = records.size() + (long) records.topics().size() * RECORD_OVERHEAD_BYTES;
        CompletableFuture<Acknowledgement> stored = session.broadcast(records, wait);
        lastInSequence = request.stopsAfterFailure() ? stored : lastInSequence;
        answerWrite(id, bytes, stored, result -> new Reply.Accepted(id, result, wait));
    }

    private void answerHandled(long id, int bytes, CompletableFuture<Handling> handling) {
        answerWrite(id, bytes + RECORD_OVERHEAD_BYTES, handling, result -> new Reply.Handled(id, result));
    }

    private void write(Request.Write request) {
        long id = request.id();
        long bytes = request.size() + (long) request.changes().size() * RECORD_OVERHEAD_BYTES;
        WriteNote note = new WriteNote(user, request.message(), request.isRestore());
        answerWrite(
                id,
                bytes,
                session.write(request.changes(), note, request.waitFor()),
                result -> new Reply.Written(id, result.acknowledgement(), request.waitFor()));
    }

    private WriteNote note(String message) {
        return new WriteNote(user, message);
    }

    private void revert(long id, Request.Revert request, int bytes) {
        Wait wait = request.waitFor();
        if (request.isDryRun()) {
            answerLarge(
                    id,
                    withProgress(id, steps -> session.history().plan(request.revert(), steps)),
                    result -> new Reply.Reverted(id, result, wait));
            return;
        }
        WriteNote note = note(request.message());
        answerWrite(
                id,
                bytes + REVERT_OVERHEAD_BYTES,
                withProgress(id, steps -> session.history().revert(request.revert(), note, wait, steps)),
                result -> new Reply.Reverted(id, result, wait));
    }

    /// The answer takes the same queue as the reports, so it follows them. A client that does not read gets none.
    private <T> CompletableFuture<T> withProgress(
            long id, Function<Consumer<RevertProgress>, CompletableFuture<T>> request) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        CompletableFuture<T> result = request.apply(step -> post(() -> {
            if (!answer.isDone() && channel.isWritable()) {
                reply(new Reply.RevertProgress(id, step));
            }
        }));
        result.handleAsync(
                (value, failure) -> failure == null ? answer.complete(value) : answer.completeExceptionally(failure),
                this::post);
        answer.whenComplete((value, failure) -> result.cancel(false));
        return answer;
    }

    private void purge(long id, Request.Purge request, int bytes) {
        answerWrite(
                id,
                bytes + RECORD_OVERHEAD_BYTES,
                session.history()
                        .purge(request.key(), request.deleteBroadcasts(), note(request.message()), request.waitFor()),
                result -> new Reply.Purged(id, result, request.waitFor()));
    }

    private void changeService(long id, Request.Service request, int bytes) {
        answerWrite(
                id,
                bytes + RECORD_OVERHEAD_BYTES,
                ServiceHandler.apply(request.change(), reader.services()),
                result -> new Reply.Service(id, Boolean.TRUE.equals(result)));
    }

    private void get(Request.Get request) {
        long id = request.id();
        // Commands look for manifests above each key that they write, so this refusal is no event for the log.
        boolean isRoutine = identity.isInspecting() && request.isStable() && ManifestKey.matches(request.key());
        // This protocol reports that an invalid key does not exist.
        Consumer<NodeException> fail = failure -> reply(
                failure.code() == ErrorCode.INVALID && !session.isValidKey(request.key())
                        ? new Reply.Value(id, Optional.empty())
                        : isRoutine
                                ? Reply.Failed.of(id, failure.code(), failure.getMessage(), 0)
                                : failed(id, failure));
        if (request.needsHistory()) {
            await(
                    session.history(request.key(), request.after()),
                    writes -> reply(new Reply.History(id, writes)),
                    fail);
        } else {
            Session keys = request.isStable() ? session.stable() : reader;
            await(keys.get(request.key(), request.after()), value -> reply(new Reply.Value(id, value)), fail);
        }
    }

    /// The reply can be large, so the next request waits for it.
    private <T> void answerLarge(long id, CompletableFuture<T> result, Function<T, Reply> toReply) {
        largeQuery = result;
        answer(id, result, toReply);
    }

    private <T> void answer(long id, CompletableFuture<T> result, Function<T, Reply> toReply) {
        await(result, value -> reply(toReply.apply(value)), failure -> reply(failed(id, failure)));
    }

    private <T> void await(CompletableFuture<T> result, Consumer<T> succeeded, Consumer<NodeException> failed) {
        unanswered.add(result);
        BiConsumer<T, Throwable> handle = (value, failure) -> {
            try {
                if (!unanswered.remove(result)) {
                    return;
                }
                if (failure == null) {
                    succeeded.accept(value);
                } else {
                    failed.accept(NodeException.of(failure));
                }
                updateReading();
            } catch (RuntimeException bug) {
                channel.pipeline().fireExceptionCaught(bug);
            }
        };
        result.whenComplete((value, failure) -> {
            if (channel.eventLoop().inEventLoop()) {
                handle.accept(value, failure);
            } else {
                post(() -> handle.accept(value, failure));
            }
        });
    }

    private Reply failed(long id, NodeException failure) {
        if (failure.code() == ErrorCode.DENIED) {
            transport.denied(channel, failure.getMessage());
            leases.denied();
        }
        return Reply.Failed.of(id, failure.code(), failure.getMessage(), failure.index())
                .with(failure.valueRefusal());
    }

    /// Each wait has its own deadline, so a reply can overtake the replies to earlier requests.
    private <T> void answerWrite(long id, long bytes, CompletableFuture<T> result, Function<T, Reply> toReply) {
        unansweredWrites++;
        addUnanswered(bytes);
        Consumer<Reply> answered = reply -> {
            unansweredWrites--;
            addUnanswered(-bytes);
            reply(reply);
        };
        await(result, value -> answered.accept(toReply.apply(value)), failure -> answered.accept(failed(id, failure)));
    }

    private void addUnanswered(long bytes) {
        unansweredBytes += bytes;
        totalUnansweredBytes.addAndGet(bytes);
    }

    // --- reads and watches

    /// Requests the next batch of the oldest read, unless the client does not read its replies.
    private void continueRead() {
        if (reads.isEmpty() || waitsForBatch || !channel.isWritable()) {
            return;
        }
        waitsForBatch = true;
        if (stream != null) {
            requestBatch.run();
        } else if (reads.peek() instanceof Request.Watch watch) {
            openWatch(watch);
        } else if (reads.peek() instanceof Request.Catalog list) {
            await(
                    services.next(list),
                    batch -> sendBatch(new Reply.Catalog(list.id(), batch), batch.isLast()),
                    failure -> failRead(list.id(), failure));
        } else if (reads.peek() instanceof Request.Backup(long id)) {
            backup = backup == null ? session.backup() : backup;
            await(
                    backup.next(),
                    part -> sendBatch(new Reply.Backup(id, part), part.end().isPresent()),
                    failure -> sendBatch(failed(id, failure), true));
        } else if (reads.peek() instanceof Request.Read read) {
            openRead(read);
        } else if (reads.peek() instanceof Request.Consume consume) {
            consumer.requested();
            leases.standFor(consume.connection().process());
            open(
                    consume.id(),
                    session.consumers().open(consume.options(), consume.connection()),
                    consumer::opened,
                    stream -> requestRecords(consume.id(), consume.connection().origins(), stream));
            updateReading();
        }
    }

    private void openRead(Request.Read read) {
        Session reading = read.acceptsSuffixes() ? session.withCursorSuffixes() : session;
        Runnable open = () -> open(
                read.id(),
                reading.read(read.options(), read.follows()),
                UnaryOperator.identity(),
                batches -> batches.next(batch -> post(() -> sendRecords(read.id(), read.origins(), batch))));
        if (read.origins().names().isEmpty()) {
            open.run();
        } else {
            await(
                    session.consumers().checkOrigins(read.origins()),
                    _ -> open.run(),
                    failure -> failRead(read.id(), failure));
        }
    }

    private void requestRecords(long id, TrustedOrigins origins, ConsumerStream records) {
        records.next(batch -> post(() -> {
            if (batch.isLast()) {
                sendBatch(failed(id, records.endReason()), true);
            } else {
                sendRecords(id, origins, batch);
            }
        }));
    }

    /// Unlike a browser, this client can continue at another node if this one has not reached its cluster.
    private void openWatch(Request.Watch watch) {
        long id = watch.id();
        jobs.watch(watch);
        jobs.process().ifPresent(leases::standFor);
        Runnable open = () -> open(
                id,
                rollouts.watch(reader, watch),
                batches -> rollouts.follow(jobs.follow(batches)),
                batches -> requestKeys(id, watch.follows(), batches));
        CompletableFuture<Void> registered = jobs.registered();
        if (session.isReady() && registered.state() == Future.State.SUCCESS) {
            open.run();
            return;
        }
        startHeartbeat(id);
        await(
                session.ready().thenCompose(_ -> registered),
                ready -> {
                    heartbeat.cancel(false);
                    open.run();
                },
                failure -> {
                    heartbeat.cancel(false);
                    sendBatch(failed(id, failure), true);
                });
    }

    private <B extends Batches<?>> void open(
            long id, CompletableFuture<B> opened, UnaryOperator<B> wrap, Consumer<B> next) {
        opening = opened;
        await(
                opened,
                batches -> {
                    stream = batches;
                    B wrapped = wrap.apply(batches);
                    requestBatch = () -> next.accept(wrapped);
                    requestBatch.run();
                },
                failure -> failRead(id, failure));
    }

    private void failRead(long id, NodeException failure) {
        if (failure.code() == ErrorCode.DENIED || failure.code() == ErrorCode.INVALID) {
            interruptWatch(failure.getMessage(), false);
        }
        sendBatch(failed(id, failure), true);
    }

    private void interruptWatch(String reason, boolean reconnects) {
        if (reconnects || !jobs.refuse(reason)) {
            rollouts.interrupted(reason, reconnects);
        }
    }

    private void startHeartbeat(long id) {
        Runnable sendHeartbeat = () -> {
            connection.markActive();
            reply(new Reply.Keys(id, new KeyBatch(List.of(), false), session.outOfContact()));
        };
        heartbeat = channel.eventLoop()
                .scheduleWithFixedDelay(sendHeartbeat, HEARTBEAT_SECONDS, HEARTBEAT_SECONDS, TimeUnit.SECONDS);
    }

    private void requestKeys(long id, boolean follows, Batches<KeyBatch> batches) {
        startHeartbeat(id);
        batches.next(batch -> {
            // A complete list ends with a cursor. The client would take any other end for the last key. A watch
            // has no end, and only a failure makes its client reconnect.
            boolean isIncomplete = batch.events().isEmpty() && batch.isLast();
            Reply reply = isIncomplete
                    ? failed(
                            id,
                            follows
                                    ? new NodeException(ErrorCode.STOPPED, "the node has ended the watch")
                                    : new NodeException(ErrorCode.OVERLOADED, INCOMPLETE_LIST))
                    : new Reply.Keys(id, batch, session.outOfContact());
            byte[] frame = ClientCodec.encode(reply);
            post(() -> {
                heartbeat.cancel(false);
                sendBatch(reply, frame, batch.isLast());
            });
        });
    }

    private void sendRecords(long id, TrustedOrigins origins, RecordBatch batch) {
        if (batch.isEmpty() || origins.keys().isEmpty()) {
            sendRecords(id, batch, List.of());
            return;
        }
        // Only a node that stops fails this request. The client connects again, and gets the batch then.
        await(session.consumers().keysOf(batch), keys -> sendRecords(id, batch, keys), _ -> channel.close());
    }

    private void sendRecords(long id, RecordBatch batch, List<String> keys) {
        Reply reply = new Reply.Records(id, batch, session.outOfContact(), keys);
        if (batch.records().size() <= MAX_RECORDS_ON_LOOP) {
            sendBatch(reply, batch.isLast());
            return;
        }
        CompletableFuture.supplyAsync(() -> ClientCodec.encode(reply), Thread::startVirtualThread)
                .thenAcceptAsync(frame -> sendBatch(reply, frame, batch.isLast()), this::post)
                .exceptionally(bug -> {
                    channel.pipeline().fireExceptionCaught(bug);
                    return null;
                });
    }

    private void sendBatch(Reply batch, boolean isLast) {
        sendBatch(batch, ClientCodec.encode(batch), isLast);
    }

    private void sendBatch(Reply batch, byte[] frame, boolean isLast) {
        waitsForBatch = false;
        if (isLast) {
            endRead();
        } else {
            rollouts.batchSent();
            jobs.batchSent(batch);
            consumer.batchSent(frame);
        }
        connection.markActive();
        reply(batch, frame);
        readQueue.add(this::continueRead);
    }

    private void endRead() {
        reads.poll(); // there is none if the connection was closed
        stream = null;
        opening = null;
        rollouts.endRead();
        jobs.endRead(false);
        consumer.endRead(false);
        leases.endRead();
        services.endRead();
        endBackup();
        updateReading();
    }

    private void endBackup() {
        if (backup != null) {
            backup.close();
            backup = null;
        }
    }

    private void cancelReads() {
        boolean isByProgram = !runsOn && closeDetector.isClosedByOtherSide(channel);
        reads.clear();
        rollouts.endRead();
        jobs.endRead(isByProgram);
        consumer.endRead(isByProgram);
        leases.endRead();
        services.endRead();
        endBackup();
        if (opening != null) {
            // Another thread may have opened the stream just now.
            unanswered.remove(opening);
            opening.cancel(false);
            opening.thenAccept(Batches::close);
        }
        if (heartbeat != null) {
            heartbeat.cancel(false);
        }
    }

    private void reply(Reply reply) {
        reply(reply, ClientCodec.encode(reply, clientRelease));
    }

    private void reply(Reply reply, byte[] frame) {
        if (channel.isActive() && !closing) {
            transport.send(channel, reply, frame);
            connection.bytesWritten(frame.length);
        }
    }

    private void post(Runnable task) {
        Loops.post(channel.eventLoop(), task);
    }

    // --- flow control

    /// Stops or resumes reading from the connection.
    private void updateReading() {
        if (!canRead()) {
            framing.pause();
        } else if (framing.isPaused()) {
            post(this::resume);
        }
    }

    /// While the connection is closing, incoming data is read and ignored, see `Channels.closeWithMessage`.
    private boolean canRead() {
        long limit = totalUnansweredBytes.get() < MAX_TOTAL_UNANSWERED_BYTES ? MAX_UNANSWERED_BYTES : 1;
        // A watcher sends its reports during its watch, and a consumer its acknowledgements.
        boolean isReading = reads.size() > (rollouts.expectsReports() || consumer.expectsRequests() ? 1 : 0);
        boolean hasCapacity = unansweredBytes < limit && !isReading && channel.isWritable();
        boolean waitsForNode =
                unanswered.contains(largeQuery) || unanswered.size() - unansweredWrites >= MAX_UNANSWERED_QUERIES;
        return closing || hasCapacity && !waitsForNode && !isDelayed && !connection.hasReachedFrameLimit();
    }

    private void resume() {
        if (canRead() && framing.isPaused()) {
            framing.resume();
            readCompleted();
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        readCompleted();
    }

    private void readCompleted() {
        connection.setIncompleteFrame(framing.bufferedBytes(), framing.bufferCapacity());
        connection.resetFrameCount(this::updateReading);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (channel.isWritable()) {
            connection.bytesSent();
            if (!reads.isEmpty()) {
                readQueue.add(this::continueRead);
            }
        }
        post(this::updateReading);
    }

    // --- closing the connection

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        cancelReads();
        List<CompletableFuture<?>> cancelled = List.copyOf(unanswered);
        unanswered.clear();
        unansweredWrites = 0;
        addUnanswered(-unansweredBytes);
        cancelled.forEach(each -> each.cancel(false));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
        Throwable cause = Sockets.cause(thrown);
        String remote = Sockets.text(channel.remoteAddress());
        switch (cause) {
            case MalformedException malformed -> {
                // The position of the next request in the byte stream is unknown.
                if (beginClosing()) {
                    transport.closeInvalid(channel, malformed.getMessage());
                }
            }
            case IOException broken -> {
                log.debug("client {}: {}", remote, broken.getMessage());
                context.close();
            }
            default -> {
                log.error("internal error, closing the connection to client {}", remote, cause);
                context.close();
            }
        }
    }

    /// Returns false if the connection is already closing.
    private boolean beginClosing() {
        if (closing) {
            return false;
        }
        closing = true;
        cancelReads();
        post(this::resume);
        return true;
    }
}
