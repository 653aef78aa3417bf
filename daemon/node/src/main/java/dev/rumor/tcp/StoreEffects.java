package dev.rumor.tcp;

import dev.rumor.host.records.Subscriptions;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.storage.log.Store;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;

/// Performs the effects that change the store, and reports each change to the subscriptions.
@NullMarked
final class StoreEffects {

    private final Store store;
    private final Subscriptions subscriptions;
    private final Function<Effect.AppendOwn, Run> encoder;
    private final Logger log;

    StoreEffects(Store store, Subscriptions subscriptions, Function<Effect.AppendOwn, Run> encoder, Logger log) {
        this.store = store;
        this.subscriptions = subscriptions;
        this.encoder = encoder;
        this.log = log;
    }

    void append(Effect.Append append, Event cause) {
        append(append.run(), isUrgent(cause));
    }

    void appendOwn(Effect.AppendOwn own) {
        append(encoder.apply(own), true);
    }

    /// A peer says whether a client waits for the receipts of its runs.
    private static boolean isUrgent(Event event) {
        return !(event instanceof Event.Received(long _, Message.Runs runs))
                || runs.delivery().isReceiptUrgent();
    }

    private void append(Run run, boolean isUrgent) {
        if (isUrgent) {
            store.append(run);
        } else {
            store.appendDeferred(run);
        }
        subscriptions.logs().setAppended(run);
    }

    void skip(Effect.Skip skip) {
        store.skip(skip.origin(), skip.gap());
        subscriptions.logs().skipped(skip);
    }

    void move(Effect.MoveRecords move) {
        store.moveRecords(move.from(), move.after(), move.to());
        subscriptions.recordsMoved(move);
    }

    void forget(Effect.Forget forget) {
        store.forget(forget.origin());
        subscriptions.logForgotten(forget.origin());
    }

    void saveEntry(Effect.SaveEntry save) {
        store.saveEntry(save.entry());
        subscriptions.entrySaved(save.entry());
    }

    void deleteEntry(Effect.DeleteEntry delete) {
        store.deleteEntry(delete.entry());
        subscriptions.logs().entryDeleted(delete.entry());
    }

    void saveClusterVersion(Effect.SaveClusterVersion save) {
        store.saveClusterVersion(save.version());
        log.info("the cluster version is now {}; older releases cannot join any more", save.version());
    }
}
