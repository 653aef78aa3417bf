package dev.rumor.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.ReadEvent;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.Subscription;
import dev.rumor.client.internal.ClientEnvironment;
import dev.rumor.client.internal.DowngradeGuard;
import dev.rumor.client.security.LocalTokens;
import dev.rumor.client.security.Token;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.AbstractThrowableAssert;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/// A node without security has the port of a secured one.
class DowngradeTest extends SecuredNodes {

    private Rumor secured;
    private Address address;
    private Path token;
    private Path mark;
    private Map<String, String> environment;

    @BeforeEach
    void startSecured() throws IOException {
        secured = nodes.startDurable(
                "n1", directory, "secret-file", file("secret").toString());
        address = secured.address();
        token = file("n1").resolve(Token.LOCAL_FILE);
        mark = file("n1").resolve(LocalTokens.markName(address.port()));
        environment = Map.of("RUMOR_DATA_DIR", file("n1").toString(), "RUMOR_NODE", address.toString());
    }

    private Rumor startOnPort(String name) throws IOException {
        return nodes.startDurable(name, directory, "listen", address.toString());
    }

    private Rumor startSecuredAgain() throws IOException {
        return nodes.startDurable(
                "n1",
                directory,
                "listen",
                address.toString(),
                "secret-file",
                file("secret").toString());
    }

    private static AbstractThrowableAssert<?, ?> assertRefused(Map<String, String> variables) {
        return assertThatThrownBy(() -> RumorClient.connect(variables).close())
                .hasMessageContaining("it does not use encryption");
    }

    /// The first request can fail on the old connection.
    private static void awaitRefusal(RumorClient client) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThatThrownBy(client::status)
                        .isInstanceOf(RumorException.class)
                        .hasMessageEndingWith("start that daemon, or restart this program"));
    }

    @Test
    void aNewClientRefusesUntilItsUserCreatesTheMark() throws IOException {
        secured.close();
        startOnPort("other");

        assertRefused(environment).hasMessageContaining(token.toString()).hasMessageEndingWith("the file " + mark);
        assertRefused(Map.of("RUMOR_DATA_DIR", file("n1").toString(), "RUMOR_NODE", "localhost:" + address.port()));
        Files.createFile(mark);
        assertThat(closeLater(RumorClient.connect(environment)).status().name()).isEqualTo("other");
    }

    @Test
    void aSecuredNodeWithAnotherDirectoryNeedsTheVariable() throws IOException {
        secured.close();
        nodes.startDurable(
                "other",
                directory,
                "listen",
                address.toString(),
                "secret-file",
                file("secret").toString());

        assertThatThrownBy(() -> RumorClient.connect(environment).close()).hasMessageContaining("set RUMOR_DATA_DIR");
    }

    @Test
    void aDamagedTokenStillProtectsThePort() throws IOException {
        secured.close();
        startOnPort("other");
        Files.writeString(token, "");

        assertRefused(environment);
    }

    @Test
    void aNamedTokenNeverWorksWithoutSecurity() throws IOException {
        secured.close();
        startOnPort("other");
        Files.createFile(mark);

        assertRefused(Map.of("RUMOR_TOKEN_FILE", token.toString(), "RUMOR_NODE", address.toString()));
    }

    @Test
    void allAddressesNeedSecurityIfOneDoes() throws IOException {
        Address plain = nodes.start("other").ready().join().address();
        String data = file("n1").toString();

        assertThat(closeLater(RumorClient.connect(Map.of("RUMOR_DATA_DIR", data, "RUMOR_NODE", plain + "," + address)))
                        .status()
                        .name())
                .isEqualTo("n1");
        secured.close();
        assertRefused(Map.of("RUMOR_DATA_DIR", data, "RUMOR_NODE", address + "," + plain));
        closeLater(RumorClient.connect(Map.of("RUMOR_DATA_DIR", data, "RUMOR_NODE", plain.toString())));
    }

    @Test
    void aTokenDoesNotClaimThePortOfAnotherHost() throws IOException {
        // The guard opens no connection.
        assertThat(new DowngradeGuard(environment, List::of).objection(new Address("192.0.2.1", address.port())))
                .isEmpty();
    }

    @Test
    void aRunningClientRemembersATokenThatHasVanished() throws IOException {
        RumorClient client = closeLater(RumorClient.connect(environment));
        secured.close();
        Files.delete(token);
        startOnPort("other");

        awaitRefusal(client);
    }

    @Test
    void aRunningClientIgnoresTheMarkOfAnotherNode() throws IOException {
        RumorClient client = closeLater(RumorClient.connect(environment));
        secured.close();
        Files.createFile(mark);
        startOnPort("other");

        awaitRefusal(client);
    }

    @Test
    @DisplayName("Threat model: a local user without credentials cannot make the clients of other users follow"
            + " another daemon")
    void aReaderWaitsForTheSecuredNode() throws IOException {
        List<String> log = new CopyOnWriteArrayList<>();
        var credentials =
                new ClientEnvironment(environment, Map.of()).credentials(new DowngradeGuard(environment, List::of));
        Subscription reader = closeLater(Subscription.open(
                ReadOptions.now(), List.of(address), new ConnectOptions(TIMEOUT, credentials), log::add));
        CompletableFuture<ReadEvent> next = CompletableFuture.supplyAsync(reader::next, Thread::startVirtualThread);
        secured.close();
        Rumor other = startOnPort("other");
        other.broadcast("foreign", DATA).join();
        await().atMost(TIMEOUT).until(() -> log.toString().contains("any user can open a free port"));
        other.close();
        startSecuredAgain().broadcast("own", DATA).join();

        assertThat(((ReadEvent.Received) next.join()).record().topic()).isEqualTo("own");
    }

    @Test
    void clientsFollowTheirOwnNodeWhenItLosesAndRegainsItsSecret() throws IOException {
        RumorClient running = closeLater(RumorClient.connect(environment));
        secured.close();
        Rumor plain = startOnPort("n1");

        closeLater(RumorClient.connect(environment));
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> running.status() != null);

        plain.close();
        startSecuredAgain().close();
        startOnPort("other");
        assertRefused(environment);
        awaitRefusal(running);
    }
}
