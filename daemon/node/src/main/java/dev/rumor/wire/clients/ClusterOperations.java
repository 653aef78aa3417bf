package dev.rumor.wire.clients;

import dev.rumor.api.Session;
import dev.rumor.client.DoctorReport;
import dev.rumor.client.Receipts;
import dev.rumor.client.RecordId;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.DiagnosisRequest;
import dev.rumor.proto.client.v2.DoctorRequest;
import dev.rumor.proto.client.v2.EvictRequest;
import dev.rumor.proto.client.v2.MembersRequest;
import dev.rumor.proto.client.v2.ReceiptsRequest;
import dev.rumor.proto.client.v2.StatusRequest;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.wire.clients.ClientOperation.Effect;
import dev.rumor.wire.clients.ClientOperation.Size;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.mapping.ProtobufMapper;
import dev.rumor.wire.records.OriginCodec;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The operations that examine the node and its cluster, or remove members.
@NullMarked
final class ClusterOperations {

    private static final int DAY_MILLIS = 24 * 60 * 60 * 1000;

    /// @param force whether to evict the member even if this node cannot reach a majority of the members
    /// @param approval the signature of an admin in Base64; may be empty
    /// @param isPreview whether to return only the origin of the member
    record Eviction(String name, boolean force, String approval, boolean isPreview) {}

    static final ClientOperation<MembersRequest, Session.Overview> MEMBERS = new ClientOperation<>(
            "members",
            "members",
            Size.LARGE,
            Effect.READ,
            ClientRequest::hasMembers,
            ClientRequest::getMembers,
            (caller, _) -> caller.session().overview(),
            (reply, _, overview) -> reply.getMembersBuilder().addAllMembers(Wrapping.messages(overview.members())));

    static final ClientOperation<StatusRequest, Session.Overview> STATUS = new ClientOperation<>(
            "status",
            "status",
            Size.LARGE,
            Effect.READ,
            ClientRequest::hasStatus,
            ClientRequest::getStatus,
            (caller, _) -> caller.session().overview(),
            (reply, _, overview) -> reply.setStatus(Wrapping.message(overview.status())));

    static final ClientOperation<DiagnosisRequest, Session.Diagnosed> DIAGNOSIS = new ClientOperation<>(
            "diagnosis",
            "diagnosis",
            Size.LARGE,
            Effect.READ,
            ClientRequest::hasDiagnosis,
            ClientRequest::getDiagnosis,
            (caller, request) -> caller.session().diagnose(request.getName()),
            (reply, _, result) -> reply.setDiagnosis(Wrapping.message(result.diagnosis()).toBuilder()
                    .setKey(result.key().orElse(""))));

    static final ClientOperation<DoctorRequest, DoctorReport> DOCTOR = new ClientOperation<>(
            "doctor",
            "doctor",
            Size.LARGE,
            Effect.READ,
            ClientRequest::hasDoctor,
            ClientRequest::getDoctor,
            (caller, _) -> caller.session().doctor(),
            (reply, _, report) -> reply.setDoctor(Wrapping.message(report)));

    static final ClientOperation<RecordId, Receipts> RECEIPTS = new ClientOperation<>(
            "receipts",
            "receipts",
            Size.SMALL,
            Effect.READ,
            ClientRequest::hasReceipts,
            request -> record(request.getReceipts()),
            (caller, record) -> caller.session().receipts(record),
            (reply, _, receipts) -> reply.setReceipts(ProtobufMapper.toProtobuf(receipts)));

    static final ClientOperation<Duration, String> LEAVE = new ClientOperation<>(
            "leave",
            "left",
            Size.SMALL,
            Effect.WRITE,
            ClientRequest::hasLeave,
            request -> timeLimit(request.getLeave().getWithinMs()),
            (caller, within) -> caller.session().leave(within),
            (reply, _, name) -> reply.getLeaveBuilder().setName(name));

    static final ClientOperation<Eviction, Session.Evicted> EVICT = new ClientOperation<>(
            "evict",
            "evicted",
            Size.SMALL,
            Effect.WRITE,
            ClientRequest::hasEvict,
            request -> eviction(request.getEvict()),
            (caller, evict) -> caller.session().evict(evict.name(), evict.force(), evict.approval(), evict.isPreview()),
            (reply, evict, result) -> reply.getEvictBuilder()
                    .setName(evict.name())
                    .setOrigin(result.origin())
                    .setNeedsMajority(result.needsMajority()));

    static final List<ClientOperation<?, ?>> ALL = List.of(MEMBERS, STATUS, DIAGNOSIS, DOCTOR, RECEIPTS, LEAVE, EVICT);

    private ClusterOperations() {}

    private static RecordId record(ReceiptsRequest request) {
        long number = request.getNumber();
        if (number < 1 || number > Position.MAX_NUMBER) {
            throw new IllegalArgumentException(
                    "the number of a record must be 1 or more and below 2^62, not " + number);
        }
        try {
            return new RecordId(OriginCodec.decode(request.getOrigin()).toString(), number);
        } catch (MalformedException invalid) {
            throw new IllegalArgumentException("invalid record id: " + invalid.getMessage(), invalid);
        }
    }

    private static Duration timeLimit(int millis) {
        if (millis < 1 || millis > DAY_MILLIS) {
            throw new IllegalArgumentException(
                    "the time to wait must be 1 to " + DAY_MILLIS + " ms, not " + Integer.toUnsignedString(millis));
        }
        return Duration.ofMillis(millis);
    }

    private static Eviction eviction(EvictRequest request) {
        if (!Origin.isName(request.getName())) {
            throw new IllegalArgumentException("invalid member name: must be 1 to 64 of A-Z a-z 0-9 . _ -");
        }
        String approval =
                Base64.getEncoder().encodeToString(request.getApproval().toByteArray());
        return new Eviction(request.getName(), request.getForce(), approval, request.getPreview());
    }
}
