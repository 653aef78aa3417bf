package dev.rumor.api;

import dev.rumor.client.HistoryPage;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.Purged;
import dev.rumor.client.Revert;
import dev.rumor.client.RevertProgress;
import dev.rumor.client.RevertReport;
import dev.rumor.client.Wait;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The requests of a [Session] about earlier values. The rules of a session apply.
public interface History {

    /// Needs the rights of [Session#get] or [Session#list]. A page has one entry, or at most about 512 KiB.
    ///
    /// @param after see [Session#get]
    CompletableFuture<HistoryPage> read(HistoryQuery query, String after);

    /// Changes nothing. Fails with `NOT_KNOWN` if the history does not reach back far enough.
    ///
    /// @param progress runs on threads of the node, and must not block
    CompletableFuture<RevertReport> plan(Revert revert, Consumer<RevertProgress> progress);

    default CompletableFuture<RevertReport> plan(Revert revert) {
        return plan(revert, step -> {});
    }

    /// Needs the rights to read and to write the keys. Fails like [#plan], and with `CONDITION_FAILED` if a key
    /// changes meanwhile. If only some records of the plan were written, the code is `OUTCOME_UNKNOWN`.
    CompletableFuture<RevertReport> revert(Revert revert, WriteNote note, Wait wait, Consumer<RevertProgress> progress);

    default CompletableFuture<RevertReport> revert(Revert revert, WriteNote note, Wait wait) {
        return revert(revert, note, wait, step -> {});
    }

    /// Erases all values of a key except the current one. Needs the right `admin`. Fails with `CONDITION_FAILED` or
    /// `NOT_KNOWN` before any change, and with `OUTCOME_UNKNOWN` if too few members confirm the erasure.
    ///
    /// @param wait the members that must have erased the values; [Wait#local] means [Purged#DEFAULT_WAIT]
    /// @param deleteBroadcasts whether the members may delete retained broadcasts that precede the values
    CompletableFuture<Purged> purge(String key, boolean deleteBroadcasts, WriteNote note, Wait wait);
}
