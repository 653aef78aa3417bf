package dev.rumor.state.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.TestNode;
import dev.rumor.state.entry.StateEvent;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Node `a` copies an entry from another map, and reads its records afterwards.
class ConflictsTest {

    private final TestNode a = new TestNode("a");
    private final TestNode b = new TestNode("b");
    private final TestNode c = new TestNode("c");

    private void compareWith(TestNode other) {
        a.map.comparisonStarted();
        a.syncFrom(other);
    }

    private void readLogs(TestNode... writers) {
        for (TestNode writer : writers) {
            for (TestNode.Logged each : writer.log) {
                a.receive(each);
                a.events.addAll(a.map.findHiddenConflicts(each.id(), each.clock(), each.record()));
            }
        }
    }

    @Test
    void the_writer_of_the_lost_value_reports_it() {
        a.put("k", "1");
        b.put("k", "2");
        b.receiveAll(a);
        compareWith(b);
        readLogs(b);
        assertThat(a.conflicts()).containsExactly("1 < 2");
    }

    @Test
    void the_writer_of_the_winning_value_reports_the_lost_one() {
        a.now += 1;
        a.put("k", "2");
        b.put("k", "1");
        b.receiveAll(a);
        compareWith(b);
        readLogs(b);
        assertThat(a.conflicts()).containsExactly("1 < 2");
    }

    @Test
    void a_node_that_had_neither_value_reports_the_lost_one() {
        b.put("k", "1");
        c.put("k", "2");
        c.receiveAll(b);
        compareWith(c);
        readLogs(c, b);
        assertThat(a.conflicts()).containsExactly("1 < 2");
    }

    @Test
    void a_conflict_that_the_copy_has_shown_is_not_reported_again() {
        a.put("k", "1");
        b.put("k", "2");
        c.put("k", "3");
        c.receiveAll(b);
        compareWith(c);
        readLogs(c, b);
        assertThat(a.conflicts()).containsExactly("1 < 3", "2 < 3");
    }

    @Test
    void a_write_that_has_seen_the_value_is_no_conflict() {
        a.put("k", "1");
        b.receiveAll(a);
        b.put("k", "2");
        compareWith(b);
        readLogs(b);
        assertThat(a.conflicts()).isEmpty();
    }

    @Test
    void a_new_member_does_not_report_the_conflicts_in_its_first_copy() {
        b.put("k", "1");
        c.put("k", "2");
        c.receiveAll(b);
        a.syncFrom(c);
        readLogs(b, c);
        assertThat(a.conflicts()).isEmpty();
    }

    @Test
    void the_oldest_earlier_entries_are_forgotten_above_the_limit() {
        int valueBytes = 900;
        int kept = (int) (Conflicts.MAX_MEMORY / (2 * valueBytes));
        List<String> keys = IntStream.range(10_000, 10_000 + 2 * kept)
                .mapToObj(k -> "k" + k)
                .toList();
        for (String key : keys) {
            a.put(key, "1".repeat(valueBytes));
            b.put(key, key);
        }
        b.receiveAll(a);
        compareWith(b);
        readLogs(b);
        assertThat(a.events)
                .filteredOn(StateEvent.Conflict.class::isInstance)
                .extracting(event -> ((StateEvent.Conflict) event).lost().key())
                .containsAll(keys.subList(kept, 2 * kept))
                .doesNotContain(keys.getFirst());
    }
}
