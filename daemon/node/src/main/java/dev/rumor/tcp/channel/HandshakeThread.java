package dev.rumor.tcp.channel;

import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.util.Comparator;
import java.util.concurrent.Executor;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/// Computes the TLS handshakes of this process. Many of them arrive together when a partition heals, and on an event
/// loop they would delay the heartbeats of the existing links.
///
/// In the order of arrival, an overloaded thread would begin each handshake shortly before its timeout, and complete
/// none. It therefore first continues the handshakes that have begun, and then begins the newest one. The others reach
/// their timeout without having cost anything.
///
/// The thread exists only while it has work.
@NullMarked
public final class HandshakeThread {

    /// A node usually opens a few connections at the same time.
    private static final int USUAL_BACKLOG = 4;

    private static final AttributeKey<Boolean> HAS_BEGUN = AttributeKey.valueOf("rumor.handshake");
    private static final AtomicLong ARRIVALS = new AtomicLong();

    /// @param rank the step with the lowest rank runs first
    private record Step(Channel channel, Runnable work, long rank) implements Runnable {
        @Override
        public void run() {
            if (channel.isOpen()) {
                channel.attr(HAS_BEGUN).set(true);
                work.run();
            }
        }
    }

    private static final ThreadPoolExecutor EXECUTOR = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new PriorityBlockingQueue<>(USUAL_BACKLOG, Comparator.comparingLong(step -> ((Step) step).rank)),
            Thread.ofPlatform().daemon().name("rumor-handshakes").factory());

    private HandshakeThread() {}

    /// For a connection that this node has accepted.
    public static Executor ofAccepted(Channel channel) {
        return work -> add(channel, work, hasBegun(channel));
    }

    /// For a connection that this node has opened. The peer has worked on it before the first step of this node.
    static Executor ofDialled(Channel channel) {
        channel.attr(HAS_BEGUN).set(true); // the first message needs a new key
        return work -> add(channel, work, true);
    }

    private static void add(Channel channel, Runnable work, boolean continues) {
        // Under a lasting overload, the thread never reaches the steps of the connections that have timed out.
        EXECUTOR.getQueue().removeIf(step -> !((Step) step).channel.isOpen());
        long arrival = ARRIVALS.incrementAndGet();
        EXECUTOR.execute(new Step(channel, work, continues ? arrival : Long.MAX_VALUE - arrival));
    }

    /// Whether this process has worked for the connection.
    static boolean hasBegun(Channel channel) {
        return channel.hasAttr(HAS_BEGUN);
    }

    public static boolean isOverloaded() {
        return EXECUTOR.getQueue().size() > USUAL_BACKLOG;
    }
}
