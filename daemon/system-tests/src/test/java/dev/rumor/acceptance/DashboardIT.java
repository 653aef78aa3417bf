package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import dev.rumor.OneAtATime;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.Credentials;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.Outcome;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.security.ClusterSecrets;
import dev.rumor.client.security.Token;
import dev.rumor.daemon.DaemonNode;
import dev.rumor.deploy.Checkout;
import dev.rumor.host.NodeObserver;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestJob;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import dev.rumor.program.ProgramSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the dashboard in a browser. The screenshots are in `target/page`.
@OneAtATime
@Tag("http")
class DashboardIT {

    private static final Path SCREENSHOTS = Checkout.ROOT.resolve("daemon/target/page");

    @TempDir
    private Path directory;

    private final List<DaemonNode> nodes = new ArrayList<>();

    @AfterEach
    void closeAll() {
        nodes.forEach(DaemonNode::close);
    }

    @Test
    void theDashboardShowsTheClusterOnDesktopAndPhone() throws Exception {
        Browser browser = Browser.required();
        DaemonNode server = start("n1", Map.of("http", "127.0.0.1:0"));
        Rumor first = server.rumor();
        for (String name : List.of("n2", "n3", "n4", "n5")) {
            start(name, Map.of("seeds", first.address().toString()));
        }
        await().until(() -> TestNodes.seesCompleteCluster(first, 5));
        nodes.getLast().close();
        first.broadcast("", "while n5 is absent".getBytes(UTF_8)).join();
        setKeys(first);
        await().until(() ->
                first.members().stream().anyMatch(each -> each.reachability().equals("absent")));
        Files.createDirectories(SCREENSHOTS);
        browser.check("page.mjs", url(server), SCREENSHOTS);
    }

    @Test
    void theDashboardOfASecuredNodeAsksForATokenOnce() throws Exception {
        Browser browser = Browser.required();
        Token token = Token.generate("viewer", Token.Trust.ofKeys(List.of()));
        Token monitor = Token.generate("monitor", Token.Trust.ofKeys(List.of()));
        Path secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate());
        Path access = Files.writeString(
                directory.resolve("access"),
                "viewer get flags/ set flags/b\nviewer token " + token.id() + "\nmonitor metrics\nmonitor token "
                        + monitor.id());
        DaemonNode server = start(
                "n1",
                Map.of("http", "127.0.0.1:0", "secret-file", secret.toString(), "access-file", access.toString()));
        server.rumor().ready().join();
        setKeys(server.rumor());
        Files.createDirectories(SCREENSHOTS);
        browser.check(
                "sign-in.mjs",
                "https://" + server.httpAddress().orElseThrow() + "/",
                SCREENSHOTS,
                token.encode(),
                monitor.encode());
    }

    @Test
    void anOperatorEditsRevertsAndRollsOutKeys() throws Exception {
        Browser browser = Browser.required();
        writeOnSecondNodeWhileFirstIsStopped();
        DaemonNode server = start("n1", Map.of("http", "127.0.0.1:0", "tag", "host=n1"));
        writeRace(server.rumor(), "winner");
        String seed = server.rumor().address().toString();
        DaemonNode readOnly = start("n2", Map.of("seeds", seed, "http", "127.0.0.1:0", "http-read-only", "true"));
        await().until(() -> nodes.stream().allMatch(each -> TestNodes.seesCompleteCluster(each.rumor(), 2)));
        Files.createDirectories(SCREENSHOTS);
        DaemonNode unready = start("n3", Map.of("seeds", seed, "http", "127.0.0.1:0", "cluster", "other"));
        ClientIdentity identity = ClientIdentity.named("<img src=x>\u001b[2J\u202eapp");
        try (RumorClient client =
                RumorClient.connect(server.rumor().address(), ConnectOptions.of(TestTimeout.LIMIT), identity)) {
            client.get("wanted");
        }
        browser.check("operate.mjs", url(server), SCREENSHOTS, url(readOnly), url(unready));
    }

    @Test
    void usageRefusedValuesAndDeploymentsAreShown() throws Exception {
        Browser browser = Browser.required();
        Token deployer = Token.generate("ci", Token.Trust.ofKeys(List.of()));
        String secret = Files.writeString(directory.resolve("secret"), ClusterSecrets.generate())
                .toString();
        Path access = Files.writeString(directory.resolve("access"), "ci deploy web/\nci token " + deployer.id());
        DaemonNode server =
                start("n1", Map.of("http", "127.0.0.1:0", "secret-file", secret, "access-file", access.toString()));
        Rumor first = server.rumor();
        Rumor second = start("n2", Map.of("seeds", first.address().toString(), "secret-file", secret))
                .rumor();
        await().until(() -> nodes.stream().allMatch(each -> TestNodes.seesCompleteCluster(each.rumor(), 2)));
        first.write(List.of(KeyChange.set("web/rate", "broken".getBytes(UTF_8))), Wait.local())
                .join();
        try (KeyWatch _ = startWatcher(first);
                KeyWatch _ = startWatcher(second)) {
            await().until(() -> failedCommands(first) == 2);
            Files.createDirectories(SCREENSHOTS);
            browser.check("deploy.mjs", url(server), SCREENSHOTS, admin(first).bearer(), deployer.bearer());
        }
    }

    private static Token admin(Rumor node) {
        return AssembledNode.of(node).security().orElseThrow().localToken();
    }

    private KeyWatch startWatcher(Rumor node) throws IOException {
        Path token = Files.writeString(
                Files.createTempFile(directory, "admin", ".token"), admin(node).encode());
        ConnectOptions options = new ConnectOptions(TestTimeout.LIMIT, Credentials.token(token));
        KeyWatch watch = KeyWatch.openGate("web/", "<u>reload</u>", List.of(node.address()), options, line -> {});
        Thread.ofPlatform().daemon().start(() -> applyChanges(watch));
        return watch;
    }

    private static void applyChanges(KeyWatch watch) {
        boolean isBroken = false;
        while (watch.hasNext()) {
            switch (watch.next()) {
                case KeyEvent.Changed changed ->
                    isBroken = changed.value().text().orElse("").equals("broken");
                case KeyEvent.Live(String cursor) -> {
                    if (isBroken) {
                        watch.reportFailure(cursor, "exit code 1", "<img src=x>\r\n\u001b[31minvalid\u202e rate");
                    } else {
                        watch.reportSuccess(cursor);
                    }
                }
                default -> {}
            }
        }
    }

    private static long failedCommands(Rumor node) {
        return node.usage("web/rate", false).join().hosts().stream()
                .flatMap(host -> host.clients().stream())
                .flatMap(client -> client.command().stream())
                .filter(command -> command.state() == KeyUsage.CommandState.FAILED)
                .count();
    }

    @Test
    void aNodeWithoutAMajoritySavesEditsAndStillNoticesAnotherWrite() throws Exception {
        Browser browser = Browser.required();
        DaemonNode server = start("n1", Map.of("http", "127.0.0.1:0"));
        DaemonNode other = start("n2", Map.of("seeds", server.rumor().address().toString()));
        await().until(() -> TestNodes.seesCompleteCluster(server.rumor(), 2));
        other.close();
        await().until(() -> server.rumor().status().health().outOfContact().isPresent());

        browser.check("no-majority.mjs", url(server), SCREENSHOTS);
    }

    @Test
    void aSickMemberIsNamedWithItsCause() throws Exception {
        Browser browser = Browser.required();
        DaemonNode server = start("n1", Map.of("http", "127.0.0.1:0", "ignore-capacity-of", "n2"));
        start("n2", Map.of("seeds", server.rumor().address().toString(), "key-capacity", "16KiB"));
        await().until(() -> TestNodes.seesCompleteCluster(server.rumor(), 2));
        setKeys(server.rumor());
        Files.createDirectories(SCREENSHOTS);

        browser.check("sick-member.mjs", url(server), SCREENSHOTS);
    }

    @Test
    void consumersThatNeedAttentionAreShownFirst() throws Exception {
        Browser browser = Browser.required();
        DaemonNode server = start("n1", Map.of("http", "127.0.0.1:0"));
        Rumor first = server.rumor();
        DaemonNode absent = start("n2", Map.of("seeds", first.address().toString()));
        absent.rumor().consume(ConsumerOptions.of("remote")).close();
        await().until(() -> first.consumers("*").join().size() == 1);
        absent.close();
        first.consume(ConsumerOptions.of("idle", "<b>\u202enews")).close();
        first.consume(ConsumerOptions.of("reindex", "cache.pages", "search.*")).close();
        try (RecordConsumer _ = first.consume(ConsumerOptions.of("audit", "orders.*"));
                RecordConsumer purge = first.consume(ConsumerOptions.of("purge", "cache.*"))) {
            first.broadcast("cache.pages", new byte[0]).join();
            purge.acknowledge(purge.next(), Outcome.retrying("<img src=x>\u202e exit code 1"));
            purge.flush();
            await().until(() -> first.consumers("").join().stream()
                            .filter(ConsumerStatus::needsAttention)
                            .count()
                    == 2);
            TestJob.set(first, "web/a", "<i>4f2a9c1");
            try (TestJob one = new TestJob(first, "nginx", "web/").in("/one");
                    TestJob other = new TestJob(first, "nginx", "web/").in("/other");
                    TestJob failing = new TestJob(first, "haproxy", "web/")) {
                one.succeed();
                other.succeed();
                failing.fail("check: <b>exit code 1");
                Files.createDirectories(SCREENSHOTS);

                browser.check("consumers.mjs", url(server), SCREENSHOTS);
            }
        }
    }

    @Test
    void aBroadcastWaitsUntilItIsHandledAndShowsEachResult() throws Exception {
        Browser browser = Browser.required();
        DaemonNode server = start("n1", Map.of("http", "127.0.0.1:0"));
        Rumor first = server.rumor();
        Rumor second = start("n2", Map.of("seeds", first.address().toString())).rumor();
        await().until(() -> nodes.stream().allMatch(each -> TestNodes.seesCompleteCluster(each.rumor(), 2)));
        first.consume(ConsumerOptions.of("mailer", "mail")).close();
        ConsumerOptions purge = ConsumerOptions.of("purge", "cache.*").temporary();
        ConsumerOptions reindex = ConsumerOptions.of("reindex", "search.*");
        try (RecordConsumer _ = answer(first.consume(purge), Outcome.HANDLED);
                RecordConsumer _ = answer(second.consume(purge), Outcome.HANDLED);
                RecordConsumer _ = answer(first.consume(reindex), Outcome.reply("<b>12</b> pages\n\u001b[31m"));
                RecordConsumer _ = answer(second.consume(reindex), Outcome.failed("<img src=x>\u202e no index"))) {
            Files.createDirectories(SCREENSHOTS);

            browser.check("handling.mjs", url(server), SCREENSHOTS);
        }
    }

    @Test
    void nothingOldOrIncompleteIsGreen() throws Exception {
        checkWithTwoDashboards("freshness.mjs");
    }

    @Test
    void anEarlierBroadcastIsFoundWithItsTextAndItsFailures() throws Exception {
        checkWithTwoDashboards("records.mjs");
    }

    private void checkWithTwoDashboards(String script) throws IOException {
        Browser browser = Browser.required();
        DaemonNode first = start("n1", Map.of("http", "127.0.0.1:0"));
        DaemonNode second = start(
                "n2",
                Map.of("http", "127.0.0.1:0", "seeds", first.rumor().address().toString()));
        await().until(() -> nodes.stream().allMatch(each -> TestNodes.seesCompleteCluster(each.rumor(), 2)));
        browser.check(script, url(first), Files.createDirectories(SCREENSHOTS), url(second));
    }

    private static RecordConsumer answer(RecordConsumer consumer, Outcome outcome) {
        Thread.ofPlatform().daemon().start(() -> {
            while (consumer.hasNext()) {
                consumer.acknowledge(consumer.next(), outcome);
                consumer.flush();
            }
        });
        return consumer;
    }

    private void writeOnSecondNodeWhileFirstIsStopped() throws IOException {
        DaemonNode first = start("n1", Map.of());
        DaemonNode second = start("n2", Map.of("seeds", first.rumor().address().toString()));
        await().until(() -> nodes.stream().allMatch(each -> TestNodes.seesCompleteCluster(each.rumor(), 2)));
        second.rumor().ready().join();
        first.close();
        writeRace(second.rumor(), "loser");
        second.close();
        nodes.clear();
    }

    private static void writeRace(Rumor node, String value) {
        List<KeyChange> changes =
                List.of(KeyChange.set("race", value.getBytes(UTF_8)), KeyChange.set("race/equal", new byte[0]));
        node.write(changes, Wait.local()).join();
    }

    private static String url(DaemonNode node) {
        return "http://" + node.httpAddress().orElseThrow() + "/";
    }

    private static void setKeys(Rumor node) {
        List<KeyChange> changes = new ArrayList<>();
        for (int k = 0; k < 1_500; k++) {
            changes.add(KeyChange.set("hosts/web-" + k, "10.0.0.1:80".getBytes(UTF_8)));
        }
        changes.add(KeyChange.set("flags/a", "<i>on</i>".getBytes(UTF_8)));
        changes.add(KeyChange.set("flags/b", "off".getBytes(UTF_8)));
        node.write(changes, Wait.local()).join();
    }

    private DaemonNode start(String name, Map<String, String> settings) throws IOException {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(Map.of("name", name, "listen", ReservedPorts.address(), "gossip-interval", "100ms"));
        all.put("data-dir", directory.resolve(name).toString());
        DaemonNode node = DaemonNode.start(ProgramSettings.config(all), NodeObserver.NONE);
        nodes.add(node);
        return node;
    }
}
