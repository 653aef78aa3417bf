package dev.rumor.tcp.channel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.security.NodeSecurity;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.nio.file.Path;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuthenticationHandlerTest {

    @ParameterizedTest
    @CsvSource({", EdDSA", "ecdsa_secp256r1_sha256, EC"})
    void nodesPreferEd25519ButServeALibraryWithoutIt(String onlyScheme, String algorithm, @TempDir Path directory)
            throws Exception {
        NodeSecurity security = TlsPipe.securityWithSecret(directory);
        SSLEngine engine = security.tcpContext(false).newEngine(null);
        SSLParameters parameters = engine.getSSLParameters();
        if (onlyScheme != null) {
            parameters.setSignatureSchemes(new String[] {onlyScheme});
        }
        engine.setSSLParameters(parameters);
        EmbeddedChannel server = new EmbeddedChannel();
        AuthenticationHandler.addTo(server, security, true, Runnable::run);
        SslHandler tls = new SslHandler(engine);
        tls.setHandshakeTimeoutMillis(0);
        EmbeddedChannel client = new EmbeddedChannel(tls);

        while (!client.outboundMessages().isEmpty()) {
            TlsPipe.transfer(client, server);
            TlsPipe.transfer(server, client);
        }

        assertThat(engine.getSession().getPeerCertificates()[0].getPublicKey().getAlgorithm())
                .isEqualTo(algorithm);
    }
}
