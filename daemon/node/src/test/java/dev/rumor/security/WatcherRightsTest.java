package dev.rumor.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.DoctorReport;
import dev.rumor.client.Finding;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.ServiceWatch;
import dev.rumor.client.WatchReporter;
import dev.rumor.client.security.Token;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WatcherRightsTest extends SecuredNodes {
    private Token token;
    private Rumor node;
    private RumorClient client;
    private String cursor = "";

    @BeforeEach
    void start() throws IOException {
        token = addToken("web", "get app/a get app/b discover db");
        node = startWithSecret("n1", "secret").ready().join();
        Stream.of("app/a", "app/b", "app/c").forEach(key -> node.set(key, DATA).join());
        client = connect(node, token);
    }

    private void allow(String rights) throws IOException {
        write("access", "web " + rights, "web token " + token.id());
        reload(node);
    }

    /// The events up to the next cursor.
    private List<String> events(KeyWatch watch) {
        List<String> events = new ArrayList<>();
        KeyEvent event = watch.next();
        for (; !(event instanceof KeyEvent.Live); event = watch.next()) {
            events.add(
                    event instanceof KeyEvent.Changed(var value)
                            ? (value.isDeleted() ? "-" : "") + value.key()
                            : "reset");
        }
        cursor = ((KeyEvent.Live) event).cursor();
        return events;
    }

    private List<String> resume() {
        try (KeyWatch watch = client.watch("app/", cursor)) {
            return events(watch);
        }
    }

    @Test
    void anOpenWatchGetsAResetForANewRightButNotForALostOne() throws IOException {
        KeyWatch watch = closeLater(client.watch("app/", ""));
        assertThat(events(watch)).containsExactly("app/a", "app/b");

        allow("get app/a");
        assertThat(events(watch)).isEmpty();
        assertThat(watch.readablePrefixes()).containsExactly("app/a");

        allow("get *");
        assertThat(events(watch)).containsExactly("reset", "app/a", "app/b", "app/c");
        assertThat(watch.readablePrefixes()).containsExactly("app/");
    }

    @Test
    void aJobLearnsWhichOfItsPrefixesItMayGet() throws IOException {
        KeyWatch watch = openJob("app/a", "app/c");
        assertThat(events(watch)).containsExactly("app/a");
        assertThat(watch.readablePrefixes()).containsExactly("app/a");
        allow("get app/");
        assertThat(events(watch)).containsExactly("reset", "app/a", "app/c");
        assertThat(watch.readablePrefixes()).containsExactly("app/a", "app/c");
    }

    @Test
    void onlyAJobWithoutPrefixesNeedsNoRight() throws IOException {
        allow("set other/");
        assertThatThrownBy(() -> openJob("app/a")).hasMessageContaining("'get'");
        assertThat(events(openJob())).isEmpty();
        assertThat(client.localHost().name()).isEqualTo("n1");
    }

    private KeyWatch openJob(String... prefixes) throws IOException {
        ConnectOptions options = new ConnectOptions(TIMEOUT, Credentials.token(write("job.token", token.encode())));
        return closeLater(closeLater(new WatchReporter("web", () -> ""))
                .openJob(
                        "web",
                        List.of(prefixes),
                        true,
                        List.of(node.address()),
                        options,
                        ClientIdentity.UNNAMED,
                        line -> {}));
    }

    @Test
    void aCursorKnowsTheRightsOfItsWatcher() throws IOException {
        resume();
        allow("get app/a get app/b/narrower get other/");
        assertThat(resume()).isEmpty();

        node.delete("app/a").join();
        allow("get app/a get app/c");
        assertThat(resume()).containsExactly("reset", "app/c");
        assertThat(resume()).isEmpty();
    }

    @Test
    void theDoctorShowsEachKindOfWatcherAndTheDetailsOnlyToAdmins() throws IOException {
        ConnectOptions options = new ConnectOptions(TIMEOUT, Credentials.token(file("web.token")));
        List<Address> address = List.of(node.address());
        AtomicReference<String> problem = new AtomicReference<>("no disk");
        WatchReporter files = closeLater(new WatchReporter("files", problem::get));
        closeLater(files.openKeys("app/", "", false, address, options, ClientIdentity.UNNAMED, null));
        ServiceWatch service =
                closeLater(new WatchReporter("db", () -> "a\nb")).openService("db", address, options, null);
        KeyWatch gate = closeLater(KeyWatch.openGate("app/", "reload", address, options, null));
        events(gate);
        gate.reportFailure(cursor, "code 1", "s3cret");

        awaitMessages(
                node::doctor,
                "the watcher of app/* (reload): its last change has failed: code 1",
                "the watcher of db: a�b",
                "the watcher of files: no disk");
        awaitMessages(client::doctor, "a watcher needs attention");
        assertThat(AssembledNode.of(node).api().doctor().failingWatchers()).isEqualTo(3);

        gate.reportSuccess(cursor);
        service.close();
        problem.set("");
        files.reportNow();
        awaitMessages(node::doctor);
    }

    @Test
    void aWatcherThatHasLostItsRightsIsReportedUntilItReturns() throws IOException {
        ConnectOptions options = new ConnectOptions(TIMEOUT, Credentials.token(file("web.token")));
        List<Address> address = List.of(node.address());
        Consumer<String> keys = prefix -> closeLater(closeLater(new WatchReporter(prefix, () -> ""))
                .openKeys(prefix, "", false, address, options, ClientIdentity.UNNAMED, null));
        Runnable service = () ->
                closeLater(closeLater(new WatchReporter("db", () -> "")).openService("db", address, options, null));
        keys.accept("app/");
        service.run();

        allow("get other/");
        await().until(() -> AssembledNode.of(node).api().doctor().failingWatchers() == 2);
        assertThatThrownBy(() -> keys.accept("app/")).isInstanceOf(RumorException.class);
        assertThatThrownBy(() -> keys.accept("typo/")).isInstanceOf(RumorException.class);
        allow("get app/ discover db");
        service.run();
        awaitMessages(
                node::doctor,
                "the watcher of app/: the node has ended its watch: its credentials or rights have changed");

        keys.accept("app/");
        awaitMessages(node::doctor);
    }

    private static void awaitMessages(Supplier<DoctorReport> doctor, String... messages) {
        await().untilAsserted(() ->
                assertThat(doctor.get().findings()).extracting(Finding::message).containsExactly(messages));
    }
}
