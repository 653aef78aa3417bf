package dev.rumor.consul.kv;

import dev.rumor.api.KeyView;
import dev.rumor.api.Session;
import dev.rumor.client.KeyValue;
import dev.rumor.client.security.Rights;
import dev.rumor.consul.index.ContentHash;
import dev.rumor.consul.index.ContentVersion;
import dev.rumor.consul.index.IndexKind;
import dev.rumor.consul.index.Indexes;
import dev.rumor.consul.query.BlockingQueries;
import dev.rumor.consul.query.BlockingQueries.Reading;
import dev.rumor.consul.query.ConsulDialect;
import dev.rumor.consul.query.ConsulRequest;
import dev.rumor.consul.query.QueryResult;
import dev.rumor.consul.syntax.JsonBytes;
import dev.rumor.http.Worker;
import java.time.Instant;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import tools.jackson.core.JsonGenerator;

/// A read of `/v1/kv`.
record KeyQuery(Session session, Rights rights, Indexes indexes, String key, Form form, String separator)
        implements BlockingQueries.Query {

    enum Form {
        PAIR,
        RAW,
        PAIRS,
        NAMES
    }

    /// The JSON of a pair, without its key and value.
    static final int PAIR_BYTES = 100;

    static KeyQuery of(ConsulRequest request, Indexes indexes) {
        Session session = request.reader();
        if (request.has("keys")) {
            // Consul also accepts the spelling of its first releases.
            String separator = request.parameter(request.has("separator") ? "separator" : "seperator");
            return new KeyQuery(session, request.rights(), indexes, request.name(), Form.NAMES, separator);
        } else if (request.has("recurse")) {
            return new KeyQuery(session, request.rights(), indexes, request.name(), Form.PAIRS, "");
        }
        Form form = request.has("raw") ? Form.RAW : Form.PAIR;
        return new KeyQuery(session, request.rights(), indexes, KvEndpoint.key(request), form, "");
    }

    /// The [#id] of the read of one key.
    static long idOf(String key) {
        return ContentHash.add(0, key);
    }

    @Override
    public long id() {
        if (isOneKey()) {
            return idOf(key);
        }
        long question = ContentHash.add(idOf(key), form + separator);
        // Without security, the id stays the one that earlier releases have saved.
        return rights.equals(Rights.ALL)
                ? ContentHash.add(question, rights.rules())
                : ContentHash.add(question, rights.name());
    }

    @Override
    public boolean isOneKey() {
        return form == Form.PAIR || form == Form.RAW;
    }

    @Override
    public boolean notesClient() {
        return true;
    }

    @Override
    public CompletableFuture<Reading> read(IndexKind kind) {
        return NumberedKeys.read(session, indexes, kind, this::read);
    }

    private CompletableFuture<Reading> read(NumberedKeys keys) {
        KeyView view = keys.view();
        if (!isOneKey()) {
            return compute(keys, isSmall(view.list(key)), () -> list(keys));
        }
        Optional<KeyValue> found = view.read(key);
        return compute(
                keys,
                found.isEmpty() || size(found.get()) <= Worker.MAX_LOOP_BYTES,
                () -> new Reading(
                        single(keys, found), () -> view.blockedUntil(view.awaitChange(key, false), key, false)));
    }

    private static CompletableFuture<Reading> compute(NumberedKeys keys, boolean isSmall, Supplier<Reading> task) {
        if (isSmall) {
            return CompletableFuture.completedFuture(task.get());
        }
        keys.numbering().detach();
        return Worker.RESPONSES.run(task);
    }

    private static boolean isSmall(Iterator<KeyValue> values) {
        long bytes = 0;
        while (bytes <= Worker.MAX_LOOP_BYTES && values.hasNext()) {
            bytes += size(values.next());
        }
        return bytes <= Worker.MAX_LOOP_BYTES;
    }

    private static int size(KeyValue stored) {
        return PAIR_BYTES + stored.key().length() + stored.value().length;
    }

    private QueryResult single(NumberedKeys keys, Optional<KeyValue> found) {
        if (found.isEmpty()) {
            return QueryResult.notFound(keys.versionOfMissing(key));
        }
        KeyPair pair = KeyPair.of(found.get());
        ContentVersion version = keys.versionOf(pair);
        if (form == Form.RAW) {
            return new QueryResult(200, ConsulDialect.TEXT, pair.value(), version);
        }
        byte[] body = JsonBytes.of(json -> {
            json.writeStartArray();
            pair.write(json, version);
            json.writeEndArray();
        });
        return QueryResult.json(body, version);
    }

    private Reading list(NumberedKeys keys) {
        KeyView view = keys.view();
        Iterator<KeyValue> values = form == Form.PAIRS ? view.readAll(key) : view.readNames(key);
        // Spring watches its prefixes in turn, so an empty one must end when any other key changes.
        boolean watchesAll = !values.hasNext() && form == Form.PAIRS;
        QueryResult result = values.hasNext() || key.isEmpty() && !watchesAll
                ? new Listing(keys).encode(values)
                : QueryResult.notFound(keys.numbering().result(id(), watchesAll ? view.hash() : 0, Instant.EPOCH));
        keys.noteDeletions(key, rights);
        return new Reading(result, () -> view.blockedUntil(view.awaitChange(watchesAll ? "" : key, true), key, true));
    }

    /// Computes the index while it encodes the keys.
    private final class Listing {
        private final NumberedKeys keys;
        private Instant written = Instant.EPOCH;
        private long hash;
        private String lastName = "";

        Listing(NumberedKeys keys) {
            this.keys = keys;
        }

        QueryResult encode(Iterator<KeyValue> values) {
            byte[] body = JsonBytes.of(json -> {
                json.writeStartArray();
                while (values.hasNext()) {
                    add(KeyPair.of(values.next()), json);
                }
                json.writeEndArray();
            });
            return QueryResult.json(body, keys.numbering().result(id(), hash, written));
        }

        private void add(KeyPair pair, JsonGenerator json) {
            written = pair.written().isAfter(written) ? pair.written() : written;
            hash = ContentHash.add(hash, pair.hash());
            if (form == Form.PAIRS) {
                pair.write(json, keys.versionOf(pair));
                return;
            }
            int cut = separator.isEmpty() ? -1 : pair.key().indexOf(separator, key.length());
            String name = cut < 0 ? pair.key() : pair.key().substring(0, cut + separator.length());
            if (!name.equals(lastName)) {
                json.writeString(name);
                lastName = name;
            }
        }
    }
}
