package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Each single fault in each of 48 kinds of cluster.
@Tag("simulations")
class SingleFaultsIT {

    private static final long SEED = Long.getLong("matrix.seed", 1);

    @ParameterizedTest
    @EnumSource
    void allHostsAndWatchersEndWithTheLastWrites(SingleFault fault) {
        Map<SingleFaultRun.Kind, List<String>> wrong = new LinkedHashMap<>();
        SingleFaultRun.Kind.all().forEach(kind -> wrong.put(kind, new SingleFaultRun(fault, kind, SEED).run()));
        wrong.values().removeIf(List::isEmpty);

        assertThat(wrong).as("%s is wrong in %d clusters", fault, wrong.size()).isEmpty();
    }
}
