package dev.rumor.http.api;

import dev.rumor.client.RumorException;
import dev.rumor.client.text.JsonObject;
import dev.rumor.http.ApiResponse;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The response to a request that waits. A failed wait has status 424, because programs take each 2xx for a success,
/// and proxies and libraries repeat a write after 408 or 5xx.
@NullMarked
final class WaitResponse {

    private WaitResponse() {}

    /// @param check throws a [RumorException] if the wait has failed
    static ApiResponse of(int successStatus, Map<String, String> headers, JsonObject result, Runnable check) {
        try {
            check.run();
            return ApiResponse.of(successStatus, ApiResponse.JSON, headers, result + "\n");
        } catch (RumorException failure) {
            return failed(headers, result, String.valueOf(failure.getMessage()));
        }
    }

    static ApiResponse of(JsonObject result, Runnable check) {
        return of(200, Map.of(), result, check);
    }

    /// The result gains `code` and `detail`, which clients expect of each failure.
    static ApiResponse failed(Map<String, String> headers, JsonObject result, String detail) {
        return ApiResponse.of(
                424,
                ApiResponse.JSON,
                headers,
                result.put("code", "not_reached").put("detail", detail) + "\n");
    }
}
