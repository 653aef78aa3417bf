package dev.rumor.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.state.map.StateMap;
import java.util.List;
import org.junit.jupiter.api.Test;

class SimulatedSaverTest {

    @Test
    void aSmallUnsavedChangeDoesNotBlockARepeatedTrim() {
        Simulation simulation = new Simulation(SimulationOptions.of(2, 1));
        SimulatedSaver saver = new SimulatedSaver(simulation.host(0), simulation, null, new StateMap());
        Origin origin = new Origin("writer", 1);
        saver.applied(new Run(origin, Position.START, 5, 1, new int[] {1}, new byte[1], 1), 5);
        Effect.Trim trim = new Effect.Trim(List.of(new Effect.Removable(origin, 100)), 100_000, 0);

        assertThat(saver.limit(trim).removable()).containsExactly(new Effect.Removable(origin, 4));
        assertThat(saver.limit(trim)).isEqualTo(trim);
        assertThat(simulation.host(0).disk().savedMap()).isNotNull();
    }
}
