package dev.rumor.trial.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Short runs. They check the records and the results, but not the targets, which depend on the machine.
@Tag("trials")
class ConsumerTrialsIT {

    private static String run(Callable<Integer> trial, String arguments, String... more) throws Exception {
        StringWriter output = new StringWriter();
        new CommandLine(trial)
                .setOut(new PrintWriter(output))
                .parseArgs(Stream.concat(Stream.of(arguments.split(" ")), Stream.of(more))
                        .toArray(String[]::new));
        trial.call();
        return output.toString();
    }

    @Test
    void aReaderAndAConsumerGetAllRecordsInOrder() throws Exception {
        assertThat(run(
                        new ConsumerRateTrial(),
                        "--records 1200 --rounds 2 --warm-up 0",
                        "--rumor=" + Checkout.ROOT.resolve("rumor")))
                .containsPattern("backlog, consumer / reader: \\d")
                .containsPattern("live, consumer / reader: \\d");
    }

    @Test
    void eachClientGetsAllRecordsInOrder() throws Exception {
        Stream.of("python3", "node").forEach(ExternalTool::required);
        assertThat(run(new ClientRateTrial(), "--records 1200 --rounds 2 --warm-up 0"))
                .containsPattern("Python, Rumor: \\d")
                .containsPattern("Node.js, Rumor: \\d")
                .containsPattern("Java, Rumor: \\d");
    }

    @Test
    void aMissingRecordFailsTheRound() {
        NumberedRecords records = new NumberedRecords(3, 64);
        assertThatThrownBy(() -> records.check(1, records.payload(2))).hasMessageContaining("expected record 1");
    }

    @Test
    void eachMemberHandlesEachBroadcast() throws Exception {
        assertThat(run(new HandledWaitTrial(), "--members 3 --rounds 2 --warm-up 0 --millis 1"))
                .containsPattern("handled / all: median \\d");
    }

    @Test
    void idleConsumersWriteNoRecord() throws Exception {
        assertThat(run(new IdleConsumersTrial(), "--members 3 --rounds 1 --seconds 1 --settle 0"))
                .contains("records written while idle: 0");
    }
}
