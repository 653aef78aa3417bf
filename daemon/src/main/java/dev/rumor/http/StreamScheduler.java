package dev.rumor.http;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Shares the event loop between streams and other requests. Streams write for a short time, and then the loop
/// reads from its sockets again. A change for thousands of watchers therefore delays a request only by that time.
///
/// Used on the HTTP event loop only.
@NullMarked
final class StreamScheduler {

    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    /// Each turn starts at most this many streams, and writes at least this many comments if they are due.
    private static final int STREAMS_PER_TURN = 16;

    /// New streams wait while the ready streams have more data than this. Otherwise all watchers that reconnect
    /// after a restart would hold their first batch at the same time.
    private static final long MAX_READY_BYTES = 8 << 20;

    private final EventLoop loop;
    private final long quietNanos;
    private final boolean writesComments;
    private final SequencedSet<ResponseStream> starting = new LinkedHashSet<>();

    /// The streams that have data to write, with its size.
    private final SequencedMap<ResponseStream, Long> ready = new LinkedHashMap<>();

    /// The streams that wait for a part, with the time of their next comment. The earliest time is the first.
    private final SequencedMap<ResponseStream, Long> quiet = new LinkedHashMap<>();

    /// The streams that have written their part. They request the next one together at the end of the turn, because
    /// each single request would wake a thread of the node.
    private final Queue<ResponseStream> finished = new ArrayDeque<>();

    private long readyBytes;
    private boolean hasTurn;
    private boolean hasTimer;

    /// @param quietTime after this time without data, a stream checks its source, and may write a comment
    StreamScheduler(EventLoop loop, Duration quietTime, boolean writesComments) {
        this.writesComments = writesComments;
        this.loop = loop;
        this.quietNanos = quietTime.toNanos();
    }

    void start(ResponseStream stream) {
        starting.add(stream);
        requestTurn();
    }

    void addReady(ResponseStream stream) {
        ready.put(stream, stream.partBytes());
        readyBytes += stream.partBytes();
        requestTurn();
    }

    void addFinished(ResponseStream stream) {
        finished.add(stream);
        requestTurn();
    }

    void markQuiet(ResponseStream stream) {
        quiet.putLast(stream, System.nanoTime() + quietNanos);
        startTimer();
    }

    void remove(ResponseStream stream) {
        starting.remove(stream);
        quiet.remove(stream);
        Long bytes = ready.remove(stream);
        readyBytes -= bytes == null ? 0 : bytes;
    }

    /// The loop runs a scheduled task after it has read from its sockets. It would run another task before that.
    private void requestTurn() {
        if (!hasTurn) {
            hasTurn = true;
            loop.schedule(this::runTurn, 0, TimeUnit.NANOSECONDS);
        }
    }

    private void startTimer() {
        if (!hasTimer && !quiet.isEmpty()) {
            hasTimer = true;
            long delay = Math.max(quiet.firstEntry().getValue() - System.nanoTime(), quietNanos / STREAMS_PER_TURN);
            loop.schedule(this::timerExpired, delay, TimeUnit.NANOSECONDS);
        }
    }

    private void timerExpired() {
        hasTimer = false;
        requestTurn();
    }

    private void runTurn() {
        long end = System.nanoTime() + TURN_NANOS;
        try {
            for (int k = 0; k < STREAMS_PER_TURN && !starting.isEmpty() && readyBytes < MAX_READY_BYTES; k++) {
                starting.removeFirst().requestPart();
            }
            for (int k = 0; !ready.isEmpty() && (k == 0 || System.nanoTime() - end < 0); k++) {
                Map.Entry<ResponseStream, Long> next = ready.pollFirstEntry();
                readyBytes -= next.getValue();
                next.getKey().writeChunk();
            }
            for (int k = 0; isCommentDue() && (k < STREAMS_PER_TURN || System.nanoTime() - end < 0); k++) {
                quiet.pollFirstEntry().getKey().keepAlive(writesComments);
            }
            while (!finished.isEmpty()) {
                finished.remove().requestPart();
            }
        } finally {
            hasTurn = false;
            if (!starting.isEmpty() || !ready.isEmpty() || isCommentDue()) {
                requestTurn();
            }
            startTimer();
        }
    }

    private boolean isCommentDue() {
        return !quiet.isEmpty() && quiet.firstEntry().getValue() - System.nanoTime() <= 0;
    }
}
