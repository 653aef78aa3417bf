package dev.rumor.client.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The files of a watcher that lacks a right, and the problems that it reports to the doctor.
class WatchProblemsTest extends WatchScenario {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLostRightKeepsTheFileAndFailsNoRollout(boolean restarts) throws IOException {
        watch(restarts, "a=1@1 b=1@2", "a=2@3 only a");

        assertThat(runs()).containsExactly("a:1 b:1", "a:2 b:1");
        assertThat(failures).containsOnly(Optional.empty());
        assertThat(status.problem()).startsWith("the right 'get' is missing for 'app/b'");

        watch(true, "a=2@3");
        assertThat(file("b")).as("deleted while the right was missing").doesNotExist();
        assertThat(status.problem()).isEmpty();
    }

    @Test
    void aLostRightIsNoWithdrawalOfAStagedFile() throws IOException {
        watch(true, "a=1@1 b=1@2", "a=1@1 b=2@3*", "a=invalid@4 only a");

        assertThat(file("b")).hasContent("2");
    }

    @Test
    void theOperatorCanDeleteTheFileOfALostRight() throws IOException {
        watch(true, "a=1@1 b=1@2");
        Files.delete(file("b"));
        watch(true, "a=invalid@3 only a", "a=2@4 only a");

        assertThat(file("b")).doesNotExist();
        assertThat(status.problem()).isEmpty();
    }

    @Test
    void aFileThatTheWatcherNeverHadToWriteAlsoNeedsTheRight() throws IOException {
        Files.createDirectories(file(""));
        Files.writeString(file("b"), "1");
        watch(true, "a=1@1 b=1@2", "a=1@1 only a", "a=2@3 only a");

        assertThat(status.problem()).contains("'app/b'");
    }

    @Test
    void eachKeyWithoutItsFileIsAProblem() throws IOException {
        watch(true, "a=invalid@1");
        assertThat(status.problem()).contains("exit code 1");
        watch(true, "a=1@2 a/b=1@3");
        assertThat(status.problem()).contains("cannot write the key 'app/a/b'");
        Files.createSymbolicLink(file("link"), file("a"));
        watch(true, "a=1@2 link=1@4");
        assertThat(status.problem()).contains("a file cannot be written");
    }

    @Test
    void anEditByAnotherProgramIsAProblemWhileItLasts() throws IOException {
        watch(true, "a=1@1");
        Files.writeString(file("a"), "edited");
        assertThat(status.problem()).contains("edited or deleted the file 'a'");
        Files.writeString(file("a"), "1");
        assertThat(status.problem()).isEmpty();
        Files.delete(file("a"));
        assertThat(status.problem()).isNotEmpty();
    }

    @Test
    void aRunningChangeIsAProblemIfItIsSlowOrFollowsAFailure() {
        AtomicLong nanos = new AtomicLong();
        ApplyStatus slow = new ApplyStatus(nanos::get);
        slow.started(Duration.ZERO, () -> false);
        assertThat(slow.problem()).isEmpty();
        nanos.addAndGet(ChangeCommand.FIRST_WARNING.toNanos() + 1);
        assertThat(slow.problem()).contains("has been running");
        slow.finished(() -> "failed");
        slow.started(Duration.ZERO, () -> false);
        assertThat(slow.problem()).isEqualTo("failed");
    }

    @Test
    void aCommandMayUseItsTimeoutUntilALaterChangeWaits() {
        AtomicLong nanos = new AtomicLong();
        AtomicBoolean waits = new AtomicBoolean();
        ApplyStatus slow = new ApplyStatus(nanos::get);
        slow.started(Duration.ofHours(1), waits::get);
        nanos.addAndGet(Duration.ofMinutes(59).toNanos());
        assertThat(slow.problem()).isEmpty();

        waits.set(true);
        assertThat(slow.problem()).contains("has been running");
    }
}
