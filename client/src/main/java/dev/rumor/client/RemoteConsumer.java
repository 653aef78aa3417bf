package dev.rumor.client;

import dev.rumor.client.wire.ContactChanges;
import dev.rumor.client.wire.RequestLimits;
import dev.rumor.proto.client.v2.ClientReply;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A consumer of a daemon. It reads on one connection, and acknowledges on another one, so that unread records cannot
/// delay an acknowledgement.
@NullMarked
final class RemoteConsumer implements RecordConsumer {

    private record Link(RecordReader reader, PendingRequests requests, Acknowledger acknowledger)
            implements AutoCloseable {

        @Override
        public void close() {
            reader.close();
            requests.close();
        }
    }

    private final ConsumerOptions options;
    private final ConnectOptions connect;
    private final ContactChanges contact = new ContactChanges();
    private final Reconnector<Link> reconnector;

    RemoteConsumer(ConsumerOptions options, Address node, ConnectOptions connect, Consumer<String> log) {
        this.options = Arguments.required(options, "options");
        this.connect = connect;
        this.reconnector = new Reconnector<>(List.of(node), connect, ClientIdentity.UNNAMED, log, this::start);
        reconnector.open();
    }

    /// An ephemeral daemon forgets its consumers when it restarts, so each later request states the position.
    private Link start(Connection connection) {
        Link previous = reconnector.current();
        String from = options.from();
        if (previous != null) {
            previous.close();
            from = previous.acknowledger.rewind(previous.reader.cursor());
        }
        connection.requireRelease06("consumers");
        long number = ThreadLocalRandom.current().nextLong() | 1;
        RecordReader reader =
                RecordReader.start(connection, ConsumerMessages.toProtobuf(options.from(from), number), contact);
        reader.receive();
        try {
            PendingRequests requests =
                    new PendingRequests(Connection.open(connection.address(), connect, ClientIdentity.UNNAMED)).start();
            Acknowledger.Sender sender = (batch, awaitsSave) -> requests.send(
                            ConsumerMessages.toProtobuf(options.name(), number, batch, awaitsSave),
                            RequestLimits.MAX_WAIT)
                    .thenApply(reply -> Connection.checkReply(reply, ClientReply.AnsweredCase.ACKNOWLEDGE)
                            .getAcknowledge()
                            .getSaved());
            return new Link(reader, requests, new Acknowledger(sender, RumorClient.CALLBACKS, reader::close));
        } catch (RumorException failed) {
            reader.close();
            throw failed;
        }
    }

    @Override
    public boolean hasNext() {
        return reconnector.call(link -> {
            checkAcknowledgements(link);
            try {
                return link.reader.hasNext();
            } catch (RumorException failed) {
                checkAcknowledgements(link);
                throw failed;
            }
        });
    }

    /// The remaining events of a failed link are dropped, because the daemon would not learn of their outcome.
    private static void checkAcknowledgements(Link link) {
        Throwable failure = link.acknowledger.failure();
        throwIfEnded(failure);
        if (failure != null) {
            throw RumorException.refused(ErrorCode.OUTCOME_UNKNOWN, String.valueOf(failure.getMessage()), 0, true);
        }
    }

    private static void throwIfEnded(@Nullable Throwable failure) {
        if (failure instanceof RumorException known && known.code() == ErrorCode.CONDITION_FAILED) {
            throw known;
        }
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
        if (!reconnector.current().reader.isReady() && !hasNext()) {
            throw new NoSuchElementException();
        }
        Link link = reconnector.current();
        return link.acknowledger.delivered(link.reader.next(allowsSuffix));
    }

    @Override
    public boolean isReady() {
        Link link = reconnector.current();
        return !reconnector.isClosed() && link.acknowledger.failure() == null && link.reader.isReady();
    }

    @Override
    public boolean isConnected() {
        Throwable failure = reconnector.current().acknowledger.failure();
        throwIfEnded(failure);
        return failure == null && !reconnector.isClosed();
    }

    @Override
    public void acknowledge(ReadEvent event, Outcome outcome) {
        reconnector.current().acknowledger.acknowledge(event, outcome);
    }

    @Override
    public boolean flush() {
        return reconnector.current().acknowledger.flush();
    }

    @Override
    public void onContactChange(Consumer<Optional<Duration>> listener) {
        contact.setListener(Arguments.required(listener, "listener"));
    }

    @Override
    public void close() {
        flush();
        reconnector.close();
        reconnector.current().close();
    }
}
