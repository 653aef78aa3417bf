package dev.rumor.client;

import dev.rumor.client.consumers.Attempt;
import dev.rumor.client.consumers.CallbackConsumer;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.consumers.StreamLease;
import dev.rumor.client.internal.DaemonThreads;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.wire.ContactChanges;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A consumer of a daemon. A thread of its own receives and reconnects. The application takes its results in their
/// order, so listeners and the log run on the thread that reads.
@NullMarked
final class RemoteConsumer implements CallbackConsumer.RecordSource, Attempt.Store {

    private final ConsumerOptions options;
    private final ClientProcess process;
    private final TrustedOrigins origins;
    private final ConnectOptions connect;
    private final Runnable afterClose;
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private final ContactChanges contact = new ContactChanges();
    private final Reconnector<ConsumerLink> reconnector;

    /// What the receiving thread leaves for [#hasNext]. The daemon limits the records among them.
    private final BlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();

    private final Semaphore reconnects = new Semaphore(0);

    /// The link whose events the application gets. The receiving thread can have a newer one.
    private volatile ConsumerLink link;

    /// Null until a step has reported the end of the receiving thread.
    private @Nullable RuntimeException failure;

    /// @param afterClose runs once
    RemoteConsumer(
            ConsumerOptions options,
            ClientProcess process,
            TrustedOrigins origins,
            Address node,
            ConnectOptions connect,
            Consumer<String> log,
            Runnable afterClose) {
        this.afterClose = afterClose;
        this.options = options;
        this.process = process;
        this.origins = origins;
        this.connect = connect;
        Consumer<String> logInOrder = log == null ? null : text -> steps.add(() -> log.accept(text));
        this.reconnector = new Reconnector<>(List.of(node), connect, ClientIdentity.UNNAMED, logInOrder, this::start);
        reconnector.standFor(process.lease() == ClientProcess.Lease.NONE ? 0 : process.id());
        reconnector.open();
        this.link = reconnector.current();
        DaemonThreads.start("rumor-consumer", this::receiveAll);
    }

    /// A daemon can forget a consumer, so each later request states the position.
    private ConsumerLink start(Connection connection) {
        ConsumerLink previous = reconnector.current();
        ConsumerOptions request = previous == null ? options : options.from(previous.rewind());
        return new ConsumerLink(connection, request, process, previous != null, contact, origins);
    }

    private void receiveAll() {
        try {
            reconnector.call(this::receive);
        } catch (RuntimeException | Error ended) {
            reconnector.current().close();
            steps.add(() -> failure = ended instanceof RuntimeException known
                    ? known
                    : RumorException.failed("the client failed: " + ended));
        }
    }

    /// A temporary consumer reconnects at once, because its daemon forgets a silent one. A durable one waits until the
    /// application reads again, so that an abandoned object does not take the consumer from another process.
    private boolean receive(ConsumerLink newest) {
        steps.add(() -> link = newest);
        RumorException reason = newest.receive(batch -> steps.add(() -> loadIfIntact(newest, batch)));
        if (!process.isTemporary() && reason.isTemporary()) {
            steps.add(reconnects::release);
            reconnects.acquireUninterruptibly();
        }
        throw reason;
    }

    /// The remaining events of a broken link are dropped, because the daemon would not learn of their outcome.
    private static void loadIfIntact(ConsumerLink source, ClientReply batch) {
        if (!source.isBroken()) {
            source.load(batch);
        }
    }

    @Override
    public boolean hasNext() {
        while (!reconnector.isClosed() && !isReady()) {
            if (failure != null) {
                throw failure;
            }
            try {
                steps.take().run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw RumorException.failed("interrupted while waiting for a record");
            }
        }
        return !reconnector.isClosed();
    }

    @Override
    public ReadEvent next() {
        return next(false);
    }

    @Override
    public ReadEvent nextWithSuffix() {
        return next(true);
    }

    private ReadEvent next(boolean allowsSuffix) {
        // An event that `hasNext` has promised is returned, even if the link has failed or was closed since.
        if (!link.hasEvent() && !hasNext()) {
            throw new NoSuchElementException();
        }
        return link.next(allowsSuffix);
    }

    @Override
    public boolean isReady() {
        return !link.isBroken() && link.hasEvent();
    }

    @Override
    public boolean isConnected() {
        link.throwIfEnded();
        return !link.isBroken();
    }

    @Override
    public StreamLease lease() {
        return link.lease();
    }

    @Override
    public void acknowledge(ReadEvent event, Outcome outcome) {
        link.acknowledger.acknowledge(event, outcome);
    }

    @Override
    public boolean flush() {
        return link.acknowledger.flush();
    }

    /// The result of a command must arrive even if its link has ended, so it can use a connection of its own.
    @Override
    public Attempt.Answer store(Attempt attempt, boolean begins) {
        ConsumerLink current = link;
        ClientRequest.Builder request = ConsumerMessages.toProtobuf(
                options.name(), process.isTemporary() ? process.id() : 0, begins ? current.number : 0, attempt);
        try {
            ClientReply reply = begins || !current.isBroken()
                    ? current.sendAttempt(request).join()
                    : PendingRequests.sendAlone(current.address(), connect, request);
            return ConsumerMessages.fromProtobuf(Connection.checkReply(reply, ClientReply.AnsweredCase.ATTEMPT)
                    .getAttempt());
        } catch (CompletionException lost) {
            return Attempt.Answer.of(Attempt.State.UNANSWERED);
        } catch (RumorException e) {
            // A refused beginning also ends the link, whose reason the application then gets.
            return Attempt.Answer.of(begins || e.isTemporary() ? Attempt.State.UNANSWERED : Attempt.State.UNKNOWN);
        }
    }

    @Override
    public void onContactChange(Consumer<Optional<Duration>> listener) {
        contact.setListener(Arguments.required(listener, "listener"));
    }

    @Override
    public void close() {
        if (process.place().isEmpty()) {
            link.acknowledger.flushBriefly();
        } else {
            flush(); // a sidecar must not repeat a command because its daemon is slow
        }
        reconnector.close();
        link.close();
        reconnector.current().close();
        reconnects.release();
        steps.add(() -> {});
        if (!isClosed.getAndSet(true)) {
            afterClose.run();
        }
    }
}
