package dev.rumor.rollouts;

import static dev.rumor.rollouts.RolloutSteps.assertFails;
import static dev.rumor.rollouts.RolloutSteps.awaitText;
import static dev.rumor.rollouts.RolloutSteps.plan;
import static dev.rumor.rollouts.RolloutSteps.session;
import static dev.rumor.rollouts.RolloutSteps.set;
import static dev.rumor.rollouts.RolloutSteps.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RolloutPlan;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutReport.State;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import dev.rumor.state.store.RowStore;
import dev.rumor.storage.keys.SqliteRowStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RolloutRestartTest {

    private final TestNodes nodes = new TestNodes();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Rumor startCanary(Rumor seed) throws IOException {
        String address = TestNodes.address(seed);
        return nodes.start(
                "canary",
                Map.of("ephemeral", "false", "data-dir", directory.toString(), "tag", "canary", "seeds", address));
    }

    @Test
    void aCleanRestartKeepsOnlyTheValuesOfOpenRollouts() throws IOException {
        Rumor plain = nodes.start("plain");
        Rumor canary = startCanary(plain);
        nodes.start("witness", plain); // the others keep a peer while the canary restarts
        until(() -> nodes.all().stream().allMatch(each -> TestNodes.seesCompleteCluster(each, 3)));
        until(() -> plain.catalogMembers().getFirst().tags().containsKey("canary"));
        // This gate never reports, so the second stage does not end.
        session(plain, "admin").openGate("healthy", "reload", false).join();
        String healthy = plain.startRollout(plan(set("healthy", "new")).soak(Duration.ZERO))
                .join()
                .id();
        String ended = plain.startRollout(plan(set("healthy/ended", "new")).soak(Duration.ZERO))
                .join()
                .id();
        String soaking = plain.startRollout(plan(set("soaking", "new"))).join().id();
        awaitText(canary, "soaking", "new");
        until(() ->
                canary.rollout(healthy).stage() == 1 && canary.rollout(ended).stage() == 1);
        CompletableFuture<RolloutReport> waiting =
                session(canary, "admin").rollouts().awaitEnd(healthy);
        canary.close();
        assertFails(waiting, ErrorCode.STOPPED, "stop");

        plain.abortRollout(ended).join();
        long start = System.nanoTime();
        Rumor restarted = startCanary(plain);
        assertThat(restarted.get("soaking")).isPresent();
        if (restarted.get("healthy/ended").isPresent()) {
            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .as("only a node that has waited in vain for its cluster may show this value")
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(3));
        }
        awaitText(restarted, "healthy/ended", "none");
        assertThat(restarted.list("")).map(KeyValue::key).containsExactly("healthy", "soaking");
        until(() -> plain.rollout(soaking).state() == State.RUNNING);
        plain.abortRollout(soaking).join();
        awaitText(restarted, "soaking", "none");
        restarted.close();

        try (RowStore rows = new SqliteRowStore(directory)) {
            rows.put(RowStore.Table.NOTES, "rollouts", null);
            rows.commit();
        }
        assertThat(startCanary(plain).list("")).isEmpty();
        assertThat(plain.awaitRolloutReport(healthy).join().reason()).contains("lost its saved state");
    }

    @Test
    void aLoneNodeWithoutGatesCompletesARollout() throws IOException {
        RolloutPlan plan = plan(set("k", "new")).stages("all").soak(Duration.ZERO);
        Rumor alone = nodes.start("alone");
        RolloutReport started = alone.startRollout(plan).join();
        assertThat(started.hasGates()).isFalse();
        assertThat(alone.awaitRolloutReport(started.id()).join().state()).isEqualTo(State.COMPLETED);
    }
}
