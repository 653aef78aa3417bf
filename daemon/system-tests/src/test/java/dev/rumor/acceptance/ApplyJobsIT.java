package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.RumorClient;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The process of `rumor apply`: several jobs, signals, and single runs.
@NullMarked
@Tag("processes")
class ApplyJobsIT {

    @AutoClose
    private static DaemonProcess daemon;

    @AutoClose
    private JobHost host;

    private String prefix;

    @BeforeAll
    static void startDaemon(@TempDir Path directory) {
        daemon = startDaemon(directory, "n1", DaemonProcess.freePorts(1).getFirst(), "--tag=zone=a");
    }

    private static DaemonProcess startDaemon(Path directory, String name, int port, String... options) {
        DaemonProcess started = new DaemonProcess(directory, name, port, List.of(), options).start();
        started.awaitReady();
        return started;
    }

    @BeforeEach
    void createHost(@TempDir Path home) throws IOException {
        host = new JobHost(home, daemon);
        prefix = home.getFileName() + "/";
    }

    /// The job writes to the directory with its name.
    private void job(String name, String settings) throws IOException {
        host.write("jobs/" + name + ".toml", """
            sources = ["%1$sbase/", "%1$s{zone}/"]
            directory = "../%2$s"
            %3$s
            """.formatted(prefix, name, settings));
    }

    private void set(String name, String value) {
        host.rumor("set", prefix + name, value);
    }

    private JobHost.Result apply(String... options) {
        return host.run(Stream.concat(Stream.of("apply", host.path("jobs")), Stream.of(options))
                .toArray(String[]::new));
    }

    private void reload() {
        int before = host.log().length();
        host.process().signal("HUP");
        await().untilAsserted(() -> assertThat(host.log().substring(before)).contains("reloaded after SIGHUP"));
    }

    @Test
    void aHangingOrFailingJobDelaysNoOther() throws IOException {
        host.install("hang", "echo yes >hangs; until [ -e go ]; do sleep 0.1; done; echo ended >hangs");
        job("hanging", "reload = 'hang'\ntimeout = '1h'");
        job("failing", "check = 'false'");
        job("working", "");
        set("base/value", "1");
        host.start();
        host.awaitFile("hangs", "yes");
        host.awaitFinding("failing", "exit code 1");

        set("base/value", "2");
        host.awaitFile("working/value", "2");

        job("hanging", "");
        reload();
        set("base/value", "3");
        host.awaitFile("working/value", "3");

        host.write("go", "");
        host.awaitFile("hanging/value", "3");
        host.awaitFile("hangs", "ended");
    }

    @Test
    void sighupReadsWrongChangedAddedAndRemovedJobs() throws IOException {
        for (String name : List.of("wrong", "changed", "removed")) {
            job(name, "");
        }
        set("base/value", "1");
        host.start();
        host.awaitLog("wrong: applied", "changed: applied", "removed: applied");

        job("wrong", "relaod = 'true'");
        job("changed", "files = ['./local.peb']");
        host.write("jobs/local.peb", "first {{ key('value') }}");
        job("added", "");
        host.delete("jobs/removed.toml");
        reload();
        host.awaitLog("wrong.toml", "line 3", "relaod", "the previous version continues");
        host.awaitFinding("wrong.toml", "line 3", "relaod");
        await().untilAsserted(() -> assertThat(host.rumor("usage", prefix)).doesNotContain("removed: applied"));
        set("base/value", "2");
        host.awaitFile("wrong/value", "2");
        host.awaitFile("added/value", "2");
        host.awaitFile("changed/local", "first 2");

        job("wrong", "");
        host.write("jobs/local.peb", "second {{ key('value') }}");
        host.write("added/value", "edited");
        reload();
        host.awaitFile("changed/local", "second 2");
        host.awaitFile("added/value", "2");
        host.awaitNoFinding();
        assertThat(host.home.resolve("changed/value")).doesNotExist();
        assertThat(host.read("removed/value")).isEqualTo("1");
    }

    @Test
    void aJobAndADryRunUseTheZoneOfTheirMember() throws IOException {
        job("site", "");
        set("base/value", "default");
        set("b/value", "special");
        int port = DaemonProcess.freePorts(1).getFirst();
        String seeds = "--seeds=" + daemon.address();
        try (DaemonProcess before = startDaemon(host.home, "n2", port, seeds, "--tag=zone=b");
                JobHost second = new JobHost(host.home, before)) {
            await().untilAsserted(() -> assertThat(
                            apply("--dry-run", "--show-values", "--as=n2").expect(0))
                    .contains("special"));
            assertThat(apply("--dry-run", "--show-values").expect(0))
                    .contains("default")
                    .doesNotContain("special");
            assertThat(apply("--dry-run", "--as=n3").expect(1)).contains("no member has the name 'n3'");

            second.start();
            second.awaitFile("site/value", "special");
            before.signal("TERM");
            before.exitCode();
            try (DaemonProcess after = startDaemon(host.home, "n2", port, seeds, "--tag=zone=c");
                    RumorClient client = after.client()) {
                second.awaitFile("site/value", "default");
                set("c/value", "moved");
                second.awaitFile("site/value", "moved");
                client.leave(TestTimeout.LIMIT);
            }
        }
    }

    @Test
    void aBurstCausesAtMostOneReloadInEachPause() throws IOException {
        host.install("load", "cat site/value >>history; cp site/value loaded");
        job("site", "reload = 'load'");
        set("base/value", "0\n");
        host.start();
        host.awaitFile("loaded", "0");

        long start = System.nanoTime();
        try (RumorClient client = daemon.client()) {
            for (int k = 1; k <= 200; k++) {
                client.set(prefix + "base/value", (k + "\n").getBytes(UTF_8));
            }
        }
        host.awaitFile("loaded", "200");
        long pauses = Duration.ofNanos(System.nanoTime() - start).toSeconds();
        assertThat(host.read("history").lines().skip(1).count()).isLessThanOrEqualTo(pauses + 1);
    }

    @Test
    void aSingleRunSucceedsOnlyIfEachJobHasAppliedItsKeys() throws IOException {
        job("any", "reload = 'echo reload >>\"$RUMOR_DIRECTORY/../reloads\"'");
        job("strict", "files = ['value']\ncheck = 'grep -q good \"$RUMOR_DIRECTORY/value\"'");
        assertThat(apply("--once").expect(1)).contains("strict", "value");

        set("base/value", "good");
        apply("--once").expect(0);
        apply("--once").expect(0);
        assertThat(host.read("reloads")).hasLineCount(1);

        set("base/value", "bad");
        assertThat(apply("--once").expect(1)).contains("strict: check");
        assertThat(apply("--once").expect(1)).contains("strict: check");
        assertThat(host.read("strict/value")).isEqualTo("good");
        assertThat(host.read("any/value")).isEqualTo("bad");

        set("base/value", "good again");
        job("wrong", "check =");
        assertThat(apply("--once").expect(1)).contains("wrong.toml", "line 3");
        assertThat(host.read("strict/value")).isEqualTo("good again");
    }

    @Test
    void aDryRunPrintsTheDifferencesAndChangesNothing() throws IOException {
        String template = "# limits\nrate {{ key('rate') }}\n";
        String rate = " " + host.path("site/limits") + ":2  rate ";
        job("site", "files = ['*.peb']");
        set("base/limits.peb", template);
        set("base/rate", "1");
        assertThat(apply("--dry-run", "--show-values").expect(0)).contains("+" + rate + 1, "would change 1 file");
        assertThat(host.home.resolve("site")).doesNotExist();
        apply("--once").expect(0);
        assertThat(apply("--dry-run").expect(0)).contains("would change 0 files");

        job("site", "files = ['*.peb']\ncheck = 'false'");
        set("base/rate", "2");
        assertThat(apply("--dry-run", "--show-values").expect(0)).contains("-" + rate + 1, "+" + rate + 2);

        String with = "--with=" + prefix + "=" + host.path("config");
        host.write("config/base/limits.peb", template);
        assertThat(apply("--dry-run", with).expect(1)).contains("limits.peb", "line 2", "rate");
        host.write("config/a/rate", "3\n");
        assertThat(apply("--dry-run", "--show-values", with).expect(0)).contains("-" + rate + 2, "+" + rate + 3);
        assertThat(host.read("site/limits")).contains("rate 1");
    }
}
