package dev.rumor.frameworks;

import static dev.rumor.frameworks.Promise.FAILURE_AT_ONCE;
import static dev.rumor.frameworks.Promise.SUCCESS_AFTER_LEASE;
import static dev.rumor.frameworks.Promise.SUCCESS_AT_ONCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.frameworks.History.Expectation;
import dev.rumor.frameworks.History.Read;
import dev.rumor.frameworks.History.Save;
import dev.rumor.frameworks.History.Span;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("processes")
class CheckerTest {

    /// Has a usual save of 50 ms, which has confirmed version 1 of row 0, and quick saves of another row.
    private static History history() {
        History history = new History();
        history.expectations.addAll(List.of(
                new Expectation("a", 0, "no fault", SUCCESS_AT_ONCE),
                new Expectation("a", 10_000, "frozen", SUCCESS_AFTER_LEASE),
                new Expectation("a", 18_000, "frozen", SUCCESS_AT_ONCE),
                new Expectation("a", 50_000, "absent", FAILURE_AT_ONCE)));
        history.saves.add(new Save("a", new Span(100, 150), 0, 1, true));
        history.saves.add(new Save("a", new Span(10_100, 10_150), 2, 1, true));
        history.saves.add(new Save("a", new Span(18_100, 18_150), 2, 2, true));
        return history;
    }

    private static List<String> kinds(History history) {
        return new Checker(history)
                .violations().stream().map(each -> each.split(":| at ")[0]).toList();
    }

    private static List<String> checkRead(long start, int row, long version) {
        History history = history();
        history.saves.add(new Save("a", new Span(50_100, 50_150), 0, 2, false));
        history.reads.add(new Read("b", new Span(start, 70_000), row, version, true));
        return kinds(history);
    }

    private static List<String> checkSave(long start, long end, boolean isConfirmed, Span... stalls) {
        History history = history();
        history.saves.add(new Save("a", new Span(start, end), 0, 2, isConfirmed));
        List.of(stalls).forEach(history::addStall);
        return kinds(history);
    }

    @Test
    void aReadIsStaleOnlyIfItBeginsAfterTheConfirmedPurgeOfItsRow() {
        assertThat(checkRead(151, 0, 0)).containsExactly("stale read");
        assertThat(checkRead(149, 0, 0)).isEmpty();
        assertThat(checkRead(151, 1, 0)).isEmpty();
        assertThat(checkRead(60_000, 0, 1)).isEmpty();
    }

    @Test
    void aSaveMustHaveThePromisedResult() {
        assertThat(checkSave(11_000, 11_050, false)).containsExactly("wrong result");
        assertThat(checkSave(51_000, 51_050, true)).containsExactly("wrong result");
        assertThat(checkSave(49_990, 50_040, false)).isEmpty();
    }

    @Test
    void aSaveKeepsTheLimitOfEachPeriodAndTheLargestOneInAll() {
        assertThat(checkSave(20_000, 21_250, true)).isEmpty();
        assertThat(checkSave(20_000, 21_251, true)).containsExactly("late purge");
        assertThat(checkSave(11_000, 18_500, true)).isEmpty();
        assertThat(checkSave(17_000, 19_500, true)).containsExactly("late purge");
        assertThat(checkSave(10_000, 18_500, true)).containsExactly("late purge");
    }

    @Test
    void purgesThatAreAlwaysSlowDoNotExcuseThemselves() {
        History history = new History();
        history.expectations.add(new Expectation("a", 0, "no fault", SUCCESS_AT_ONCE));
        history.saves.add(new Save("a", new Span(100, 2_200), 0, 1, true));

        assertThat(kinds(history)).containsExactly("late purge", "late median");
    }

    @Test
    void stallsExcuseOnlyTheirOwnTime() {
        assertThat(checkSave(20_000, 21_500, true, new Span(20_000, 20_500))).isEmpty();
        assertThat(checkSave(20_000, 21_500, true, new Span(19_500, 20_100))).containsExactly("late purge");
    }

    @Test
    void anOverloadExcusesSavesUntilTheFleetHasRecovered() {
        Span[] stalls = {new Span(20_000, 20_900), new Span(21_000, 21_900)};

        assertThat(checkSave(30_000, 36_000, false, stalls)).isEmpty();
        assertThat(checkSave(40_000, 46_000, true, stalls)).containsExactly("late purge");
    }

    @Test
    void anOverloadDoesNotExcuseThatMostSavesAreLate() {
        assertThat(checkSave(55_000, 64_000, false, new Span(52_000, 57_000))).containsExactly("late median");
    }

    @Test
    void anOverloadExcusesNoStaleReadAndNoFailedRequest() {
        History history = history();
        history.addStall(new Span(0, 5_000));
        history.reads.add(new Read("b", new Span(200, 210), 0, 0, true));
        history.failures.add("connection refused");

        assertThat(kinds(history)).containsExactly("stale read", "failed request");
    }
}
