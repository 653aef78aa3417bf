package dev.rumor.client;

import dev.rumor.client.protocol.RolloutCall;
import dev.rumor.client.protocol.RolloutMapper;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.RolloutReply;
import dev.rumor.proto.client.v2.RolloutRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// The requests of a [RumorClient] about rollouts.
///
/// @param exchange sends a request and returns its reply
@NullMarked
record RolloutClient(Address address, Function<ClientRequest.Builder, ClientReply> exchange) {

    /// Short requests leave the connection free for other threads.
    private static final int POLL_MILLIS = 200;

    RolloutStatus start(RolloutPlan plan) {
        Optional<RolloutPlan> given = Optional.of(Arguments.required(plan, "plan"));
        return status(send(RolloutCall.Action.START, "", given, OptionalInt.empty()), List.of());
    }

    RolloutStatus resume(String id, int tolerated) {
        return status(send(RolloutCall.Action.RESUME, id, Optional.empty(), OptionalInt.of(tolerated)), List.of());
    }

    RolloutStatus call(RolloutCall.Action action, String id) {
        return status(send(action, id), List.of());
    }

    List<RolloutStatus> list() {
        List<RolloutStatus> all = new ArrayList<>();
        for (String id : send(RolloutCall.Action.LIST, "").getIdsList()) {
            try {
                all.add(call(RolloutCall.Action.STATUS, id));
            } catch (RumorException e) {
                // The cluster can remove an old rollout between the two requests.
                if (e.code() != ErrorCode.NOT_KNOWN) {
                    throw e;
                }
            }
        }
        return all;
    }

    RolloutStatus await(String id, Consumer<? super RolloutStatus> progress) {
        Arguments.required(progress, "progress");
        RolloutStatus last = call(RolloutCall.Action.STATUS, id);
        progress.accept(last);
        while (!last.state().hasEnded()) {
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw RumorException.failed("interrupted while waiting for the rollout " + id);
            }
            RolloutStatus next = status(send(RolloutCall.Action.PROGRESS, id), last.changes());
            if (!next.equals(last)) {
                progress.accept(next);
            }
            last = next;
        }
        return last;
    }

    private RolloutReply send(RolloutCall.Action action, String id) {
        return send(action, id, Optional.empty(), OptionalInt.empty());
    }

    private RolloutReply send(RolloutCall.Action action, String id, Optional<RolloutPlan> plan, OptionalInt tolerated) {
        RolloutRequest request =
                RolloutMapper.toProtobuf(new RolloutCall(action, Arguments.required(id, "id"), plan, tolerated));
        if (request.getSerializedSize() > RumorClient.MAX_PAYLOAD_BYTES) {
            throw RumorException.of(
                    ErrorCode.TOO_LARGE,
                    "the rollout exceeds the limit of a request, " + RumorClient.MAX_PAYLOAD_BYTES + " bytes");
        }
        ClientRequest.Builder message = ClientRequest.newBuilder().setRollout(request);
        return VersionExchange.requiring("rollouts", address, () -> exchange.apply(message))
                .getRollout();
    }

    private RolloutStatus status(RolloutReply reply, List<KeyChange> knownChanges) {
        try {
            return RolloutMapper.fromProtobuf(reply.getStatus(), knownChanges);
        } catch (IllegalArgumentException invalid) {
            throw RumorException.failed(address + " sent an invalid answer: " + invalid.getMessage());
        }
    }
}
