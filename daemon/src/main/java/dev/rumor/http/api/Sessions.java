package dev.rumor.http.api;

import dev.rumor.api.NodeApi;
import dev.rumor.api.Session;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.HttpError;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Opens the session of a request.
@NullMarked
record Sessions(NodeApi node, Metrics metrics) {

    private static final Duration MAX_WAIT = Duration.ofSeconds(5);
    private static final Duration MAX_SILENCE = Duration.ofSeconds(30);

    /// With this header, a read does not make the client a user of the keys.
    private static final AsciiString INSPECT = AsciiString.cached("rumor-inspect");

    Session of(ApiRequest request) {
        return of(request, MAX_WAIT);
    }

    Session of(ApiRequest request, Duration maxWait) {
        Session session = node.open(request.client(), maxWait);
        return switch (request.headers().get(INSPECT, "false")) {
            case "true" -> session.inspecting();
            case "false" -> session.named(request.headers().get(HttpHeaderNames.USER_AGENT, ""));
            default -> throw HttpError.invalid("the header 'Rumor-Inspect' must be true or false");
        };
    }

    /// Whether the event loop of the node has responded recently.
    boolean isNodeAlive() {
        return metrics.loopSilence().compareTo(MAX_SILENCE) < 0;
    }
}
