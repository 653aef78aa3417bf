package dev.rumor.client.cli.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.rumor.client.cli.files.FileLayout.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Jobs with several directories, and directories that move.
class FileLayoutTest extends FileSetScenario {

    private void startWithKeys() throws IOException {
        start("644", rule("*.key", "private", "600"));
    }

    @Test
    void theFirstMatchingRuleChoosesTheDirectoryAndTheMode() throws IOException {
        start(
                "644",
                new Rule("run.*", Optional.empty(), "755", ""),
                rule("tls/*", "private", "600"),
                rule("*.key", "main/keys", "640"),
                rule("*.kye", "main", "600"));
        files.install(contents("a=1 run.key=2 tls/b/c.key=3 d.key=4"));

        assertThat(visible()).isEqualTo("main/a=1 main/keys/d.key=4 main/run.key=2 private/b/c.key=3");
        assertThat(mode("main/a") + mode("main/run.key") + mode("private/b/c.key") + mode("main/keys/d.key"))
                .isEqualTo("644755600640");
        assertThat(files.unconfirmed()).containsOnly("a", "keys/d.key", "run.key", home + "/private/b/c.key");
        files.commit(true);
        apply("a=2 run.key=2 tls/b/c.key=3 d.key=4");
        assertThat(files.lastGood()).containsOnlyKeys("a", "run.key", "tls/b/c.key", "d.key");
        assertThat(log).containsExactly("[match.\"*.kye\"] applies to no file");
    }

    @ParameterizedTest
    @CsvSource({
        "a/x=1 b/x=2, would both be the file",
        "a/x=1 b/x/y=2, cannot be a directory too",
        "a/../x=1, contains '..'",
        "a//x=1, has an empty part",
    })
    void filesThatDoNotFitAreRefused(String names, String cause) throws IOException {
        start("", rule("a/", "other", ""), rule("b/", "other", ""));

        assertThatThrownBy(() -> apply(names)).hasMessageContaining(cause);
        assertThat(visible()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void allDirectoriesReturnTogether(boolean isKilled) throws Exception {
        startWithKeys();
        apply("a=1 a.key=1 old.key=1");
        Files.writeString(home.resolve("private/foreign.key"), "0");
        files.install(contents("a=2 a.key=2 new.key=2 foreign.key=2"));

        if (isKilled) {
            kill();
            start("644"); // the journal alone knows the further directory
        } else {
            files.restore(false);
        }

        assertThat(visible()).isEqualTo("main/a=1 private/a.key=1 private/foreign.key=0 private/old.key=1");
        assertThat(mode("private/a.key") + mode("private/old.key")).isEqualTo("600600");
        assertThat(log).isEmpty();
    }

    @Test
    void anUndoInAnotherFileSystemNeedsNoSpace() throws IOException {
        assumeTrue(Files.isWritable(Path.of("/dev/shm")));
        Path other = Files.createTempDirectory(Path.of("/dev/shm"), "rumor-test");
        try {
            start("", rule("*.key", other.toString(), "600"));
            apply("a=1 a.key=1");
            Object before = inode(other + "/a.key");
            files.install(contents("a=2 a.key=2"));
            files.restore(false);

            assertThat(other.resolve("a.key")).hasContent("1");
            assertThat(inode(other + "/a.key")).isEqualTo(before);
        } finally {
            new FileCopies(other).deleteAll();
        }
    }

    @Test
    void aFileThatCannotBeWrittenFailsTheWholeChange() throws Exception {
        startWithKeys();
        apply("a=1 a.key=1");
        run("ln -s ../elsewhere private/link");

        assertThatThrownBy(() -> apply("a=2 a.key=2 link/b.key=2")).hasMessageContaining("symbolic link");
        files.restore(false);
        assertThat(visible()).isEqualTo("main/a=1 private/a.key=1");
    }

    @Test
    void newSettingsMoveTheFilesAndKeepThemPrivate() throws IOException {
        startWithKeys();
        apply("a=1 a.key=1");
        start("", rule("*.key", "other", ""));
        apply("a=1 a.key=1");

        assertThat(visible()).isEqualTo("main/a=1 other/a.key=1");
        assertThat(home.resolve("private")).isEmptyDirectory();

        start("");
        apply("a=1 a.key=1");

        assertThat(visible()).isEqualTo("main/a=1 main/a.key=1");
        assertThat(mode("main/a.key")).isEqualTo("600");
        assertThat(home.resolve("other")).isEmptyDirectory();
    }

    @Test
    void theProgramGetsThePreviousPathsAfterARefusedMove() throws IOException {
        startWithKeys();
        apply("a.key=1");
        start("644");
        files.install(contents("a.key=1"));
        files.restore(true);
        files.installLastGood();
        files.commit(true);

        assertThat(visible()).isEqualTo("private/a.key=1");
        assertThat(mode("private/a.key")).isEqualTo("600");
        assertThat(FileSet.placeAsInstalled(home.resolve("main"), contents("a.key=1")))
                .containsOnlyKeys(home + "/private/a.key");
    }

    @Test
    void anotherPathToTheSameDirectoryChangesNoFile() throws Exception {
        startWithKeys();
        apply("a.key=1");
        run("ln -s private link");
        start("644", rule("*.key", "link", "600"));
        files.install(contents("a.key=1"));

        assertThat(files.unconfirmed()).isEmpty();
        assertThat(visible()).isEqualTo("private/a.key=1");
    }

    @Test
    void aDirectoryBelongsToOneJobUntilItsFilesHaveLeft() throws IOException {
        FileLayout asMain = layout("private", "");
        FileLayout asFurther = layout("second", "", rule("*", "private", ""));
        startWithKeys();
        apply("a.key=1");
        assertThatThrownBy(() -> new FileSet(asMain, "b", log::add)).isInstanceOf(DirectoryInUseException.class);
        stop();
        assertThatThrownBy(() -> new FileSet(asFurther, "b", log::add)).hasMessageContaining("of the job 'job'");

        start("");
        apply("a.key=1");
        new FileSet(asFurther, "b", log::add).close();
    }

    @Test
    void aDirectoryThatWasGivenToAnotherJobKeepsItsFiles() throws Exception {
        startWithKeys();
        apply("a=1 a.key=1");
        run("rm -r private/.rumor-watch");
        start("");
        apply("a=1");

        assertThat(visible()).isEqualTo("main/a=1 private/a.key=1");
        assertThat(log).singleElement().asString().startsWith("left the files in " + home + "/private, because");
    }

    @Test
    void theFilesOfAnEarlierMainDirectoryAreReported() throws IOException {
        startWithKeys();
        apply("a=1 a.key=1");
        start(layout("second", "", rule("*.key", "private", "600")));

        assertThat(log).singleElement().asString().startsWith("left the files in " + home + "/main, ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm current; ln -s r2 current", "mv r1 r0; mv r2 r1", "cp -a r1 r3; rm -r r1; mv r3 r1"})
    void noChangeSucceedsInADirectoryThatHasMoved(String release) throws Exception {
        run("mkdir r1 r2; ln -s r1 current");
        start(layout("current", ""));
        apply("a=1");
        files.install(contents("a=2"));
        assertThat(files.hasMoved()).isFalse();
        run(release);

        assertThat(files.hasMoved()).isTrue();
        assertThatThrownBy(() -> files.commit(true)).hasMessage(home + "/current has become another directory");
        assertThatThrownBy(() -> files.install(contents("a=3"))).hasMessageContaining("another directory");
        try {
            files.close();
        } catch (IOException noJournal) {
            assertThat(home.resolve("current/.rumor-watch")).doesNotExist();
        }
        start(layout("current", ""));
        apply("a=3");
        assertThat(home.resolve("current/a")).hasContent("3");
    }

    @Test
    void anEarlierReleaseKeepsTheFilesOfAFurtherDirectory() throws Exception {
        run("mkdir r1 r2; ln -s r1 current");
        start("", rule("*.key", "current", "600"));
        apply("a.key=1");
        run("rm current; ln -s r2 current");
        assertThatThrownBy(() -> apply("a.key=2")).hasMessageContaining("another directory");

        start("", rule("*.key", "current", "600"));
        apply("a.key=2");

        assertThat(visible()).isEqualTo("r1/a.key=1 r2/a.key=2");
        assertThat(log).singleElement().asString().startsWith("left the files in " + home + "/r1, because");
    }

    @Test
    void anInterruptedChangeOfRelease05IsUndoneBeforeItsFilesMove() throws Exception {
        run("""
                mkdir -p main/.rumor-watch; cd main; printf 2 >a.key
                printf 'job:job/\\nincomplete\\ngood MQ== a.key' >.rumor-watch/last-good
                printf 'applied=true\\ncursor=\\naccess/a.key=%s %s 640\\n' $(id -u) $(id -g) >.rumor-watch/notes""");
        start("", rule("*.key", "private", ""));
        assertThat(visible()).isEqualTo("main/a.key=1");
        apply("a.key=1");

        assertThat(visible()).isEqualTo("private/a.key=1");
        assertThat(log).isEmpty();
    }
}
