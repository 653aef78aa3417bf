package dev.rumor.client.cli.signing;

import dev.rumor.client.Health;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.formats.InputKey;
import dev.rumor.client.text.ManifestKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Warns of changes that jobs with signers will not install.
@NullMarked
public final class UnsignedWrites {

    /// Each folder costs a request, and an import can have thousands. The outermost folders come first.
    private static final int MAX_FOLDERS = 32;

    private final StoredManifests stored;
    private final SortedSet<String> keys;
    private final Map<String, KeyChange> changes = new HashMap<>();

    private UnsignedWrites(RumorClient client, List<String> keys, List<KeyChange> changes) {
        this.stored = new StoredManifests(client);
        this.keys = new TreeSet<>(keys);
        changes.forEach(each -> this.changes.put(each.key(), each));
    }

    /// @param changes written or only planned
    public static void warn(RumorClient client, List<KeyChange> changes, Stdio stdio) {
        new UnsignedWrites(client, changes.stream().map(KeyChange::key).toList(), changes).print(stdio);
    }

    public static void warnOfInput(RumorClient client, List<InputKey> changes, Stdio stdio) {
        warn(client, changes.stream().map(InputKey::change).toList(), stdio);
    }

    /// For written values that only the node knows.
    public static void warnOfKeys(RumorClient client, List<String> keys, Stdio stdio) {
        new UnsignedWrites(client, keys, List.of()).print(stdio);
    }

    private void print(Stdio stdio) {
        List<String> candidates = keys.stream()
                .flatMap(key -> SignedSets.manifestKeys(key).stream())
                .distinct()
                .sorted(Comparator.comparingInt(String::length))
                .limit(MAX_FOLDERS)
                .collect(Collectors.toCollection(ArrayList::new));
        try {
            if (candidates.isEmpty() || !isReady()) {
                return;
            }
            while (!candidates.isEmpty()) {
                String key = candidates.remove(0);
                String prefix = Manifest.prefixOf(key);
                Optional<Manifest> manifest = manifest(key);
                if (manifest.isPresent()) {
                    candidates.removeIf(inner -> inner.startsWith(prefix));
                    problem(manifest.get()).ifPresent(text -> stdio.printError(warning(text, prefix)));
                } else if (keys.contains(key)) {
                    stdio.printError(
                            warning(prefix + " loses its signature, so jobs with signers keep their files", prefix));
                }
            }
        } catch (RumorException unavailable) {
            // The result of the command does not depend on this advice.
        }
    }

    /// A node that is not ready accepts writes, but lets reads wait.
    private boolean isReady() {
        return stored.client()
                .health()
                .filter(Health::synchronised)
                .filter(health -> health.keys().problem().isEmpty())
                .isPresent();
    }

    private static String warning(String problem, String prefix) {
        return "warning: " + problem + "; sign the whole set with 'rumor import DIR --prefix " + prefix
                + " --sign', or use deploy with --sign";
    }

    private Optional<Manifest> manifest(String key) {
        KeyChange change = changes.get(key);
        return change == null
                ? stored.find(key)
                : Optional.ofNullable(change.value()).flatMap(value -> Manifest.read(key, value));
    }

    private Optional<String> problem(Manifest manifest) {
        String prefix = manifest.prefix();
        Map<String, String> signed = manifest.hashes();
        List<String> affected = Stream.concat(
                        keys.contains(prefix + ManifestKey.NAME) ? signed.keySet().stream() : Stream.empty(),
                        keys.stream())
                .filter(key -> key.startsWith(prefix) && !ManifestKey.matches(key))
                .toList();
        Map<String, String> current = changes.keySet().containsAll(affected) ? Map.of() : stored.hashes(prefix);
        return affected.stream()
                .filter(key -> !Objects.equals(signed.get(key), resultingHash(key, current)))
                .max(Comparator.comparing(signed::containsKey))
                .map(key -> "'" + key + "' does not match the signed set " + prefix + ", so jobs with signers "
                        + (signed.containsKey(key) ? "keep their files" : "ignore it"));
    }

    private @Nullable String resultingHash(String key, Map<String, String> current) {
        KeyChange change = changes.get(key);
        if (change == null) {
            return current.get(key);
        }
        return change.value() == null ? null : Manifest.hash(change.value());
    }
}
