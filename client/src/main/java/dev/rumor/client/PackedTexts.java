package dev.rumor.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.Serializable;
import java.util.AbstractList;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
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
/// The texts must be valid Unicode, and have at most [ServiceLimits#MAX_ALL_TAGS] characters together.
@NullMarked
final class PackedTexts extends AbstractList<String> implements RandomAccess, Serializable {

    private static final long serialVersionUID = 1;

    private final byte[] utf8;

    /// The lower 16 bits of the offset after each text. The capacity counts only two bytes for an offset, so the upper
    /// bits follow in a second half only if the texts are large.
    private final char[] ends;

    private PackedTexts(List<String> texts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        int count = texts.size();
        char[] halves = new char[2 * count];
        int index = 0;
        for (String text : texts) {
            all.writeBytes(text.getBytes(UTF_8));
            halves[count + index] = (char) (all.size() >>> Character.SIZE);
            halves[index++] = (char) all.size();
        }
        utf8 = all.toByteArray();
        ends = isLarge() ? halves : Arrays.copyOf(halves, count);
    }

    private boolean isLarge() {
        return utf8.length > Character.MAX_VALUE;
    }

    private int end(int index) {
        return ends[index] + (isLarge() ? ends[size() + index] << Character.SIZE : 0);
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
        int start = index == 0 ? 0 : end(index - 1);
        return new String(utf8, start, end(index) - start, UTF_8);
    }

    @Override
    public int size() {
        return isLarge() ? ends.length / 2 : ends.length;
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
