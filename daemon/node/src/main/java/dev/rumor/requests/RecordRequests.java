package dev.rumor.requests;

import dev.rumor.api.Batches;
import dev.rumor.api.EncodedBroadcast;
import dev.rumor.api.NewRecord;
import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.api.RecordBatch;
import dev.rumor.api.Session.RecordPage;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.Receipts;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.records.LatestRecords;
import dev.rumor.host.records.LogReader;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.clients.ClientCodec;
import dev.rumor.wire.records.StoredRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The requests of one client for records.
record RecordRequests(NodeRequests parts, Principal client) {

    void broadcast(List<NewRecord> batch, Wait wait, Answer<Acknowledgement> answer) {
        submit(draft(batch), wait, null, answer);
    }

    /// Whether `--max-payload` and the size of the log allow this batch.
    boolean fits(List<NewRecord> batch) {
        return batch.stream().allMatch(each -> each.payload().length <= parts.maxPayload())
                && parts.handler().findExcess(batch.size(), draft(batch).size(), true) == null;
    }

    /// Checks and encodes the records. A draft becomes part of one run, so the logs store all of it or nothing, and it
    /// must fit into one frame.
    Run.Draft draft(List<NewRecord> batch) {
        List<byte[]> encoded = new ArrayList<>(batch.size());
        long bytes = 0;
        for (NewRecord each : batch) {
            try {
                Checks.allow(client.rights().denial(Rights.Action.WRITE, each.topic()));
                encoded.add(Checks.encode(each.topic(), each.payload(), parts.maxPayload()));
            } catch (NodeException refusal) {
                int index = encoded.size();
                throw batch.size() == 1
                        ? refusal
                        : new NodeException(refusal.code(), NewRecord.at(index) + refusal.getMessage(), index);
            }
            bytes += each.topic().getBytes(StandardCharsets.UTF_8).length + each.payload().length;
        }
        if (batch.size() > 1 && bytes > ClientCodec.MAX_BROADCAST_BYTES) {
            throw new NodeException(
                    ErrorCode.TOO_LARGE,
                    "the topics and payloads of the batch have " + bytes + " bytes, and the limit is "
                            + ClientCodec.MAX_BROADCAST_BYTES);
        }
        return new Run.Draft(encoded);
    }

    void broadcast(EncodedBroadcast encoded, Wait wait, Answer<Acknowledgement> answer) {
        Rights rights = client.rights();
        if (!rights.isAdmin()) {
            for (int k = 0; k < encoded.topics().size(); k++) {
                Checks.allow(rights.denial(Rights.Action.WRITE, encoded.topics().get(k)), k);
            }
        }
        Checks.payload(encoded.largestPayloadBytes(), parts.maxPayload(), encoded.largestIndex());
        submit(encoded.draft(), wait, encoded.previous(), answer);
    }

    private void submit(Run.Draft draft, Wait wait, @Nullable Future<?> previous, Answer<Acknowledgement> answer) {
        Checks.fitsIntoLog(parts.handler(), draft.count(), draft.size());
        answer.runOnLoop(() -> answer.onCancel(parts.handler().broadcast(draft, wait, previous, answer)::cancel));
    }

    /// @param configure is called on the event loop, before the reader returns a batch
    void read(
            ReadOptions options, boolean follows, Consumer<LogReader> configure, Answer<Batches<RecordBatch>> answer) {
        Checks.allow(readDenial(options));
        whenStartIsKnown(options.from(), answer, () -> {
            if (parts.subscriptions().lacksNow(options.from())) {
                throw parts.keys().whyNotReady().orElseGet(NodeException::notSynchronised);
            }
            open(options, follows, configure, answer);
        });
    }

    /// An application can subscribe before it starts the seed of its node, so this request must not need one.
    void subscribe(ReadOptions options, Consumer<LogReader> configure, Answer<Batches<RecordBatch>> answer) {
        whenStartIsKnown(options.from(), answer, () -> open(options, true, configure, answer));
    }

    void whenStartIsKnown(String from, Answer<?> answer, Runnable action) {
        answer.runOnLoop(() -> parts.subscriptions().whenCursorIsKnown(from, () -> answer.run(_ -> action.run())));
    }

    private void open(
            ReadOptions options, boolean follows, Consumer<LogReader> configure, Answer<Batches<RecordBatch>> answer) {
        long limit = options.limit() == 0 ? Long.MAX_VALUE : options.limit();
        Predicate<String> selected =
                topic -> options.topics().matches(topic) && client.rights().mayRead(topic);
        LogReader reader = Checks.parse(
                () -> parts.subscriptions().open(options.from(), options.topic(), limit, follows, selected));
        configure.accept(reader);
        new ClientStream<RecordBatch>(reader::next, () -> readDenial(options), reader::close).passTo(answer);
    }

    private Optional<String> readDenial(ReadOptions options) {
        Rights rights = client.rights();
        return rights.readDenial(options.topic()).or(() -> TopicRights.denialOfSome(rights, options.topics()));
    }

    void latest(TopicPatterns topics, Optional<RecordId> before, Answer<RecordPage> answer) {
        Checks.allow(readDenial(ReadOptions.start().topics(topics)));
        Predicate<String> selected =
                topic -> topics.matches(topic) && client.rights().mayRead(topic);
        answer.runOnLoop(() -> new LatestRecords(parts.subscriptions(), selected, answer).read(before));
    }

    void find(RecordId id, Answer<ReceivedRecord> answer) {
        Checks.allow(client.rights().readDenial(Optional.empty()));
        Origin origin = ApiMapper.requireOrigin(id);
        answer.runOnLoop(() -> parts.subscriptions()
                .find(origin, id.number())
                .thenAccept(found -> answer.run(same -> answer.succeeded(checkRecord(id, found)))));
    }

    private ReceivedRecord checkRecord(RecordId id, Optional<StoredRecord> found) {
        StoredRecord record = found.orElseThrow(() -> notKnown("this node does not have the record ", id));
        if (!client.rights().mayRead(record.topic())) {
            // The message must not reveal the topic.
            throw new NodeException(
                    ErrorCode.DENIED,
                    "permission denied: client '" + client.rights().name()
                            + "' lacks the right 'read' for the topic of this record");
        }
        return ApiMapper.record(record);
    }

    void receipts(RecordId id, Answer<Receipts> answer, KeyRequests keys) {
        Origin origin = ApiMapper.requireOrigin(id);
        Consumer<Optional<Receipts>> received = known -> answer.succeeded(
                known.orElseThrow(() -> notKnown("this node does not know which members have stored ", id)));
        keys.whenSynchronised(
                answer, () -> parts.handler().requestReceipts(origin, id.number(), answer.then(received)));
    }

    static NodeException notKnown(String text, RecordId id) {
        return new NodeException(ErrorCode.NOT_KNOWN, text + ApiMapper.describe(id));
    }
}
