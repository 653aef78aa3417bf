package dev.rumor.state.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.rollout.RolloutCluster.Host;
import dev.rumor.state.rollout.RolloutHost.Gate;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import dev.rumor.state.rollout.RolloutProgress.Coverage;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutProgress.Role;
import dev.rumor.state.rollout.RolloutRequest.Deployment;
import dev.rumor.state.usage.Use;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The hosts `b`, `c` and `d` read the key `k`, unless a test changes this. The host `f` starts the rollouts.
class RolloutUsersTest {

    private static final Deployment STRICT = new Deployment(false, Duration.ZERO, List.of(), false);

    private final RolloutCluster cluster = new RolloutCluster("a", "b", "c", "d", "e", "f");
    private final Host starter = host("f");
    private final Host canary = host("b");
    private final Map<String, List<Use>> uses = new TreeMap<>();
    private List<String> services = List.of();
    private Deployment deployment = STRICT;
    private String stages = "1,10%,all";
    private int started;

    RolloutUsersTest() {
        starter.write(put("k", "old"), put("same", "old"));
        cluster.hosts.forEach(each -> each.check(Verdict.PASSING));
        use(Use.NONE, "a", "e", "f");
        use(Use.POLL, "b", "c", "d");
        cluster.run(1);
    }

    private Host host(String name) {
        return cluster.hosts.get(name.charAt(0) - 'a');
    }

    private void use(Use use, String... names) {
        for (String name : names) {
            uses.put(name, List.of(Use.POLL, use));
            host(name).isReading = use.compareTo(Use.POLL) >= 0;
            if (use == Use.COMMAND) {
                host(name).gates.add(Gate.command("reload", Verdict.PASSING, "", List.of("k")));
            }
        }
    }

    private static Draft put(String key, String value) {
        return Draft.put(key, value.getBytes(UTF_8));
    }

    private RolloutRequest request(String value) {
        return new RolloutRequest(
                List.of(put("same", "old"), put("k", value)),
                List.of(stages.split(",")),
                Duration.ofSeconds(5),
                0,
                Attributes.NONE,
                uses,
                services,
                deployment);
    }

    private void start(String value) {
        starter.submit(starter.engine().start("r" + ++started, request(value)));
        cluster.run(1);
    }

    private RolloutProgress status() {
        return starter.engine().status("r" + started).orElseThrow();
    }

    private void assertEnds(Phase phase) {
        cluster.run(40);
        assertThat(status().phase()).as(status().toString()).isEqualTo(phase);
    }

    private List<String> plan() {
        return starter.engine().preview(request("new")).plan().hosts().stream()
                .map(each -> each.stage() + " " + each.origin().name() + " " + each.role())
                .toList();
    }

    private void assertRefused(String value, String reason) {
        assertThat(starter.engine().preview(request(value)).refusal())
                .asString()
                .contains(reason);
    }

    private RolloutRequest signed(String value) {
        return new RolloutRequest(
                List.of(put("b/.rumor-manifest", "new"), put("k", value)),
                List.of("1", "all"),
                Duration.ZERO,
                0,
                Attributes.NONE,
                uses,
                services,
                deployment);
    }

    @Test
    void aSilentMemberBlocksAManifestOnlyIfItIsTheOnlyChange() {
        starter.write(put("b/.rumor-manifest", "old"));
        uses.replaceAll((name, both) -> List.of(Use.NONE, both.getLast()));
        uses.remove("a");
        assertThat(starter.engine().preview(signed("old")).refusal()).asString().contains("a did not answer");
        var preview = starter.engine().preview(signed("new"));
        assertThat(preview.refusal()).isNull();
        assertThat(preview.plan().coverage()).containsExactly(Coverage.UNUSED, Coverage.UNTESTED);
    }

    private List<String> reachedBy(String value) {
        return cluster.hosts.stream()
                .filter(each -> each.seen.contains(value))
                .map(each -> each.origin.name())
                .toList();
    }

    private void crashCanary() {
        start("bad");
        canary.check(Verdict.FAILING);
        use(Use.READ, "b");
        assertEnds(Phase.FAILED);
    }

    private void remove(Host member, Removal.Reason reason) {
        cluster.cut(member);
        cluster.detect();
        starter.performed(new Effect.SaveEntry(new Removal(member.origin, reason, 1, 0)));
    }

    @Test
    void gated_watchers_come_first_and_unknown_members_last() {
        use(Use.WATCH, "c", "d");
        host("c").gates.clear();
        uses.remove("a");
        assertThat(plan()).containsExactly("0 d USER", "2 b USER", "2 c USER", "2 a UNKNOWN");
    }

    @Test
    void the_end_says_that_the_deadline_has_passed_without_a_read() {
        deployment = new Deployment(false, Duration.ofSeconds(30), List.of(), false);
        canary.isReading = false;
        start("new");
        assertEnds(Phase.ABORTED);
        assertThat(status().hasMissedRead()).isTrue();
    }

    @Test
    void each_group_tests_the_value_before_any_group_gets_more() {
        use(Use.COMMAND, "a", "e");
        canary.isReading = false;
        start("new");
        cluster.run(60);
        assertThat(reachedBy("new")).containsExactly("a", "b");
        assertThat(status().outlook().waitingFor()).startsWith("a read of k on b,");
        canary.isReading = true;
        assertEnds(Phase.COMPLETED);
        assertThat(status().coverage()).containsExactly(Coverage.UNCHANGED, Coverage.TESTED);
    }

    @Test
    void members_that_read_nothing_neither_fail_nor_pause_a_rollout() {
        uses.keySet().removeAll(List.of("a", "e"));
        start("new");
        cluster.run(7);
        assertThat(host("a").get("k")).isEqualTo("new");
        host("a").check(Verdict.FAILING);
        starter.check(Verdict.FAILING);
        host("e").crash();
        assertEnds(Phase.COMPLETED);
    }

    @Test
    void absent_members_and_those_in_maintenance_are_listed_but_not_awaited() {
        uses.remove("a");
        cluster.cut(host("a"));
        cluster.detect();
        canary.isInMaintenance = true;
        assertThat(plan()).containsExactly("0 c USER", "2 d USER", "2 b MAINTENANCE", "2 a ABSENT");
        start("new");
        host("d").isInMaintenance = true;
        assertEnds(Phase.COMPLETED);
        assertThat(status().hosts().get(1).role()).isEqualTo(Role.MAINTENANCE);
    }

    @Test
    void retries_reach_only_the_member_on_which_the_value_has_failed() {
        crashCanary();
        for (String each : List.of("1,all", "2,all", "tag:c,all", "50%,all")) {
            stages = each;
            deployment = deployment == null ? STRICT : null;
            start("bad");
            assertEnds(Phase.FAILED);
        }
        canary.gates.clear();
        start("bad");
        assertEnds(Phase.FAILED);
        assertThat(reachedBy("bad")).containsExactly("b");
        assertThat(cluster.values("k")).containsOnly("old");
    }

    @Test
    void a_failure_is_remembered_after_many_other_rollouts() {
        crashCanary();
        for (int k = 0; k < RolloutIndex.MAX_ENDED + 5; k++) {
            start("other");
            starter.submit(starter.engine().abort("r" + started, Attributes.NONE));
        }
        cluster.run(10);
        start("bad");
        assertEnds(Phase.FAILED);
        assertThat(reachedBy("bad")).containsExactly("b");
    }

    @Test
    void a_value_that_stops_its_whole_host_gets_no_second_one() {
        deployment = new Deployment(false, Duration.ofSeconds(30), List.of(), false);
        start("bad");
        remove(canary, Removal.Reason.ABSENT);
        assertEnds(Phase.ABORTED);
        assertThat(status().reason().text()).isEqualTo("the deadline has passed while waiting for a report from b");
        assertThat(status().hasMissedRead()).isFalse();
        assertRefused("bad", "have failed on b");
        start("fix");
        assertEnds(Phase.COMPLETED);
    }

    @Test
    void a_retry_completes_if_the_member_passes_this_time() {
        crashCanary();
        canary.gates.replaceAll(gate -> gate.withAge(Duration.ofMinutes(1).toNanos()));
        start("bad");
        cluster.run(10); // the first run with the new value takes longer than the soak time
        canary.isReading = true;
        canary.check(Verdict.PASSING);
        assertEnds(Phase.COMPLETED);
    }

    @Test
    void a_fix_reaches_a_service_that_is_down_with_and_without_its_name() {
        List.of("a", "d", "e", "f").forEach(each -> host(each).gates.clear());
        use(Use.NONE, "d");
        for (List<String> named : List.of(List.of("web"), List.<String>of())) {
            services = named;
            List.of("b", "c").forEach(each -> host(each).check(Verdict.FAILING));
            start("fix " + named);
            for (int second = 0; second < 20; second++) {
                Stream.of(canary, host("c"))
                        .filter(each -> each.get("k").equals("fix " + named))
                        .forEach(each -> each.check(Verdict.PASSING));
                cluster.run(1);
            }
            assertEnds(Phase.COMPLETED);
            assertThat(status().coverage()).containsExactly(Coverage.UNCHANGED, Coverage.TESTED);
        }
    }

    @Test
    void only_the_checks_of_a_named_service_are_gates() {
        services = List.of("api");
        assertRefused("new", "no member runs the service 'api'");
        host("d").gates.add(Gate.check("check api", Verdict.PASSING, "", "api", Duration.ofSeconds(1)));
        assertThat(plan()).containsExactly("0 d USER");
        assertThat(starter.engine().hasWeakerStages(request("new"), List.of("1", "all")))
                .as("it omits two of three readers")
                .isTrue();
        start("new");
        host("d").gates.set(0, Gate.check("check web", Verdict.FAILING, "", "web", Duration.ofSeconds(1)));
        assertEnds(Phase.COMPLETED);
    }

    /// A client without the right `set` names the service `api` of these hosts.
    private void nameApi(String... names) {
        services = List.of("api");
        deployment = new Deployment(false, Duration.ZERO, List.of(), true);
        Stream.of(names)
                .forEach(each -> host(each)
                        .gates
                        .add(Gate.check("check api", Verdict.PASSING, "", "api", Duration.ofSeconds(1))));
    }

    private static void checkWeb(Host host, Verdict verdict) {
        host.gates.set(0, Gate.check("check web", verdict, "", "web", Duration.ofSeconds(1)));
    }

    @Test
    void another_service_that_stays_down_stops_a_guarded_deployment_and_its_retry() {
        nameApi("b", "c", "d");
        start("bad");
        cluster.run(3);
        checkWeb(canary, Verdict.FAILING);
        assertEnds(Phase.FAILED);
        assertThat(status().reason().text()).contains("check web", "--service does not name it");
        canary.reader = "api";
        start("bad");
        cluster.run(2);
        canary.gates.removeFirst();
        assertEnds(Phase.FAILED);
        assertThat(reachedBy("bad")).containsExactly("b");
    }

    @ParameterizedTest
    @CsvSource({"'', PT1S, 0", "web, P1D, 600"})
    void a_check_of_the_host_or_a_slow_one_also_stops_a_guarded_deployment(
            String service, Duration period, int seconds) {
        nameApi("b", "c", "d");
        canary.gates.set(0, Gate.check("other", Verdict.PASSING, "", service, period));
        start("bad");
        canary.gates.set(0, Gate.check("other", Verdict.FAILING, "", service, period));
        cluster.run(seconds);
        assertEnds(Phase.FAILED);
        assertThat(reachedBy("bad")).containsExactly("b");
    }

    @Test
    void a_slow_check_of_another_service_is_awaited_only_without_another_gate() {
        nameApi("b", "d");
        Gate slow = Gate.check("slow", Verdict.PASSING, "", "web", Duration.ofMinutes(5));
        Stream.of("b", "c").forEach(each -> host(each).gates.set(0, slow.withAge(Long.MAX_VALUE)));
        start("new");
        cluster.run(100);
        assertThat(status().phase().hasEnded()).isFalse();
        host("c").gates.set(0, slow);
        assertEnds(Phase.COMPLETED);
    }

    @Test
    void an_instance_in_maintenance_does_not_stop_a_guarded_deployment() {
        nameApi("b", "c", "d");
        checkWeb(canary, Verdict.PASSING);
        start("new");
        canary.gates.set(
                0,
                Gate.check("check web", Verdict.FAILING, "", "", Duration.ZERO).withMaintenance(true));
        assertEnds(Phase.COMPLETED);
    }

    @Test
    void other_services_can_flap_or_be_down_before() {
        nameApi("b", "c", "d");
        checkWeb(host("c"), Verdict.FAILING);
        start("new");
        for (int second = 1; second < 40; second++) {
            checkWeb(canary, second % 4 == 0 ? Verdict.PASSING : Verdict.FAILING);
            cluster.run(1);
        }
        assertThat(status().phase()).isEqualTo(Phase.COMPLETED);
    }

    @Test
    void other_services_do_not_count_if_only_the_named_one_reads() {
        nameApi("b", "c", "d");
        canary.reader = "api";
        start("new");
        checkWeb(canary, Verdict.FAILING);
        assertEnds(Phase.COMPLETED);
    }

    @Test
    void readers_without_the_named_service_get_a_canary_in_a_guarded_deployment() {
        nameApi("b");
        start("new");
        cluster.run(7);
        checkWeb(host("c"), Verdict.FAILING);
        assertEnds(Phase.FAILED);
        assertThat(reachedBy("new")).containsExactly("b", "c");
        checkWeb(host("c"), Verdict.PASSING);
        start("new");
        assertEnds(Phase.COMPLETED);
    }

    @Test
    void a_slow_check_is_awaited_only_without_another_gate() {
        canary.gates.set(0, Gate.check("backup", Verdict.UNCHECKED, "", "", Duration.ofDays(1)));
        use(Use.NONE, "c", "d");
        start("new");
        assertEnds(Phase.PAUSED);
        starter.submit(starter.engine().abort("r1", Attributes.NONE));
        use(Use.COMMAND, "b");
        start("new");
        assertEnds(Phase.COMPLETED);
    }

    @Test
    void one_member_replaces_a_canary_that_leaves() {
        start("new");
        remove(canary, Removal.Reason.LEFT);
        cluster.run(4);
        assertThat(reachedBy("new")).containsExactly("b", "c");
        assertEnds(Phase.COMPLETED);
        assertThat(status().hosts().getFirst().role()).isEqualTo(Role.LEFT);
    }

    @Test
    void a_deployment_fails_if_the_only_user_leaves_without_a_test() {
        use(Use.NONE, "c", "d");
        start("new");
        remove(canary, Removal.Reason.LEFT);
        assertEnds(Phase.FAILED);
        assertThat(status().reason().text()).isEqualTo("no remaining member can test k");
    }

    @Test
    void a_clean_restart_repeats_the_soak_time() {
        start("new");
        cluster.run(3);
        canary.occurred(new Event.StopRequested());
        LongStream.rangeClosed(1, 6).forEach(link -> canary.occurred(new Event.Disconnected(link)));
        canary.wake();
        canary.restart();
        cluster.run(4);
        assertThat(reachedBy("new")).containsExactly("b");
        assertEnds(Phase.COMPLETED);
        assertThat(canary.seen).containsExactly("old", "new");
    }

    @Test
    void users_without_a_gate_need_permission() {
        cluster.hosts.forEach(each -> each.gates.clear());
        assertRefused("new", "no member can test 'k': its users (b, c, d)");
        deployment = new Deployment(true, Duration.ZERO, List.of(), false);
        start("new");
        assertEnds(Phase.COMPLETED);
        assertThat(status().coverage()).containsExactly(Coverage.UNCHANGED, Coverage.UNTESTED);
    }

    @Test
    void a_key_without_users_needs_no_soak_unless_the_starter_is_cut_off() {
        use(Use.NONE, "b", "c", "d");
        start("new");
        assertThat(status().phase()).isEqualTo(Phase.COMPLETED);
        assertThat(status().coverage()).containsExactly(Coverage.UNCHANGED, Coverage.UNUSED);
        cluster.cut(starter);
        cluster.detect();
        uses.keySet().retainAll(List.of("f"));
        assertRefused("newer", "a, b, c, d, e did not answer");
        starter.write(Draft.delete("k"));
        assertRefused("newer", "reaches only 1 of 6 members");
    }

    @Test
    void a_member_that_does_not_answer_can_be_the_only_user() {
        use(Use.NONE, "c", "d");
        uses.remove("b");
        assertRefused("new", "no user of 'k' is known, but b did not answer");
    }

    @Test
    void a_retry_needs_a_test_also_if_the_host_has_crashed_without_a_failed_gate() {
        start("bad");
        canary.crash();
        canary.check(Verdict.FAILING);
        use(Use.READ, "b");
        assertEnds(Phase.FAILED);
        start("bad");
        assertEnds(Phase.FAILED);
        assertThat(reachedBy("bad")).containsExactly("b");
    }

    @Test
    void a_failure_without_a_read_does_not_block_the_retry() {
        use(Use.READ, "d");
        start("new");
        cluster.run(7);
        host("d").check(Verdict.FAILING);
        assertEnds(Phase.FAILED);
        host("d").check(Verdict.PASSING);
        start("new");
        assertEnds(Phase.COMPLETED);
    }

    @Test
    void the_next_deployment_avoids_a_canary_that_has_not_read() {
        use(Use.READ, "b", "c", "d");
        deployment = new Deployment(false, Duration.ofSeconds(20), List.of(), false);
        start("new");
        assertEnds(Phase.ABORTED);
        assertThat(plan()).startsWith("0 c USER");
    }

    @Test
    void each_named_service_gets_a_canary_and_no_other_command_tests_for_it() {
        services = List.of("web", "api");
        List.of("a", "d", "e", "f").forEach(each -> host(each).gates.clear());
        host("d").gates.add(Gate.check("check api", Verdict.PASSING, "", "api", Duration.ofSeconds(1)));
        use(Use.READ, "b", "c", "d");
        use(Use.COMMAND, "a");
        assertThat(plan()).containsExactly("0 b USER", "2 d USER", "2 a USER", "3 c USER");
        start("new");
        assertEnds(Phase.RUNNING);
    }

    @Test
    void a_healthy_member_can_stop_its_program_for_maintenance() {
        start("new");
        cluster.run(7);
        canary.isInMaintenance = true;
        canary.check(Verdict.FAILING);
        assertEnds(Phase.COMPLETED);
    }

    @Test
    void unknown_members_never_share_the_first_stage_by_accident() {
        uses.keySet().removeAll(List.of("c", "d"));
        stages = "1";
        assertThat(plan()).containsExactly("0 b USER", "1 c UNKNOWN", "1 d UNKNOWN");
        stages = "all";
        assertThat(starter.engine().hasWeakerStages(request("new"), List.of("1", "all")))
                .isTrue();
    }

    @Test
    void the_restart_for_which_a_deployment_waits_is_a_failure_only_if_the_program_stays_down() {
        for (Verdict afterStart : List.of(Verdict.PASSING, Verdict.FAILING)) {
            use(Use.READ, "b", "c", "d");
            start("value " + afterStart);
            assertEnds(Phase.RUNNING);
            canary.check(Verdict.FAILING);
            cluster.run(3);
            canary.isReading = true;
            canary.check(afterStart);
            assertEnds(afterStart == Verdict.PASSING ? Phase.COMPLETED : Phase.FAILED);
        }
        assertThat(reachedBy("value FAILING")).containsExactly("b");
    }

    @Test
    void a_tree_can_close_most_links_of_a_canary() {
        canary.maxMesh = 5;
        start("new");
        LongStream.rangeClosed(1, 5).forEach(link -> canary.occurred(new Event.Disconnected(link)));
        assertEnds(Phase.COMPLETED);
    }

    @Test
    void a_canary_whose_peers_all_stop_waits_for_an_answer_and_withdraws_without_one() {
        start("new");
        cluster.hosts.stream()
                .filter(each -> each != canary)
                .forEach(each -> each.details = Details.NONE.with(Details.STOPPED, "true"));
        cluster.cut(canary);
        cluster.detect();
        cluster.run(10);
        assertThat(canary.get("k")).isEqualTo("new");
        cluster.run(20);
        assertThat(canary.get("k")).isEqualTo("old");
    }

    @Test
    void an_approval_follows_its_healthy_stage() {
        deployment = new Deployment(false, Duration.ZERO, List.of(0), false);
        start("new");
        assertThat(starter.engine().approve("r1", Attributes.NONE)).asString().contains("needs no approval now");
        assertEnds(Phase.PAUSED);
        assertThat(reachedBy("new")).containsExactly("b");
        host("a").submit(host("a").engine().approve("r1", Attributes.NONE));
        assertEnds(Phase.COMPLETED);
    }

    @Test
    void the_deadline_of_a_member_that_is_cut_off_undoes_nothing() {
        deployment = new Deployment(false, Duration.ofSeconds(25), List.of(), false);
        start("new");
        cluster.cut(host("a"));
        cluster.detect();
        assertEnds(Phase.COMPLETED);
        assertThat(host("a").engine().status("r1").orElseThrow().phase()).isEqualTo(Phase.ABORTED);
        cluster.heal();
        assertThat(cluster.values("k")).containsOnly("new");
    }

    @Test
    void unchanged_values_get_no_write_and_an_undo_restores_the_others() {
        KeyEntry same = starter.replica.map().get("same");
        start("new");
        assertEnds(Phase.COMPLETED);
        KeyEntry changed = starter.replica.map().get("k");
        deployment = null;
        start("new");
        assertEnds(Phase.COMPLETED);
        assertThat(starter.replica.map().get("k").version()).isEqualTo(changed.version());
        starter.submit(starter.engine().undo("r1", Attributes.NONE));
        cluster.run(1);
        assertThat(cluster.values("k")).containsOnly("old");
        assertThat(starter.replica.map().get("same").version()).isEqualTo(same.version());
        assertThat(starter.engine().undo("r1", Attributes.NONE)).asString().contains("'k' has changed since");
    }

    @Test
    void stages_are_weaker_if_they_reach_more_users_earlier() {
        assertThat(Stream.of("1,all", "1,2,all", "tag:a,all", "2,all", "all", "1")
                        .filter(each -> {
                            stages = each;
                            return starter.engine().hasWeakerStages(request("new"), List.of("1", "10%", "all"));
                        }))
                .containsExactly("2,all", "all", "1");
    }

    @Test
    void an_export_is_no_use_unless_the_values_have_failed_on_its_member() {
        use(Use.EXPORT, "a");
        assertThat(plan()).noneMatch(each -> each.contains(" a "));
        crashCanary();
        use(Use.EXPORT, "b");
        start("bad");
        assertEnds(Phase.FAILED);
        assertThat(reachedBy("bad")).containsExactly("b");
    }
}
