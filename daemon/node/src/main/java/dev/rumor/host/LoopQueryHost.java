package dev.rumor.host;

import dev.rumor.client.wire.Sha256;
import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.query.QueryHost;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Runs the questions to the members on the event loop of a node.
@NullMarked
public record LoopQueryHost(
        ProtocolNode node,
        BiConsumer<List<Long>, Message> sender,
        ScheduledExecutorService loop,
        @Nullable Signatures signatures)
        implements QueryHost {

    @Override
    public String cluster() {
        return node.settings().cluster();
    }

    @Override
    public Status status() {
        return node.status();
    }

    @Override
    public KnownMembers members() {
        return node.knownMembers().orElseThrow();
    }

    @Override
    public void send(List<Long> links, Message message) {
        sender.accept(links, message);
    }

    @Override
    public long nanos() {
        return System.nanoTime();
    }

    @Override
    public Runnable schedule(long delayNanos, Runnable task) {
        Future<?> timer = loop.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
        return () -> timer.cancel(false);
    }

    @Override
    public long randomId() {
        return new SecureRandom().nextLong();
    }

    @Override
    public String digest(byte[] content) {
        return Base64.getEncoder().encodeToString(Sha256.newDigest().digest(content));
    }
}
