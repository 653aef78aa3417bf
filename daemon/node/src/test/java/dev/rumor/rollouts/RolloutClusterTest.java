package dev.rumor.rollouts;

import static dev.rumor.rollouts.RolloutSteps.assertFails;
import static dev.rumor.rollouts.RolloutSteps.awaitText;
import static dev.rumor.rollouts.RolloutSteps.plan;
import static dev.rumor.rollouts.RolloutSteps.session;
import static dev.rumor.rollouts.RolloutSteps.set;
import static dev.rumor.rollouts.RolloutSteps.text;
import static dev.rumor.rollouts.RolloutSteps.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.rumor.api.KeyBatch;
import dev.rumor.api.KeyView;
import dev.rumor.api.Rollouts;
import dev.rumor.api.Session;
import dev.rumor.api.WatcherGate;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutReport.HostState;
import dev.rumor.client.RolloutReport.State;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.metrics.NodeMetrics;
import dev.rumor.node.AssembledNode;
import dev.rumor.node.ListenerSubscription;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// The tests share two nodes, and each uses its own keys.
class RolloutClusterTest {

    private static final TestNodes NODES = new TestNodes();
    private static final SimpleMeterRegistry METERS = new SimpleMeterRegistry();
    private static final CheckDefinition TTL = CheckDefinition.ttl(Duration.ofHours(1));
    private static final String QUOTE = "login with 'hunter2' failed: wrong\npassword hunter2";
    private static Rumor plain;
    private static Rumor canary;

    /// The values that an application derives from the events of its watchers.
    private static final class Copy implements Consumer<KeyEvent> {
        final Map<String, String> values = new HashMap<>();
        final List<String> received = new CopyOnWriteArrayList<>();
        volatile Map<String, String> live = Map.of();
        volatile String cursor = "";

        @Override
        public void accept(KeyEvent event) {
            if (event instanceof KeyEvent.Changed(KeyValue value)) {
                values.compute(value.key(), (key, old) -> value.text().orElse(null));
                received.add(value.text().orElse("none"));
            } else if (event instanceof KeyEvent.Reset) {
                values.clear();
                received.add("reset");
            } else if (event instanceof KeyEvent.Live(String next)) {
                cursor = next;
                live = Map.copyOf(values);
            }
        }

        Copy resume(Session session, String prefix) {
            CompletableFuture<KeyBatch> batch = new CompletableFuture<>();
            session.watch(prefix, cursor, false).join().next(batch::complete);
            batch.join().events().forEach(this);
            return this;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        NodeMetrics metrics = new NodeMetrics();
        metrics.bindTo(METERS);
        plain = NODES.start("plain", Map.of("tag", "zone=b"));
        canary = NODES.start("canary", Map.of("tag", "canary,zone=a", "seeds", TestNodes.address(plain)), metrics);
        until(() -> plain.catalogMembers().getFirst().tags().containsKey("canary")
                && TestNodes.seesCompleteCluster(plain, 2));
    }

    @AfterAll
    static void stop() {
        NODES.close();
    }

    private static void write(KeyChange... changes) {
        plain.write(List.of(changes), Wait.all(Duration.ofMinutes(1))).join();
    }

    /// Returns when the canary shows the first change, which sets the value `new`.
    private static String stage(RolloutPlan plan) {
        String id = plain.startRollout(plan).join().id();
        awaitText(canary, plan.changes().getFirst().key(), "new");
        return id;
    }

    private static double gauge(String name, String... tags) {
        return METERS.get(name).tags(tags).gauge().value();
    }

    private static double ended(String outcome) {
        return METERS.get("rumor.rollouts.ended")
                .tag("outcome", outcome)
                .functionCounter()
                .count();
    }

    @Test
    void everyReaderNoticesTheStagingAndTheReturn() {
        write(set("r/a", "kept"), set("r/c", "old"), set("r/d", "old"), set("r/e", "kept"));
        Map<String, String> stable = Map.of("r/a", "kept", "r/c", "old", "r/d", "old", "r/e", "kept");
        Map<String, String> staged = Map.of("r/a", "kept", "r/b", "added", "r/c", "new", "r/e", "kept");
        Session session = session(canary, "admin");
        Copy copy = new Copy();
        ListenerSubscription watch = canary.watch("r/", "", copy);
        until(() -> copy.live.equals(stable));
        KeyView before = session.view().join();
        CompletableFuture<Boolean> staging = before.awaitChange("r/c", false);

        String id = stage(plan(set("r/c", "new"), set("r/b", "added"), KeyChange.delete("r/d")));
        until(() -> staging.isDone() && copy.live.equals(staged));
        until(before.awaitChange("r/", true)::isDone);
        until(() -> gauge("rumor.keys.staged") == 3 && gauge("rumor.rollouts", "state", "running") == 1);
        KeyView during = session.view().join();
        assertThat(canary.list("r/")).map(KeyValue::key).containsExactly("r/a", "r/b", "r/c", "r/e");
        assertThat(during.list("r/", "r/c")).toIterable().hasSize(2);
        assertThat(during.keysToDelete("r/")).toIterable().hasSize(5);
        assertThat(during.get("r/c").orElseThrow().attributes().rollout()).isEqualTo(id);
        assertThat(canary.get("r/d")).isEmpty();
        assertThat(session.stable().list("r/").join()).toIterable().containsExactlyElementsOf(plain.list("r/"));
        assertThat(new Copy().resume(session.stable(), "r/").live).isEqualTo(stable);

        CompletableFuture<Boolean> returning = during.awaitChange("r/b", false);
        assertThat(canary.abortRollout(id).join().state()).isEqualTo(State.ABORTED);
        until(() -> returning.isDone() && copy.live.equals(stable));
        assertThat(copy.received)
                .as("a watcher drops an older id without a reset")
                .contains("reset");
        watch.close();
    }

    @Test
    void aWatcherThatMovesEndsWithTheValuesOfItsNode() {
        write(set("m/a", "old"));
        String id = stage(plan(set("m/a", "new"), set("m/b", "added")));
        Copy copy = new Copy();
        for (int round = 0; round < 2; round++) {
            assertThat(copy.resume(session(plain, "admin"), "m/").live).isEqualTo(Map.of("m/a", "old"));
            assertThat(copy.resume(session(canary, "admin"), "m/").live)
                    .isEqualTo(Map.of("m/a", "new", "m/b", "added"));
        }
        copy.received.clear();
        assertThat(copy.resume(session(canary, "admin"), "m/").received).isEmpty();
        canary.abortRollout(id).join();
        assertThat(copy.resume(session(canary, "admin"), "m/").live).isEqualTo(Map.of("m/a", "old"));
    }

    @Test
    void thePromotionNeverShowsTheOldValueAgain() {
        write(set("p", "old"));
        String id = stage(plan(set("p", "new")).stages("tag:zone=a,all"));
        assertThat(text(plain, "p")).isEqualTo("old");
        Copy copy = new Copy();
        ListenerSubscription watch = canary.watch("p", "", copy);
        until(() -> !copy.received.isEmpty());
        assertThat(plain.promoteRollout(id).join().state()).isEqualTo(State.COMPLETED);
        until(() -> copy.received.size() >= 2);
        assertThat(copy.received).containsExactly("new", "new");
        Session session = session(canary, "admin");
        assertThat(session.get("p", "").join().orElseThrow().attributes().isStaged())
                .isFalse();
        assertFails(session.rollouts().abort(id, ""), ErrorCode.CONDITION_FAILED, "already ended: completed");
        watch.close();
    }

    @Test
    void aPromotionThatLosesAgainstAConcurrentAbortIsNoSuccess() throws IOException {
        try (TestNodes own = new TestNodes()) {
            Rumor node = own.start("alone");
            String id = node.startRollout(plan(set("k", "new")).stages("all"))
                    .join()
                    .id();
            Rollouts rollouts = session(node, "admin").rollouts();
            // Both ends wait for the first write, so the node stores and applies them together.
            List<CompletableFuture<RolloutReport>> results = CompletableFuture.supplyAsync(
                            () -> List.of(rollouts.resume(id, ""), rollouts.promote(id, ""), rollouts.abort(id, "")),
                            AssembledNode.of(node).tcp().loop())
                    .join();

            assertFails(results.get(1), ErrorCode.OUTCOME_UNKNOWN, id + " is aborted");
            assertThat(results.get(2).join().state()).isEqualTo(State.ABORTED);
            awaitText(node, "k", "none");
        }
    }

    @Test
    void aConditionCannotNameAStagedValueButAPlainWriteWins() {
        String id = stage(plan(set("c", "new")));
        List<KeyChange> update =
                List.of(set("c", "newer").ifMatch(canary.get("c").orElseThrow().id()));
        for (Rumor node : NODES.all()) {
            assertFails(session(node, "admin").write(update, Wait.local()), ErrorCode.CONDITION_FAILED, id);
        }
        canary.write(List.of(set("c", "fix")), Wait.local()).join();
        assertThat(text(canary, "c")).isEqualTo("fix");
        assertThat(plain.awaitRolloutReport(id).join().state()).isEqualTo(State.SUPERSEDED);
        assertFails(session(plain, "admin").write(update, Wait.local()), ErrorCode.CONDITION_FAILED, "has ended");
    }

    @Test
    void aValueThatBreaksAWebServerIsWithdrawn() throws IOException {
        HttpServer web = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        web.createContext("/", exchange -> {
            exchange.sendResponseHeaders(text(canary, "web").equals("bad") ? 500 : 200, -1);
            exchange.close();
        });
        web.start();
        try {
            CheckDefinition check =
                    CheckDefinition.http("http://127.0.0.1:" + web.getAddress().getPort());
            canary.addCheck(check.withId("web").withInterval(Duration.ofSeconds(1)))
                    .join();
            until(() -> plain.catalogMembers().getFirst().checks().stream()
                    .anyMatch(each -> each.id().equals("web") && each.status() == CheckStatus.PASSING));
            assertThat(plain.get("web")).as("the read makes it a user").isEmpty();
            double failedBefore = ended("failed");
            // Without a soak time, only the wait for a new run of the check can stop the value.
            RolloutReport started = plain.startRollout(plan(set("web", "bad")).soak(Duration.ZERO))
                    .join();
            assertThat(started.hasGates()).isTrue();
            RolloutReport ended = plain.awaitRolloutReport(started.id()).join();
            assertThat(ended.reason()).contains("canary", "the check 'web' failed");
            assertThat(ended.hosts())
                    .map(RolloutReport.Host::state)
                    .containsExactly(HostState.FAILED, HostState.WAITING);
            assertThat(canary.get("web")).isEmpty();
            until(() -> gauge("rumor.rollout.failure.timestamp") > 0 && ended("failed") > failedBefore);
            // The next rollout makes the node read all rollouts again.
            double abortedBefore = ended("aborted");
            plain.abortRollout(stage(plan(set("counted", "new")))).join();
            until(() -> ended("aborted") > abortedBefore);
            assertThat(ended("failed")).isEqualTo(failedBefore + 1);
        } finally {
            canary.removeCheck("web").join();
            web.stop(0);
        }
    }

    @Test
    void aCheckThatWasCriticalBeforeIsNoGate() {
        canary.addCheck(TTL.withId("broken")).join();
        canary.addCheck(TTL.withId("fine")).join();
        canary.updateCheck("fine", CheckStatus.PASSING, "").join();
        String id = stage(plan(set("g", "new")).soak(Duration.ZERO));
        canary.updateCheck("broken", CheckStatus.CRITICAL, "").join();
        canary.updateCheck("fine", CheckStatus.PASSING, "").join();
        assertThat(plain.awaitRolloutReport(id).join().state()).isEqualTo(State.COMPLETED);
        canary.removeCheck("broken").join();
        canary.removeCheck("fine").join();
    }

    @Test
    void onlyTheResultOfACommandForTheStagedValueCounts() {
        Session session = session(canary, "get x/");
        WatcherGate gate = session.openGate("x/", "reload", false).join();
        String early = new Copy().resume(session, "x/").cursor;
        String bad = stage(plan(set("x/a", "new")).soak(Duration.ZERO));
        gate.failed(new Copy().resume(session, "x/").cursor, "exit code 3", "");
        assertThat(plain.awaitRolloutReport(bad).join().reason()).contains("the command 'reload' failed: exit code 3");

        String good = stage(plan(set("x/a", "new")).soak(Duration.ZERO));
        gate.failed(early, "exit code 4", "");
        gate.succeeded(new Copy().resume(session, "x/").cursor);
        assertThat(plain.awaitRolloutReport(good).join().state()).isEqualTo(State.COMPLETED);
        gate.close();
    }

    @Test
    void aClientNeedsRightsForAllKeys() {
        RolloutPlan plan = plan(set("s/open", "new"), set("s/secret", "secret")).message("a secret");
        Rollouts partial = session(plain, "get s/open set s/open").rollouts();
        Rollouts stranger = session(plain, "get other").rollouts();
        assertFails(partial.start(plan, ""), ErrorCode.DENIED, "s/secret");
        String id = stage(plan);
        RolloutReport status = partial.status(id).join();
        assertThat(status.changes()).containsExactly(set("s/open", "new"));
        assertThat(status.hiddenKeys()).isOne();
        List.of(partial.abort(id, ""), partial.resume(id, ""), partial.promote(id, ""))
                .forEach(each -> assertFails(each, ErrorCode.DENIED, "all its keys"));
        assertFails(stranger.status(id), ErrorCode.NOT_KNOWN, id);
        assertFails(session(plain, "get other").openGate("s/", "reload", false), ErrorCode.DENIED, "s/");
        assertThat(stranger.list().join()).isEmpty();
        CompletableFuture<RolloutReport> next = partial.awaitEnd(id);
        write(set("s/secret", "fix"));
        assertThat(sent(next.join())).contains("superseded").doesNotContain("secret");
    }

    @Test
    void theOutputOfACheckCannotRevealAnotherKey() {
        canary.addCheck(TTL.withId("db")).join();
        canary.updateCheck("db", CheckStatus.PASSING, "").join();
        String id = stage(plan(set("o/check", "new")));
        canary.updateCheck("db", CheckStatus.CRITICAL, QUOTE).join();
        plain.awaitRolloutReport(id).join();
        canary.removeCheck("db").join();
        assertHidesQuote(id, "canary: the check 'db' failed");
    }

    @Test
    void theReasonOfAWatcherCannotRevealAnotherKey() {
        Session session = session(canary, "admin");
        WatcherGate gate = session.openGate("o/", "reload", false).join();
        String id = stage(plan(set("o/command", "new")));
        gate.failed(new Copy().resume(session, "o/").cursor, QUOTE, "");
        plain.awaitRolloutReport(id).join();
        assertHidesQuote(id, "canary: the command 'reload' failed");
        gate.close();
    }

    /// All texts of the message that a client gets.
    private static String sent(RolloutReport report) {
        return Wrapping.message(report).toByteString().toStringUtf8();
    }

    private static void assertHidesQuote(String id, String summary) {
        Rollouts limited = session(plain, "get o/").rollouts();
        assertThat(List.of(
                        limited.status(id).join(),
                        limited.awaitEnd(id).join(),
                        limited.list().join().getFirst()))
                .map(RolloutClusterTest::sent)
                .allSatisfy(text -> assertThat(text).contains(summary).doesNotContain("hunter2"));
        assertThat(METERS.getMetersAsString()).doesNotContain("hunter2");
        assertThat(session(plain, "get *").rollouts().status(id).join().reason())
                .isEqualTo(summary + ": " + QUOTE);
    }

    @Test
    void anInvalidPlanNamesItsProblem() {
        Rollouts rollouts = session(plain, "admin").rollouts();
        RolloutPlan plan = plan(set("i", "new"));
        assertFails(rollouts.start(plan.stages("tag:zone=c"), ""), ErrorCode.INVALID, "selects no member");
        assertFails(rollouts.start(plan(), ""), ErrorCode.INVALID, "at least one key");
        assertFails(rollouts.start(plan(set("i", "").whileUp(true)), ""), ErrorCode.INVALID, "lifetime");
        assertFails(rollouts.start(plan.message("m".repeat(1_025)), ""), ErrorCode.TOO_LARGE, "1024");
        for (String stages : List.of("", "0", "1,", "101%", "0.5%", "tag:", "99999999999")) {
            assertThatThrownBy(() -> plan.stages(stages)).isExactlyInstanceOf(IllegalArgumentException.class);
        }
    }
}
