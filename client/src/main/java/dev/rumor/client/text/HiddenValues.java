package dev.rumor.client.text;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Keeps the values of chosen keys out of output. It removes each text that can quote them, because a search for a
/// value would miss its parts and its encodings. A gate can quote any key, so one pattern hides the details of all
/// gates.
@NullMarked
public final class HiddenValues {

    public static final HiddenValues NONE = new HiddenValues(List.of());
    public static final String DETAILS = "the details are hidden";

    /// For a command whose output can end in a log.
    public static final HiddenValues ALL = new HiddenValues(key -> true, true, " (see --show-values)");

    /// Stands for the key of a text that a parser has refused.
    public static final String UNKNOWN_KEY = "";

    private final Predicate<String> keys;
    private final boolean hidesAny;
    private final String hint;

    /// @throws IllegalArgumentException as [KeyPattern#anyOf]
    public HiddenValues(List<String> patterns) {
        this(KeyPattern.anyOf(patterns), !patterns.isEmpty(), "");
    }

    private HiddenValues(Predicate<String> keys, boolean hidesAny, String hint) {
        this.keys = keys;
        this.hidesAny = hidesAny;
        this.hint = hint;
    }

    public boolean hidesAny() {
        return hidesAny;
    }

    public boolean hides(String key) {
        return keys.test(key);
    }

    /// Chooses the reason of a rollout or of a host.
    public String reason(String whole, String withoutOutput) {
        return !hidesAny || whole.equals(withoutOutput) ? whole : withoutOutput + ": " + DETAILS + hint;
    }

    /// Chooses between a problem that can quote the value of the key, and a text that only mentions it.
    public String problem(String key, String whole) {
        return hides(key) ? DETAILS + hint : whole;
    }

    /// Chooses the message of a failure.
    public String message(String whole, String withoutValues) {
        return withoutValues.equals(whole) ? whole : withoutValues + hint;
    }

    /// In all nested objects, replaces the value of a hidden `key` with `value_hidden`.
    public JsonObject filter(JsonObject json) {
        if (!hidesAny) {
            return json;
        }
        boolean isHidden = json.fields().stream()
                .anyMatch(field -> field.name().equals("key") && hides(String.valueOf(field.value())));
        JsonObject filtered = new JsonObject();
        for (JsonObject.Field field : json.fields()) {
            if (isHidden && List.of("value", "value_base64").contains(field.name())) {
                filtered.put("value_hidden", true);
            } else {
                filtered.put(field.name(), filterField(field.value()));
            }
        }
        return filtered;
    }

    private Object filterField(Object value) {
        if (value instanceof JsonObject json) {
            return filter(json);
        } else if (value instanceof Collection<?> items) {
            return items.stream().map(this::filterField).toList();
        }
        return value;
    }
}
