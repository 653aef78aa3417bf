package dev.rumor.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EntriesOnDetoursTest {

    @Test
    void aNewEntryPassesAChainOfMembersWithoutWaitingForTheirComparisons() {
        TestHost[] chain = Stream.of("a", "b", "c", "d", "e")
                .map(name -> TestHost.started(TestHost.settings(name)))
                .toArray(TestHost[]::new);
        for (int k = 1; k < chain.length; k++) {
            TestHost.connect(k, chain[k], chain[k - 1]);
        }
        TestHost.pass(Duration.ofMinutes(2), chain);

        TestHost.connect(9, TestHost.started(TestHost.settings("new")), chain[0]);
        TestHost.pass(Duration.ofMillis(600), chain);

        assertThat(chain[4].node.status().members()).hasSize(6);
    }
}
