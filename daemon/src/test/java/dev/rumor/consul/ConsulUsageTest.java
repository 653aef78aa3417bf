package dev.rumor.consul;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.Principal;
import dev.rumor.api.Session;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.KeyUsage.Client;
import dev.rumor.client.security.Rights;
import dev.rumor.node.AssembledNode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConsulUsageTest {

    private record Admin(Rights rights, boolean isOnThisHost, String address) implements Principal {}

    private static List<Client> clients(ConsulPort port, String prefix) {
        Session session = AssembledNode.of(port.node().rumor())
                .api()
                .open(new Admin(Rights.ALL, true, ""), Duration.ofMinutes(1));
        return session.usage(prefix, true).join().hosts().getFirst().clients();
    }

    @Test
    void readsCountButWritesAndConditionsDoNot() throws IOException {
        try (ConsulPort port =
                ConsulPort.start("n1", Map.of("consul-local-cas", "true")).ready()) {
            port.ok("PUT kv/app/tree/a?cas=0 1");
            port.ok("DELETE kv/app/old/?recurse");
            port.expect(404, "GET kv/app/absent", "User-Agent", "one");
            port.ok("GET kv/app/tree/a", "Rumor-Inspect", "true");
            port.ok("GET kv/app/?recurse", "Rumor-Inspect", "true");
            port.ok("PUT txn [{'KV':{'Verb':'get','Key':'app/tree/a'}}]", "Rumor-Inspect", "true");
            port.expect(400, "GET kv/app/tree/a", "Rumor-Inspect", "yes");
            port.ok("GET kv/app/tree/?recurse", "User-Agent", "all");
            port.ok(
                    "PUT txn [{'KV':{'Verb':'get','Key':'app/tree/a'}},{'KV':{'Verb':'get-tree','Key':'app/x'}}]",
                    "User-Agent",
                    "txn");

            assertThat(clients(port, "app/"))
                    .allMatch(each -> each.received() == KeyUsage.Received.CURRENT)
                    .extracting(each -> each.name() + " " + each.key())
                    .containsExactlyInAnyOrder("one app/absent", "all app/tree/", "txn app/tree/a", "txn app/x");
        }
    }

    @Test
    void equalBlockedQueriesKeepTheirNamesAndWatchOnlyTheirPrefix() throws IOException {
        try (ConsulPort port = ConsulPort.start("n1", Map.of()).ready()) {
            // The index of an empty prefix changes with every entry of the map.
            ConsulPort.EVENTUALLY.pollInterval(Duration.ofMillis(100)).untilAsserted(() -> {
                long index = port.expect(404, "GET kv/app/?recurse", "User-Agent", "a")
                        .index();
                port.begin("GET kv/app/?recurse&index=" + index, "User-Agent", "a");
                port.begin("GET kv/app/?recurse&index=" + index, "User-Agent", "b", "Rumor-Inspect", "true");
                port.begin("GET kv/app/?recurse&index=" + index, "User-Agent", "b");

                assertThat(clients(port, "app/"))
                        .extracting(each -> each.name() + " " + each.kind().label())
                        .containsExactly("a watch", "b watch");
            });
            assertThat(clients(port, "other/")).isEmpty();
        }
    }
}
