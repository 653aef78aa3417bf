package dev.rumor.ci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.acceptance.Program;
import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `.ci/select-suites` in a small repository, whose budget suffices for one large suite and the small one.
@NullMarked
@Tag("processes")
class SuiteSelectionIT {

    private static final String SHELL = """
        set -e
        unset CI_BASE GIT_DIR GIT_INDEX_FILE GIT_WORK_TREE
        export CI_MINUTES=10 GIT_CONFIG_GLOBAL=/dev/null GIT_CONFIG_NOSYSTEM=1
        export GIT_{AUTHOR,COMMITTER}_{NAME,EMAIL}=test
        edit() { for file; do mkdir -p "$(dirname "$file")"; echo line >>"$file"; done; }
        commit() { edit "$@"; git add --all; git commit -qm change; }
        mkdir -p repository
        cd repository
        """;

    private static final String SUITES = """
        # name  minutes  tools
        quick   always
        jobs    8        nginx
        http    7
        guides  2
        """;

    private static final String PATHS = """
        jobs/notes.md  -     # the first row counts
        jobs/*         jobs
        */http/*       http
        docs/*.md      guides quick
        """;

    private record Result(int exitCode, String output, String errors) {}

    private final Path directory;

    SuiteSelectionIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeEach
    void createRelease() throws IOException {
        ExternalTool.required("git");
        succeed("cp -R '%s' .".formatted(Checkout.ROOT.resolve(".ci")));
        write(".ci/suites", SUITES);
        write(".ci/paths", PATHS);
        write("tests/src/test/java/a/PageIT.java", "@Tag(\"http\")\nclass PageIT {}\n");
        succeed("""
            git init -qb main
            commit jobs/a src/http/a docs/a.md
            mkdir compatibility
            echo "0.7 $(git rev-parse HEAD)" >compatibility/releases
            commit""");
    }

    @Test
    void filesThatConcernNoSuiteLeaveOnlyTheFixedOnes() {
        assertThat(select("commit README.md jobs/notes.md docs/axmd old/jobs/a"))
                .isEqualTo(selected("quick"));
    }

    @Test
    void aFreshCloneSeesEachCommitSinceTheRelease() {
        succeed("commit jobs/a; commit docs/a.md; commit README.md; git clone -q . ../clone");
        assertThat(select("cd ../clone")).isEqualTo(selected("quick guides jobs"));
        assertThat(select("cd ../clone; git remote remove origin")).isEqualTo(selected("quick guides jobs"));
    }

    @Test
    void aSuiteThatDoesNotFitIsNamedAndASmallerOneStillRuns() {
        assertThat(select("commit src/http/{a,b,c} jobs/{a,b} docs/a.md"))
                .isEqualTo(new Result(0, "quick http guides", omitted(10, "jobs")));
        assertThat(select("CI_MINUTES=17")).isEqualTo(selected("quick http jobs guides"));
        assertThat(select("CI_MINUTES=0")).isEqualTo(new Result(0, "quick", omitted(0, "http jobs guides")));
    }

    @Test
    void theBulkOfTheRecentWorkOutweighsItsLastCommitAndEarlierWork() {
        assertThat(select("commit jobs/{a,b,c}; commit src/http/a").output()).isEqualTo("quick jobs");
        assertThat(select("for _ in {1..60}; do git commit -qm other --allow-empty; done; commit src/http/a")
                        .output())
                .isEqualTo("quick http");
    }

    @Test
    void equallyConcernedSuitesHaveTheOrderOfTheirTable() {
        assertThat(select("commit src/http/a jobs/a")).isEqualTo(new Result(0, "quick jobs", omitted(10, "http")));
    }

    @Test
    void workThatMainLacksComesFirst() {
        succeed("commit jobs/{a,b,c}");
        List<String> steps = List.of(
                "edit 'src/http/new ü'",
                "git add --all",
                "git checkout -qb topic; commit",
                "git update-ref refs/remotes/origin/main main; git checkout -qB main");
        assertThat(steps).allSatisfy(step -> assertThat(select(step).output()).isEqualTo("quick http"));
    }

    @Test
    void aDeletedAMovedAndAMergedFileCount() {
        assertThat(select("rm docs/a.md")).isEqualTo(selected("quick guides"));
        assertThat(select("git checkout -qb topic; git mv jobs/a moved; commit"))
                .isEqualTo(selected("quick jobs guides"));
        assertThat(select("git checkout -q main; git merge -q --no-ff -m merge topic"))
                .isEqualTo(selected("quick jobs guides"));
    }

    @Test
    void aTestClassConcernsItsOwnSuite() {
        assertThat(select("commit tests/src/test/java/a/PageIT.java")).isEqualTo(selected("quick http"));
    }

    @Test
    void aGivenBaseHidesEarlierChanges() {
        assertThat(select("commit jobs/a; commit docs/a.md; export CI_BASE=HEAD~"))
                .isEqualTo(selected("quick guides"));
    }

    @Test
    void withoutTheReleaseInTheHistoryEachFileCounts() {
        assertThat(select("git clone -q --depth=1 \"file://$PWD\" ../shallow; cd ../shallow"))
                .isEqualTo(new Result(0, "quick http guides", omitted(10, "jobs")));

        Result archive = select("mkdir archive; git archive HEAD | tar -xC archive; cd archive");
        assertThat(archive.output()).isEqualTo("quick http guides");
        assertThat(archive.errors()).contains("found no git history", omitted(10, "jobs"));
    }

    @Test
    void theTablesMayHaveAByteOrderMarkAndCrLfAndLackTheirLastLineBreak() throws IOException {
        for (String file : List.of(".ci/suites", ".ci/paths", "compatibility/releases")) {
            String text = Files.readString(directory.resolve("repository").resolve(file));
            write(file, "\uFEFF" + text.strip().replace("\n", "\r\n"));
        }
        assertThat(select("commit jobs/notes.md docs/a.md")).isEqualTo(selected("quick guides"));
    }

    @Test
    void aMistakeFailsTheSelection() {
        assertFails("export CI_BASE=unknown", "CI_BASE is 'unknown'");
        assertFails("CI_MINUTES=soon", "CI_MINUTES is 'soon'");
        assertFails("printf 'a/* jbos' >>.ci/paths", "unknown suite 'jbos' for a/*");
        assertFails("git checkout -q .; echo 'a/*' >>.ci/paths", "invalid row 'a/* '");
        assertFails("git checkout -q .; echo 'new sometimes' >>.ci/suites", "the suite 'new' has 'sometimes'");
    }

    /// A moved directory or a new module would otherwise lose its suites unnoticed.
    @Test
    void theTablesOfThisRepositoryFitItsFiles() {
        String root = "cd '%s'; . <(grep '^rows()' .ci/common); ".formatted(Checkout.ROOT);
        List<String> files = succeed(root + "git ls-files").lines().toList();
        List<Pattern> patterns = succeed(root + "rows .ci/paths | cut -d ' ' -f 1")
                .lines()
                .map(each -> Pattern.compile(each.replace(".", "\\.").replace("*", ".*")))
                .toList();
        List<Pattern> used = files.stream()
                .flatMap(file -> patterns.stream()
                        .filter(each -> each.matcher(file).matches())
                        .limit(1))
                .toList();

        assertThat(patterns).as("rows that are the first match of a file").isSubsetOf(used);
        assertThat(files)
                .filteredOn(file -> file.contains("/src/main/"))
                .allMatch(file ->
                        patterns.stream().anyMatch(each -> each.matcher(file).matches()));
        assertThat(succeed(root + "rows .ci/paths").split("\\s+"))
                .contains(succeed(root + "rows .ci/suites | awk '$2 != \"always\" { print $1 }'")
                        .split("\n"));
    }

    private static Result selected(String suites) {
        return new Result(0, suites, "");
    }

    private static String omitted(int minutes, String suites) {
        return ".ci: more suites concern the changes, but do not fit into %d minutes; run: .ci/run %s"
                .formatted(minutes, suites);
    }

    private void assertFails(String preparation, String message) {
        Result result = select(preparation);
        assertThat(result.exitCode()).as(preparation).isOne();
        assertThat(result.output()).isEmpty();
        assertThat(result.errors()).contains(message);
    }

    private Result select(String preparation) {
        return run(preparation + "\n.ci/select-suites");
    }

    private String succeed(String script) {
        Result result = run(script);
        assertThat(result.exitCode()).as(result.errors()).isZero();
        return result.output();
    }

    private Result run(String script) {
        try (Program shell = Program.start(directory, "bash", "-c", SHELL + script)) {
            return new Result(
                    shell.exitCode(), String.join("\n", shell.outputLines()), String.join("\n", shell.errorLines()));
        }
    }

    private void write(String name, String text) throws IOException {
        Path file = directory.resolve("repository").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
