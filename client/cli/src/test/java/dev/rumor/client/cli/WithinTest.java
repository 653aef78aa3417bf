package dev.rumor.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.cli.Cli.Result;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest.AskedCase;
import dev.rumor.proto.client.v2.MembersReply;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The timeout of these commands is an hour, so only `--within` can end them.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WithinTest {

    private static final String STATUS = "status n1~00000a/000000000001 --wait handled";

    @AutoClose
    private final FakeDaemon daemon = FakeDaemon.start();

    private Result run(String command) {
        return Cli.run(daemon, "", (command + " --within 2s --timeout 1h").split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"broadcast a --wait handled", "set a 1 --wait all", "delete a --wait handled", STATUS})
    void aDaemonThatHangsBeforeTheWaitEndsTheCommand(String command) {
        daemon.on(AskedCase.VERSIONS, (request, connection) -> {});
        assertThat(run(command))
                .isEqualTo(new Result(4, "", "rumor: no answer from " + daemon.address() + " within 2 s\n"));
    }

    @Test
    void aDaemonThatHangsAfterItsRestartEndsTheWait() {
        ClientReply.Builder members = ClientReply.newBuilder().setMembers(MembersReply.getDefaultInstance());
        daemon.on(AskedCase.MEMBERS, (request, connection) -> connection.reply(request, members));
        daemon.on(AskedCase.HANDLING, (request, connection) -> {
            daemon.on(AskedCase.VERSIONS, (ignored, next) -> {});
            connection.close();
        });
        assertThat(run(STATUS).code()).isEqualTo(4);
    }
}
