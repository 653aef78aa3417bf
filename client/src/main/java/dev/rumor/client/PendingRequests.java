package dev.rumor.client;

import dev.rumor.client.internal.CallDeadline;
import dev.rumor.client.internal.DaemonThreads;
import dev.rumor.client.wire.RequestLimits;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/// The requests of one connection that the daemon has not answered yet. Their number and size are limited.
///
/// The calling thread sends a request if no other one is pending. Otherwise, a second thread sends it, together with
/// all others that were added during its last write.
///
/// A third thread receives the replies. This thread never waits for a
/// blocked write, so the client receives replies even while the daemon does not read. The thread reads only
/// while a request is pending. Therefore a read that times out always means that the daemon is late.
///
/// A caller that waits for the only pending request receives its reply itself, which saves two thread switches.
final class PendingRequests implements AutoCloseable {

    /// A daemon stops reading when a client has 4 MiB of unanswered broadcasts, and counts 64 bytes of overhead
    /// for each record. With this lower limit, a client reaches the limit of the daemon only with very many
    /// short records.
    private static final int MAX_BYTES = 2 << 20;

    private static final int MAX_REQUESTS = 1024;
    private static final long CLOSE_NANOS = 1_000_000_000L;

    /// No daemon restarts within this time, so a busy client need not look for the end of its connection.
    private static final long IDLE_NANOS = 100_000_000L;

    /// A request of this size fits into the buffer of the socket, so its write needs no time limit.
    private static final int MAX_SMALL_BYTES = 4 << 10;

    /// How long a caller waits on the socket. An interrupt does not end this wait.
    private static final int CALLER_WAIT_MILLIS = 50;

    /// @param extraTime added to the timeout of the connection
    /// @param progress receives the replies that precede the answer
    private record PendingRequest(
            CompletableFuture<ClientReply> reply, int bytes, Duration extraTime, Consumer<ClientReply> progress) {}

    private final Connection connection;
    private final AtomicLong lastId = new AtomicLong();
    private final BroadcastMerger merger = new BroadcastMerger();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition requestAdded = lock.newCondition();
    private final Condition requestQueued = lock.newCondition();
    private final Condition allSent = lock.newCondition();
    private final Condition requestRemoved = lock.newCondition();
    private final Map<Long, PendingRequest> requests = new LinkedHashMap<>();
    private final List<ClientRequest> unsent = new ArrayList<>();
    private boolean hasSender;
    private boolean isSending;

    /// The caller that receives the next reply; null if the receiving thread does.
    private volatile Thread receivingCaller;

    private long bytes;
    private long answeredNanos = System.nanoTime();

    /// The reason why the connection has ended; null while the connection is open.
    private RumorException failure;

    /// @param connection must have exchanged the versions
    PendingRequests(Connection connection) {
        this.connection = connection;
    }

    PendingRequests start() {
        DaemonThreads.start("rumor-client", this::receiveReplies);
        return this;
    }

    /// Sends one request on a connection of its own, for a process whose stream has ended. Like the stream, it follows
    /// the local daemon to another address.
    static ClientReply sendAlone(Address node, ConnectOptions connect, ClientRequest.Builder request) {
        try (PendingRequests alone =
                new PendingRequests(Connection.open(connect.follow(node), connect, ClientIdentity.UNNAMED)).start()) {
            return alone.send(request, RequestLimits.MAX_WAIT).join();
        }
    }

    Address address() {
        return connection.address();
    }

    LocalHost host() {
        return connection.host();
    }

    /// Whether a new request would certainly fail. No thread reads an idle connection, so this method looks for its
    /// end.
    boolean isLost() {
        lock.lock();
        try {
            if (failure == null
                    && requests.isEmpty()
                    && receivingCaller == null
                    && System.nanoTime() - answeredNanos > IDLE_NANOS) {
                return connection.awaitData(1);
            }
            return failure != null;
        } catch (RumorException lost) {
            return true;
        } finally {
            lock.unlock();
        }
    }

    /// Waits until the limits permit another request, and sends it.
    ///
    /// @param extraTime added to the timeout of the connection
    /// @return completes with the reply or a [RumorException], on the thread that receives replies
    CompletableFuture<ClientReply> send(ClientRequest.Builder request, Duration extraTime) {
        return send(request, extraTime, false, step -> {});
    }

    /// Like [#send], but ends at the deadline. The calling thread neither reads nor writes. A late
    /// request remains pending, so that the connection survives a short pause of the daemon.
    CompletableFuture<ClientReply> send(ClientRequest.Builder request, CallDeadline deadline) {
        ClientRequest numbered = request.setId(lastId.incrementAndGet()).build();
        CompletableFuture<ClientReply> reply = new CompletableFuture<>();
        PendingRequest pending = new PendingRequest(reply, numbered.getSerializedSize(), deadline.within(), step -> {});
        lock.lock();
        try {
            if (admit(numbered.getId(), pending, deadline.remainingNanos())) {
                enqueue(deadline.shorten(numbered));
                requestAdded.signal();
            }
        } finally {
            lock.unlock();
        }
        return deadline.limit(reply, () -> timedOut(ErrorCode.OUTCOME_UNKNOWN, deadline.within()));
    }

    private RumorException timedOut(ErrorCode code, Duration limit) {
        return RumorException.timedOut(code, connection.address(), limit);
    }

    /// Like [#send], but waits for the answer or an interrupt. Each report of progress restarts the timeout.
    ///
    /// @param progress runs on the calling thread, so that it cannot delay the replies to other requests
    CompletableFuture<ClientReply> follow(
            ClientRequest.Builder request, Duration extraTime, Consumer<ClientReply> progress) {
        BlockingQueue<ClientReply> steps = new LinkedBlockingQueue<>();
        CompletableFuture<ClientReply> reply = send(request, extraTime, false, steps::add);
        reply.whenComplete((answer, problem) -> steps.add(ClientReply.getDefaultInstance()));
        try {
            for (ClientReply step = steps.take(); step.hasRevertProgress(); step = steps.take()) {
                progress.accept(step);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return reply;
    }

    /// Like [#send], for a caller that waits for the reply anyway. The reply has often arrived when this method
    /// returns.
    CompletableFuture<ClientReply> call(ClientRequest.Builder request, Duration extraTime) {
        CompletableFuture<ClientReply> reply = send(request, extraTime, !isVirtualThread(), step -> {});
        if (receivingCaller == Thread.currentThread()) {
            try {
                failOnError(() -> {
                    if (connection.awaitData(CALLER_WAIT_MILLIS)) {
                        receive(extraTime);
                    }
                });
            } finally {
                resumeReceivingThread();
            }
        }
        return reply;
    }

    /// An interrupt of a virtual thread would close the socket on which it waits. Java 17 has no
    /// `Thread.isVirtual`.
    private static boolean isVirtualThread() {
        return Thread.currentThread().getClass().getName().endsWith("VirtualThread");
    }

    private void resumeReceivingThread() {
        lock.lock();
        try {
            receivingCaller = null;
            if (!requests.isEmpty()) {
                requestAdded.signal();
            }
        } finally {
            lock.unlock();
        }
    }

    private CompletableFuture<ClientReply> send(
            ClientRequest.Builder request, Duration extraTime, boolean canReceive, Consumer<ClientReply> progress) {
        ClientRequest numbered = request.setId(lastId.incrementAndGet()).build();
        CompletableFuture<ClientReply> reply = new CompletableFuture<>();
        if (add(numbered, new PendingRequest(reply, numbered.getSerializedSize(), extraTime, progress), canReceive)) {
            write(List.of(numbered));
        }
        return reply;
    }

    private void write(List<ClientRequest> batch) {
        try {
            connection.send(merger.merge(batch));
        } catch (IOException ignored) {
            // The receiving thread first reads the replies that have already arrived. Then it gets the same error and
            // fails all pending requests.
        }
    }

    /// @return whether the caller has to send the request
    private boolean add(ClientRequest request, PendingRequest pending, boolean canReceive) {
        lock.lock();
        try {
            if (!admit(request.getId(), pending, Long.MAX_VALUE)) {
                return false;
            }
            if (requests.size() > 1) {
                enqueue(request);
                return false;
            }
            if (canReceive && receivingCaller == null && pending.bytes <= MAX_SMALL_BYTES) {
                // The lock ensures that no large request can block the socket first.
                write(List.of(request));
                receivingCaller = Thread.currentThread();
                return false;
            }
            requestAdded.signal();
            return true;
        } finally {
            lock.unlock();
        }
    }

    /// Waits for room, and adds the request, or else fails it and returns false. Call this with the lock.
    private boolean admit(long id, PendingRequest pending, long limitNanos) {
        RumorException refusal;
        try {
            long nanos = limitNanos;
            while (failure == null && nanos > 0 && !requests.isEmpty() && !hasRoomFor(pending.bytes)) {
                nanos = requestRemoved.awaitNanos(nanos);
            }
            refusal = failure == null && nanos <= 0 ? timedOut(ErrorCode.UNREACHABLE, pending.extraTime) : failure;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            refusal = RumorException.failed("interrupted before the request was sent");
        }
        if (refusal != null) {
            pending.reply.completeExceptionally(refusal);
            return false;
        }
        requests.put(id, pending);
        bytes += pending.bytes;
        return true;
    }

    private void enqueue(ClientRequest request) {
        unsent.add(request);
        isSending = true;
        requestQueued.signal();
        if (!hasSender) {
            hasSender = true;
            DaemonThreads.start("rumor-client-sender", this::sendRequests);
        }
    }

    private void sendRequests() {
        for (List<ClientRequest> batch = awaitUnsent(); !batch.isEmpty(); batch = awaitUnsent()) {
            write(batch);
        }
    }

    /// @return an empty list if the connection has ended
    private List<ClientRequest> awaitUnsent() {
        lock.lock();
        try {
            while (failure == null && unsent.isEmpty()) {
                isSending = false;
                allSent.signalAll();
                requestQueued.awaitUninterruptibly();
            }
            List<ClientRequest> batch = failure == null ? List.copyOf(unsent) : List.of();
            unsent.clear();
            return batch;
        } finally {
            lock.unlock();
        }
    }

    private boolean hasRoomFor(int moreBytes) {
        return requests.size() < MAX_REQUESTS && bytes + moreBytes <= MAX_BYTES;
    }

    private void receiveReplies() {
        failOnError(() -> {
            for (PendingRequest oldest = awaitOldest(); oldest != null; oldest = awaitOldest()) {
                receive(oldest.extraTime);
            }
        });
    }

    private void failOnError(Runnable receive) {
        try {
            receive.run();
        } catch (RumorException e) {
            fail(e);
        } catch (RuntimeException | Error e) {
            fail(RumorException.failed("the client failed: " + e));
            throw e;
        }
    }

    /// @return null if the connection has ended
    private PendingRequest awaitOldest() {
        lock.lock();
        try {
            while (failure == null && (requests.isEmpty() || receivingCaller != null)) {
                requestAdded.awaitUninterruptibly();
            }
            return failure == null ? requests.values().iterator().next() : null;
        } finally {
            lock.unlock();
        }
    }

    private void receive(Duration extraTime) {
        merger.split(connection.receive(extraTime)).forEach(this::complete);
    }

    private void complete(ClientReply reply) {
        PendingRequest request = reply.hasRevertProgress() ? find(reply.getId()) : remove(reply.getId());
        if (request != null && reply.hasRevertProgress()) {
            request.progress.accept(reply);
        } else if (request != null) {
            request.reply.complete(reply);
        } else if (reply.hasFailure()) {
            // A failure without a request concerns the connection.
            throw Connection.toException(reply.getFailure());
        } else {
            throw RumorException.failed("the daemon answered request " + reply.getId() + ", which is not open");
        }
    }

    private PendingRequest find(long id) {
        lock.lock();
        try {
            return requests.get(id);
        } finally {
            lock.unlock();
        }
    }

    private PendingRequest remove(long id) {
        lock.lock();
        try {
            PendingRequest request = requests.remove(id);
            if (request != null) {
                bytes -= request.bytes;
                answeredNanos = requests.isEmpty() ? System.nanoTime() : answeredNanos;
                requestRemoved.signalAll();
            }
            return request;
        } finally {
            lock.unlock();
        }
    }

    private void fail(RumorException reason) {
        for (PendingRequest each : endConnection(reason)) {
            each.reply.completeExceptionally(reason);
        }
    }

    private List<PendingRequest> endConnection(RumorException reason) {
        lock.lock();
        try {
            failure = failure == null ? reason : failure;
            List<PendingRequest> all = List.copyOf(requests.values());
            requests.clear();
            requestAdded.signalAll();
            requestQueued.signalAll();
            requestRemoved.signalAll();
            return all;
        } finally {
            lock.unlock();
            // This also ends a blocked call of `Connection.send`.
            connection.close();
        }
    }

    /// Lets the sending thread write the last requests, unless the daemon does not read them.
    private void awaitSent() {
        lock.lock();
        try {
            long nanos = CLOSE_NANOS;
            while (failure == null && isSending && nanos > 0) {
                nanos = allSent.awaitNanos(nanos);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void close() {
        awaitSent();
        fail(RumorException.failed("the client was closed"));
    }
}
