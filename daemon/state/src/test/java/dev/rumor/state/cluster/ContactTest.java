package dev.rumor.state.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.state.IdleHost;
import dev.rumor.state.Replica;
import dev.rumor.state.TestNode;
import dev.rumor.state.cluster.ClusterNotes.Synchronised;
import dev.rumor.state.map.StateMap;
import java.time.Duration;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ContactTest {

    private ClusterNotes notes = new ClusterNotes(Synchronised.NO, 0, 0, 0, new TreeMap<>(), new TreeSet<>());

    private final class Host extends IdleHost {

        @Override
        public ClusterNotes savedNotes() {
            return notes;
        }

        @Override
        public void saveNotes(ClusterNotes changed, Runnable done) {
            notes = changed;
            done.run();
        }
    }

    /// The directory has waited for its seeds in vain, and was then started without seeds.
    @Test
    void the_first_node_of_a_cluster_saves_that_it_is_synchronised_before_it_knows_a_member() {
        Replica replica = new Replica(new Host(), new StateMap(), TestNode.LIMITS, Duration.ofSeconds(30));
        replica.effectPerformed(new Effect.Ready(IdleHost.SELF));
        replica.effectPerformed(new Effect.Accept(1, "second"));
        assertThat(notes.synchronised()).isEqualTo(Synchronised.YES);
    }
}
