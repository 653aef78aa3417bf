package dev.rumor.client.jobs.template;

import io.pebbletemplates.pebble.node.ForNode;
import io.pebbletemplates.pebble.utils.OperatorUtils;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The types of a template and their conversions.
///
/// Nothing may call `toString`, `equals` or `hashCode` of a list or map: a loop with `set a = [a, a]` makes them
/// endless.
@NullMarked
final class Values {

    private static final Pattern WHOLE = Pattern.compile("-?[0-9]{1,18}");
    private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,18}(\\.[0-9]{1,99})?([eE][-+]?[0-9]{1,2})?");
    private static final Pattern NEGATIVE =
            Pattern.compile("(?i)\\s{0,9}+(false|no?|off|0|disabled?|none|null)\\s{0,9}+");
    private static final int MAX_QUOTED = 200;

    /// A number of a document keeps its text, so `1.10` does not become `1.1`.
    record Numeral(String text) {}

    /// Text that is not true merely because it is not empty, such as `no` without quotes in YAML. Only conditions treat
    /// it differently from other text, because it can also be a country, or a word that a program expects.
    record Switch(String text, boolean isOn) {}

    /// A map of a document keeps its order. All other maps are sorted, because their order can differ between runs.
    static final class OrderedMap extends LinkedHashMap<String, @Nullable Object> {
        private static final long serialVersionUID = 1;
    }

    private Values() {}

    static String text(@Nullable Object value) {
        if (value instanceof String || value instanceof Long || value instanceof Boolean) {
            return value.toString();
        }
        if (value instanceof Numeral numeral) {
            return numeral.text();
        }
        if (value instanceof Switch word) {
            return word.text();
        }
        if (value instanceof Double number && Double.isFinite(number)) {
            return BigDecimal.valueOf(number).toPlainString();
        }
        throw expected("text", value);
    }

    static boolean isText(@Nullable Object value) {
        return value instanceof String || value instanceof Switch;
    }

    static boolean isNumber(@Nullable Object value) {
        return value instanceof Number || value instanceof Numeral;
    }

    /// Also accepts text, because keys and tags are always text.
    static Number number(@Nullable Object value) {
        if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
            return number;
        }
        String text = value instanceof String || value instanceof Numeral ? text(value) : "";
        if (WHOLE.matcher(text).matches()) {
            return Long.valueOf(text);
        }
        if (DECIMAL.matcher(text).matches()) {
            return Double.valueOf(text);
        }
        throw expected("a number of at most 18 digits", value);
    }

    static boolean isTrue(@Nullable Object value) {
        if (value instanceof Boolean flag) {
            return flag;
        }
        if (value instanceof Switch word) {
            return word.isOn();
        }
        if (isDoubtful(value)) {
            throw new UnusableValue(
                    "a condition is text that can mean false; convert each value with '| bool', compare it with"
                            + " '==', or test it with 'is not empty'",
                    "");
        }
        return isNumber(value) ? number(value).doubleValue() != 0 : !isEmpty(value);
    }

    /// Pebble and Jinja take all text that is not empty as true, but the writer of such a word rarely means that.
    static boolean isDoubtful(@Nullable Object value) {
        return value instanceof String text && NEGATIVE.matcher(text).matches();
    }

    static boolean isEmpty(@Nullable Object value) {
        return value == null
                || "".equals(value)
                || (value instanceof List<?> list && list.isEmpty())
                || (value instanceof Map<?, ?> map && map.isEmpty());
    }

    static boolean areEqual(@Nullable Object left, @Nullable Object right) {
        if (left == null || right == null) {
            return left == null && right == null;
        }
        return isNumber(left) && isNumber(right)
                ? OperatorUtils.equals(number(left), number(right))
                : text(left).equals(text(right));
    }

    static Collection<?> items(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list;
        }
        if (value instanceof Map<?, ?> map) {
            return (map instanceof OrderedMap || map instanceof SortedMap ? map : new TreeMap<>(map)).entrySet();
        }
        throw expected("a list or map", value);
    }

    static boolean contains(@Nullable Object whole, @Nullable Object part, Budget budget) {
        if (isText(whole)) {
            return Texts.find(text(whole), text(part), 0, budget) >= 0;
        }
        if (whole instanceof Map<?, ?> map) {
            return map.containsKey(text(part));
        }
        for (Object item : items(whole)) {
            budget.checkTime();
            if (areEqual(item, part)) {
                return true;
            }
        }
        return false;
    }

    static @Nullable Object field(@Nullable Object value, @Nullable Object name) {
        String field = text(name);
        if (value instanceof Map<?, ?> map && map.containsKey(field)) {
            return map.get(field);
        }
        if (value instanceof Map.Entry<?, ?> entry && (field.equals("key") || field.equals("value"))) {
            return field.equals("key") ? entry.getKey() : entry.getValue();
        }
        if (value instanceof List<?> list && isNumber(name)) {
            long index = number(name).longValue();
            if (index < -list.size() || index >= list.size()) {
                throw new MissingValue("item", index);
            }
            return list.get(Math.floorMod(index, list.size()));
        }
        if (value instanceof ForNode.LoopVariables loop) {
            return switch (field) {
                case "first" -> loop.isFirst();
                case "last" -> loop.isLast();
                case "index" -> loop.getIndex() + 1L;
                case "index0" -> (long) loop.getIndex();
                case "length" -> loop.getLength().longValue();
                default -> throw new MissingValue("field", field);
            };
        }
        if (isText(value)) {
            // Otherwise, a default would hide a forgotten `from_json`.
            throw new UnusableValue(
                    "expected a map", " with the field " + describe(field) + ", not " + describe(value));
        }
        throw new MissingValue("field", field);
    }

    /// @param type quotes no data
    static UnusableValue expected(String type, @Nullable Object value) {
        return new UnusableValue("expected " + type, ", not " + describe(value));
    }

    static String describe(@Nullable Object value) {
        if (isText(value) || value instanceof Numeral) {
            String text = text(value);
            String start = text.length() > MAX_QUOTED ? text.substring(0, MAX_QUOTED) + "..." : text;
            return "'" + start.replace("\n", "\\n").replace("\r", "\\r") + "'";
        }
        if (value == null || value instanceof Number || value instanceof Boolean) {
            return String.valueOf(value);
        }
        return value instanceof List ? "a list" : "a map";
    }
}
