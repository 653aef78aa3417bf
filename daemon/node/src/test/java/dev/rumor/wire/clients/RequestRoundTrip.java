package dev.rumor.wire.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.rumor.client.ClientSide;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.RecordId;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.Wait;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.client.security.AccessStatement;
import dev.rumor.proto.client.v2.BroadcastRequest;
import dev.rumor.proto.client.v2.CatalogRequest;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.EvictRequest;
import dev.rumor.proto.client.v2.GetRequest;
import dev.rumor.proto.client.v2.NewRecord;
import dev.rumor.proto.client.v2.PurgeRequest;
import dev.rumor.proto.client.v2.ReadRequest;
import dev.rumor.proto.client.v2.VersionsRequest;
import dev.rumor.proto.client.v2.WatchRequest;
import dev.rumor.proto.peer.v2.Record;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.questions.AccessCodec;
import dev.rumor.wire.rollouts.RolloutCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;

/// Decodes the request of a client, encodes the result, and decodes it again. Both results must be equal.
public final class RequestRoundTrip {

    private RequestRoundTrip() {}

    public static Request checkClientFrame(ByteBuffer frame) throws MalformedException {
        Request request = ClientCodec.decodeRequest(frame);
        if (request instanceof Request.Faulty faulty) {
            assertThat(ClientCodec.encode(faulty.answer())).isNotEmpty();
            return request;
        }
        Request decodedAgain =
                ClientCodec.decodeRequest(ByteBuffer.wrap(toProtobuf(request).toByteArray()));
        if (!isEqual(request, decodedAgain)) {
            throw new AssertionError(request + " was decoded as " + decodedAgain);
        }
        return request;
    }

    private static ClientRequest toProtobuf(Request source) {
        ClientRequest.Builder request = ClientRequest.newBuilder().setId(source.id());
        switch (source) {
            case Request.Call<?, ?> call -> setArguments(request, call.arguments());
            case Request.Broadcast broadcast -> request.setBroadcast(broadcast(broadcast));
            case Request.Read read -> request.setRead(read(read));
            case Request.Consume consume ->
                request.setRead(ClientSide.encode(
                                consume.options(),
                                consume.connection().process(),
                                consume.connection().number(),
                                consume.connection().resumes())
                        .addAllOrigins(consume.connection().origins().all())
                        .setCursorSuffixes(true));
            case Request.Signal signal ->
                signal.timeMillis()
                        .ifPresent(request.getConsumerSignalBuilder()
                                .setTakenBytes(signal.takenBytes())
                                .setReconnects(signal.reconnects())::setTimeMs);
            case Request.Handled handled ->
                request.getBroadcastBuilder()
                        .setHandledWithinMs((int) handled.within().toMillis())
                        .addRecordsBuilder()
                        .setTopic(handled.topic())
                        .setPayload(ByteString.copyFrom(handled.payload()));
            case Request.CachePurge purge ->
                request.getBroadcastBuilder()
                        .setHandledWithinMs((int) purge.within().toMillis())
                        .getPurgeBuilder()
                        .setCache(purge.cache())
                        .addAllKeys(purge.keys());
            case Request.Versions versions -> request.setVersions(versions(versions));
            case Request.Service service -> request.setService(ClientSide.encode(service.change()));
            case Request.Catalog catalog ->
                request.setCatalog(CatalogRequest.newBuilder()
                        .setService(catalog.service())
                        .setMembers(catalog.listsMembers())
                        .setFollow(catalog.follows()));
            case Request.Backup backup -> request.getBackupBuilder();
            case Request.Revert revert ->
                request.setRevert(ClientSide.encode(revert.revert(), revert.message(), revert.waitFor())
                        .setDryRun(revert.isDryRun()));
            case Request.Purge purge -> request.setPurge(purge(purge));
            case Request.Write write ->
                request.setWrite(ClientSide.encode(write.changes(), write.waitFor()).toBuilder()
                        .setMessage(write.message())
                        .setRestore(write.isRestore()));
            case Request.Get get -> request.setGet(get(get));
            case Request.Watch watch -> request.setWatch(watch(watch));
            case Request.Watcher watcher -> {
                request.getWatcherBuilder()
                        .setName(watcher.name())
                        .setProblem(watcher.problem())
                        .setJob(watcher.isJob());
                watcher.job()
                        .ifPresent(job -> request.getWatcherBuilder()
                                .setJobReport(ClientSide.encode(job).toBuilder()
                                        .setProcess(ClientSide.encode(watcher.process()))));
            }
            case Request.Scope scope -> request.setScope(ClientSide.encode(scope.scope()));
            case Request.Gate gate ->
                gate.failure()
                        .ifPresent(request.getGateBuilder()
                                .setCursor(gate.cursor())
                                .addAllRefused(gate.refused())
                                .setOutput(gate.output())::setFailure);
            case Request.Faulty faulty -> throw new IllegalArgumentException("not a valid request: " + faulty);
        }
        return request.build();
    }

    private static void setArguments(ClientRequest.Builder request, Object arguments) {
        switch (arguments) {
            case com.google.protobuf.Message message ->
                ClientRequest.getDescriptor().getOneofs().getFirst().getFields().stream()
                        .filter(field -> field.getMessageType() == message.getDescriptorForType())
                        .forEach(field -> request.setField(field, message));
            case RecordId record ->
                request.getReceiptsBuilder().setOrigin(record.origin()).setNumber(record.number());
            case Duration within -> request.getLeaveBuilder().setWithinMs(Math.toIntExact(within.toMillis()));
            case ClusterOperations.Eviction evict -> request.setEvict(evict(evict));
            case AccessCodec.Submission submission ->
                request.getAccessBuilder()
                        .setName(submission.revokedName())
                        .addAllStatements(submission.statements().stream()
                                .map(AccessStatement::encoded)
                                .toList());
            case HistoryQuery query -> request.setHistory(ClientSide.encode(query));
            case KeyOperations.SchemaChange<?>(SchemaRule rule, String message, Wait wait) ->
                request.setSchema(ClientSide.schemaRequest(message, wait).setSet(ClientSide.encode(rule)));
            case KeyOperations.SchemaChange<?>(String pattern, String message, Wait wait) ->
                request.setSchema(ClientSide.schemaRequest(message, wait).setDelete(pattern));

            case ConsumerOperations.Acks acks ->
                request.setAcknowledge(ClientSide.encode(
                        acks.consumer(), acks.process(), acks.connection(), acks.batch(), acks.awaitsSave()));
            case ConsumerOperations.Attempted asked ->
                request.setAttempt(
                        ClientSide.encode(asked.consumer(), asked.process(), asked.connection(), asked.attempt()));
            case RestartRequest step -> request.setRestart(ClientSide.encode(step));
            case JobOperations.Listing listing ->
                request.setRestart(ClientSide.encode(listing.service(), listing.pacing()));
            case JobOperations.Retention kept ->
                request.setRetainJobs(
                        ClientSide.encode(kept.files()).toBuilder().setProcess(ClientSide.encode(kept.process())));
            case RolloutCall call -> request.setRollout(ClientSide.encode(call));
            default -> throw new AssertionError("add a case for " + arguments.getClass());
        }
    }

    private static EvictRequest.Builder evict(ClusterOperations.Eviction evict) {
        return EvictRequest.newBuilder()
                .setName(evict.name())
                .setForce(evict.force())
                .setApproval(ByteString.copyFrom(Base64.getDecoder().decode(evict.approval())))
                .setPreview(evict.isPreview());
    }

    private static GetRequest.Builder get(Request.Get get) {
        return GetRequest.newBuilder()
                .setKey(get.key())
                .setAfter(get.after())
                .setStable(get.isStable())
                .setHistory(get.needsHistory());
    }

    private static VersionsRequest.Builder versions(Request.Versions versions) {
        return VersionsRequest.newBuilder()
                .setClient(versions.client())
                .setUser(versions.user())
                .setName(versions.identity().name())
                .setInspecting(versions.identity().isInspecting());
    }

    private static WatchRequest.Builder watch(Request.Watch watch) {
        WatchRequest.Builder encoded = WatchRequest.newBuilder();
        watch.job()
                .ifPresent(job -> encoded.getJobBuilder()
                        .setName(job.name())
                        .addAllPrefixes(job.prefixes())
                        .setGate(job.isGate()));
        return encoded.setPrefix(watch.prefix())
                .setAfter(watch.after())
                .setStable(watch.isStable())
                .setGate(watch.gate())
                .setShareOutput(watch.sharesOutput())
                .setCursorSuffixes(watch.acceptsSuffixes())
                .setFollow(watch.follows());
    }

    private static ReadRequest.Builder read(Request.Read read) {
        ReadRequest.Builder encoded = ReadRequest.newBuilder()
                .setLimit(read.options().limit())
                .addAllTopics(read.options().topics().patterns())
                .addAllOrigins(read.origins().all())
                .setAfter(read.options().from())
                .setCursorSuffixes(read.acceptsSuffixes())
                .setFollow(read.follows());
        read.options().topic().ifPresent(encoded::setTopic);
        return encoded;
    }

    private static BroadcastRequest.Builder broadcast(Request.Broadcast broadcast) {
        BroadcastRequest.Builder request = ClientSide.encode(broadcast.waitFor());
        for (byte[] each : broadcast.draft().records()) {
            try {
                Record record = Record.parseFrom(each);
                request.addRecords(
                        NewRecord.newBuilder().setTopic(record.getTopic()).setPayload(record.getPayload()));
            } catch (InvalidProtocolBufferException invalid) {
                throw new AssertionError("the draft has an invalid record", invalid);
            }
        }
        return request;
    }

    private static boolean isEqual(Request one, Request other) {
        if (one instanceof Request.Broadcast a && other instanceof Request.Broadcast b) {
            byte[][] first = a.draft().records().toArray(byte[][]::new);
            return a.id() == b.id()
                    && a.largestIndex() == b.largestIndex()
                    && a.waitFor().equals(b.waitFor())
                    && a.largestPayloadBytes() == b.largestPayloadBytes()
                    && Arrays.deepEquals(first, b.draft().records().toArray(byte[][]::new));
        }
        if (one instanceof Request.Handled && other instanceof Request.Handled) {
            return toProtobuf(one).equals(toProtobuf(other));
        }
        return one.equals(other);
    }

    private static PurgeRequest.Builder purge(Request.Purge purge) {
        return ClientSide.purgeRequest(purge.key(), purge.message(), purge.waitFor())
                .setDeleteBroadcasts(purge.deleteBroadcasts());
    }
}
