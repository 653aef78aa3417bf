package dev.rumor.trial.broadcasts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.rumor.deploy.Checkout;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Checks that the trial runs and notices a loss. The figures depend on the machine.
@Tag("trials")
class BroadcastTrialIT {

    private final Deliveries deliveries = new Deliveries(64, Duration.ZERO);

    @Test
    void bothSubscribersGetTheRecordsOfAProgramAndOfACommand() throws Exception {
        StringWriter output = new StringWriter();
        BroadcastTrial trial = new BroadcastTrial();
        new CommandLine(trial)
                .setOut(new PrintWriter(output))
                .parseArgs(
                        "--rows=SUBSCRIBER,SHORT_READ",
                        "--rounds=1",
                        "--warm-up=0",
                        "--millis=1",
                        "--rumor=" + Checkout.ROOT.resolve("rumor"));
        assertThat(trial.call()).isZero();
        assertThat(output.toString()).containsPattern("µs \\| \\d").containsPattern("one record, ms \\| \\d");
    }

    @Test
    void aRecordThatOneSubscriberLacksFailsTheTrial() {
        deliveries.subscribers.getFirst().accept(deliveries.nextPayload());
        assertThatIllegalStateException()
                .isThrownBy(() -> deliveries.awaitLag(0))
                .withMessage("a subscriber lacks 1 of 1 records");
    }

    @Test
    void aRepeatedRecordDoesNotReplaceALostOne() {
        byte[] first = deliveries.nextPayload();
        deliveries.nextPayload();
        for (Deliveries.Subscriber each : deliveries.subscribers) {
            each.accept(first);
            each.accept(first);
        }
        assertThatIllegalStateException()
                .isThrownBy(() -> deliveries.awaitLag(0))
                .withMessageContaining("record 0 is unknown, repeated or damaged");
    }
}
