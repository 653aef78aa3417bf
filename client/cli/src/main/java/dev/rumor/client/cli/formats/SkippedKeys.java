package dev.rumor.client.cli.formats;

import dev.rumor.client.RumorClient;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The keys of the parts of an input that a command has skipped. The input does not lack them, so `--prune` keeps them.
@NullMarked
public final class SkippedKeys {

    private Set<String> keys = new HashSet<>();
    private Set<String> prefixes = new HashSet<>();

    public void add(String key) {
        keys.add(key);
    }

    void addPrefix(String prefix) {
        prefixes.add(prefix);
    }

    /// Applies `--strip-prefix` and `--prefix`.
    void rename(String stripped, String added) {
        keys = renamed(keys, stripped, added);
        prefixes = renamed(prefixes, stripped, added);
    }

    private static Set<String> renamed(Set<String> names, String stripped, String added) {
        return names.stream()
                .filter(name -> name.startsWith(stripped))
                .map(name -> added + name.substring(stripped.length()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    public boolean contains(String key) {
        return keys.contains(key) || prefixes.stream().anyMatch(key::startsWith);
    }

    /// Names each key, because the plan of a deployment cannot keep a prefix.
    public Set<String> list(RumorClient client) {
        Set<String> all = new HashSet<>(keys);
        for (String prefix : prefixes) {
            client.forEachStableKey(prefix, each -> all.add(each.key()));
        }
        return all;
    }
}
