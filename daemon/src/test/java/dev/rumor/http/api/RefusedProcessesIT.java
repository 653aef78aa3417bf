package dev.rumor.http.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.NodeApi;
import dev.rumor.client.security.CertifiedKey;
import dev.rumor.http.HttpLimits;
import dev.rumor.http.HttpServer;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.TestNodes;
import dev.rumor.security.TestAuthority;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.helpers.NOPLogger;

/// The node learns that a process still runs, also if it refuses the credentials of that process.
class RefusedProcessesIT {

    private static final long ID = 0xf123456789abcdefL;
    private static final String PROCESS = "?process=f123456789abcdef";
    private static final String ACK = "/v1/consumers/purge/ack";
    private static final String RECORDS = "/v1/consumers/purge/records";
    private static final String KEYS = "/v1/watches/shop/keys";

    @TempDir
    private Path directory;

    private final TestNodes nodes = new TestNodes();
    private final List<Object> refused = new CopyOnWriteArrayList<>();
    private TestAuthority authority;
    private HttpServer server;

    @BeforeEach
    void start() throws Exception {
        authority = new TestAuthority("EC");
        String pem = authority.issue(file("n1.pem"), "default/node/n1").toString();
        String ca = Files.writeString(file("ca"), authority.markedPem()).toString();
        String access = Files.writeString(file("access"), "web write news").toString();
        var settings = Map.of("tls-cert", pem, "tls-key", pem, "tls-ca", ca, "access-file", access);
        NodeApi node =
                AssembledNode.of(nodes.start("n1", settings).ready().join()).api();
        var observed = (NodeApi) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {NodeApi.class}, (_, method, arguments) -> {
                    if (method.getName().equals("processRefused")) {
                        refused.add(arguments[0]);
                    }
                    return method.invoke(node, arguments);
                });
        server = HttpServer.listen(
                new InetSocketAddress("127.0.0.1", 0), new HttpLimits(64, 16), _ -> {}, NOPLogger.NOP_LOGGER);
        server.secure(node.authenticator().orElseThrow());
        server.serve(Routes.of(observed, new Routes.Options(false, false, false), null, null, server.loop()), Set.of());
    }

    @AfterEach
    void stop() {
        server.close();
        nodes.close();
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private HttpRequest.Builder post(String scheme, String path) {
        return HttpRequest.newBuilder(
                        URI.create(scheme + "://127.0.0.1:" + server.address().getPort() + path))
                .POST(BodyPublishers.noBody());
    }

    private int statusWithUnknownToken(String path) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request =
                    post("http", path).header("Authorization", "Bearer revoked").build();
            return client.send(request, BodyHandlers.discarding()).statusCode();
        }
    }

    private HttpResponse<String> send(Path certificate, String path) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(
                CertifiedKey.read(certificate, certificate).keyManagers(),
                InsecureTrustManagerFactory.INSTANCE.getTrustManagers(),
                null);
        try (HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
            return client.send(post("https", path).build(), BodyHandlers.ofString());
        }
    }

    @Test
    void eachRouteReportsAnUnknownTokenWithAValidProcess() throws Exception {
        for (String path : List.of(RECORDS, ACK, KEYS, "/v1/watches/shop/ack")) {
            refused.clear();
            for (String query : List.of("", "?process=7", "?process=" + "0".repeat(16), PROCESS)) {
                assertThat(statusWithUnknownToken(path + query)).isEqualTo(401);
            }
            assertThat(refused).as(path).containsExactly(ID);
        }
    }

    @Test
    void aMissingRightIsReportedAndAnotherErrorIsNot() throws Exception {
        Path web = authority.issue(file("web.pem"), "default/client/web");
        assertThat(send(web, ACK + PROCESS).statusCode()).isEqualTo(404);
        assertThat(refused).isEmpty();

        assertThat(send(web, RECORDS + PROCESS).statusCode()).isEqualTo(403);
        assertThat(send(web, KEYS + PROCESS).statusCode()).isEqualTo(403);
        assertThat(refused).containsExactly(ID, ID);
    }

    @Test
    void aCertificateThatIsNotAcceptedIsReportedAndHasNoRights() throws Exception {
        // Both authorities have the same name, so the client also sends the foreign certificate.
        Instant past = Instant.now().minusSeconds(60);
        for (Path certificate : List.of(
                authority.issue(file("expired.pem"), "default/client/web", past),
                new TestAuthority("EC").issue(file("foreign.pem"), "default/client/web"),
                authority.issue(file("unlisted.pem"), "default/client/other"))) {
            refused.clear();
            HttpResponse<String> response = send(certificate, ACK + PROCESS);
            assertThat(response.statusCode()).isEqualTo(401);
            assertThat(response.body()).contains("does not accept the client certificate");
            assertThat(refused).containsExactly(ID);
            assertThat(send(certificate, "/v1/broadcast?topic=news").statusCode())
                    .isEqualTo(401);
        }
    }
}
