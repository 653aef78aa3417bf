package dev.rumor.simulation.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.script.Script;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplayTest {

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/scenarios"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void aSavedScenarioSucceeds(Path file) {
        Reproduction.timings(Script.read(file))
                .forEach(script -> assertThat(Reproduction.failure(script))
                        .as("swarm --replay %s --seed %d", file, script.seed())
                        .isEmpty());
    }

    /// These seeds have small members, rollouts and upgrades.
    @ParameterizedTest
    @ValueSource(longs = {2, 4, 5, 7})
    void theScriptOfASeedRepeatsItsTrace(long seed) {
        List<String> recorded = new ArrayList<>();
        List<String> replayed = new ArrayList<>();
        ScenarioRun run = new ScenarioRun(
                Scenario.of(seed, Set.of(Feature.USERS)),
                simulation -> List.of(new EventTrace(simulation, recorded::add)));
        run.run();

        new ScenarioRun(
                        Script.parse(run.script().toString()),
                        simulation -> List.of(new EventTrace(simulation, replayed::add)))
                .run();

        assertThat(replayed).isNotEmpty().isEqualTo(recorded);
    }

    /// Fails when a node finds that a member is reachable only through a third one.
    private static ScenarioRun withoutDetours(Script script) {
        SimulationObserver check = new SimulationObserver() {
            @Override
            public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
                Violation.unless(host.node().connectivity().brokenLinks().isEmpty(), "detour: %s knows one", host);
            }
        };
        return new ScenarioRun(script, _ -> List.of(check));
    }

    @Test
    void aFailureKeepsOnlyItsCause() {
        Script script = Script.parse("""
            hosts 4
            security
            [faults]
            wait 10s
            broadcast n2 1 100 all
            break-link n1 n4
            clock n3 5s
            wait 60s
            """);

        String text = Reproduction.shrink(
                        withoutDetours(script), each -> Reproduction.failure(withoutDetours(each)), () -> false)
                .orElseThrow();

        assertThat(text)
                .startsWith("# detour: ")
                .contains("hosts 3", "break-link n1 n3")
                .doesNotContain("security", "broadcast", "clock");
        assertThat(Reproduction.failure(withoutDetours(Script.parse(text)))).containsInstanceOf(Violation.class);
    }

    @Test
    void theKindOfAFailureIgnoresHostsAndValues() {
        List<String> kinds = Stream.of(
                        "60 s later, n1 lacks [a b]", "75 s later, n2 lacks [c]", "60 s later, n1 is down")
                .map(text -> Reproduction.kind(new Violation(text)))
                .toList();

        assertThat(kinds.getFirst()).isEqualTo(kinds.get(1)).isNotEqualTo(kinds.get(2));
    }
}
