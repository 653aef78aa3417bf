package dev.rumor.http.api;

import dev.rumor.client.Address;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.Rumor;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// An HTTP client for the nodes of a test.
public final class HttpTestClient implements AutoCloseable {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Map<Rumor, Address> addresses = new ConcurrentHashMap<>();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /// A client for HTTPS that accepts only this certificate.
    public static HttpClient trusting(X509Certificate certificate) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("node", certificate);
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);
        return HttpClient.newBuilder().sslContext(tls).build();
    }

    /// Starts a node with an HTTP interface.
    public Rumor start(Map<String, String> settings, NodeObserver observer) throws IOException {
        Map<String, String> all = new HashMap<>(settings);
        all.putIfAbsent("http", "127.0.0.1:0");
        DaemonNode node = DaemonNode.start(ProgramSettings.config(all), observer);
        node.httpAddress().ifPresent(address -> addresses.put(node.rumor(), address));
        return node.rumor();
    }

    /// The address of the HTTP interface of a node.
    Address address(Rumor node) {
        return addresses.get(node);
    }

    public HttpResponse<String> get(Rumor node, String path) {
        return send(request(node, path).GET().build());
    }

    HttpResponse<String> send(Rumor node, String method, String path, String body) {
        return send(request(node, path)
                .method(method, BodyPublishers.ofString(body))
                .build());
    }

    HttpResponse<String> send(HttpRequest request) {
        try {
            return client.send(request, BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    HttpRequest.Builder request(Rumor node, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + address(node) + path));
    }

    static JsonNode json(HttpResponse<String> response) {
        return json(response.body());
    }

    public static JsonNode json(String text) {
        return JSON.readTree(text);
    }

    @Override
    public void close() {
        client.close();
    }
}
