package dev.rumor.consul.kv;

import dev.rumor.api.KeyView;
import dev.rumor.api.Session;
import dev.rumor.api.WriteNote;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.consul.index.ContentHash;
import dev.rumor.consul.index.ContentVersion;
import dev.rumor.consul.index.Indexes;
import dev.rumor.consul.syntax.JsonBytes;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.core.JsonGenerator;

/// Evaluates operations on the keys of one moment. Each operation sees the effects of the earlier ones. The texts
/// of the errors are those of Consul.
final class Transaction {

    /// The number of keys that one record changes at most.
    static final int MAX_CHANGES = 4096;

    private record Result(KeyPair pair, ContentVersion version) {}

    private final NumberedKeys keys;
    private final Indexes indexes;
    private final Rights rights;
    private final KeyView view;
    private final Instant now = Instant.now();
    private final boolean isReadOnly;

    /// An empty value is a deletion.
    private final Map<String, Optional<KeyPair>> writes = new TreeMap<>();

    private final Set<String> checkedKeys = new HashSet<>();
    private final List<Result> results = new ArrayList<>();
    private final Map<String, ContentVersion> written = new HashMap<>();
    private final Map<Integer, String> errors = new TreeMap<>();
    private int position;

    Transaction(NumberedKeys keys, Indexes indexes, Rights rights, List<KeyOperation> operations) {
        this.keys = keys;
        this.indexes = indexes;
        this.rights = rights;
        this.view = keys.view();
        this.isReadOnly = operations.stream().noneMatch(KeyOperation::isWrite);
        for (KeyOperation operation : operations) {
            // The node checks only the changes, and a failed transaction has none.
            Optional<String> denial = rights.denial(Rights.Action.SET, operation.key());
            if (operation.isWrite() && denial.isPresent()) {
                throw new HttpError(ErrorCode.DENIED, denial.get());
            } else if (operation.key().isEmpty() && !operation.verb().endsWith("-tree")) {
                errors.put(position, "Must provide key");
            } else {
                apply(operation);
            }
            position++;
        }
    }

    private void apply(KeyOperation operation) {
        String key = operation.key();
        if (operation.isConditional()) {
            checkedKeys.add(key);
        }
        switch (operation.verb()) {
            case "set" -> set(operation);
            case "delete" -> delete(key);
            case "delete-tree" -> deleteTree(key);
            case "get" -> read(key).ifPresentOrElse(this::addResult, () -> fail("key %s doesn't exist", key));
            case "get-or-empty" -> read(key).ifPresentOrElse(this::addResult, () -> addMissing(key));
            case "get-tree" -> getTree(key);
            case "check-not-exists" -> find(key).ifPresent(pair -> fail("key %s exists", key));
            case "check-index" -> checkIndex(key, operation.index());
            case "cas" -> {
                if (hasIndex(operation).orElse(operation.index() == 0)) {
                    set(operation);
                } else {
                    fail("failed to set key %s, index is stale", key);
                }
            }
            case "delete-cas" -> {
                Optional<Boolean> matches = hasIndex(operation);
                if (matches.orElse(false)) {
                    delete(key);
                } else if (matches.isPresent()) {
                    fail("failed to delete key %s, index is stale", key);
                }
            }
            default -> fail("unknown KV verb %s", operation.verb());
        }
    }

    private Optional<KeyPair> find(String key) {
        return writes.getOrDefault(key, view.get(key).map(KeyPair::of));
    }

    /// Unlike a condition, this makes the client a user of the key.
    private Optional<KeyPair> read(String key) {
        if (writes.containsKey(key)) {
            return find(key);
        }
        Optional<KeyPair> found = view.read(key).map(KeyPair::of);
        if (found.isEmpty()) {
            keys.versionOfMissing(key); // so that it gets new indexes if it returns with its old value
        }
        return found;
    }

    /// Empty if the key does not exist.
    private Optional<Boolean> hasIndex(KeyOperation operation) {
        return find(operation.key()).map(pair -> hasIndex(pair, operation.index()));
    }

    private boolean hasIndex(KeyPair pair, long index) {
        return indexes.issued().isCurrent(indexes.kindOf(index), KeyQuery.idOf(pair.key()), index, versionOf(pair));
    }

    private ContentVersion versionOf(KeyPair pair) {
        ContentVersion own = written.get(pair.key());
        return own == null ? keys.versionOf(pair) : own;
    }

    private void addResult(KeyPair pair) {
        results.add(new Result(pair, versionOf(pair)));
    }

    /// With the index 0, `cas` creates the key.
    private void addMissing(String key) {
        results.add(new Result(KeyPair.of(key, new byte[0], 0, Instant.EPOCH), ContentVersion.NONE));
    }

    private void fail(String format, String subject) {
        errors.put(position, format.formatted('"' + subject + '"'));
    }

    private void set(KeyOperation operation) {
        KeyPair pair = KeyPair.of(operation.key(), operation.value(), operation.flags(), now);
        change(pair.key(), Optional.of(pair));
        written.put(pair.key(), keys.numbering().write(pair.key(), pair.hash(), now));
        addResult(pair.withoutValue());
    }

    private void delete(String key) {
        change(key, Optional.empty());
    }

    private void change(String key, Optional<KeyPair> value) {
        writes.put(key, value);
        if (writes.size() > MAX_CHANGES) {
            throw new HttpError(
                    ErrorCode.TOO_LARGE,
                    "a transaction can change at most " + MAX_CHANGES + " keys; use DELETE /v1/kv/PREFIX?recurse");
        }
    }

    private void deleteTree(String prefix) {
        writes.replaceAll((key, value) -> key.startsWith(prefix) ? Optional.empty() : value);
        view.keysToDelete(prefix).forEachRemaining(this::delete);
    }

    private void getTree(String prefix) {
        int start = results.size();
        view.readAll(prefix).forEachRemaining(stored -> {
            if (!writes.containsKey(stored.key())) {
                addResult(KeyPair.of(stored));
                JsonBytes.checkSize((long) results.size() * KeyQuery.PAIR_BYTES);
            }
        });
        // The numbering looks for deleted keys only if a key or the number of keys has changed.
        keys.numbering().result(ContentHash.add(KeyQuery.idOf(prefix), rights.rules()), results.size() - start, now);
        keys.noteDeletions(prefix, rights);
        writes.forEach(
                (key, value) -> value.filter(any -> key.startsWith(prefix)).ifPresent(this::addResult));
        results.subList(start, results.size())
                .sort(Comparator.comparing(each -> each.pair().key()));
    }

    private void checkIndex(String key, long index) {
        Optional<KeyPair> pair = find(key);
        if (pair.isEmpty()) {
            fail("failed to check index, key %s doesn't exist", key);
        } else if (hasIndex(pair.get(), index)) {
            addResult(pair.get().withoutValue());
        } else {
            String difference = versionOf(pair.get()).modified() + " != " + Long.toUnsignedString(index);
            fail("failed index check for key %s, current modify index " + difference, key);
        }
    }

    boolean isSuccessful() {
        return errors.isEmpty();
    }

    /// Stores all changes in one record, unless an operation has failed. Fails with [ErrorCode#CONDITION_FAILED] if
    /// another client has written a key that this transaction both checks and changes.
    void commit(Session session, WriteNote note) {
        if (!isSuccessful() || writes.isEmpty()) {
            return;
        }
        List<KeyChange> changes = new ArrayList<>();
        writes.forEach((key, value) -> {
            KeyChange change = value.map(
                            pair -> KeyChange.set(key, pair.value()).flags(pair.flags()))
                    .orElse(KeyChange.delete(key));
            changes.add(checkedKeys.contains(key) ? ifUnchanged(change) : change);
        });
        session.write(changes, note, Wait.local()).join();
        written.keySet()
                .removeIf(key -> writes.getOrDefault(key, Optional.empty()).isEmpty());
        written.forEach((key, version) -> {
            keys.numbering().stored(key, version);
            indexes.issued().add(KeyQuery.idOf(key), version);
        });
    }

    private KeyChange ifUnchanged(KeyChange change) {
        return view.get(change.key()).map(stored -> change.ifMatch(stored.id())).orElseGet(change::ifAbsent);
    }

    ApiResponse toResponse() {
        byte[] body = JsonBytes.of(json -> {
            json.writeStartObject();
            if (isSuccessful()) {
                writeResults(json);
            } else {
                writeErrors(json);
            }
            if (isReadOnly) {
                json.writeNumberProperty("Index", 0);
                json.writeNumberProperty("LastContact", 0);
                json.writeBooleanProperty("KnownLeader", true);
                json.writeStringProperty("ConsistencyLevel", "");
            }
            json.writeEndObject();
        });
        Map<String, String> headers = Map.of("X-Consul-Knownleader", "true", "X-Consul-Lastcontact", "0");
        return new ApiResponse.Full(isSuccessful() ? 200 : 409, ApiResponse.JSON, headers, body);
    }

    private void writeResults(JsonGenerator json) {
        json.writeArrayPropertyStart("Results");
        for (Result result : results) {
            json.writeStartObject();
            json.writeName("KV");
            result.pair().write(json, result.version());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeNullProperty("Errors");
    }

    private void writeErrors(JsonGenerator json) {
        json.writeNullProperty("Results");
        json.writeArrayPropertyStart("Errors");
        for (Map.Entry<Integer, String> error : errors.entrySet()) {
            json.writeStartObject();
            json.writeNumberProperty("OpIndex", error.getKey());
            json.writeStringProperty("What", error.getValue());
            json.writeEndObject();
        }
        json.writeEndArray();
    }
}
