package dev.rumor.api;

import dev.rumor.client.KeyValue;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The keys of one moment, as one client sees them. Any thread can read a view. It holds old values in memory, so
/// keep it only for one answer. Unlike a [Session], a view throws a [NodeException].
public interface KeyView {

    /// Needs the right `get`. An invalid key has no value.
    Optional<KeyValue> get(String key);

    /// The values that the client may get, sorted by key.
    default Iterator<KeyValue> list(String prefix) {
        return list(prefix, prefix);
    }

    /// Like [#list(String)], but skips the keys before `from` without visiting them.
    Iterator<KeyValue> list(String prefix, String from);

    /// Like [#get], for a value that the client receives. Only the `read` methods make it a user of keys.
    Optional<KeyValue> read(String key);

    /// Like [#list(String)], for values that the client receives.
    Iterator<KeyValue> readAll(String prefix);

    /// Like [#readAll], if the client receives only the keys.
    Iterator<KeyValue> readNames(String prefix);

    /// The client has read a key or a prefix, and counts as its watcher until the future ends. Returns this future.
    <T> CompletableFuture<T> blockedUntil(CompletableFuture<T> change, String key, boolean isPrefix);

    /// All keys with a prefix, for a client that has the right `set` for the whole prefix. The client may lack the
    /// right `get`, so it must not learn the result.
    Iterator<String> keysToDelete(String prefix);

    /// Changes with every key, and is equal on nodes that have the same writes.
    long hash();

    /// Completes when the key differs from this view; rarely also without a change. The future has no deadline and
    /// does not hold the view: cancel it to stop waiting. It completes on a thread of the node, so its callbacks
    /// must only pass a task to another thread.
    ///
    /// @param isPrefix whether to wait for all keys that begin with this text
    CompletableFuture<Boolean> awaitChange(String key, boolean isPrefix);
}
