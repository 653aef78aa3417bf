package dev.rumor.client.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.DoctorReport;
import dev.rumor.client.FakeDaemon;
import dev.rumor.client.Finding.Severity;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.internal.Wrapping;
import dev.rumor.proto.client.v2.ClientReply;
import dev.rumor.proto.client.v2.ClientRequest.AskedCase;
import dev.rumor.proto.client.v2.Failure;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorCommandTest {

    private final FakeDaemon daemon = FakeDaemon.start();

    @AfterEach
    void stop() {
        daemon.close();
    }

    @ParameterizedTest
    @CsvSource({"WARNING, 1", "CRITICAL, 2", "UNKNOWN, 3"})
    void theExitCodeIsTheStatus(Severity severity, int code) {
        DoctorReport report = DiagnosisResults.report(
                List.of(DiagnosisResults.finding(severity, "disk", "n2", "a\nb", "repair it")), 2, 2);
        daemon.on(
                AskedCase.DOCTOR,
                (request, client) ->
                        client.reply(request, ClientReply.newBuilder().setDoctor(Wrapping.message(report))));
        String text = "%1$s: 1 finding, 2 of 2 members answered\n%1$s  disk  n2  a\\nb; repair it\n";

        assertThat(Cli.run(daemon, "", "doctor")).isEqualTo(new Cli.Result(code, text.formatted(severity.label()), ""));
        assertThat(Cli.run(daemon, "", "doctor", "--json", "--ignore", "disk"))
                .isEqualTo(new Cli.Result(0, "{\"status\":\"ok\",\"members\":2,\"answered\":2,\"findings\":[]}\n", ""));
    }

    @Test
    void aDaemonThatCannotBeAskedIsAlwaysUnknown() {
        Failure.Builder failure =
                Failure.newBuilder().setCode(Failure.Code.CODE_REFUSED).setText("it is stopping");
        daemon.on(
                AskedCase.DOCTOR,
                (request, client) ->
                        client.reply(request, ClientReply.newBuilder().setFailure(failure)));

        Cli.Result result = Cli.run(daemon, "", "doctor", "--json", "--ignore", "unknown");

        assertThat(result.code()).isEqualTo(3);
        assertThat(result.out()).contains("\"status\":\"unknown\"", "it is stopping");
    }

    @Test
    void aMisspeltKindIsRefused() {
        assertThat(Cli.run(daemon, "", "doctor", "--ignore", "disks").err())
                .contains("'disks' is not a kind", "broken_link", "consumer");
    }
}
