package dev.rumor.simulation.benchmark;

import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.log.Origin;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Estimates the heap that the objects of one node need, with compressed references.
///
/// Simulated nodes share the objects of messages: member entries, reports, origins and positions. They count in full
/// here, because a real node decodes its own. For the same reason, each origin in an entry or a report counts as a
/// copy, which is the worst case. The collections of the JDK hide their fields, so the number of their elements
/// determines their size.
final class RetainedSize {

    private static final int HEADER = 12;
    private static final int ARRAY_HEADER = 16;
    private static final int REFERENCE = 4;
    private static final int BOX = 24;
    private static final int STRING = 24;
    private static final int ORIGIN = 24;
    private static final int LIST = 24;
    private static final int MAP = 56;

    /// An entry of a linked hash map, and its share of the table.
    private static final int MAP_ENTRY = 48;

    /// @param references the fields that refer to other objects
    private record Layout(long bytes, List<Field> references) {}

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            return layout(type);
        }
    };

    private final Set<Object> found = Collections.newSetFromMap(new IdentityHashMap<>());
    private final ArrayDeque<Object> waiting = new ArrayDeque<>();

    private RetainedSize() {}

    /// Returns the bytes of all objects that can be reached from `root`.
    static long of(Object root) {
        RetainedSize size = new RetainedSize();
        size.add(root);
        long bytes = 0;
        while (!size.waiting.isEmpty()) {
            bytes += size.visit(size.waiting.remove());
        }
        return bytes;
    }

    private void add(@Nullable Object object) {
        if (object != null && found.add(object)) {
            waiting.add(object);
        }
    }

    /// Returns the size of the object itself, and notes the objects to which it refers.
    private long visit(Object object) {
        return switch (object) {
            case Enum<?> _ -> 0;
            case String text -> size(text);
            case BitSet bits -> LIST + ARRAY_HEADER + bits.size() / Byte.SIZE;
            case Map<?, ?> map -> {
                map.keySet().forEach(this::add);
                map.values().forEach(this::add);
                yield MAP + (long) MAP_ENTRY * map.size();
            }
            case Collection<?> all -> {
                all.forEach(this::add);
                yield all instanceof Set ? MAP + (long) MAP_ENTRY * all.size() : LIST + array(all.size(), REFERENCE);
            }
            case Object[] array -> {
                Arrays.asList(array).forEach(this::add);
                yield array(array.length, REFERENCE);
            }
            default ->
                object.getClass().isArray()
                        ? array(Array.getLength(object), width(object.getClass().componentType()))
                        : visitFields(object);
        };
    }

    private long visitFields(Object object) {
        Layout layout = LAYOUTS.get(object.getClass());
        boolean isDecoded = object.getClass().getPackage() == Entry.class.getPackage();
        long bytes = layout.bytes;
        for (Field field : layout.references) {
            try {
                Object value = field.get(object);
                if (isDecoded && value instanceof Origin origin) {
                    bytes += ORIGIN + size(origin.name());
                } else {
                    add(value);
                }
            } catch (IllegalAccessException exception) {
                throw new IllegalStateException(exception);
            }
        }
        return bytes;
    }

    private static Layout layout(Class<?> type) {
        if (!type.getName().startsWith("dev.rumor.")) {
            return new Layout(BOX, List.of());
        }
        List<Field> references = new ArrayList<>();
        long bytes = HEADER;
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            for (Field field : each.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    bytes += width(field.getType());
                    if (!field.getType().isPrimitive() && field.trySetAccessible()) {
                        references.add(field);
                    }
                }
            }
        }
        return new Layout(aligned(bytes), references);
    }

    private static int width(Class<?> type) {
        return switch (type.getName()) {
            case "long", "double" -> 8;
            case "short", "char" -> 2;
            case "byte", "boolean" -> 1;
            default -> REFERENCE;
        };
    }

    private static long size(String text) {
        return STRING + array(text.length(), 1);
    }

    private static long array(int length, int width) {
        return aligned(ARRAY_HEADER + (long) length * width);
    }

    private static long aligned(long bytes) {
        return bytes + 7 & ~7L;
    }
}
