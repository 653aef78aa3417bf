package dev.rumor.state.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.log.Origin;
import dev.rumor.state.TestNode;
import dev.rumor.state.TestNode.Logged;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class StateMapTest {

    private static final long TEN_YEARS = 315_360_000_000L;

    private final TestNode a = new TestNode("a");
    private final TestNode b = new TestNode("b");
    private final TestNode c = new TestNode("c");

    // --- which write wins

    @Test
    void the_last_write_wins_in_any_order_of_delivery() {
        Logged first = a.put("k", "1");
        b.now += 1;
        Logged second = b.put("k", "2");
        a.receive(second);
        b.receive(first);
        assertThat(a.get("k")).isEqualTo("2");
        assertThat(b.get("k")).isEqualTo("2");
        assertThat(a.map.entries().hash()).isEqualTo(b.map.entries().hash());
    }

    @Test
    void equal_timestamps_are_ordered_by_origin() {
        Logged first = a.put("k", "1");
        Logged second = b.put("k", "2");
        assertThat(first.record().timestamp()).isEqualTo(second.record().timestamp());
        a.receive(second);
        b.receive(first);
        assertThat(a.get("k")).isEqualTo("2");
        assertThat(b.get("k")).isEqualTo("2");
    }

    @Test
    void a_key_written_with_a_wrong_clock_can_be_replaced_at_once() {
        a.now += TEN_YEARS;
        b.receive(a.put("k", "future"));
        a.receive(b.put("k", "present"));
        assertThat(a.get("k")).isEqualTo("present");
        assertThat(b.get("k")).isEqualTo("present");
        assertThat(a.conflicts()).isEmpty();
    }

    @Test
    void all_timestamps_follow_a_clock_that_is_ahead() {
        a.now += TEN_YEARS;
        Logged future = a.put("x", "");
        b.receive(future);
        c.receive(future);
        b.put("y", "");
        c.put("y", "");
        b.now += 1_000;
        c.now += 2_000;
        Logged earlier = b.put("k", "earlier");
        Logged later = c.put("k", "later");
        a.receive(later, earlier);
        assertThat(a.get("k")).isEqualTo("later");
    }

    @Test
    void a_record_has_no_effect_the_second_time() {
        Logged write = a.put("k", "1");
        a.delete("k");
        a.takeChanges();
        a.receive(write);
        assertThat(a.get("k")).isNull();
        assertThat(a.events).isEmpty();
    }

    @Test
    void a_record_changes_several_keys() {
        b.receive(a.write(Draft.put("y", new byte[1]), Draft.put("x", new byte[1])));
        assertThat(b.map.stream("").toList()).extracting(KeyEntry::key).containsExactly("x", "y");
        assertThat(b.takeChanges()).hasSize(2);
    }

    @Test
    void another_thread_sees_all_changes_of_a_record_or_none() throws InterruptedException {
        AtomicReference<String> problem = new AtomicReference<>();
        Thread reader = new Thread(() -> {
            while (problem.get() == null) {
                List<KeyEntry> entries = a.map.stream("").toList();
                if (entries.size() == 2
                        && !entries.getFirst()
                                .version()
                                .equals(entries.getLast().version())) {
                    problem.set("different versions");
                }
            }
        });
        reader.start();
        for (int k = 0; k < 20_000; k++) {
            a.write(Draft.put("x", new byte[0]), Draft.put("y", new byte[0]));
        }
        problem.compareAndSet(null, "none");
        reader.join();
        assertThat(problem).hasValue("none");
    }

    @Test
    void list_returns_the_keys_with_a_prefix() {
        for (String key : new String[] {"a", "a/", "a/1", "a/2", "a0", "b"}) {
            a.put(key, key);
        }
        assertThat(a.map.stream("a/").toList()).extracting(KeyEntry::key).containsExactly("a/", "a/1", "a/2");
    }

    // --- conflicts

    @Test
    void two_writes_that_do_not_know_each_other_are_a_conflict() {
        Logged first = a.put("k", "1");
        Logged second = b.put("k", "2");
        a.receive(second, second);
        b.receive(first, first);
        assertThat(a.conflicts()).containsExactly("1 < 2");
        assertThat(b.conflicts()).containsExactly("1 < 2");
    }

    @Test
    void an_update_is_not_a_conflict_even_if_it_arrives_first() {
        Logged first = a.put("k", "1");
        b.receive(first);
        Logged second = b.put("k", "2");
        c.receive(second, first);
        assertThat(c.get("k")).isEqualTo("2");
        assertThat(c.conflicts()).isEmpty();
    }

    /// Both writes of A replace a write that B has not seen. If they named only the replaced write, the second
    /// write of A would not show that the write of B is lost.
    @Test
    void a_conflict_is_found_if_a_node_writes_twice() {
        Logged original = c.put("k", "0");
        a.receive(original);
        b.receive(original);
        Logged lost = b.put("k", "b");
        Logged first = a.put("k", "a1");
        Logged second = a.put("k", "a2");
        c.receive(first, second, lost);
        assertThat(c.get("k")).isEqualTo("a2");
        assertThat(c.conflicts()).containsExactly("b < a2");
        b.receive(first, second);
        assertThat(b.conflicts()).contains("b < a2");
    }

    @Test
    void two_writes_of_the_same_value_are_not_a_conflict() {
        a.put("k", "1");
        a.receive(b.put("k", "1"));
        assertThat(a.conflicts()).isEmpty();
    }

    @Test
    void an_entry_names_the_lost_write_for_the_history() {
        Logged lost = a.put("k", "1");
        Logged winner = b.put("k", "2");
        a.receive(winner);
        assertThat(a.map.get("k").writes().newest())
                .extracting(WriteVersion::id)
                .containsExactlyInAnyOrder(lost.id(), winner.id());
    }

    @Test
    void a_lost_write_is_reported_even_if_many_others_have_written_the_key_later() {
        Logged lost = a.put("k", "a");
        TestNode last = new TestNode("n0");
        for (int k = 1; k <= Writes.MAX_WRITERS + 1; k++) {
            TestNode next = new TestNode("n" + k);
            next.receiveAll(last);
            next.now += k;
            next.put("k", "n" + k);
            last = next;
        }
        assertThat(last.map.get("k").writes().newest()).hasSize(Writes.MAX_WRITERS);
        assertThat(last.conflicts()).isEmpty();
        last.receive(lost);
        assertThat(last.conflicts()).containsExactly("a < n" + (Writes.MAX_WRITERS + 1));
    }

    @Test
    void the_list_of_writers_keeps_the_latest_writes_even_if_their_record_numbers_are_low() {
        WriteVersion latest = new WriteVersion(100, new StateRecordId(new Origin("a", 1), 1));
        Writes writes = new Writes(0, List.of(latest));
        for (int k = 1; k <= Writes.MAX_WRITERS; k++) {
            writes = writes.with(new WriteVersion(k, new StateRecordId(new Origin("n" + k, 1), 1_000)));
        }
        assertThat(writes.covers(latest)).isTrue();
        assertThat(writes.newest()).hasSize(Writes.MAX_WRITERS);
    }

    // --- tombstones

    @Test
    void a_deleted_key_does_not_return_with_an_older_write() {
        Logged older = b.put("k", "1");
        a.now += 1;
        a.delete("k");
        a.receive(older);
        assertThat(a.get("k")).isNull();
        assertThat(a.conflicts()).containsExactly("1 < null");
    }

    /// A deletes a key. B has written it before, but reaches C only after C has removed the tombstone.
    @Test
    void an_older_write_loses_against_a_removed_tombstone() {
        Logged older = b.put("k", "1");
        a.now += 1;
        c.receive(a.delete("k"));
        c.removeTombstones();
        assertThat(c.map.find("k")).isNull();
        c.receive(older);
        assertThat(c.get("k")).isNull();
    }

    @Test
    void a_key_can_be_written_again_after_its_tombstone_was_removed() {
        a.delete("k");
        b.receiveAll(a);
        a.removeTombstones();
        assertThat(a.map.find("k")).isNull();
        b.receive(a.put("k", "new"));
        assertThat(b.get("k")).isEqualTo("new");
        assertThat(b.conflicts()).isEmpty();
    }

    // --- cursors

    @Test
    void a_reader_continues_after_a_version_vector() {
        a.put("x/1", "");
        a.put("x/2", "");
        SortedMap<Origin, Long> vector = a.map.versionVector();
        a.put("x/3", "");
        a.delete("x/1");
        a.put("y", "");
        assertThat(a.map.snapshot().canResume(vector)).isTrue();
        assertThat(a.map.snapshot().changesSince(vector, "x/"))
                .extracting(KeyEntry::key)
                .containsExactly("x/1", "x/3");
    }

    @Test
    void a_reader_starts_again_if_it_could_miss_a_deleted_key() {
        a.put("k", "");
        SortedMap<Origin, Long> before = a.map.versionVector();
        a.delete("k");
        SortedMap<Origin, Long> after = a.map.versionVector();
        a.removeTombstones();
        assertThat(a.map.snapshot().canResume(before)).isFalse();
        assertThat(a.map.snapshot().canResume(after)).isTrue();
    }

    // --- two continuations of a log

    @Test
    void records_can_move_to_another_origin() {
        Logged common = a.put("k", "common");
        TestNode copy = new TestNode("a");
        copy.receive(common);
        copy.log.add(common);
        Logged moved = a.put("k", "original");
        Logged other = copy.put("k", "copy");
        b.receive(common, moved);
        c.receive(common, other);

        Origin target = new Origin("a", 2);
        b.map.moveRecords(a.origin, common.id().number(), target);
        b.receive(other);
        c.receive(new Logged(new StateRecordId(target, moved.id().number()), moved.clock(), moved.record()));
        assertThat(b.get("k")).isEqualTo("original");
        assertThat(c.get("k")).isEqualTo("original");
        assertThat(b.map.entries().hash()).isEqualTo(c.map.entries().hash());
        assertThat(b.conflicts()).containsExactly("copy < original");
    }
}
