package dev.rumor.keys.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.KeyChange;
import dev.rumor.client.Revert;
import dev.rumor.client.RevertPlan;
import dev.rumor.client.RevertProgress;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RevertRequestsTest {

    private final TestNodes nodes = new TestNodes();

    @AfterEach
    void stop() {
        nodes.close();
    }

    @Test
    void aLargeRevertReportsItsStepsOnTheCallingThread() throws IOException {
        Rumor node = nodes.start("n1", Map.of("max-payload", "64KiB", "history-size", "16MiB"));
        Thread caller = Thread.currentThread();
        List<RevertProgress> steps = new ArrayList<>();
        for (int first = 0; first < 6_000; first += 1_000) {
            Stream<KeyChange> changes =
                    IntStream.range(first, first + 1_000).mapToObj(k -> KeyChange.set("k" + k, new byte[2]));
            node.write(changes.toList(), Wait.local()).join();
        }
        try (RumorClient client = RumorClient.connect(node.address(), TestTimeout.LIMIT)) {
            Revert revert = Revert.ofPrefix("k", Instant.EPOCH);
            RevertPlan plan = client.planRevert(revert, steps::add).plan();
            assertThat(steps).containsExactly(KeyResults.progress(false, 5_000, 0));

            client.revert(revert.plan(plan.id()), "", Wait.local(), step -> {
                assertThat(Thread.currentThread()).isSameAs(caller);
                steps.add(step);
            });
            steps.removeIf(step -> !step.isWritten());
            assertThat(steps).hasSize(plan.records() - 1);
            assertThat(steps.stream().mapToInt(RevertProgress::keys).sum()).isBetween(5_000, 5_999);
            assertThat(client.get("k999")).isEmpty();
        }
    }

    @Test
    void onlyItsWriterRestoresAValueThatExistsWhileAMemberIsUp() throws IOException {
        Rumor writer = nodes.start("web");
        Rumor other = nodes.start("other", writer);
        await().until(() -> TestNodes.seesCompleteCluster(writer, 2));
        Wait all = Wait.all(TestTimeout.LIMIT);
        writer.write(List.of(KeyChange.set("up", new byte[1]).whileUp(true)), all)
                .join();
        writer.write(List.of(KeyChange.delete("up")), all).join();

        assertThatThrownBy(other.revert(Revert.ofKey("up"))::join).hasMessageContaining("only while web is up");
        writer.revert(Revert.ofKey("up")).join();
        assertThat(writer.get("up").orElseThrow().whileUp()).isTrue();
    }

    @Test
    void aDryRunFailsLikeTheRevertWhileARolloutIsOpen() throws IOException {
        Rumor node = nodes.start("n1");
        node.set("a", new byte[1]).join();
        node.set("a", new byte[2]).join();
        RolloutPlan plan = RolloutPlan.of(List.of(KeyChange.set("a", new byte[3])));
        String id = node.startRollout(plan.soak(Duration.ofHours(1))).join().id();

        assertThatThrownBy(node.planRevert(Revert.ofKey("a"))::join).hasMessageContaining("rollout abort " + id);
    }
}
