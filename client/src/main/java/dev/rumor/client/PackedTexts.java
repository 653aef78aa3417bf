package dev.rumor.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.Serializable;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Many short texts in one array. Every member holds the tags and metadata of all instances, and separate strings
/// would need up to twenty times the size of their text.
///
/// The texts must be valid Unicode.
@NullMarked
final class PackedTexts extends AbstractList<String> implements RandomAccess, Serializable {

    private static final long serialVersionUID = 1;

    private final byte[] utf8;
    private final int[] ends;

    private PackedTexts(List<String> texts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        ends = new int[texts.size()];
        int index = 0;
        for (String text : texts) {
            all.writeBytes(text.getBytes(UTF_8));
            ends[index++] = all.size();
        }
        utf8 = all.toByteArray();
    }

    static List<String> copyOf(List<String> texts) {
        return texts.isEmpty() ? List.of() : new PackedTexts(texts);
    }

    /// Sorted by name.
    static Map<String, String> copyOf(Map<String, String> pairs) {
        return pairs.isEmpty() ? Map.of() : Collections.unmodifiableMap(new Pairs(new TreeMap<>(pairs)));
    }

    @Override
    public String get(int index) {
        int start = index == 0 ? 0 : ends[index - 1];
        return new String(utf8, start, ends[index] - start, UTF_8);
    }

    @Override
    public int size() {
        return ends.length;
    }

    private static final class Pairs extends AbstractMap<String, String> implements Serializable {

        private static final long serialVersionUID = 1;

        private final PackedTexts names;
        private final PackedTexts texts;

        Pairs(TreeMap<String, String> sorted) {
            names = new PackedTexts(List.copyOf(sorted.keySet()));
            texts = new PackedTexts(List.copyOf(sorted.values()));
        }

        @Override
        public @Nullable String get(@Nullable Object key) {
            int index = key instanceof String name ? Collections.binarySearch(names, name) : -1;
            return index < 0 ? null : texts.get(index);
        }

        @Override
        public Set<Entry<String, String>> entrySet() {
            return new AbstractSet<>() {
                @Override
                public Iterator<Entry<String, String>> iterator() {
                    return IntStream.range(0, size())
                            .mapToObj(k -> Map.entry(names.get(k), texts.get(k)))
                            .iterator();
                }

                @Override
                public int size() {
                    return names.size();
                }
            };
        }
    }
}
