package dev.rumor.state.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.state.TestNode;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.map.CursorTest;
import dev.rumor.state.map.StateMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MapSyncTest {

    private final TestNode a = new TestNode("a");
    private final TestNode b = new TestNode("b");
    private final TestNode c = new TestNode("c");

    // --- messages

    @Test
    void equal_maps_need_one_answer_without_entries() {
        putAll(a, 1_000);
        b.receiveAll(a);
        MapSync sync = new MapSync(b.map, 1, false);
        SyncMessage.Answer answer = MapSync.answer(sync.start(SyncMessage.ProgressMode.IF_DIFFERENT), a.map);
        assertThat(answer).isEqualTo(new SyncMessage.Answer(1, null, List.of(), List.of()));
        assertThat(answer.encode()).hasSizeLessThan(10);
    }

    private static void putAll(TestNode node, int count) {
        for (int k = 0; k < count; k++) {
            node.put("key-" + k, "x".repeat(100));
        }
    }

    @Test
    void an_empty_map_gets_everything() {
        putAll(a, 5_000);
        a.delete("key-7");
        assertThat(b.syncFrom(a)).isBetween(5, 20);
        assertThat(TestNode.rows(b.map)).isEqualTo(TestNode.rows(a.map));
        assertThat(b.takeChanges()).hasSize(4_999);
        b.receiveAll(a);
        assertThat(b.events).isEmpty();
    }

    @Test
    void a_few_differences_need_few_messages() {
        putAll(a, 5_000);
        b.receiveAll(a);
        b.takeChanges();
        a.put("key-42", "new");
        a.put("between", "new");
        assertThat(b.syncFrom(a)).isLessThan(6);
        assertThat(b.takeChanges()).hasSize(2);
        assertThat(b.map.entries().hash()).isEqualTo(a.map.entries().hash());
    }

    @Test
    void an_interrupted_copy_continues_with_the_rest() throws InvalidStateException {
        putAll(a, 5_000);
        MapSync interrupted = new MapSync(b.map, 1, false);
        SyncMessage next = interrupted.start(SyncMessage.ProgressMode.ALWAYS);
        for (int k = 0; k < 5; k++) {
            next = TestNode.exchange(interrupted, next, a.map, new ArrayList<>());
        }
        int received = b.map.entries().size();
        assertThat(received).isGreaterThan(2_000);
        assertThat(b.map.versionVector()).isEmpty();
        b.syncFrom(a);
        assertThat(b.takeChanges()).hasSizeLessThan(5_000 - received + 20);
        assertThat(b.map.entries().hash()).isEqualTo(a.map.entries().hash());
    }

    @Test
    void a_large_value_needs_an_answer_of_its_own() {
        a.put("k", "x".repeat(900));
        a.put("l", "y".repeat(900));
        a.log.forEach(each -> assertThat(each.record().encode().length).isGreaterThan(900));
        b.syncFrom(a);
        assertThat(b.values()).isEqualTo(a.values());
    }

    // --- merging
    @Test
    void a_key_that_was_deleted_elsewhere_does_not_return() {
        b.receive(a.put("k", "1"));
        a.delete("k");
        a.removeTombstones();
        assertThat(a.map.find("k")).isNull();
        b.takeChanges();
        b.syncFrom(a);
        assertThat(b.get("k")).isNull();
        assertThat(b.takeChanges()).containsExactly("k: 1 -> null");
        a.syncFrom(b);
        assertThat(a.get("k")).isNull();
    }

    @Test
    void a_copied_deletion_reaches_the_next_map() {
        TestNode next = new TestNode("next");
        TestNode.Logged put = a.put("k", "1");
        b.receive(put);
        next.receive(put);
        a.delete("k");
        a.removeTombstones();
        b.syncFrom(a);
        next.syncFrom(b);
        assertThat(next.get("k")).isNull();
    }

    @Test
    void a_key_whose_record_another_map_has_given_up_remains_and_reaches_that_map() {
        b.map.skip(a.origin, a.put("k", "1").id().number());
        a.syncFrom(b);
        assertThat(a.get("k")).isEqualTo("1");
        b.syncFrom(a);
        assertThat(b.get("k")).isEqualTo("1");
    }

    @Test
    void a_key_that_was_deleted_here_does_not_return() {
        b.receive(a.put("k", "1"));
        a.delete("k");
        a.removeTombstones();
        a.syncFrom(b);
        assertThat(a.get("k")).isNull();
    }

    @Test
    void a_key_that_the_other_map_has_not_received_remains() {
        a.put("k", "1");
        b.put("l", "2");
        a.syncFrom(b);
        assertThat(a.values()).containsExactly("k=1", "l=2");
    }

    @Test
    void a_conflict_is_reported() {
        a.put("k", "1");
        b.put("k", "2");
        a.syncFrom(b);
        assertThat(a.get("k")).isEqualTo("2");
        assertThat(a.conflicts()).containsExactly("1 < 2");
    }

    /// C forgets a deletion before an older write of B arrives. That write then exists only at C.
    @Test
    void merging_makes_maps_equal_if_a_deletion_was_forgotten_too_early() {
        b.put("k", "1");
        a.now += 1;
        a.delete("k");
        a.receiveAll(b);
        c.receiveAll(a);
        c.forgetDeletions();
        c.receiveAll(b);
        assertThat(c.map.versionVector()).isEqualTo(a.map.versionVector());
        assertThat(c.map.entries().hash()).isNotEqualTo(a.map.entries().hash());
        c.syncFrom(a);
        a.syncFrom(c);
        assertThat(a.get("k")).isNull();
        assertThat(c.get("k")).isNull();
        assertThat(c.map.entries().hash()).isEqualTo(a.map.entries().hash());
    }

    // --- invalid data

    @Test
    void invalid_messages_are_rejected_with_the_reason() {
        assertInvalid("0104", "the data ends too early, after 2 bytes");
        assertInvalid("010800", "a message has the unknown kind 8");
        assertInvalid("010600800a", "the index of a bucket is 1280, the limit is 1279");
        assertInvalid("01010003", "the mode is 3, the limit is 2");
    }

    private static void assertInvalid(String hex, String reason) {
        assertThatThrownBy(() -> SyncMessage.decode(HexFormat.of().parseHex(hex)))
                .isInstanceOf(InvalidStateException.class)
                .hasMessage(reason);
    }

    @Test
    void random_bytes_cause_no_other_exception() {
        putAll(a, 20);
        putAll(b, 30);
        SyncMessage.Request request = new MapSync(b.map, 1, false).start(SyncMessage.ProgressMode.ALWAYS);
        List<byte[]> valid = List.of(
                request.encode(), MapSync.answer(request, a.map).encode(), new SyncMessage.NotReady(5).encode());
        Random random = new Random(1);
        for (int k = 0; k < 50_000; k++) {
            byte[] original = valid.get(random.nextInt(valid.size()));
            byte[] bytes =
                    Arrays.copyOf(original, random.nextInt(4) == 0 ? random.nextInt(original.length) : original.length);
            for (int changes = random.nextInt(4); changes > 0 && bytes.length > 0; changes--) {
                bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            }
            try {
                switch (SyncMessage.decode(bytes)) {
                    case SyncMessage.DeletionsRequest changed -> DeletionSync.answer(changed, a.map.deletions());
                    case SyncMessage.DeletionsAnswer changed ->
                        new MapSync(new StateMap(), 1, false).received(changed, new ArrayList<>());
                    case SyncMessage.Request changed -> MapSync.answer(changed, a.map);
                    case SyncMessage.Answer changed ->
                        new MapSync(new StateMap(), 1, false).received(changed, new ArrayList<>());
                    case SyncMessage.NotReady _,
                            SyncMessage.Time _,
                            SyncMessage.SaveRequest _,
                            SyncMessage.Saved _ -> {}
                }
            } catch (InvalidStateException e) {
                assertThat(e).hasMessageNotContaining("null");
            }
        }
    }

    @Test
    void a_map_that_has_given_up_a_record_does_not_delete_its_value() throws InvalidStateException {
        TestNode holder = new TestNode("holder");
        TestNode other = new TestNode("other");
        other.map.giveUp(holder.origin, holder.put("kept", "1").id().number());
        other.now += 1;
        other.delete("unrelated");
        other.removeTombstones();
        TestNode newcomer = new TestNode("newcomer");
        TestNode.sync(newcomer.map, CursorTest.restart(other.map), newcomer.events);

        holder.syncFrom(newcomer);
        newcomer.syncFrom(holder);

        assertThat(holder.values()).containsExactly("kept=1").isEqualTo(newcomer.values());
        assertThat(newcomer.map.hasLostRecords()).isFalse();
    }

    @Test
    void a_deleted_value_between_two_lost_records_does_not_return() {
        TestNode writer = new TestNode("writer");
        TestNode other = new TestNode("other");
        other.map.giveUp(writer.origin, writer.put("first", "1").id().number());
        other.receive(writer.put("deleted", "2"));
        other.map.giveUp(writer.origin, writer.put("last", "3").id().number());
        other.now += 1;
        other.delete("deleted");
        other.removeTombstones();

        other.syncFrom(writer);

        assertThat(other.values()).containsExactly("first=1", "last=3");
    }

    @Test
    void an_older_map_does_not_undo_a_copied_deletion() {
        TestNode writer = new TestNode("writer");
        TestNode oldest = new TestNode("oldest");
        TestNode older = new TestNode("older");
        oldest.receive(writer.put("key", "1"));
        writer.put("key", "2");
        older.receiveAll(writer);
        writer.delete("key");
        writer.removeTombstones();

        oldest.syncFrom(writer);
        oldest.syncFrom(older);

        assertThat(oldest.values()).isEmpty();
    }
}
