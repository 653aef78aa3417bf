package dev.rumor.protocol.origins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.node.TestHost;
import dev.rumor.protocol.origins.Logs.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LogsTest {

    private static final Origin A = new Origin("a", 1);
    private static final Origin B = new Origin("b", 1);

    private final Context context = context();
    private final Logs logs = logs(context);

    private static Context context() {
        Context context = new Context(null);
        context.begin(0);
        context.setWallClock(TestHost.WALL_MILLIS);
        return context;
    }

    private static Logs logs(Context context) {
        Settings.Retention retention =
                new Settings.Retention(8 << 20, 16 << 20, Duration.ZERO, Settings.WhenFull.REFUSE);
        return new Logs(context, TestHost.settings("n").withRetention(retention));
    }

    /// Returns consecutive runs with one record each.
    private static List<Run> runs(Origin origin, Position after, int count, int size) {
        List<Run> runs = new ArrayList<>();
        Position last = after;
        for (int k = 0; k < count; k++) {
            runs.add(TestHost.run(origin, last, last.number() + 1, 1, size));
            last = runs.getLast().end();
        }
        return runs;
    }

    private static List<Run> runs(Origin origin, int count) {
        return runs(origin, Position.START, count, 10);
    }

    private Outcome receive(Run run) {
        return logs.receive(logs.resolve(run), false, false);
    }

    private void store(List<Run> runs) {
        runs.forEach(run -> assertThat(receive(run)).isEqualTo(Outcome.APPENDED));
        sync(context, logs);
    }

    /// Reports all new runs as durable, in their order, and removes the effects.
    private static void sync(Context context, Logs logs) {
        for (Effect.Append append : TestHost.only(context.effects(), Effect.Append.class)) {
            Run run = append.run();
            logs.stored(new Event.Stored(run.origin(), run.previous(), run.end()));
        }
        context.begin(context.now());
    }

    private <E extends Effect> List<E> effects(Class<E> type) {
        return TestHost.only(context.effects(), type);
    }

    // --- order

    @Test
    void runs_are_stored_and_delivered_in_the_order_of_their_origin() {
        List<Run> runs = runs(A, 4);
        assertThat(receive(runs.get(2))).isEqualTo(Outcome.EARLY);
        assertThat(receive(runs.get(1))).isEqualTo(Outcome.EARLY);
        assertThat(effects(Effect.Append.class)).isEmpty();
        assertThat(receive(runs.get(0))).isEqualTo(Outcome.APPENDED);
        assertThat(effects(Effect.Append.class)).extracting(Effect.Append::run).isEqualTo(runs.subList(0, 3));
        assertThat(effects(Effect.Deliver.class))
                .extracting(Effect.Deliver::after, Effect.Deliver::upTo)
                .containsExactly(tuple(0L, 1L), tuple(1L, 2L), tuple(2L, 3L));
    }

    @Test
    void a_run_is_stored_once() {
        List<Run> runs = runs(A, 2);
        store(runs);
        assertThat(receive(runs.get(0))).isEqualTo(Outcome.KNOWN);
        assertThat(receive(runs.get(1))).isEqualTo(Outcome.KNOWN);
        assertThat(effects(Effect.Append.class)).isEmpty();
    }

    @Test
    void early_runs_use_limited_memory_which_is_free_after_they_are_stored() {
        List<Run> runs = runs(A, Position.START, 100, 100_000);
        assertThat(runs.subList(1, 100).stream().filter(run -> receive(run) == Outcome.EARLY))
                .hasSize(41);
        assertThat(receive(runs.getFirst())).isEqualTo(Outcome.APPENDED);
        assertThat(logs.get(A).received()).isEqualTo(runs.get(41).end());
        List<Run> others = runs(B, Position.START, 50, 100_000);
        assertThat(others.subList(1, 50).stream().filter(run -> receive(run) == Outcome.EARLY))
                .hasSize(41);
    }

    // --- versions

    @Test
    void members_with_the_same_records_have_the_same_hash() {
        List<Run> all = new ArrayList<>(runs(A, 20));
        all.addAll(runs(B, 20));
        store(all);
        for (int seed = 0; seed < 20; seed++) {
            List<Run> shuffled = new ArrayList<>(all);
            Collections.shuffle(shuffled, new Random(seed));
            Context otherContext = context();
            Logs other = logs(otherContext);
            shuffled.forEach(run -> other.receive(run, false, false));
            assertThat(other.vectorHash(Long.MAX_VALUE)).as("not durable yet").isNotEqualTo(hash());
            sync(otherContext, other);
            assertThat(other.vectorHash(Long.MAX_VALUE)).isEqualTo(hash());
        }
    }

    private long hash() {
        return logs.vectorHash(Long.MAX_VALUE);
    }

    @Test
    void a_comparison_can_exclude_the_newest_records() {
        store(runs(A, 1));
        long before = hash();
        Run recent = TestHost.run(B, Position.START, 1, 1_000, 10);
        store(List.of(recent));
        assertThat(hash()).isNotEqualTo(before);
        assertThat(logs.vectorHash(999)).isEqualTo(before);
        assertThat(logs.vectorHash(1_000)).isEqualTo(hash());
    }

    @Test
    void records_from_a_clock_that_is_ahead_are_excluded_only_for_some_seconds() {
        store(List.of(TestHost.run(B, Position.START, 1, 1_000, 10)));
        assertThat(logs.vectorHash(999)).isNotEqualTo(hash());
        context.begin(Duration.ofSeconds(6).toNanos());
        assertThat(logs.vectorHash(999)).isEqualTo(hash());
    }

    // --- damage and gaps

    @Test
    void damage_changes_the_hash_until_it_is_repaired() {
        List<Run> runs = runs(A, 3);
        store(runs);
        long complete = hash();
        Run second = runs.get(1);
        logs.damaged(A, new Gap(second.previous(), second.end()));
        assertThat(hash()).isNotEqualTo(complete);
        assertThat(receive(second)).isEqualTo(Outcome.REPAIRED);
        assertThat(hash()).isNotEqualTo(complete);
        sync(context, logs);
        assertThat(hash()).isEqualTo(complete);
        assertThat(receive(second)).isEqualTo(Outcome.KNOWN);
    }

    @Test
    void a_log_continues_after_a_gap() {
        List<Run> runs = runs(A, 5);
        store(runs.subList(0, 1));
        logs.skip(A, new Gap(runs.get(0).end(), runs.get(2).end()));
        assertThat(receive(runs.get(1))).isEqualTo(Outcome.KNOWN);
        assertThat(receive(runs.get(3))).isEqualTo(Outcome.APPENDED);
        assertThat(effects(Effect.Deliver.class))
                .extracting(Effect.Deliver::upTo)
                .containsExactly(3L, 4L);
    }

    // --- space

    @Test
    void a_full_log_accepts_only_requested_records() {
        List<Run> runs = runs(A, Position.START, 40, 1 << 20);
        int accepted = 0;
        while (receive(runs.get(accepted)) == Outcome.APPENDED) {
            sync(context, logs);
            accepted++;
        }
        assertThat(accepted).isEqualTo(16);
        assertThat(logs.receive(runs.get(accepted), true, true)).isEqualTo(Outcome.APPENDED);
    }

    @Test
    void runs_are_discarded_while_the_store_is_behind() {
        Logs large = new Logs(context, TestHost.settings("n"));
        List<Run> runs = runs(A, Position.START, 40, 1 << 20);
        long accepted = runs.stream()
                .takeWhile(run -> large.receive(run, true, true) == Outcome.APPENDED)
                .count();
        assertThat(accepted).isEqualTo(32);
        sync(context, large);
        assertThat(large.receive(runs.get(32), true, true)).isEqualTo(Outcome.APPENDED);
    }

    // --- branches

    @Test
    void another_continuation_of_a_log_does_not_replace_damaged_records() {
        List<Run> runs = runs(A, 3);
        store(runs);
        Run second = runs.get(1);
        logs.damaged(A, new Gap(second.previous(), second.end()));
        Run other = TestHost.run(A, second.previous(), 2, 1, 77);
        assertThat(receive(other)).isEqualTo(Outcome.DIVERGED);
        assertThat(receive(second)).isEqualTo(Outcome.REPAIRED);
    }

    @Test
    void only_requested_records_replace_damaged_runs_with_unknown_ends() {
        List<Run> runs = runs(A, 2);
        store(List.of(TestHost.run(A, Position.START, 1, 1, 10, 10)));
        Position end = logs.get(A).received();
        logs.damaged(A, new Gap(Position.START, end));
        assertThat(receive(runs.getFirst())).isEqualTo(Outcome.DIVERGED);
        assertThat(logs.receive(runs.getFirst(), true, true)).isEqualTo(Outcome.REPAIRED);
    }

    @Test
    void another_continuation_of_a_log_is_not_stored() {
        store(runs(A, 3));
        Run other = TestHost.run(A, runs(A, 1).getFirst().end(), 2, 1, 77);
        assertThat(receive(other)).isEqualTo(Outcome.DIVERGED);
        assertThat(receive(TestHost.run(A, other.end(), 4, 1, 10))).isEqualTo(Outcome.DIVERGED);
        assertThat(effects(Effect.Append.class)).isEmpty();
    }

    @Test
    void a_branch_moves_to_its_own_log_and_continues_there() {
        List<Run> runs = runs(A, 4);
        store(runs.subList(0, 3));
        Branch branch = new Branch(A, runs.get(1).end());
        logs.move(branch);
        assertThat(effects(Effect.MoveRecords.class))
                .containsExactly(new Effect.MoveRecords(A, runs.get(0).end(), branch.target()));
        assertThat(logs.get(A).received()).isEqualTo(runs.get(0).end());
        assertThat(receive(runs.get(3))).isEqualTo(Outcome.APPENDED);
        assertThat(effects(Effect.Append.class).getLast().run().origin()).isEqualTo(branch.target());
        Run other = TestHost.run(A, runs.get(0).end(), 2, 1, 77);
        assertThat(receive(other)).isEqualTo(Outcome.APPENDED);
        assertThat(logs.get(A).received()).isEqualTo(other.end());
    }

    @Test
    void members_agree_after_a_branch_independent_of_what_they_had_stored() {
        List<Run> runs = runs(A, 3);
        Run other = TestHost.run(A, runs.get(0).end(), 2, 1, 77);
        Branch branch = new Branch(A, runs.get(1).end());
        store(runs);
        logs.move(branch);
        store(List.of(other));

        Context secondContext = context();
        Logs second = logs(secondContext);
        second.receive(runs.get(0), false, false);
        second.receive(other, false, false);
        second.move(branch);
        second.skip(branch.target(), new Gap(Position.START, runs.get(0).end()));
        second.receive(second.resolve(runs.get(1)), false, false);
        second.receive(second.resolve(runs.get(2)), false, false);
        sync(secondContext, second);
        assertThat(second.vectorHash(Long.MAX_VALUE)).isEqualTo(hash());
    }

    @Test
    void writes_that_complete_after_a_branch_count_for_the_log_to_which_they_belong() {
        Run common = runs(A, 1).getFirst();
        Run first = TestHost.run(A, common.end(), 5, 1, 10);
        Run other = TestHost.run(A, common.end(), 2, 1, 10);
        Branch branch = new Branch(A, first.end());
        receive(common);
        receive(first);
        logs.move(branch);
        receive(other);
        logs.stored(new Event.Stored(A, Position.START, first.end()));
        assertThat(logs.get(branch.target()).stored()).isEqualTo(first.end());
        assertThat(logs.get(A).stored()).isEqualTo(common.end());
        logs.stored(new Event.Stored(A, common.end(), other.end()));
        assertThat(logs.get(A).stored()).isEqualTo(other.end());
    }

    @Test
    void a_run_that_arrives_again_while_it_moves_to_a_branch_counts_as_stored_there() {
        List<Run> runs = runs(A, 3);
        store(runs.subList(0, 2));
        Run last = runs.get(2);
        Branch branch = new Branch(A, last.previous());
        receive(last);
        logs.move(branch);
        logs.skip(A, new Gap(runs.getFirst().end(), last.previous()));
        assertThat(receive(last)).isEqualTo(Outcome.APPENDED);

        sync(context, logs);

        assertThat(logs.get(branch.target()).stored()).isEqualTo(last.end());
        assertThat(logs.get(A).stored()).isEqualTo(last.end());
    }

    @Test
    void a_log_begins_again_if_it_has_only_records_of_a_branch() {
        List<Run> runs = runs(A, 3);
        store(runs);
        Branch branch = new Branch(A, runs.get(1).end());
        logs.trimmed(new Event.Trimmed(List.of(new Event.LogBegin(A, branch.first())), 1));
        logs.move(branch);
        assertThat(logs.get(branch.target()).stored()).isEqualTo(runs.get(2).end());
        assertThat(logs.get(A)).isNull();
    }

    @Test
    void records_that_were_trimmed_before_a_branch_are_reported_later() {
        List<Run> runs = runs(A, 4);
        store(runs);
        Branch branch = new Branch(A, runs.get(1).end());
        logs.move(branch);
        logs.trimmed(new Event.Trimmed(List.of(new Event.LogBegin(A, runs.get(2).end())), 1));
        assertThat(logs.get(A).begin()).isEqualTo(runs.get(0).end());
        assertThat(logs.get(branch.target()).begin()).isEqualTo(runs.get(2).end());
    }

    @Test
    void a_branch_moves_to_a_log_that_exists_but_has_no_records() {
        List<Run> runs = runs(A, 2);
        store(runs);
        Branch branch = new Branch(A, runs.get(1).end());
        logs.getOrCreate(branch.target());
        logs.move(branch);
        assertThat(logs.get(branch.target()).stored()).isEqualTo(runs.get(1).end());
    }

    @Test
    void a_repair_that_completes_together_with_records_of_a_branch_counts() {
        List<Run> runs = runs(A, 2);
        store(runs.subList(0, 1));
        logs.damaged(A, new Gap(Position.START, runs.getFirst().end()));
        logs.receive(runs.get(0), true, true);
        receive(runs.get(1));
        logs.move(new Branch(A, runs.get(1).end()));
        logs.stored(new Event.Stored(A, Position.START, runs.get(1).end()));
        assertThat(logs.get(A).stored()).isEqualTo(runs.getFirst().end());
    }

    @Test
    void memory_of_early_runs_is_free_after_their_log_was_divided() {
        List<Run> runs = runs(A, Position.START, 43, 100_000);
        store(runs.subList(0, 2));
        runs.subList(3, 43).forEach(this::receive);
        logs.move(new Branch(A, runs.get(1).end()));
        assertThat(runs(B, Position.START, 42, 100_000).subList(1, 42)).allMatch(run -> receive(run) == Outcome.EARLY);
    }
}
