package dev.rumor.simulation.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.script.Script;
import dev.rumor.simulation.script.Situation;
import dev.rumor.simulation.script.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the checks of the swarm in each state of a rollout. A scenario must reach its state with every timing.
@Tag("simulations")
class RolloutStatesTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "completed",
                "failed",
                "aborted",
                "superseded",
                "paused",
                "resumed",
                "promoted",
                "undone",
                "with users",
                "deployed",
                "approved"
            })
    void aRolloutHasThisOutcome(String outcome) {
        run(
                Script.read(Path.of("src/test/resources/rollouts", outcome.replace(' ', '-') + ".scenario")),
                result -> assertThat(result.rollouts()).containsKey(outcome));
    }

    @ParameterizedTest
    @EnumSource
    void aDeploymentMeetsThisSituation(Situation situation) {
        run(
                Script.parse("hosts 2\ndeployments " + Values.option("situation", situation)),
                result -> assertThat(result.situations()).containsKey(Values.format(situation)));
    }

    private static void run(Script script, Consumer<ScenarioRun.Result> check) {
        assertThat(Reproduction.timings(script))
                .allSatisfy(timing -> check.accept(new ScenarioRun(timing, _ -> List.of()).run()));
    }
}
