package dev.rumor.consul;

import static dev.rumor.consul.ConsulPort.EVENTUALLY;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.consul.ConsulPort.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// The paths below `/agent` that describe and control the daemon.
class AgentRoutesIT {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {404, 500})
    void aSettingChoosesTheStatusForUnknownIds(int status) throws IOException {
        try (ConsulPort port = ConsulPort.start("n1", status == 404 ? Map.of("consul-unknown-404", "true") : Map.of())
                .ready()) {
            assertThat(port.expect(status, "PUT agent/check/pass/gone").body()).contains("\"gone\"");
            port.expect(status, "PUT agent/check/register {'Name':'a','ServiceID':'gone','TTL':'1m'}");
        }
    }

    @Test
    void theDaemonDescribesItselfLikeACurrentAgent() throws IOException {
        try (ConsulPort port = ConsulPort.start("n1", Map.of("dns", "127.0.0.1:0", "http", "127.0.0.1:0"))) {
            JsonNode self = port.ready()
                    .ok("GET agent/self?ns=default&partition=default")
                    .json();
            assertThat(self.at("/Config/Version").asString()).isEqualTo("1.21.0");
            assertThat(self.at("/DebugConfig/DNSAddrs/1").asString())
                    .isEqualTo("udp://" + port.node().dnsAddress().orElseThrow());
            assertThat(self.at("/Stats/consul/leader_addr"))
                    .isEqualTo(port.ok("GET status/leader").json());
            assertThat(port.ok("GET agent/host").body()).contains("n1");
            port.expect(400, "GET agent/self?ns=other");
            port.expect(400, "GET agent/self?peer=default");

            assertThat(port.ok("GET agent/members?filter=Name==n1").json()).hasSize(1);
            assertThat(port.ok("GET agent/members?filter=Status==4").json()).isEmpty();

            assertThat(port.ok("GET agent/metrics?format=prometheus").body()).contains("\nrumor_members{");
            JsonNode gauges = port.ok("GET agent/metrics").json().get("Gauges");
            assertThat(gauges.findValuesAsString("Name")).contains("rumor.members", "rumor.records.broadcast");
            assertThat(gauges).allMatch(gauge -> gauge.get("Value").isNumber());
        }
    }

    @Test
    void aReloadReturnsWhenTheFilesAreLoadedAndNamesAnInvalidOne() throws IOException {
        try (ConsulPort port = ConsulPort.start("n1", Map.of("services-dir", directory.toString()))
                .ready()) {
            Path file = Files.writeString(directory.resolve("web.json"), "{\"service\":{\"name\":\"web\"}}");
            port.ok("PUT agent/reload");
            assertThat(port.ok("GET agent/services")
                            .json()
                            .at("/web/Datacenter")
                            .asString())
                    .isEqualTo("dc1");

            Files.writeString(file, "{");
            assertThat(port.expect(500, "PUT agent/reload").body()).contains("web.json");
            port.ok("GET agent/service/web");
        }
    }

    @Test
    void aQueryWithAHashWaitsForAChangeOfItsInstance() throws IOException {
        try (ConsulPort port =
                ConsulPort.start("n1", Map.of("http-max-streams", "1")).ready()) {
            port.ok("PUT agent/service/register {'Name':'web','Port':1}");
            Answer first = port.ok("GET agent/service/web");
            assertThat(port.ok(after(first) + "&wait=1ms")).isEqualTo(first);

            CompletableFuture<Answer> changed = port.begin(after(first));
            port.ok("PUT agent/service/register {'Name':'web','ID':'other'}");
            port.ok("PUT agent/service/register {'Name':'web','Port':2}");
            assertThat(changed.join().json().get("Port").asInt()).isEqualTo(2);

            CompletableFuture<Answer> removed = port.begin(after(changed.join()));
            port.ok("PUT agent/service/deregister/web");
            assertThat(removed.join().status()).isEqualTo(404);
        }
    }

    private static String after(Answer last) {
        return "GET agent/service/web?hash=" + last.json().get("ContentHash").asString();
    }

    @Test
    void anEventIsListedAsSoonAsItIsFired() throws IOException {
        try (ConsulPort port = ConsulPort.start("n1", Map.of()).ready()) {
            for (int count = 1; count <= 20; count++) {
                port.ok("PUT event/fire/deploy");
                assertThat(port.ok("GET event/list").json()).hasSize(count);
            }
        }
    }

    @Test
    void leaveKeepsServicesAndMaintenanceAndForceLeaveRemovesTheMember() throws IOException {
        try (ConsulPort first = ConsulPort.start("n1", Map.of()).ready()) {
            try (ConsulPort leaving = join("n2", first)) {
                leaving.ok("PUT agent/service/register {'Name':'api'}");
                leaving.ok("PUT agent/maintenance?enable=true&reason=kernel");
                leaving.ok("PUT agent/leave");
                EVENTUALLY.until(() -> leaving.node().rumor().ended().isDone());
            }
            awaitStatuses(first, "1", "4");

            try (ConsulPort returned = join("n2", first)) {
                assertThat(returned.ok("GET agent/services").body()).contains("api");
                assertThat(returned.ok("GET agent/checks").body()).contains("kernel");
                returned.ok("PUT agent/leave");
                EVENTUALLY.until(() -> returned.node().rumor().ended().isDone());
            }
            awaitStatuses(first, "1", "4");
            first.ok("PUT agent/force-leave/n2");
            awaitStatuses(first, "1");
            assertThat(first.send("PUT agent/force-leave/unknown").status()).isBetween(400, 499);

            first.ok("PUT agent/leave");
            EVENTUALLY.until(() -> first.node().rumor().ended().isDone());
        }
    }

    private ConsulPort join(String name, ConsulPort seed) throws IOException {
        String address = seed.ok("GET status/leader").json().asString();
        ConsulPort port = ConsulPort.start(name, Map.of("seeds", address, "data-dir", "" + directory.resolve(name)));
        awaitStatuses(port.ready(), "1", "1");
        awaitStatuses(seed, "1", "1");
        return port;
    }

    private static void awaitStatuses(ConsulPort port, String... statuses) {
        EVENTUALLY.untilAsserted(
                () -> assertThat(port.ok("GET agent/members").json().findValuesAsString("Status"))
                        .containsExactly(statuses));
    }
}
