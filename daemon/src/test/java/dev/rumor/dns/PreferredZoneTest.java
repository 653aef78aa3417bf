package dev.rumor.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.ReservedPorts;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.host.NodeObserver;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PreferredZoneTest {

    @Test
    void answersComeFromTheOwnZoneWhileItCanGiveOne() throws IOException {
        try (DaemonNode near = start("near", Map.of("tag", "zone=a", "dns-prefer-zone", "true"));
                DaemonNode far = start(
                        "far",
                        Map.of("tag", "zone=b", "seeds", near.rumor().address().toString()))) {
            near.rumor().register(web("web", "192.0.2.1")).join();
            far.rumor()
                    .register(web("web", "192.0.2.2").withTags(List.of("blue")))
                    .join();
            far.rumor().register(web("six", "2001:db8::2")).join();
            awaitAnswer(near, "web.service.rumor", "AAAA", "AAAA 2001:db8::2");
            awaitAnswer(near, "blue.web.service.rumor", "A", "A 192.0.2.2");

            assertThat(answer(near, "web.service.rumor", "A")).containsExactly("A 192.0.2.1");
            assertThat(answer(near, "_web._tcp.service.rumor", "SRV"))
                    .containsExactly("SRV 1 1 80 c0000201.addr.dc1.rumor.");
            awaitAnswer(far, "web.service.rumor", "A", "A 192.0.2.1", "A 192.0.2.2");

            near.rumor().maintenance("web", true, "test").join();
            awaitAnswer(near, "web.service.rumor", "A", "A 192.0.2.2");
            near.rumor().maintenance("web", false, "").join();
            awaitAnswer(near, "web.service.rumor", "A", "A 192.0.2.1");
        }
    }

    @Test
    void aDaemonWithoutAZoneRefusesTheSetting() {
        assertThatThrownBy(() -> ProgramSettings.config(Map.of("dns", "0", "dns-prefer-zone", "true", "tag", "zone")))
                .hasMessage("--dns-prefer-zone needs the zone of this daemon: add --tag zone=NAME");
    }

    private static ServiceDefinition web(String id, String address) {
        return ServiceDefinition.of("web", 80).withId(id).withAddress(address);
    }

    private static DaemonNode start(String name, Map<String, String> more) throws IOException {
        Map<String, String> settings = new HashMap<>(more);
        settings.putAll(Map.of("name", name, "listen", ReservedPorts.address(), "ephemeral", "true", "dns", "0"));
        return DaemonNode.start(ProgramSettings.config(settings), NodeObserver.NONE);
    }

    private static void awaitAnswer(DaemonNode node, String name, String type, String... records) {
        await().untilAsserted(() -> assertThat(answer(node, name, type)).containsExactlyInAnyOrder(records));
    }

    private static List<String> answer(DaemonNode node, String name, String type) throws IOException {
        return DnsTestClient.tcp(node.dnsAddress().orElseThrow(), DnsTestClient.query(name, type, 0)).answers().stream()
                .map(each -> each.substring(name.length() + 2))
                .toList();
    }
}
