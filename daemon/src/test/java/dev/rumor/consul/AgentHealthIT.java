package dev.rumor.consul;

import static dev.rumor.consul.ConsulPort.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.acceptance.DaemonProcess;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.host.RunningNode;
import dev.rumor.program.ProgramSettings;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The health of the instances of one daemon.
class AgentHealthIT {

    private static final String REGISTER = "PUT agent/service/register ";
    private static final String HEALTH = "GET agent/health/service/";

    @TempDir
    private Path directory;

    private static void assertHealth(ConsulPort port, String path, int code, String status) {
        assertThat(port.expect(code, HEALTH + path + "?format=text").body()).isEqualTo(status);
        assertThat(port.expect(code, HEALTH + path, "Accept", "text/plain").body())
                .isEqualTo(status);
        assertThat(port.expect(code, HEALTH + path).json().findValuesAsString("AggregatedStatus"))
                .contains(status);
    }

    @Test
    void theStatusCodeShowsTheWorstCheck() throws IOException {
        try (ConsulPort port = ConsulPort.start("n1", Map.of())) {
            assertThat(port.ready().expect(404, HEALTH + "name/web").body()).isEqualTo("[]");
            port.expect(404, HEALTH + "id/a");
            port.expect(400, HEALTH + "id/");
            port.ok(REGISTER + "{'Name':'web','ID':'a'}");
            port.ok(REGISTER + "{'Name':'web','ID':'b','Check':{'TTL':'1h'}}");
            assertHealth(port, "id/a", 200, "passing");
            assertHealth(port, "name/web", 503, "critical");
            port.ok("PUT agent/check/warn/service:b");
            assertHealth(port, "name/WEB", 429, "warning");
            port.ok("PUT agent/maintenance?enable=1");
            assertHealth(port, "id/a", 503, "maintenance");
            assertThat(port.send(HEALTH + "id/b").json().findValuesAsString("CheckID"))
                    .containsExactly("_node_maintenance", "service:b");
        }
    }

    @Test
    void anHttpsCheckRefusesAnUnknownCertificateUnlessToldOtherwise() throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        Map<String, String> secured = Map.of("secret-file", "" + secret, "consul-loopback-rights", "get *");
        try (ConsulPort server = ConsulPort.start("server", secured);
                ConsulPort port = ConsulPort.start("n1", Map.of())) {
            String url = "https://" + server.ready().node().consulAddress().orElseThrow() + "/v1/status/leader";
            String check = "'Check':{'Interval':'1s','Timeout':'1m','HTTP':'" + url + "'";
            port.ready().ok(REGISTER + "{'Name':'strict'," + check + ",'Status':'passing'}}");
            port.ok(REGISTER + "{'Name':'lax'," + check + ",'TLSSkipVerify':true}}");

            EVENTUALLY.untilAsserted(() -> {
                port.ok(HEALTH + "id/lax");
                assertThat(port.expect(503, HEALTH + "id/strict").body()).contains("TLS failed");
            });
        }
    }

    @Test
    void aStoredCheckCannotReachAPortOfTheDaemonWhileItStarts() throws IOException {
        int port = DaemonProcess.freePorts(1).getFirst();
        try (ServerSocket _ = new ServerSocket(port, 8, InetAddress.ofLiteral("127.0.0.1"));
                ConsulPort before = ConsulPort.start("n1", Map.of("data-dir", "" + directory))) {
            CheckDefinition check = CheckDefinition.tcp("127.0.0.1:" + port)
                    .withTimeout(Duration.ofMinutes(1))
                    .withInitialStatus(CheckStatus.PASSING);
            ServiceDefinition web = ServiceDefinition.of("web", 1).withCheck(check);
            before.ready().node().rumor().register(web).join();
        }

        Map<String, String> settings =
                Map.of("listen", ReservedPorts.address(), "data-dir", "" + directory, "consul-http", "" + port);
        try (DaemonNode node = DaemonNode.start(ProgramSettings.config(settings), new SlowStart())) {
            ServiceInstance web = node.rumor().instances("web").getFirst();
            assertThat(web.checks().getFirst().output()).contains("the daemon itself");
        }
    }

    /// Keeps the daemon from opening its front ends until the check has failed.
    private static final class SlowStart implements NodeObserver {
        @Override
        public void started(RunningNode node) {
            EVENTUALLY.until(() -> node.features().catalog().get().stream()
                    .flatMap(each -> each.instances("web").stream())
                    .anyMatch(each -> !each.isHealthy()));
        }

        @Override
        public void observe(Event event, List<Effect> effects) {}
    }
}
