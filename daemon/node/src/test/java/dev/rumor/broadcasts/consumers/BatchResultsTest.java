package dev.rumor.broadcasts.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.internal.ConsumerResults;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.client.v2.HandlingReply;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BatchResultsTest {

    private static ConsumerResult handled(String host, int processes) {
        return Wrapping.wrap(
                ConsumerResult.class,
                HandlingReply.Result.newBuilder()
                        .setHost(host)
                        .setName("purge")
                        .setState("handled")
                        .setFurtherProcesses(processes - 1)
                        .build());
    }

    @Test
    void eachProcessCountsOnceForAllTopicsUnlessOneHasFailed() {
        ConsumerResult failed = ConsumerResults.result("n2", "purge", State.FAILED, "failed");
        var byTopic = Map.of("a", List.of(handled("n1", 2), handled("n2", 2)), "b", List.of(handled("n1", 3), failed));

        assertThat(BatchResults.combine(new TreeMap<>(byTopic))).containsExactly(handled("n1", 3), failed);
    }
}
