package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.naming.directory.InitialDirContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each front end of a daemon in its own process serves the data that another daemon has received.
class FrontEndsIT {

    private static final List<Integer> PORTS = DaemonProcess.freePorts(5);
    private static final String HTTP = "127.0.0.1:" + PORTS.get(2);
    private static final String CONSUL = "127.0.0.1:" + PORTS.get(3);
    private static final String DNS = "127.0.0.1:" + PORTS.get(4);
    private static final List<DaemonProcess> DAEMONS = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path directory) {
        String[] frontEnds = {"--http", HTTP, "--consul-http", CONSUL, "--dns", DNS};
        DAEMONS.add(new DaemonProcess(directory, "writer", PORTS.get(0), List.of()).start());
        DAEMONS.add(new DaemonProcess(directory, "reader", PORTS.get(1), PORTS.subList(0, 1), frontEnds).start());
        DAEMONS.forEach(DaemonProcess::awaitReady);
        try (RumorClient writer = DAEMONS.getFirst().client();
                RumorClient reader = DAEMONS.getLast().client()) {
            writer.set("rate", "100".getBytes(UTF_8));
            writer.register(ServiceDefinition.of("web", 8080));
            await().ignoreExceptions().until(() -> !reader.instances("web").isEmpty());
        }
    }

    @AfterAll
    static void stop() {
        DAEMONS.forEach(DaemonProcess::close);
    }

    @Test
    void theJavaClientGetsTheKey() {
        try (RumorClient client = DAEMONS.getLast().client()) {
            assertThat(client.get("rate").flatMap(KeyValue::text)).contains("100");
        }
    }

    @Test
    void theCommandGetsTheKey() {
        try (Program get = DAEMONS.getLast().startCommand("get", "rate")) {
            assertThat(get.exitCode()).isZero();
            assertThat(get.outputLines()).containsExactly("100");
        }
    }

    @Test
    void httpServesTheKeyTheMetricsAndTheDashboard() throws IOException {
        assertThat(get(HTTP + "/v1/keys/rate")).isEqualTo("100");
        assertThat(get(HTTP + "/metrics")).contains("rumor_cluster_version");
        assertThat(get(HTTP + "/")).contains("<title>");
    }

    @Test
    void theConsulApiServesTheKeyAndTheService() throws IOException {
        assertThat(get(CONSUL + "/v1/kv/rate?raw")).isEqualTo("100");
        assertThat(get(CONSUL + "/v1/catalog/service/web")).contains("\"ServicePort\":8080");
    }

    @Test
    void dnsResolvesTheService() {
        String name = "dns://" + DNS + "/web.service.rumor";
        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(new InitialDirContext()
                                .getAttributes(name, new String[] {"SRV"})
                                .toString())
                        .contains("8080 writer.node."));
    }

    private static String get(String address) throws IOException {
        try (InputStream body = URI.create("http://" + address).toURL().openStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }
}
