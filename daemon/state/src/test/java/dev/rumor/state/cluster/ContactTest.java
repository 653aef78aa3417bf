package dev.rumor.state.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.state.TestReplicaHost;
import dev.rumor.state.apply.StoredKeys;
import dev.rumor.state.cluster.ClusterNotes.Synchronised;
import dev.rumor.state.store.MemoryRowStore;
import dev.rumor.state.store.RowStore;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ContactTest {

    /// The directory has waited for its seeds in vain, and was then started without seeds.
    @Test
    void the_first_node_of_a_cluster_saves_that_it_is_synchronised_before_it_knows_a_member() {
        TestReplicaHost host = new TestReplicaHost();
        host.start();
        host.performed(new Effect.Ready(TestReplicaHost.SELF));
        host.performed(new Effect.Accept(1, "second"));
        assertThat(ClusterNotes.decodeOrNew(StoredKeys.notes(host.store).cluster())
                        .synchronised())
                .isEqualTo(Synchronised.YES);
    }

    /// The log can store a member before the first commit. After a crash, only the note marks the founder.
    @Test
    void the_store_says_whether_a_node_is_a_founder_before_the_node_starts() {
        RowStore store = new MemoryRowStore();
        StoredKeys.create(store, ClusterNotes.NEW.encode(), 0);
        store.commit();
        assertThat(noteAfterLoad(store, false)).isEqualTo(Synchronised.YES);
        assertThat(noteAfterLoad(store, true)).isEqualTo(Synchronised.NO);
    }

    private static Synchronised noteAfterLoad(RowStore store, boolean mustJoin) {
        ClusterNotes.load(
                new StoredKeys(store, true, TestReplicaHost.HISTORY, text -> {}),
                _ -> 1,
                Event.Started.empty(1),
                mustJoin);
        store.rollback();
        return ClusterNotes.decodeOrNew(StoredKeys.notes(store).cluster()).synchronised();
    }

    /// The node could otherwise become active, crash before its first commit, and then count as synchronised.
    @Test
    void the_store_says_whether_a_directory_of_release_0_2_is_synchronised_before_the_node_starts() {
        RowStore store = new MemoryRowStore();
        StoredKeys.create(store, ClusterNotes.NONE.encode(), 0);
        store.commit();
        ClusterNotes.load(
                new StoredKeys(store, true, TestReplicaHost.HISTORY, text -> {}), _ -> 1, Event.Started.empty(1), true);
        store.rollback();
        assertThat(ClusterNotes.decodeOrNew(StoredKeys.notes(store).cluster())).isEqualTo(ClusterNotes.NEW);
    }

    @Test
    void the_origin_of_an_older_directory_is_durable_before_the_node_can_replace_it() {
        RowStore store = new MemoryRowStore();
        StoredKeys.create(store, ClusterNotes.NONE.encode(), 0);
        store.commit();
        Event.Started started = new Event.Started(
                Optional.of(TestReplicaHost.SELF), 0, List.of(), 0, List.of(), 1, ClusterVersion.V0_7);
        ClusterNotes.load(new StoredKeys(store, true, TestReplicaHost.HISTORY, text -> {}), _ -> 1, started, true);
        store.rollback();
        assertThat(ClusterNotes.decodeOrNew(StoredKeys.notes(store).cluster()).origins())
                .containsExactly(TestReplicaHost.SELF);
    }
}
