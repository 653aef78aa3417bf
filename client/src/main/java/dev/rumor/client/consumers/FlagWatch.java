package dev.rumor.client.consumers;

import static java.util.Objects.requireNonNull;

import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.Flags;
import dev.rumor.client.KeyValue;
import dev.rumor.client.text.ShortList;
import dev.rumor.client.text.TerminalText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Parses the values of a [ValueWatch] by the types of their defaults, and refuses each invalid one by itself.
@NullMarked
public final class FlagWatch implements Flags {

    private record Flag(FlagType type, Object fallback) {}

    private final String prefix;
    private final String name;
    private final Map<String, Flag> declared = new TreeMap<>();
    private final List<Map<String, Object>> overrides = new ArrayList<>();

    /// The values that replace the defaults. Each change creates another map, so that its values appear together.
    private volatile Map<String, Object> values = Map.of();

    /// Null without a cluster.
    private volatile @Nullable ValueWatch watch;

    /// The flags have their defaults until [#start].
    public FlagWatch(String prefix, String name, Map<String, ?> defaults) {
        this.prefix = requireNonNull(prefix, "prefix must not be null");
        this.name = ConsumerOptions.checkName(name, "a watch");
        requireNonNull(defaults, "defaults must not be null")
                .forEach((flag, value) -> declared.put(flag, new Flag(FlagType.of(flag, value), value)));
        if (declared.isEmpty() || declared.size() > JobReport.MAX_ITEMS) {
            throw new IllegalArgumentException(
                    "declare 1 to " + JobReport.MAX_ITEMS + " flags with their defaults, not " + declared.size());
        }
        for (String flag : declared.keySet()) {
            if (prefix.matches("(?s).*[\\p{L}\\p{N}]") || !prefix.isEmpty() && flag.startsWith(prefix)) {
                throw new IllegalArgumentException("the flag would have the key '" + prefix + flag
                        + "'; end the prefix with '/', and omit it from the names");
            }
        }
    }

    /// The declared keys, with their prefix.
    public List<String> keys() {
        return declared.keySet().stream().map(prefix::concat).toList();
    }

    /// See [ValueWatch#startAnyway].
    public void start(Function<Consumer<String>, ValueWatch.KeySource> opener, Runnable endProcess) {
        watch = ValueWatch.startAnyway(prefix, name, opener, endProcess, this::accept);
    }

    /// Returns the reasons for the invalid keys. They omit the values, which can be secret.
    private Map<String, String> accept(Map<String, KeyValue> received) {
        Map<String, Object> next = new HashMap<>();
        Map<String, String> invalid = new TreeMap<>();
        declared.forEach((flag, declaration) -> {
            KeyValue stored = received.get(flag);
            if (stored != null) {
                Optional<?> parsed = stored.text().flatMap(declaration.type::parse);
                next.put(flag, parsed.isPresent() ? parsed.get() : values.getOrDefault(flag, declaration.fallback));
                if (parsed.isEmpty()) {
                    invalid.put(stored.key(), stored.key() + " must be " + declaration.type.form);
                }
            }
        });
        values = next;
        return invalid;
    }

    private Flag find(String flag) {
        Flag found = declared.get(requireNonNull(flag, "name must not be null"));
        if (found == null) {
            throw new IllegalArgumentException("the flag '" + TerminalText.escape(flag)
                    + "' is not declared; use one of " + ShortList.first(32, List.copyOf(declared.keySet())));
        }
        return found;
    }

    private Object read(String flag, FlagType wanted) {
        Flag found = find(flag);
        if (!wanted.includes(found.type)) {
            throw otherType(flag, found);
        }
        return values.getOrDefault(flag, found.fallback);
    }

    private static IllegalArgumentException otherType(String flag, Flag found) {
        return new IllegalArgumentException("the flag '" + flag + "' has the type of its default, "
                + found.fallback.getClass().getSimpleName());
    }

    @Override
    public boolean getBoolean(String flag) {
        return (Boolean) read(flag, FlagType.BOOLEAN);
    }

    @Override
    public int getInt(String flag) {
        return (Integer) read(flag, FlagType.INT);
    }

    @Override
    public long getLong(String flag) {
        return ((Number) read(flag, FlagType.LONG)).longValue();
    }

    @Override
    public double getDouble(String flag) {
        return ((Number) read(flag, FlagType.DOUBLE)).doubleValue();
    }

    @Override
    public String getString(String flag) {
        return (String) read(flag, FlagType.STRING);
    }

    @Override
    public boolean isConnected() {
        return Optional.ofNullable(watch).map(ValueWatch::isConnected).orElse(true);
    }

    @Override
    public Restorer override(Map<String, ?> changes) {
        if (watch != null) {
            throw new IllegalStateException("flags can be overridden only without a cluster; set RUMOR_URL=none");
        }
        Map<String, Object> own = new HashMap<>(requireNonNull(changes, "values must not be null"));
        own.forEach((flag, value) -> {
            if (!find(flag).type.includes(FlagType.of(flag, value))) {
                throw otherType(flag, find(flag));
            }
        });
        changeOverrides(() -> overrides.add(own));
        return () -> changeOverrides(() -> overrides.removeIf(each -> each == own));
    }

    /// Overrides can end in any order.
    private synchronized void changeOverrides(Runnable change) {
        change.run();
        Map<String, Object> next = new HashMap<>();
        overrides.forEach(next::putAll);
        values = next;
    }

    @Override
    public void close() {
        Optional.ofNullable(watch).ifPresent(ValueWatch::close);
    }
}
