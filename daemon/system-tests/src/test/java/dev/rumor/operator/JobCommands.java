package dev.rumor.operator;

import static dev.rumor.operator.Checker.require;
import static dev.rumor.operator.Model.APP;
import static dev.rumor.operator.Model.DB;
import static org.awaitility.Awaitility.await;

import dev.rumor.node.TestTimeout;
import dev.rumor.operator.Model.Commit;
import dev.rumor.operator.Model.Deployment;
import dev.rumor.operator.Terminal.Result;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The commands that change the keys of jobs, each with the meaning of its exit code 0.
final class JobCommands {

    enum Kind {
        /// Promises only that the keys are stored.
        WRITE,
        DEPLOYMENT,
        UNDO
    }

    enum Wait {
        NONE,
        FOR_ALL,
        IN_VAIN
    }

    /// @param keys all keys after the command
    record Change(String command, Kind kind, Map<String, String> keys, Wait waits) {}

    private final List<JobHost> hosts;
    private final Terminal terminal;
    private final Model model;
    private final Checker keyChecker;
    private final JobChecker checker;
    private int counter;

    JobCommands(List<JobHost> hosts, Terminal terminal, Model model, Checker keyChecker, JobChecker checker) {
        this.hosts = hosts;
        this.terminal = terminal;
        this.model = model;
        this.keyChecker = keyChecker;
        this.checker = checker;
    }

    /// A new cluster accepts deployments and grants when its version has risen.
    void awaitNewCluster() {
        await().pollInSameThread().untilAsserted(() -> hosts.forEach(host -> keyChecker.checkMembers(host.machine())));
        String command = "deploy " + checkOut(APP, Site.FIRST_KEYS) + " --dry-run";
        for (JobHost host : hosts) {
            keyChecker.awaitSuccess(
                    "a dry run", () -> terminal.run(host.machine(), command).succeeded());
        }
    }

    Change deploy(String prefix, Map<String, String> files, Grant signer, boolean prunes) {
        // A deployment may wait for a job with a fault. The model accepts both results.
        String deadline = hosts.stream().allMatch(JobHost::works) ? "" : " --deadline=10s";
        return signed("deploy --soak=200ms --json" + deadline, Kind.DEPLOYMENT, prefix, files, signer, prunes);
    }

    Change importSet(String prefix, Map<String, String> files, Grant signer) {
        return signed("import", Kind.WRITE, prefix, files, signer, true);
    }

    private Change signed(
            String verb, Kind kind, String prefix, Map<String, String> files, Grant signer, boolean prunes) {
        Commit commit = new Commit(Model.select(files, prefix), prefix.equals(APP) ? Set.of() : Set.of(DB), prunes);
        Map<String, String> keys = commit.applyTo(model.keys());
        checker.noteSigned(keys);
        String command =
                "%s %s --sign --token-file=./%s".formatted(verb, checkOut(prefix, commit.files()), signer.file());
        return change(command + (prunes ? " --prune" : ""), kind, keys);
    }

    /// Writes the directory, and returns the arguments that name it.
    private String checkOut(String prefix, Map<String, String> files) {
        String name = "commit" + ++counter;
        terminal.note(name + " has " + files);
        Path root = terminal.directory().resolve(name);
        files.forEach((key, value) -> TextFiles.write(root.resolve(key.substring(prefix.length())), value));
        return "./" + name + " --prefix=" + prefix;
    }

    Change set(String key, String value) {
        return change("set " + key + " " + value, Kind.WRITE, model.afterSet(key, value));
    }

    Change revert(String key) {
        return change("revert " + key, Kind.WRITE, model.afterRevert(key));
    }

    Change undoLast() {
        Deployment last = model.deployments().getLast();
        return change("rollout undo " + last.id(), Kind.UNDO, model.afterUndo(last));
    }

    private Change change(String command, Kind kind, Map<String, String> keys) {
        String message = "change" + ++counter;
        checker.noteMessage(message, keys);
        return new Change(command + " --message=" + message, kind, keys, Wait.NONE);
    }

    /// Adds `--wait handled`.
    ///
    /// @param canSucceed whether all jobs can apply the change
    Change waiting(Change change, boolean canSucceed) {
        if (!checker.knowsJobs()) {
            return change;
        }
        String command = change.command() + " --wait=handled --within=" + (canSucceed ? TestTimeout.OPTION : "1s");
        return new Change(command, change.kind(), change.keys(), canSucceed ? Wait.FOR_ALL : Wait.IN_VAIN);
    }

    /// Returns whether the cluster has stored the change.
    boolean run(Machine asked, Change change) {
        return accept(change, execute(asked, change));
    }

    /// Runs the command, and makes the checks that must hold at the moment of its end.
    Result execute(Machine asked, Change change) {
        Result result = terminal.run(asked, change.command());
        require(result.exitCode() != 2, "invalid command line: %s", result.errors());
        if (result.succeeded() && change.waits() != Wait.NONE) {
            checker.checkHandled(change.keys());
        }
        if (result.succeeded() && change.kind() == Kind.DEPLOYMENT) {
            checker.checkHealthyHosts(rolloutOf(result), change.keys());
        }
        return result;
    }

    /// Lets the model follow the result, and returns whether the cluster has stored the change. A command that fails
    /// changes no key, unless it has only waited for the jobs in vain.
    boolean accept(Change change, Result result) {
        hosts.forEach(host -> host.machine().awaitReplication());
        Map<String, String> stored = hosts.getFirst().machine().stableKeys();
        boolean isStored = result.succeeded() || change.waits() != Wait.NONE && stored.equals(change.keys());
        boolean isFalseAlarm = isStored && !result.succeeded() && change.waits() == Wait.FOR_ALL;
        require(!isFalseAlarm, "false alarm: all jobs work, but the change is not handled: %s", result);
        if (isStored && change.kind() == Kind.DEPLOYMENT) {
            model.deploy(rolloutOf(result).path("id").asString(""), new Commit(change.keys(), Set.of(), true));
        } else if (isStored) {
            model.advance(change.keys());
        }
        keyChecker.checkKeys(model);
        if (result.succeeded() && change.kind() != Kind.WRITE) {
            checker.checkInstalled(model.keys(), "false success");
        }
        return isStored;
    }

    /// The last state of the rollout in the output of `deploy`.
    private JsonNode rolloutOf(Result result) {
        return result.output().reversed().stream()
                .map(JsonMapper.shared()::readTree)
                .filter(line -> line.has("id"))
                .findFirst()
                .orElseGet(JsonMapper.shared()::missingNode);
    }
}
