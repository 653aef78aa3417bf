package dev.rumor.state.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.TestNode;
import dev.rumor.state.TestNode.Logged;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.map.CursorTest;
import dev.rumor.state.map.CursorTest.Watcher;
import dev.rumor.state.map.RetiredList;
import dev.rumor.state.map.RetiredOrigins;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.WriterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Short-lived members write a key each, and leave.
class RetirementTest {

    private final TestNode a = new TestNode("a");
    private final TestNode b = new TestNode("b");
    private final List<TestNode> writers = new ArrayList<>();
    private final Set<Origin> expired = new TreeSet<>();
    private boolean isCommitted = true;

    private void addWriters(int count, TestNode... receivers) {
        for (int k = 0; k < count; k++) {
            TestNode writer = new TestNode("w" + writers.size());
            writer.now += writers.size();
            writers.add(writer);
            Logged write = writer.put(writer.origin.name(), "1");
            for (TestNode each : receivers) {
                each.receive(write);
                each.map.setPresence(writer.origin, WriterState.COMPLETE);
            }
        }
    }

    /// One step of a node that reaches no older member.
    private void step(TestNode node) {
        Member member = new Member(node.origin, 1, true, 0, false, List.of("host:1"), "1");
        long last = node.map.applied(node.origin);
        Status status = new Status(
                node.origin,
                true,
                List.of(new Status.MemberStatus(member, Status.Reachability.SELF)),
                List.of(new Status.LogStatus(
                        node.origin, Position.START, new Position(last, 1), isCommitted ? last : 0)),
                0,
                0,
                ClusterVersion.LOWEST,
                List.of());
        Retirement.nextWrites(node.map, status, expired).forEach(node::write);
    }

    private void retire(TestNode node) {
        for (int before = -1; before < node.log.size(); step(node)) {
            before = node.log.size();
        }
    }

    private static int cursorParts(TestNode node) {
        return node.map.snapshot().cursor().size();
    }

    @Test
    void a_cursor_is_as_short_after_5000_writers_as_after_5() throws InvalidStateException {
        addWriters(5, a);
        retire(a);
        int few = cursorParts(a);
        Watcher early = Watcher.of(a.map);

        addWriters(4_995, a);
        retire(a);
        assertThat(cursorParts(a)).isLessThanOrEqualTo(few);
        assertThat(a.values()).hasSize(5_000);
        early.assertResumesAt(a.map);

        Map<Origin, Long> cursor = a.map.snapshot().cursor();
        a.delete("w7");
        b.syncFrom(a);
        for (StateMap map : List.of(a.map, b.map, CursorTest.restart(a.map))) {
            assertThat(map.snapshot().cursor()).hasSizeLessThanOrEqualTo(few);
            assertThat(map.snapshot().canResume(cursor)).isTrue();
            assertThat(map.snapshot().changesSince(cursor, ""))
                    .extracting(KeyEntry::key)
                    .containsExactly("w7");
        }
    }

    @Test
    void old_lists_are_deleted_although_one_of_their_origins_remains() {
        addWriters(1_100, a);
        retire(a);
        Map<Origin, Long> cursor = a.map.snapshot().cursor();
        writers.subList(1, 1_030).forEach(writer -> expired.add(writer.origin));
        addWriters(8, a);
        retire(a);
        assertThat(a.map.listSystem("retired/")).hasSizeLessThan(Retirement.LISTS_PER_DELETION);
        assertThat(a.map.snapshot().contains(cursor)).isTrue();
    }

    @Test
    void a_current_list_that_another_member_has_deleted_is_written_again() throws InvalidStateException {
        addWriters(16, a);
        retire(a);
        a.delete(RetiredList.key(a.map.retiredOrigins().lastId()));
        retire(a);
        assertThat(CursorTest.restart(a.map).retiredOrigins().ends()).hasSize(16);
    }

    @Test
    void a_watcher_gets_a_late_record_of_a_listed_origin() {
        addWriters(16, a);
        retire(a);
        Watcher watcher = Watcher.of(a.map);
        a.receive(writers.getFirst().put("late", "1"));
        watcher.assertResumesAt(a.map);
        assertThat(a.map.snapshot().changesSince(a.map.snapshot().cursor(), "")).isEmpty();
    }

    @Test
    void a_node_contains_a_cursor_only_with_its_lists_and_their_records() {
        addWriters(16, a);
        retire(a);
        Watcher watcher = Watcher.of(a.map);
        watcher.assertIsResetAt(b.map);
        b.receiveAll(a);
        assertThat(b.map.snapshot().contains(watcher.cursor())).isFalse();
        Watcher.of(b.map).assertResumesAt(a.map);
        writers.forEach(b::receiveAll);
        watcher.assertResumesAt(b.map);
    }

    @Test
    void cursors_remain_valid_if_two_members_write_different_lists() {
        addWriters(4, a);
        addWriters(16, a, b);
        retire(a);
        retire(b);
        List<Watcher> watchers = List.of(Watcher.of(a.map), Watcher.of(b.map));
        a.syncFrom(b);
        b.syncFrom(a);
        addWriters(20, a, b);
        retire(a);
        b.receiveAll(a);
        for (Watcher watcher : watchers) {
            watcher.assertResumesAt(a.map);
            watcher.assertResumesAt(b.map);
        }
        assertThat(cursorParts(b)).isLessThan(Retirement.ORIGINS_PER_LIST);
    }

    @Test
    void cursors_use_a_list_only_after_all_members_have_stored_it() {
        isCommitted = false;
        addWriters(16, a);
        retire(a);
        assertThat(a.map.snapshot().cursor()).hasSizeGreaterThan(16);
        isCommitted = true;
        retire(a);
        assertThat(a.map.snapshot().cursor()).hasSize(3);
    }

    @Test
    void any_position_is_the_same_after_shortening_and_expanding() {
        addWriters(40, a);
        retire(a);
        writers.subList(0, 16).forEach(writer -> a.receive(writer.put("again", "1")));
        retire(a);
        RetiredOrigins retired = a.map.retiredOrigins();
        Random random = new Random(1);
        for (int k = 0; k < 1_000; k++) {
            Map<Origin, Long> numbers = new TreeMap<>();
            for (TestNode writer : writers.subList(0, random.nextInt(41))) {
                long last = a.map.applied(writer.origin);
                if (random.nextInt(10) > 0) {
                    numbers.put(writer.origin, random.nextInt(5) > 0 ? last : last + random.nextInt(3) - 1);
                }
            }
            Map<Origin, Long> cursor = retired.shorten(numbers);
            Map<Origin, Long> expanded = retired.expand(cursor).orElseThrow();
            expanded.values().removeIf(number -> number == 0);
            assertThat(expanded).isEqualTo(numbers);
            assertThat(cursor).hasSizeLessThanOrEqualTo(numbers.size());
        }
    }

    @Test
    void a_list_with_other_content_is_not_used() {
        addWriters(8, a);
        retire(a);
        Map<Origin, Long> cursor = a.map.snapshot().cursor();
        Draft other = RetiredList.of(RetiredList.NONE, List.of()).toDraft();
        a.write(Draft.put(RetiredList.key(a.map.retiredOrigins().lastId()), other.value()));
        b.syncFrom(a);
        assertThat(b.map.retiredOrigins().expand(cursor)).isEmpty();
    }
}
