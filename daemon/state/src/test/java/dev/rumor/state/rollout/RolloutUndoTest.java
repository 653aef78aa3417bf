package dev.rumor.state.rollout;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.Preparation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class RolloutUndoTest {

    private final RolloutCluster cluster = new RolloutCluster("a");
    private final RolloutCluster.Host host = cluster.hosts.getFirst();

    RolloutUndoTest() {
        host.limits = new Limits(64 << 20, 64 << 20, 64 << 20);
        host.restart();
        cluster.run(1);
        complete("first", "pay/limit", "100");
        complete("pay", "pay/limit", "5");
    }

    private void complete(String id, String key, String value) {
        List<Draft> changes = List.of(Draft.put(key, value.getBytes(UTF_8)));
        host.submit(host.engine()
                .start(id, new RolloutRequest(changes, List.of("all"), Duration.ZERO, 0, Attributes.NONE)));
        cluster.run(5);
    }

    private Preparation undo(String id) {
        return host.engine().undo(id, Attributes.NONE);
    }

    private void assertUndoWorks() {
        host.submit(undo("pay"));
        assertThat(cluster.values("pay/limit")).containsOnly("100");
    }

    @Test
    void large_rollouts_lose_their_oldest_copies_first() {
        complete("only", "block/other", "x".repeat(900_000));
        for (int k = 0; k < 5; k++) {
            complete("b" + k, "block/list", "x".repeat(900_000) + k);
        }
        assertThat(host.engine().list())
                .map(RolloutProgress::id)
                .contains("first", "only", "b3", "b4")
                .doesNotContain("b1", "b2");
        assertUndoWorks();
    }

    @Test
    void many_rollouts_of_another_folder_leave_the_undo() {
        for (int k = 0; k < 70; k++) {
            complete("b" + k, "block/" + k, "1");
        }
        assertThat(host.engine().list()).hasSize(RolloutIndex.MAX_ENDED + RolloutRetention.MAX_UNDOABLE);
        assertUndoWorks();
    }

    @Test
    void a_refusal_names_the_command_that_proceeds() {
        complete("retry", "pay/limit", "5");
        assertThat(undo("retry")).asString().contains("'rumor rollout undo pay'");
        assertThat(undo("first")).asString().contains("'rumor rollout undo pay'", "'rumor revert --to ");
        assertUndoWorks();
        assertThat(undo("pay"))
                .asString()
                .contains("already have their previous values")
                .doesNotContain("revert");
    }
}
