package dev.rumor.client.cli;

import dev.rumor.client.Acknowledgement;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Status;
import dev.rumor.client.Wait;
import dev.rumor.client.cli.common.ReconnectingClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/// Reads lines and broadcasts them on a separate thread, without waiting for acknowledgements. So the command
/// can print results while it waits for more input.
///
/// This class sends the lines in batches. It sends a batch when the batch is full or when no more input is
/// available, so lines that are typed on a terminal are sent immediately. The daemon stores either all lines of
/// a batch or none. Therefore a line above the daemon's limit has its own batch. No batch is stored after one that
/// has failed. So a new connection replaces a lost one only while all sent lines are confirmed.
final class LineBroadcaster {

    private static final int MAX_BATCH_BYTES = 256 << 10;

    /// Added to the size of each line, to limit the number of empty lines in a batch.
    private static final int LINE_OVERHEAD_BYTES = 16;

    /// The maximum number of batches that were sent but not yet returned by [#next].
    private static final int MAX_PENDING_BATCHES = 64;

    /// @param first the number of the first line, counted from 1
    record Batch(long first, List<byte[]> payloads, long bytes, CompletableFuture<Acknowledgement> result) {

        int lines() {
            return payloads.size();
        }

        long last() {
            return first + lines() - 1;
        }

        Acknowledgement await() {
            try {
                return result.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof RumorException known ? known : e;
            }
        }
    }

    private static final Batch END = new Batch(0, List.of(), 0, null);

    private final ReconnectingClient client;
    private final String topic;
    private final Wait wait;
    private final LineReader lines;
    private final Duration restartTime;
    private final long maxPayload;
    private final long maxBatchBytes;

    private final BlockingQueue<Batch> batches = new LinkedBlockingQueue<>();
    private final Semaphore permits = new Semaphore(MAX_PENDING_BATCHES);
    private final Thread thread = new Thread(this::run, "rumor-lines");
    private volatile boolean stopped;

    private List<byte[]> collectedLines = new ArrayList<>();
    private long collectedBytes;
    private long firstLine = 1;
    private CompletableFuture<?> lastResult = CompletableFuture.completedFuture(null);

    /// @param restartTime how long a line waits for a daemon
    LineBroadcaster(ReconnectingClient client, String topic, Wait wait, LineReader lines, Duration restartTime) {
        Status.Limits limits = client.current().status().limits();
        this.client = client;
        this.topic = topic;
        this.wait = wait;
        this.lines = lines;
        this.restartTime = restartTime;
        this.maxPayload = limits.maxPayload();
        this.maxBatchBytes = batchBytes(limits, MAX_BATCH_BYTES);
        thread.setDaemon(true);
    }

    /// A batch must be a small part of the log. Otherwise, the log would exceed its limit and keep no older
    /// records.
    static long batchBytes(Status.Limits limits, long preferred) {
        long share = Math.max((limits.retainHard() - limits.retainBytes()) / 4, limits.retainHard() / 16);
        return share > 0 ? Math.min(share, preferred) : preferred;
    }

    LineBroadcaster start() {
        thread.start();
        return this;
    }

    /// Returns the batches in the order in which they were sent. Waits until the next batch is sent, but not for
    /// its result.
    ///
    /// @param beforeWaiting called if the caller must wait for the batch or for its result
    /// @return null after the last batch
    Batch next(Runnable beforeWaiting) throws InterruptedException {
        Batch batch = batches.poll();
        if (batch == null) {
            beforeWaiting.run();
            batch = batches.take();
        }
        if (batch == END) {
            return null;
        }
        if (!batch.result.isDone()) {
            beforeWaiting.run();
        }
        permits.release();
        return batch;
    }

    /// Stops sending.
    ///
    /// @return the batches that were sent but not yet returned by [#next]
    synchronized List<Batch> stop() {
        stopped = true;
        thread.interrupt();
        List<Batch> remaining = new ArrayList<>();
        batches.drainTo(remaining);
        remaining.remove(END);
        return remaining;
    }

    private void run() {
        try {
            broadcastLines();
        } catch (InterruptedException stoppedByCommand) {
            return;
        }
        batches.add(END);
    }

    private void broadcastLines() throws InterruptedException {
        try {
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                add(line);
            }
        } catch (IOException e) {
            addFailure(RumorException.failed("cannot read the input: " + e.getMessage()));
        } catch (RuntimeException | Error e) {
            // Without a last batch, the command would wait forever.
            addFailure(e);
        }
    }

    private void add(byte[] line) throws IOException, InterruptedException {
        boolean tooLarge = line.length > maxPayload;
        long cost = line.length + topic.getBytes(StandardCharsets.UTF_8).length + LINE_OVERHEAD_BYTES;
        if (tooLarge || collectedBytes + cost > maxBatchBytes) {
            sendCollectedLines();
        }
        collectedLines.add(line);
        collectedBytes += cost;
        if (tooLarge || collectedLines.size() == RumorClient.MAX_RECORDS || !lines.isReady()) {
            sendCollectedLines();
        }
    }

    private void sendCollectedLines() throws InterruptedException {
        if (!collectedLines.isEmpty()) {
            permits.acquire();
            if (lastResult.isDone() && !stopped) {
                awaitDaemon();
            }
            sendBatch();
        }
    }

    private void awaitDaemon() throws InterruptedException {
        try {
            client.awaitDaemon(restartTime);
        } catch (RumorException unreachable) {
            collectedLines.clear();
            addFailure(unreachable);
            stopped = true;
        }
    }

    /// Synchronized with [#stop], so that `stop` returns every batch that was sent.
    private synchronized void sendBatch() throws InterruptedException {
        if (stopped) {
            throw new InterruptedException();
        }
        long bytes = collectedLines.stream().mapToLong(line -> line.length).sum();
        Batch batch = new Batch(firstLine, collectedLines, bytes, broadcastCollectedLines());
        lastResult = batch.result;
        batches.add(batch);
        firstLine += collectedLines.size();
        collectedLines = new ArrayList<>();
        collectedBytes = 0;
    }

    /// After the first failure, no further batch is sent.
    private CompletableFuture<Acknowledgement> broadcastCollectedLines() {
        return client.current()
                .broadcastInSequence(topic, collectedLines, wait)
                .whenComplete((acknowledgement, failure) -> {
                    if (failure != null) {
                        stopped = true;
                    }
                });
    }

    /// Reports a failure to the command as the result of a batch without lines.
    private void addFailure(Throwable reason) throws InterruptedException {
        sendCollectedLines();
        batches.add(new Batch(firstLine, List.of(), 0, CompletableFuture.failedFuture(reason)));
    }
}
