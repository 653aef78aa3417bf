package dev.rumor.wire.clients;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import dev.rumor.api.BackupPart;
import dev.rumor.api.ConsumerConnection;
import dev.rumor.api.Renewal;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.Handling;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.Wait;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.client.security.TrustedOrigins;
import dev.rumor.client.wire.Release;
import dev.rumor.client.wire.RequestLimits;
import dev.rumor.proto.client.v2.BackupReply;
import dev.rumor.proto.client.v2.BroadcastRequest;
import dev.rumor.proto.client.v2.CachePurge;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.ConsumerSignal;
import dev.rumor.proto.client.v2.Failure;
import dev.rumor.proto.client.v2.GetReply;
import dev.rumor.proto.client.v2.NewRecord;
import dev.rumor.proto.client.v2.PurgeRequest;
import dev.rumor.proto.client.v2.ReadRequest;
import dev.rumor.proto.client.v2.RevertRequest;
import dev.rumor.proto.client.v2.ServiceReply;
import dev.rumor.proto.client.v2.VersionsRequest;
import dev.rumor.proto.client.v2.WriteReply;
import dev.rumor.proto.client.v2.WriteRequest;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.log.Run;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.frame.ProtobufCodec;
import dev.rumor.wire.mapping.CatalogMapper;
import dev.rumor.wire.mapping.ConsumerMapper;
import dev.rumor.wire.mapping.HistoryMapper;
import dev.rumor.wire.mapping.ProtobufMapper;
import dev.rumor.wire.mapping.Release07Forms;
import dev.rumor.wire.mapping.ServiceMapper;
import dev.rumor.wire.records.RecordCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// Decodes the requests of clients and encodes the replies.
public final class ClientCodec {

    /// The maximum number of records in one broadcast.
    public static final int MAX_RECORDS = 4096;

    /// The maximum size of all payloads and topics in one broadcast, unless it has only one record.
    public static final int MAX_BROADCAST_BYTES = 8 << 20;

    private static final int MAX_VERSION_CHARACTERS = 64;

    private static final FieldLimits LIMITS = ServiceCodec.addLimits(ClientOperations.addLimits(WatchCodec.addLimits(
                    JobOperations.addLimitsOfReports(new FieldLimits(ClientRequest.getDescriptor())))))
            .with(BroadcastRequest.getDescriptor(), BroadcastRequest.RECORDS_FIELD_NUMBER, MAX_RECORDS)
            .with(CachePurge.getDescriptor(), CachePurge.KEYS_FIELD_NUMBER, MAX_RECORDS)
            .with(ReadRequest.getDescriptor(), ReadRequest.TOPICS_FIELD_NUMBER, TopicPatterns.MAX_PATTERNS)
            .with(ReadRequest.getDescriptor(), ReadRequest.ORIGINS_FIELD_NUMBER, TrustedOrigins.MAX_COUNT)
            .with(WriteRequest.getDescriptor(), WriteRequest.CHANGES_FIELD_NUMBER, MAX_RECORDS);

    /// Decodes a frame without its length prefix. The result does not refer to the buffer. An invalid request
    /// becomes [Request.Faulty].
    ///
    /// @throws MalformedException if the id of the request cannot be decoded
    public static Request decodeRequest(ByteBuffer frame) throws MalformedException {
        ClientRequest request;
        try {
            request = ProtobufCodec.parse(frame, LIMITS, ClientRequest.getDefaultInstance());
        } catch (MalformedException malformed) {
            return invalid(decodeId(frame, malformed), malformed.getMessage(), 0);
        }
        long id = request.getId();
        return switch (request.getAskedCase()) {
            case BROADCAST ->
                request.getBroadcast().getHandledWithinMs() == 0
                        ? broadcast(id, request.getBroadcast())
                        : handled(id, request.getBroadcast());
            case READ -> checked(id, () -> read(id, request.getRead()));
            case CONSUMER_SIGNAL -> signal(id, request.getConsumerSignal());
            case VERSIONS -> versions(id, request.getVersions());
            case BACKUP -> new Request.Backup(id);
            case REVERT -> checked(id, () -> revert(id, request.getRevert()));
            case PURGE -> checked(id, () -> purge(id, request.getPurge()));
            case WRITE -> write(id, request.getWrite());
            case GET ->
                new Request.Get(
                        id,
                        request.getGet().getKey(),
                        request.getGet().getAfter(),
                        request.getGet().getHistory(),
                        request.getGet().getStable());
            case WATCH -> WatchCodec.decode(id, request.getWatch());
            case WATCHER -> JobOperations.decode(id, request.getWatcher());
            case SCOPE -> WatchCodec.decode(id, request.getScope());
            case GATE -> WatchCodec.decode(id, request.getGate());
            case SERVICE ->
                checked(id, () -> new Request.Service(id, ServiceMapper.fromProtobuf(request.getService())));
            case CATALOG -> ServiceCodec.decode(id, request.getCatalog());
            default -> ClientOperations.decode(request);
        };
    }

    private static Request broadcast(long id, BroadcastRequest request) {
        List<NewRecord> records = request.getRecordsList();
        if (records.isEmpty()) {
            return invalid(id, "a broadcast must have 1 to " + MAX_RECORDS + " records, not 0", 0);
        }
        Wait wait;
        try {
            wait = request.hasWait() ? ProtobufMapper.fromProtobuf(request.getWait()) : Wait.local();
        } catch (IllegalArgumentException invalid) {
            return invalid(id, invalid.getMessage(), 0);
        }
        List<byte[]> encoded = new ArrayList<>(records.size());
        List<String> topics = records.stream().map(NewRecord::getTopic).toList();
        long totalBytes = 0;
        int largest = 0;
        for (int k = 0; k < records.size(); k++) {
            ByteString topic = records.get(k).getTopicBytes();
            ByteString payload = records.get(k).getPayload();
            totalBytes += topic.size() + payload.size();
            if (topic.size() > RecordCodec.MAX_TOPIC_BYTES) {
                String reason =
                        "the topic has " + topic.size() + " bytes, and the limit is " + RecordCodec.MAX_TOPIC_BYTES;
                return invalid(id, reason, k);
            }
            if (payload.size() > Settings.MAX_PAYLOAD) {
                String reason =
                        "the payload has " + payload.size() + " bytes, and the limit is " + Settings.MAX_PAYLOAD;
                return tooLarge(id, reason, k);
            }
            if (records.size() > 1 && totalBytes > MAX_BROADCAST_BYTES) {
                String reason =
                        "the broadcast has too many bytes: the limit for all its records is " + MAX_BROADCAST_BYTES;
                return tooLarge(id, reason, k);
            }
            if (payload.size() > records.get(largest).getPayload().size()) {
                largest = k;
            }
            encoded.add(RecordCodec.encode(topic, payload));
        }
        int largestBytes = records.get(largest).getPayload().size();
        return new Request.Broadcast(
                id, new Run.Draft(encoded), topics, largestBytes, largest, wait, request.getStopAfterFailure());
    }

    private static Request handled(long id, BroadcastRequest request) {
        if (request.getRecordsCount() != (request.hasPurge() ? 0 : 1)
                || request.hasWait()
                || request.getStopAfterFailure()) {
            return invalid(id, "handled_within_ms needs one record, and neither wait nor stop_after_failure", 0);
        }
        Duration within = Duration.ofMillis(Integer.toUnsignedLong(request.getHandledWithinMs()));
        if (request.hasPurge()) {
            CachePurge purge = request.getPurge();
            return new Request.CachePurge(id, purge.getCache(), List.copyOf(purge.getKeysList()), within);
        }
        NewRecord record = request.getRecords(0);
        return new Request.Handled(id, record.getTopic(), record.getPayload().toByteArray(), within);
    }

    private static Request write(long id, WriteRequest request) {
        int count = request.getChangesCount();
        if (count == 0) {
            return invalid(id, "a write must have 1 to " + MAX_RECORDS + " changes, not 0", 0);
        }
        List<KeyChange> changes = new ArrayList<>(count);
        try {
            for (dev.rumor.proto.client.v2.KeyChange change : request.getChangesList()) {
                changes.add(ProtobufMapper.fromProtobuf(change));
            }
            Wait wait = request.hasWait() ? ProtobufMapper.fromProtobuf(request.getWait()) : Wait.local();
            return new Request.Write(id, changes, request.getMessage(), wait, request.getRestore());
        } catch (IllegalArgumentException invalid) {
            return invalid(id, invalid.getMessage(), changes.size());
        }
    }

    private static Request signal(long id, ConsumerSignal signal) {
        OptionalLong time = signal.hasTimeMs() ? OptionalLong.of(signal.getTimeMs()) : OptionalLong.empty();
        return new Request.Signal(id, signal.getTakenBytes(), signal.getReconnects(), time);
    }

    private static Request versions(long id, VersionsRequest request) {
        String client = request.getClient();
        ClientIdentity identity = new ClientIdentity(request.getName(), request.getInspecting());
        if (Math.max(request.getUser().length(), identity.name().length()) > RequestLimits.MAX_USER_CHARACTERS) {
            return invalid(id, "a user name has at most " + RequestLimits.MAX_USER_CHARACTERS + " characters", 0);
        }
        return client.length() <= MAX_VERSION_CHARACTERS && MalformedException.isPrintable(client)
                ? new Request.Versions(id, client, request.getUser(), identity)
                : invalid(id, "a version has at most " + MAX_VERSION_CHARACTERS + " printable characters", 0);
    }

    private static Request read(long id, ReadRequest request) {
        Optional<String> topic = request.hasTopic() ? Optional.of(request.getTopic()) : Optional.empty();
        long limit = request.getLimit() <= 0 ? Long.MAX_VALUE : request.getLimit();
        TrustedOrigins origins = new TrustedOrigins(request.getOriginsList());
        return request.hasConsumer()
                ? new Request.Consume(
                        id,
                        ConsumerMapper.options(request),
                        new ConsumerConnection(
                                ClientProcess.fromProtobuf(request.getConsumer().getProcess()),
                                request.getConsumer().getConnection(),
                                request.getConsumer().getResumes(),
                                origins))
                : new Request.Read(
                        id,
                        new ReadOptions(request.getAfter(), topic, ConsumerMapper.topics(request), limit),
                        request.getFollow(),
                        request.getCursorSuffixes(),
                        origins);
    }

    private static Request revert(long id, RevertRequest request) {
        Wait wait = request.hasWait() ? ProtobufMapper.fromProtobuf(request.getWait()) : Wait.local();
        return new Request.Revert(
                id, HistoryMapper.fromProtobuf(request), request.getDryRun(), request.getMessage(), wait);
    }

    private static Request purge(long id, PurgeRequest request) {
        Wait wait = request.hasWait() ? ProtobufMapper.fromProtobuf(request.getWait()) : Wait.local();
        return new Request.Purge(id, request.getKey(), request.getDeleteBroadcasts(), request.getMessage(), wait);
    }

    /// @param decoder throws an [IllegalArgumentException] with a sentence for the user if the request is invalid
    static Request checked(long id, Supplier<Request> decoder) {
        try {
            return decoder.get();
        } catch (IllegalArgumentException invalid) {
            return invalid(id, String.valueOf(invalid.getMessage()), 0);
        }
    }

    static Request invalid(long id, String text, int record) {
        return new Request.Faulty(Reply.Failed.of(id, ErrorCode.INVALID, text, record));
    }

    private static Request tooLarge(long id, String text, int record) {
        return new Request.Faulty(Reply.Failed.of(id, ErrorCode.TOO_LARGE, text, record));
    }

    /// Returns the id of a malformed request, or 0 if it has none.
    ///
    /// @throws MalformedException the exception `malformed`, if the frame is invalid before the id
    private static long decodeId(ByteBuffer frame, MalformedException malformed) throws MalformedException {
        try {
            CodedInputStream in = UnsafeByteOperations.unsafeWrap(frame).newCodedInput();
            for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
                if (tag == (ClientRequest.ID_FIELD_NUMBER << 3 | WireFormat.WIRETYPE_VARINT)) {
                    return in.readUInt64();
                }
                if (!in.skipField(tag)) {
                    throw malformed;
                }
            }
            return 0;
        } catch (IOException e) {
            throw malformed;
        }
    }

    /// Encodes a frame with its length prefix. If the reply is too large for a frame, the client receives a
    /// failure instead.
    public static byte[] encode(Reply reply) {
        return encode(reply, Release.CURRENT);
    }

    /// @param client the release that the client has stated
    public static byte[] encode(Reply reply, String client) {
        ClientReply current = toProtobuf(reply);
        ClientReply message = Release07Forms.areNeededBy(client) ? Release07Forms.forClient(current) : current;
        if (message.getSerializedSize() <= Framing.MAX_FRAME_BYTES) {
            return ProtobufCodec.encodeFrame(message);
        }
        String text = "the response is too large: the limit is " + Framing.MAX_FRAME_BYTES + " bytes";
        return ProtobufCodec.encodeFrame(
                toProtobuf(new Reply.Failed(reply.id(), Failure.Code.CODE_REFUSED, text, 0, ErrorCode.TOO_LARGE)));
    }

    private static ClientReply toProtobuf(Reply reply) {
        ClientReply.Builder message = ClientReply.newBuilder().setId(reply.id());
        switch (reply) {
            case Reply.Result<?, ?> result -> result.encode(message);
            case Reply.Failed failed -> message.setFailure(failure(failed));
            case Reply.Accepted accepted ->
                message.setBroadcast(ProtobufMapper.toProtobuf(accepted.acknowledgement(), accepted.waitFor()));
            case Reply.Written written ->
                message.setWrite(WriteReply.newBuilder()
                        .setWritten(ProtobufMapper.toProtobuf(written.acknowledgement(), written.waitFor())));
            case Reply.Purged purged ->
                message.getWriteBuilder()
                        .setWritten(ProtobufMapper.toProtobuf(purged.result().acknowledgement(), purged.waitFor()))
                        .getErasureBuilder()
                        .addAllRemainsIn(purged.result().remainsIn());
            case Reply.Value value ->
                message.setGet(value.value().map(ClientCodec::value).orElseGet(GetReply::newBuilder));
            case Reply.History history -> message.setGet(values(history.writes()));
            case Reply.Reverted reverted ->
                message.setRevert(HistoryMapper.toProtobuf(reverted.result(), reverted.waitFor()));
            case Reply.RevertProgress progress -> message.setRevertProgress(Wrapping.message(progress.step()));
            case Reply.Keys keys -> {
                message.setWatch(ProtobufMapper.toProtobuf(keys.batch()));
                keys.outOfContact().ifPresent(time -> message.getWatchBuilder().setOutOfContactMs(time.toMillis()));
            }
            case Reply.Service service ->
                message.setService(ServiceReply.newBuilder().setExisted(service.existed()));
            case Reply.Catalog catalog -> message.setCatalog(CatalogMapper.toProtobuf(catalog.batch()));
            case Reply.Records records -> {
                message.setRead(ProtobufMapper.toProtobuf(records.batch()));
                if (!records.keys().isEmpty()) {
                    message.getReadBuilder().addAllKeys(records.keys());
                }
                records.outOfContact()
                        .ifPresent(time -> message.getReadBuilder().setOutOfContactMs(time.toMillis()));
            }
            case Reply.Lease(long _, Renewal renewal) -> {
                message.getLeaseBuilder().setRefusal(renewal.refusal());
                renewal.untilMillis().ifPresent(message.getLeaseBuilder()::setUntilMs);
            }
            case Reply.Handled(long _, Handling handling) ->
                message.getBroadcastBuilder()
                        .setOrigin(handling.id().origin())
                        .setFirst(handling.id().number())
                        .setCount(1)
                        .setReached(handling.isHandled())
                        .setHandling(ConsumerMapper.resultsToProtobuf(handling.consumers()));
            case Reply.Versions versions ->
                message.setVersions(Wrapping.message(versions.versions()))
                        .getVersionsBuilder()
                        .setSignsRecords(versions.signsRecords())
                        .getHostBuilder()
                        .setName(versions.host().name())
                        .putAllTags(versions.host().tags());
            case Reply.Backup backup -> message.setBackup(backup(backup.part()));
        }
        return message.build();
    }

    private static BackupReply.Builder backup(BackupPart part) {
        BackupReply.Builder reply = BackupReply.newBuilder()
                .setData(UnsafeByteOperations.unsafeWrap(part.data()))
                .setItems(part.items());
        part.end().map(Wrapping::message).ifPresent(reply::setEnd);
        return reply;
    }

    private static GetReply.Builder value(KeyValue value) {
        return values(List.of(value))
                .setFlags(value.attributes().flags())
                .setRollout(value.attributes().rollout())
                .setRevert(value.attributes().isRevert());
    }

    private static GetReply.Builder values(List<KeyValue> values) {
        GetReply.Builder reply = GetReply.newBuilder();
        values.forEach(value -> reply.addValues(ProtobufMapper.toProtobuf(value)));
        return reply;
    }

    private static Failure.Builder failure(Reply.Failed failed) {
        Failure.Builder failure = Failure.newBuilder();
        failed.refusal()
                .ifPresent(value -> failure.getValueRefusalBuilder()
                        .setKey(value.key())
                        .setTextWithoutValue(value.textWithoutValue()));
        return failure.setCode(failed.code())
                .setError(failed.error().label())
                .setText(failed.text())
                .setRecord(failed.record());
    }

    private ClientCodec() {}
}
