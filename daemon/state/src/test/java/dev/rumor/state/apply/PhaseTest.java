package dev.rumor.state.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.apply.Phase.Action;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PhaseTest {

    /// Each word is a deviation from a healthy member.
    private static final List<String> WORDS = List.of(
            "no-origin alone behind old-gap own-behind needs-map waiting unsynchronised no-clock no-memory held verifies"
                    .split(" "));

    private record Facts(List<String> words) implements Phase.Conditions {

        static Facts of(String text) {
            List<String> words = text == null ? List.of() : List.of(text.split(" "));
            assertThat(words).isSubsetOf(WORDS);
            return new Facts(words);
        }

        @Override
        public boolean hasOrigin() {
            return !words.contains("no-origin");
        }

        @Override
        public boolean hasLinks() {
            return !words.contains("alone");
        }

        @Override
        public boolean hasAppliedLogs(boolean acceptsOldGap) {
            return !words.contains("behind") && (acceptsOldGap || !words.contains("old-gap"));
        }

        @Override
        public boolean hasAppliedOwnLog() {
            return !words.contains("own-behind");
        }

        @Override
        public boolean needsMap() {
            return words.contains("needs-map");
        }

        @Override
        public boolean isWaitingForCluster() {
            return words.contains("waiting");
        }

        @Override
        public boolean isSynchronised() {
            return !words.contains("waiting") && !words.contains("unsynchronised");
        }

        @Override
        public boolean isClockAwaited() {
            return words.contains("no-clock");
        }

        @Override
        public boolean lacksMemory() {
            return words.contains("no-memory");
        }

        @Override
        public boolean isHeldElsewhere() {
            return words.contains("held");
        }

        @Override
        public boolean verifiesCopies() {
            return words.contains("verifies");
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            STARTING,  no-origin,                APPLY COMMIT
            LOADING,   ,                         APPLY COMMIT
            LOADING,   verifies,                 APPLY ANSWER COMMIT
            LOADING,   verifies needs-map,       APPLY COMMIT
            COPYING,   needs-map,                READ APPLY STAGE COMMIT
            COPYING,   needs-map waiting,        APPLY STAGE COMMIT
            COPYING,   needs-map waiting alone,  WRITE APPLY STAGE COMMIT
            SERVING,   ,                         READ WRITE APPLY ANSWER MAINTAIN STAGE COMMIT
            SERVING,   no-clock,                 WRITE APPLY ANSWER MAINTAIN STAGE COMMIT
            SERVING,   unsynchronised,           WRITE APPLY ANSWER MAINTAIN STAGE COMMIT
            SERVING,   waiting,                  WRITE APPLY STAGE COMMIT
            TOO_SMALL, ,                         WRITE APPLY ANSWER COMMIT
            TOO_SMALL, held,                     WRITE APPLY COMMIT
            TOO_SMALL, held own-behind,          APPLY COMMIT
            EMPTIED,   ,                         ''
            RELOADING, ,                         APPLY
            """)
    void each_phase_allows_its_actions(Phase phase, String facts, String actions) {
        Stream<Action> allowed = Stream.of(Action.values()).filter(each -> phase.allows(each, Facts.of(facts)));
        assertThat(String.join(" ", allowed.map(Action::name).toList())).isEqualTo(actions);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            STARTING,  no-origin,        STARTING
            STARTING,  ,                 LOADING
            LOADING,   behind,           LOADING
            LOADING,   old-gap,          LOADING
            LOADING,   old-gap alone,    SERVING
            LOADING,   needs-map,        COPYING
            LOADING,   behind no-memory, TOO_SMALL
            COPYING,   behind,           SERVING
            COPYING,   no-memory,        TOO_SMALL
            SERVING,   behind,           SERVING
            SERVING,   needs-map,        COPYING
            SERVING,   no-memory,        TOO_SMALL
            TOO_SMALL, no-memory,        TOO_SMALL
            TOO_SMALL, old-gap alone,    TOO_SMALL
            TOO_SMALL, ,                 SERVING
            EMPTIED,   ,                 EMPTIED
            RELOADING, no-memory,        RELOADING
            RELOADING, behind,           RELOADING
            RELOADING, ,                 SERVING
            """)
    void conditions_lead_to_the_next_phase(Phase phase, String facts, Phase next) {
        assertThat(phase.next(Facts.of(facts))).isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            COPYING,   false, SERVING
            COPYING,   true,  LOADING
            SERVING,   true,  LOADING
            LOADING,   false, LOADING
            TOO_SMALL, false, TOO_SMALL
            EMPTIED,   false, RELOADING
            """)
    void a_copy_leads_to_the_next_phase(Phase phase, boolean mayPrecedeLog, Phase next) {
        assertThat(phase.afterCopy(mayPrecedeLog)).isEqualTo(next);
    }

    @Test
    void no_combination_of_conditions_breaks_these_rules() {
        for (int bits = 0; bits < 1 << WORDS.size(); bits++) {
            int chosen = bits;
            Facts facts = new Facts(IntStream.range(0, WORDS.size())
                    .filter(k -> (chosen >> k & 1) == 1)
                    .mapToObj(WORDS::get)
                    .toList());
            for (Phase phase : Phase.values()) {
                assertThat(findBrokenRule(phase, facts))
                        .as("%s, %s", phase, facts)
                        .isEmpty();
            }
        }
    }

    private static String findBrokenRule(Phase phase, Facts facts) {
        Phase settled = phase.next(facts).next(facts);
        if (settled.next(facts) != settled) {
            return "the phase does not settle";
        } else if (phase.isUnloaded() && phase.allows(Action.COMMIT, facts)) {
            return "an emptied map replaces the saved keys";
        } else if (phase.isTooSmall() && phase.allows(Action.READ, facts)) {
            return "clients read a map that is behind";
        }
        boolean spreads =
                Stream.of(Action.READ, Action.ANSWER, Action.MAINTAIN).anyMatch(each -> phase.allows(each, facts));
        return spreads && facts.isWaitingForCluster() ? "missing keys count as deleted" : "";
    }
}
