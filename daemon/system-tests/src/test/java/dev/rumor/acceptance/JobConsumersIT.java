package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.Address;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RumorClient;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the daemon knows of a real `rumor apply`, from its start to the removal of its files.
@Tag("processes")
class JobConsumersIT {

    @AutoClose
    private DaemonProcess daemon;

    @AutoClose
    private JobHost host;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        daemon = new DaemonProcess(directory, "n1", DaemonProcess.freePorts(1).getFirst(), List.of()).start();
        daemon.awaitReady();
        host = new JobHost(directory.resolve("host"), daemon);
        host.write("jobs/web.toml", job("live"));
        host.rumor("set", "web/a", "1", "--message=first");
    }

    private static String job(String directory) {
        return "sources = ['web/']\ndirectory = '../%s'\ncheck = '! grep bad $RUMOR_DIRECTORY/a'\n"
                .formatted(directory);
    }

    private void awaitList(String pattern) {
        await().untilAsserted(() ->
                assertThat(host.run("consumers").text()).as(host::log).matches("(?s)" + pattern));
    }

    private JobHost.Result handled(String... arguments) {
        return host.run(Stream.concat(Stream.of(arguments), Stream.of("--wait=handled", "--within=2m"))
                .toArray(String[]::new));
    }

    @Test
    void aJobIsKnownFromItsStartUntilItsFileIsGone() throws IOException {
        host.rumor("apply", host.path("jobs"), "--dry-run");
        host.rumor("apply", host.path("jobs"), "--once");
        assertThat(host.rumor("consumers")).doesNotContain("web");

        host.start();
        awaitList("JOB.*\nweb +n1 +\\S+ +first +running\n");
        host.write("config/a", "2");
        String deployed = handled("deploy", host.path("config"), "--prefix=web/", "--soak=1ms", "--message=second")
                .expect(0);
        awaitList(".* second +running\n");
        handled("rollout", "undo", deployed.replaceAll("(?s).*rollout (\\w+) completed.*", "$1"))
                .expect(0);
        assertThat(host.read("live/a")).isEqualTo("1");
        assertThat(handled("set", "web/a", "bad").expect(4)).contains("job:web  failed: check");
        handled("revert", "web/a").expect(0);

        host.process().close();
        daemon.kill();
        daemon.start().awaitReady();
        host.awaitFinding("the job web: stopped", "rumor consumers remove job:web --host n1");
        host.write("jobs/web.toml", job("moved"));
        host.start();
        awaitList("JOB[^\n]*\nweb +n1 [^\n]*running\n");
        host.awaitNoFinding();

        host.delete("jobs/web.toml");
        host.process().signal("HUP");
        awaitList("HOST[^\n]*\n");
        host.write("config/a", "3");
        host.rumor("deploy", host.path("config"), "--prefix=web/", "--soak=1ms");
    }

    @Test
    void aRefusedVersionOfAJobRemainsRefusedWhileTheDaemonIsDown() throws IOException {
        host.start();
        host.awaitFile("live/a", "1");
        host.write("jobs/web.toml", job("live").replace("web/", "web/{zone}/"));
        host.awaitLog("the previous version continues");

        daemon.kill();
        host.process().signal("HUP");
        host.awaitLog("reloaded after SIGHUP");
        daemon.start().awaitReady();
        host.rumor("set", "web/a", "2");
        host.awaitFile("live/a", "2");
    }

    @Test
    void oneProcessKeepsFilesAndHandlesBroadcasts() throws IOException {
        host.write("jobs/purge.toml", "topics = ['cache.*']\nexec = 'grep -v bad'\nattempts = 1\nreply = true\n");
        host.start();
        awaitList("JOB.*\nweb .*\nn1 +purge +cache.\\* +running.*");
        assertThat(handled("broadcast", "--topic=cache.pages", "/prices").expect(0))
                .contains("n1  purge  /prices");
        assertThat(handled("broadcast", "--topic=cache.pages", "bad").expect(4)).contains("failed: exit code 1");

        host.write("jobs/purge.toml", "topics = ['cache.*']\nexce = 'true'\n");
        host.process().signal("HUP");
        host.awaitLog("line 2: exce: unknown setting", "the previous version continues");
        handled("broadcast", "--topic=cache.pages", "/news").expect(0);

        host.process().stop();
        host.delete("jobs/purge.toml");
        host.start();
        awaitList("JOB[^\n]*\nweb [^\n]*running\n");
    }

    @Test
    void aDisplacedHandlerContinuesWhenTheOtherProcessHasEnded() throws IOException {
        host.write("jobs/purge.toml", "topics = ['cache.*']\nexec = 'echo by the handler'\nreply = true\n");
        host.start();
        awaitList(".*\nn1 +purge +cache.\\* +running.*");
        try (RumorClient client = RumorClient.connect(Address.parse(daemon.address()), TestTimeout.LIMIT);
                RecordConsumer _ = client.consume(ConsumerOptions.of("purge", "cache.*"))) {
            host.awaitLog("taken over");
        }
        assertThat(handled("broadcast", "--topic=cache.pages", "/prices").expect(0))
                .contains("by the handler");
    }

    @Test
    void temporaryJobsAndHandlersOutlastACrashAndAStopOfTheirProcess() throws IOException {
        host.write("jobs/purge.toml", "topics = ['cache.*']\nexec = 'true'\n");
        host.start(List.of(), "--temporary");
        awaitList("JOB.*\nweb [^\n]*running\n.*\nn1 +purge +cache.\\* +running.*");
        handled("set", "web/a", "2").expect(0);

        host.process().close();
        awaitList("JOB.*\nweb [^\n]*stopped.*\nn1 +purge +cache.\\* +stopped.*");
        String id = host.run("broadcast", "--topic=cache.pages", "/prices")
                .expect(0)
                .strip();
        host.start(List.of(), "--temporary");
        handled("status", id).expect(0);
        handled("set", "web/a", "3").expect(0);

        host.process().stop();
        assertThat(host.process().errorLines()).last().asString().contains("waits for it fail");
        host.run("set", "web/a", "4", "--wait=handled", "--within=4s").expect(4);
        awaitList("JOB.*\nweb [^\n]*stopped.*\nn1 +purge +cache.\\* +stopped.*");

        host.write("jobs/web.toml", job("edited"));
        host.start(List.of(), "--temporary");
        awaitList("JOB.*\nweb [^\n]*running\n.*\nn1 +purge +cache.\\* +running.*");
        handled("set", "web/a", "5").expect(0);
    }

    @Test
    void temporaryJobsAndHandlersEndWithAProcessThatStopsAfterItsProgram() throws IOException {
        host.write("jobs/purge.toml", "topics = ['cache.*']\nexec = 'true'\n");
        host.start(List.of(), "--temporary", "--stops-after-program");
        awaitList("JOB.*\nweb [^\n]*running\n.*\nn1 +purge +cache.\\* +running.*");
        handled("set", "web/a", "2").expect(0);

        host.process().stop();
        assertThat(host.process().errorLines()).last().asString().contains("no longer count");
        await().untilAsserted(() -> assertThat(host.run("consumers").text()).doesNotContain("web", "purge"));
    }
}
