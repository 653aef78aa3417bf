package dev.rumor.tcp.peers;

import static dev.rumor.tcp.peers.KeyPacing.BURST;
import static dev.rumor.tcp.peers.KeyPacing.INTERVAL_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.records.RecordCodec;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeyPacingTest {

    /// A record that has only its kind.
    private static final byte[] CHANGE = {8, 1};

    private final KeyPacing pacing = new KeyPacing("n1");
    private long now;

    @BeforeEach
    void sendABurstWithoutPauses() {
        for (int k = 0; k < BURST; k++) {
            assertThat(send("n1", CHANGE, false, 1)).isZero();
        }
    }

    @Test
    void pausesDoNotAddUpAndEndWithTheLoad() {
        assertThat(send("n1", CHANGE, false, 1)).isEqualTo(INTERVAL_NANOS);
        assertThat(send("n1", CHANGE, false, 1)).isEqualTo(INTERVAL_NANOS);

        now += (BURST + 1) * INTERVAL_NANOS;
        sendABurstWithoutPauses();
    }

    @Test
    void otherMessagesNeedNoPause() {
        assertThat(send("n1", CHANGE, true, 1)).as("a client waits").isZero();
        assertThat(send("n2", CHANGE, false, 1)).as("forwarded").isZero();
        assertThat(send("n1", CHANGE, false, 2)).as("the peer is behind").isZero();
        assertThat(send("n1", Arrays.copyOf(CHANGE, 20_000), false, 1))
                .as("large")
                .isZero();
        assertThat(send("n1", RecordCodec.encode("", CHANGE), false, 1))
                .as("a broadcast")
                .isZero();
    }

    private long send(String name, byte[] record, boolean isUrgent, long upTo) {
        Run run = new Run(new Origin(name, 1), Position.START, 1, 0, new int[] {record.length}, record, 1);
        var delivery = new Message.Delivery(false, isUrgent);
        var send = new Effect.SendRuns(1, List.of(), delivery, run.origin(), Position.START, new Position(upTo, 1), 1);
        return pacing.sent(send, List.of(run), now);
    }
}
