package dev.rumor.tcp.channel;

import dev.rumor.host.DropCounter;
import dev.rumor.host.DropReason;
import dev.rumor.net.Sockets;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Limits the connections of peers, or those of clients: their number, their memory, and the number of frames
/// that each can send per event loop iteration.
///
/// Incomplete frames and unsent data use memory. If all connections together exceed the limit, the one that has
/// used memory for longest without interruption is closed. A normal connection releases its memory within
/// moments, so this affects only connections that stopped sending or reading.
public final class ConnectionLimits {

    /// An incomplete frame must grow by this size, or be completed, within [#PROGRESS_SECONDS].
    static final int MIN_PROGRESS_BYTES = 64 << 10;

    static final int PROGRESS_SECONDS = 15;

    /// Maximum number of frames that the host processes per event loop iteration, for all connections together.
    /// The limit keeps iterations short, so that new connections do not wait long.
    private static final int MAX_FRAMES_PER_ITERATION = 4_096;

    private static final int MIN_FRAMES_PER_CONNECTION = 16;

    /// A few frames can take long, because a node that catches up verifies the signature of each run. Its
    /// heartbeats, its other links and the other nodes of its event loop must not wait for all of them.
    public static final Duration MAX_TIME_PER_ITERATION = Duration.ofMillis(10);

    private static final long IDLE_NANOS = Duration.ofMinutes(1).toNanos();

    /// Memory that Netty uses for an unsent message in addition to its bytes.
    private static final int MESSAGE_OVERHEAD_BYTES = 256;

    private final int maxConnections;
    private final long maxBytes;
    private final DropCounter drops;
    private final AddressShares shares = new AddressShares();

    /// The oldest connection comes first.
    private final Set<LimitedConnection> connections = new LinkedHashSet<>();

    /// The connections that use memory. The connection that has used memory for longest comes first.
    private final Set<LimitedConnection> buffering = new LinkedHashSet<>();

    private long bufferedBytes;

    public ConnectionLimits(int maxConnections, long maxBytes, DropCounter drops) {
        this.maxConnections = maxConnections;
        this.maxBytes = maxBytes;
        this.drops = drops;
    }

    /// The memory limit for all peers, and also for all clients: an eighth of the heap, but at least 16 MiB and
    /// at most 256 MiB.
    public static long maxBufferedBytes() {
        return Math.clamp(Runtime.getRuntime().maxMemory() / 8, 16L << 20, 256L << 20);
    }

    public boolean isFull() {
        return connections.size() >= maxConnections;
    }

    public long bufferedBytes() {
        return bufferedBytes;
    }

    public int size() {
        return connections.size();
    }

    /// Adds a connection, even if the limit is reached.
    ///
    /// @param onClose receives the reason before the connection is closed because of a limit
    public LimitedConnection add(Channel channel, Consumer<String> onClose) {
        LimitedConnection connection = new LimitedConnection(channel, onClose);
        connections.add(connection);
        shares.add(channel);
        channel.closeFuture().addListener(closed -> connection.remove());
        return connection;
    }

    /// If the limit is reached and another address has more than its share, closes the connection of that address
    /// that has been idle for longest.
    public void makeRoomFor(Channel channel) {
        // A node can exceed the limit with the connections that it opens itself.
        while (isFull() && shares.largest() > shares.count(channel) + 1) {
            int largest = shares.largest();
            connections.stream()
                    .filter(each -> shares.count(each.channel) == largest)
                    .max(Comparator.comparingLong(LimitedConnection::idleNanos))
                    .orElseThrow()
                    .close(
                            DropReason.ADDRESS_LIMIT,
                            "its address uses " + largest + " of " + maxConnections
                                    + " connections, and another address has connected");
        }
    }

    /// Finds the connection to close when a new one exceeds the limit: the oldest connection that never sent a
    /// request, or else the one that has been idle for longest, but at least for a minute.
    public Optional<LimitedConnection> longestIdle() {
        return connections.stream()
                .filter(each -> !buffering.contains(each) && each.idleNanos() >= IDLE_NANOS)
                .max(Comparator.comparingLong(LimitedConnection::idleNanos));
    }

    /// One connection. Its methods run on its event loop.
    public final class LimitedConnection {
        private final Channel channel;
        private final Consumer<String> onClose;
        private boolean hasSentFrame;
        private long lastActive;
        private long frames;
        private int framesInIteration;
        private long nanosInIteration;
        private int incompleteBytes;
        private long receiveBufferBytes;
        private long unsentBytes;
        private boolean progressCheckScheduled;
        private boolean resumeScheduled;

        private LimitedConnection(Channel channel, Consumer<String> onClose) {
            this.channel = channel;
            this.onClose = onClose;
        }

        public void frameReceived() {
            hasSentFrame = true;
            lastActive = System.nanoTime();
            frames++;
            framesInIteration++;
        }

        /// Counts the time for a frame towards [#hasReachedFrameLimit].
        public void frameProcessed(long nanos) {
            nanosInIteration += nanos;
        }

        /// Called when a client receives records. A client that waits for new records sends nothing, but is not
        /// idle.
        public void markActive() {
            lastActive = System.nanoTime();
        }

        /// Whether this connection has used its number of frames, or its time, in this iteration. The caller then
        /// stops reading from it until [#resetFrameCount] calls `resume`.
        public boolean hasReachedFrameLimit() {
            int share = Math.max(MIN_FRAMES_PER_CONNECTION, MAX_FRAMES_PER_ITERATION / Math.max(1, connections.size()));
            return framesInIteration >= share || nanosInIteration >= MAX_TIME_PER_ITERATION.toNanos();
        }

        /// Called after each read.
        ///
        /// @param resume called in the next iteration if this connection has reached its limit; processes the
        ///     frames that have already arrived
        public void resetFrameCount(Runnable resume) {
            if (!hasReachedFrameLimit()) {
                beginIteration();
            } else if (!resumeScheduled) {
                resumeScheduled = true;
                // A task that is not scheduled would run before the event loop reads from the other connections.
                channel.eventLoop()
                        .schedule(
                                () -> {
                                    resumeScheduled = false;
                                    beginIteration();
                                    resume.run();
                                },
                                0,
                                TimeUnit.NANOSECONDS);
            }
        }

        private void beginIteration() {
            framesInIteration = 0;
            nanosInIteration = 0;
        }

        public long idleNanos() {
            return hasSentFrame ? System.nanoTime() - lastActive : Long.MAX_VALUE;
        }

        /// Called after each read with the size of the incomplete frame.
        ///
        /// @param bufferBytes the memory that the frame uses
        public void setIncompleteFrame(int receivedBytes, int bufferBytes) {
            incompleteBytes = receivedBytes;
            updateMemory(bufferBytes, unsentBytes);
            if (receivedBytes > 0 && !progressCheckScheduled) {
                progressCheckScheduled = true;
                scheduleProgressCheck();
            }
        }

        /// Called after each write. The data counts as unsent only while the channel is not writable.
        public void bytesWritten(int bytes) {
            if (!channel.isWritable()) {
                updateMemory(receiveBufferBytes, unsentBytes + bytes + MESSAGE_OVERHEAD_BYTES);
            }
        }

        /// Called when the channel is writable again.
        public void bytesSent() {
            updateMemory(receiveBufferBytes, 0);
        }

        private void updateMemory(long newReceiveBufferBytes, long newUnsentBytes) {
            if (newReceiveBufferBytes == receiveBufferBytes && newUnsentBytes == unsentBytes
                    || !connections.contains(this)) {
                return;
            }
            bufferedBytes += newReceiveBufferBytes + newUnsentBytes - receiveBufferBytes - unsentBytes;
            receiveBufferBytes = newReceiveBufferBytes;
            unsentBytes = newUnsentBytes;
            if (newReceiveBufferBytes + newUnsentBytes > 0) {
                buffering.add(this);
            } else {
                buffering.remove(this);
            }
            while (bufferedBytes > maxBytes) {
                LimitedConnection oldest = buffering.iterator().next();
                oldest.close(
                        DropReason.MEMORY_LIMIT,
                        "unfinished requests and unread responses use more than " + maxBytes
                                + " bytes of memory, and those of this connection are the oldest");
            }
        }

        private void scheduleProgressCheck() {
            long framesNow = frames;
            int bytesNow = incompleteBytes;
            channel.eventLoop().schedule(() -> checkProgress(framesNow, bytesNow), PROGRESS_SECONDS, TimeUnit.SECONDS);
        }

        private void checkProgress(long framesBefore, int bytesBefore) {
            boolean isSlow = frames == framesBefore && incompleteBytes - bytesBefore < MIN_PROGRESS_BYTES;
            // While this node does not read from the connection, its frame cannot grow.
            boolean isRead = channel.config().isAutoRead();
            progressCheckScheduled = channel.isOpen() && incompleteBytes > 0;
            if (progressCheckScheduled && isSlow && isRead) {
                close(
                        DropReason.SLOW_FRAME,
                        "it sends too slowly: a frame must be complete or grow by " + MIN_PROGRESS_BYTES
                                + " bytes within " + PROGRESS_SECONDS + " s");
            } else if (progressCheckScheduled) {
                scheduleProgressCheck();
            }
        }

        public void close(DropReason reason, String why) {
            drops.add(reason, "closed the connection to " + Sockets.text(channel.remoteAddress()) + ": " + why);
            remove();
            onClose.accept(why);
            channel.close();
        }

        private void remove() {
            updateMemory(0, 0);
            connections.remove(this);
            shares.remove(channel);
        }
    }
}
