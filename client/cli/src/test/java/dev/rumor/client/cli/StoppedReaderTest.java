package dev.rumor.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.rumor.client.FakeDaemon;
import dev.rumor.client.cli.Cli.Result;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest.AskedCase;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Sends SIGTERM to commands whose output nobody reads.
@EnabledOnOs(value = OS.LINUX, disabledReason = "other systems have other sizes of pipes and of atomic writes")
class StoppedReaderTest {

    private static final int MOST_OF_A_PIPE = 48 << 10;

    private final FakeDaemon daemon = FakeDaemon.start();

    @AfterEach
    void stop() {
        daemon.close();
    }

    @Test
    void theCursorOfTailFollowsItsLastLine() throws Exception {
        serve(Collections.nCopies(2000, "x".repeat(99)));
        Result result = stopWhileBlocked("tail", "--from", "start");
        assertThat(result.err())
                .startsWith("to continue from here, use --from ")
                .contains(FakeDaemon.id(result.out().lines().count()));
        assertThat(result.out()).endsWith("\n");
        assertThat(result.code()).isZero();
    }

    @Test
    void tailFailsIfItHasWrittenOnlyAPartOfALine() throws Exception {
        serve(List.of("short", "x".repeat(200_000)));
        Result result = stopWhileBlocked("tail", "--from", "start");
        assertThat(result.err()).contains("the last line can be incomplete", FakeDaemon.id(1));
        assertThat(result.code()).isEqualTo(1);
    }

    @Test
    void otherCommandsLeaveNoPartOfAShortLine() throws Exception {
        serve(Collections.nCopies(2000, "x".repeat(99)));
        assertThat(stopWhileBlocked("read", "--json").out()).endsWith("}\n");
    }

    /// Sends one batch, which is larger than a pipe.
    private void serve(List<String> texts) {
        ClientReply.Builder batch = FakeDaemon.emptyBatch(FakeDaemon.CURSOR);
        for (int k = 0; k < texts.size(); k++) {
            batch.getReadBuilder().addRecords(FakeDaemon.record(k + 1, "", ByteString.copyFromUtf8(texts.get(k))));
        }
        daemon.on(AskedCase.READ, (request, connection) -> connection.reply(request, batch));
    }

    private Result stopWhileBlocked(String... command) throws Exception {
        Process process = ProcessTest.rumor(daemon, command).start();
        try {
            // The pipe then has room for a part of a large write.
            String first = new String(process.getInputStream().readNBytes(20_000), UTF_8);
            while (process.getInputStream().available() < MOST_OF_A_PIPE && process.isAlive()) {
                Thread.yield();
            }
            // Unlike the method of the process, this one leaves the pipes open.
            process.toHandle().destroy();
            return new Result(
                    process.waitFor(),
                    first + new String(process.getInputStream().readAllBytes(), UTF_8),
                    new String(process.getErrorStream().readAllBytes(), UTF_8));
        } finally {
            process.destroyForcibly();
        }
    }
}
