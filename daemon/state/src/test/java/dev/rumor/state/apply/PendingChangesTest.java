package dev.rumor.state.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.state.TestReplicaHost;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingChangesTest {

    @Test
    void aReportThatIsOnItsWayDuringAMoveIsRepeatedForTheBranch() {
        Origin origin = new Origin("writer", 1);
        Origin branch = new Origin("writer", 2);
        List<Long> reads = new ArrayList<>();
        List<Event> posted = new ArrayList<>();
        TestReplicaHost host = new TestReplicaHost() {
            @Override
            public void read(long read, Origin log, long after, long upTo) {
                reads.add(read);
            }

            @Override
            public void post(Event event) {
                posted.add(event);
            }
        };
        host.start();
        host.performed(new Effect.Ready(TestReplicaHost.SELF));
        host.performed(new Effect.Deliver(origin, 0, 20));
        host.occurred(new Event.Stored(origin, Position.START, new Position(20, 1)));
        host.recordsRead(reads.getLast(), 20, List.of());
        assertThat(posted).contains(new Event.ChangesApplied(origin, 20));

        host.performed(new Effect.MoveRecords(origin, new Position(10, 1), branch));

        assertThat(posted).contains(new Event.ChangesApplied(branch, 20));
    }
}
