package dev.rumor.tcp;

import io.netty.channel.Channel;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Computes the TLS handshakes of this process. Many of them arrive together when a partition heals, and on an event
/// loop they would delay the heartbeats of the existing links.
///
/// The thread exists only while it has work.
@NullMarked
final class HandshakeThread {

    /// A node usually opens a few connections at the same time.
    private static final int USUAL_BACKLOG = 4;

    private static final ThreadPoolExecutor EXECUTOR = new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("rumor-handshakes").factory());

    private HandshakeThread() {}

    /// Skips the steps of a connection that has ended while they were waiting.
    static Executor of(Channel channel) {
        return step -> EXECUTOR.execute(() -> {
            if (channel.isOpen()) {
                step.run();
            }
        });
    }

    static boolean isOverloaded() {
        return EXECUTOR.getQueue().size() > USUAL_BACKLOG;
    }
}
