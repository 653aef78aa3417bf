package dev.rumor.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.api.Authenticator;
import dev.rumor.client.security.Rights;
import dev.rumor.consul.query.ConsulDialect;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslContext;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLSession;
import org.junit.jupiter.api.Test;

/// Uses channels without sockets, so that a client can be on another host.
class AccessControlTest {

    private static final class NoClients implements Authenticator {

        @Override
        public boolean awaitsGrants() {
            return false;
        }

        @Override
        public boolean mayLackGrants() {
            return false;
        }

        @Override
        public Optional<CompletableFuture<Void>> delayOfWrites(Rights client) {
            return Optional.empty();
        }

        @Override
        public SslContext httpsContext() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<Rights> rightsOfBearer(String bearer) {
            return Optional.empty();
        }

        @Override
        public Optional<Rights> rightsOfCertificate(SSLSession session) {
            return Optional.empty();
        }

        @Override
        public void onChange(Runnable listener) {}
    }

    private static EmbeddedChannel from(String address) {
        return new EmbeddedChannel() {
            @Override
            protected InetSocketAddress localAddress0() {
                return new InetSocketAddress("192.0.2.1", 1);
            }

            @Override
            protected InetSocketAddress remoteAddress0() {
                return new InetSocketAddress(address, 1);
            }
        };
    }

    @Test
    void anotherHostNeedsEncryptionAndGetsNoLoopbackRights() {
        AccessControl access = new AccessControl(new NoClients(), new ConsulDialect(Optional.of(Rights.ALL)));
        Route route = Route.get("/", request -> ApiResponse.text(""));
        DefaultHttpRequest request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/");
        assertThat(access.authenticate(from("::1"), route, null)).isEqualTo(Rights.ALL);
        assertThatThrownBy(() -> access.authenticate(from("192.0.2.2"), route, null))
                .hasMessageContaining("requires a token");
        assertThatThrownBy(() -> access.checkEncryption(from("192.0.2.2"), route, request))
                .hasMessageContaining("https://");
    }
}
