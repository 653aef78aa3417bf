package dev.rumor.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.net.CheckProbe;
import dev.rumor.net.CheckProbe.Result;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The only known host name is `app.test`. Its server never answers.
class CheckAttemptsTest {

    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final TargetPolicy policy = new TargetPolicy(List.of());
    private final ServerSocket server;

    CheckAttemptsTest() throws IOException {
        server = new ServerSocket(0, 8, LOOPBACK);
    }

    @AfterEach
    void close() throws IOException {
        server.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private static InetAddress[] lookUp(String host) throws UnknownHostException {
        if (!host.equals("app.test")) {
            throw new UnknownHostException(host);
        }
        return new InetAddress[] {LOOPBACK};
    }

    private Result run(CheckDefinition check) {
        CompletableFuture<Result> result = new CompletableFuture<>();
        CheckProbe probe = new CheckProbe(loops.next(), NioSocketChannel.class);
        new CheckAttempts(policy, probe, CheckAttemptsTest::lookUp).start(check, result::complete);
        return result.join();
    }

    @Test
    void thePolicyAppliesToTheResolvedAddressInEachRun() {
        int port = server.getLocalPort();
        CheckDefinition check = CheckDefinition.tcp("app.test:" + port).withTimeout(Duration.ofMinutes(1));
        assertThat(run(check).status()).isEqualTo(CheckStatus.PASSING);

        policy.declareOwnPort(new InetSocketAddress(LOOPBACK, port));
        assertThat(run(check))
                .isEqualTo(Result.critical("a check must not connect to a port of the daemon itself: " + port));
    }

    @Test
    void anUnknownNameIsCritical() {
        assertThat(run(CheckDefinition.tcp("other.test:" + server.getLocalPort())))
                .isEqualTo(Result.critical("cannot resolve the host name"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void aSilentServerIsCriticalAfterTheTimeout(String scheme) {
        CheckDefinition check = CheckDefinition.http(scheme + "://127.0.0.1:" + server.getLocalPort());
        Result result = run(check.withTimeout(Duration.ofMillis(50)));

        assertThat(result.status()).isEqualTo(CheckStatus.CRITICAL);
        assertThat(result.output()).startsWith("no answer within 50");
    }
}
