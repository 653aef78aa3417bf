package dev.rumor.requests;

import dev.rumor.api.ConsumerConnection;
import dev.rumor.api.ConsumerStream;
import dev.rumor.api.Consumers;
import dev.rumor.api.NewRecord;
import dev.rumor.api.NodeException;
import dev.rumor.api.RecordBatch;
import dev.rumor.api.Renewal;
import dev.rumor.broadcasts.consumers.AwaitedRecord;
import dev.rumor.broadcasts.consumers.BatchResults;
import dev.rumor.broadcasts.consumers.ClusterConsumers;
import dev.rumor.broadcasts.consumers.ConsumerClient;
import dev.rumor.broadcasts.consumers.LocalConsumers;
import dev.rumor.broadcasts.consumers.OriginTrust;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Handling;
import dev.rumor.client.JobStatus;
import dev.rumor.client.RecordId;
import dev.rumor.client.Wait;
import dev.rumor.client.caches.CachePurges;
import dev.rumor.client.consumers.Attempt;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ConsumerAck;
import dev.rumor.client.consumers.SentRecord;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.security.Rights;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.Callback;
import dev.rumor.host.records.Subscriptions;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.LoggedRecord;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.questions.ConsumerCodec.Subject;
import dev.rumor.wire.records.RecordCodec;
import dev.rumor.wire.records.StoredRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

    private ClusterConsumers<ConsumerEntry, ConsumerStatus> cluster() {
        return session.parts.consumers().cluster();
    }

    /// The entries of the consumers are in the map, so the node knows them when it has the keys.
    private void whenConsumersAreKnown(Answer<?> answer, Runnable action) {
        session.keys.onLoopWhenReadable(answer, action);
    }

    <T> CompletableFuture<T> ask(Consumer<Answer<T>> question) {
        return session.start(answer -> {
            session.parts.consumers().admit(answer, false);
            whenConsumersAreKnown(answer, () -> question.accept(answer));
        });
    }

    @Override
    public CompletableFuture<ConsumerStream> open(ConsumerOptions options, ConsumerConnection connection) {
        ConsumerClient client = client(connection, () -> TopicRights.denialOfAll(rights(), options.topics()));
        return session.start(answer -> {
            client.denial()
                    .get()
                    .ifPresent(_ ->
                            session.parts.processRefused(connection.process().id()));
            Checks.allow(client.denial().get());
            if (connection.process().id() == 0) {
                throw new NodeException(ErrorCode.INVALID, "a consumer needs the id of its process");
            }
            Runnable open = () -> answer.after(local().open(options, client), stream -> {
                if (!answer.complete(stream)) {
                    stream.closedByProgram();
                }
            });
            Runnable create = () -> session.records.whenStartIsKnown(options.from(), answer, open);
            answer.runOnLoop(() -> {
                trust().check(connection.origins());
                if (local().exists(options.name(), connection.process().id())) {
                    open.run();
                } else {
                    whenConsumersAreKnown(answer, create);
                }
            });
        });
    }

    @Override
    public CompletableFuture<Boolean> checkOrigins(TrustedOrigins origins) {
        return session.start(answer -> answer.runOnLoop(() -> {
            trust().check(origins);
            answer.succeeded(true);
        }));
    }

    @Override
    public CompletableFuture<List<String>> keysOf(RecordBatch batch) {
        return session.start(answer ->
                answer.runOnLoop(() -> trust().keysOf(batch).whenComplete((keys, bug) -> {
                    if (bug == null) {
                        answer.succeeded(keys);
                    } else {
                        answer.completeExceptionally(bug);
                    }
                })));
    }

    private OriginTrust trust() {
        return OriginTrust.of(session.parts.node().view());
    }

    private ConsumerClient client(ConsumerConnection connection, Supplier<Optional<String>> denial) {
        return new ConsumerClient(
                rights().name(),
                session.keys.client().remoteHost(),
                connection,
                session.keys.client() == ApplicationSession.APPLICATION,
                denial);
    }

    @Override
    public CompletableFuture<Boolean> acknowledge(
            String name, long process, long connection, List<ConsumerAck> batch, boolean awaitsSave) {
        return session.start(answer -> {
            ConsumerClient client = client(process, connection);
            answer.runOnLoop(
                    () -> local().acknowledge(name, client, batch, awaitsSave).thenAccept(answer::succeeded));
        });
    }

    @Override
    public CompletableFuture<Attempt.Answer> attempt(String name, long process, long connection, Attempt attempt) {
        return session.start(answer -> {
            ConsumerClient client = client(process, connection);
            answer.runOnLoop(() -> local().attempt(name, client, attempt).thenAccept(answer::succeeded));
        });
    }

    private ConsumerClient client(long process, long connection) {
        return client(new ConsumerConnection(new ClientProcess(process, "", false), connection, true), Optional::empty);
    }

    @Override
    public CompletableFuture<Renewal> renew(long process, long timeMillis) {
        return session.start(answer -> answer.runOnLoop(() -> local().leases()
                .findHolder(process)
                .or(() -> session.parts.jobs().findHolder(process))
                .ifPresentOrElse(
                        holder -> session.parts.leases().renewals().renew(process, holder, timeMillis, answer),
                        () -> answer.succeeded(Renewal.refused("this daemon has no stream of the process")))));
    }

    @Override
    public CompletableFuture<Boolean> endProcess(long process) {
        return session.start(answer -> answer.runOnLoop(() -> {
            if (process != 0) {
                local().endProcess(process);
                session.parts.jobs().local().endProcess(process);
            }
            answer.succeeded(true);
        }));
    }

    // --- results

    static long deadline(Duration within) {
        return System.nanoTime() + Checks.parse(() -> Wait.all(within)).within().toNanos();
    }

    /// The records of a batch that have one topic.
    private record Part(String topic, List<Integer> indexes, int checksum) {

        Subject subject(RecordId first, boolean withReplies) {
            List<Long> numbers = indexes.stream().map(k -> first.number() + k).toList();
            return new Subject(ApiMapper.requireOrigin(first), numbers, topic, checksum, withReplies);
        }
    }

    CompletableFuture<Handling> broadcast(List<NewRecord> batch, Duration within) {
        return session.start(answer -> broadcast(batch, within, false, answer));
    }

    @Override
    public CompletableFuture<Handling> purge(String cache, List<String> keys, Duration within) {
        return session.start(answer -> {
            String topic = Checks.parse(() -> CachePurges.topic(cache));
            Checks.allow(rights().denial(Rights.Action.WRITE, topic));
            List<NewRecord> batch = Checks.parse(() -> CachePurges.limit(keys)).stream()
                    .map(key -> new NewRecord(topic, key.getBytes(StandardCharsets.UTF_8)))
                    .toList();
            broadcast(
                    session.records.fits(batch) ? batch : List.of(new NewRecord(topic, new byte[0])),
                    within,
                    true,
                    answer);
        });
    }

    private void broadcast(List<NewRecord> batch, Duration within, boolean isPurge, Answer<Handling> answer) {
        Run.Draft draft = session.records.draft(batch);
        long deadline = deadline(within);
        List<Part> parts = byTopic(batch);
        parts.forEach(_ -> session.parts.consumers().admit(answer, true));
        whenConsumersAreKnown(answer, () -> {
            Callback<Acknowledgement> stored =
                    answer.then(result -> awaitAll(result, parts, isPurge, deadline, answer));
            answer.onCancel(session.parts.handler().broadcastToConsumers(draft, stored)::cancel);
        });
    }

    private static List<Part> byTopic(List<NewRecord> batch) {
        Map<String, List<Integer>> indexes = IntStream.range(0, batch.size())
                .boxed()
                .collect(Collectors.groupingBy(k -> batch.get(k).topic()));
        if (indexes.size() > BatchResults.MAX_TOPICS) {
            throw new NodeException(
                    ErrorCode.TOO_LARGE,
                    "the batch has " + indexes.size() + " topics, and the limit for a wait for consumers is "
                            + BatchResults.MAX_TOPICS);
        }
        List<Part> parts = new ArrayList<>();
        indexes.forEach((topic, all) -> {
            int checksum = 0;
            for (int k : all) {
                checksum =
                        Subject.checksum(checksum, ByteBuffer.wrap(batch.get(k).payload()));
            }
            parts.add(new Part(topic, all, checksum));
        });
        return parts;
    }

    private void awaitAll(
            Acknowledgement stored, List<Part> parts, boolean isPurge, long deadline, Answer<Handling> answer) {
        SortedMap<String, List<ConsumerResult>> results = new TreeMap<>();
        List<Runnable> stops = new ArrayList<>();
        answer.onCancel(() -> stops.forEach(Runnable::run));
        for (Part part : parts) {
            Subject subject = part.subject(stored.first(), stored.count() == 1 && rights().mayRead(part.topic()));
            stops.add(cluster().await(new AwaitedRecord(subject, Long.MAX_VALUE, isPurge), deadline, ofTopic -> {
                results.put(part.topic(), ofTopic);
                if (isPurge && ofTopic.stream().anyMatch(ConsumerResult::isCutShort)) {
                    answer.failed(new NodeException(
                            ErrorCode.OUTCOME_UNKNOWN,
                            "the daemon has stopped before the purge was confirmed; repeat it"));
                } else if (results.size() == parts.size()) {
                    endWait(stored.first(), BatchResults.combine(results), answer);
                }
            }));
        }
    }

    private void endWait(RecordId id, List<ConsumerResult> results, Answer<Handling> answer) {
        session.parts.handler().failedWaits().consumersAnswered(results);
        answer.succeeded(new Contents.OfHandling(id, results).result());
    }

    /// @param isVerified whether the node knows that the record has this topic
    /// @param deadline empty for the present results
    private void collect(
            SentRecord sent, long millis, boolean isVerified, OptionalLong deadline, Answer<Handling> answer) {
        RecordId id = sent.id();
        var subject = new Subject(
                ApiMapper.requireOrigin(id),
                List.of(id.number()),
                sent.topic(),
                sent.checksum(),
                isVerified && rights().mayRead(sent.topic()));
        AwaitedRecord record = new AwaitedRecord(subject, millis, false);
        answer.onCancel(
                deadline.isPresent()
                        ? cluster().await(record, deadline.getAsLong(), results -> endWait(id, results, answer))
                        : cluster()
                                .examine(
                                        record,
                                        results -> answer.succeeded(new Contents.OfHandling(id, results).result())));
    }

    @Override
    public CompletableFuture<Handling> handling(RecordId id) {
        return ask(answer -> find(id, Optional.empty(), OptionalLong.empty(), answer));
    }

    @Override
    public CompletableFuture<Handling> await(RecordId id, Optional<SentRecord> sent, Duration within) {
        return session.start(answer -> {
            long deadline = deadline(within);
            session.parts.consumers().admit(answer, sent.isPresent());
            whenConsumersAreKnown(answer, () -> find(id, sent, OptionalLong.of(deadline), answer));
        });
    }

    private void find(RecordId id, Optional<SentRecord> sent, OptionalLong deadline, Answer<Handling> answer) {
        if (id.number() < 1) {
            throw new NodeException(ErrorCode.INVALID, "the number of a record must be 1 or more");
        }
        session.parts
                .subscriptions()
                .findRun(ApiMapper.requireOrigin(id), id.number())
                .thenAccept(run -> answer.run(_ -> {
                    Optional<StoredRecord> record = run.flatMap(found -> Subscriptions.recordOf(found, id.number()));
                    if (run.isPresent() && record.isEmpty()) {
                        awaitJobs(id, run.get(), deadline, answer);
                        return;
                    }
                    SentRecord subject = record.map(found -> SentRecord.of(id, found.topic(), found.payload()))
                            .or(() -> sent)
                            .orElseThrow(() -> RecordRequests.notKnown("this node does not have the record ", id));
                    if (!rights().mayRead(subject.topic()) && !rights().allows(Rights.Action.WRITE, subject.topic())) {
                        // The message must not reveal the topic.
                        throw new NodeException(
                                ErrorCode.DENIED,
                                "permission denied: client '" + rights().name()
                                        + "' may neither read nor write the topic of this record");
                    }
                    collect(
                            subject,
                            record.map(StoredRecord::timeMillis).orElse(Long.MAX_VALUE),
                            record.isPresent(),
                            deadline,
                            answer);
                }));
    }

    /// Only a wait concerns the jobs of a write, because they have no result for a single record.
    private void awaitJobs(RecordId id, Run run, OptionalLong deadline, Answer<Handling> answer) {
        if (deadline.isEmpty()) {
            answer.succeeded(new Contents.OfHandling(id, List.of()).result());
            return;
        }
        List<String> keys = new ArrayList<>();
        try {
            for (LoggedRecord each : RecordCodec.stateRecords(run)) {
                if (each.number() == id.number()) {
                    each.decode().changes().stream()
                            .map(Change::key)
                            .filter(key -> !SystemKeys.contains(key))
                            .forEach(keys::add);
                }
            }
        } catch (InvalidStateException unknown) {
            throw new NodeException(ErrorCode.NEEDS_UPGRADE, "this node cannot decode the write " + id);
        }
        JobRequests jobs = new JobRequests(session);
        if (!keys.stream().allMatch(jobs::mayUseKeysIn)) {
            // The message must not reveal a key.
            throw new NodeException(
                    ErrorCode.DENIED,
                    "permission denied: client '" + rights().name()
                            + "' may neither get nor set the keys of this record");
        }
        // The map can still lack a record that the log has.
        session.keys.whenReadable(
                id.toString(),
                answer,
                () -> answer.runOnLoop(() -> answer.onCancel(jobs.await(
                        keys,
                        Optional.empty(),
                        deadline.getAsLong(),
                        results -> answer.succeeded(new Contents.OfHandling(id, results).result())))));
    }

    // --- lists and removals

    @Override
    public CompletableFuture<List<ConsumerStatus>> list(String host) {
        return ask(answer -> cluster()
                .list(
                        host,
                        this::maySee,
                        all -> answer.succeeded(
                                all.stream().map(ConsumerRequests::status).toList())));
    }

    private static ConsumerStatus status(ClusterConsumers.Listed<ConsumerEntry, ConsumerStatus> listed) {
        return listed.entry().status(listed.host(), listed.name(), listed.state(), listed.silence());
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
        return ask(answer -> {
            Checks.parse(() -> ConsumerOptions.checkName(name));
            cluster()
                    .remove(
                            name,
                            host,
                            "the consumer '" + name + "'",
                            this::mayRemove,
                            answer.then(removed -> answer.succeeded(removed.answered())));
        });
    }

    @Override
    public CompletableFuture<List<String>> dismiss(String name, String host) {
        return ask(answer -> session.parts
                .consumers()
                .findings()
                .dismiss(
                        Checks.parse(() -> ConsumerOptions.checkName(name)),
                        cluster().selectHosts(host, cluster().members()),
                        Optional.of(rights().name()).filter(_ -> !rights().isAdmin()),
                        answer));
    }
}
