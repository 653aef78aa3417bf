package dev.rumor.state.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.TestNode;
import dev.rumor.state.entry.InvalidStateException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A member has forgotten a deletion, and then receives an older write of the key.
class LateWritesTest {

    private final TestNode member = new TestNode("a");
    private final TestNode absent = new TestNode("b");

    @BeforeEach
    void receiveALateWrite() {
        TestNode.Logged late = new TestNode("c").put("k", "late");
        member.now += 1_000;
        absent.receive(member.put("k", "deleted"), late);
        member.delete("k");
        member.forgetDeletions();
        member.receive(late);
        assertThat(member.get("k")).isEqualTo("late");
    }

    private StateMap restarted() throws InvalidStateException {
        return TestNode.restart(member.map);
    }

    private static long losses(StateMap map) {
        return Cursor.decode(map.snapshot().cursor()).losses();
    }

    @Test
    void the_deleted_value_does_not_replace_it() {
        member.syncFrom(absent);
        assertThat(member.get("k")).isNull();

        member.forgetDeletions();
        absent.syncFrom(member);
        assertThat(absent.get("k")).isNull();
    }

    @Test
    void a_restarted_map_knows_that_it_was_late() throws InvalidStateException {
        StateMap map = restarted();
        assertThat(losses(map)).isNotZero().isEqualTo(losses(member.map));

        TestNode.sync(map, absent.map, member.events);
        assertThat(map.get("k")).isNull();
    }

    @Test
    void a_new_value_replaces_it() {
        absent.put("k", "new");
        member.syncFrom(absent);

        assertThat(member.get("k")).isEqualTo("new");
    }

    @Test
    void it_stops_resetting_watchers_after_many_comparisons() {
        for (int k = 0; k < LateWrites.COMPARISONS; k++) {
            assertThat(losses(member.map)).isNotZero();
            member.map.comparisonStarted();
        }
        assertThat(losses(member.map)).isZero();
    }

    @Test
    void an_emptied_map_has_no_late_writes() {
        member.map.clear();

        assertThat(losses(member.map)).isZero();
    }
}
