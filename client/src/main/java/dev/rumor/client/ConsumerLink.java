package dev.rumor.client;

import dev.rumor.client.caches.CacheNode;
import dev.rumor.client.consumers.Acknowledger;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.consumers.StreamLease;
import dev.rumor.client.internal.DaemonThreads;
import dev.rumor.client.internal.ReadEvents;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.wire.ContactChanges;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.ReadReply;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One connection of a [RemoteConsumer]. One thread receives its replies, and the application takes their records. So
/// the reply to an acknowledgement does not wait for a program that does not read.
@NullMarked
final class ConsumerLink implements AutoCloseable, CacheNode.Link {

    /// The read has the id 1.
    private static final long ACKNOWLEDGE_ID = 2;

    private static final long ATTEMPT_ID = 3;

    private static final long SIGNAL_NANOS = Duration.ofSeconds(5).toNanos();

    final Acknowledger acknowledger;

    /// Identifies this connection to the daemon.
    final long number = ThreadLocalRandom.current().nextLong() | 1;

    private final Connection connection;
    private final ContactChanges contact;
    private final CursorTracker position;

    private Iterator<ReadEvent> events = Collections.emptyIterator();

    /// By the id of the request. One request with each id is unanswered at a time.
    private final Map<Long, CompletableFuture<ClientReply>> unanswered = new ConcurrentHashMap<>();

    private volatile @Nullable RumorException failure;

    private long receivedBytes;
    private long takenBytes;
    private long signalledBytes;
    private long signalNanos = System.nanoTime();

    /// Waits for the first reply.
    ///
    /// @param resumes whether an earlier link has read this consumer
    ConsumerLink(
            Connection connection,
            ConsumerOptions options,
            ClientProcess process,
            boolean resumes,
            ContactChanges contact,
            TrustedOrigins origins) {
        this.connection = connection;
        this.contact = contact;
        this.position = new CursorTracker(options.from());
        connection.standFor(process);
        connection.requireSupport(origins);

        connection.start(ClientRequest.newBuilder()
                .setRead(ConsumerMessages.toProtobuf(options, process, number, resumes)
                        .setCursorSuffixes(true)
                        .addAllOrigins(origins.all())));
        ClientReply first = connection.next(ClientReply.AnsweredCase.READ, true, reply -> reply);
        receivedBytes = first.getSerializedSize();
        load(first);

        long owner = process.isTemporary() ? process.id() : 0;
        acknowledger = new Acknowledger(
                (batch, awaitsSave) ->
                        acknowledge(ConsumerMessages.toProtobuf(options.name(), owner, number, batch, awaitsSave)),
                DaemonThreads.POOL,
                connection::close);
        if (process.lease() != ClientProcess.Lease.NONE) {
            connection.keepRenewingLease();
        }
    }

    // --- sending

    /// One acknowledgement is unanswered at a time.
    private CompletableFuture<Boolean> acknowledge(ClientRequest.Builder request) {
        return ask(request.setId(ACKNOWLEDGE_ID))
                .thenApply(each -> Connection.checkReply(each, ClientReply.AnsweredCase.ACKNOWLEDGE)
                        .getAcknowledge()
                        .getSaved());
    }

    Address address() {
        return connection.address();
    }

    CompletableFuture<ClientReply> sendAttempt(ClientRequest.Builder request) {
        return ask(request.setId(ATTEMPT_ID));
    }

    private CompletableFuture<ClientReply> ask(ClientRequest.Builder request) {
        CompletableFuture<ClientReply> reply = new CompletableFuture<>();
        unanswered.put(request.getId(), reply);
        Optional.ofNullable(failure).ifPresent(reply::completeExceptionally);
        send(request);
        return reply;
    }

    private void send(ClientRequest.Builder request) {
        try {
            connection.send(List.of(request.build()));
        } catch (IOException lost) {
            // The receiving thread first reads the reason that the daemon may have sent, and then gets this error.
        }
    }

    /// A write can block, which the receiving thread must not do.
    private synchronized void signalIfDue() {
        boolean isDue = takenBytes - signalledBytes >= ConsumerMessages.MAX_UNTAKEN_BYTES / 4
                || System.nanoTime() - signalNanos >= SIGNAL_NANOS;
        if (isDue) {
            signalledBytes = takenBytes;
            signalNanos = System.nanoTime();
            ClientRequest.Builder signal = ClientRequest.newBuilder();
            signal.getConsumerSignalBuilder().setTakenBytes(takenBytes);
            DaemonThreads.POOL.execute(() -> send(signal));
        }
    }

    // --- receiving

    /// Receives replies until the connection fails, and returns the reason.
    ///
    /// @param batches gets each reply that the application has to [#load]
    RumorException receive(Consumer<ClientReply> batches) {
        try {
            while (true) {
                ClientReply reply = connection.receive(Connection.MAX_PAUSE);
                CompletableFuture<ClientReply> asked = unanswered.remove(reply.getId());
                if (asked != null) {
                    asked.complete(reply);
                } else if (!dropsHeartbeat(Connection.checkReply(reply, ClientReply.AnsweredCase.READ))) {
                    batches.accept(reply);
                    countReceived(reply.getSerializedSize());
                }
                signalIfDue();
            }
        } catch (RumorException lost) {
            Throwable refusal = acknowledger.failure();
            return fail(
                    refusal instanceof RumorException known && known.code() == ErrorCode.CONDITION_FAILED
                            ? known
                            : lost);
        }
    }

    /// Heartbeats must not pile up while the application does not read.
    private synchronized boolean dropsHeartbeat(ClientReply reply) {
        ReadReply read = reply.getRead();
        if (receivedBytes == takenBytes
                || read.getRecordsCount() > 0
                || read.hasGap()
                || !read.getCursor().isEmpty()) {
            return false;
        }
        receivedBytes += reply.getSerializedSize();
        takenBytes += reply.getSerializedSize();
        return true;
    }

    private synchronized void countReceived(int bytes) {
        receivedBytes += bytes;
    }

    private RumorException fail(RumorException reason) {
        synchronized (this) {
            failure = failure == null ? reason : failure;
        }
        connection.close();
        unanswered.values().forEach(each -> each.completeExceptionally(reason));
        return reason;
    }

    // --- for the application

    /// Makes the records of a reply available. Call it when [#hasEvent] is false.
    void load(ClientReply reply) {
        ReadReply read = reply.getRead();
        synchronized (this) {
            position.update(read.getCursor());
            events = RecordMessages.steps(read).iterator();
            takenBytes += reply.getSerializedSize();
        }
        signalIfDue();
        contact.update(
                read.hasOutOfContactMs() ? Optional.of(Duration.ofMillis(read.getOutOfContactMs())) : Optional.empty());
    }

    /// The receiving thread takes the events itself, so the handler must not block.
    @Override
    public void forEach(Consumer<ReadEvent> handler) {
        Runnable passEvents = () -> {
            while (hasEvent()) {
                ReadEvent event = next(true);
                handler.accept(event);
                acknowledger.acknowledge(event, Outcome.HANDLED);
            }
        };
        passEvents.run();
        throw receive(batch -> {
            load(batch);
            passEvents.run();
        });
    }

    @Override
    public StreamLease lease() {
        return connection.lease;
    }

    boolean hasEvent() {
        return events.hasNext();
    }

    synchronized ReadEvent next(boolean allowsSuffix) {
        return acknowledger.delivered(ReadEvents.pass(position, events.next(), allowsSuffix));
    }

    /// The cursor before the events that the application has not acknowledged.
    synchronized String rewind() {
        return acknowledger.rewind(position.cursor());
    }

    boolean isBroken() {
        return failure != null || acknowledger.failure() != null;
    }

    /// @throws RumorException if the consumer was taken over or removed
    void throwIfEnded() {
        for (Throwable each : new Throwable[] {failure, acknowledger.failure()}) {
            if (each instanceof RumorException known && known.code() == ErrorCode.CONDITION_FAILED) {
                throw known;
            }
        }
    }

    @Override
    public void close() {
        fail(RumorException.failed("the consumer was closed"));
    }
}
