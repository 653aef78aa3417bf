package dev.rumor.consul.syntax;

import static dev.rumor.consul.syntax.JsonShape.TEXT;
import static dev.rumor.consul.syntax.JsonShape.TEXT_MAP;

import dev.rumor.consul.index.ContentVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.io.SerializedString;

/// A JSON object with fixed fields. Add all fields before the first use.
public final class ObjectShape<T> implements JsonShape<T> {

    private interface Writer<T> {
        void write(JsonGenerator json, T value);
    }

    private final List<Writer<T>> writers = new ArrayList<>();
    private final Map<String, BiFunction<FilterTerm, Integer, Predicate<T>>> selectors = new HashMap<>();

    public ObjectShape<T> text(String name, Function<T, String> getter) {
        return field(name, TEXT, getter);
    }

    public <V> ObjectShape<T> field(String name, JsonShape<V> shape, Function<T, V> getter) {
        return output(name, shape, getter).selector(name, shape, getter);
    }

    /// A field that filters cannot use.
    public <V> ObjectShape<T> output(String name, JsonShape<V> shape, Function<T, V> getter) {
        SerializedString encodedName = new SerializedString(name);
        writers.add((json, value) -> {
            json.writeName(encodedName);
            shape.write(json, getter.apply(value));
        });
        return this;
    }

    /// A field that only filters can use.
    public <V> ObjectShape<T> selector(String name, JsonShape<V> shape, Function<T, V> getter) {
        selectors.put(name, (term, depth) -> {
            Predicate<V> matches = shape.resolve(term, depth);
            return value -> matches.test(getter.apply(value));
        });
        return this;
    }

    /// A map that is left out if it is empty.
    public <V> ObjectShape<T> optional(
            String name, JsonShape<Map<String, V>> shape, Function<T, Map<String, V>> getter) {
        writers.add((json, value) -> {
            Map<String, V> map = getter.apply(value);
            if (!map.isEmpty()) {
                json.writeName(name);
                shape.write(json, map);
            }
        });
        return selector(name, shape, getter);
    }

    public ObjectShape<T> nullIfEmpty(String name, Function<T, Map<String, String>> getter) {
        writers.add((json, value) -> {
            Map<String, String> map = getter.apply(value);
            json.writeName(name);
            if (map.isEmpty()) {
                json.writeNull();
            } else {
                TEXT_MAP.write(json, map);
            }
        });
        return selector(name, TEXT_MAP, getter);
    }

    public ObjectShape<T> indexes(Function<T, ContentVersion> getter) {
        writers.add((json, value) -> JsonBytes.writeIndexes(json, getter.apply(value)));
        return this;
    }

    public ObjectShape<T> constant(String name, String encoded) {
        return encoded(name, _ -> encoded);
    }

    public ObjectShape<T> encoded(String name, Function<T, String> getter) {
        writers.add((json, value) -> {
            json.writeName(name);
            json.writeRawValue(getter.apply(value));
        });
        return this;
    }

    @Override
    public void write(JsonGenerator json, T value) {
        json.writeStartObject();
        for (Writer<T> each : writers) {
            each.write(json, value);
        }
        json.writeEndObject();
    }

    @Override
    public Predicate<T> resolve(FilterTerm term, int depth) {
        if (term.endsAt(depth)) {
            throw term.wrongOperator("an object; select one of its fields");
        }
        var field = selectors.get(term.selector().get(depth));
        if (field == null) {
            throw term.unknownSelector();
        }
        return field.apply(term, depth + 1);
    }
}
