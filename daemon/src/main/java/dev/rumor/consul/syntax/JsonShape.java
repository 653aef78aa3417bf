package dev.rumor.consul.syntax;

import dev.rumor.client.json.JsonStreams;
import dev.rumor.http.ApiResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.core.JsonGenerator;

/// The JSON form of a type. The same description writes a value and resolves the selectors of a filter, so a
/// filter is validated without any data.
public interface JsonShape<T> {

    JsonShape<String> TEXT = new Scalar<>(FilterTerm::onText);
    JsonShape<Number> NUMBER = new Scalar<>(FilterTerm::onNumber);
    JsonShape<Boolean> BOOLEAN = new Scalar<>(FilterTerm::onBoolean);
    JsonShape<List<String>> TEXTS = new ListOf<>(TEXT);
    JsonShape<Map<String, String>> TEXT_MAP = new MapOf<>(TEXT);

    void write(JsonGenerator json, T value);

    /// @param depth the number of names in the selector that lead to this value
    /// @throws HttpError if the selector or the operator does not fit this type
    Predicate<T> resolve(FilterTerm term, int depth);

    default byte[] encode(T value) {
        return JsonBytes.of(json -> write(json, value));
    }

    default ApiResponse response(T value) {
        return new ApiResponse.Full(200, ApiResponse.JSON, Map.of(), encode(value));
    }

    record Scalar<T>(Function<FilterTerm, Predicate<T>> comparison) implements JsonShape<T> {
        @Override
        public void write(JsonGenerator json, T value) {
            JsonStreams.writeScalar(json, value);
        }

        @Override
        public Predicate<T> resolve(FilterTerm term, int depth) {
            if (!term.endsAt(depth)) {
                throw term.unknownSelector();
            }
            return comparison.apply(term);
        }
    }

    record ListOf<E>(JsonShape<E> element) implements JsonShape<List<E>> {
        @Override
        public void write(JsonGenerator json, List<E> values) {
            json.writeStartArray();
            for (E each : values) {
                element.write(json, each);
            }
            json.writeEndArray();
        }

        /// One matching element is enough, also for a negated operator such as `!=`.
        @Override
        public Predicate<List<E>> resolve(FilterTerm term, int depth) {
            if (term.endsAt(depth)) {
                return term.onCollection(element instanceof Scalar)::test;
            }
            Predicate<E> matches = element.resolve(term, depth);
            return values -> values.stream().anyMatch(matches);
        }
    }

    record MapOf<V>(JsonShape<V> element) implements JsonShape<Map<String, V>> {
        /// Sorts the names, because all nodes must produce the same bytes.
        @Override
        public void write(JsonGenerator json, Map<String, V> values) {
            json.writeStartObject();
            for (Map.Entry<String, V> each : new TreeMap<>(values).entrySet()) {
                json.writeName(each.getKey());
                element.write(json, each.getValue());
            }
            json.writeEndObject();
        }

        @Override
        public Predicate<Map<String, V>> resolve(FilterTerm term, int depth) {
            if (term.endsAt(depth)) {
                Predicate<Collection<?>> matches = term.onCollection(true);
                return values -> matches.test(values.keySet());
            }
            String name = term.selector().get(depth);
            Predicate<V> matches = element.resolve(term, depth + 1);
            return values -> {
                V value = values.get(name);
                return value == null ? term.acceptsMissingKey() : matches.test(value);
            };
        }
    }
}
