package dev.rumor.client.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.state.InstanceList;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyWrites;
import dev.rumor.client.cli.watch.CommandGate.Failure;
import dev.rumor.client.cli.watch.CommandGate.Report;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CommandGateTest {

    private static final Optional<Failure> FAILURE = Optional.of(new Failure("exit code 1", "invalid port"));

    private final BlockingQueue<Report> sent = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> nodeReads = new CompletableFuture<>();

    private static KeyState state(int number) {
        return state(number, "c" + number);
    }

    private static KeyState state(int number, String cursor) {
        return new KeyState("s" + number, new TreeMap<>(), true, "", cursor, 0, KeyWrites.NONE, InstanceList.NONE);
    }

    private void send(Report report) {
        sent.add(report);
        nodeReads.join();
    }

    private Report next() throws InterruptedException {
        return sent.poll(1, TimeUnit.MINUTES);
    }

    @Test
    void anEarlierSuccessDoesNotFollowAFailure() throws InterruptedException {
        try (CommandGate gate = new CommandGate(this::send)) {
            gate.finished(state(0), Optional.empty());
            next();
            gate.finished(state(1), Optional.empty());
            gate.finished(state(2), FAILURE);
            nodeReads.complete(null);
            assertThat(next()).isEqualTo(new Report("c2", FAILURE));
            gate.received(state(2, "reconnected"));
            assertThat(next()).isEqualTo(new Report("reconnected", FAILURE));
        }
    }

    @Test
    void aNodeThatDoesNotReadGetsTheNewestFailureAndThenTheNewestSuccess() throws InterruptedException {
        try (CommandGate gate = new CommandGate(this::send)) {
            gate.finished(state(0), Optional.empty());
            assertThat(next().cursor()).isEqualTo("c0");
            for (int k = 1; k < 1_000; k++) {
                gate.finished(state(k), k % 100 == 0 ? FAILURE : Optional.empty());
                gate.received(state(k, "repeated" + k));
            }
            nodeReads.complete(null);

            assertThat(next()).isEqualTo(new Report("repeated900", FAILURE));
            assertThat(next()).isEqualTo(new Report("repeated999", Optional.empty()));
            gate.finished(state(1_000), FAILURE);
        }
        assertThat(next()).isEqualTo(new Report("c1000", FAILURE));
    }
}
