package dev.rumor.client.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The files of `rumor watch --write --exec` after a revert or an undo.
class WatchRevertTest extends WatchScenario {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRevertedFileStaysIfTheProgramIsDown(boolean restarts) throws IOException {
        watch(restarts, "a=1@1", "a=crash@2", "a=1@3!");
        assertThat(file("a")).hasContent("1");
        assertThat(runs()).containsExactly("a:1", "a:crash", "a:1", "a:crash");
        assertThat(failures.get(2).orElseThrow()).contains("exit code 1", "the reverted files stay");
        assertThat(delays)
                .as("a revert reaches all hosts at once, so --spread applies")
                .isEqualTo(3);
    }

    @Test
    void aCreatedFileIsDeletedAndADeletedFileReturns() throws IOException {
        watch(false, "a=1@1", "a=@2 b=crash@2", "a=1@3! b=@3!");
        assertThat(file("a")).hasContent("1");
        assertThat(file("b")).doesNotExist();
    }

    @Test
    void theOnlyFileReturns() throws IOException {
        watch(false, "a=1@1", "a=@2");
        Files.createFile(home.resolve("down"));
        watch(true, "a=1@3!");
        assertThat(file("a")).hasContent("1");
    }

    @Test
    void onlyTheCommandIsRepeatedUntilItSucceeds() throws IOException {
        watch(true, "a=crash@2", "a=1@3!", "a=1@3!");
        Files.delete(home.resolve("down"));
        watch(true, "a=1@4", "a=1@4");
        assertThat(runs()).containsExactly("a:crash", "a:1", "a:crash", "a:1", "a:1");
        assertThat(failures).map(Optional::isPresent).containsExactly(false, true, true, false, false);
        assertThat(home.resolve("keys")).hasContent("app/a");
    }

    @Test
    void aRefusedRevertDoesNotStayWhenTheProgramStopsLater() throws IOException {
        watch(true, "a=1@1", "a=invalid@2!");
        assertThat(runs()).containsExactly("a:1", "a:invalid", "a:1");
        Files.createFile(home.resolve("down"));
        watch(true, "a=invalid@2!");
        assertThat(file("a")).hasContent("1");
        watch(true, "a=0@3!");
        assertThat(file("a")).hasContent("0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCommandRunsWhenAFailedChangeIsReverted(boolean restarts) throws IOException {
        watch(restarts, "a=1@1", "a=invalid@2", "a=1@3!");
        assertThat(runs()).containsExactly("a:1", "a:invalid", "a:1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaterChangeFallsBackToTheRevertedFile(boolean restarts) throws IOException {
        watch(restarts, "a=crash@2", "a=1@3!", "a=2@4");
        assertThat(file("a")).hasContent("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void otherChangesDoNotStayWithARevert(boolean restarts) throws IOException {
        watch(restarts, "a=crash@2 b=1@1 c=1@1", "a=1@3! b=2@4 c=@4 d=2@4");
        assertThat(file("a")).hasContent("1");
        assertThat(file("b")).hasContent("1");
        assertThat(file("c")).hasContent("1");
        assertThat(file("d")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInvalidValueOfAnotherKeyDoesNotPreventARevert(boolean restarts) throws IOException {
        watch(restarts, "a=2@2 b=1@1", "a=1@3! b=invalid@4");
        assertThat(runs()).containsExactly("a:2 b:1", "a:1 b:invalid", "a:1 b:1");
        assertThat(failures.get(1)).isPresent();
        assertThat(file("a")).hasContent("1");
        assertThat(file("b")).hasContent("1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEarlierRevertDoesNotAffectAFailedChange(boolean restarts) throws IOException {
        watch(restarts, "a=2@2", "a=1@3!", "a=1@3! b=invalid@4");
        assertThat(runs()).containsExactly("a:2", "a:1", "a:1 b:invalid");
        assertThat(file("b")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRevertThatEndsARolloutRepairsAllItsFiles(boolean restarts) throws IOException {
        watch(restarts, "a=2@2 b=1@1", "a=3@3* b=crash@3*", "a=1@4! b=1@1");
        assertThat(file("a")).hasContent("1");
        assertThat(file("b")).hasContent("1");
    }

    @Test
    void aNewHostGetsNoPartOfTheFiles() throws IOException {
        watch(true, "a=1@3! b=invalid@4", "a=1@3! b=invalid@4");
        assertThat(file("a")).doesNotExist();
    }

    @Test
    void aProgramThatIsDownElsewhereHaltsNeitherARevertNorItsRetry() throws IOException {
        watch(true, "a=crash@2");
        watchAfterFailureElsewhere("x", "a=1@3!", "a=1@3!");
        assertThat(runs()).containsExactly("a:crash", "a:1", "a:crash", "a:1");
        assertThat(file("a")).hasContent("1");
    }

    @Test
    void aHaltedChangeAppliesOnlyItsReverts() throws IOException {
        watch(true, "a=2@2 b=1@1");
        watchAfterFailureElsewhere("x", "a=1@3! b=2@4", "a=1@3! b=2@4");
        assertThat(runs()).containsExactly("a:2 b:1", "a:1 b:1");
        assertThat(file("a")).hasContent("1");
        assertThat(file("b")).hasContent("1");
    }

    @Test
    void aRevertThatAnotherHostHasRefusedIsHalted() throws IOException {
        watch(true, "a=1@1", "a=invalid@2!");
        watchAfterFailureElsewhere(failures.get(1).orElseThrow(), "a=0@3!");
        assertThat(failures.get(2)).contains("halted: the change has failed on n2");
        assertThat(file("a")).hasContent("1");
    }
}
