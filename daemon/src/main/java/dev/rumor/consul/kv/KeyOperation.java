package dev.rumor.consul.kv;

import dev.rumor.client.ErrorCode;
import dev.rumor.consul.query.Unsupported;
import dev.rumor.consul.syntax.JsonFields;
import dev.rumor.http.HttpError;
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
        try {
            List<JsonFields> operations = JsonFields.parseArray(body);
            if (operations.size() > MAX_OPERATIONS) {
                throw new HttpError(
                        ErrorCode.TOO_LARGE, "the transaction has too many operations: the limit is " + MAX_OPERATIONS);
            }
            return operations.stream().map(KeyOperation::read).toList();
        } catch (IllegalArgumentException invalid) {
            throw HttpError.invalid("invalid transaction: " + invalid.getMessage());
        }
    }

    private static KeyOperation read(JsonFields object) {
        if (object.has("Node") || object.has("Service") || object.has("Check")) {
            throw Unsupported.error("a transaction can contain only KV operations; use /v1/agent for services");
        }
        JsonFields fields = object.object("KV");
        String verb = fields.text("Verb");
        if (!object.has("KV") || verb.length() > MAX_VERB_LENGTH) {
            throw new IllegalArgumentException("each operation needs the object 'KV' with a 'Verb' such as get");
        } else if (LOCKS.contains(verb)) {
            throw Unsupported.error(Unsupported.LOCKS);
        }
        KeyOperation operation = new KeyOperation(
                verb, fields.text("Key"), fields.bytes("Value"), fields.unsigned("Flags"), fields.unsigned("Index"));
        // Otherwise delete-tree with a misspelt 'Key' would delete all keys.
        fields.refuseOthers("use Verb, Key, Value, Flags and Index", "Session", "CreateIndex", "ModifyIndex");
        return operation;
    }
}
