package dev.rumor.spring;

import dev.rumor.client.text.JsonObject;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/// Gives equal keys the same text in each process. Different keys can share a text, such as `1` and `"1"`.
final class KeyText {

    /// The text of a `double` depends on the version of Java.
    private static final Set<Class<?>> LITERALS =
            Set.of(Byte.class, Short.class, Integer.class, Long.class, BigInteger.class, Boolean.class);

    private static final Set<Class<?>> TEXTS =
            Set.of(String.class, Character.class, BigDecimal.class, UUID.class, Locale.class);

    private static final Object UNKNOWN = new Object();

    /// Returns the text of a simple key, and a JSON array for one with parts. Returns null for other classes, because
    /// their `toString` and `hashCode` can differ between processes.
    static @Nullable String of(Object key) {
        Object plain = plain(key);
        if (plain instanceof List<?> parts) {
            return JsonObject.array(parts);
        }
        return plain == UNKNOWN ? null : String.valueOf(plain);
    }

    private static @Nullable Object plain(@Nullable Object key) {
        if (key == null || LITERALS.contains(key.getClass())) {
            return key;
        }
        Class<?> type = key.getClass();
        if (TEXTS.contains(type) || type.getPackageName().equals("java.time") && key instanceof Comparable) {
            return key.toString();
        } else if (key instanceof Enum<?> constant) {
            return constant.name();
        } else if (key instanceof List<?> list) {
            return plainList(list);
        } else if (type.isArray()) {
            return plainList(Arrays.asList(ObjectUtils.toObjectArray(key)));
        } else if (type == SimpleKey.class) {
            return plain(field(key, "params"));
        } else if (type.isRecord() && hasGeneratedEquals(type)) {
            List<@Nullable Object> parts = new ArrayList<>(List.of(type.getSimpleName()));
            for (RecordComponent component : type.getRecordComponents()) {
                parts.add(field(key, component.getName()));
            }
            return plainList(parts);
        }
        return UNKNOWN;
    }

    private static Object plainList(List<?> parts) {
        List<@Nullable Object> plain = new ArrayList<>(parts.size());
        parts.forEach(part -> plain.add(plain(part)));
        return plain.contains(UNKNOWN) ? UNKNOWN : plain;
    }

    /// The compiler makes this method final. With another one, records with different components can be equal.
    private static boolean hasGeneratedEquals(Class<?> type) {
        return Modifier.isFinal(
                ClassUtils.getMethod(type, "equals", Object.class).getModifiers());
    }

    private static @Nullable Object field(Object key, String name) {
        try {
            Field field = key.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(key);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IllegalArgumentException(
                    "cannot read the cache key of " + key.getClass() + "; open its package, or use a string as key", e);
        }
    }

    private KeyText() {}
}
