package dev.rumor.trial.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("processes")
class TableTest {

    private final Table table = new Table(true);

    @Test
    void eachVariantMustMeetTheRatioToConsul() {
        table.put(Row.POWER_LOSS, Variant.CONSUL, Outcome.correct("5 s", 5.0).and(Outcome.wrong("a loss")));
        table.put(Row.POWER_LOSS, Variant.OPEN, Outcome.correct("4 s", 4.0));
        assertThat(table.hasMissedTarget()).isFalse();
        assertThat(table.lines().getLast()).contains("4 s; ratio 0.80").endsWith("| yes |");

        table.put(Row.POWER_LOSS, Variant.SECURED, Outcome.correct("4.1 s", 4.1));
        assertThat(table.hasMissedTarget()).isTrue();
    }

    @Test
    void aFailedReferenceMissesTheTargetButAnOmittedOneDoesNot() {
        table.put(Row.RACK_POWER_LOSS, Variant.OPEN, Outcome.correct("4 s", 4.0));
        assertThat(table.lines().getLast()).endsWith("| not compared |");

        table.put(Row.FLEET_POWER_LOSS, Variant.OPEN, Outcome.wrong("failed"));
        assertThat(table.lines().getLast()).endsWith("| **no** |");
    }

    @Test
    void aTargetCanHaveARatioAndALimit() {
        table.put(Row.MASS_START, Variant.SECURED, Outcome.correct("61 s", 61.0));
        assertThat(table.hasMissedTarget()).isTrue();
        table.put(Row.MASS_START, Variant.OPEN, Outcome.correct("10 s", 10.0));
        table.put(Row.MASS_START, Variant.SECURED, Outcome.correct("21 s", 21.0));
        assertThat(table.hasMissedTarget()).isTrue();
        table.put(Row.MASS_START, Variant.SECURED, Outcome.correct("20 s", 20.0));
        assertThat(table.lines().getLast()).endsWith("| yes |");
    }

    @Test
    void eachFigureHasItsLimit() {
        table.put(Row.IDLE, Variant.OPEN, Outcome.correct("idle", 1.9, 0.6));
        assertThat(table.hasMissedTarget()).isTrue();
    }

    @Test
    void wrongAnswersCountAlsoIfSpeedIsIgnored() {
        Table answers = new Table(false);
        answers.put(Row.IDLE, Variant.OPEN, Outcome.correct("idle", 9.0, 9.0));
        assertThat(answers.hasMissedTarget()).isFalse();

        answers.put(Row.HUB, Variant.OPEN, Outcome.wrong("a loss"));
        assertThat(answers.hasMissedTarget()).isTrue();
    }
}
