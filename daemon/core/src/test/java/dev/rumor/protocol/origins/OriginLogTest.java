package dev.rumor.protocol.origins;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Positions;
import dev.rumor.protocol.log.Run;
import org.junit.jupiter.api.Test;

class OriginLogTest {

    private static final Origin ORIGIN = new Origin("a", 1);

    /// Ten runs of ten records each.
    private final OriginLog log = log(10);

    private static OriginLog log(int runs) {
        OriginLog log = new OriginLog(ORIGIN, new Positions(Position.START), Position.START);
        for (int k = 1; k <= runs; k++) {
            log.append(at(10 * k));
            log.written(at(10 * k));
        }
        return log;
    }

    private static Position at(long number) {
        return number == 0 ? Position.START : new Position(number, number * 7);
    }

    private static Gap gap(long after, long upTo) {
        return new Gap(at(after), at(upTo));
    }

    private static Run run(long previous, long end) {
        return new Run(ORIGIN, at(previous), end, 1, new int[1], new byte[0], at(end).hash());
    }

    // --- damage

    @Test
    void records_after_the_first_damage_do_not_count_as_stored() {
        log.addDamaged(gap(50, 60));
        assertThat(log.stored()).isEqualTo(at(50));
        log.addDamaged(gap(20, 30));
        assertThat(log.stored()).isEqualTo(at(20));
        assertThat(log.written()).isEqualTo(at(100));
    }

    @Test
    void overlapping_damage_becomes_one_range() {
        log.addDamaged(gap(50, 60));
        log.addDamaged(gap(20, 40));
        log.addDamaged(gap(30, 70));
        assertThat(log.damaged()).containsExactly(gap(20, 70));
    }

    @Test
    void the_number_of_damaged_ranges_is_limited() {
        OriginLog large = log(2_000);
        for (int k = 0; k < 1_000; k++) {
            large.addDamaged(gap(20 * k, 20 * k + 10));
        }
        assertThat(large.damaged()).hasSizeLessThanOrEqualTo(256);
        assertThat(large.damaged().getLast().upTo()).isEqualTo(at(19_990));
    }

    @Test
    void damage_is_repaired_only_by_the_next_missing_run() {
        log.addDamaged(gap(20, 50));
        assertThat(log.isRepairedBy(run(30, 40), false)).isFalse();
        assertThat(log.isRepairedBy(run(50, 60), false)).isFalse();
        assertThat(log.isRepairedBy(run(20, 30), false)).isTrue();
        log.repairing(run(20, 30));
        assertThat(log.isRepairedBy(run(30, 40), false)).isTrue();
        assertThat(log.stored()).as("not durable yet").isEqualTo(at(20));
    }

    @Test
    void a_repair_counts_as_soon_as_it_is_durable() {
        log.addDamaged(gap(20, 40));
        log.repairing(run(20, 30));
        log.repairing(run(30, 40));
        log.rewritten(at(20), at(30));
        assertThat(log.stored()).isEqualTo(at(30));
        log.rewritten(at(30), at(40));
        assertThat(log.damaged()).isEmpty();
        assertThat(log.stored()).isEqualTo(at(100));
    }

    @Test
    void a_branch_can_begin_after_a_repaired_run_whose_end_was_unknown() {
        OriginLog log = new OriginLog(ORIGIN, new Positions(Position.START), Position.START);
        log.append(at(30));
        log.written(at(30));
        log.addDamaged(gap(0, 30));
        log.repairing(run(0, 10));
        assertThat(log.atOrBefore(20)).isEqualTo(at(10));
    }

    @Test
    void new_damage_in_a_repaired_range_restarts_the_repair() {
        log.addDamaged(gap(20, 40));
        log.repairing(run(20, 30));
        log.addDamaged(gap(10, 30));
        assertThat(log.damaged()).containsExactly(gap(10, 40));
        assertThat(log.isRepairedBy(run(10, 20), false)).isTrue();
        log.rewritten(at(20), at(30));
        assertThat(log.stored()).isEqualTo(at(10));
    }

    // --- gaps

    @Test
    void a_log_continues_after_records_that_are_lost() {
        log.skip(gap(100, 130));
        assertThat(log.received()).isEqualTo(at(130));
        assertThat(log.stored()).isEqualTo(at(130));
        assertThat(log.nextReadable(at(100))).isEqualTo(at(130));
        assertThat(log.nextReadable(at(130))).isNull();
    }

    @Test
    void records_inside_a_gap_do_not_contradict_the_log() {
        log.skip(gap(100, 130));
        assertThat(log.contradicts(at(115))).isFalse();
        assertThat(log.contradicts(new Position(130, 1))).isTrue();
        assertThat(log.contradicts(new Position(50, 1))).isTrue();
        assertThat(log.contradicts(at(50))).isFalse();
        assertThat(log.contradicts(at(200))).isFalse();
    }

    @Test
    void lost_damage_is_skipped_and_the_records_after_it_count_again() {
        log.addDamaged(gap(20, 40));
        log.skip(gap(20, 30));
        assertThat(log.damaged()).containsExactly(gap(30, 40));
        assertThat(log.stored()).isEqualTo(at(30));
        log.skip(gap(30, 40));
        assertThat(log.stored()).isEqualTo(at(100));
    }

    @Test
    void trimmed_records_are_neither_damaged_nor_skipped() {
        log.addDamaged(gap(20, 40));
        log.skip(gap(100, 130));
        log.trimmed(at(40));
        assertThat(log.damaged()).isEmpty();
        assertThat(log.skipped()).containsExactly(gap(100, 130));
        assertThat(log.nextReadable(at(10))).isEqualTo(at(40));
        assertThat(log.positionAt(30)).isEqualTo(Position.START);
    }

    // --- branches

    @Test
    void a_branch_takes_its_damage_and_gaps_with_it() {
        log.addDamaged(gap(10, 20));
        log.addDamaged(gap(70, 80));
        log.skip(gap(100, 130));
        OriginLog branch = log.split(at(50), new Origin("a", 2));
        assertThat(log.received()).isEqualTo(at(50));
        assertThat(log.damaged()).containsExactly(gap(10, 20));
        assertThat(log.skipped()).isEmpty();
        assertThat(branch.begin()).isEqualTo(at(50));
        assertThat(branch.received()).isEqualTo(at(130));
        assertThat(branch.damaged()).containsExactly(gap(70, 80));
        assertThat(branch.skipped()).containsExactly(gap(100, 130));
    }

    @Test
    void a_damaged_range_is_divided_between_a_log_and_its_branch() {
        log.addDamaged(gap(30, 80));
        log.repairing(run(30, 40));
        OriginLog branch = log.split(at(50), new Origin("a", 2));
        assertThat(log.damaged()).containsExactly(gap(30, 50));
        assertThat(branch.damaged()).containsExactly(gap(50, 80));
        assertThat(log.isRepairedBy(run(40, 50), false)).isTrue();
    }

    @Test
    void repairs_that_are_not_durable_yet_continue_after_a_branch() {
        log.addDamaged(gap(20, 30));
        log.addDamaged(gap(70, 80));
        log.repairing(run(20, 30));
        log.repairing(run(70, 80));
        OriginLog branch = log.split(at(50), new Origin("a", 2));
        log.rewritten(at(20), at(30));
        branch.rewritten(at(70), at(80));
        assertThat(log.damaged()).isEmpty();
        assertThat(branch.damaged()).isEmpty();
    }

    @Test
    void records_of_a_branch_are_not_committed_any_more() {
        log.commits().storedByAll(90, at(90), 3, 7, 1);
        log.commits().storedByMajority(100, 2);
        log.split(at(50), new Origin("a", 2));
        assertThat(log.commits().upTo()).isEqualTo(50);
        assertThat(log.commits().majority()).isEqualTo(50);
    }

    // --- early runs

    @Test
    void early_runs_are_returned_in_order_when_the_log_reaches_them() {
        assertThat(log.addEarly(run(120, 130))).isTrue();
        assertThat(log.addEarly(run(110, 120))).isTrue();
        assertThat(log.addEarly(run(110, 120))).as("known already").isFalse();
        assertThat(log.takeEarly()).isNull();
        log.append(at(110));
        assertThat(log.takeEarly()).isEqualTo(run(110, 120));
        assertThat(log.takeEarly()).isNull();
        log.append(at(120));
        assertThat(log.takeEarly()).isEqualTo(run(120, 130));
        assertThat(log.takeEarly()).isNull();
    }
}
