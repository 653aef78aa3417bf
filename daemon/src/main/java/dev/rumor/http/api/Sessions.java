package dev.rumor.http.api;

import dev.rumor.api.NodeApi;
import dev.rumor.api.Session;
import dev.rumor.http.ApiRequest;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Opens the session of a request.
@NullMarked
record Sessions(NodeApi node) {

    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    Session of(ApiRequest request) {
        return node.open(request.client(), MAX_WAIT);
    }
}
