package dev.rumor.workbench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.workbench.TestWorkload.Operation;
import dev.rumor.workbench.TestWorkload.Operation.Outcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ArrayNode;

/// Times are in milliseconds.
@Tag("processes")
class SetFullCheckerTest {

    private final List<Operation> history = new ArrayList<>();

    @Test
    void latencyEndsAtTheLastReadThatMissedTheValue() {
        write(7, 100, 110, Outcome.OK);
        read(300, 390);
        read(310, 320, 7);
        assertThat(check().latenciesMillis()).containsExactly(190L);
        assertThat(check().lost()).isEmpty();
    }

    @Test
    void aValueThatAllReadsReturnHasNoLatency() {
        read(50, 60);
        write(7, 100, 110, Outcome.OK);
        read(105, 120);
        read(130, 140, 7);
        assertThat(check().latenciesMillis()).containsExactly(0L);
    }

    @Test
    void aValueIsKnownFromTheFirstReadThatReturnedIt() {
        write(7, 100, 500, Outcome.OK);
        read(150, 160, 7);
        read(260, 270);
        read(600, 610, 7);
        assertThat(check().latenciesMillis()).containsExactly(100L);
    }

    @Test
    void anAcknowledgedValueThatTheLastReadMissedIsLost() {
        write(7, 100, 110, Outcome.OK);
        read(200, 210, 7);
        read(300, 310);
        assertThat(check().lost()).containsExactly("7");
        assertThat(check().latenciesMillis()).isEmpty();
    }

    @Test
    void anUnacknowledgedValueMayBeMissingButMustNotDisappear() {
        write(7, 100, 5100, Outcome.UNKNOWN);
        write(8, 100, 5100, Outcome.UNKNOWN);
        read(200, 210, 8);
        read(300, 310);
        assertThat(check().neverRead()).containsExactly("7");
        assertThat(check().lost()).containsExactly("8");
    }

    @Test
    void aValueIsNotLostIfThereWasNoReadAfterItsAcknowledgement() {
        read(50, 60);
        write(7, 100, 110, Outcome.OK);
        assertThat(check().neverRead()).containsExactly("7");
    }

    @Test
    void failedReadsAreIgnored() {
        write(7, 100, 110, Outcome.OK);
        read(200, 210, 7);
        history.add(operation(TestWorkload.BROADCAST.read(), 300, 310, Outcome.FAILED, null));
        assertThat(check().latenciesMillis()).containsExactly(0L);
    }

    @Test
    void duplicatesAndUnexpectedValuesAreReported() {
        write(7, 100, 110, Outcome.OK);
        read(200, 210, 7, 7, 9);
        assertThat(check().duplicates()).isEqualTo(1);
        assertThat(check().unexpected()).containsExactly("9");
    }

    @Test
    void quantilesAreElementsOfTheLatencies() {
        SetFullChecker set = new SetFullChecker(List.of(1L, 2L, 3L, 4L), List.of(), List.of(), 0, List.of());
        assertThat(set.quantileMillis(0)).isEqualTo(1);
        assertThat(set.quantileMillis(0.5)).isEqualTo(3);
        assertThat(set.quantileMillis(0.99)).isEqualTo(4);
        assertThat(set.quantileMillis(1)).isEqualTo(4);
    }

    private SetFullChecker check() {
        return SetFullChecker.of(history);
    }

    private void write(long value, long invoked, long completed, Outcome outcome) {
        TestWorkload.Request request =
                new TestWorkload.Request("broadcast", "message", MaelstromMessage.JSON.numberNode(value), "");
        history.add(operation(request, invoked, completed, outcome, null));
    }

    private void read(long invoked, long completed, int... values) {
        ArrayNode answer = MaelstromMessage.JSON.arrayNode();
        for (int value : values) {
            answer.add(value);
        }
        history.add(operation(TestWorkload.BROADCAST.read(), invoked, completed, Outcome.OK, answer));
    }

    private static Operation operation(
            TestWorkload.Request request, long invoked, long completed, Outcome outcome, ArrayNode answer) {
        return new Operation(request, 0, false, invoked * 1_000_000, completed * 1_000_000, outcome, answer);
    }
}
