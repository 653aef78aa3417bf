package dev.rumor.state.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.state.TestNode;
import dev.rumor.state.TestReplicaHost;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.apply.ReplicaOptions;
import dev.rumor.state.map.StateMap;
import dev.rumor.state.sync.SyncMessage;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterClockTest {

    private static final long START = 1_800_000_000_000L;
    private static final long HOUR = 3_600_000;
    private static final int PEERS = 4;

    private long elapsed;
    private long ownError;

    private final TestReplicaHost host = new TestReplicaHost() {
        @Override
        public long nanos() {
            return elapsed * 1_000_000;
        }

        @Override
        public long wallMillis() {
            return START + elapsed + ownError;
        }
    };

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lateMessagesDoNotLowerTheTimestampsOfACorrectClock(boolean isNew) {
        ClusterClock clock = linkedClock();

        elapsed = 1_500;
        receive(clock, false, isNew);
        assertThat(clock.writeMillis()).isEqualTo(START + elapsed);

        elapsed = 3_000;
        receive(clock, true, isNew);
        assertThat(clock.writeMillis()).isEqualTo(START + elapsed);
    }

    @ParameterizedTest
    @ValueSource(longs = {10, 3_000})
    void anAnswerCorrectsAFastClockEvenIfItIsLate(long roundTrip) {
        ownError = HOUR;
        ClusterClock clock = linkedClock();
        receive(clock, false, false);

        elapsed = roundTrip;
        receive(clock, true, false);

        assertThat(clock.writeMillis()).isBetween(START + elapsed - 10, START + elapsed);
    }

    @Test
    void aStepOfTheOwnClockNeedsNoFurtherAnswer() {
        ClusterClock clock = linkedClock();
        receive(clock, true, false);

        ownError = HOUR;

        assertThat(clock.writeMillis()).isEqualTo(START);
    }

    private ClusterClock linkedClock() {
        ReplicaOptions options = new ReplicaOptions(
                TestNode.LIMITS, Duration.ZERO, false, false, false, 1, true, TestReplicaHost.HISTORY, false);
        ClusterClock clock =
                new ClusterClock(new ReplicaContext(options, host, null, new StateMap()), ClusterNotes.NEW);
        for (int link = 0; link < PEERS; link++) {
            clock.linked(link, "n" + link);
        }
        return clock;
    }

    /// Each peer has a correct clock, and has sent its message at the start.
    private static void receive(ClusterClock clock, boolean isAnswer, boolean isNew) {
        for (int link = 0; link < PEERS; link++) {
            clock.received(link, new SyncMessage.Time(0, isAnswer, START, 0, 0), isNew, false);
        }
    }
}
