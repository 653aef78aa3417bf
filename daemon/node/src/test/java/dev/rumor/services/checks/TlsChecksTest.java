package dev.rumor.services.checks;

import static dev.rumor.client.CheckStatus.PASSING;
import static dev.rumor.services.checks.CheckedServers.OK;
import static dev.rumor.services.checks.CheckedServers.redirect;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.net.CheckProbe.Result;
import dev.rumor.security.TestAuthority;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SNIHostName;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsChecksTest {

    @AutoClose
    private final CheckedServers servers = new CheckedServers();

    @TempDir
    private Path directory;

    private TestAuthority authority;

    @BeforeEach
    void trustAnAuthorityBehindDamagedEntries() throws Exception {
        authority = new TestAuthority();
        String damaged =
                "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n-----BEGIN CERTIFICATE-----\nMI\n";
        Path bundle = Files.createDirectory(directory.resolve("trusted")).resolve("bundle");
        Files.writeString(bundle, ("\uFEFF" + damaged + authority.markedPem()).replace("\n", "\r\n"));
        servers.environment.put("SSL_CERT_FILE", bundle.toString());
    }

    private String serve(String name, int days, String... answers) throws Exception {
        File pem = authority.issueForHost(directory.resolve(name), name, days).toFile();
        JdkSslContext tls =
                (JdkSslContext) SslContextBuilder.forServer(pem, pem).build();
        return "app.test:" + servers.serve(tls.context().getServerSocketFactory(), answers);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
        app.test, 1,  '',   false, PASSING,  connected with TLS
        shop,     1,  shop, false, PASSING,  connected with TLS
        shop,     1,  '',   false, CRITICAL, not valid for this server name
        app.test, 1,  shop, false, CRITICAL, not valid for this server name
        app.test, -1, '',   false, CRITICAL, has expired
        shop,     -1, a_b,  true,  PASSING,  connected with TLS
        """)
    void theCertificateMustBeValidForTheServerName(
            String issuedFor, int days, String name, boolean skips, CheckStatus status, String output)
            throws Exception {
        String address = serve(issuedFor, days, OK, OK);
        Result tcp = servers.run(CheckDefinition.tcp(address)
                .withTls(true)
                .withTlsServerName(name)
                .withSkipVerify(skips));
        Result http = servers.run(CheckDefinition.http("https://" + address)
                .withTlsServerName(name)
                .withSkipVerify(skips));

        assertThat(tcp.output()).endsWith(output);
        assertThat(List.of(tcp.status(), http.status())).containsOnly(status);
    }

    @ParameterizedTest
    @CsvSource({"trusted, HTTP status 200", "absent, TLS failed: this host does not trust the certificate"})
    void authoritiesCanBeInADirectory(String name, String output) throws Exception {
        servers.environment.put("SSL_CERT_FILE", directory + "/missing");
        servers.environment.put("SSL_CERT_DIR", directory + "/missing::" + directory.resolve(name));
        assertThat(servers.run(CheckDefinition.http("https://" + serve("app.test", 1, OK)))
                        .output())
                .isEqualTo(output);
    }

    @Test
    void theServerNameStaysInItsOrigin() throws Exception {
        String first = serve("shop", 1, redirect(302, "next"), redirect(302, "//" + serve("app.test", 1, OK)));
        CheckDefinition check = CheckDefinition.http("https://" + first)
                .withTlsServerName("shop")
                .withFollowRedirects(true);

        assertThat(servers.run(check).status()).isEqualTo(PASSING);
        assertThat(servers.serverNames)
                .isEqualTo(Stream.of("shop", "shop", "app.test")
                        .map(SNIHostName::new)
                        .toList());
    }
}
