package dev.rumor.state.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.TestReplicaHost;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.StateRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OwnRecordsTest {

    private final List<StateRecord> appended = new ArrayList<>();
    private long now;

    private final TestReplicaHost host = new TestReplicaHost() {
        @Override
        public void append(StateRecord record) {
            appended.add(record);
        }

        @Override
        public long nanos() {
            return now;
        }
    };

    private void passTime() {
        now += Duration.ofSeconds(10).toNanos();
        host.wake();
    }

    @Test
    void the_record_that_finishes_the_writes_of_a_former_origin_is_repeated_after_a_rejection() {
        host.start();
        host.performed(new Effect.Ready(TestReplicaHost.SELF));
        host.replica.prepare(List.of(Draft.put("key", new byte[1])), Attributes.NONE);
        host.performed(new Effect.Ready(new Origin("self", 2)));
        passTime();
        assertThat(appended).hasSize(1);

        host.replica.rejected(appended.getFirst());
        passTime();

        assertThat(appended).hasSize(2);
    }
}
