package dev.rumor.state.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.TestNode;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.Lifetime;
import org.junit.jupiter.api.Test;

class SnapshotTest {

    private final TestNode a = new TestNode("a");
    private final TestNode b = new TestNode("b");
    private final TestNode c = new TestNode("c");

    @Test
    void a_restarted_node_has_the_same_state() throws InvalidStateException {
        a.put("k", "1");
        a.write(Draft.put("l", new byte[10]).with(Lifetime.until(5_000)));
        a.delete("m");
        StateMap restarted = TestNode.restart(a.map);
        assertThat(TestNode.rows(restarted)).isEqualTo(TestNode.rows(a.map));
        assertThat(restarted.versionVector()).isEqualTo(a.map.versionVector());
        assertThat(restarted.nextExpiry()).isEqualTo(5_000);
        a.log.forEach(each -> assertThat(restarted.apply(each.id(), each.clock(), each.record()))
                .isEmpty());
    }

    @Test
    void equal_content_has_equal_bytes_in_any_order_of_delivery() {
        a.put("k", "1");
        b.put("k", "2");
        b.put("l", "3");
        a.receiveAll(b);
        b.receiveAll(a);
        c.receiveAll(b, a);
        assertThat(TestNode.rows(a.map)).isEqualTo(TestNode.rows(b.map)).isEqualTo(TestNode.rows(c.map));
    }

    @Test
    void a_snapshot_does_not_change_with_the_map() {
        a.put("k", "1");
        Snapshot snapshot = a.map.snapshot();
        a.put("k", "2");
        assertThat(TestNode.text(new StateMap(snapshot).get("k"))).isEqualTo("1");
    }
}
