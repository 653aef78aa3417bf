package dev.rumor.net;

import dev.rumor.client.CheckStatus;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.NullMarked;

/// Opens one connection of a check, and runs a [CheckExchange] on it.
@NullMarked
public final class CheckProbe {

    /// @param output contains neither the request nor text of the server, because other members can read it
    /// @param detail the output of a script, which can contain secrets and so stays on this member
    /// @param isRefused whether the settings of the daemon forbid the target
    public record Result(CheckStatus status, String output, String detail, boolean isRefused) {

        public Result(CheckStatus status, String output, String detail) {
            this(status, output, detail, false);
        }

        public Result(CheckStatus status, String output) {
            this(status, output, "");
        }

        public static Result critical(String output) {
            return new Result(CheckStatus.CRITICAL, output);
        }
    }

    private final EventLoop loop;
    private final Class<? extends Channel> channelType;
    private final CheckTls tls;

    /// @param environment can name the certificate authorities of the host
    public CheckProbe(EventLoop loop, Class<? extends Channel> channelType, Map<String, String> environment) {
        this.loop = loop;
        this.channelType = channelType;
        this.tls = new CheckTls(environment);
    }

    /// Blocks until there is a result. Returns nothing if no address accepts the connection.
    ///
    /// @param deadline in the time of [System#nanoTime]
    public Optional<Result> run(CheckExchange exchange, List<InetSocketAddress> addresses, long deadline)
            throws InterruptedException, TimeoutException {
        Optional<SSLEngine> engine = tls.engine(exchange.check);
        for (int k = 0; k < addresses.size(); k++) {
            // An address that drops packets must leave time for the others.
            int left = addresses.size() - k;
            long nanos = deadline - System.nanoTime();
            int limit = left == 1 ? 0 : Math.clamp(TimeUnit.NANOSECONDS.toMillis(nanos / left), 1, Integer.MAX_VALUE);
            ChannelFuture connection = connect(addresses.get(k), limit, channel -> exchange.start(channel, engine));
            try {
                if (!connection.await(nanos, TimeUnit.NANOSECONDS)) {
                    throw new TimeoutException();
                }
                if (connection.isSuccess()) {
                    return Optional.of(exchange.await(deadline));
                }
            } finally {
                Loops.post(loop, connection.channel()::close);
            }
        }
        return Optional.empty();
    }

    private ChannelFuture connect(InetSocketAddress address, int timeoutMillis, Consumer<Channel> onConnected) {
        return new Bootstrap()
                .group(loop)
                .channel(channelType)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMillis)
                // Some servers answer and close without reading the request, so a write can fail.
                .option(ChannelOption.AUTO_CLOSE, false)
                .handler(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelActive(ChannelHandlerContext context) {
                        onConnected.accept(context.channel());
                    }
                })
                .connect(address);
    }
}
