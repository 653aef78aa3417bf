package dev.rumor.broadcasts.consumers;

import dev.rumor.api.ConsumerStream;
import dev.rumor.api.NodeException;
import dev.rumor.api.RecordBatch;
import dev.rumor.client.ErrorCode;
import dev.rumor.host.ApiMapper;
import dev.rumor.host.NodeLoop;
import dev.rumor.host.records.EncodedRecords;
import dev.rumor.host.records.LogReader;
import dev.rumor.protocol.log.Origin;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Passes the records of a consumer to one connection. Any thread can call the methods of the interface.
final class ConsumerFeed implements ConsumerStream {

    /// The feed pauses at this number, so the last batch before the pause can exceed it.
    static final int MAX_UNACKNOWLEDGED = 65_536;

    interface Listener {
        void heard();

        void disconnected(boolean isByProgram);
    }

    private final NodeLoop node;
    private final LogReader reader;
    private final ConsumerProgress progress;
    private final ConsumerClient client;
    private final boolean isNew;
    private final Listener listener;
    private @Nullable Consumer<RecordBatch> receiver;
    private boolean isReading;
    private boolean isPaused;
    private boolean hasReachedEnd;
    private boolean hasRead;

    /// Null unless the process waits for a lease.
    private @Nullable CompletableFuture<Void> caughtUp;

    /// The acknowledgements after which it has caught up; negative until it has received all records.
    private long goal;

    private volatile boolean isCurrent;
    private volatile @Nullable NodeException endReason;

    ConsumerFeed(
            NodeLoop node,
            LogReader reader,
            ConsumerProgress progress,
            ConsumerClient client,
            boolean isNew,
            Listener listener) {
        this.node = node;
        this.reader = reader;
        this.progress = progress;
        this.client = client;
        this.isNew = isNew;
        this.listener = listener;
        reader.useSuffixes();
    }

    @Override
    public void next(Consumer<RecordBatch> newReceiver) {
        Runnable request = () -> {
            receiver = newReceiver;
            proceed();
        };
        if (!node.tryPost(request)) {
            newReceiver.accept(empty(true));
        }
    }

    /// Call this after an acknowledgement.
    void proceed() {
        if (endReason != null) {
            send(empty(true));
        } else if (receiver != null && !isReading && !isPaused && progress.pendingCount() < MAX_UNACKNOWLEDGED) {
            isReading = true;
            reader.next(this::received);
        }
        checkCaughtUp();
    }

    private void received(RecordBatch batch) {
        isReading = false;
        Optional<String> denial = client.denial().get();
        if (denial.isPresent()) {
            end(new NodeException(ErrorCode.DENIED, denial.get()), false);
            return;
        }
        forEachRange(batch, progress::delivered);
        reader.takeProgress().forEach(progress::pass);
        hasReachedEnd |= reader.isAtEnd();
        // The first batch has only the position. The reader then finds out whether the log still has the next records.
        isCurrent = isCurrent || !client.connection().resumes() || reader.isAtEnd() || hasRead && !reader.hasGapAhead();
        hasRead = true;
        send(batch);
        checkCaughtUp();
    }

    /// See [LeaseHolder#catchUp].
    CompletableFuture<Void> catchUp() {
        cancelCatchUp();
        CompletableFuture<Void> result = new CompletableFuture<>();
        caughtUp = result;
        goal = -1;
        checkCaughtUp();
        return result;
    }

    private void checkCaughtUp() {
        if (caughtUp == null) {
            return;
        } else if (goal < 0 && hasRead && reader.hasSentAll()) {
            goal = progress.acknowledgedCount() + progress.pendingCount();
        }
        if (goal >= 0 && progress.acknowledgedCount() >= goal) {
            caughtUp.complete(null);
            caughtUp = null;
        }
    }

    private void cancelCatchUp() {
        if (caughtUp != null) {
            caughtUp.cancel(false);
            caughtUp = null;
        }
    }

    interface RangeAction {
        void accept(Origin origin, long first, long last, boolean isGap);
    }

    static void forEachRange(RecordBatch batch, RangeAction action) {
        for (EncodedRecords.Range each : ((EncodedRecords) batch.records()).ranges()) {
            action.accept(each.run().origin(), each.first(), each.last(), false);
        }
        batch.gap()
                .ifPresent(gap ->
                        action.accept(ApiMapper.origin(gap.first()), gap.first().number(), gap.last(), true));
    }

    /// Call this each second. Returns whether the connection has had all records at some time since the last call.
    boolean tick() {
        checkCaughtUp();
        if (!isReading) {
            send(empty(false)); // the client would take a pause for a dead node
        }
        boolean wasAtEnd = hasReachedEnd || reader.isAtEnd();
        hasReachedEnd = false;
        return wasAtEnd;
    }

    private static RecordBatch empty(boolean isLast) {
        return new RecordBatch("", List.of(), Optional.empty(), isLast);
    }

    private void send(RecordBatch batch) {
        Consumer<RecordBatch> waiting = receiver;
        receiver = null;
        if (waiting != null) {
            waiting.accept(batch);
        }
    }

    /// See [LogReader#lose].
    boolean lose(Origin origin, long upTo) {
        return reader.lose(origin, upTo);
    }

    void end(NodeException reason, boolean isByProgram) {
        if (endReason == null) {
            endReason = reason;
            reader.close();
            cancelCatchUp();
            listener.disconnected(isByProgram);
            proceed();
        }
    }

    @Override
    public NodeException endReason() {
        return Objects.requireNonNullElseGet(endReason, NodeException::stopped);
    }

    @Override
    public boolean isPermitted() {
        return client.denial().get().isEmpty();
    }

    @Override
    public void close() {
        close(client.isInProcess());
    }

    @Override
    public void closedByProgram() {
        close(true);
    }

    private void close(boolean isByProgram) {
        node.tryPost(() ->
                end(new NodeException(ErrorCode.STOPPED, "the connection of the consumer was closed"), isByProgram));
    }

    @Override
    public boolean isNew() {
        return isNew;
    }

    @Override
    public boolean isCurrent() {
        return isCurrent;
    }

    @Override
    public void signal(boolean pauses) {
        node.tryPost(() -> {
            if (endReason == null) {
                isPaused = pauses;
                listener.heard();
                proceed();
            }
        });
    }
}
