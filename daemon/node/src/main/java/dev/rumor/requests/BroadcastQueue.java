package dev.rumor.requests;

import dev.rumor.api.Callbacks;
import dev.rumor.api.NodeException;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RecordId;
import dev.rumor.client.RumorException;
import dev.rumor.client.Wait;
import dev.rumor.host.Callback;
import dev.rumor.host.NodeLoop;
import dev.rumor.host.records.RequestHandler;
import dev.rumor.protocol.log.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.NullUnmarked;

/// Combines the records that the application broadcasts during one iteration of the event loop, so that they share a
/// request, a run and a packet. The first record does not wait. All methods can be called on any thread.
@NullUnmarked
final class BroadcastQueue {
    /// Each batch costs a system call for each member. A full batch still fits into the send buffer of a
    /// connection.
    private static final int MAX_BATCH_BYTES = 192 << 10;

    private final NodeLoop host;
    private final RequestHandler requests;
    private final WriteWindow window;

    /// The batch that accepts more records, or null.
    private Batch open;

    /// Whether the node has got a batch in this iteration of the event loop.
    private boolean isBusy;

    BroadcastQueue(NodeLoop host, RequestHandler requests, WriteWindow window) {
        this.window = window;
        this.requests = requests;
        this.host = host;
    }

    /// @param record an encoded record
    CompletableFuture<RecordId> add(byte[] record) {
        Checks.fitsIntoLog(requests, 1, record.length);
        window.acquire(WriteWindow.OVERHEAD_BYTES + Run.RECORD_OVERHEAD_BYTES + record.length);
        return addToBatch(record);
    }

    private synchronized CompletableFuture<RecordId> addToBatch(byte[] record) {
        // The log refuses a batch as a whole, although it could hold each record.
        long limit = Math.min(MAX_BATCH_BYTES, requests.maxBroadcastBytes() / 4);
        if (open != null && open.bytes + record.length <= limit) {
            return open.add(record);
        }
        endBatch();
        open = new Batch();
        CompletableFuture<RecordId> id = open.add(record);
        if (!isBusy) {
            submit();
        }
        return id;
    }

    /// Call this before each other request, so that it keeps its place between earlier and later records.
    synchronized void endBatch() {
        submit();
        open = null;
    }

    private void submit() {
        Batch batch = open;
        if (batch != null && !batch.isSubmitted) {
            batch.isSubmitted = true;
            // The batch accepts more records until the event loop takes it.
            if (!host.tryPost(() -> requests.broadcast(take(batch), Wait.local(), batch))) {
                batch.failed(new NodeException(ErrorCode.STOPPED, Answer.STOPPED));
            }
        }
    }

    private synchronized Run.Draft take(Batch batch) {
        open = open == batch ? null : open;
        if (!isBusy && !host.loop().isShutdown()) {
            isBusy = true;
            host.runAfterNextRead(this::resume);
        }
        return new Run.Draft(batch.records);
    }

    private synchronized void resume() {
        isBusy = false;
        submit();
    }

    /// Also submits the next batch, because a node that has stopped does not call [#resume] any more.
    private synchronized void discard(Batch batch) {
        open = open == batch ? null : open;
        resume();
    }

    private final class Batch implements Callback<Acknowledgement> {
        private final List<byte[]> records = new ArrayList<>();
        private final List<CompletableFuture<RecordId>> futures = new ArrayList<>();
        private int bytes;
        private boolean isSubmitted;

        private CompletableFuture<RecordId> add(byte[] record) {
            CompletableFuture<RecordId> id = new CompletableFuture<>();
            records.add(record);
            futures.add(id);
            bytes += Run.RECORD_OVERHEAD_BYTES + record.length;
            return id;
        }

        private void leaveWindow() {
            window.release(bytes + (long) records.size() * WriteWindow.OVERHEAD_BYTES);
        }

        /// Waking another thread takes time. The event loop therefore first sends the records, and receives them for
        /// the other nodes on this loop. The subscribers of these nodes then share a thread with the futures.
        @Override
        public void succeeded(Acknowledgement result) {
            leaveWindow();
            Runnable complete =
                    () -> Callbacks.runAll(futures.size(), k -> futures.get(k).complete(result.id(k)));
            Callbacks.of(host.loop()).execute(complete, host::runAfterNextRead);
        }

        @Override
        public void failed(NodeException reason) {
            discard(this);
            leaveWindow();
            Throwable failure = new CompletionException(RumorException.of(reason.code(), reason.getMessage()));
            Callbacks.startThread(
                    () -> Callbacks.runAll(futures.size(), k -> futures.get(k).completeExceptionally(failure)));
        }
    }
}
