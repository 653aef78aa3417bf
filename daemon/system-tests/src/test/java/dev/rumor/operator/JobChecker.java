package dev.rumor.operator;

import static dev.rumor.operator.Checker.FILE_POLL;
import static dev.rumor.operator.Checker.require;
import static org.awaitility.Awaitility.await;

import dev.rumor.operator.JobHost.Fault;
import dev.rumor.operator.Terminal.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The invariants of jobs. They do not depend on the action that came before, and each message begins with the name
/// of the violated one.
final class JobChecker {

    private final List<JobHost> hosts;
    private final Terminal terminal;
    private final Checker checker;
    private final List<Map<String, String>> signedSets = new ArrayList<>();
    private final Map<String, Map<String, String>> keysByMessage = new HashMap<>();
    private final Duration commandPoll;
    private final boolean knowsJobs;

    JobChecker(List<JobHost> hosts, Terminal terminal, Checker checker) {
        this.hosts = hosts;
        this.terminal = terminal;
        this.checker = checker;
        // Each command of another build starts a JVM.
        commandPoll = Duration.ofMillis(terminal.testsThisBuild() ? 500 : 3_000);
        knowsJobs = terminal.testsThisBuild()
                || terminal.runLocally("deploy --help").contains("handled");
    }

    /// Releases before 0.6 have neither `--wait handled` nor `rumor consumers`. They must fail for their results, not
    /// for an unknown option.
    boolean knowsJobs() {
        return knowsJobs;
    }

    void noteMessage(String message, Map<String, String> keys) {
        keysByMessage.put(message, keys);
    }

    /// Permits programs to get these keys.
    void noteSigned(Map<String, String> keys) {
        signedSets.add(keys);
    }

    private List<JobHost> working() {
        return hosts.stream().filter(JobHost::works).toList();
    }

    /// Waits for the connections after a start. Without them, a deployment would not know all of its gates.
    void awaitConnections() {
        await().pollInSameThread()
                .failFast(this::checkProcesses)
                .untilAsserted(() -> hosts.forEach(host -> checkConnections(host.machine())));
    }

    private void checkConnections(Machine machine) {
        checker.checkMembers(machine);
        JsonNode usage = JsonMapper.shared().readTree(machine.request("GET", "/v1/usage?prefix=" + Site.BASE));
        List<String> connected = usage.path("hosts")
                .valueStream()
                .filter(each -> each.findValuesAsString("kind").contains("command"))
                .map(each -> each.path("name").asString())
                .toList();
        working().forEach(host -> require(connected.contains(host.toString()), "no job of %s in %s", host, usage));
    }

    private void checkProcesses() {
        for (JobHost host : hosts) {
            boolean runs = host.fault() == Fault.KILLED || host.process().isAlive();
            require(runs, "ended job: %s has logged %s", host, host.process().errorLines());
        }
    }

    /// Each job without a fault installs the keys, and would also do so on a new host.
    void checkInstalled(Map<String, String> keys, String invariant) {
        checkProcesses();
        checker.eventually(FILE_POLL, () -> working().forEach(host -> checkHost(host, keys, invariant)));
        JobHost host = working().getFirst();
        checker.eventually(commandPoll, () -> {
            Result result = terminal.run(host.machine(), "apply " + host.freshJob() + " --dry-run");
            require(result.succeeded(), "%s: a new host would get no files: %s", invariant, result.errors());
        });
    }

    /// After `--wait handled`, all programs have the keys, whatever their faults. This check grants no time.
    void checkHandled(Map<String, String> keys) {
        hosts.forEach(host -> checkKeyFiles(host, keys, "false 'handled'"));
    }

    /// A completed deployment calls a host healthy only if the host has the keys. This check grants no time.
    void checkHealthyHosts(JsonNode rollout, Map<String, String> keys) {
        List<String> healthy = rollout.path("hosts")
                .valueStream()
                .filter(each -> each.path("state").asString().equals("healthy"))
                .map(each -> each.path("name").asString())
                .toList();
        hosts.stream()
                .filter(host -> !host.works() && healthy.contains(host.toString()))
                .forEach(host -> checkKeyFiles(host, keys, "false 'healthy'"));
    }

    private static void checkHost(JobHost host, Map<String, String> keys, String invariant) {
        checkKeyFiles(host, keys, invariant);
        require(host.hasLocalFile(), "%s: %s lacks the local file of its job", invariant, host);
        require(host.isPrivate(), "%s: a file of %s lacks the mode of its job", invariant, host);
    }

    private static void checkKeyFiles(JobHost host, Map<String, String> keys, String invariant) {
        String expected = host.filesFor(keys);
        for (String files : List.of(host.files(), host.loaded())) {
            require(files.equals(expected), "%s: %s has '%s' instead of '%s'", invariant, host, files, expected);
        }
    }

    /// A program gets only complete sets that the operator has signed.
    void checkSeenSets() {
        for (JobHost host : hosts) {
            List<String> permitted = signedSets.stream().map(host::filesFor).toList();
            for (String files : host.seen()) {
                require(permitted.contains(files), "unsigned files: the program of %s has got '%s'", host, files);
            }
        }
    }

    /// A bad value reaches at most one program.
    void checkContained(List<String> badValues) {
        for (String value : badValues) {
            List<JobHost> reached = hosts.stream()
                    .filter(host -> host.seen().stream().anyMatch(files -> files.contains(value)))
                    .toList();
            require(reached.size() <= 1, "no containment: '%s' has reached the programs of %s", value, reached);
        }
    }

    /// `rumor doctor` names the job of each host with wrong files. If the keys are signed, it names no job that
    /// works, and says "ok" if all work.
    void checkDoctor(Map<String, String> keys, boolean areSigned, Machine asked) {
        checker.eventually(commandPoll, () -> {
            Result result = terminal.run(asked, Checker.DOCTOR);
            JsonNode report = result.lastJson();
            report.path("findings").forEach(finding -> terminal.note("  " + finding));
            for (JobHost host : hosts) {
                if (result.succeeded() || !namesJob(report, host)) {
                    checkHost(host, keys, "silent doctor");
                } else {
                    require(!areSigned || !host.works(), "false alarm: doctor names %s: %s", host, report);
                }
            }
            boolean isRepaired = areSigned && working().equals(hosts);
            require(result.succeeded() || !isRepaired, "false alarm: doctor is not ok after all repairs: %s", report);
        });
    }

    private static boolean namesJob(JsonNode report, JobHost host) {
        return report.path("findings")
                .valueStream()
                .anyMatch(finding -> finding.path("member").asString("").equals(host.toString())
                        && finding.path("message").asString().contains(JobHost.JOB));
    }

    /// `rumor consumers` lists each job once, also a stopped one, and claims no version that a program lacks.
    void checkConsumers(Map<String, String> keys, Machine asked) {
        if (knowsJobs) {
            checker.eventually(commandPoll, () -> {
                JsonNode jobs =
                        terminal.run(asked, "consumers --json").lastJson().path("jobs");
                List<String> listed =
                        jobs.findValuesAsString("host").stream().sorted().toList();
                require(listed.equals(hosts.stream().map(JobHost::toString).toList()), "unknown job: %s", jobs);
                jobs.forEach(job -> checkListed(
                        job, hosts.get(listed.indexOf(job.path("host").asString())), keys));
            });
        }
    }

    private void checkListed(JsonNode job, JobHost host, Map<String, String> keys) {
        Map<String, String> claimed =
                keysByMessage.get(job.path("installed").path("message").asString(""));
        require(claimed != null || !host.works(), "unknown version: consumers lists %s", job);
        boolean isTrue = claimed == null || host.filesFor(claimed).equals(host.loaded());
        require(isTrue, "false version: %s has loaded '%s', but consumers lists %s", host, host.loaded(), job);
        if (!job.path("needs_attention").asBoolean()) {
            checkHost(host, keys, "false version: consumers lists " + job);
        }
    }

    void awaitAccepted(Grant grant) {
        checker.eventually(FILE_POLL, () -> checkStatus(grant, 200));
    }

    void awaitRefused(Grant grant) {
        checker.eventually(FILE_POLL, () -> checkRefused(grant));
    }

    void checkRefused(Grant grant) {
        checkStatus(grant, 401);
    }

    private void checkStatus(Grant grant, int expected) {
        for (JobHost host : hosts) {
            int status = host.machine().statusFor(grant.bearer());
            require(
                    status == expected,
                    "wrong access: %s answers %s with %d, not %d",
                    host,
                    grant.name(),
                    status,
                    expected);
        }
    }
}
