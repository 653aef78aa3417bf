package dev.rumor.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.simulation.Sample;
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

    /// In the sample, each fault still meets each size and each option, and each kind meets two faults.
    private static final int STRIDE = Sample.orFull(7, 1);

    @ParameterizedTest
    @EnumSource
    void allHostsAndWatchersEndWithTheLastWrites(SingleFault fault) {
        Map<SingleFaultRun.Kind, List<String>> wrong = new LinkedHashMap<>();
        List<SingleFaultRun.Kind> kinds = SingleFaultRun.Kind.all().toList();
        for (int k = fault.ordinal() % STRIDE; k < kinds.size(); k += STRIDE) {
            wrong.put(kinds.get(k), new SingleFaultRun(fault, kinds.get(k), SEED).run());
        }
        wrong.values().removeIf(List::isEmpty);

        assertThat(wrong).as("%s is wrong in %d clusters", fault, wrong.size()).isEmpty();
    }
}
