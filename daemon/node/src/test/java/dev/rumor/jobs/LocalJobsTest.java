package dev.rumor.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.api.JobConnection;
import dev.rumor.api.JobWatch;
import dev.rumor.client.Finding;
import dev.rumor.client.RecordId;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobFiles;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.consumers.JobReport.Result;
import dev.rumor.client.internal.ConsumerResults;
import dev.rumor.client.security.Rights;
import dev.rumor.keys.replica.MemberEntries;
import dev.rumor.proto.entries.v1.JobValue;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.entries.JobEntry;
import dev.rumor.wire.questions.JobCodec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.helpers.NOPLogger;

/// The jobs of one node, with a clock of their own.
class LocalJobsTest {

    private static final Result APPLIED = Result.of("cursor", "");
    private static final Rights PROXY = rights("proxy", "get web/");

    private static final ClientProcess PROCESS = new ClientProcess(1, "", false);

    private final AtomicLong clock = new AtomicLong();
    private final LocalJobs jobs =
            new LocalJobs("n1", new Node(), clock::get, () -> null, () -> null, _ -> {}, NOPLogger.NOP_LOGGER);

    @BeforeEach
    void load() {
        jobs.adopt(List.of());
    }

    private static final class Node implements LocalJobs.Host {

        @Override
        public CompletableFuture<Void> changed() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public boolean isCurrent(MemberEntries.Known<JobEntry> own) {
            return true;
        }
    }

    private static Rights rights(String name, String rules) {
        return new Rights(name, Rights.parseRules(List.of(rules.split(" "))));
    }

    private static JobReport idle(String file, String directory, List<String> prefixes, Result result) {
        return new JobReport(
                false,
                file,
                directory,
                prefixes,
                List.of(),
                result,
                Optional.empty(),
                JobReport.Activity.IDLE,
                JobReport.Flags.NONE);
    }

    private static JobReport report(String name, Result result) {
        return idle("/jobs/" + name + ".toml", "/etc/" + name, List.of("web/"), result);
    }

    private JobConnection connect(String name, Rights rights, JobReport report) {
        JobConnection connection = jobs.connect(name, "", () -> rights);
        connection.report(report, PROCESS, "");
        return connection;
    }

    private JobConnection run(String name, Rights rights) {
        JobConnection connection = connect(name, rights, report(name, APPLIED));
        connection.watching();
        return connection;
    }

    private void pass(int seconds) {
        clock.addAndGet(Duration.ofSeconds(seconds).toNanos());
        for (int k = 0; k < seconds; k++) {
            jobs.tick();
        }
    }

    private List<String> states() {
        return jobs.map(job -> job.status().description()).values().stream()
                .sorted()
                .toList();
    }

    private List<String> names() {
        return jobs.entries().values().stream().map(JobEntry::name).sorted().toList();
    }

    @Test
    void aStoppedJobHasAFindingThatNamesItsRemoval() {
        run("ada's web", PROXY).close("", true);
        assertThat(jobs.stopped()).containsExactly(new JobWatch("ada's web", List.of("web/"), true));
        assertThat(jobs.findings()).isEmpty();

        pass(7_200);
        assertThat(jobs.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.message()).isEqualTo("the job ada's web: stopped for 2 h");
            assertThat(finding.remedy()).endsWith("rumor consumers remove 'job:ada'\\''s web' --host n1");
        });
    }

    @Test
    void aJobThatCrashesAtEachStartRemainsStopped() {
        run("web", PROXY).close("", true);
        for (int k = 0; k < 4; k++) {
            pass(3);
            connect("web", PROXY, report("web", Result.NONE)).close("", true);
        }
        assertThat(jobs.findings()).extracting(Finding::message).containsExactly("the job web: stopped for 12 s");
    }

    @ParameterizedTest
    @CsvSource({"false, false, true", "true, false, false", "false, true, false"})
    void aJobThatLosesItsConnectionDuringAChangeHasAnUnknownVersion(
            boolean gotKeys, boolean isBehind, boolean isKnown) {
        JobConnection connection = run("web", PROXY);
        LocalJob job = jobs.map(each -> each).values().iterator().next();
        job.setInstalled(Optional.of(ConsumerResults.change(new RecordId("n1~k3f9x2", 1), Instant.EPOCH, "", false)));
        connection.report(report("web", new Result("cursor", "", Optional.empty(), isBehind, false)), PROCESS, "");
        if (gotKeys) {
            connection.keysSent();
        }
        connection.close("its credentials have changed", true);
        connect("web", PROXY, report("web", Result.of("", "cannot run"))).close("", true);
        assertThat(job.status().installed().isPresent()).isEqualTo(isKnown);

        run("web", PROXY);
        assertThat(job.status().installed()).isPresent();
    }

    @Test
    void aRefusedJobHasAFindingAtOnce() {
        run("web", PROXY).close("its credentials have changed", true);

        assertThat(jobs.findings())
                .extracting(Finding::message)
                .singleElement()
                .asString()
                .endsWith("have changed");
    }

    @Test
    void aJobThatIsSilentOrCannotRunIsNotRunning() {
        JobConnection silent = run("web", PROXY);
        pass(61);
        assertThat(states()).containsExactly("stuck: silent for more than a minute");
        silent.close("", true);

        Result cannotRun = Result.of("", "no tag");
        connect("web", PROXY, idle("/jobs/web.toml", "/etc/web", List.of(), cannotRun));
        assertThat(states()).containsExactly("failing: no tag");
        assertThat(jobs.stopped()).containsExactly(new JobWatch("web", List.of("web/"), true));
    }

    @Test
    void editedFilesAreNotHandledButAnOmittedInstanceIs() {
        JobConnection connection = run("web", PROXY);
        connection.report(report("web", APPLIED), PROCESS, "another program has changed a file");
        assertThat(jobs.map(job -> job.result(_ -> true, Set.of()).state()).values())
                .containsExactly("failing");

        connection.report(
                report("web", new Result("cursor", "", Optional.empty(), false, true)), PROCESS, "left out n7");
        assertThat(jobs.map(job -> job.result(_ -> true, Set.of()).state()).values())
                .containsExactly("handled");
    }

    @Test
    void aNewTokenContinuesTheJobOnlyIfItMayGetTheKeys() {
        run("web", PROXY).close("", true);
        run("web", rights("renewed", "get web/")).close("", true);
        assertThat(states()).containsExactly("stopped for 1 s");

        run("web", rights("stranger", "get other/"));
        assertThat(states()).containsExactly("running", "stopped for 1 s");
    }

    @Test
    void aJobCountsOnlyForKeysThatItsClientMayGetOrHasGot() {
        run("web", PROXY).close("", true);
        run("web", rights("proxy", "get other/"));
        run("part", rights("part", "get web/a/"));

        assertThat(jobs.entries().values())
                .extracting(JobEntry::prefixes)
                .containsExactlyInAnyOrder(List.of("web/"), List.of("web/a/"));
    }

    @Test
    void aStartRemovesOnlyTheStoppedJobsOfItsClientAndItsPath() {
        List.of("kept", "invalid", "moved", "gone")
                .forEach(name -> run(name, PROXY).close("", true));
        run("foreign", rights("other", "get web/")).close("", true);
        connect("elsewhere", PROXY, idle("/jobs/sub/a.toml", "/a", List.of(), APPLIED))
                .close("", true);
        JobConnection running = run("running", PROXY);
        JobFiles files = new JobFiles(
                "/jobs",
                List.of(
                        new JobFiles.Definition("/jobs/kept.toml", Optional.of("/etc/kept"), false),
                        new JobFiles.Definition("/jobs/invalid.toml", Optional.empty(), false),
                        new JobFiles.Definition("/jobs/moved.toml", Optional.of("/srv/moved"), false)));

        assertThat(jobs.retain("proxy", files, PROCESS).join()).isFalse();
        assertThat(names()).containsExactly("elsewhere", "foreign", "invalid", "kept", "running");
        running.close("", true);
        assertThat(jobs.retain("proxy", files, PROCESS).join()).isTrue();
        assertThat(names()).doesNotContain("running");
    }

    @Test
    void theStoredFormOfAWatchHasADashForItsFile() throws Exception {
        connect("flags", PROXY, JobReport.ofWatch("web/", Result.NONE, JobReport.Flags.NONE));
        JobEntry entry = jobs.entries().get(LocalJobs.name(JobDescriptions.id("flags", "-[web/]")));

        assertThat(entry.isWatch()).isTrue();
        assertThat(entry.file()).isEmpty();
        assertThat(JobValue.parseFrom(entry.encode()).getFile()).isEqualTo("-");
        assertThat(JobEntry.decode(entry.encode())).contains(entry);
    }

    @Test
    void tooManyJobsHaveAFindingAndTheOthersFitIntoOneAnswer() {
        Result failed = Result.of("cursor", "😀".repeat(1_000));
        for (int k = 0; k <= JobCodec.MAX_JOBS; k++) {
            connect("j" + k, PROXY, report("j" + k, failed));
        }
        var change = ConsumerResults.change(
                new RecordId("n".repeat(64) + "~k3f9x2", 1), Instant.now(), "😀".repeat(300), false);
        byte[] answer = JobCodec.encodeAnswers(
                jobs.map(job -> {
                    job.setInstalled(Optional.of(change));
                    return job.status();
                }),
                OptionalLong.of(0));

        assertThat(jobs.findings())
                .extracting(Finding::message)
                .singleElement()
                .asString()
                .contains("at most 256");
        assertThat(answer.length).isLessThan(Message.QueryAnswer.MAX_BYTES);
        assertThat(JobCodec.decodeAnswers(answer).orElseThrow()).hasSize(JobCodec.MAX_JOBS);
    }

    // --- processes

    private JobConnection run(ClientProcess process) {
        JobConnection connection = jobs.connect("web", "", () -> PROXY);
        connection.report(report("web", APPLIED), process, "");
        connection.watching();
        return connection;
    }

    private List<String> results() {
        return List.copyOf(
                jobs.map(job -> job.result("cursor"::equals, Set.of()).state()).values());
    }

    @Test
    void twoProcessesOfADurableJobAreAFindingAndOneDoesNotHideTheCrashOfTheOther() {
        run(ClientProcess.create("pod-1", false));
        JobConnection second = run(ClientProcess.create("pod-2", false));
        pass(10);
        assertThat(jobs.findings())
                .extracting(Finding::remedy)
                .singleElement()
                .asString()
                .contains("--temporary");

        second.close("", true);
        pass(10);
        assertThat(results()).containsExactly("stopped");
    }

    @Test
    void aTemporaryJobEndsWithItsLastProcess() {
        List<ClientProcess> pods = List.of(ClientProcess.create("pod-1", true), ClientProcess.create("pod-2", true));
        List<JobConnection> connections = pods.stream().map(this::run).toList();
        pass(10);
        assertThat(states()).containsExactly("running (2 processes)");
        assertThat(jobs.findings()).isEmpty();

        jobs.endProcess(pods.get(0).id());
        connections.get(0).close("", true);
        assertThat(results()).containsExactly("handled");

        jobs.endProcess(pods.get(1).id());
        connections.get(1).close("", true);
        pass(3);
        assertThat(names()).isEmpty();
    }

    @Test
    void aCrashedTemporaryJobIsStoppedUntilItsSuccessorConnects() {
        run(ClientProcess.create("pod-1", true)).close("", true);
        pass(60);
        run(ClientProcess.create("pod-2", true));
        assertThat(results()).containsExactly("stopped");
        run(ClientProcess.create("pod-1", true));
        assertThat(results()).containsExactly("handled");
    }

    @Test
    void aCrashedTemporaryJobEndsAfterTenMinutes() {
        run(ClientProcess.create("pod-1", true)).close("", true);
        pass(600);
        assertThat(results()).containsExactly("stopped");
        pass(1);
        assertThat(names()).isEmpty();
    }

    @Test
    void aTemporaryJobWhoseFileReturnsAtOnceRunsAgain() {
        ClientProcess process = ClientProcess.create("pod-1", true);
        JobConnection first = run(process);
        jobs.retain("proxy", new JobFiles("/jobs", List.of()), process);
        first.close("", true);
        run(process);
        pass(5);
        assertThat(results()).containsExactly("handled");
    }

    @Test
    void aTemporaryProcessRetiresNoDurableJob() {
        run("web", PROXY).close("", true);
        jobs.retain("proxy", new JobFiles("/jobs", List.of()), ClientProcess.create("pod-1", true));
        assertThat(names()).containsExactly("web");
    }

    private JobConnection watch(ClientProcess process, String cursor) {
        JobConnection connection = jobs.connect("shop", "", () -> PROXY);
        connection.report(JobReport.ofWatch("web/", Result.of(cursor, ""), JobReport.Flags.NONE), process, "");
        return connection;
    }

    @Test
    void aWatchThatHasClosedWithOldValuesDelaysAWaitUntilItCannotReturn() {
        watch(ClientProcess.create("", true), "cursor");
        watch(ClientProcess.create("", true), "cursor").close("", true);
        assertThat(results()).containsExactly("handled");

        ClientProcess returning = ClientProcess.create("", true);
        watch(returning, "old").close("", true);
        watch(returning, "").close("", true);
        assertThat(results()).containsExactly("waiting");
        pass(3);
        assertThat(results()).containsExactly("handled");
    }

    @Test
    void aWatchThatHasClosedWithoutAResultCanHaveEarlierValues() {
        watch(ClientProcess.create("", true), "cursor");
        watch(ClientProcess.create("", true), "").close("", true);
        assertThat(results()).containsExactly("waiting");
    }

    @Test
    void eachPrefixOfANameIsAnotherWatch() {
        watch(ClientProcess.create("", true), "cursor");
        jobs.connect("shop", "", () -> PROXY)
                .report(
                        JobReport.ofWatch("web/limits/", Result.of("cursor", "no"), JobReport.Flags.NONE),
                        ClientProcess.create("", true),
                        "");
        assertThat(results()).containsExactlyInAnyOrder("handled", "failed");
    }
}
