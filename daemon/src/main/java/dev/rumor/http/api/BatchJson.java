package dev.rumor.http.api;

import static dev.rumor.client.RumorClient.MAX_RECORDS;
import static dev.rumor.client.RumorClient.MAX_TOPIC_BYTES;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.NewRecord;
import dev.rumor.client.ErrorCode;
import dev.rumor.http.HttpError;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetEncoder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/// Reads the body of `POST /v1/broadcasts`.
@NullMarked
final class BatchJson {

    private static final List<String> FIELDS = List.of("topic", "payload", "payload_base64");
    private static final int MAX_QUOTED_LENGTH = 40;

    private final JsonParser json;
    private final CharsetEncoder encoder = UTF_8.newEncoder();
    private final List<NewRecord> records = new ArrayList<>();

    private BatchJson(JsonParser json) {
        this.json = json;
    }

    /// @throws HttpError if the body is invalid, or has too many records
    static List<NewRecord> parse(byte[] body) {
        return JsonBody.parse(body, "; send binary data in 'payload_base64'", json -> new BatchJson(json).readAll());
    }

    private List<NewRecord> readAll() {
        if (json.nextToken() != JsonToken.START_ARRAY) {
            throw HttpError.invalid("the body must be a JSON array, as in [{\"topic\":\"news\",\"payload\":\"hi\"}]");
        }
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (records.size() == MAX_RECORDS) {
                throw new HttpError(ErrorCode.TOO_LARGE, "the batch has too many records: the limit is " + MAX_RECORDS);
            }
            records.add(readRecord());
        }
        if (json.nextToken() != null) {
            throw HttpError.invalid("unexpected JSON after the array; put all records into one array");
        } else if (records.isEmpty()) {
            throw HttpError.invalid("a batch must have 1 to " + MAX_RECORDS + " records, not 0");
        }
        return records;
    }

    private NewRecord readRecord() {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw invalid("it must be a JSON object");
        }
        String topic = "";
        byte[] payload = null;
        boolean[] isSeen = new boolean[FIELDS.size()];
        for (String name = json.nextName(); name != null; name = json.nextName()) {
            checkName(name, isSeen);
            JsonToken value = json.nextToken();
            if (value == JsonToken.VALUE_NULL) {
                continue; // many programs write null for a field that they do not use
            } else if (value != JsonToken.VALUE_STRING) {
                throw invalid("'" + name + "' must be a string");
            } else if (name.equals("topic")) {
                topic = readTopic();
            } else if (payload != null) {
                throw invalid("'payload' and 'payload_base64' cannot be combined");
            } else {
                payload = name.equals("payload") ? readText(name) : readBase64();
            }
        }
        if (payload == null) {
            throw invalid("it needs 'payload' or 'payload_base64'");
        }
        return new NewRecord(topic, payload);
    }

    private void checkName(String name, boolean[] isSeen) {
        int field = FIELDS.indexOf(name);
        if (field < 0) {
            String shown = name.substring(0, Math.min(name.length(), MAX_QUOTED_LENGTH));
            throw invalid("unknown field '" + shown + "'; the fields are " + String.join(", ", FIELDS));
        } else if (isSeen[field]) {
            throw invalid("the field '" + name + "' occurs twice");
        }
        isSeen[field] = true;
    }

    private String readTopic() {
        int bytes = readText("topic").length;
        if (bytes > MAX_TOPIC_BYTES) {
            throw invalid("the topic has " + bytes + " bytes, and the limit is " + MAX_TOPIC_BYTES);
        }
        return json.getString();
    }

    private byte[] readText(String name) {
        try {
            ByteBuffer bytes = encoder.encode(
                    CharBuffer.wrap(json.getStringCharacters(), json.getStringOffset(), json.getStringLength()));
            return Arrays.copyOf(bytes.array(), bytes.limit());
        } catch (CharacterCodingException unpaired) {
            throw invalid("'" + name + "' contains half of a surrogate pair, which is not valid Unicode");
        }
    }

    private byte[] readBase64() {
        try {
            return Base64.getDecoder().decode(json.getString());
        } catch (IllegalArgumentException invalid) {
            throw invalid("'payload_base64' is not valid Base64: use groups of four of A-Z, a-z, 0-9, + and /");
        }
    }

    private HttpError invalid(String problem) {
        return HttpError.invalid(NewRecord.at(records.size()) + problem);
    }
}
