package dev.rumor.state.map;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.state.TestNode;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.OriginProgress;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// A map gets or lacks a value although its record counts as applied.
class RepairsTest {

    private final TestNode a = new TestNode("a");
    private final TestNode b = new TestNode("b");
    private final TestNode c = new TestNode("c");

    RepairsTest() {}

    private static Branch branchAt(TestNode.Logged first) {
        return new Branch(first.id().origin(), new Position(first.id().number(), 7));
    }

    private void readAfterACopy(TestNode.Logged write) {
        b.map.skip(write.id().origin(), write.id().number());
        b.map.repair(write.id(), write.clock(), b.map.missingPart(write.id(), write.record()));
    }

    @Test
    void a_late_record_needs_a_notice_only_in_a_divided_log() {
        readAfterACopy(a.put("before", "1"));
        assertThat(b.map.takeMissedValue()).isFalse();

        TestNode.Logged late = a.put("after", "1");
        b.map.branchFound(branchAt(late));
        readAfterACopy(late);

        assertThat(b.map.takeMissedValue()).isTrue();
    }

    @Test
    void a_notice_resets_a_watcher_that_has_left_before_the_repair() {
        b.map.skip(a.origin, a.put("missed", "1").id().number());
        Map<Origin, Long> cursor = b.map.snapshot().cursor();
        b.syncFrom(a);
        a.put("later", "1");

        a.receive(b.write(Draft.put(StateMap.REPAIR_NOTICE, new byte[0])));

        assertThat(a.map.snapshot().canResume(cursor)).isFalse();
    }

    @Test
    void a_watcher_that_may_have_crossed_a_fork_is_reset_although_the_maps_have_the_same_values() {
        TestNode.Logged moved = a.put("key", "1");
        b.receive(moved);
        c.receive(moved);
        Map<Origin, Long> cursor = b.map.snapshot().cursor();
        Branch branch = branchAt(moved);

        c.map.branchFound(branch);
        assertThat(c.map.snapshot().canResume(cursor)).isTrue();
        c.map.skip(branch.target(), moved.id().number());

        assertThat(c.map.snapshot().canResume(cursor)).isFalse();
    }

    @Test
    void an_old_record_does_not_undo_a_copied_deletion() {
        b.receive(a.put("key", "first"));
        TestNode.Logged second = a.put("key", "second");
        a.delete("key");
        a.removeTombstones();

        b.syncFrom(a);

        assertThat(b.map.find("key").isTombstone()).isTrue();
        assertThat(b.map.missingPart(second.id(), second.record()).changes()).isEmpty();
    }

    @Test
    void the_copied_number_of_another_continuation_does_not_hide_a_newer_write() {
        TestNode.Logged common = a.put("common", "1");
        TestNode.Logged write = a.put("key", "1");
        long number = write.id().number() + 100;
        Map<Origin, OriginProgress> ofClone =
                Map.of(a.origin, new OriginProgress(number, common.record().timestamp(), 0));

        b.map.advance(new MapProgress(
                new TreeMap<>(ofClone), write.record().timestamp() + 1, ForgottenOrigins.NONE, LostRecords.NONE));

        assertThat(b.map.missingPart(common.id(), common.record()).changes()).isEmpty();
        assertThat(b.map.missingPart(write.id(), write.record()).changes()).hasSize(1);
    }

    @Test
    void the_former_id_of_a_moved_write_does_not_hide_its_conflict_with_the_other_continuation() {
        TestNode.Logged lost = new TestNode("a").put("key", "first");
        a.put("earlier", "1");
        TestNode.Logged moved = a.put("key", "second");
        Branch branch = branchAt(moved);
        b.receiveAll(a);
        b.map.branchFound(branch);
        b.map.moveRecords(a.origin, 0, branch.target());
        b.syncFrom(a);

        assertThat(b.map.findHiddenConflicts(lost.id(), lost.clock(), lost.record()))
                .hasSize(1);
        assertThat(b.map.findHiddenConflicts(moved.id(), moved.clock(), moved.record()))
                .isEmpty();
    }
}
