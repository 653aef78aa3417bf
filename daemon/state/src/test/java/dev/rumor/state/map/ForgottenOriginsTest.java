package dev.rumor.state.map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.state.TestNode;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateRecord;
import dev.rumor.state.map.CursorTest.Watcher;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The node `a` has forgotten two writers. The node `stale` has missed a deletion by the second one.
class ForgottenOriginsTest {

    private final TestNode a = new TestNode("a");
    private final TestNode stale = new TestNode("stale");
    private final TestNode writer = new TestNode("writer");
    private final TestNode deleter = new TestNode("deleter");

    @BeforeEach
    void forgetWriters() {
        writer.put("live", "1");
        writer.put("deleted", "1");
        stale.receiveAll(writer);
        deleter.now += 1_000;
        deleter.delete("deleted");
        a.receiveAll(writer, deleter);
        a.append(new StateRecord(a.map.latestTimestamp() + 1, List.of()));
        a.removeTombstones();
        a.map.forget(List.of(writer.origin, deleter.origin));
        assertThat(a.map.find("deleted")).isNull();
        assertThat(a.map.versionVector()).containsOnlyKeys(a.origin);
    }

    @Test
    void comparisons_keep_the_live_value_and_the_deletion() {
        a.syncFrom(stale);
        stale.syncFrom(a);
        assertThat(a.values()).containsExactly("live=1");
        assertThat(stale.values()).containsExactly("live=1");
    }

    @Test
    void old_records_change_nothing_after_a_restart_and_a_copy() throws InvalidStateException {
        TestNode joined = new TestNode("joined");
        TestNode.sync(joined.map, CursorTest.restart(a.map), joined.events);
        assertThat(joined.map.snapshot().cursor()).isEqualTo(a.map.snapshot().cursor());
        joined.receiveAll(writer);
        assertThat(joined.values()).containsExactly("live=1");
    }

    @Test
    void an_unknown_node_keeps_its_old_values() {
        TestNode unknown = new TestNode("unknown");
        unknown.now = 1;
        unknown.put("old", "1");
        unknown.syncFrom(a);
        a.receiveAll(unknown);
        assertThat(a.values()).containsExactly("live=1", "old=1").isEqualTo(unknown.values());
    }

    @Test
    void a_forgotten_writer_can_write_again() {
        writer.now += 2_000;
        writer.put("new", "1");
        writer.syncFrom(a);
        a.receiveAll(writer);
        assertThat(a.values()).containsExactly("live=1", "new=1").isEqualTo(writer.values());
    }

    @Test
    void a_comparison_delivers_an_old_unsent_change_of_an_existing_key() {
        writer.put("live", "2");
        a.receiveAll(writer);
        writer.syncFrom(a);
        a.syncFrom(writer);
        assertThat(a.values()).containsExactly("live=2");
    }

    @Test
    void only_a_watcher_that_can_lack_a_forgotten_deletion_is_reset() {
        Watcher current = Watcher.of(a.map);
        a.receiveAll(writer);
        a.put("other", "1");
        Watcher.of(stale.map).assertIsResetAt(a.map);
        current.assertResumesAt(a.map);
        assertThat(a.map.snapshot().changesSince(current.cursor(), ""))
                .extracting(KeyEntry::key)
                .containsExactly("other");
    }

    @Test
    void an_oversized_filter_is_refused() {
        byte[] encoded = new Encoder().number(1).bytes(new byte[131_073]).toBytes();
        assertThatThrownBy(() -> ForgottenOrigins.decode(new Decoder(encoded)))
                .hasMessageContaining("the limit is 131072");
    }
}
