package dev.rumor.state.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.TestNode;
import dev.rumor.state.TestNode.Logged;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.Preparation.ConditionFailed;
import dev.rumor.state.entry.Preparation.Ready;
import dev.rumor.state.entry.Preparation.Rejected;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.map.StateMap;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class LocalWritesTest {

    private final TestNode a = new TestNode("a");

    private Preparation prepare(Draft... drafts) {
        return a.writes.prepare(List.of(drafts), Attributes.NONE, a.now);
    }

    private static Draft put(String key, int size) {
        return Draft.put(key, new byte[size]);
    }

    // --- conditions

    @Test
    void a_change_can_require_the_current_id() {
        String id = a.put("k", "1").id().toString();
        String newer = a.write(put("k", 1).ifMatch(id)).id().toString();
        assertThat(prepare(put("k", 1).ifMatch(id))).isEqualTo(new ConditionFailed("k", newer));
        assertThat(prepare(put("new", 1).ifMatch(id))).isEqualTo(new ConditionFailed("new", Draft.ABSENT));
    }

    @Test
    void a_change_can_require_that_the_key_does_not_exist() {
        String id = a.write(put("k", 1).ifMatch(Draft.ABSENT)).id().toString();
        assertThat(prepare(put("k", 1).ifMatch(Draft.ABSENT))).isEqualTo(new ConditionFailed("k", id));
        a.delete("k");
        assertThat(prepare(put("k", 1).ifMatch(Draft.ABSENT))).isInstanceOf(Ready.class);
    }

    @Test
    void a_condition_fails_while_another_write_of_the_key_is_not_finished() {
        StateRecord first = ((Ready) prepare(put("k", 1).ifMatch(Draft.ABSENT))).record();
        assertThat(prepare(put("k", 1).ifMatch(Draft.ABSENT))).isEqualTo(new ConditionFailed("k", null));
        a.writes.finish(first);
        assertThat(prepare(put("k", 1).ifMatch(Draft.ABSENT))).isInstanceOf(Ready.class);
    }

    @Test
    void writes_of_one_node_are_not_a_conflict_even_if_the_first_one_is_not_finished() {
        StateRecord first = ((Ready) prepare(put("k", 1))).record();
        StateRecord second = ((Ready) prepare(put("k", 2))).record();
        assertThat(second.timestamp()).isGreaterThan(first.timestamp());
        a.append(first);
        a.append(second);
        assertThat(a.map.get("k").value()).hasSize(2);
        assertThat(a.conflicts()).isEmpty();
    }

    // --- removed members that return

    /// While A was removed, it has changed three keys. The others have changed one of them later, and deleted
    /// another one.
    @Test
    void the_late_changes_of_a_returning_member_replace_no_newer_ones() {
        TestNode b = new TestNode("b");
        b.receive(a.put("newer", "0"), a.put("deleted", "0"), a.put("kept", "0"));
        List.of("newer", "deleted", "kept", "gone").forEach(key -> a.put(key, "a"));
        a.delete("gone");
        b.now += 1;
        b.put("newer", "b");
        b.delete("deleted");

        a.syncFrom(b);

        b.delete("other");
        b.removeTombstones();
        b.receiveAll(a);
        a.syncFrom(b);
        b.syncFrom(a);
        assertThat(a.values()).containsExactly("kept=a", "newer=b").isEqualTo(b.values());
    }

    // --- limits

    @Test
    void invalid_changes_are_rejected_with_the_reason() {
        assertRejected(Rejected.Kind.TOO_LARGE, "the value of 'k' has 1001 bytes, the limit is 1000", put("k", 1_001));
        assertRejected(Rejected.Kind.INVALID, "a key needs at least one character", put("", 1));
        assertRejected(Rejected.Kind.INVALID, "the key has 513 bytes, the limit is 512", put("k".repeat(513), 1));
        assertRejected(Rejected.Kind.INVALID, "the key has 514 bytes, the limit is 512", put("ä".repeat(257), 1));
        assertRejected(Rejected.Kind.INVALID, "the key contains a control character", put("a\nb", 1));
        assertRejected(Rejected.Kind.INVALID, "the key is not valid Unicode", put("\ud800", 1));
        assertRejected(Rejected.Kind.INVALID, "the key 'k' occurs twice", put("k", 1), Draft.delete("k"));
    }

    private void assertRejected(Rejected.Kind kind, String reason, Draft... drafts) {
        assertThat(prepare(drafts)).isEqualTo(new Rejected(kind, reason));
    }

    @Test
    void the_number_of_keys_is_limited() {
        a.write(keys(0, 10_000, 1));
        assertRejected(
                Rejected.Kind.FULL,
                "the limit of 10000 keys is reached; delete keys that are not needed",
                put("new", 1));
        assertThat(prepare(put("0", 1))).isInstanceOf(Ready.class);
        assertThat(prepare(Draft.delete("0"))).isInstanceOf(Ready.class);
    }

    private static Draft[] keys(int from, int to, int size) {
        Draft[] drafts = new Draft[to - from];
        Arrays.setAll(drafts, k -> put("" + (from + k), size));
        return drafts;
    }

    @Test
    void the_total_size_is_limited() {
        a.write(keys(0, 7_000, 1_000));
        String reason =
                "the limit of 10485760 bytes for all keys and values is reached; delete keys that are not needed";
        assertRejected(Rejected.Kind.FULL, reason, keys(7_000, 9_000, 1_000));
        assertThat(prepare(Draft.delete("0"))).isInstanceOf(Ready.class);
    }

    @Test
    void received_records_are_not_limited() {
        TestNode b = new TestNode("b");
        b.receive(a.write(keys(0, 10_000, 1)));
        TestNode c = new TestNode("c");
        b.receive(c.write(keys(10_000, 20_000, 1)));
        assertThat(b.map.stream("").toList()).hasSize(20_000);
    }

    // --- timestamps

    @Test
    void timestamps_increase_even_if_the_clock_is_set_back() {
        Logged first = a.put("k", "1");
        a.now -= 1_000;
        Logged second = a.put("l", "2");
        a.now += 10;
        Logged third = a.put("m", "3");
        assertThat(second.record().timestamp()).isGreaterThan(first.record().timestamp());
        assertThat(third.record().timestamp()).isGreaterThan(second.record().timestamp());
    }

    @Test
    void a_write_replaces_a_copied_entry_whose_record_has_not_arrived() {
        TestNode ahead = new TestNode("b");
        ahead.now += 3_600_000;
        ahead.put("k", "copied");
        a.map.write(ahead.map.stream("").toList());
        assertThat(new StateMap(a.map.snapshot()).latestTimestamp()).isEqualTo(ahead.map.latestTimestamp());
        a.put("k", "new");
        assertThat(a.get("k")).isEqualTo("new");
    }
}
