package dev.rumor.client.cli.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.cli.Cli;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.client.text.HiddenValues;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest;
import dev.rumor.proto.client.v2.RolloutInfo;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutPrinterTest {

    /// One stage with 1,000 hosts, of which the first ones have this state.
    private static RolloutInfo status(String state, int count, String hostState) {
        RolloutInfo.Builder info = RolloutInfo.newBuilder().setId("r1").setState(state);
        info.getPlanBuilder().addStages("all").addChangesBuilder().setKey("k");
        for (int k = 0; k < 1000; k++) {
            info.addHostsBuilder()
                    .setName("n" + k)
                    .setRole("member")
                    .setState(k < count ? hostState : "soaking")
                    .setReason("a\n\033b");
        }
        return info.build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"healthy", "failed", "silent"})
    void aThousandHostsNeedFewLines(String state) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RolloutPrinter progress =
                new RolloutPrinter(Stdio.of(InputStream.nullInputStream(), out, out), false, HiddenValues.NONE);

        for (int count = 0; count <= 1000; count += 20) {
            progress.show(Wrapping.wrap(RolloutReport.class, status("running", count, state)));
        }

        assertThat(out.toString(UTF_8)).contains("n9 and 990 more").doesNotContain("\033");
        assertThat(out.toString(UTF_8).lines()).hasSizeLessThan(25).endsWith("  1,000 of 1,000 " + state);
    }

    @ParameterizedTest
    @CsvSource({"true, stopped job", "false, absent"})
    void onlyItsFieldMakesAHostOneWithAStoppedJob(boolean hasStoppedJob, String text) {
        RolloutInfo.Builder info = RolloutInfo.newBuilder().setId("r1").setState("failed");
        info.addHostsBuilder()
                .setName("n1")
                .setState("waiting")
                .setRole("absent")
                .setHasStoppedJob(hasStoppedJob)
                .setReason("one of its jobs has stopped");

        assertThat(RolloutText.unawaitedHosts(Wrapping.wrap(RolloutReport.class, info.build())))
                .containsExactly("not awaited (" + text + "): n1");
    }

    @Test
    void aClosedPipeDoesNotTurnAFailureIntoSuccess() throws IOException {
        Pipe pipe = Pipe.open();
        pipe.source().close();
        ClientReply.Builder reply = ClientReply.newBuilder();
        reply.getRolloutBuilder().setStatus(status("failed", 1, "failed"));
        try (FakeDaemon daemon = FakeDaemon.start();
                OutputStream out = Channels.newOutputStream(pipe.sink())) {
            daemon.on(ClientRequest.AskedCase.ROLLOUT, (request, client) -> client.reply(request, reply));
            ByteArrayOutputStream err = new ByteArrayOutputStream();

            int code = Cli.command(Stdio.of(InputStream.nullInputStream(), out, err))
                    .execute("rollout", "start", "k", "v", "--node=" + daemon.address());

            assertThat(code).isOne();
            assertThat(err.toString(UTF_8)).endsWith("rumor: rollout r1 failed\n");
        }
    }
}
