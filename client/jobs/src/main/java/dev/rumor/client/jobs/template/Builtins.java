package dev.rumor.client.jobs.template;

import dev.rumor.client.RumorException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// All functions, filters and tests. Those of Pebble accept null, and have no limits of time or memory.
@NullMarked
final class Builtins {

    /// The numbers of arguments do not include the input of a filter or test.
    record Builtin(int minArguments, int maxArguments, Function<Call, @Nullable Object> body) {}

    /// The input of a filter or test is the first argument.
    record Call(List<@Nullable Object> arguments, Inputs inputs, Budget budget) {
        boolean has(int index) {
            return index < arguments.size();
        }

        @Nullable
        Object value(int index) {
            return arguments.get(index);
        }

        String text(int index) {
            return Values.text(value(index));
        }

        long whole(int index) {
            return Values.number(value(index)).longValue();
        }

        List<@Nullable Object> copyOfItems(int index) {
            Collection<?> items = Values.items(value(index));
            budget.reserve((long) items.size() * Long.BYTES);
            budget.reserveObjects(value(index) instanceof Map ? items.size() : 1);
            return new ArrayList<>(items);
        }
    }

    private Builtins() {}

    static @Nullable Builtin function(String name) {
        return switch (name) {
            case "key" -> new Builtin(1, 2, Builtins::key);
            case "keys" -> new Builtin(1, 1, call -> call.inputs.keys(call.text(0)));
            case "service" -> new Builtin(1, 2, Builtins::service);
            case "revision" -> new Builtin(0, 0, call -> call.inputs.revision());
            case "range" -> new Builtin(1, 2, Builtins::range);
            default -> null;
        };
    }

    static @Nullable Builtin filter(String name) {
        return switch (name) {
            case "from_json" -> new Builtin(0, 0, call -> call.inputs.fromJson(call.text(0)));
            case "from_yaml" -> new Builtin(0, 0, call -> call.inputs.fromYaml(call.text(0)));
            case "json", "yaml" -> new Builtin(0, 0, call -> Documents.write(call.value(0), call.budget));
            case "shell" -> ofText(Texts::shell);
            case "word" -> ofText((text, budget) -> Texts.word(text));
            case "bool" -> ofText(Texts::bool);
            case "int" -> new Builtin(0, 0, call -> call.whole(0));
            case "upper" -> ofText((text, budget) -> Texts.mapLetters(text, Character::toUpperCase, budget));
            case "lower" -> ofText((text, budget) -> Texts.mapLetters(text, Character::toLowerCase, budget));
            case "trim" -> ofText((text, budget) -> budget.counted(text).strip());
            case "lines" -> ofText(Texts::lines);
            case "b64encode" -> ofText(Texts::toBase64);
            case "b64decode" -> ofText(Texts::fromBase64);
            case "indent" -> new Builtin(1, 1, call -> Texts.indent(call.text(0), call.whole(1), call.budget));
            case "replace" ->
                new Builtin(2, 2, call -> Texts.replace(call.text(0), call.text(1), call.text(2), call.budget));
            case "split" -> new Builtin(1, 1, call -> Texts.split(call.text(0), call.text(1), call.budget));
            case "join" ->
                new Builtin(1, 1, call -> Texts.join(Values.items(call.value(0)), call.text(1), call.budget));
            case "length" -> new Builtin(0, 0, Builtins::length);
            case "first" -> new Builtin(0, 0, call -> Values.field(call.copyOfItems(0), 0L));
            case "last" -> new Builtin(0, 0, call -> Values.field(call.copyOfItems(0), -1L));
            case "map" -> new Builtin(1, 1, Builtins::map);
            case "sort" -> new Builtin(0, 1, Builtins::sort);
            case "unique" -> new Builtin(0, 0, Builtins::unique);
            case "merge" -> new Builtin(1, 1, Builtins::merge);
            default -> null;
        };
    }

    static @Nullable Builtin test(String name) {
        return switch (name) {
            case "null", "none" -> new Builtin(0, 0, call -> call.value(0) == null);
            case "empty" -> new Builtin(0, 0, call -> Values.isEmpty(call.value(0)));
            case "word" -> ofText((text, budget) -> Texts.isWord(text));
            case "startingwith" -> new Builtin(1, 1, call -> call.text(0).startsWith(call.text(1)));
            case "endingwith" -> new Builtin(1, 1, call -> call.text(0).endsWith(call.text(1)));
            default -> null;
        };
    }

    private static Builtin ofText(BiFunction<String, Budget, Object> body) {
        return new Builtin(0, 0, call -> body.apply(call.text(0), call.budget));
    }

    private static @Nullable Object key(Call call) {
        Optional<String> value = call.inputs.key(call.text(0));
        return value.isEmpty() && call.has(1)
                ? call.value(1)
                : value.orElseThrow(() -> new MissingValue("key", call.text(0)));
    }

    private static Object service(Call call) {
        List<Map<String, Object>> instances = call.inputs.service(call.text(0));
        if (!call.has(1)) {
            return instances;
        }
        String tag = call.text(1);
        call.budget.reserve((long) instances.size() * Long.BYTES);
        return instances.stream()
                .filter(each -> Values.contains(each.get("tags"), tag, call.budget))
                .toList();
    }

    private static Object range(Call call) {
        long start = call.has(1) ? call.whole(0) : 0;
        long end = Math.max(start, call.whole(call.has(1) ? 1 : 0));
        call.budget.reserveObjects(Math.subtractExact(end, start));
        return LongStream.range(start, end).boxed().toList();
    }

    private static long length(Call call) {
        return Values.isText(call.value(0))
                ? call.text(0).codePointCount(0, call.text(0).length())
                : Values.items(call.value(0)).size();
    }

    private static Object map(Call call) {
        List<@Nullable Object> items = call.copyOfItems(0);
        items.replaceAll(item -> selectedField(item, call));
        return items;
    }

    private static Object sort(Call call) {
        List<@Nullable Object> items = call.copyOfItems(0);
        if (items.stream().allMatch(item -> Values.isNumber(selectedField(item, call)))) {
            items.sort(Comparator.comparingDouble(
                    item -> Values.number(selectedField(item, call)).doubleValue()));
        } else {
            items.sort(Comparator.comparing(item -> Values.text(selectedField(item, call))));
        }
        return items;
    }

    private static Object unique(Call call) {
        List<@Nullable Object> items = call.copyOfItems(0);
        call.budget.reserveObjects(items.size());
        Set<String> seen = new HashSet<>();
        items.removeIf(item -> !seen.add(call.budget.counted(Values.text(item))));
        return items;
    }

    private static Object merge(Call call) {
        if (call.value(0) instanceof Map || call.value(1) instanceof Map) {
            throw RumorException.failed("expected a list, not a map");
        }
        List<@Nullable Object> items = call.copyOfItems(0);
        items.addAll(call.copyOfItems(1));
        return items;
    }

    private static @Nullable Object selectedField(@Nullable Object item, Call call) {
        call.budget.checkTime();
        return call.has(1) ? Values.field(item, call.value(1)) : item;
    }
}
