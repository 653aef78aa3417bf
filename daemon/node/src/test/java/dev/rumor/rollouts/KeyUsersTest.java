package dev.rumor.rollouts;

import static dev.rumor.rollouts.RolloutSteps.assertFails;
import static dev.rumor.rollouts.RolloutSteps.plan;
import static dev.rumor.rollouts.RolloutSteps.session;
import static dev.rumor.rollouts.RolloutSteps.set;
import static dev.rumor.rollouts.RolloutSteps.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rumor.api.Batches;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.KeyView;
import dev.rumor.api.Session;
import dev.rumor.api.WatcherGate;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyUsage.Client;
import dev.rumor.client.KeyUsage.Command;
import dev.rumor.client.KeyUsage.CommandState;
import dev.rumor.client.KeyUsage.Host;
import dev.rumor.client.KeyUsage.HostState;
import dev.rumor.client.KeyUsage.Kind;
import dev.rumor.client.KeyUsage.Received;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.state.usage.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Programs read on the canary, and the other member asks. Each test uses its own keys.
class KeyUsersTest {

    private static final TestNodes NODES = new TestNodes();

    private static Rumor asking;
    private static Rumor canary;
    private static Session web;

    @BeforeAll
    static void start() throws IOException {
        canary = NODES.start("canary", Map.of("tag", "canary"));
        asking = NODES.start("other", canary);
        web = session(canary, "admin").named("web");
        until(() -> TestNodes.seesCompleteCluster(asking, 2)
                && asking.catalogMembers().getFirst().tags().containsKey("canary"));
    }

    @AfterAll
    static void stop() {
        NODES.close();
    }

    private static String write(String key) {
        return canary.write(List.of(set(key, "old")), Wait.all(Duration.ofMinutes(1)))
                .join()
                .first()
                .toString();
    }

    private static Host host(Rumor node, String key, String rules) {
        return session(node, rules).usage(key, key.endsWith("/")).join().hosts().getFirst();
    }

    private static List<Client> clients(String key, String rules) {
        return host(asking, key, rules).clients();
    }

    private static Command command(String key, String rules) {
        return clients(key, rules).getFirst().command().orElseThrow();
    }

    private static CompletableFuture<Map<String, List<Use>>> ask(Rumor node, String... keys) {
        CompletableFuture<Map<String, List<Use>>> uses = new CompletableFuture<>();
        AssembledNode.of(node)
                .tcp()
                .loop()
                .execute(() -> AssembledNode.of(node).api().rollouts().users().ask(List.of(keys), uses::complete));
        return uses;
    }

    private static String nextCursor(Batches<KeyBatch> batches) {
        CompletableFuture<KeyBatch> batch = new CompletableFuture<>();
        batches.next(batch::complete);
        return ((KeyEvent.Live) batch.join().events().getLast()).cursor();
    }

    private static String stage(KeyChange... changes) {
        String id = asking.startRollout(plan(changes)).join().id();
        until(() -> web.inspecting()
                .get(changes[0].key(), "")
                .join()
                .filter(each -> each.attributes().isStaged())
                .isPresent());
        return id;
    }

    private static Stream<String> received(String... keys) {
        return Stream.of(keys)
                .filter(key -> AssembledNode.of(canary)
                        .api()
                        .rollouts()
                        .receivedNanos(key)
                        .isPresent());
    }

    @Test
    void concurrentQuestionsGetTheStrongestUseOfEachKey() {
        web.get("u/absent", "").join();
        web.inspecting().list("u/").join();
        web.stable().get("u/none", "").join();
        Batches<KeyBatch> watcher =
                session(canary, "get u/w/").watch("", "", true).join();
        WatcherGate gate = web.openGate("u/w/c", "reload", false).join();
        String[] largest = IntStream.range(0, 4_096)
                .mapToObj(k -> "u/w/%0508d".formatted(k))
                .toArray(String[]::new);

        var many = ask(asking, largest);
        var few = ask(asking, "u/none", "u/absent", "u/w/a", "u/w/c");

        assertThat(many.join().get("canary")).hasSize(4_096).containsOnly(Use.WATCH);
        assertThat(few.join())
                .containsEntry("canary", List.of(Use.NONE, Use.READ, Use.WATCH, Use.COMMAND))
                .containsEntry("other", Collections.nCopies(4, Use.NONE));
        watcher.close();
        gate.close();
        assertThat(ask(asking, "u/w/c").join().get("canary")).containsExactly(Use.READ);
    }

    @Test
    void eachClientShowsTheWriteThatItHasReceived() {
        String first = write("r/a");
        canary.list("r/");
        web.get("r/a", "").join();
        String second = write("r/a");
        nextCursor(web.named("x".repeat(99)).watch("r/", "", false).join());

        assertThat(clients("r/a", "get r/"))
                .extracting(Client::name, Client::write, Client::received)
                .containsExactly(
                        tuple("application", first, Received.OUTDATED),
                        tuple("x".repeat(64), second, Received.CURRENT),
                        tuple("web", first, Received.OUTDATED));
    }

    @Test
    void aClientLearnsNothingAboutKeysThatItMayNotGet() {
        write("p/secret");
        web.get("p/secret", "").join();
        web.get("p/own/a", "").join();
        canary.list("p/");

        assertThat(clients("p/", "get p/own/"))
                .extracting(Client::key, Client::write)
                .containsExactly(tuple("p/", ""), tuple("p/own/a", ""));
        assertFails(session(asking, "get p/own/").usage("p/own", false), ErrorCode.DENIED, "p/own");
        assertFails(session(asking, "set p/").usage("p/", true), ErrorCode.DENIED, "p/");
    }

    @Test
    void aLongAnswerSaysThatItWasCut() {
        IntStream.range(0, 600).forEach(k -> canary.get("long/%0500d".formatted(k)));

        Host host = host(asking, "long/", "admin");

        assertThat(host.isTruncated()).isTrue();
        assertThat(host.clients()).hasSizeBetween(400, 599);
    }

    @Test
    void aStagedValueCountsAsReceivedOnlyWhenAProgramHasGotIt() {
        String[] keys = {"s/get", "s/list/a", "s/watch/gone", "s/watch/secret"};
        write(keys[2]);
        KeyView before = web.view().join();
        String id = stage(set(keys[0], "new"), set(keys[1], "new"), KeyChange.delete(keys[2]), set(keys[3], "new"));
        before.read(keys[0]);
        web.view().join().readNames("s/list/");
        assertThat(received(keys)).isEmpty();

        web.get(keys[0], "").join();
        canary.list("s/list/");
        nextCursor(session(canary, "get s/watch/gone").watch("s/", "", false).join());

        assertThat(received(keys)).containsExactly(keys[0], keys[1], keys[2]);
        assertThat(Stream.of(keys)
                        .filter(key -> AssembledNode.of(canary).api().rollouts().hasOtherReader(key, List.of("Web"))))
                .containsExactly(keys[1], keys[2]);
        assertThat(clients(keys[0], "admin")).extracting(Client::received).containsExactly(Received.STAGED);
        web.rollouts().abort(id, "").join();
        until(() -> received(keys).findAny().isEmpty());
    }

    @Test
    void theOutputOfAFailureOutlastsTheReturnToTheStableValues() {
        WatcherGate gate = web.openGate("c/", "reload", true).join();
        Batches<KeyBatch> watcher = gate.follow(web.watch("c/", "", true).join());
        gate.succeeded(nextCursor(watcher));
        assertThat(command("c/a", "admin").state()).isEqualTo(CommandState.APPLIED);
        stage(set("c/a", "new"));
        String staged = nextCursor(watcher);
        assertThat(command("c/a", "admin").state()).isEqualTo(CommandState.PENDING);

        gate.failed(staged, "exit code 1", "bad port");
        gate.succeeded(nextCursor(watcher));

        assertThat(clients("c/", "admin")).extracting(Client::kind).containsExactly(Kind.COMMAND);
        assertThat(command("c/a", "get c/"))
                .isEqualTo(KeyResults.command("reload", CommandState.APPLIED, "exit code 1", "bad port", false));
        assertThat(command("c/a", "get c/a").isOutputHidden()).isTrue();
    }

    @Test
    void onlyAnAdminSeesOutputThatIsNotShared() {
        WatcherGate gate = web.openGate("h/", "reload", false).join();
        gate.failed("", "exit code 1", "x".repeat(5_000) + "password");
        gate.close();

        assertThat(command("h/", "admin").output()).hasSize(2_000).endsWith("password");
        assertThat(command("h/", "get *"))
                .isEqualTo(KeyResults.command("reload", CommandState.FAILED, "exit code 1", "", true));
    }

    @Test
    void theTableSurvivesARestartAndIsIncompleteWithoutItsFile(@TempDir Path directory) throws IOException {
        Map<String, String> settings = Map.of("ephemeral", "false", "data-dir", directory.toString());
        try (Rumor node = NODES.start("alone", settings)) {
            node.get("a");
        }
        try (Rumor node = NODES.start("alone", settings)) {
            assertThat(ask(node, "a", "b").join()).isEqualTo(Map.of("alone", List.of(Use.READ, Use.NONE)));
        }
        Files.delete(directory.resolve("usage"));
        NODES.start("alone", settings).close();
        try (Rumor node = NODES.start("alone", settings)) {
            assertThat(ask(node, "a").join().get("alone")).containsExactly(Use.UNKNOWN);
            assertThat(host(node, "a", "admin").state()).isEqualTo(HostState.INCOMPLETE);
        }
    }

    @Test
    void forgettingFailsWhileAMemberCanStillHaveTheReader(@TempDir Path directory) throws IOException {
        Rumor node = NODES.start("stays");
        Session admin = session(node, "admin").named("web");
        Batches<KeyBatch> watcher = admin.watch("f/", "", true).join();
        assertFails(admin.forgetReader("f/a", false, "web", ""), ErrorCode.CONDITION_FAILED, "stop it first");
        assertFails(admin.forgetReader("f/a", false, "web", "typo"), ErrorCode.INVALID, "typo");
        watcher.close();
        try (Rumor _ = NODES.start(
                "stops",
                Map.of("ephemeral", "false", "data-dir", directory.toString(), "seeds", TestNodes.address(node)))) {
            until(() -> TestNodes.seesCompleteCluster(node, 2));
        }

        assertFails(
                admin.forgetReader("f/a", false, "web", ""), ErrorCode.OUTCOME_UNKNOWN, "on stays, but not on stops");
        assertThat(node.forgetReader("f/a", false, "web", "stays").join()).isEmpty();
    }
}
