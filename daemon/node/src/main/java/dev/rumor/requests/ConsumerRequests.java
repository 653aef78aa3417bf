package dev.rumor.requests;

import dev.rumor.api.ConsumerStream;
import dev.rumor.api.Consumers;
import dev.rumor.api.NodeException;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ConsumerAck;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Handling;
import dev.rumor.client.JobStatus;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.consumers.ClusterConsumers;
import dev.rumor.consumers.ConsumerClient;
import dev.rumor.consumers.KnownConsumer;
import dev.rumor.consumers.LocalConsumers;
import dev.rumor.host.Callback;
import dev.rumor.host.records.Subscriptions;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.questions.ConsumerCodec.Subject;
import dev.rumor.wire.records.StoredRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The requests of one client about consumers.
@NullMarked
record ConsumerRequests(ClientSession session) implements Consumers {

    private Rights rights() {
        return session.keys.client().rights();
    }

    private LocalConsumers local() {
        return session.parts.consumers().local();
    }

    private ClusterConsumers cluster() {
        return session.parts.consumers().cluster();
    }

    /// The entries of the consumers are in the map, so the node knows them when it has the keys.
    private void whenConsumersAreKnown(Answer<?> answer, Runnable action) {
        session.keys.whenReadable("", answer, () -> answer.runOnLoop(action));
    }

    <T> CompletableFuture<T> ask(Consumer<Answer<T>> question) {
        return session.start(answer -> {
            cluster().admit(answer, false);
            whenConsumersAreKnown(answer, () -> question.accept(answer));
        });
    }

    @Override
    public CompletableFuture<ConsumerStream> open(ConsumerOptions options, long connection) {
        Supplier<Optional<String>> denial = () -> TopicRights.denialOfAll(rights(), options.topics());
        return session.start(answer -> {
            Checks.allow(denial.get());
            Runnable open = () -> local().open(options, new ConsumerClient(rights().name(), connection, denial))
                    .whenComplete((stream, failure) -> {
                        if (failure != null) {
                            answer.failed(NodeException.of(failure));
                        } else if (!answer.complete(stream)) {
                            stream.close();
                        }
                    });
            answer.runOnLoop(() -> {
                if (local().exists(options.name())) {
                    open.run();
                } else {
                    whenConsumersAreKnown(answer, () -> session.records.whenStartIsKnown(options.from(), answer, open));
                }
            });
        });
    }

    @Override
    public CompletableFuture<Boolean> acknowledge(
            String name, long connection, List<ConsumerAck> batch, boolean awaitsSave) {
        return session.start(answer -> {
            ConsumerClient client = new ConsumerClient(rights().name(), connection, Optional::empty);
            answer.runOnLoop(
                    () -> local().acknowledge(name, client, batch, awaitsSave).thenAccept(answer::succeeded));
        });
    }

    CompletableFuture<Handling> broadcast(String topic, byte[] payload, Duration within) {
        return session.start(answer -> {
            Checks.allow(rights().denial(Rights.Action.WRITE, topic));
            long deadline = System.nanoTime()
                    + Checks.parse(() -> Wait.all(within)).within().toNanos();
            Run.Draft draft = new Run.Draft(List.of(Checks.encode(topic, payload, session.parts.maxPayload())));
            int checksum = Subject.checksum(payload);
            cluster().admit(answer, true);
            whenConsumersAreKnown(answer, () -> {
                List<KnownConsumer> known = cluster().beforeBroadcast(topic);
                Callback<Acknowledgement> stored = answer.then(result -> answer.onCancel(
                        cluster().await(subject(result.first(), topic, checksum), known, deadline, answer::succeeded)));
                answer.onCancel(session.parts.handler().broadcast(draft, Wait.local(), stored)::cancel);
            });
        });
    }

    private Subject subject(RecordId id, String topic, int checksum) {
        return new Subject(Checks.origin(id), id.number(), topic, checksum, rights().mayRead(topic));
    }

    @Override
    public CompletableFuture<Handling> handling(RecordId id) {
        return ask(answer -> {
            if (id.number() < 1) {
                throw new NodeException(ErrorCode.INVALID, "the number of a record must be 1 or more");
            }
            session.parts
                    .subscriptions()
                    .findRun(Checks.origin(id), id.number())
                    .thenAccept(run -> answer.run(_ -> examine(id, run, answer)));
        });
    }

    private void examine(RecordId id, Optional<Run> found, Answer<Handling> answer) {
        Run run = found.orElseThrow(() -> RecordRequests.notKnown("this node does not have the record ", id));
        StoredRecord record = Subscriptions.recordOf(run, id.number()).orElse(null);
        if (record == null) {
            answer.succeeded(new Handling(id, List.of()));
        } else if (!rights().mayRead(record.topic()) && !rights().allows(Rights.Action.WRITE, record.topic())) {
            // The message must not reveal the topic.
            throw new NodeException(
                    ErrorCode.DENIED,
                    "permission denied: client '" + rights().name()
                            + "' may neither read nor write the topic of this record");
        } else {
            Subject subject = subject(id, record.topic(), Subject.checksum(record.payload()));
            answer.onCancel(cluster().examine(subject, record.timeMillis(), answer::succeeded));
        }
    }

    @Override
    public CompletableFuture<List<ConsumerStatus>> list(String host) {
        return ask(answer -> cluster().list(host, this::maySee, answer::succeeded));
    }

    private boolean maySee(ConsumerEntry entry) {
        return mayRemove(entry) || TopicRights.readsOrWritesSome(rights(), entry.topics());
    }

    private boolean mayRemove(ConsumerEntry entry) {
        return rights().isAdmin() || entry.client().equals(rights().name());
    }

    @Override
    public CompletableFuture<List<String>> remove(String name, String host) {
        if (name.startsWith(JobStatus.PREFIX)) {
            return new JobRequests(session).remove(name.substring(JobStatus.PREFIX.length()), host);
        }
        return ask(answer ->
                cluster().remove(Checks.parse(() -> ConsumerOptions.checkName(name)), host, this::mayRemove, answer));
    }
}
