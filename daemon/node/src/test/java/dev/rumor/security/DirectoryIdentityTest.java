package dev.rumor.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.Subscription;
import dev.rumor.client.security.Token;
import dev.rumor.node.Rumor;
import dev.rumor.node.StoppedNode;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Data directories that are cloned, kept by a transient node, or replaced under a running client.
@Tag("node")
class DirectoryIdentityTest extends SecuredNodes {

    @Test
    void aCloneRemainsRefusedUntilItGetsANewIdentity() throws IOException {
        Rumor n1 = start("n1", "n1", Map.of());
        Map<String, String> joining = Map.of("seeds", TestNodes.address(n1));
        Rumor n2 = start("n2", "n2", joining);
        awaitCluster();
        n1.set("key", DATA).join();
        n2.close();
        copy("n2", "clone");
        Rumor original = start("n2", "n2", joining);
        awaitConnected(original);

        Rumor clone = start("n2", "clone", joining);
        awaitRefused(clone);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(original.doctor().findings()).anySatisfy(finding -> {
                    assertThat(finding.kind()).isEqualTo("duplicate");
                    assertThat(finding.message()).contains(TestNodes.address(clone), TestNodes.address(original));
                }));
        original.close();
        clone.close();
        Rumor restarted = start("n2", "clone", joining);
        awaitRefused(restarted);
        assertThatThrownBy(() -> restarted.ready().join()).hasMessageContaining("is a duplicate");
        restarted.close();

        try (StoppedNode stopped = StoppedNode.open(file("clone"))) {
            assertThat(stopped.createIdentity("n3").toFile().list())
                    .contains("keys.db")
                    .doesNotContain("identity.key");
            assertThat(file("clone").resolve("identity.key")).doesNotExist();
            assertThat(file("clone").resolve("access-statements")).doesNotExist();
        }
        Rumor n3 = start("n3", "clone", joining);
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> n3.get("key").isPresent());
    }

    @Test
    void aCopyWhoseOnlySeedIsTheOtherCopyTakesOverOnlyForAnAdmin() throws IOException {
        start("n1", "n1", Map.of()).ready().join().close();
        copy("n1", "copy");
        Rumor first = start("n1", "n1", Map.of()).ready().join();
        Map<String, String> joining = Map.of("seeds", TestNodes.address(first));
        Rumor second = start("n1", "copy", joining);
        awaitRefused(second);
        second.close();

        try (StoppedNode stopped = StoppedNode.open(file("copy"))) {
            stopped.allowTakeover();
        }
        ConnectOptions options =
                new ConnectOptions(TIMEOUT, Credentials.token(file("n1").resolve(Token.LOCAL_FILE)));
        KeyWatch watch = closeLater(KeyWatch.open("", "", List.of(first.address()), options, reconnect -> {
            throw new IllegalStateException(reconnect);
        }));
        Rumor successor = start("n1", "copy", joining);

        awaitRefused(first);
        assertThatThrownBy(() -> watch.forEachRemaining(event -> {})).hasMessageEndingWith("trying again");
        assertThatThrownBy(() -> Subscription.open(ReadOptions.start(), List.of(first.address()), options, null))
                .hasMessageContaining("is a duplicate");
        awaitConnected(start("n2", "n2", Map.of("seeds", TestNodes.address(successor))));
        successor.close();
        assertThat(file("copy/duplicate")).content().startsWith("took-over ");
    }

    @Test
    void aTransientNodeKeepsItsRegistrationsUntilAnAdminLetsItLeave() throws IOException {
        Rumor n1 = start("n1", "n1", Map.of());
        Map<String, String> settings = Map.of("seeds", TestNodes.address(n1), "transient", "true");
        Rumor n2 = start("n2", "n2", settings);
        awaitCluster();
        n2.register(ServiceDefinition.of("web", 80).withCheck(CheckDefinition.ttl(Duration.ofHours(1))))
                .join();
        n2.maintenance("web", true, "repairs").join();

        for (int restart = 0; restart < 2; restart++) {
            n2.close();
            await().atMost(TIMEOUT).until(() -> n1.instances("web").isEmpty());
            n2 = start("n2", "n2", settings);
            // After so quick a restart, the entry of the former origin can end before the new one arrives.
            var instances = await().atMost(TIMEOUT).until(() -> n1.instances("web"), all -> all.size() == 1);
            assertThat(instances.getFirst().checks())
                    .extracting(CheckState::kind)
                    .contains("ttl", CheckState.MAINTENANCE);
        }

        connect(n2, Credentials.token(file("n2").resolve(Token.LOCAL_FILE))).leave(TIMEOUT);
        n2.ended().join();
        Rumor returned = start("n2", "n2", settings);
        awaitConnected(returned);
        returned.register(ServiceDefinition.of("db", 81)).join();
        await().atMost(TIMEOUT).until(() -> n1.instances("db").size() == 1);
        assertThat(n1.instances("web")).isEmpty();
        assertThat(returned.instances("web")).isEmpty();
    }

    @Test
    void aReaderWithLocalTokensContinuesAtTheNewDirectory() throws IOException {
        Rumor before = start("n1", "old", Map.of()).ready().join();
        List<Token> tokens = new ArrayList<>(List.of(Token.read(file("old").resolve(Token.LOCAL_FILE))));
        ConnectOptions options = new ConnectOptions(TIMEOUT, localCredentials(() -> List.copyOf(tokens)));
        Subscription reader =
                closeLater(Subscription.open(ReadOptions.now(), List.of(before.address()), options, null));
        before.close();
        start("n1", "new", Map.of("listen", TestNodes.address(before)))
                .broadcast("news", DATA)
                .join();
        tokens.set(0, Token.read(file("new").resolve(Token.LOCAL_FILE)));

        assertThat(reader.next()).isInstanceOf(ReadEvent.Received.class);
    }

    @Test
    void aReaderEndsWithTheCauseIfItsTokenDoesNotKnowTheNewDirectory() throws IOException {
        Rumor before = start("n1", "old", Map.of()).ready().join();
        Credentials token = Credentials.token(file("old").resolve(Token.LOCAL_FILE));
        ConnectOptions options = new ConnectOptions(Duration.ofSeconds(1), token);
        Subscription reader = closeLater(await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(
                        () -> Subscription.open(ReadOptions.now(), List.of(before.address()), options, null),
                        any -> true));
        before.close();
        start("n1", "new", Map.of("listen", TestNodes.address(before)));

        assertThatThrownBy(reader::next).hasMessageContaining("the node is not trusted");
    }

    private Rumor start(String name, String data, Map<String, String> more) throws IOException {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("secret-file", file("secret").toString());
        settings.put("ephemeral", "false");
        settings.put("data-dir", file(data).toString());
        return nodes.start(name, settings);
    }

    private void copy(String from, String to) throws IOException {
        try (Stream<Path> files = Files.walk(file(from))) {
            for (Path each : files.toList()) {
                Files.copy(each, file(to).resolve(file(from).relativize(each)));
            }
        }
    }

    private static void awaitConnected(Rumor node) {
        await().atMost(TIMEOUT)
                .until(() -> node.status().connected() == 1 && node.members().size() == 2);
    }

    private static void awaitRefused(Rumor node) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(node.status().health().keys().problem())
                        .contains("rumor data new-identity", "rumor data take-over"));
        assertThatThrownBy(() -> node.get("key")).hasMessageContaining("is a duplicate");
        assertThatThrownBy(() -> node.set("key", DATA).join()).hasMessageContaining("is a duplicate");
        assertThat(node.doctor().findings())
                .filteredOn(finding ->
                        finding.member().equals(node.name()) || !finding.kind().equals("unknown"))
                .singleElement()
                .matches(finding -> finding.kind().equals("duplicate"));
    }
}
