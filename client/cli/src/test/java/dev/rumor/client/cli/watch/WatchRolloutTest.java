package dev.rumor.client.cli.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.cli.files.KeyFiles;
import dev.rumor.client.cli.state.KeyState;
import dev.rumor.client.cli.state.KeyStateBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The files of `rumor watch --write --exec` during and after a rollout.
class WatchRolloutTest extends WatchScenario {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theStableFileStaysIfTheProgramIsDown(boolean restarts) throws IOException {
        watch(restarts, "a=1@1", "a=crash@2*", "a=1@1");
        assertThat(file("a")).hasContent("1");
        assertThat(runs()).containsExactly("a:1", "a:crash", "a:1");
        assertThat(failures.get(2)).contains("the command ended with exit code 1");
        assertThat(delays).as("the return does not wait").isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCreatedFileIsDeletedAndADeletedFileReturns(boolean restarts) throws IOException {
        watch(restarts, "a=1@1", "a=@2* b=crash@2*", "a=1@1 b=@2");
        assertThat(file("a")).hasContent("1");
        assertThat(file("b")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFileReturnsInPlaceOfADirectory(boolean restarts) throws IOException {
        watch(restarts, "a=1@1", "a=@2* a/x=2@2* b=crash@2*", "a=1@1 a/x=@2 b=@2");
        assertThat(file("a")).hasContent("1");
    }

    /// A watch that starts does not receive staged deletions.
    @Test
    void aDeletedFileReturnsAfterARestartDuringTheRollout() throws IOException {
        watch(false, "a=1@1 b=1@1", "a=@2* b=1@1");
        Files.createFile(home.resolve("down"));
        watch(true, "b=1@1", "a=1@1 b=1@1");
        assertThat(file("a")).hasContent("1");
    }

    @Test
    void aKeyThatIsSetAgainAfterItsDeletionIsAnOrdinaryChange() throws IOException {
        watch(true, "a=1@1 b=1@1", "b=crash@2", "a=1@3 b=crash@2");
        assertThat(file("a")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aWatcherThatStartsDuringTheRolloutKeepsTheStableFile(boolean restarts) throws IOException {
        watch(restarts, "a=crash@2*", "a=1@1");
        assertThat(file("a")).hasContent("1");
    }

    @Test
    void theFailedCommandOfAReturnIsRepeatedUntilItSucceeds() throws IOException {
        watch(true, "a=1@1", "a=crash@2*", "a=1@1", "a=1@1");
        Files.delete(home.resolve("down"));
        watch(true, "a=1@1", "a=1@1");
        assertThat(runs()).containsExactly("a:1", "a:crash", "a:1", "a:1", "a:1");
        assertThat(home.resolve("keys")).hasContent("app/a");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCommandRunsAgainAfterItHasFailedWithAStagedValue(boolean restarts) throws IOException {
        watch(restarts, "a=1@1", "a=invalid@2*", "a=1@1");
        assertThat(runs()).containsExactly("a:1", "a:invalid", "a:1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a=3@3", "a=3@3*"})
    void aFailedSuccessorDoesNotRestoreTheStagedFile(String successor) throws IOException {
        watch(false, "a=1@1", "a=crash@2*", successor);
        assertThat(file("a")).hasContent("1");
    }

    @Test
    void theFileBeforeTheFirstOfTwoRolloutsIsRestored() throws IOException {
        watch(true, "a=1@1", "a=2@2*", "a=crash@3*", "a=1@1");
        assertThat(file("a")).hasContent("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInvalidValueOfAnotherKeyNeitherStaysNorPreventsTheReturn(boolean restarts) throws IOException {
        watch(restarts, "a=1@1 b=1@1", "a=2@2* b=1@1", "a=2@2* b=invalid@3", "a=1@1 b=invalid@3");
        assertThat(runs()).containsExactly("a:1 b:1", "a:2 b:1", "a:2 b:invalid", "a:1 b:invalid", "a:1 b:1");
        assertThat(file("a")).hasContent("1");
        assertThat(file("b")).hasContent("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aStableValueThatHadFailedBeforeTheRolloutDoesNotStay(boolean restarts) throws IOException {
        watch(restarts, "a=1@1", "a=invalid@2", "a=3@3*", "a=invalid@2");
        assertThat(file("a")).hasContent("1");
        assertThat(runs()).endsWith("a:3", "a:invalid", "a:1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCompletedRolloutBecomesTheLastGoodVersion(boolean restarts) throws IOException {
        watch(restarts, "a=old-secret@1", "a=2@2*", "a=2@3", "a=invalid@4");
        assertThat(file("a")).hasContent("2");
        assertThat(runs()).containsExactly("a:old-secret", "a:2", "a:invalid");
        assertThat(file(".rumor-watch/notes"))
                .content()
                .doesNotContain(Base64.getEncoder().encodeToString("old-secre".getBytes(UTF_8)));
    }

    @Test
    void aCompletionCountsIfTheWatcherWasBusy() throws IOException {
        watch(false, "a=1@1", "a=2@2*", "a=2@3 | a=invalid@4");
        assertThat(file("a")).hasContent("2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2", "crash"})
    void aFileOfAnotherProgramReturnsWithItsPermissions(String staged) throws IOException {
        Files.createDirectories(file(""));
        Files.setPosixFilePermissions(
                Files.writeString(file("a"), "own"), PosixFilePermissions.fromString("rw-------"));
        watch(false, "a=" + staged + "@2* b=1@1");
        Files.setPosixFilePermissions(file("a"), PosixFilePermissions.fromString("rw-r--r--"));
        watch(true, "b=1@1", "b=1@1");
        assertThat(file("a")).hasContent("own");
        assertThat(Files.getPosixFilePermissions(file("a"))).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void anInterruptedReturnIsNotUndone() throws IOException {
        watch(true, "a=1@1", "a=crash@2* b=2@2*");
        try (KeyFiles files = open()) {
            List<KeyState> states = new ArrayList<>();
            send("a=1@1", true, new KeyStateBuilder("", conflict -> {}, states::add));
            files.prepare(states.get(0));
            files.write();
        }
        open().close();
        assertThat(file("a")).hasContent("1");
        assertThat(file("b")).doesNotExist();
    }

    @Test
    void aFileThatCannotBeWrittenReturnsLater() throws IOException {
        watch(true, "a=1@1", "a=crash@2* b=2@2*");
        Files.move(file("a"), home.resolve("moved"));
        Files.createSymbolicLink(file("a"), home.resolve("nothing"));
        watch(true, "a=1@1");
        Files.delete(file("a"));
        Files.move(home.resolve("moved"), file("a"));
        watch(true, "a=1@1");
        assertThat(file("a")).hasContent("1");
    }

    @Test
    void aHaltedSuccessorEndsTheStagedFile() throws IOException {
        watch(true, "a=1@1", "a=2@2*");
        watchAfterFailureElsewhere("x", "a=3@3", "a=3@3");
        assertThat(file("a")).hasContent("1");
        assertThat(runs()).containsExactly("a:1", "a:2", "a:1");
    }

    @Test
    void aDamagedNoteIsReported() throws IOException {
        watch(true, "a=1@1");
        Files.writeString(file(".rumor-watch/notes"), "staged/a=x");
        assertThatThrownBy(this::open).hasMessageContaining("the saved state of the watcher is damaged");
    }
}
