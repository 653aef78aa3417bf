package dev.rumor.http.api;

import dev.rumor.api.NodeApi;
import dev.rumor.api.Session;
import dev.rumor.http.ApiRequest;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Opens the session of a request.
@NullMarked
record Sessions(NodeApi node, Metrics metrics) {

    private static final Duration MAX_WAIT = Duration.ofSeconds(5);
    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    Session of(ApiRequest request) {
        return of(request, MAX_WAIT);
    }

    Session of(ApiRequest request, Duration maxWait) {
        Session session = node.open(request.client(), maxWait);
        return request.readerName().map(session::named).orElseGet(session::inspecting);
    }

    /// Whether the event loop of the node has responded recently.
    boolean isNodeAlive() {
        return metrics.loopSilence().compareTo(MAX_SILENCE) < 0;
    }
}
