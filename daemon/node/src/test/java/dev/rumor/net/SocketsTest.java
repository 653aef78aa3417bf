package dev.rumor.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.Address;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Errors.NativeIoException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.channels.ClosedChannelException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SocketsTest {

    private final Address listen = new Address("h", 80);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        98 | the port is in use
        99 | this machine has no such address
        13 | permission denied; ports below 1024 need special privileges
        """)
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the exception needs the native library for Linux")
    void theReasonDependsOnTheErrorNumberAndNotOnTheText(int error, String reason) {
        Epoll.ensureAvailability();
        assertThat(Sockets.listenFailure(listen, new NativeIoException("bind", -error)))
                .hasMessage("cannot listen on h:80: " + reason);
    }

    @Test
    void a_program_is_on_the_same_host_if_it_uses_the_same_address() {
        InetSocketAddress local = new InetSocketAddress("192.0.2.1", 7400);
        assertThat(Sockets.isSameHost(local, new InetSocketAddress("192.0.2.1", 50_000)))
                .isTrue();
        assertThat(Sockets.isSameHost(local, new InetSocketAddress("::1", 50_000)))
                .isTrue();
        assertThat(Sockets.isSameHost(local, new InetSocketAddress("192.0.2.2", 50_000)))
                .isFalse();
    }

    @Test
    void anUnknownErrorKeepsTheTextOfTheSystem() {
        assertThat(Sockets.listenFailure(listen, new BindException("Adresse déjà utilisée")))
                .hasMessage("cannot listen on h:80: Adresse déjà utilisée");
    }

    @Test
    void theReasonOfAConnectionErrorOmitsTheSystemCall() {
        String refused = "finishConnect(..) failed with error(-111): Connection refused: /127.0.0.1:9999";
        assertThat(Sockets.reason(new IOException(refused))).isEqualTo("Connection refused");
        String named = "finishConnect(..) failed with error(-111): Connection refused: n1/127.0.0.1:9999";
        assertThat(Sockets.reason(new IOException(named))).isEqualTo("Connection refused");
        String reset = "recvAddress(..) failed with error(-104): Connection reset by peer";
        assertThat(Sockets.reason(new IOException(reset))).isEqualTo("Connection reset by peer");
        assertThat(Sockets.reason(new ClosedChannelException())).isEqualTo("the connection was closed");
    }
}
