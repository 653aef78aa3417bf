package dev.rumor.net;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.net.CheckProbe.Result;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.NullMarked;

/// The request and the answer of a check on one connection. The first result counts.
@NullMarked
public abstract sealed class CheckExchange permits GrpcCheckExchange, HttpCheckExchange, TcpCheckExchange {

    final CheckDefinition check;
    private final CompletableFuture<Result> result = new CompletableFuture<>();

    CheckExchange(CheckDefinition check) {
        this.check = check;
    }

    /// Adds the handlers of the protocol and sends the request. The TLS handshake, if any, has succeeded.
    abstract void begin(ChannelPipeline pipeline);

    final void start(Channel channel, Optional<SSLEngine> engine) {
        ChannelPipeline pipeline = channel.pipeline();
        if (engine.isEmpty()) {
            beginAndWatch(pipeline);
            return;
        }
        SslHandler tls = new SslHandler(engine.get());
        tls.setHandshakeTimeoutMillis(0); // the timeout of the check applies
        Failures duringHandshake = new Failures();
        pipeline.addLast(tls, duringHandshake);
        tls.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                pipeline.remove(duringHandshake);
                beginAndWatch(pipeline);
            } else {
                fail(CheckTls.describe(done.cause()));
            }
        });
    }

    private void beginAndWatch(ChannelPipeline pipeline) {
        try {
            begin(pipeline);
        } catch (IllegalArgumentException e) {
            fail("the request of the check is invalid"); // the exception can quote a header
        }
        pipeline.addLast(new Failures());
    }

    final Result await(long deadline) throws InterruptedException, TimeoutException {
        try {
            return result.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    final boolean isFinished() {
        return result.isDone();
    }

    final void finish(CheckStatus status, String output) {
        result.complete(new Result(status, output));
    }

    final void fail(String output) {
        finish(CheckStatus.CRITICAL, output);
    }

    void closed() {
        fail("the server closed the connection without an answer");
    }

    void broken(Throwable thrown) {
        fail(Sockets.cause(thrown) instanceof SSLException ? CheckTls.describe(thrown) : "the connection was lost");
    }

    private final class Failures extends ChannelInboundHandlerAdapter {

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            closed();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable thrown) {
            broken(thrown);
        }
    }
}
