package dev.rumor.consul.kv;

import dev.rumor.api.KeyView;
import dev.rumor.api.Session;
import dev.rumor.client.security.Rights;
import dev.rumor.consul.index.ContentVersion;
import dev.rumor.consul.index.IndexKind;
import dev.rumor.consul.index.Indexes;
import dev.rumor.consul.index.Numbering;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// The keys of one moment with their indexes.
record NumberedKeys(KeyView view, Numbering numbering) {

    /// @param task must be short, because no other read gets indexes meanwhile. It can continue on another thread
    ///     after [Numbering#detach]
    static <T> CompletableFuture<T> read(
            Session session, Indexes indexes, IndexKind kind, Function<NumberedKeys, CompletableFuture<T>> task) {
        return indexes.inOrder(() -> {
            CompletableFuture<KeyView> view = session.view();
            if (!view.isDone()) {
                return view.thenCompose(_ -> read(session, indexes, kind, task));
            }
            // Cancelling the result of thenCompose would not cancel the task of a worker.
            KeyView keys = view.join();
            return task.apply(new NumberedKeys(keys, indexes.numbering(kind, Indexes.Source.KEYS, keys.hash())));
        });
    }

    ContentVersion versionOf(KeyPair pair) {
        return numbering.key(pair.key(), pair.hash(), pair.written());
    }

    /// See [Numbering#noteDeletions]. A key that the client may not read is not missing.
    void noteDeletions(String prefix, Rights rights) {
        numbering.noteDeletions(
                prefix,
                each -> rights.allows(Rights.Action.GET, each) && view.get(each).isEmpty());
    }

    ContentVersion versionOfMissing(String key) {
        return numbering.key(key, Numbering.ABSENT, Instant.EPOCH);
    }
}
