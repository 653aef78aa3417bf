package dev.rumor.client;

import dev.rumor.client.internal.ReadEvents;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.wire.ContactChanges;
import dev.rumor.client.wire.CursorTracker;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.ReadRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/// Reads records from one daemon. At most one batch is in memory.
///
/// Each reader has its own connection. So a slow reader does not delay other requests, because TCP pauses only
/// this connection. Closing the connection stops the read.
final class RecordReader implements AutoCloseable {

    private final Connection connection;
    private final boolean follows;
    private final CursorTracker position;
    private final ContactChanges contact;
    private Iterator<ReadEvent> events = Collections.emptyIterator();
    private boolean ended;

    private RecordReader(Connection connection, ReadRequest.Builder request, ContactChanges contact) {
        this.connection = connection;
        this.position = new CursorTracker(request.getAfter());
        this.follows = request.getFollow();
        this.contact = contact;
    }

    /// @param follow whether to wait for new records after the stored ones
    static RecordReader start(
            Connection connection,
            ReadOptions options,
            boolean follow,
            ContactChanges contact,
            TrustedOrigins origins) {
        ReadRequest.Builder request = ReadRequest.newBuilder()
                .setLimit(options.limit())
                .setAfter(options.from())
                .setFollow(follow)
                .addAllOrigins(origins.all());
        options.topic().ifPresent(request::setTopic);
        if (!options.topics().equals(TopicPatterns.ALL)) {
            request.addAllTopics(options.topics().patterns());
        }
        connection.requireSupport(origins);

        connection.start(ClientRequest.newBuilder().setRead(request.setCursorSuffixes(true)));
        return new RecordReader(connection, request, contact);
    }

    boolean hasNext() {
        while (!events.hasNext() && !ended) {
            receive();
        }
        return events.hasNext();
    }

    /// Whether [#next] returns without waiting for the daemon.
    boolean isReady() {
        return events.hasNext();
    }

    /// The position after the last event that [#next] returned.
    String cursor() {
        return position.cursor();
    }

    /// Waits for the next batch.
    void receive() {
        events = connection.next(ClientReply.AnsweredCase.READ, follows, reply -> {
            position.update(reply.getRead().getCursor());
            ended = reply.getRead().getEnd();
            contact.update(
                    reply.getRead().hasOutOfContactMs()
                            ? Optional.of(Duration.ofMillis(reply.getRead().getOutOfContactMs()))
                            : Optional.empty());
            return RecordMessages.steps(reply.getRead()).iterator();
        });
        if (ended) {
            connection.close();
        }
    }

    /// See [Subscription#nextWithSuffix].
    ReadEvent next(boolean allowsSuffix) {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return ReadEvents.pass(position, events.next(), allowsSuffix);
    }

    /// Closing the stream closes this reader.
    Stream<ReadEvent> stream(boolean allowsSuffixes) {
        Iterator<ReadEvent> all = new Iterator<>() {
            @Override
            public boolean hasNext() {
                return RecordReader.this.hasNext();
            }

            @Override
            public ReadEvent next() {
                return RecordReader.this.next(allowsSuffixes);
            }
        };
        return StreamSupport.stream(
                        Spliterators.spliteratorUnknownSize(all, Spliterator.ORDERED | Spliterator.NONNULL), false)
                .onClose(this::close);
    }

    @Override
    public void close() {
        connection.close();
    }
}
