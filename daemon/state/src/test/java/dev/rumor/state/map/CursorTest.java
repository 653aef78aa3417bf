package dev.rumor.state.map;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.state.TestNode;
import dev.rumor.state.TestNode.Logged;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.KeyRange;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.sync.MapSync;
import dev.rumor.state.sync.SyncMessage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// A watcher that resumes at a cursor either gets a reset, or has exactly the values of the map afterwards.
public class CursorTest {

    private final TestNode a = new TestNode("a");
    private final TestNode b = new TestNode("b");
    private final TestNode c = new TestNode("c");

    /// A watcher that has received all values of a map, and is disconnected.
    public record Watcher(Map<Origin, Long> cursor, Map<String, String> values) {

        public static Watcher of(StateMap map) {
            return new Watcher(map.snapshot().cursor(), valuesOf(map));
        }

        private static Map<String, String> valuesOf(StateMap map) {
            Map<String, String> values = new TreeMap<>();
            map.stream("").toList().forEach(entry -> values.put(entry.key(), TestNode.text(entry)));
            return values;
        }

        public void assertResumesAt(StateMap map) {
            assertThat(map.snapshot().canResume(cursor)).as("can resume").isTrue();
            Map<String, String> view = new TreeMap<>(values);
            for (KeyEntry entry : map.snapshot().changesSince(cursor, "")) {
                view.compute(entry.key(), (key, old) -> TestNode.text(entry));
            }
            assertThat(view).isEqualTo(valuesOf(map));
        }

        public void assertIsResetAt(StateMap map) {
            assertThat(map.snapshot().canResume(cursor)).as("can resume").isFalse();
        }
    }

    @Test
    void a_map_that_has_given_up_the_record_of_a_watched_value_sends_a_reset() {
        long lost = a.write(put("lost", Lifetime.WHILE_UP)).id().number();
        Watcher watcher = Watcher.of(a.map);
        b.map.expire(ExpiryTime.confirmed(a.now + 1_000));
        b.map.giveUp(a.origin, lost);
        watcher.assertIsResetAt(b.map);
    }

    @Test
    void a_watcher_of_a_map_that_has_given_up_a_record_is_reset_where_the_record_exists() {
        b.map.giveUp(a.origin, a.put("lost", "1").id().number());
        Watcher watcher = Watcher.of(b.map);
        a.put("later", "2");
        watcher.assertIsResetAt(a.map);
    }

    @Test
    void a_watcher_gets_the_late_write_of_a_forgotten_member() {
        a.receive(b.put("sent", "1"));
        TestNode.Logged late = b.put("late", "2");
        c.now += 1;
        a.receive(c.put("newer", "3"));
        a.map.forget(List.of(b.origin, c.origin));
        Watcher watcher = Watcher.of(a.map);
        a.receive(late);
        assertThat(a.get("late")).isEqualTo("2");
        watcher.assertResumesAt(a.map);
    }

    @Test
    void a_watcher_of_a_late_write_is_reset_where_its_key_is_deleted() {
        TestNode.Logged late = c.put("key", "1");
        a.now += 1;
        a.delete("key");
        a.forgetDeletions();
        a.receive(late);
        assertThat(a.get("key")).isEqualTo("1");
        Watcher watcher = Watcher.of(a.map);
        b.receiveAll(a, c);
        b.put("other", "2");
        watcher.assertIsResetAt(b.map);
    }

    @Test
    void an_expiry_before_the_cursor_is_not_repeated() {
        a.write(put("old", Lifetime.until(a.now + 1)), put("new", Lifetime.until(a.now + 2)));
        a.map.expire(ExpiryTime.confirmed(a.now + 1));
        Watcher watcher = Watcher.of(a.map);
        a.map.expire(ExpiryTime.confirmed(a.now + 2));
        assertThat(a.map.snapshot().changesSince(watcher.cursor(), ""))
                .extracting(KeyEntry::key)
                .containsExactly("new");
    }

    private static Draft put(String key, Lifetime lifetime) {
        return Draft.put(key, key.getBytes(UTF_8)).with(lifetime);
    }

    public static StateMap restart(StateMap map) throws InvalidStateException {
        return TestNode.restart(map);
    }

    // --- values that end without a record

    @Test
    void a_forgotten_expiry_needs_a_reset_also_after_a_restart_or_a_copy() throws InvalidStateException {
        a.write(put("k", Lifetime.until(5_000)));
        Watcher watcher = Watcher.of(a.map);
        a.map.expire(ExpiryTime.confirmed(5_000));
        watcher.assertResumesAt(a.map);

        a.removeTombstones();
        b.syncFrom(a);
        watcher.assertIsResetAt(a.map);
        watcher.assertIsResetAt(restart(a.map));
        watcher.assertIsResetAt(b.map);
    }

    @Test
    void a_forgotten_value_of_a_removed_member_needs_a_reset() throws InvalidStateException {
        a.receive(c.write(put("k", Lifetime.WHILE_UP)));
        Watcher watcher = Watcher.of(a.map);
        a.map.setPresence(c.origin, WriterState.COMPLETE);
        watcher.assertResumesAt(a.map);

        a.removeTombstones();
        b.map.setPresence(c.origin, WriterState.REACHABLE);
        b.syncFrom(a);
        watcher.assertIsResetAt(a.map);
        watcher.assertIsResetAt(restart(a.map));
        watcher.assertIsResetAt(b.map);
    }

    @Test
    void values_that_had_ended_before_the_cursor_need_no_reset() {
        a.write(put("service", Lifetime.WHILE_UP), put("long", Lifetime.until(9_000)));
        a.write(put("short", Lifetime.until(5_000)));
        a.receive(c.write(put("left", Lifetime.WHILE_UP)));
        a.map.expire(ExpiryTime.confirmed(5_000));
        a.map.setPresence(c.origin, WriterState.COMPLETE);
        Watcher watcher = Watcher.of(a.map);
        a.removeTombstones();
        a.write(put("new", Lifetime.until(9_000)));
        assertThat(a.map.entries().size()).isEqualTo(3);
        watcher.assertResumesAt(a.map);
    }

    @Test
    void unchanged_values_with_a_lifetime_need_no_reset_after_a_restart() throws InvalidStateException {
        a.write(put("long", Lifetime.until(9_000)));
        a.delete("other");
        a.removeTombstones();
        Watcher watcher = Watcher.of(a.map);
        a.put("new", "1");
        watcher.assertResumesAt(restart(a.map));
    }

    @Test
    void changed_values_with_a_lifetime_need_no_reset_after_a_restart() throws InvalidStateException {
        a.write(put("long", Lifetime.until(9_000)));
        a.delete("other");
        a.removeTombstones();
        Watcher watcher = Watcher.of(a.map);
        a.write(put("new", Lifetime.until(6_000)));

        watcher.assertResumesAt(restart(restart(a.map)));
        a.map.expire(ExpiryTime.confirmed(9_000));
        a.removeTombstones();
        watcher.assertIsResetAt(restart(a.map));
    }

    @Test
    void a_cursor_of_release_0_2_resumes_unless_it_may_lack_an_expiry() {
        a.write(put("k", Lifetime.until(5_000)));
        Watcher old = new Watcher(a.map.versionVector(), Map.of("k", "k"));
        a.put("new", "1");
        a.map.expire(ExpiryTime.confirmed(5_000));
        old.assertResumesAt(a.map);
        a.removeTombstones();
        old.assertIsResetAt(a.map);
    }

    @Test
    void release_0_2_does_not_wait_for_the_additions_to_a_cursor() {
        a.write(put("k", Lifetime.until(5_000)), put("l", Lifetime.WHILE_UP));
        Map<Origin, Long> numbers = new TreeMap<>(a.map.snapshot().cursor());
        numbers.values().removeIf(number -> number == 0);
        assertThat(numbers).isEqualTo(a.map.versionVector());
    }

    // --- nodes that are behind

    @Test
    void a_node_that_lacks_changes_of_the_cursor_sends_a_reset() {
        a.put("k", "1");
        Watcher.of(a.map).assertIsResetAt(b.map);
    }

    /// Copies the entries, but loses the connection before the end of the comparison.
    private static void copyInPart(TestNode from, TestNode to) {
        List<KeyEntry> entries = from.map.entries().list("");
        to.map.merge(KeyRange.OPEN, KeyRange.OPEN, entries, from.map.progress());
    }

    @Test
    void a_cursor_covers_the_values_of_an_incomplete_copy() {
        Logged write = a.put("k", "1");
        copyInPart(a, b);
        Watcher watcher = Watcher.of(b.map);
        watcher.assertResumesAt(b.map);
        c.put("other", "1");
        assertThat(c.map.snapshot().contains(watcher.cursor())).isFalse();
        watcher.assertIsResetAt(c.map);
        c.receive(write);
        watcher.assertResumesAt(c.map);
    }

    @Test
    void a_watcher_gets_the_deletions_of_an_incomplete_copy() {
        b.receive(a.put("k", "1"));
        Watcher watcher = Watcher.of(b.map);
        a.delete("k");
        a.removeTombstones();
        copyInPart(a, b);
        b.put("other", "1");
        watcher.assertResumesAt(b.map);
    }

    @Test
    void a_tombstone_that_is_removed_during_a_copy_needs_a_reset() throws InvalidStateException {
        a.put("z", "1");
        for (int k = 0; k < 1_000; k++) {
            a.put("k" + k, "1");
        }
        Watcher watcher = Watcher.of(a.map);
        a.delete("z");
        a.put("later", "1");
        MapSync sync = new MapSync(b.map, 1, false);
        for (SyncMessage next = sync.start(SyncMessage.ProgressMode.ALWAYS); next != null; a.removeTombstones()) {
            next = TestNode.exchange(sync, next, a.map, b.events);
        }
        assertThat(b.map.find("z")).isNull();
        watcher.assertIsResetAt(b.map);
    }

    // --- maps that differ

    @Test
    void a_watcher_gets_a_value_that_a_comparison_has_repaired() {
        b.receive(a.put("k", "1"));
        b.map.skip(a.origin, a.put("k", "2").id().number());
        Watcher watcher = Watcher.of(b.map);
        b.syncFrom(a);
        b.put("other", "1");
        watcher.assertResumesAt(b.map);
    }

    @Test
    void a_repair_that_a_restart_has_forgotten_needs_a_reset() throws InvalidStateException {
        b.receive(a.put("k", "1"));
        b.map.skip(a.origin, a.put("k", "2").id().number());
        Watcher watcher = Watcher.of(b.map);
        b.syncFrom(a);
        b.put("other", "1");
        watcher.assertIsResetAt(restart(b.map));
        Watcher.of(b.map).assertResumesAt(restart(b.map));
    }

    @Test
    void a_branch_resets_the_watchers_of_both_continuations() {
        Logged common = a.put("k", "common");
        TestNode copy = new TestNode("a");
        copy.receive(common);
        copy.log.add(common);
        Logged moved = a.put("original", "1");
        b.receive(common, moved);
        c.receive(common, copy.put("copy", "1"));
        Watcher watcher = Watcher.of(b.map);

        Branch branch = new Branch(a.origin, new Position(moved.id().number(), 7));
        assertThat(c.map.branchFound(branch)).containsExactly(new StateEvent.Reset());
        assertThat(c.map.branchFound(branch)).isEmpty();
        assertThat(b.map.moveRecords(a.origin, common.id().number(), branch.target()))
                .containsExactly(new StateEvent.Reset());
        c.receive(new Logged(new StateRecordId(branch.target(), moved.id().number()), moved.clock(), moved.record()));
        watcher.assertIsResetAt(c.map);
        Watcher.of(b.map).assertResumesAt(c.map);
    }

    @Test
    void a_cursor_of_a_map_that_lacks_a_value_needs_a_reset() {
        b.map.skip(a.origin, a.put("k", "1").id().number());
        Watcher.of(b.map).assertIsResetAt(a.map);
    }
}
