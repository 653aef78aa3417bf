package dev.rumor.requests;

import dev.rumor.api.KeyView;
import dev.rumor.api.Principal;
import dev.rumor.client.KeyValue;
import dev.rumor.client.security.Rights;
import dev.rumor.keys.watch.KeyWatchers;
import dev.rumor.keys.watch.ShownKeys;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.usage.ReadNotes;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Applies the rights of a client to a snapshot of the map.
record SnapshotView(ShownKeys snapshot, KeyWatchers watchers, Principal client, ReadNotes notes) implements KeyView {

    @Override
    public Optional<KeyValue> get(String key) {
        Checks.allow(client.rights().denial(Rights.Action.GET, key));
        return snapshot.get(key);
    }

    @Override
    public Iterator<KeyValue> list(String prefix, String from) {
        Rights rights = client.rights();
        return rights.watchDenial(prefix).isPresent()
                ? Collections.emptyIterator()
                : snapshot.stream(prefix, from)
                        .filter(entry -> rights.allows(Rights.Action.GET, entry.key()))
                        .iterator();
    }

    @Override
    public Optional<KeyValue> read(String key) {
        Optional<KeyValue> found = get(key);
        notes.got(key, found.orElse(null), snapshot.staged());
        return found;
    }

    @Override
    public Iterator<KeyValue> readAll(String prefix) {
        return notes.listed(prefix, snapshot.staged(), list(prefix));
    }

    @Override
    public Iterator<KeyValue> readNames(String prefix) {
        notes.listedNames(prefix, snapshot.staged());
        return list(prefix);
    }

    @Override
    public <T> CompletableFuture<T> blockedUntil(CompletableFuture<T> change, String key, boolean isPrefix) {
        notes.blocked(key, isPrefix, change);
        return change;
    }

    @Override
    public Iterator<String> keysToDelete(String prefix) {
        Checks.allow(client.rights().denial(Rights.Action.SET, prefix));
        // A staged deletion hides a key that other members still show.
        Stream<String> onlyStaged = snapshot.staged().stream(prefix, prefix, Stream.empty())
                .map(each -> each.key())
                .filter(key -> snapshot.stable().get(key) == null);
        return Stream.concat(snapshot.stable().stream(prefix).map(KeyEntry::key), onlyStaged)
                .iterator();
    }

    @Override
    public long hash() {
        return snapshot.visibleHash();
    }

    @Override
    public CompletableFuture<Boolean> awaitChange(String key, boolean isPrefix) {
        return watchers.waiters().await(snapshot, key, isPrefix);
    }
}
