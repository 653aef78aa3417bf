package dev.rumor.consul;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.rumor.api.KeyView;
import dev.rumor.api.Session;
import dev.rumor.client.AttributedValue;
import dev.rumor.consul.BlockingQueries.Reading;
import dev.rumor.http.Worker;
import java.io.IOException;
import java.time.Instant;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// A read of `/v1/kv`.
record KeyQuery(Session session, String key, Form form, String separator) implements BlockingQueries.Query {

    enum Form {
        PAIR,
        RAW,
        PAIRS,
        NAMES
    }

    /// The JSON of a pair, without its key and value.
    static final int PAIR_BYTES = 100;

    static KeyQuery of(ConsulRequest request) {
        if (request.has("keys")) {
            // Consul also accepts the spelling of its first releases.
            String separator = request.parameter(request.has("separator") ? "separator" : "seperator");
            return new KeyQuery(request.reader(), request.name(), Form.NAMES, separator);
        } else if (request.has("recurse")) {
            return new KeyQuery(request.reader(), request.name(), Form.PAIRS, "");
        }
        return new KeyQuery(request.reader(), KvEndpoint.key(request), request.has("raw") ? Form.RAW : Form.PAIR, "");
    }

    @Override
    public boolean notesClient() {
        return true;
    }

    @Override
    public CompletableFuture<Reading> read() {
        CompletableFuture<KeyView> view = session.view();
        // Cancelling the result of thenCompose would not cancel the task of the worker.
        return view.isDone() ? read(view.join()) : view.thenCompose(this::read);
    }

    private CompletableFuture<Reading> read(KeyView view) {
        if (form == Form.PAIRS || form == Form.NAMES) {
            return compute(isSmall(view.list(key)), () -> list(view));
        }
        Optional<AttributedValue> found = view.read(key);
        return compute(
                found.isEmpty() || size(found.get()) <= Worker.MAX_LOOP_BYTES,
                () -> new Reading(single(found), () -> view.blockedUntil(view.awaitChange(key, false), key, false)));
    }

    private static CompletableFuture<Reading> compute(boolean isSmall, Supplier<Reading> task) {
        return isSmall ? CompletableFuture.completedFuture(task.get()) : Worker.RESPONSES.run(task);
    }

    private static boolean isSmall(Iterator<AttributedValue> values) {
        long bytes = 0;
        while (bytes <= Worker.MAX_LOOP_BYTES && values.hasNext()) {
            bytes += size(values.next());
        }
        return bytes <= Worker.MAX_LOOP_BYTES;
    }

    private static int size(AttributedValue stored) {
        return PAIR_BYTES + stored.value().key().length() + stored.value().value().length;
    }

    private QueryResult single(Optional<AttributedValue> found) {
        if (found.isEmpty()) {
            return QueryResult.notFound(ConsulIndex.of(Instant.EPOCH, 0));
        }
        KeyPair pair = KeyPair.of(found.get());
        if (form == Form.RAW) {
            return new QueryResult(200, ConsulDialect.TEXT, pair.value(), pair.index(), false);
        }
        byte[] body = JsonBytes.of(json -> {
            json.writeStartArray();
            pair.write(json);
            json.writeEndArray();
        });
        return QueryResult.json(body, pair.index());
    }

    private Reading list(KeyView view) {
        Iterator<AttributedValue> values = form == Form.PAIRS ? view.readAll(key) : view.readNames(key);
        if (!values.hasNext() && form == Form.PAIRS) {
            // Spring watches its prefixes in turn, so an empty one must end when any other key changes.
            return new Reading(
                    QueryResult.notFound(ConsulIndex.of(Instant.EPOCH, view.hash())),
                    () -> view.blockedUntil(view.awaitChange("", true), key, true));
        }
        QueryResult result =
                values.hasNext() || key.isEmpty() ? new Listing().encode(values) : single(Optional.empty());
        return new Reading(result, () -> view.blockedUntil(view.awaitChange(key, true), key, true));
    }

    /// Computes the index while it encodes the keys.
    private final class Listing {
        private Instant written = Instant.EPOCH;
        private long hash;
        private String lastName = "";

        QueryResult encode(Iterator<AttributedValue> values) {
            byte[] body = JsonBytes.of(json -> {
                json.writeStartArray();
                while (values.hasNext()) {
                    add(KeyPair.of(values.next()), json);
                }
                json.writeEndArray();
            });
            return QueryResult.json(body, ConsulIndex.of(written, hash));
        }

        private void add(KeyPair pair, JsonGenerator json) throws IOException {
            written = pair.written().isAfter(written) ? pair.written() : written;
            hash = ConsulIndex.hash(hash, pair.hash());
            if (form == Form.PAIRS) {
                pair.write(json);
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
