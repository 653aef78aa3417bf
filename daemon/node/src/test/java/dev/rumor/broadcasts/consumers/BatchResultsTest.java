package dev.rumor.broadcasts.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BatchResultsTest {

    private static ConsumerResult result(String host, State state) {
        return new ConsumerResult(host, "purge", state, state.label(), Optional.empty());
    }

    @Test
    void eachProcessCountsOnceForAllTopicsUnlessOneHasFailed() {
        ConsumerResult first = result("n1", State.HANDLED);
        ConsumerResult second = result("n2", State.HANDLED);
        ConsumerResult failed = result("n2", State.FAILED);
        var byTopic = Map.of("a", List.of(first, first, second, second), "b", List.of(first, first, first, failed));

        assertThat(BatchResults.combine(new TreeMap<>(byTopic))).containsExactly(first, first, first, failed);
    }
}
