package dev.rumor.client;

import dev.rumor.client.text.KeyPattern;
import dev.rumor.client.text.ManifestKey;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The keys that had a part in the current output of a job, whether they exist or not. See [KeyWatch#reportScope].
///
/// @param sources prefixes, the strongest last; the *name* of a key is the text after its source
/// @param patterns of names, as in [SchemaRule#pattern]
/// @param ignored whole keys that a later source overrides
/// @param manifests whole keys; no other manifest affects the job
@NullMarked
public record KeyScope(
        List<String> sources,
        Set<String> names,
        List<String> namePrefixes,
        List<String> patterns,
        Set<String> ignored,
        Set<String> manifests) {

    private static final int MAX_ORDERED_SOURCES = 32;

    public KeyScope {
        sources = List.copyOf(Arguments.required(sources, "sources"));
        names = copy(Arguments.required(names, "names"));
        namePrefixes = List.copyOf(Arguments.required(namePrefixes, "namePrefixes"));
        patterns = List.copyOf(Arguments.required(patterns, "patterns"));
        ignored = copy(Arguments.required(ignored, "ignored"));
        manifests = copy(Arguments.required(manifests, "manifests"));
    }

    /// `Set.copyOf` is slow for many similar texts.
    private static Set<String> copy(Set<String> texts) {
        return Collections.unmodifiableSet(new HashSet<>(texts));
    }

    /// All keys of the sources, except manifests.
    public static KeyScope all(List<String> sources) {
        return new KeyScope(sources, Set.of(), List.of(""), List.of(), Set.of(), Set.of());
    }

    /// The keys of one change that affect the job, in their order. If one of them is a template, all names count,
    /// because the new template can read them.
    public List<String> affected(List<String> changedKeys) {
        List<KeyPattern> parsed = patterns.stream().map(KeyPattern::parse).toList();
        List<String> read = select(
                changedKeys,
                name -> names.contains(name)
                        || namePrefixes.stream().anyMatch(name::startsWith)
                        || parsed.stream().anyMatch(each -> each.matches(name)));
        return read.stream().anyMatch(key -> key.endsWith(".peb")) ? select(changedKeys, name -> true) : read;
    }

    private List<String> select(List<String> keys, Predicate<String> isRead) {
        // The search for new overrides is quadratic in the sources, and runs on the node.
        Set<String> changed = sources.size() <= MAX_ORDERED_SOURCES ? new HashSet<>(keys) : Set.of();
        return keys.stream()
                .filter(key -> ManifestKey.matches(key)
                        ? manifests.contains(key)
                        : !ignored.contains(key) && namesOf(key, changed).anyMatch(isRead))
                .toList();
    }

    /// Omits a name that the same change overrides, so that a host that uses the value has to test it.
    private Stream<String> namesOf(String key, Set<String> changed) {
        return sources.stream().filter(key::startsWith).flatMap(source -> {
            String name = key.substring(source.length());
            return !changed.isEmpty()
                            && sources.stream()
                                    .skip(sources.lastIndexOf(source) + 1L)
                                    .anyMatch(later -> changed.contains(later + name))
                    ? Stream.empty()
                    : Stream.of(name);
        });
    }

    /// Omits the names, because a template can derive them from secrets.
    @Override
    public String toString() {
        return "KeyScope" + sources;
    }
}
