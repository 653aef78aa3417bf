package dev.rumor.client.cli.signing;

import dev.rumor.client.Health;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.formats.InputKey;
import dev.rumor.client.shared.Manifest;
import dev.rumor.client.shared.SignedSets;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.wire.Sha256;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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
    private final List<String> keys;
    private final List<KeyChange> changes;

    private UnsignedWrites(RumorClient client, List<String> keys, List<KeyChange> changes) {
        this.stored = new StoredManifests(client);
        this.keys = keys;
        this.changes = changes;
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
        Set<String> all = new HashSet<>();
        String folder = "";
        for (String key : keys) {
            int length = key.lastIndexOf('/') + 1;
            if (length != folder.length() || !key.startsWith(folder)) {
                folder = key.substring(0, length);
                all.addAll(SignedSets.manifestKeys(folder));
            }
        }
        List<String> candidates = all.stream()
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .limit(MAX_FOLDERS)
                .collect(Collectors.toCollection(ArrayList::new));
        try {
            if (candidates.isEmpty() || !isReady()) {
                return;
            }
            Map<String, KeyChange> manifests = changesOf(ManifestKey::matches);
            List<String> written = keys.stream().filter(ManifestKey::matches).toList();
            while (!candidates.isEmpty()) {
                String key = candidates.remove(0);
                String prefix = Manifest.prefixOf(key);
                Optional<Manifest> manifest = manifest(key, manifests.get(key));
                if (manifest.isPresent()) {
                    candidates.removeIf(inner -> inner.startsWith(prefix));
                    problem(manifest.get())
                            .or(() -> written.contains(key) && !manifests.containsKey(key)
                                    ? otherSigner(key, manifest.get())
                                    : Optional.empty())
                            .ifPresent(text -> stdio.printError(warning(text, prefix)));
                } else if (written.contains(key)) {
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
        Health health = stored.client().status().health();
        return health.synchronised() && health.keys().problem().isEmpty();
    }

    /// A revert also restores the signature, whose signer the jobs may no longer list.
    private Optional<String> otherSigner(String key, Manifest restored) {
        return stored.previous(key)
                .filter(replaced -> !replaced.signer().equals(restored.signer()))
                .map(replaced -> "the restored set " + restored.prefix()
                        + " has another signer, so jobs keep their files unless they list it");
    }

    private static String warning(String problem, String prefix) {
        return "warning: " + problem + "; sign the whole set with 'rumor import DIR --prefix " + prefix
                + " --sign', or use deploy with --sign";
    }

    private Map<String, KeyChange> changesOf(Predicate<String> selection) {
        Map<String, KeyChange> selected = new HashMap<>();
        changes.stream().filter(each -> selection.test(each.key())).forEach(each -> selected.put(each.key(), each));
        return selected;
    }

    private Optional<Manifest> manifest(String key, @Nullable KeyChange change) {
        return change == null
                ? stored.find(key)
                : Optional.ofNullable(change.value()).flatMap(value -> Manifest.read(key, value));
    }

    private Optional<String> problem(Manifest manifest) {
        String prefix = manifest.prefix();
        Map<String, String> signed = manifest.hashes();
        List<String> affected = Stream.concat(
                        keys.contains(prefix + ManifestKey.NAME) ? signed.keySet().stream() : Stream.empty(),
                        keys.stream().filter(key -> key.startsWith(prefix)).sorted())
                .filter(key -> key.startsWith(prefix) && !ManifestKey.matches(key))
                .toList();
        Map<String, KeyChange> changed = changesOf(key -> key.startsWith(prefix));
        Map<String, String> current = changed.keySet().containsAll(affected) ? Map.of() : stored.hashes(prefix);
        return affected.stream()
                .filter(key -> !Objects.equals(signed.get(key), resultingHash(changed.get(key), current.get(key))))
                .max(Comparator.comparing(signed::containsKey))
                .map(key -> "'" + key + "' does not match the signed set " + prefix + ", so jobs with signers "
                        + (signed.containsKey(key) ? "keep their files" : "ignore it"));
    }

    private static @Nullable String resultingHash(@Nullable KeyChange change, @Nullable String current) {
        if (change == null) {
            return current;
        }
        return change.value() == null ? null : Sha256.hex(change.value());
    }
}
