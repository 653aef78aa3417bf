package dev.rumor.client.cli.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/// Other programs change the content, the mode or the owner of the files.
class EditedFilesTest extends FileSetScenario {
    private static final String COPY = "main/.rumor-watch/edited/a";

    @Test
    void theLastEditOfAFileHasAPrivateCopy() throws Exception {
        start("644");
        apply("a=1");
        apply("a=2");
        assertThat(log).isEmpty();

        run("echo first >main/a");
        apply("a=2");
        run("echo second >main/a");
        files.install(contents("a=3"));
        files.restore(false);

        assertThat(visible()).isEqualTo("main/a=2");
        assertThat(home.resolve(COPY)).hasContent("second");
        assertThat(mode(COPY)).isEqualTo("600");
        assertThat(log)
                .hasSize(2)
                .containsOnly("another program has edited " + home + "/main/a; saved a copy as " + home + "/" + COPY);
    }

    @Test
    void anUndoKeepsTheEditsFromAfterACrash() throws Exception {
        start("");
        apply("a=1 b=1 c=1");
        files.install(contents("a=2 b=1 c=2"));
        kill();
        run("echo mine >main/a; echo also >main/b");
        start("");

        assertThat(visible()).isEqualTo("main/a=1 main/b=1 main/c=1");
        assertThat(home.resolve(COPY)).hasContent("mine");
        assertThat(home.resolve(COPY).resolveSibling("b")).hasContent("also");
        assertThat(log).hasSize(2);
    }

    @Test
    void anUndoKeepsTheEditOfANewFile() throws Exception {
        start("");
        files.install(contents("a=1"));
        run("echo mine >main/a");
        files.restore(false);

        assertThat(visible()).isEmpty();
        assertThat(home.resolve(COPY)).hasContent("mine");
    }

    @Test
    void aFailedCopyDoesNotPreventTheChange() throws Exception {
        start("");
        apply("a=1");
        run("echo mine >main/a; touch main/.rumor-watch/edited");
        apply("a=2");

        assertThat(visible()).isEqualTo("main/a=2");
        assertThat(log).singleElement().asString().contains("its version is lost");
    }

    @Test
    void aChosenModeIsReportedAndRestored() throws Exception {
        start("", rule("*.key", "private", "600"));
        apply("a=1 a.key=1");
        Supplier<String> problem = files.laterEdits();
        run("chmod 666 main/a");
        assertThat(problem.get()).isEmpty();
        run("chmod -R a+rX main");
        assertThat(problem.get()).endsWith("the mode of '.rumor-watch' from 700 to 755");
        run("chmod a+r private/a.key");
        assertThat(problem.get()).endsWith("the mode of '" + home + "/private/a.key' from 600 to 644");
        assertThat(files.laterEdits().get()).isEqualTo(problem.get());

        apply("a=1 a.key=1");

        assertThat(mode("private/a.key") + mode("main/.rumor-watch") + mode("main/a"))
                .isEqualTo("600700666");
        assertThat(problem.get()).isEmpty();
    }

    @Test
    void aChosenOwnerIsReportedAndRestored() throws Exception {
        assumeTrue(FileAccess.of(home).user() == 0, "only root can give files away");
        start(new FileLayout(home.resolve("main"), "", "1234:5678", List.of()));
        apply("a=1");
        Supplier<String> problem = files.laterEdits();
        Files.setAttribute(home.resolve("main/a"), "unix:gid", 99);

        assertThat(problem.get()).endsWith("the owner of 'a' from 1234:5678 to 1234:99");
        apply("a=1");
        assertThat(FileAccess.of(home.resolve("main/a")).owner()).isEqualTo("1234:5678");
    }
}
