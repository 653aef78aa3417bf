package dev.rumor.http.api;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.security.Rights;
import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Worker;

/// Reports the metrics to Prometheus.
final class MetricsEndpoint {

    private final Metrics metrics;

    MetricsEndpoint(Metrics metrics) {
        this.metrics = metrics;
    }

    /// The metrics belong to the daemon and not to the node, so no session checks this right.
    ApiResponse scrapeIfAllowed(ApiRequest request) {
        request.client().rights().denial(Rights.Action.METRICS, "").ifPresent(denial -> {
            throw new HttpError(ErrorCode.DENIED, denial);
        });
        return scrape(request);
    }

    ApiResponse scrape(ApiRequest request) {
        return Worker.SCRAPES.respond(() -> ApiResponse.ok(Metrics.CONTENT_TYPE, metrics.scrape()));
    }
}
