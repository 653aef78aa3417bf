package dev.rumor.client.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.client.v2.HandlingReply;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandlingPrinterTest {

    private static String print(boolean hasEnded, int furtherProcesses) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Output out = new Output(bytes);
        HandlingPrinter.print(
                List.of(Wrapping.wrap(
                        ConsumerResult.class,
                        HandlingReply.Result.newBuilder()
                                .setHost("n1")
                                .setName("purge")
                                .setState(hasEnded ? "removed" : "handled")
                                .setDescription(hasEnded ? "removed: its processes have ended" : "")
                                .setEnded(hasEnded)
                                .setFurtherProcesses(furtherProcesses)
                                .build())),
                out);
        out.flush();
        return bytes.toString(UTF_8);
    }

    @Test
    void theNumberOfProcessesHasNoLimit() {
        assertThat(print(false, 49_999)).isEqualTo("handled on 1 of 1 hosts (50,000 processes)\n");
    }

    @Test
    void aWaitSaysSoIfAllProcessesHaveEndedWithoutAResult() {
        assertThat(print(false, 0)).isEqualTo("handled on 1 of 1 hosts\n");
        assertThat(print(true, 0))
                .isEqualTo("handled on 0 of 1 hosts\n  n1  purge  removed: its processes have ended\n");
    }
}
