package dev.rumor.state.sync;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.TestNode;
import dev.rumor.state.deletions.Deletions;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.map.WriterState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Only one of two members reports an entry, and its record may never arrive.
class UnconfirmedEntriesTest {

    private final TestNode writer = new TestNode("writer");
    private final StateMap own = new StateMap();

    private MapAgreement compareWithEmptyMap(String reporter) {
        ReportedMap reported = new ReportedMap(reporter, own);
        reported.merge("a", "z", List.of(writer.map.find("key")), writer.map.progress());
        reported.advance(writer.map.progress());
        return new MapAgreement(own, reported, new ReportedMap("other", own), Set.of(), _ -> 0, _ -> false);
    }

    @Test
    void a_conflict_with_a_deletion_is_reported_once_when_the_deletion_is_confirmed() {
        writer.write(Draft.put("key", new byte[1]));
        KeyEntry value = writer.map.find("key");
        TestNode deleting = new TestNode("deleting");
        deleting.delete("key");
        deleting.delete("key");
        ReportedMap reported = new ReportedMap("deleting", writer.map);
        reported.merge("a", "z", List.of(), deleting.map.progress());
        reported.mergeDeletions(
                Deletions.NONE.withTombstones(List.of(deleting.map.find("key"))).buckets(),
                List.of(),
                deleting.map.progress());
        reported.advance(deleting.map.progress());
        ConcurrentDeletions concurrent = new ConcurrentDeletions(writer.map);
        List<StateEvent> events = new ArrayList<>();

        concurrent.received(reported);
        concurrent.addConflicts(events);
        assertThat(events).isEmpty();

        concurrent.received(new ReportedMap("informed", writer.map));
        writer.map.deleteMissing(List.of(value));
        concurrent.addConflicts(events);
        concurrent.addConflicts(events);
        assertThat(events).map(each -> ((StateEvent.Conflict) each).lost()).containsExactly(value);
    }

    @Test
    void the_record_of_an_ended_value_is_not_awaited_if_no_map_has_a_value() {
        TestNode.Logged deletion = writer.delete("key");
        own.apply(deletion.id(), deletion.clock(), deletion.record());
        writer.write(Draft.put("key", new byte[1]).with(Lifetime.WHILE_UP));
        assertThat(compareWithEmptyMap("member").hasAwaitedRecords(_ -> 0)).isFalse();

        writer.map.setPresence(writer.origin, WriterState.REMOVED);

        assertThat(compareWithEmptyMap("member").hasAwaitedRecords(_ -> 0)).isTrue();
    }
}
