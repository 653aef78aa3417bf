package dev.rumor.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.http.ApiResponse;
import java.time.Instant;
import java.util.Map;

/// The encoded result of a read. Many clients can share it.
///
/// @param index see [ConsulIndex]
/// @param isIndexExact whether clients compute the index from the body, so that it must not be raised
record QueryResult(int status, String type, byte[] body, long index, boolean isIndexExact) {

    static QueryResult json(byte[] body, long index) {
        return new QueryResult(200, ApiResponse.JSON, body, index, false);
    }

    /// For a body that is equal on all nodes.
    static QueryResult json(String json, Instant written) {
        byte[] body = json.getBytes(UTF_8);
        return json(body, ConsulIndex.of(written, ConsulIndex.hash(0, body)));
    }

    static QueryResult notFound(long index) {
        return new QueryResult(404, ConsulDialect.TEXT, new byte[0], index, false);
    }

    /// The last contact is always 0, because consul-template repeats a request if it is high.
    ///
    /// @param known the index of the request, or 0
    ApiResponse toResponse(long known) {
        Map<String, String> headers = Map.of(
                "X-Consul-Index", Long.toString(isIndexExact ? index : ConsulIndex.after(known, index)),
                "X-Consul-Knownleader", "true",
                "X-Consul-Lastcontact", "0");
        return new ApiResponse.Full(status, type, headers, body);
    }
}
