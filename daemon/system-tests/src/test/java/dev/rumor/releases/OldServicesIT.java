package dev.rumor.releases;

import static dev.rumor.releases.Release.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.RumorClient;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.TaggedAddress;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members, clients and downgraded daemons of release 0.3 meet definitions with fields that they do not know.
@Tag("upgrades")
class OldServicesIT {

    private static final CheckDefinition HTTP = CheckDefinition.http("http://127.0.0.1:1/");
    private static final CheckDefinition GRPC = CheckDefinition.grpc("127.0.0.1:1");
    private static final ServiceDefinition PLAIN = ServiceDefinition.of("shop", 80);
    private static final ServiceDefinition TAGGED = PLAIN.withTaggedAddresses(Map.of("wan", new TaggedAddress("a", 1)));
    private static final ServiceDefinition LARGE = PLAIN.withTags(Collections.nCopies(50, "e".repeat(700)));

    private static final List<CheckDefinition> NEWER_CHECKS = List.of(
            GRPC,
            HTTP.withFollowRedirects(true),
            HTTP.withFailuresBeforeCritical(2),
            HTTP.withSuccessesBeforePassing(2),
            HTTP.withTlsServerName("shop"),
            CheckDefinition.tcp("127.0.0.1:1").withTls(true));

    @TempDir
    private Path directory;

    @Test
    void noInstanceVanishesAndNoOptionIsIgnored() throws IOException {
        Release old = Release.of("0.3");
        Files.writeString(Files.createDirectory(directory.resolve("files")).resolve("jobs.json"), """
            {"service": {"name": "jobs", "tags": ["first", "%s"], "check": {"args": ["true"], "interval": "1s"}}}
            """.formatted(
                        "e".repeat(3000)));
        try (SecuredCluster cluster = new SecuredCluster(directory, old)) {
            Host older = cluster.addHost("older").start(old);
            Host newer = cluster.addHost("newer");
            newer.start(CURRENT, "--seeds", older.address(), "--services-dir=files", "--check-scripts");
            cluster.awaitMembers(List.of(older.awaitReady(), newer.awaitReady()));
            cluster.awaitVersion(List.of(newer), "0.3", List.of(older));

            assertRefusesNewerFields(older);
            try (RumorClient client = connect(newer)) {
                assertThatThrownBy(() -> client.register(LARGE)).hasMessageContaining("upgrade older");
                client.register(TAGGED.withChecks(NEWER_CHECKS));
            }
            awaitInstances(older, "jobs passing 1", "shop critical 6");
            assertThat(String.join("\n", cluster.run(old, newer, "service", "list")))
                    .contains("jobs", "first", "grpc check");

            // Release 0.3 cannot read this file. Without it, it removes the instance of the file.
            newer.daemon().stop();
            newer.start(old, "--seeds", older.address()).awaitReady();
            awaitInstances(newer, "shop critical 6");
            await().until(() -> cluster.get(newer, "/v1/checks").contains("register the check again"));
        }
    }

    private void assertRefusesNewerFields(Host host) {
        try (RumorClient client = connect(host)) {
            for (ServiceDefinition service : List.of(TAGGED, LARGE, PLAIN.withCheck(GRPC))) {
                assertThatThrownBy(() -> client.register(service)).hasMessageContaining("runs Rumor 0.3");
            }
            for (CheckDefinition check : NEWER_CHECKS) {
                assertThatThrownBy(() -> client.addCheck(check.withId("c"))).hasMessageContaining("runs Rumor 0.3");
            }
            client.register(PLAIN.withCheck(HTTP));
            assertThat(client.deregister("shop")).isTrue();
        }
    }

    /// @param expected the name, the status and the number of checks of each instance
    private void awaitInstances(Host host, String... expected) {
        try (RumorClient client = connect(host)) {
            await().untilAsserted(() -> assertThat(client.instances(""))
                    .map(each -> each.name() + " " + each.status().label() + " "
                            + each.checks().size())
                    .containsExactly(expected));
        }
    }

    private RumorClient connect(Host host) {
        Credentials token = Credentials.token(directory.resolve("token"));
        return RumorClient.connect(Address.parse(host.address()), new ConnectOptions(TestTimeout.LIMIT, token));
    }
}
