package dev.rumor.wire.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.network.MessageSize;
import dev.rumor.wire.SampleMessages;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;

/// This class is in the module `daemon`, so that the build of the node does not wait for the tests of the simulator.
class MessageSizeTest {

    @Test
    void theSimulatorEstimatesTheEncodedSizeOfEachMessage() {
        for (Message message : SampleMessages.ALL) {
            assertThat(MessageSize.of(message))
                    .as(message.toString())
                    .isCloseTo(PeerCodec.encode(message).length, Percentage.withPercentage(35));
        }
    }
}
