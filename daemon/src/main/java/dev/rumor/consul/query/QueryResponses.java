package dev.rumor.consul.query;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.rumor.consul.index.IssuedIndexes;
import dev.rumor.http.ApiResponse;
import java.lang.ref.WeakReference;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.regex.Pattern;

/// Puts the indexes for one client into a shared result.
final class QueryResponses {

    private record Raised(IssuedIndexes.Answer indexes, WeakReference<byte[]> body) {}

    /// No text of a user matches: JSON escapes its quotes, and the maps with names from users contain no numbers.
    private static final Pattern MODIFY_INDEX = Pattern.compile("\"ModifyIndex\":(\\d+)");

    /// By the original body. After an upgrade, all watchers of a result need the same raised one.
    private final Map<byte[], Raised> latest = Collections.synchronizedMap(new WeakHashMap<>());

    ApiResponse of(QueryResult result, IssuedIndexes.Answer indexes) {
        Map<String, String> headers = QueryResult.headers(indexes.index());
        if (indexes.rowsUpTo() == 0 || !result.type().equals(ApiResponse.JSON)) {
            return new ApiResponse.Full(result.status(), result.type(), headers, result.body());
        }
        return ApiResponse.encoding(
                result.body().length,
                () -> new ApiResponse.Full(result.status(), result.type(), headers, raise(result.body(), indexes)));
    }

    private byte[] raise(byte[] original, IssuedIndexes.Answer indexes) {
        Raised last = latest.get(original);
        byte[] body =
                last != null && last.indexes().equals(indexes) ? last.body().get() : null;
        if (body == null) {
            body = MODIFY_INDEX
                    .matcher(new String(original, ISO_8859_1))
                    .replaceAll(field -> "\"ModifyIndex\":" + indexes.ofRow(Long.parseLong(field.group(1))))
                    .getBytes(ISO_8859_1);
            latest.put(original, new Raised(indexes, new WeakReference<>(body)));
        }
        return body;
    }
}
