package dev.rumor.commands;

import static dev.rumor.commands.RunningCommand.run;
import static dev.rumor.http.api.HttpTestClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.commands.RunningCommand.Result;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestJob;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs `consumers` and `--wait handled` against two real nodes with jobs.
class JobCommandsTest {

    private static final String HANDLED = " --wait handled --within 2m";

    @AutoClose
    private final TestNodes nodes = new TestNodes();

    @TempDir
    private Path home;

    private Rumor n1;
    private Rumor n2;

    @AutoClose
    private TestJob first;

    @AutoClose
    private TestJob second;

    @BeforeEach
    void start() throws IOException {
        n1 = nodes.start("n1").ready().join();
        startSecondNode();
        TestJob.set(n1, "web/a", "first");
        first = new TestJob(n1, "web", "web/");
        second = new TestJob(n2, "web", "web/");
        first.succeed();
        second.succeed();
        awaitList("web +n1, n2 +n1~\\S+ +first +running");
    }

    private void startSecondNode() throws IOException {
        n2 = nodes.startDurable("n2", home.resolve("n2"), "seeds", n1.address().toString())
                .ready()
                .join();
        await().until(() -> TestNodes.seesCompleteCluster(n1, 2) && TestNodes.seesCompleteCluster(n2, 2));
    }

    private void awaitList(String... rows) {
        String table = "JOB +HOSTS +INSTALLED +MESSAGE +STATE\n" + String.join("\n", rows) + "\n";
        await().untilAsserted(() -> assertThat(run(n1, "consumers").out()).matches(table));
    }

    private void assertHandled(String command) {
        Result result = run(n1, command + HANDLED);
        assertThat(result.out()).as(result.err()).endsWith("handled on 2 of 2 hosts\n");
        assertThat(result.code()).isZero();
    }

    private void assertNotHandled(String command, String line) {
        Result result = run(n1, command);
        assertThat(result.out()).containsPattern(line);
        assertThat(result.err()).contains("not handled", "the change is stored");
        assertThat(result.code()).isEqualTo(4);
    }

    private Path input(String value) throws IOException {
        return Files.writeString(Files.createDirectories(home.resolve("input")).resolve("a"), value)
                .getParent();
    }

    @Test
    void eachKindOfWriteWaitsForTheJobs() throws IOException {
        assertHandled("set web/b 1");
        assertHandled("delete web/b --message gone");
        awaitList("web +n1, n2 +\\S+ +gone +running");
        assertHandled("revert web/b");
        assertHandled("delete --prefix web/b");
        assertHandled("import --prefix web/ " + input("imported"));
    }

    @Test
    void aWriteThatChangesNothingOnAHostIsHandled() {
        run(n1, "delete web/absent");
        Result result = run(n1, "delete web/absent --json" + HANDLED);

        assertThat(json(result.out().lines().toList().getLast())
                        .get("handled_hosts")
                        .asInt())
                .isEqualTo(2);
        assertThat(result.code()).isEqualTo(5);
    }

    @Test
    void aFailedJobKeepsItsVersionAndFailsEachRepetition() throws IOException {
        second.fail("check: exit code 1");
        String command = "import --message second --prefix web/ " + input("bad") + HANDLED;
        String failed = "handled on 1 of 2 hosts\n +n2 +job:web +failed: check: exit code 1\n";

        assertNotHandled(command, failed);
        assertNotHandled(command, failed);
        assertNotHandled(command.replace("import", "deploy"), failed);
        awaitList("web +n1 +\\S+ +second +running", "web +n2 +\\S+ +first +failing: check: exit code 1");
    }

    @Test
    void anEarlierSuccessDoesNotCountForALaterWrite() {
        second.hang();

        assertNotHandled("set web/a 2 --wait handled --within 500ms", "n2 +job:web +(has not applied|unknown)");
    }

    @Test
    void eachProcessOfAJobMustSucceed() {
        try (TestJob replica = new TestJob(n2, "web", "web/")) {
            replica.fail("reload: exit code 7");
            awaitList("web +n1 .*", "web +n2 .*failing: reload: exit code 7");
            assertNotHandled("set web/a 2" + HANDLED, "n2 +job:web +failed: reload");
        }
        awaitList("web +n1, n2 .*running");
    }

    @Test
    void theProcessesOfAJobCanHaveDifferentSources() {
        try (TestJob replica = new TestJob(n2, "web", "new/")) {
            replica.succeed();
            await().until(() -> run(n1, "set new/a 1" + HANDLED).code() == 0);
            assertHandled("set web/a 2");
        }
    }

    @Test
    void onlyTheJobsOfTheKeysCount() {
        second.close();
        try (TestJob other = new TestJob(n1, "db", "db/")) {
            other.succeed();
            awaitList("db +n1 .*", "web +n1 .*", "web +n2 .*stopped.*");

            assertThat(run(n1, "set db/a 1" + HANDLED).out()).endsWith("handled on 1 of 1 hosts\n");
            Result unused = run(n1, "set nobody/a 1" + HANDLED);
            assertThat(unused.err()).contains("no job uses these keys");
            assertThat(unused.code()).isEqualTo(4);
        }
    }

    @Test
    void aStoppedJobOutlastsItsDaemonUntilItIsRemoved() throws IOException {
        assertThat(run(n1, "consumers remove job:web --host n2").err()).contains("is running on n2");
        second.close();
        n2.close();
        awaitList("web +n1 .*", "web +n2 +unknown +unknown: the host is absent");
        assertNotHandled("set web/a 2 --wait handled --within 1ms", "n2 +job:web +unknown: the host is absent");

        startSecondNode();
        awaitList("web +n1 .*", "web +n2 +unknown +stopped");
        assertThat(run(n1, "consumers remove job:web --host n2").out()).isEqualTo("removed job:web on n2\n");
        assertThat(run(n1, "set web/a 3" + HANDLED).out()).endsWith("handled on 1 of 1 hosts\n");
    }

    @Test
    void wrongOptionsAreRefusedBeforeTheWrite() throws IOException {
        String command = "import --prefix web/ " + input("2");

        assertThat(run(n1, command + " --wait all").err()).contains("must be handled");
        assertThat(run(n1, command + " --within 1s").err()).contains("--within needs --wait handled");
        assertThat(run(n1, "get web/a").out()).startsWith("first");
    }
}
