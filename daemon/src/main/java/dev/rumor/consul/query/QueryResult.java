package dev.rumor.consul.query;

import dev.rumor.consul.index.ContentVersion;
import dev.rumor.http.ApiResponse;
import java.util.Map;

/// The encoded result of a read. Many clients can share it.
public record QueryResult(int status, String type, byte[] body, ContentVersion version) {

    public static QueryResult json(byte[] body, ContentVersion version) {
        return new QueryResult(200, ApiResponse.JSON, body, version);
    }

    public static QueryResult notFound(ContentVersion version) {
        return new QueryResult(404, ConsulDialect.TEXT, new byte[0], version);
    }

    /// The last contact is always 0, because consul-template repeats a request if it is high.
    static Map<String, String> headers(long index) {
        return Map.of(
                "X-Consul-Index", Long.toString(index),
                "X-Consul-Knownleader", "true",
                "X-Consul-Lastcontact", "0");
    }
}
