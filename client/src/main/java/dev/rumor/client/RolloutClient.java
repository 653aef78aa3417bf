package dev.rumor.client;

import static dev.rumor.client.RolloutMessages.request;

import dev.rumor.client.internal.Wrapping;
import dev.rumor.client.wire.RolloutVerb;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.RolloutInfo;
import dev.rumor.proto.client.v2.RolloutReply;
import dev.rumor.proto.client.v2.RolloutRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// The requests of a [RumorClient] about rollouts.
///
/// @param exchange sends a request that can take some extra time, and returns its reply
@NullMarked
record RolloutClient(Address address, BiFunction<ClientRequest.Builder, Duration, ClientReply> exchange) {

    /// Short requests leave the connection free for other threads.
    private static final int POLL_MILLIS = 200;

    /// Before a start, the daemon waits for other deployments, validates the values and asks the members.
    private static final Duration PLANNING = Duration.ofSeconds(30);

    RolloutReport start(RolloutPlan plan) {
        return report(request(RolloutVerb.START, DeployPlan.of(Arguments.required(plan, "plan"))));
    }

    DeployResult deploy(DeployPlan plan, boolean isDryRun) {
        return send(request(isDryRun ? RolloutVerb.DRY_RUN : RolloutVerb.DEPLOY, plan), DeployResult::new);
    }

    RolloutReport resume(String id, int tolerated) {
        return report(request(RolloutVerb.RESUME, id).setTolerated(tolerated));
    }

    RolloutReport undo(String id, String message) {
        Arguments.required(message, "message");
        return report(request(RolloutVerb.UNDO, id).setMessage(message));
    }

    RolloutReport call(RolloutVerb action, String id) {
        return report(request(action, id));
    }

    List<RolloutReport> list() {
        List<RolloutReport> all = new ArrayList<>();
        for (String id : send(request(RolloutVerb.LIST, ""), RolloutReply::getIdsList)) {
            try {
                all.add(call(RolloutVerb.STATUS, id));
            } catch (RumorException e) {
                // The cluster can remove an old rollout between the two requests.
                if (e.code() != ErrorCode.NOT_KNOWN) {
                    throw e;
                }
            }
        }
        return all;
    }

    RolloutReport await(String id, Consumer<? super RolloutReport> progress) {
        Arguments.required(progress, "progress");
        RolloutReport last = call(RolloutVerb.STATUS, id);
        progress.accept(last);
        while (!last.state().hasEnded()) {
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw RumorException.failed("interrupted while waiting for the rollout " + id);
            }
            RolloutReport next = progress(last);
            if (next.hasChangedSince(last)
                    || next.remaining().toSeconds() != last.remaining().toSeconds()) {
                progress.accept(next);
            }
            last = next;
        }
        return last;
    }

    /// The daemon does not repeat the values.
    private RolloutReport progress(RolloutReport last) {
        return send(request(RolloutVerb.PROGRESS, last.id()), reply -> {
            RolloutInfo.Builder info = reply.getStatus().toBuilder();
            info.getPlanBuilder()
                    .clearChanges()
                    .addAllChanges(Wrapping.message(last).getPlan().getChangesList());
            return new RolloutReport(info.build());
        });
    }

    private RolloutReport report(RolloutRequest.Builder call) {
        return send(call, reply -> new RolloutReport(reply.getStatus()));
    }

    private <T> T send(RolloutRequest.Builder call, Function<RolloutReply, T> decode) {
        ClientReply reply = exchange.apply(wrap(call.build()), call.hasPlan() ? PLANNING : Duration.ZERO);
        try {
            return decode.apply(reply.getRollout());
        } catch (IllegalArgumentException invalid) {
            throw RumorException.failed(address + " sent an invalid answer: " + invalid.getMessage());
        }
    }

    private static ClientRequest.Builder wrap(RolloutRequest request) {
        if (request.getSerializedSize() > RumorClient.MAX_PAYLOAD_BYTES) {
            throw RumorException.of(
                    ErrorCode.TOO_LARGE,
                    "the rollout exceeds the limit of a request, " + RumorClient.MAX_PAYLOAD_BYTES
                            + " bytes; with 'rumor import --sign', jobs apply a larger set at once");
        }
        return ClientRequest.newBuilder().setRollout(request);
    }
}
