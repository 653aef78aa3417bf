package dev.rumor.client.cli.signing;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.HistoryEntry;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.shared.Manifest;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.wire.Sha256;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Reads the stable manifests of a cluster. They protect writers against mistakes, so any valid signature counts.
@NullMarked
record StoredManifests(RumorClient client) {

    Optional<KeyValue> value(String key) {
        return client.getStable(key, "", Duration.ZERO);
    }

    /// Also returns nothing if the client may not get the key.
    Optional<Manifest> find(String key) {
        try {
            return value(key).flatMap(stored -> Manifest.read(key, stored.value()));
        } catch (RumorException e) {
            if (e.code() != ErrorCode.DENIED) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /// The manifest that the last write of the key has replaced.
    Optional<Manifest> previous(String key) {
        return client.readHistory(HistoryQuery.ofKey(key).limit(2)).entries().stream()
                .skip(1)
                .map(HistoryEntry::value)
                .filter(value -> !value.isDeleted())
                .findFirst()
                .flatMap(value -> Manifest.read(key, value.value()));
    }

    /// The manifests of the longer prefixes.
    List<String> keysBelow(String prefix) {
        return hashes(prefix).keySet().stream()
                .filter(key -> ManifestKey.matches(key) && !key.equals(prefix + ManifestKey.NAME))
                .sorted()
                .toList();
    }

    /// The hashes of the stable values, by key.
    Map<String, String> hashes(String prefix) {
        Map<String, String> hashes = new HashMap<>();
        client.forEachStableKey(prefix, each -> hashes.put(each.key(), Sha256.hex(each.value())));
        return hashes;
    }
}
