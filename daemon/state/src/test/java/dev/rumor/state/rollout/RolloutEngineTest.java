package dev.rumor.state.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Event;
import dev.rumor.state.TestNode;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.rollout.RolloutCluster.Host;
import dev.rumor.state.rollout.RolloutHost.Verdict;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import dev.rumor.state.rollout.RolloutProgress.HostProgress;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutProgress.Role;
import dev.rumor.state.store.RowStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class RolloutEngineTest {

    private static final Attributes BY =
            Attributes.NONE.withAuthor(new Attributes.Author("ops", true)).withMessage("why");

    private final RolloutCluster cluster = new RolloutCluster("a", "b", "c", "d");
    private final Host canary = cluster.hosts.get(0);
    private final Host second = cluster.hosts.get(1);
    private final Host third = cluster.hosts.get(2);
    private final Host starter = cluster.hosts.get(3);

    RolloutEngineTest() {
        starter.write(put("k", "old"), put("gone", "old"));
        cluster.run(1);
    }

    private static Draft put(String key, String value) {
        return Draft.put(key, value.getBytes(UTF_8));
    }

    private static RolloutRequest request(String stages, Draft... changes) {
        return new RolloutRequest(List.of(changes), List.of(stages.split(",")), Duration.ofSeconds(5), 0, BY);
    }

    private void start(String stages) {
        RolloutRequest request = request(stages, put("k", "new"), put("added", "new"), Draft.delete("gone"));
        starter.submit(starter.engine().start("r", request));
        cluster.run(1);
    }

    private static RolloutProgress status(Host host) {
        return host.engine().status("r").orElseThrow();
    }

    private void assertEnded(Phase phase, String value) {
        assertThat(cluster.hosts).extracting(each -> status(each).phase()).containsOnly(phase);
        assertThat(cluster.hosts).allMatch(each -> each.engine().staged().isEmpty());
        assertThat(cluster.values("k")).containsOnly(value);
        assertThat(cluster.values("added")).containsOnly(phase == Phase.COMPLETED ? "new" : "-");
        assertThat(cluster.values("gone")).containsOnly(phase == Phase.COMPLETED ? "-" : "old");
    }

    private static void assertRejected(Preparation result, String reason) {
        assertThat(result).isInstanceOf(Preparation.Rejected.class).asString().contains(reason);
    }

    @Test
    void a_good_value_spreads_in_stages_with_one_report_of_each_member() {
        start("1,10%,50%,all");
        assertThat(cluster.values("k")).containsExactly("new", "old", "old", "old");
        assertThat(TestNode.text(canary.replica.map().get("k"))).isEqualTo("old");
        cluster.run(6);
        assertThat(cluster.values("gone")).containsExactly("-", "-", "old", "old");
        cluster.run(5);
        assertThat(canary.log).hasSize(1);
        cluster.run(10);
        assertEnded(Phase.COMPLETED, "new");
        assertThat(cluster.hosts).extracting(each -> each.seen).containsOnly(List.of("old", "new"));
        assertThat(status(canary).hosts()).extracting(HostProgress::phase).containsOnly(HostPhase.HEALTHY);
        assertThat(canary.replica.map().get("k").attributes().author()).isEqualTo(BY.author());
        assertThat(canary.replica.map().get("k").attributes().message()).isEqualTo("why");
    }

    @Test
    void stages_select_by_tag_and_prefer_members_with_gates() {
        third.check(Verdict.PASSING);
        start("tag:b,2");
        assertThat(status(canary).hosts())
                .containsExactly(
                        new HostProgress(second.origin, 0, false, HostPhase.SOAKING, Reason.NONE, Role.MEMBER),
                        new HostProgress(third.origin, 1, true, HostPhase.WAITING, Reason.NONE, Role.MEMBER));
    }

    @Test
    void a_withdrawal_is_immediate_and_survives_a_restart_before_its_report() {
        canary.check(Verdict.PASSING);
        start("1,all");
        canary.check(Verdict.FAILING);
        assertThat(canary.get("k")).isEqualTo("old");
        canary.check(Verdict.PASSING);
        canary.restart();
        cluster.run(20);
        assertEnded(Phase.FAILED, "old");
        assertThat(status(starter).reason().text()).isEqualTo("a: check web failed: 500");
        assertThat(canary.seen).containsExactly("old", "new", "old");
        assertThat(second.seen).containsExactly("old");
    }

    @Test
    void a_healthy_member_keeps_the_values_and_its_gates_after_a_restart() {
        canary.check(Verdict.PASSING);
        start("1,all");
        cluster.run(6);
        canary.restart();
        assertThat(canary.get("k")).isEqualTo("new");
        canary.check(Verdict.FAILING);
        cluster.run(1);
        assertEnded(Phase.FAILED, "old");
    }

    @Test
    void a_crash_during_the_soak_fails_the_rollout() {
        start("1,all");
        canary.crash();
        cluster.run(1);
        assertEnded(Phase.FAILED, "old");
    }

    @Test
    void a_member_with_damaged_notes_withdraws() {
        start("1,all");
        canary.store.put(RowStore.Table.NOTES, "rollouts", new byte[] {99});
        canary.crash();
        cluster.run(1);
        assertEnded(Phase.FAILED, "old");
    }

    @Test
    void a_member_that_cannot_save_never_shows_the_values() {
        canary.isDiskFull = true;
        start("1,all");
        assertEnded(Phase.FAILED, "old");
        assertThat(canary.seen).containsExactly("old");
    }

    @Test
    void a_member_shows_the_values_only_after_its_disk_has_answered() {
        canary.isDiskHanging = true;
        start("1,all");
        cluster.run(40);
        assertThat(status(starter).reason().text()).isEqualTo("no report from a");
        assertThat(canary.seen).containsExactly("old");
        assertThat(canary.commits).hasSize(1);
        canary.isDiskHanging = false;
        cluster.run(4);
        assertThat(cluster.values("k")).containsExactly("new", "old", "old", "old");
        cluster.run(10);
        assertEnded(Phase.COMPLETED, "new");
    }

    @Test
    void a_rollout_that_ends_during_the_save_is_never_shown() {
        canary.isDiskHanging = true;
        start("1,all");
        canary.submit(canary.engine().abort("r", BY));
        canary.isDiskHanging = false;
        cluster.run(2);
        assertThat(canary.seen).containsExactly("old");
    }

    @Test
    void a_withdrawal_does_not_wait_for_the_disk_and_survives_a_crash_before_its_save() {
        canary.check(Verdict.PASSING);
        start("1,all");
        cluster.run(6);
        canary.isDiskHanging = true;
        canary.check(Verdict.FAILING);
        assertThat(canary.get("k")).isEqualTo("old");
        canary.check(Verdict.PASSING);
        canary.crash();
        cluster.run(20);
        assertEnded(Phase.FAILED, "old");
        assertThat(status(starter).reason().text()).contains("after a crash");
        assertThat(canary.seen).containsExactly("old", "new", "old");
    }

    @Test
    void a_check_that_failed_before_is_no_gate() {
        canary.check(Verdict.FAILING);
        second.check(Verdict.PASSING);
        start("all");
        cluster.run(7);
        assertThat(status(starter).hosts())
                .filteredOn(each -> each.reason().text().equals("no gate has tested the values"))
                .extracting(each -> each.origin().name())
                .containsExactly("a", "c", "d");
        assertEnded(Phase.COMPLETED, "new");
    }

    @Test
    void a_gate_without_a_result_pauses_the_rollout_until_it_passes() {
        canary.check(Verdict.PASSING);
        start("1,all");
        canary.check(Verdict.PENDING);
        cluster.run(20);
        canary.gates.clear();
        cluster.run(20);
        assertThat(status(starter).reason().text()).isEqualTo("no report from a");
        canary.check(Verdict.PASSING);
        cluster.run(10);
        assertEnded(Phase.COMPLETED, "new");
    }

    @Test
    void a_member_that_stops_does_not_withdraw_when_it_loses_its_peers() {
        start("1,all");
        canary.occurred(new Event.StopRequested());
        cluster.cut(canary);
        cluster.run(27);
        assertThat(canary.get("k")).isEqualTo("new");
    }

    @Test
    void members_that_are_cut_off_together_withdraw_although_their_connections_look_intact() {
        start("2,all");
        cluster.cut(canary, second);
        cluster.run(27);
        assertThat(cluster.values("k")).containsOnly("old");
        cluster.heal();
        assertEnded(Phase.FAILED, "old");
        assertThat(status(starter).reason().text()).contains("lost contact");
    }

    @Test
    void silence_pauses_unless_it_is_tolerated() {
        start("all");
        cluster.cut(second);
        cluster.detect();
        cluster.run(1);
        assertThat(second.get("k")).isEqualTo("old");
        cluster.run(60);
        assertThat(status(starter).phase()).isEqualTo(Phase.PAUSED);
        third.submit(third.engine().resume("r", 1));
        cluster.run(1);
        cluster.heal();
        assertEnded(Phase.COMPLETED, "new");
    }

    @Test
    void a_silent_first_stage_is_never_tolerated() {
        cluster.cut(canary);
        start("1,all");
        starter.submit(starter.engine().resume("r", 3));
        cluster.run(60);
        assertThat(status(starter).phase()).isEqualTo(Phase.PAUSED);
        assertThat(cluster.values("k")).containsOnly("old");
    }

    @Test
    void concurrent_actions_all_remain_and_their_number_is_limited() {
        start("1,all");
        cluster.cut(third);
        Preparation first = third.engine().note("r", ClientAction.Kind.RESUME, BY);
        Preparation next = third.engine().note("r", ClientAction.Kind.RESUME, BY);
        List.of(first, next).forEach(third::submit);
        for (int k = 0; k < RolloutEngine.MAX_NOTED_ACTIONS + 5; k++) {
            starter.submit(starter.engine().note("r", ClientAction.Kind.RESUME, BY));
        }
        cluster.heal();

        assertThat(actions())
                .hasSize(RolloutEngine.MAX_NOTED_ACTIONS + 2)
                .containsOnly(new ClientAction(ClientAction.Kind.RESUME, BY.author()));
    }

    @Test
    void a_promotion_has_its_own_author() {
        start("1,all");
        Attributes by = BY.withAuthor(new Attributes.Author("manager", true));
        third.submit(third.engine().promote("r", by));
        cluster.run(1);

        assertThat(actions()).containsExactly(new ClientAction(ClientAction.Kind.PROMOTE, by.author()));
    }

    private List<ClientAction> actions() {
        return second.engine().steps("r").stream()
                .flatMap(each -> ClientAction.of(each.key(), each.value(), each.attributes()).stream())
                .toList();
    }

    @Test
    void two_advancers_can_both_finish() {
        start("1,3");
        cluster.cut(starter);
        cluster.detect();
        cluster.run(10);
        assertThat(status(third).reason().text()).contains("d is absent");
        third.submit(third.engine().resume("r", -1));
        cluster.run(10);
        assertThat(status(third).phase()).isEqualTo(Phase.COMPLETED);
        starter.submit(starter.engine().promote("r", BY));
        cluster.heal();
        assertEnded(Phase.COMPLETED, "new");
        assertThat(canary.conflicts).isEmpty();
    }

    @Test
    void a_plain_write_ends_the_rollout_unless_it_names_the_staged_id() {
        start("all");
        String staged = status(canary).values().getFirst().version().id().toString();
        assertRejected(
                canary.replica.prepare(List.of(put("k", "fix").ifMatch(staged)), Attributes.NONE), "the rollout r");
        canary.write(put("k", "fix"));
        assertThat(canary.get("added")).isEqualTo("-");
        cluster.run(1);
        assertEnded(Phase.SUPERSEDED, "fix");
    }

    private void finishWithoutThird(Runnable meanwhile) {
        start("1");
        cluster.cut(third);
        meanwhile.run();
        cluster.run(10);
        assertThat(status(starter).phase()).isEqualTo(Phase.COMPLETED);
    }

    @Test
    void the_final_write_loses_against_an_earlier_concurrent_write() {
        finishWithoutThird(() -> third.write(put("k", "fix")));
        cluster.heal();
        assertEnded(Phase.SUPERSEDED, "fix");
        assertThat(third.seen).containsExactly("old", "fix");
        assertThat(canary.conflicts).contains("new < fix");
    }

    @Test
    void a_concurrent_write_still_counts_after_another_rollout_has_replaced_it() throws InvalidStateException {
        finishWithoutThird(() -> third.write(put("k", "fix")));
        third.submit(third.engine().start("other", request("1", put("k", "other"))));
        third.submit(third.engine().promote("other", BY));
        StateMap copy = new StateMap(third.replica.map().snapshot());
        TestNode.sync(copy, starter.replica.map(), new ArrayList<>());
        Rollout rollout = new Rollout(copy.find(RolloutKeys.definition("r")), copy, 0);
        KeyEntry end = copy.find(RolloutKeys.end("r", RolloutEnd.Cause.COMPLETED));
        rollout.update(List.of(), 0);
        assertThat(rollout.endEntry()).isEqualTo(end);
        assertThat(rollout.hasLostToEarlierWrite(List.of())).isTrue();
    }

    @Test
    void the_final_write_loses_against_a_later_concurrent_deletion() {
        finishWithoutThird(() -> {});
        third.write(Draft.delete("k"));
        cluster.heal();
        assertEnded(Phase.SUPERSEDED, "-");
    }

    @Test
    void the_final_write_loses_against_a_concurrent_abort() {
        finishWithoutThird(() -> third.submit(third.engine().abort("r", BY)));
        cluster.heal();
        assertEnded(Phase.ABORTED, "old");
        assertThat(canary.conflicts).contains("new < old");
    }

    /// Only the starter receives the abort, and both hosts are cut off after the others have received the undo.
    private void spreadUndoWithoutAbort() {
        finishWithoutThird(() -> third.submit(third.engine().abort("r", BY)));
        starter.receive(third);
        cluster.run(1);
        cluster.cut(starter);
        cluster.run(10);
    }

    @Test
    void an_undone_rollout_does_not_stay_completed_if_its_abort_is_lost() {
        spreadUndoWithoutAbort();
        assertThat(cluster.values("k")).containsOnly("old");
        for (Host each : List.of(canary, second)) {
            assertThat(status(each).phase()).isEqualTo(Phase.SUPERSEDED);
            assertThat(status(each).reason().text()).contains("undone");
        }
    }

    @Test
    void an_abort_that_arrives_after_its_undo_is_still_the_cause() {
        spreadUndoWithoutAbort();
        cluster.heal();
        assertEnded(Phase.ABORTED, "old");
        assertThat(status(canary).reason().text()).isEqualTo("aborted by ops: why");
    }

    @Test
    void an_undo_does_not_replace_a_plain_write_that_it_has_not_seen() {
        finishWithoutThird(() -> third.submit(third.engine().abort("r", BY)));
        second.write(put("k", "later"));
        third.receive(starter);
        cluster.run(10);
        assertThat(third.seen).containsExactly("old", "new", "old");
        cluster.heal();
        assertEnded(Phase.ABORTED, "later");
        assertThat(second.seen).containsExactly("old", "new", "later");
    }

    @Test
    void a_write_that_overtakes_the_final_write_undoes_nothing() {
        start("1,all");
        starter.submit(starter.engine().promote("r", BY));
        second.receive(starter);
        second.write(put("k", "later"));
        canary.receive(second);
        assertThat(canary.get("k")).isEqualTo("later");
        assertThat(canary.engine().staged().byKey()).isEmpty();
        cluster.run(15);
        assertThat(canary.get("added")).isEqualTo("new");
        assertEnded(Phase.COMPLETED, "later");
    }

    @Test
    void a_late_value_from_before_the_start_does_not_interrupt_the_staged_values() {
        cluster.cut(second, third);
        second.write(put("added", "early"));
        third.receive(second);
        third.write(Draft.delete("added"));
        starter.receive(third);
        start("1,all");
        canary.receive(second);
        assertThat(canary.get("added")).isEqualTo("new");
    }

    @Test
    void an_abort_can_arrive_before_the_definition() {
        cluster.cut(canary);
        start("all");
        second.submit(second.engine().abort("r", BY));
        canary.receive(second);
        cluster.run(15);
        cluster.heal();
        assertEnded(Phase.ABORTED, "old");
        assertThat(canary.seen).containsExactly("old");
    }

    @Test
    void the_later_of_two_concurrent_rollouts_continues() {
        cluster.cut(third);
        start("1,all");
        third.submit(third.engine().start("other", request("1,all", put("k", "other"))));
        cluster.heal();
        assertEnded(Phase.SUPERSEDED, "other");
    }

    @Test
    void old_rollouts_are_deleted_with_their_late_entries() {
        start("1");
        cluster.cut(third);
        third.submit(third.engine().resume("r", -1));
        starter.submit(starter.engine().abort("r", BY));
        for (int k = 0; k < RolloutIndex.MAX_ENDED; k++) {
            starter.submit(starter.engine().start("n" + k, request("1", put("k", "v" + k))));
            starter.submit(starter.engine().promote("n" + k, BY));
        }
        cluster.run(10);
        cluster.heal();
        assertThat(third.engine().list()).hasSize(RolloutIndex.MAX_ENDED);
        assertThat(third.replica.map().listSystem("rollout/r")).isEmpty();
        assertThat(cluster.values("k")).containsOnly("v31");
    }

    @Test
    void a_full_map_accepts_reports_and_aborts() {
        canary.limits = new Limits(1, 1, 1);
        canary.restart();
        start("1,all");
        cluster.run(6);
        assertThat(status(starter).stage()).isEqualTo(1);
        canary.submit(canary.engine().abort("r", BY));
        cluster.run(1);
        assertEnded(Phase.ABORTED, "old");
    }

    @Test
    void a_member_cannot_report_for_another_one() {
        start("1,all");
        SortedMap<String, RolloutNote> notes = new TreeMap<>();
        notes.put("r", RolloutNote.of(RolloutNote.Step.HEALTHY, ""));
        second.write(Draft.put(RolloutKeys.reports("a"), RolloutNote.encode(notes)));
        cluster.run(2);
        assertThat(status(starter).stage()).isZero();
    }

    @Test
    void invalid_requests_name_their_problem() {
        RolloutEngine engine = starter.engine();
        assertRejected(engine.start("x", request("1")), "at least one key");
        assertRejected(engine.start("x", request("101%", put("k", ""))), "not '101%'");
        assertRejected(engine.start("x", request("tag:z", put("k", ""))), "selects no member");
        assertRejected(engine.start("x", request("1", put("k", ""), put("k", ""))), "occurs twice");
        assertRejected(engine.start("x", request("1", put("k", "").with(Lifetime.WHILE_UP))), "has a lifetime");
        assertRejected(engine.start("x", request("1", put("k", "v".repeat(1_001)))), "the limit is 1000");
        for (String stages : List.of("all,1", "10,50,100", "90%,all")) {
            assertRejected(engine.start("x", request(stages, put("k", ""))), "already selects all 4 members");
        }
        for (String stages : List.of("1,all,2", "2,1", "1,1", "50%,1,10%")) {
            assertRejected(engine.start("x", request(stages, put("k", ""))), "cannot follow");
        }
        assertRejected(engine.abort("x", BY), "does not know");
        for (int k = 0; k < RolloutEngine.MAX_RUNNING; k++) {
            assertThat(engine.start("n" + k, request("1", put("k" + k, "")))).isInstanceOf(Preparation.Ready.class);
        }
        assertRejected(engine.start("x", request("1", put("k0", ""))), "n0 is already changing");
        assertRejected(engine.start("x", request("1", put("k", ""))), "limit of 16");
    }
}
