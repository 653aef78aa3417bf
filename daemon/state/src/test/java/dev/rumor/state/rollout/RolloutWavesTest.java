package dev.rumor.state.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.rollout.RolloutCluster.Host;
import dev.rumor.state.rollout.RolloutHost.Gate;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import dev.rumor.state.rollout.RolloutProgress.Coverage;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import dev.rumor.state.rollout.RolloutProgress.HostProgress;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutProgress.Role;
import dev.rumor.state.rollout.RolloutRequest.Deployment;
import dev.rumor.state.usage.Use;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Each host has a job whose sources contain all keys. The first canary is `a`, and `f` starts the rollouts.
class RolloutWavesTest {

    private static final int SOAK_SECONDS = 20;
    private static final String MANIFEST = "web/.rumor-manifest";

    private final RolloutCluster cluster = new RolloutCluster("a", "b", "c", "d", "e", "f");
    private final Host starter = host("f");
    private final Map<String, List<Use>> uses = new TreeMap<>();
    private List<String> keys = List.of("k");
    private List<Integer> approvals = List.of();
    private String stages = "1,all";
    private List<String> services = List.of();

    private Host host(String name) {
        return cluster.hosts.get(name.charAt(0) - 'a');
    }

    /// The jobs of these hosts pass, and need only these keys.
    private void need(String hosts, String... needed) {
        List<String> unneeded =
                keys.stream().filter(key -> !List.of(needed).contains(key)).toList();
        setJobs(
                hosts,
                Use.COMMAND,
                Gate.command("job", Verdict.PASSING, "", List.of(needed)).withUnneeded(unneeded));
        Stream.of(hosts.split("")).forEach(name -> host(name).isReading = needed.length > 0);
    }

    private void setJobs(String hosts, Use use, Gate... gates) {
        for (String name : hosts.split("")) {
            uses.put(name, Collections.nCopies(keys.size(), use));
            host(name).gates.clear();
            host(name).gates.addAll(List.of(gates));
            host(name).hasStoppedJob = use == Use.STOPPED;
        }
    }

    private RolloutRequest request() {
        return new RolloutRequest(
                keys.stream().map(key -> Draft.put(key, "new".getBytes(UTF_8))).toList(),
                List.of(stages.split(",")),
                Duration.ofSeconds(SOAK_SECONDS),
                0,
                Attributes.NONE,
                uses,
                services,
                new Deployment(false, Duration.ZERO, approvals, false));
    }

    private void start(int seconds) {
        starter.submit(starter.engine().start("r", request()));
        cluster.run(seconds);
    }

    private RolloutDefinition planWithoutResults() {
        RolloutDefinition plan =
                new RolloutPlanner(request(), starter.replica.map(), starter.status(), starter, List.of()).plan();
        return new RolloutDefinition(
                plan.starter(),
                plan.items(),
                plan.stages(),
                plan.targets(),
                plan.soak(),
                plan.tolerated(),
                plan.skipped(),
                plan.coverage(),
                plan.services(),
                plan.deployment(),
                List.of());
    }

    private RolloutProgress status() {
        return starter.engine().status("r").orElseThrow();
    }

    private HostProgress progress(String name) {
        return status().hosts().stream()
                .filter(each -> each.origin().name().equals(name))
                .findAny()
                .orElseThrow();
    }

    private List<String> reached(String among) {
        return Stream.of(among.split(""))
                .filter(name -> host(name).seen.contains("new"))
                .toList();
    }

    private void assertEnds(Phase phase, Coverage... coverage) {
        cluster.run(5 * SOAK_SECONDS);
        assertThat(status().phase()).as(status().toString()).isEqualTo(phase);
        assertThat(status().coverage()).containsExactly(coverage);
    }

    private void assertStopped(String name) {
        assertThat(progress(name).role()).isEqualTo(Role.STOPPED);
        assertThat(progress(name).phase()).isEqualTo(HostPhase.WAITING);
        assertThat(progress(name).reason().text()).endsWith("one of its jobs has stopped");
    }

    @Test
    void hosts_follow_one_by_one_until_one_has_tested_the_key() {
        need("abc");
        need("def", "k");
        start(SOAK_SECONDS - 1);
        assertThat(reached("def")).hasSize(1);
        assertThat(status().outlook().waitingFor())
                .startsWith("a test of k on " + reached("def").getFirst());
        assertEnds(Phase.COMPLETED, Coverage.TESTED);
    }

    @Test
    void the_first_canary_is_a_host_whose_files_already_need_the_key() {
        need("abcef");
        uses.replaceAll((name, any) -> List.of(Use.JOB));
        need("d", "k");
        start(SOAK_SECONDS - 1);
        assertThat(reached("abcdef")).containsExactly("d");
        assertEnds(Phase.COMPLETED, Coverage.TESTED);
        assertThat(progress("a").phase()).isEqualTo(HostPhase.HEALTHY);
    }

    @Test
    void a_bad_value_reaches_one_of_the_hosts_that_need_it() {
        need("abc");
        need("def", "k");
        start(SOAK_SECONDS - 1);
        setJobs(reached("def").getFirst(), Use.COMMAND, Gate.command("job", Verdict.FAILING, "", keys));
        assertEnds(Phase.FAILED, Coverage.UNTESTED);
        assertThat(reached("def")).hasSize(1);
    }

    @Test
    void a_key_that_no_job_needs_takes_no_soak_time_and_no_check_counts() {
        need("abcdef");
        host("a").gates.add(Gate.check("web", Verdict.PASSING, "", "web", Duration.ofSeconds(1)));
        start(1);
        host("a").gates.set(1, Gate.check("web", Verdict.FAILING, "", "web", Duration.ofSeconds(1)));
        cluster.run(SOAK_SECONDS - 2);
        assertThat(status().phase()).isEqualTo(Phase.COMPLETED);
        assertEnds(Phase.COMPLETED, Coverage.UNUSED);
    }

    @Test
    void the_other_keys_skip_no_stage_and_no_approval_and_delay_no_wave() {
        keys = List.of("k", "unneeded");
        stages = "1,4,all";
        approvals = List.of(0, 1);
        need("abcdef", "k");
        start(3 * SOAK_SECONDS);
        assertThat(reached("abcdef")).containsExactly("a");

        starter.submit(starter.engine().approve("r", Attributes.NONE));
        cluster.run(SOAK_SECONDS - 1);
        assertThat(reached("abcdef")).containsExactly("a", "b", "c", "d");
        assertThat(status().outlook().awaitsApproval()).isFalse();
        cluster.run(SOAK_SECONDS);
        assertThat(reached("ef")).isEmpty();

        starter.submit(starter.engine().approve("r", Attributes.NONE));
        assertEnds(Phase.COMPLETED, Coverage.TESTED, Coverage.UNUSED);
    }

    @Test
    void a_job_without_a_result_holds_the_next_wave_also_after_a_restart_of_the_advancer() {
        need("a");
        setJobs("bcdef", Use.COMMAND, Gate.command("job", Verdict.PENDING, "", keys));
        start(10);
        starter.restart();
        cluster.run(10 * SOAK_SECONDS);
        assertThat(reached("bcdef")).hasSize(1);
        assertThat(status().phase()).isEqualTo(Phase.PAUSED);
    }

    @Test
    void a_manifest_beside_other_keys_causes_no_waves() {
        keys = List.of("k", MANIFEST);
        need("abcdef", "k");
        setJobs("bcdef", Use.COMMAND, Gate.command("job", Verdict.PENDING, "", keys));
        start(SOAK_SECONDS + 5);
        assertThat(reached("bcdef")).hasSize(5);
        assertThat(status().coverage()).containsExactly(Coverage.TESTED, Coverage.UNUSED);
    }

    @Test
    void a_reader_without_a_gate_fails_a_deployment_that_no_job_needs() {
        need("abcde");
        setJobs("f", Use.POLL);
        start(1);
        assertEnds(Phase.FAILED, Coverage.UNTESTED);
        assertThat(status().reason().text()).contains("no running job needs the value");
    }

    private void use(String hosts, Use use, boolean hasCheck) {
        for (String name : hosts.split("")) {
            uses.put(name, List.of(use));
            if (hasCheck) {
                host(name).gates.add(Gate.check("shop", Verdict.PASSING, "", "shop", Duration.ofSeconds(1)));
            }
        }
    }

    private void assertWaitsForReadOnOneOf(String hosts) {
        start(4 * SOAK_SECONDS);
        assertThat(reached(hosts)).hasSize(1);
        assertThat(status().outlook().waitingFor())
                .startsWith("a read of k on " + reached(hosts).getFirst());
        host(reached(hosts).getFirst()).isReading = true;
        assertEnds(Phase.COMPLETED, Coverage.TESTED);
    }

    @Test
    void jobs_that_do_not_need_a_key_leave_its_readers_their_canary() {
        need("abc");
        use("abc", Use.JOB, false);
        use("def", Use.READ, true);
        assertWaitsForReadOnOneOf("def");
    }

    @Test
    void jobs_that_do_not_need_a_key_do_not_test_it_for_a_named_service() {
        services = List.of("shop");
        need("abcdef");
        use("abcdef", Use.JOB, true);
        assertWaitsForReadOnOneOf("abcdef");
    }

    @Test
    void a_stopped_job_does_not_end_the_wait_for_a_reader_on_its_host() {
        use("abcdef", Use.POLL, true);
        cluster.hosts.forEach(each -> each.hasStoppedJob = true);
        assertWaitsForReadOnOneOf("abcdef");
    }

    @Test
    void a_reader_on_the_same_host_does_not_hide_a_job_from_the_search() {
        need("abc");
        need("def", "k");
        use("abcdef", Use.JOB_AND_POLL, true);
        cluster.hosts.forEach(each -> each.isReading = true);
        start(SOAK_SECONDS + 10);
        assertThat(reached("def")).hasSize(1);
        assertEnds(Phase.COMPLETED, Coverage.TESTED);
    }

    @Test
    void no_search_exposes_readers_without_a_gate() {
        need("abcdef");
        use("abc", Use.JOB, false);
        use("def", Use.JOB_AND_READ, false);
        assertThat(starter.engine().preview(request()).refusal()).asString().contains("no member can test");
    }

    @Test
    void a_job_that_begins_to_need_a_key_tests_it_beside_a_rare_reader() {
        need("abcdef", "k");
        use("abcdef", Use.JOB_AND_READ, true);
        start(1);
        assertEnds(Phase.COMPLETED, Coverage.TESTED);
    }

    @Test
    void a_stopped_job_is_named_beside_a_named_service() {
        services = List.of("shop");
        setJobs("a", Use.STOPPED);
        use("bcdef", Use.POLL, true);
        start(1);
        assertStopped("a");
    }

    @Test
    void in_a_plan_of_the_cluster_version_0_5_each_planned_host_reports_a_test() {
        need("abcdef");
        starter.write(
                Draft.put(RolloutKeys.definition("r"), planWithoutResults().encode()));
        cluster.run(SOAK_SECONDS - 1);
        assertThat(reached("abcdef")).containsExactly("a");
        cluster.run(5);
        assertThat(reached("abcdef")).hasSize(6);
        assertEnds(Phase.COMPLETED, Coverage.TESTED);
    }

    @Test
    void a_host_with_a_stopped_job_is_named_and_can_need_the_key() {
        need("bcdef");
        setJobs("a", Use.STOPPED);
        start(1);
        assertStopped("a");
        assertEnds(Phase.COMPLETED, Coverage.UNKNOWN);
        assertStopped("a");
    }

    @Test
    void a_deployment_is_refused_if_all_jobs_have_stopped() {
        setJobs("ab", Use.STOPPED);
        setJobs("cdef", Use.NONE);
        assertThat(starter.engine().preview(request()).refusal()).asString().contains("its job has stopped on a, b");
    }

    @Test
    void a_running_job_tests_its_keys_beside_a_stopped_one_but_says_nothing_about_the_others() {
        keys = List.of("k", "other");
        need("abcdef", "k");
        cluster.hosts.forEach(each -> each.hasStoppedJob = true);
        start(SOAK_SECONDS - 1);
        assertThat(reached("abcdef")).containsExactly("a");
        assertEnds(Phase.FAILED, Coverage.TESTED, Coverage.UNTESTED);
        assertStopped("a");
    }

    @Test
    void a_canary_waits_briefly_for_its_job_and_is_then_replaced() {
        need("abcdef", "k");
        List.of("a", "b").forEach(name -> {
            host(name).gates.clear();
            host(name).hasStoppedJob = true;
        });
        start(15);
        assertThat(reached("abcdef")).isEmpty();
        need("b", "k");
        cluster.run(2);
        assertThat(reached("abcdef")).containsExactly("b");
        assertEnds(Phase.COMPLETED, Coverage.TESTED);
        assertStopped("a");
        assertThat(progress("b").phase()).isEqualTo(HostPhase.HEALTHY);
    }

    @Test
    void a_host_is_not_healthy_while_its_job_is_stopped_after_the_soak_time() {
        need("abcdef", "k");
        start(SOAK_SECONDS + 3);
        setJobs("a", Use.STOPPED);
        cluster.run(3);
        assertStopped("a");
        need("a", "k");
        cluster.run(3);
        assertThat(progress("a").phase()).isEqualTo(HostPhase.HEALTHY);
    }
}
