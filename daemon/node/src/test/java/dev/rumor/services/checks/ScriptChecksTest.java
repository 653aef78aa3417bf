package dev.rumor.services.checks;

import static dev.rumor.client.CheckStatus.PASSING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.net.CheckProbe.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptChecksTest {

    @AutoClose
    private final ScriptChecks scripts = new ScriptChecks();

    private final CompletableFuture<Result> result = new CompletableFuture<>();

    @TempDir
    private Path directory;

    private CheckDefinition shell(String text) {
        return CheckDefinition.script(List.of("sh", "-c", "cd \"$0\"; " + text, "" + directory))
                .withTimeout(Duration.ofMinutes(2));
    }

    private Result run(CheckDefinition check) {
        CompletableFuture<Result> attempt = new CompletableFuture<>();
        scripts.start(check, attempt::complete);
        return attempt.join();
    }

    private static void awaitEnd(String pids) {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> pids.lines()
                        .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                        .noneMatch(ScriptChecks::isRunning));
    }

    @ParameterizedTest
    @CsvSource({"exit 0, PASSING, 0", "exit 1, WARNING, 1", "exit 2, CRITICAL, 2", "kill -9 $$, CRITICAL, 137"})
    void theExitCodeDecides(String end, CheckStatus status, int code) {
        assertThat(run(shell("cat; echo out; echo error >&2; " + end)))
                .isEqualTo(new Result(status, "exit code " + code, "out\nerror"));
    }

    @Test
    void noShellReadsTheArguments() {
        assertThat(run(CheckDefinition.script(List.of("printf", "%s|", "$HOME; *", "", "a  b")))
                        .detail())
                .isEqualTo("$HOME; *||a  b|");
    }

    @Test
    void quotesAndLineBreaksStayInTheirArgument() {
        String text = "it's \"a\"\n`b` \\'$(c)";
        assertThat(run(CheckDefinition.script(List.of("printf", "%s", text))).detail())
                .isEqualTo(text);
    }

    /// Otherwise, `pgrep -f NAME` would always find a process.
    @Test
    @EnabledOnOs(OS.LINUX)
    void theGuardDoesNotShowTheArguments() {
        String others =
                "for each in $(cat /proc/$PPID/task/*/children); do [ $each = $$ ] || cat /proc/$each/cmdline; done";
        assertThat(run(shell(others + "; echo \"$RUMOR_SCRIPT\" # billing.jar")).detail())
                .contains("rumor-guard")
                .doesNotContain("billing.jar");
    }

    @Test
    void aMissingProgramIsNamedOnlyLocally() {
        Result missing = run(CheckDefinition.script(List.of(directory + "/secret")));
        assertThat(missing.status()).isEqualTo(CheckStatus.CRITICAL);
        assertThat(missing.output()).doesNotContain("secret");
        assertThat(missing.detail()).contains("secret");
    }

    @Test
    void onlyTheEndOfALongOutputIsKept() {
        assertThat(run(shell("seq 50000")).detail()).endsWith("50000").hasSizeLessThanOrEqualTo(4096);
    }

    @Test
    void theTimeoutKillsTheScript() {
        CheckDefinition check =
                shell("trap '' TERM; echo $$; sleep 200 & echo $!; wait").withTimeout(Duration.ofMillis(300));
        // A slow shell is killed before it has printed both process ids.
        Result late = await().atMost(Duration.ofMinutes(1))
                .until(() -> run(check), each -> each.detail().lines().count() == 2);
        assertThat(late.status()).isEqualTo(CheckStatus.CRITICAL);
        assertThat(late.output()).startsWith("the script did not end within 300");
        awaitEnd(late.detail());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aBackgroundJobEndsWithItsScript() {
        Result done = run(shell("sleep 200 & echo $!"));
        assertThat(done.status()).isEqualTo(PASSING);
        awaitEnd(done.detail());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @EnabledOnOs(OS.LINUX)
    void aStopAlsoKillsOrphansAndOtherSessions(boolean closes) throws IOException {
        String tree =
                "trap '' TERM; { echo $$; (sleep 200 & echo $!); setsid sleep 200 & echo $!; } >new; mv new pids; wait";
        Runnable abort = scripts.start(shell(tree), result::complete);
        Path pids = directory.resolve("pids");
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(pids));

        (closes ? (Runnable) scripts::close : abort).run();
        awaitEnd(Files.readString(pids));
        assertThat(result).isNotDone();
    }
}
