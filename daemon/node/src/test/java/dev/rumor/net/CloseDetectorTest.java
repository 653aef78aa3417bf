package dev.rumor.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.unix.Errors.NativeIoException;
import java.io.IOException;
import java.net.SocketException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CloseDetectorTest {

    /// Closes itself after an error, as the handlers of the daemon do.
    private static final class Connection extends EmbeddedChannel {
        private final CloseDetector detector = CloseDetector.addTo(this);
        private final IOException writeError;

        Connection(IOException writeError) {
            super(new ChannelInboundHandlerAdapter() {
                @Override
                public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                    context.close();
                }
            });
            this.writeError = writeError;
        }

        @Override
        protected void doWrite(ChannelOutboundBuffer buffer) throws IOException {
            throw writeError;
        }

        boolean isClosedByOtherSide() {
            assertThat(isActive()).isFalse();
            return detector.isClosedByOtherSide(this);
        }
    }

    private static void assertSide(IOException error, boolean isOtherSide) {
        Connection reading = new Connection(error);
        reading.pipeline().fireExceptionCaught(error);
        assertThat(reading.isClosedByOtherSide()).as("a read").isEqualTo(isOtherSide);

        Connection writing = new Connection(error);
        writing.writeAndFlush(Unpooled.EMPTY_BUFFER);
        assertThat(writing.isClosedByOtherSide()).as("a write").isEqualTo(isOtherSide);

        Connection withoutPromise = new Connection(error);
        withoutPromise.writeAndFlush(Unpooled.EMPTY_BUFFER, withoutPromise.voidPromise());
        assertThat(withoutPromise.isClosedByOtherSide()).as("no promise").isEqualTo(isOtherSide);
    }

    /// ECONNRESET, EPIPE, ETIMEDOUT, EHOSTUNREACH and ENETUNREACH.
    @ParameterizedTest
    @CsvSource({"104, true", "32, true", "110, false", "113, false", "101, false"})
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the exception needs the native library for Linux")
    void onlyAResetComesFromTheOtherSide(int error, boolean isOtherSide) {
        Epoll.ensureAvailability();
        assertSide(new NativeIoException("call", -error), isOtherSide);
    }

    @ParameterizedTest
    @CsvSource({"Connection reset, true", "Broken pipe, true", "Connection timed out, false", "No route to host, false"
    })
    void withoutEpollTheTextDecides(String text, boolean isOtherSide) {
        assertSide(new SocketException(text), isOtherSide);
    }

    @Test
    void theFirstCauseCounts() {
        IOException reset = new SocketException("Broken pipe");
        Connection timedOut = new Connection(reset);
        timedOut.pipeline().fireExceptionCaught(new SocketException("Connection timed out"));
        timedOut.pipeline().fireExceptionCaught(reset);
        assertThat(timedOut.isClosedByOtherSide()).isFalse();

        Connection closedHere = new Connection(reset);
        closedHere.close();
        closedHere.pipeline().fireExceptionCaught(reset);
        assertThat(closedHere.isClosedByOtherSide()).isFalse();

        Connection atEndOfInput = new Connection(reset);
        atEndOfInput.write(Unpooled.EMPTY_BUFFER);
        atEndOfInput.unsafe().close(atEndOfInput.newPromise());
        assertThat(atEndOfInput.isClosedByOtherSide()).isTrue();
    }
}
