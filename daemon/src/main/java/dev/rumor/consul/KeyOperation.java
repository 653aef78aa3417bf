package dev.rumor.consul;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.rumor.client.ErrorCode;
import dev.rumor.http.HttpError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// One step of a transaction.
record KeyOperation(String verb, String key, byte[] value, long flags, long index) {

    private static final int MAX_OPERATIONS = 64;
    private static final int MAX_VERB_LENGTH = 32;
    private static final Set<String> CONDITIONS = Set.of("cas", "delete-cas", "check-index", "check-not-exists");
    private static final Set<String> WRITES = Set.of("set", "cas", "delete", "delete-cas", "delete-tree");
    private static final Set<String> LOCKS = Set.of("lock", "unlock", "check-session");

    boolean isConditional() {
        return CONDITIONS.contains(verb);
    }

    boolean isWrite() {
        return WRITES.contains(verb);
    }

    /// Parses the body of `/v1/txn`.
    static List<KeyOperation> parse(byte[] body) {
        List<KeyOperation> operations = new ArrayList<>();
        try (JsonParser json = JsonBytes.JSON.createParser(body)) {
            expect(json.nextToken() == JsonToken.START_ARRAY);
            while (json.nextToken() == JsonToken.START_OBJECT) {
                if (operations.size() == MAX_OPERATIONS) {
                    throw new HttpError(
                            ErrorCode.TOO_LARGE,
                            "the transaction has too many operations: the limit is " + MAX_OPERATIONS);
                }
                operations.add(read(json));
            }
            expect(json.hasToken(JsonToken.END_ARRAY) && json.nextToken() == null);
        } catch (IOException malformed) {
            throw HttpError.invalid("invalid transaction: the JSON is malformed in operation " + operations.size());
        }
        return operations;
    }

    private static KeyOperation read(JsonParser json) throws IOException {
        List<FlatFields> found = new ArrayList<>();
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String kind = json.currentName();
            if (json.nextToken() == JsonToken.VALUE_NULL) {
                continue;
            } else if (kind.matches("(?i)node|service|check")) {
                throw Unsupported.error("a transaction can contain only KV operations; use /v1/agent for services");
            }
            expect(kind.equalsIgnoreCase("kv") && found.isEmpty());
            found.add(new FlatFields(json));
        }
        expect(!found.isEmpty());
        FlatFields fields = found.getFirst();
        String verb = fields.text("Verb");
        expect(verb.length() <= MAX_VERB_LENGTH);
        if (LOCKS.contains(verb)) {
            throw Unsupported.error(Unsupported.LOCKS);
        }
        return new KeyOperation(
                verb, fields.text("Key"), fields.bytes("Value"), fields.unsigned("Flags"), fields.unsigned("Index"));
    }

    private static void expect(boolean condition) {
        if (!condition) {
            throw HttpError.invalid(
                    "invalid transaction: send an array such as [{\"KV\": {\"Verb\": \"get\", \"Key\": \"a\"}}]");
        }
    }
}
