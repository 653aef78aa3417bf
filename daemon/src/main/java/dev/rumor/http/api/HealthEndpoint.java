package dev.rumor.http.api;

import dev.rumor.api.Authenticator;
import dev.rumor.api.Session;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.Handshake;
import dev.rumor.client.text.Quantity;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.time.Duration;

/// Health checks for load balancers and orchestrators.
final class HealthEndpoint {

    private static final Duration MAX_SILENCE = Duration.ofSeconds(10);

    /// Orchestrators wait only a short time for a probe.
    private static final Duration MAX_WAIT = Duration.ofSeconds(1);

    private final Sessions sessions;
    private final Metrics metrics;
    private final boolean isJoining;

    /// @param isJoining whether the node must catch up with another node before it is ready
    HealthEndpoint(Sessions sessions, Metrics metrics, boolean isJoining) {
        this.sessions = sessions;
        this.metrics = metrics;
        this.isJoining = isJoining;
    }

    ApiResponse live(ApiRequest request) {
        checkLive();
        return ApiResponse.text("live");
    }

    private void checkLive() {
        Duration silence = metrics.loopSilence();
        if (silence.compareTo(MAX_SILENCE) >= 0) {
            throw new HttpError(ErrorCode.NOT_READY, "the node has not responded for " + Quantity.format(silence));
        }
    }

    /// A node that joins a cluster is ready when it has caught up. Until then, clients would miss records. A node
    /// that has been synchronised is also ready without its cluster.
    ApiResponse ready(ApiRequest request) {
        checkLive();
        Session session = sessions.of(request, MAX_WAIT);
        return ApiResponse.after(session.overview(), node -> readiness(node, session));
    }

    private ApiResponse readiness(Session.Overview node, Session session) {
        if (node.status().origin().isEmpty()) {
            throw new HttpError(ErrorCode.NOT_READY, "the node is starting");
        }
        String problem = node.status().health().keys().problem();
        if (!problem.isEmpty()) {
            throw new HttpError(ErrorCode.NOT_READY, problem);
        }
        boolean isAlone = sessions.node().outOfContact().isPresent();
        if (!session.isReady() && isJoining && node.members().size() == 1) {
            throw new HttpError(ErrorCode.NOT_READY, "the node has not reached any of its --seeds yet");
        }
        if (!session.isReady()) {
            throw new HttpError(ErrorCode.NOT_READY, "the node does not have the keys of its cluster yet");
        }
        if (!isAlone
                && sessions.node()
                        .authenticator()
                        .filter(Authenticator::awaitsGrants)
                        .isPresent()) {
            throw new HttpError(ErrorCode.NOT_READY, Handshake.NOT_READY);
        }
        // A node with a disk fault cannot store what it has missed, and all disks of a fleet can fill up at once.
        boolean hasDiskFault = node.status().faults().stream()
                .anyMatch(each -> each.member().equals(node.status().name())
                        && !each.disk().isEmpty());
        if (isJoining && !isAlone && !hasDiskFault && !node.isCaughtUp()) {
            throw new HttpError(ErrorCode.NOT_READY, "the node is still receiving records from the cluster");
        }
        return ApiResponse.text("ready");
    }
}
