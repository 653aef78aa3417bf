package dev.rumor.requests;

import dev.rumor.api.Batches;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.Principal;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.security.Rights;
import dev.rumor.keys.watch.KeyWatcher;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// The batches of a watcher, without the keys that its client may not get. The cursors name the readable parts of the
/// prefix, so the stream ends when these parts change. The client then continues as after any lost connection.
@NullMarked
final class PermittedKeys implements Batches<KeyBatch> {
    private final KeyWatcher watcher;
    private final List<String> prefixes;
    private final Rights rights;
    private final Principal client;
    private final Runnable onClose;

    /// @param rights those of the client at the start
    PermittedKeys(KeyWatcher watcher, List<String> prefixes, Rights rights, Principal client, Runnable onClose) {
        this.watcher = watcher;
        this.prefixes = prefixes;
        this.rights = rights;
        this.client = client;
        this.onClose = onClose;
        watcher.setReadable(readable(rights));
    }

    /// Refuses a client that may get no part of any prefix.
    static void check(List<String> prefixes, Rights rights) {
        if (prefixes.stream().allMatch(each -> rights.watchDenial(each).isPresent())) {
            Checks.allow(prefixes.stream().findFirst().flatMap(rights::watchDenial));
        }
    }

    private List<String> readable(Rights of) {
        return prefixes.stream().flatMap(each -> of.readable(each).stream()).toList();
    }

    @Override
    public void next(Consumer<KeyBatch> receiver) {
        watcher.next(batch -> {
            if (isPermitted()) {
                receiver.accept(filter(batch));
            } else {
                close();
                receiver.accept(new KeyBatch(List.of(), true));
            }
        });
    }

    @Override
    public boolean isPermitted() {
        Rights current = client.rights();
        return current.equals(rights) || readable(current).equals(readable(rights));
    }

    @Override
    public void close() {
        onClose.run();
        watcher.close();
    }

    /// Removes the events of keys that the client may not get.
    private KeyBatch filter(KeyBatch batch) {
        return rights.allows(Rights.Action.GET, "")
                ? batch
                : new KeyBatch(batch.events().stream().filter(this::maySee).toList(), batch.isLast(), batch.readable());
    }

    private boolean maySee(KeyEvent event) {
        if (event instanceof KeyEvent.Changed changed) {
            return rights.allows(Rights.Action.GET, changed.value().key());
        }
        if (event instanceof KeyEvent.Conflict conflict) {
            return rights.allows(Rights.Action.GET, conflict.winner().key());
        }
        return event instanceof KeyEvent.Live || event instanceof KeyEvent.Reset;
    }
}
