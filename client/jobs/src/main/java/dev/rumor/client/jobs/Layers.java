package dev.rumor.client.jobs;

import dev.rumor.client.LocalHost;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.shared.SignedSets;
import dev.rumor.client.text.KeyPattern;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.wire.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Verifies the keys of a job's prefixes on one host, and lets later prefixes override earlier ones.
@NullMarked
record Layers(Job job, LocalHost host, List<String> prefixes) {

    /// @param overridden the keys, also absent ones, that a later prefix hides
    /// @param unlisted the keys that the job ignores because no manifest lists them
    record Merged(JobData.Keys keys, Set<String> overridden, List<String> unlisted) {}

    Layers(Job job, LocalHost host) {
        this(job, host, job.sources().prefixesOf(host));
    }

    Set<String> manifests() {
        Set<String> keys = new TreeSet<>();
        if (!job.sources().signers().isEmpty()) {
            prefixes.forEach(prefix -> keys.addAll(SignedSets.manifestKeys(prefix)));
        }
        return keys;
    }

    List<String> watched() {
        return Stream.concat(prefixes.stream(), manifests().stream()).distinct().toList();
    }

    /// Saved keys are valid only for the settings that have selected and verified them.
    String fingerprint() {
        String selection =
                Sha256.hex(List.of(prefixes, job.patterns()).toString().getBytes(StandardCharsets.UTF_8));
        return selection + " " + String.join(" ", job.sources().signers());
    }

    /// Whether saved keys with this fingerprint are still valid. They remain so when a signer is added.
    boolean accepts(String saved) {
        return List.of(fingerprint().split(" ", -1)).containsAll(List.of(saved.split(" ", -1)));
    }

    /// Whether the key has a name whose value differs.
    boolean differs(String key, Map<String, ByteBuffer> before, Map<String, ByteBuffer> after) {
        return prefixes.stream()
                .filter(key::startsWith)
                .map(prefix -> key.substring(prefix.length()))
                .anyMatch(name -> !Objects.equals(before.get(name), after.get(name)));
    }

    /// @throws RumorException if the keys are incomplete or not signed
    Merged merge(KeyState state) {
        return merge(state, Map.of());
    }

    /// @param undeployed the keys that replace all keys of a prefix, and need no signature
    Merged merge(KeyState state, Map<String, Map<String, byte[]>> undeployed) {
        List<String> deployed = prefixes.stream()
                .filter(prefix -> undeployed.keySet().stream().noneMatch(prefix::startsWith))
                .toList();
        SortedMap<String, byte[]> trusted = new TreeMap<>(verify(deployed, state));
        undeployed.forEach((prefix, keys) -> {
            trusted.keySet().removeIf(key -> key.startsWith(prefix));
            trusted.putAll(keys);
        });
        Map<String, ByteBuffer> values = new TreeMap<>();
        Set<String> overridden = new HashSet<>();
        Map<String, String> winners = new HashMap<>();
        for (int k = 0; k < prefixes.size(); k++) {
            String prefix = prefixes.get(k);
            List<String> earlier = prefixes.subList(0, k);
            trusted.forEach((key, value) -> {
                if (key.startsWith(prefix) && isValue(key, value)) {
                    String name = key.substring(prefix.length());
                    values.put(name, ByteBuffer.wrap(value));
                    winners.put(name, key);
                    earlier.forEach(each -> overridden.add(each + name));
                }
            });
        }
        winners.values().forEach(overridden::remove); // with nested prefixes, a key has several names
        List<String> unlisted = state.values().keySet().stream()
                .filter(key -> !trusted.containsKey(key) && !ManifestKey.matches(key))
                .toList();
        return new Merged(new JobData.Keys(values, job.localFiles(), host), overridden, unlisted);
    }

    /// A signature of an outer prefix hides the manifests of the inner sets. To remove a file, a client deletes its
    /// key. An undo can also return to a manifest that lacks a key, so stable keys need only leave one file.
    ///
    /// @throws RumorException if the manifests no longer list a key that the job has installed
    void requireListed(JobData.Keys installed, Merged merged, KeyState state) {
        Predicate<String> isFile = KeyPattern.anyOf(job.patterns());
        boolean losesAllFiles = installed.values().keySet().stream().anyMatch(isFile)
                && merged.keys().values().keySet().stream().noneMatch(isFile);
        if (losesAllFiles || state.writes().staged().keySet().stream().anyMatch(manifests()::contains)) {
            merged.unlisted().stream()
                    .filter(key ->
                            !merged.overridden().contains(key) && isDropped(key, installed, merged.keys(), state))
                    .findFirst()
                    .ifPresent(key -> {
                        throw RumorException.failed("the manifest no longer lists '" + key
                                + "'; sign this key too, or delete it with --prune");
                    });
        }
    }

    private boolean isDropped(String key, JobData.Keys before, JobData.Keys after, KeyState state) {
        ByteBuffer value = ByteBuffer.wrap(state.values().getOrDefault(key, new byte[0]));
        return prefixes.stream()
                .filter(key::startsWith)
                .map(prefix -> key.substring(prefix.length()))
                .anyMatch(name -> value.equals(before.values().get(name))
                        && !value.equals(after.values().get(name)));
    }

    /// The tools of Consul create an empty key for each folder.
    private static boolean isValue(String key, byte[] value) {
        return !ManifestKey.matches(key) && !(key.endsWith("/") && value.length == 0);
    }

    private SortedMap<String, byte[]> verify(List<String> sources, KeyState state) {
        missingRight(sources, state).ifPresent(problem -> {
            throw RumorException.failed(problem);
        });
        List<String> signers = job.sources().signers();
        try {
            return signers.isEmpty() ? state.values() : SignedSets.verify(sources, signers, state.values());
        } catch (RumorException e) {
            throw missingRight(manifests(), state)
                    .map(problem -> RumorException.failed(e.getMessage() + "; " + problem))
                    .orElse(e);
        }
    }

    private static Optional<String> missingRight(Collection<String> keys, KeyState state) {
        return keys.stream()
                .filter(key -> !state.writes().isReadable(key))
                .findFirst()
                .map(key -> "the right 'get' is missing for '" + key + "'");
    }

    /// Whether only reverts have made the difference.
    boolean isRevert(JobData.Keys before, JobData.Keys after, KeyState state) {
        return before.localFiles().equals(after.localFiles())
                && !before.values().equals(after.values())
                && Stream.concat(before.values().keySet().stream(), after.values().keySet().stream())
                        .filter(name -> !Objects.equals(
                                before.values().get(name), after.values().get(name)))
                        .allMatch(name -> prefixes.stream()
                                .anyMatch(prefix -> state.writes().reverted().contains(prefix + name)));
    }
}
