package dev.rumor.http.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.json.JsonStreams;
import dev.rumor.client.text.Utf8;
import dev.rumor.http.HttpError;
import java.io.ByteArrayInputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;

/// Reads a request whose body is JSON. Each method throws an [HttpError] if the body is invalid.
@NullMarked
final class JsonBody {

    private static final JsonFactory JSON = JsonStreams.builder().build();

    private JsonBody() {}

    /// @param remedy follows the error for invalid UTF-8
    static <T> T parse(byte[] body, String remedy, Function<JsonParser, T> reader) {
        int start = Utf8.markLength(body);
        // Jackson's own decoder accepts some invalid UTF-8, which would change a payload.
        Reader text = new InputStreamReader(new ByteArrayInputStream(body, start, body.length), UTF_8.newDecoder());
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
            return reader.apply(json);
        } catch (JacksonException invalid) {
            if (invalid.getCause() instanceof CharacterCodingException) {
                throw HttpError.invalid("the body is not valid UTF-8" + remedy);
            }
            TokenStreamLocation at = invalid.getLocation();
            throw HttpError.invalid("the body is not valid JSON"
                    + (at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr()));
        }
    }

    /// An array of keys, none of which is empty.
    static List<String> keys(byte[] body, int max) {
        return parse(body, "", json -> {
            List<String> keys = new ArrayList<>();
            boolean isArray = json.nextToken() == JsonToken.START_ARRAY;
            while (isArray && json.nextToken() == JsonToken.VALUE_STRING && json.getStringLength() > 0) {
                if (keys.size() == max) {
                    throw new HttpError(ErrorCode.TOO_LARGE, "the body has too many keys: the limit is " + max);
                }
                keys.add(json.getString());
            }
            if (keys.isEmpty() || json.currentToken() != JsonToken.END_ARRAY || json.nextToken() != null) {
                throw HttpError.invalid("the body must be one JSON array of 1 to " + max
                        + " strings that are not empty, as in [\"a\"]");
            }
            return keys;
        });
    }
}
