package dev.rumor.rollouts;

import static dev.rumor.rollouts.RolloutSteps.assertFails;
import static dev.rumor.rollouts.RolloutSteps.session;
import static dev.rumor.rollouts.RolloutSteps.set;
import static dev.rumor.rollouts.RolloutSteps.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.api.Rollouts;
import dev.rumor.api.WriteNote;
import dev.rumor.client.Address;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.ClientIdentity;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.DeployPlan;
import dev.rumor.client.DeployResult;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.HistoryQuery;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutReport.Coverage;
import dev.rumor.client.RolloutReport.State;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.Wait;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Deployments through the Java APIs. The tests share two nodes, and each uses its own keys. On both nodes, a watcher
/// accepts all values below `used/`.
class DeployRequestsTest {

    private static final TestNodes NODES = new TestNodes();
    private static final ConnectOptions OPTIONS = ConnectOptions.of(Duration.ofMinutes(1));
    private static final List<KeyWatch> GATES = new ArrayList<>();
    private static Rumor node;
    private static Rumor second;
    private static RumorClient client;

    @BeforeAll
    static void start() throws IOException {
        node = NODES.start("first");
        second = NODES.start("second", node);
        for (Rumor each : List.of(node, second)) {
            until(() -> TestNodes.seesCompleteCluster(each, 2));
            openGate(Address.parse(TestNodes.address(each)));
        }
        client = RumorClient.connect(Address.parse(TestNodes.address(node)), OPTIONS, ClientIdentity.INSPECTING);
    }

    private static void openGate(Address address) {
        KeyWatch gate = KeyWatch.openGate("used/", "reload", List.of(address), OPTIONS, null);
        GATES.add(gate);
        Thread.startVirtualThread(() -> gate.forEachRemaining(event -> {
            if (event instanceof KeyEvent.Live(String cursor)) {
                gate.reportSuccess(cursor);
            }
        }));
    }

    @AfterAll
    static void stop() {
        GATES.forEach(KeyWatch::close);
        client.close();
        NODES.close();
    }

    private static void write(KeyChange... changes) {
        client.write(List.of(changes), Wait.all(Duration.ofMinutes(1)));
    }

    private static DeployPlan quick(KeyChange... changes) {
        return DeployPlan.of(List.of(changes)).stages("1,all").soak(Duration.ZERO);
    }

    private static String id(DeployResult started) {
        return started.rollout().orElseThrow().id();
    }

    private static RolloutReport complete(DeployPlan plan) {
        RolloutReport end = client.awaitRolloutReport(id(client.deploy(plan)), report -> {});
        assertThat(end.hasSucceeded()).as("%s", end).isTrue();
        return end;
    }

    private static List<String> values(String prefix) {
        return client.list(prefix).stream()
                .map(each -> each.key().substring(prefix.length()) + "="
                        + each.text().orElseThrow())
                .toList();
    }

    private static void assertRefused(DeployPlan plan, ErrorCode code, String message) {
        assertThatThrownBy(() -> client.planDeployment(plan))
                .hasMessageContaining(message)
                .hasFieldOrPropertyWithValue("code", code);
        assertFails(session(node, "admin").rollouts().deploy(plan, ""), code, message);
    }

    @Test
    void onlyChangedKeysAreValidatedTestedAndWritten() {
        write(set("used/same.json", "{invalid"), set("used/changed", "old"));
        DeployPlan plan = quick(set("used/same.json", "{invalid"), set("used/changed", "new"), set("idle", "new"));

        RolloutReport end = complete(plan);

        assertThat(end.coverage()).isEqualTo(Map.of("used/changed", Coverage.TESTED, "idle", Coverage.UNUSED));
        assertThat(end).isEqualTo(node.rollout(end.id()));
        assertThat(client.readHistory(HistoryQuery.ofKey("used/same.json")).entries())
                .hasSize(1);
        DeployResult again = node.deploy(plan).join();
        assertThat(again.rollout()).isEmpty();
        assertThat(again.unchanged()).isEqualTo(3);
    }

    @Test
    void aDryRunShowsTheDifferencesAndTheHostsAndWritesNothing() {
        write(set("used/dry/a", "old"), set("used/dry/gone", "old"));

        DeployResult result =
                client.planDeployment(quick(set("used/dry/a", "new")).prune("used/dry/"));

        assertThat(result.changes()).containsExactly(set("used/dry/a", "new"), KeyChange.delete("used/dry/gone"));
        assertThat(result.previous()).isEqualTo(client.list("used/dry/"));
        RolloutReport report = result.rollout().orElseThrow();
        assertThat(report.hosts().stream()
                        .collect(Collectors.toMap(RolloutReport.Host::name, RolloutReport.Host::role)))
                .isEqualTo(Map.of("first", RolloutReport.Role.USER, "second", RolloutReport.Role.USER));
        assertThat(client.rollouts()).noneMatch(each -> each.coverage().containsKey("used/dry/a"));
    }

    @Test
    void aDryRunNeedsOnlyTheRightToGetAllItsKeys() {
        write(set("used/review/a", "old"), set("used/review/ab", "old"));
        DeployPlan plan = quick(set("used/review/a", "new")).prune("used/review/");
        Rollouts reader = session(node, "get used/review/").rollouts();

        assertThat(reader.plan(plan, "").join().changes()).hasSize(2);

        assertFails(reader.deploy(plan, ""), ErrorCode.DENIED, "'deploy'");
        assertFails(reader.plan(plan.prune("used/"), ""), ErrorCode.DENIED, "'get' for 'used/'");
        assertFails(session(node, "deploy used/").rollouts().plan(plan, ""), ErrorCode.DENIED, "soak");
    }

    @Test
    void pruningKeepsLifetimesAndNeedsForceForMostKeys() {
        write(
                set("p/a", "1"),
                set("p/b", "1"),
                set("p/c", "1"),
                set("p/up", "1").whileUp(true),
                set("p/ttl", "1").ttl(Duration.ofHours(1)));
        DeployPlan plan = quick(set("p/a", "1"));
        assertRefused(plan.prune("p/"), ErrorCode.INVALID, "2 of 3 keys");
        assertRefused(plan.prune("", true), ErrorCode.INVALID, "not empty");
        assertRefused(quick().prune("p/", true), ErrorCode.INVALID, "at least one key");

        complete(plan.prune("p/", true));

        assertThat(values("p/")).containsExactly("a=1", "ttl=1", "up=1");
    }

    @Test
    void anInputThatExceedsARequestCanHaveFewChanges() {
        List<KeyChange> all = new ArrayList<>(
                IntStream.range(0, 5_000).mapToObj(k -> set("big/" + k, "old")).toList());
        assertRefused(quick().changes(all), ErrorCode.TOO_LARGE, "4096");
        client.write(all.subList(0, 2_500), Wait.local());
        client.write(all.subList(2_500, 5_000), Wait.local());
        all.set(0, set("big/0", "new"));
        all.removeLast();

        DeployResult result = client.deploy(quick().changes(all).prune("big/"));

        assertThat(result.changes()).containsExactly(set("big/0", "new"), KeyChange.delete("big/4999"));
        assertThat(result.unchanged()).isEqualTo(4_998);
    }

    @ParameterizedTest
    @CsvSource({"used/race/,false", "used/pruned/,true", "race/,false", "pruned/,true"})
    void concurrentDeploymentsLeaveTheKeysOfOneThatHasSucceeded(String folder, boolean prunes) {
        for (int round = 0; round < 3; round++) {
            String prefix = folder + round + "/";
            write(set(prefix + "a", "0"), set(prefix + "b", "0"));
            List<String> one = prunes ? List.of("a=0", "b=0", "c=1") : List.of("a=1", "b=0");
            List<String> other = prunes ? List.of("a=0", "b=0", "d=1") : List.of("a=0", "b=1");

            var jobs = Map.of(
                    one, job(node, prefix, one, prunes), other, job(round == 0 ? node : second, prefix, other, prunes));

            var succeeded =
                    jobs.keySet().stream().filter(each -> jobs.get(each).join()).toList();
            second.write(List.of(set("barrier", "")), Wait.all(Duration.ofMinutes(1)))
                    .join();
            assertThat(succeeded).contains(values(prefix));
        }
    }

    private static CompletableFuture<Boolean> job(Rumor at, String prefix, List<String> files, boolean prunes) {
        DeployPlan plan = quick(files.stream()
                .map(each -> set(prefix + each.charAt(0), each.substring(2)))
                .toArray(KeyChange[]::new));
        return at.deploy(prunes ? plan.prune(prefix) : plan)
                .thenCompose(started -> at.awaitRolloutReport(id(started)))
                .thenApply(RolloutReport::hasSucceeded)
                .exceptionally(refusal -> {
                    assertThat(refusal).hasMessageContaining("is already changing");
                    return false;
                });
    }

    @Test
    void concurrentLargeDeploymentsDoNotBothSucceedWithAMixture() {
        List<KeyChange> old = IntStream.range(0, 5_000)
                .mapToObj(k -> set("large/" + k, "old"))
                .toList();
        client.write(old.subList(0, 2_500), Wait.local());
        client.write(old.subList(2_500, 5_000), Wait.local());

        List<CompletableFuture<Boolean>> jobs = Stream.of(0, 1)
                .map(k -> CompletableFuture.supplyAsync(() -> deploysChangeOf(k, old), Thread::startVirtualThread))
                .toList();

        long succeeded = jobs.stream().filter(CompletableFuture::join).count();
        assertThat(succeeded == 2 && values("large/").containsAll(List.of("0=new", "1=new")))
                .isFalse();
    }

    private static boolean deploysChangeOf(int index, List<KeyChange> old) {
        List<KeyChange> files = new ArrayList<>(old);
        files.set(index, set(old.get(index).key(), "new"));
        try (RumorClient job = RumorClient.connect(node.address(), OPTIONS, ClientIdentity.INSPECTING)) {
            return job.awaitRolloutReport(id(job.deploy(quick().changes(files))), report -> {})
                    .hasSucceeded();
        } catch (RumorException refusal) {
            assertThat(refusal).hasMessageFindingMatch("deploy again|is already changing");
            return false;
        }
    }

    @Test
    void concurrentDeploymentsOfDifferentKeysAllSucceed() {
        assertThat(IntStream.range(0, 6)
                        .mapToObj(k -> job(k % 2 == 0 ? node : second, "teams/" + k + "/", List.of("a=1"), true))
                        .toList())
                .allMatch(CompletableFuture::join);
    }

    @Test
    void aPlainRolloutRefusesFlags() {
        RolloutPlan plan = RolloutPlan.of(List.of(set("flagged", "new").flags(7)));

        assertThatThrownBy(() -> client.startRollout(plan)).hasMessageContaining("a rollout cannot set flags");
        assertThatThrownBy(() -> node.startRollout(plan).join()).hasMessageContaining("a rollout cannot set flags");
    }

    @Test
    void otherFlagsAreAChange() {
        write(set("flagged", "same"));
        KeyAttributes flags = KeyAttributes.NONE.withFlags(7);
        DeployPlan plan = quick(set("flagged", "same").flags(flags.flags()));

        complete(plan);

        assertThat(client.getStable("flagged", "", Duration.ZERO).orElseThrow().attributes())
                .isEqualTo(flags);
        assertThat(client.deploy(plan).rollout()).isEmpty();
    }

    @Test
    void anInvalidPlanNamesItsProblem() {
        write(set("exists", "1"));
        DeployPlan plan = quick(set("used/invalid", "1"));
        assertRefused(quick(set("bad.json", "{")), ErrorCode.INVALID, "bad.json");
        assertRefused(quick(set("k", "1"), set("k", "2")), ErrorCode.INVALID, "twice");
        assertRefused(quick(set("exists", "1").ifAbsent()), ErrorCode.CONDITION_FAILED, "exists");
        assertRefused(plan.services(List.of("a b")), ErrorCode.INVALID, "service");
        assertRefused(plan.approveAfter(List.of(0)), ErrorCode.INVALID, "approv");
        assertRefused(plan.approveAfter(List.of(3)), ErrorCode.INVALID, "approv");
        assertRefused(plan.deadline(Duration.ofSeconds(-1)), ErrorCode.INVALID, "deadline");
        assertRefused(plan.deadline(Duration.ofSeconds(Long.MAX_VALUE)), ErrorCode.INVALID, "deadline");
    }

    @Test
    void aStageWaitsForItsApproval() {
        write(set("used/approved", "old"));
        String id = id(client.deploy(quick(set("used/approved", "new")).approveAfter(List.of(1))));
        until(() -> client.rollout(id).awaitsApproval());
        assertThat(client.rollout(id).state()).isEqualTo(State.PAUSED);
        assertThat(client.rollout(id).deployment().orElseThrow().approvals()).containsExactly(1);
        // The stable value is still the wanted one, but "no change" would be a false success.
        assertRefused(quick(set("used/approved", "old")), ErrorCode.CONDITION_FAILED, id);
        assertFails(session(node, "get used/").rollouts().approve(id, ""), ErrorCode.DENIED, "deploy");

        client.approveRollout(id);

        assertThat(node.awaitRolloutReport(id).join().hasSucceeded()).isTrue();
    }

    @Test
    void theDeadlineAbortsADeployment() {
        DeployPlan plan =
                quick(set("used/late", "new")).approveAfter(List.of(1)).deadline(Duration.ofSeconds(1));

        RolloutReport end = node.awaitRolloutReport(id(client.deploy(plan))).join();

        assertThat(end.state()).isEqualTo(State.ABORTED);
        assertThat(end.reason()).contains("deadline");
        assertThat(end.hasSucceeded()).isFalse();
        assertThatThrownBy(() -> client.undoRollout(end.id(), ""))
                .hasFieldOrPropertyWithValue("code", ErrorCode.CONDITION_FAILED);
    }

    @Test
    void anUndoRestoresAllKeysDespiteARule() {
        write(set("u/a", "old"), set("u/gone", "old"));
        String id = complete(quick(set("u/a", "1"), set("u/added", "2")).prune("u/"))
                .id();
        client.setSchema(SchemaRule.ofFormat("u/", "number"), "", Wait.local());

        session(node, "deploy u/").rollouts().undo(id, WriteNote.NONE).join();

        assertThat(values("u/")).containsExactly("a=old", "gone=old");
        assertThat(client.readHistory(HistoryQuery.ofPrefix("u/")).entries().subList(0, 3))
                .allMatch(each ->
                        each.value().attributes().isRevert() && each.message().contains(id));
        assertThat(client.deploy(quick(set("u/a", "old"))).rollout()).isEmpty();
    }

    @Test
    void theHistoryStillMarksAnUndoAfterALaterWrite() {
        write(set("marked/a", "old"));
        client.undoRollout(complete(quick(set("marked/a", "new"))).id(), "");

        write(set("marked/a", "later"));

        assertThat(client.readHistory(HistoryQuery.ofPrefix("marked/")).entries())
                .map(each -> each.value().attributes().isRevert())
                .containsExactly(false, true, false, false);
    }

    @Test
    void anUndoDoesNotReplaceALaterWrite() {
        String id =
                complete(quick(set("later/a", "new"), set("later/b", "new"))).id();
        write(set("later/b", "fix"));

        assertThatThrownBy(() -> client.undoRollout(id, "why"))
                .hasMessageContaining("later/b")
                .hasFieldOrPropertyWithValue("code", ErrorCode.CONDITION_FAILED);
        assertThat(values("later/")).containsExactly("a=new", "b=fix");
    }

    @Test
    void theRightToDeployAllowsOnlyCarefulPlansOfItsPrefix() {
        Rollouts ci = session(node, "deploy used/ci/").rollouts();
        DeployPlan plan = DeployPlan.of(List.of(set("used/ci/a", "new")));
        assertFails(ci.deploy(plan.allowUntested(true), ""), ErrorCode.DENIED, "untested");
        assertFails(ci.deploy(plan.tolerated(1), ""), ErrorCode.DENIED, "silent");
        assertFails(ci.deploy(plan.soak(Duration.ofSeconds(59)), ""), ErrorCode.DENIED, "soak");
        assertFails(ci.deploy(plan.stages("all"), ""), ErrorCode.DENIED, "weaker stages");
        assertFails(ci.deploy(plan.prune("used/"), ""), ErrorCode.DENIED, "'deploy' for 'used/'");
        assertFails(ci.deploy(quick(set("other", "")), ""), ErrorCode.DENIED, "'deploy' for 'other'");
        assertFails(ci.plan(quick(set("other", "")), ""), ErrorCode.DENIED, "'get' for 'other'");
        assertFails(ci.start(plan.rollout(), ""), ErrorCode.DENIED, "'set'");
        assertFails(session(node, "set *").rollouts().plan(plan, ""), ErrorCode.DENIED, "'get'");
        assertFails(
                session(node, "deploy *").write(plan.changes(), WriteNote.NONE, Wait.local()),
                ErrorCode.DENIED,
                "'set'");
        assertThat(ci.plan(plan, "").join().changes()).isEqualTo(plan.changes());
    }

    @Test
    void theRightToDeployCannotWeakenAnOpenDeployment() {
        Rollouts ci = session(node, "deploy used/open/").rollouts();
        DeployPlan plan = DeployPlan.of(List.of(set("used/open/a", "new"), set("used/open/secret", "new")));
        String id = id(ci.deploy(plan.soak(Duration.ofHours(1)), "").join());

        assertFails(ci.promote(id, ""), ErrorCode.DENIED, "right to set");
        assertFails(ci.resume(id, OptionalInt.of(1), ""), ErrorCode.DENIED, "right to set");
        Rollouts partial = session(node, "deploy used/open/a").rollouts();
        assertFails(partial.abort(id, ""), ErrorCode.DENIED, "all its keys");
        assertThat(partial.status(id).join().toString()).doesNotContain("secret");
        ci.resume(id, "").join();
        assertThat(ci.abort(id, "").join().state()).isEqualTo(State.ABORTED);
    }

    @Test
    void aPromotedDeploymentWithoutATestHasNotSucceeded() {
        String id = id(client.deploy(quick(set("used/promoted", "new")).soak(Duration.ofHours(1))));

        assertThat(client.promoteRollout(id).state()).isEqualTo(State.COMPLETED);

        assertThat(client.rollout(id).keys(Coverage.UNTESTED)).containsExactly("used/promoted");
        assertThat(client.rollout(id).hasSucceeded()).isFalse();
    }

    @Test
    void aLoneNodeDeploys() throws IOException {
        Rumor alone = NODES.start("alone");
        String id = id(alone.deploy(quick(set("k", "new"))).join());

        assertThat(alone.awaitRolloutReport(id).join().hasSucceeded()).isTrue();
    }

    @Test
    void aListOfAllKeysCausesOnlyAWarning() {
        session(second, "admin").named("backup").list("").join();

        DeployPlan plan = quick(set("exported/a.json", "{template")).skipSyntaxCheck(List.of("*.json"));
        DeployResult planned = node.planDeployment(plan).join();
        DeployResult started = client.deploy(plan);

        assertThat(started.warnings()).singleElement().asString().contains("'backup' on second");
        assertThat(planned.warnings()).isEqualTo(started.warnings());
        assertThat(node.awaitRolloutReport(id(started)).join().hasSucceeded()).isTrue();
        assertThat(client.forgetReader("", true, "backup", "")).containsExactly("second");
    }

    @Test
    void aRefusalNamesTheReaderAndTheRightToSetRemovesItFromAnyHost() {
        session(second, "admin").named("curl").list("once/").join();
        session(second, "admin").named("curl").get("elsewhere", "").join();
        DeployPlan plan = quick(set("once/a", "1"));
        assertFails(session(node, "deploy once/").forgetReader("once/a", false, "curl", ""), ErrorCode.DENIED, "'set'");
        assertFails(session(node, "set once/a").forgetReader("once/a", false, "curl", ""), ErrorCode.DENIED, "wider");
        assertThat(client.forgetReader("once/a", false, "curl", "first")).isEmpty();
        assertThat(client.forgetReader("once/a", false, "other", "")).isEmpty();
        assertRefused(plan, ErrorCode.INVALID, "'curl' on second (read of once/* at ");

        assertThat(session(node, "set once/")
                        .forgetReader("once/a", false, "curl", "")
                        .join())
                .containsExactly("second");

        complete(plan);
        assertRefused(quick(set("elsewhere", "1")), ErrorCode.INVALID, "--forget");
    }

    @Test
    void theRefusalOfADryRunShowsNoValuesAndNoOtherKeys() {
        write(set("team/a", "old-secret"));
        session(second, "admin").named("app").get("team/a", "").join();
        session(second, "admin").named("app").get("team/secret", "").join();
        Rollouts reader = session(node, "get team/a").rollouts();

        assertThatThrownBy(reader.plan(quick(set("team/a", "new-secret")), "")::join)
                .hasMessageContaining("'app' on second")
                .hasMessageNotContaining("secret");
    }

    @Test
    void onlyTheRightToSetCanLeaveOutAnotherServiceThatReads() throws IOException {
        Rumor exporter = NODES.start("exporter");
        Rumor web = NODES.start("web", exporter);
        until(() -> Stream.of(exporter, web).allMatch(each -> TestNodes.seesCompleteCluster(each, 2)));
        CheckDefinition check = CheckDefinition.ttl(Duration.ofMinutes(1));
        exporter.register(ServiceDefinition.of("exporter", 80).withCheck(check)).join();
        web.register(ServiceDefinition.of("web", 80).withCheck(check)).join();
        session(web, "admin").watch("shop/", "", true).join();
        DeployPlan plan = DeployPlan.of(List.of(set("shop/rate", "1"))).services(List.of("exporter"));
        Function<String, Set<String>> hosts = rules ->
                session(exporter, rules).rollouts().plan(plan, "").join().rollout().orElseThrow().hosts().stream()
                        .map(RolloutReport.Host::name)
                        .collect(Collectors.toSet());

        until(() -> hosts.apply("deploy shop/").contains("web"));

        assertThat(hosts.apply("admin")).containsExactly("exporter");
    }
}
