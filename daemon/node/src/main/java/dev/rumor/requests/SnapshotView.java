package dev.rumor.requests;

import dev.rumor.api.KeyView;
import dev.rumor.api.Principal;
import dev.rumor.client.AttributedValue;
import dev.rumor.client.security.Rights;
import dev.rumor.host.KeyMapper;
import dev.rumor.host.KeyWatchers;
import dev.rumor.state.KeyEntry;
import dev.rumor.state.Snapshot;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Applies the rights of a client to a snapshot of the map.
record SnapshotView(Snapshot snapshot, KeyWatchers watchers, Principal client) implements KeyView {

    @Override
    public Optional<AttributedValue> get(String key) {
        Checks.allow(client.rights().denial(Rights.Action.GET, key));
        return Optional.ofNullable(snapshot.get(key)).map(KeyMapper::attributed);
    }

    @Override
    public Iterator<AttributedValue> list(String prefix, String from) {
        Rights rights = client.rights();
        return rights.watchDenial(prefix).isPresent()
                ? Collections.emptyIterator()
                : snapshot.stream(prefix, from)
                        .filter(entry -> rights.allows(Rights.Action.GET, entry.key()))
                        .map(KeyMapper::attributed)
                        .iterator();
    }

    @Override
    public Iterator<String> keysToDelete(String prefix) {
        Checks.allow(client.rights().denial(Rights.Action.SET, prefix));
        return snapshot.stream(prefix).map(KeyEntry::key).iterator();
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
