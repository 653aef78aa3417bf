package dev.rumor.protocol.node;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds the objects that a node keeps in memory.
final class Memory {

    private final Set<Object> found = Collections.newSetFromMap(new IdentityHashMap<>());
    private final ArrayDeque<Object> waiting = new ArrayDeque<>();

    /// Reflection copies the fields of a class for each request, and a node can have a million objects.
    private final Map<Class<?>, List<Field>> references = new IdentityHashMap<>();

    private Memory() {}

    /// Returns all objects of this type that can be reached from `root`, each of them once.
    static <T> List<T> find(Object root, Class<T> type) {
        Memory memory = new Memory();
        memory.add(root);
        List<T> matches = new ArrayList<>();
        while (!memory.waiting.isEmpty()) {
            Object next = memory.waiting.remove();
            if (type.isInstance(next)) {
                matches.add(type.cast(next));
            }
            memory.addContent(next);
        }
        return matches;
    }

    private void add(Object object) {
        if (object != null && found.add(object)) {
            waiting.add(object);
        }
    }

    private void addContent(Object object) {
        switch (object) {
            case Collection<?> collection -> collection.forEach(this::add);
            case Map<?, ?> map ->
                map.forEach((key, value) -> {
                    add(key);
                    add(value);
                });
            case Object[] array -> Arrays.asList(array).forEach(this::add);
            case Enum<?> _ -> {}
            default -> addFields(object);
        }
    }

    private void addFields(Object object) {
        for (Field field : references.computeIfAbsent(object.getClass(), Memory::findReferences)) {
            try {
                add(field.get(object));
            } catch (IllegalAccessException exception) {
                throw new IllegalStateException(exception);
            }
        }
    }

    private static List<Field> findReferences(Class<?> type) {
        if (!type.getName().startsWith("dev.rumor.")) {
            return List.of();
        }
        List<Field> fields = Arrays.stream(type.getDeclaredFields())
                .filter(field -> !Modifier.isStatic(field.getModifiers()))
                .filter(field -> !field.getType().isPrimitive())
                .toList();
        fields.forEach(field -> field.setAccessible(true));
        return fields;
    }
}
