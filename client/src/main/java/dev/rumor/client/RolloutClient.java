package dev.rumor.client;

import static dev.rumor.client.RolloutMessages.request;

import dev.rumor.client.text.KeyPattern;
import dev.rumor.client.text.ValueRefusal;
import dev.rumor.client.wire.Labels;
import dev.rumor.client.wire.RolloutVerb;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.RolloutReply;
import dev.rumor.proto.client.v2.RolloutRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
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

    RolloutReport start(RolloutPlan plan, List<String> services) {
        DeployPlan given = DeployPlan.of(Arguments.required(plan, "plan")).services(services);
        return report(request(RolloutVerb.START, given, List.of()));
    }

    DeployReport deploy(DeployPlan plan, List<String> uncheckedSyntax, boolean isDryRun) {
        RolloutRequest.Builder call =
                request(isDryRun ? RolloutVerb.DRY_RUN : RolloutVerb.DEPLOY, plan, uncheckedSyntax);
        try {
            return send(call, reply -> RolloutMessages.result(reply, isDryRun));
        } catch (RumorException e) {
            if (hasCheckedSkippedSyntax(e, uncheckedSyntax)) {
                throw RumorException.of(
                        ErrorCode.NEEDS_UPGRADE,
                        address + " runs a release of Rumor without --skip-syntax-check; upgrade it to 0.5");
            }
            throw e;
        }
    }

    /// Release 0.4 ignores the patterns. This can only cause a refusal, which lacks the advice of later releases.
    private static boolean hasCheckedSkippedSyntax(RumorException failure, List<String> uncheckedSyntax) {
        String message = String.valueOf(failure.getMessage());
        return ValueRefusal.parse(message)
                .filter(refusal -> refusal.isOfSyntax() && !message.endsWith(ValueRefusal.SYNTAX_ADVICE))
                .filter(refusal ->
                        uncheckedSyntax.stream().map(KeyPattern::parse).anyMatch(each -> each.matches(refusal.key())))
                .isPresent();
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

    RolloutDetails details(String id) {
        return details(request(RolloutVerb.STATUS, id), List.of());
    }

    List<RolloutDetails> list() {
        List<RolloutDetails> all = new ArrayList<>();
        for (String id : send(request(RolloutVerb.LIST, ""), RolloutReply::getIdsList)) {
            try {
                all.add(details(id));
            } catch (RumorException e) {
                // The cluster can remove an old rollout between the two requests.
                if (e.code() != ErrorCode.NOT_KNOWN) {
                    throw e;
                }
            }
        }
        return all;
    }

    RolloutStatus awaitStatus(String id, Consumer<? super RolloutStatus> progress) {
        Arguments.required(progress, "progress");
        AtomicReference<RolloutStatus> last = new AtomicReference<>();
        Consumer<RolloutDetails> ifChanged = report -> {
            if (!report.status().equals(last.getAndSet(report.status()))) {
                progress.accept(report.status());
            }
        };
        return await(id, ifChanged).status();
    }

    RolloutDetails await(String id, Consumer<? super RolloutDetails> progress) {
        Arguments.required(progress, "progress");
        RolloutDetails last = details(id);
        progress.accept(last);
        while (!last.status().state().hasEnded()) {
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw RumorException.failed("interrupted while waiting for the rollout " + id);
            }
            RolloutDetails next =
                    details(request(RolloutVerb.PROGRESS, id), last.status().changes());
            if (next.hasChangedSince(last)
                    || next.report().remaining().toSeconds()
                            != last.report().remaining().toSeconds()) {
                progress.accept(next);
            }
            last = next;
        }
        return last;
    }

    private RolloutReport report(RolloutRequest.Builder call) {
        return details(call, List.of()).report();
    }

    private RolloutDetails details(RolloutRequest.Builder call, List<KeyChange> knownChanges) {
        return send(call, reply -> RolloutMessages.details(reply.getStatus(), knownChanges));
    }

    private <T> T send(RolloutRequest.Builder call, Function<RolloutReply, T> decode) {
        RolloutVerb verb = Labels.parseInRollout(RolloutVerb.values(), call.getAction(), "action");
        boolean needsDeployments = verb.needsDeployments(call.getDeployment().getServicesCount() > 0);
        ClientRequest.Builder request = wrap(call.build(), needsDeployments);
        Duration extraTime = call.hasPlan() ? PLANNING : Duration.ZERO;
        String feature = needsDeployments ? "deployments, approvals, undo and --service" : "rollouts";
        ClientReply reply = VersionExchange.requiring(feature, address, () -> exchange.apply(request, extraTime));
        try {
            return decode.apply(reply.getRollout());
        } catch (IllegalArgumentException invalid) {
            throw RumorException.failed(address + " sent an invalid answer: " + invalid.getMessage());
        }
    }

    private static ClientRequest.Builder wrap(RolloutRequest request, boolean needsDeployments) {
        if (request.getSerializedSize() > RumorClient.MAX_PAYLOAD_BYTES) {
            throw RumorException.of(
                    ErrorCode.TOO_LARGE,
                    "the rollout exceeds the limit of a request, " + RumorClient.MAX_PAYLOAD_BYTES
                            + " bytes; with 'rumor import --sign', jobs apply a larger set at once");
        }
        ClientRequest.Builder message = ClientRequest.newBuilder();
        return needsDeployments ? message.setDeployment(request) : message.setRollout(request);
    }
}
