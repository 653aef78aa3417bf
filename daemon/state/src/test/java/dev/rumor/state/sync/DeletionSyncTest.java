package dev.rumor.state.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.TestNode;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Lifetime;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeletionSyncTest {

    private final TestNode member = new TestNode("a");
    private final TestNode absent = new TestNode("b");
    private final TestNode joining = new TestNode("c");

    @BeforeEach
    void deleteAKeyThatAnAbsentNodeHasWritten() {
        absent.put("k", "stale");
        member.now += 1_000;
        member.delete("k");
        member.removeTombstones();
        assertThat(member.map.find("k")).isNull();
    }

    @Test
    void the_late_write_loses_a_reported_conflict_also_after_a_restart() {
        member.use(TestNode.restart(member.map));

        member.receiveAll(absent);

        assertThat(member.values()).isEmpty();
        assertThat(member.conflicts()).containsExactly("stale < null");
    }

    @Test
    void of_two_writes_with_the_same_timestamp_the_same_one_wins_as_against_the_tombstone() {
        TestNode lower = new TestNode("x");
        TestNode deleting = new TestNode("y");
        TestNode higher = new TestNode("z");
        lower.put("k", "lower");
        higher.put("k", "higher");
        deleting.delete("k");
        deleting.removeTombstones();

        deleting.receiveAll(lower);
        assertThat(deleting.get("k")).isNull();
        deleting.receiveAll(higher);
        assertThat(deleting.get("k")).isEqualTo("higher");
    }

    @Test
    void a_deleted_write_does_not_hide_other_conflicts_of_the_current_value() {
        TestNode concurrent = new TestNode("d");
        concurrent.put("k", "concurrent");
        joining.now += 2_000;
        joining.put("k", "current");
        member.receiveAll(joining, absent);

        joining.map.write(List.of(member.map.find("k")));
        joining.receiveAll(concurrent);

        assertThat(joining.conflicts()).containsExactly("concurrent < current");
        assertThat(member.conflicts()).containsExactly("stale < current");
    }

    @Test
    void a_copied_deletion_does_not_hide_them_either() {
        TestNode concurrent = new TestNode("d");
        concurrent.put("k", "concurrent");
        absent.syncFrom(member);
        joining.now += 2_000;
        joining.put("k", "current");
        absent.receiveAll(joining);

        joining.map.write(List.of(absent.map.find("k")));
        joining.receiveAll(concurrent);

        assertThat(joining.conflicts()).containsExactly("concurrent < current");
    }

    @Test
    void a_copied_deletion_of_a_newer_value_does_not_hide_a_conflict() {
        TestNode first = new TestNode("first");
        TestNode second = new TestNode("second");
        first.put("key", "unseen");
        second.now++;
        second.put("key", "newer");
        second.map.deleteMissing(List.of(second.map.find("key")));

        first.syncFrom(second);

        assertThat(first.get("key")).isNull();
        assertThat(first.conflicts()).singleElement().asString().contains("unseen");
    }

    @Test
    void a_write_that_the_deleting_member_has_given_up_loses_a_reported_conflict() {
        member.map.giveUp(absent.origin, absent.map.applied(absent.origin));

        absent.syncFrom(member);

        assertThat(absent.values()).isEmpty();
        assertThat(absent.conflicts()).containsExactly("stale < null");
    }

    @Test
    void the_writer_of_a_repeated_while_up_value_accepts_its_copied_deletion() {
        absent.map.lifetimes().keepValues(_ -> true);
        absent.now += 2_000;
        absent.write(Draft.repeat(absent.map.find("k")).with(Lifetime.WHILE_UP));
        joining.receiveAll(absent);
        joining.syncFrom(member);

        absent.map.write(List.of(joining.map.find("k")));

        assertThat(joining.values()).isEmpty();
        assertThat(absent.values()).isEmpty();
    }

    @Test
    void a_new_member_knows_the_earlier_deletions() {
        joining.syncFrom(member);

        joining.syncFrom(absent);

        assertThat(joining.takeChanges()).isEmpty();
    }

    @Test
    void the_absent_node_deletes_only_the_deleted_key() {
        absent.put("other", "unsent");

        TestNode.sync(new MapSync(absent.map, 1, true), member.map, absent.events);

        assertThat(absent.values()).containsExactly("other=unsent");
        assertThat(absent.conflicts()).containsExactly("stale < null");
    }

    @Test
    void a_routine_comparison_omits_the_deletions_that_both_maps_have_applied() {
        joining.receiveAll(member);

        assertThat(TestNode.sync(new MapSync(joining.map, 1, true), member.map, joining.events))
                .isOne();
    }

    @Test
    void many_deletions_arrive_in_several_answers() {
        member.write(
                IntStream.range(0, 20_000).mapToObj(k -> Draft.delete("k" + k)).toArray(Draft[]::new));
        member.removeTombstones();

        assertThat(joining.syncFrom(member)).isEqualTo(3);
        assertThat(IntStream.range(0, 20_000))
                .allMatch(k -> joining.map.deletions().find("k" + k) != null);
        assertThat(joining.map.deletions().differencesFrom(member.map.deletions()))
                .isEmpty();
    }

    @Test
    void a_map_that_was_stored_without_deletions_gets_no_request_for_them_and_raises_the_horizon() {
        member.use(TestNode.withoutDeletions(member.map));

        assertThat(joining.syncFrom(member)).isOne();
        assertThat(joining.map.deletions().horizon().deleted()).isEqualTo(member.map.removedTimestamp());
    }
}
