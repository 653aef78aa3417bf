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
import dev.rumor.proto.client.v2.ClientRequest.AskedCase;
import dev.rumor.proto.client.v2.RolloutInfo;
import dev.rumor.proto.client.v2.RolloutReply;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// The deployments of these daemons began in 1970, so their clocks differ from that of the command.
class RolloutFollowerTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private static RolloutInfo report(String state, Duration deadline) {
        RolloutInfo.Builder info = RolloutInfo.newBuilder()
                .setId("r1")
                .setState(state)
                .putCoverage("k", "unknown")
                .setWaitingFor("a read\033")
                .setRemainingMs(120_000);
        info.getPlanBuilder().addStages("all").addChangesBuilder().setKey("k");
        info.getDeploymentBuilder().setDeadlineMs(deadline.toMillis());
        new TreeMap<>(Map.of("a", "user", "b", "unknown", "c", "absent", "d", "maintenance"))
                .forEach((name, role) ->
                        info.addHostsBuilder().setName(name).setState("waiting").setRole(role));
        return info.build();
    }

    private static ClientReply.Builder reply(String state, Duration deadline) {
        return ClientReply.newBuilder().setRollout(RolloutReply.newBuilder().setStatus(report(state, deadline)));
    }

    private static Cli.Result deploy(Duration deadline, FakeDaemon.RequestHandler status) {
        try (FakeDaemon daemon = FakeDaemon.start()) {
            daemon.on(AskedCase.ROLLOUT, (request, client) -> {
                if (request.getRollout().hasPlan()) {
                    client.reply(request, reply("running", deadline));
                } else {
                    status.handle(request, client);
                }
            });
            return Cli.run(daemon, "k=1", "deploy", "--format=env");
        }
    }

    @Test
    void aLostConnectionDoesNotEndTheCommand() {
        AtomicBoolean isBack = new AtomicBoolean();

        Cli.Result result = deploy(HOUR, (request, client) -> {
            if (isBack.getAndSet(true)) {
                client.reply(request, reply("completed", HOUR));
            } else {
                client.close();
            }
        });

        assertThat(result.err()).contains("trying again", "connected again");
        assertThat(result.code()).isZero();
        assertThat(result.out()).endsWith("rollout r1 completed\n").contains("""
                deploying 1 key (1 to delete)
                  stage 1 of 1 (all): a, b
                  not awaited (absent): c
                  not awaited (in maintenance): d
                  not awaited (use unknown): b
                  users unknown: k
                """);
    }

    @Test
    void theDeadlineEndsTheWaitForADaemonThatHangs() {
        Cli.Result result = deploy(Duration.ofMillis(1), (request, client) -> {});

        assertThat(result.err())
                .contains("the deadline of 1 ms has passed, and the result of the rollout r1 is unknown");
        assertThat(result.code()).isOne();
    }

    @Test
    void aLongWaitNeedsTwoLinesPerMinute() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RolloutPrinter printer =
                new RolloutPrinter(Stdio.of(InputStream.nullInputStream(), out, out), false, HiddenValues.NONE);
        printer.show(Wrapping.wrap(RolloutReport.class, report("running", HOUR)));
        out.reset();

        for (int seconds = 60; seconds > 0; seconds--) {
            printer.showWait(Duration.ofSeconds(seconds));
        }

        assertThat(out.toString(UTF_8).lines())
                .containsExactly(
                        "  waiting for a read\\u001b (at least 2 min remaining, deadline in 1 min)",
                        "  waiting for a read\\u001b (at least 2 min remaining, deadline in 30 s)");
    }
}
