package dev.rumor.operator;

import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.operator.Machine.Fault;
import dev.rumor.operator.Terminal.Result;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Compares the machines with the model.
///
/// @param patience the time for which watchers and `rumor doctor` may lag. Only a failing check waits for so long.
record Checker(List<Machine> machines, Terminal terminal, Duration patience) {

    /// The restarts cause `flapping`, and `disk` depends on the computer that runs the test.
    static final String DOCTOR = "doctor --json --ignore=flapping --ignore=disk";

    static final Duration FILE_POLL = Duration.ofMillis(100);
    private static final Duration COMMAND_POLL = Duration.ofSeconds(2);

    static void require(boolean condition, String format, Object... arguments) {
        if (!condition) {
            throw new AssertionError(format.formatted(arguments));
        }
    }

    /// Waits for the connections after a start. Without them, a deployment would not know all of its hosts.
    void awaitConnections() {
        await().pollInSameThread()
                .failFast(() -> machines.forEach(Checker::checkWatcherRuns))
                .untilAsserted(() -> machines.forEach(this::checkConnections));
    }

    void checkMembers(Machine machine) {
        String members = machine.request("GET", "/v1/members");
        boolean hasAll =
                count(members, "state", "active") >= machines.size() && count(members, "reachability", "absent") == 0;
        require(hasAll, "%s lacks a member: %s", machine, members);
    }

    private void checkConnections(Machine machine) {
        checkMembers(machine);
        String usage = machine.request("GET", "/v1/usage?prefix=" + Model.WEB);
        require(count(usage, "kind", "command") == machines.size(), "a watcher does not connect: %s", usage);
    }

    private static int count(String json, String field, String value) {
        return Collections.frequency(JsonMapper.shared().readTree(json).findValuesAsString(field), value);
    }

    /// Each daemon has exactly the expected keys. This check grants no time beyond the replication.
    void checkKeys(Model model) {
        machines.forEach(Machine::awaitReplication);
        for (Machine machine : machines) {
            Map<String, String> keys = machine.stableKeys();
            require(!machine.request("GET", "/v1/members").contains(Fleet.SPARE), "the drill has joined production");
            require(keys.equals(model.keys()), "wrong keys: %s has %s instead of %s", machine, keys, model.keys());
        }
    }

    /// After a successful deployment, the command of each watcher has accepted the changes that it may get.
    void checkDeployed(Model model, Set<String> changed) {
        for (Machine machine : machines) {
            eventually(FILE_POLL, () -> {
                Map<String, String> loaded = machine.watcher().loaded();
                boolean hasAll = changed.stream()
                        .filter(key -> key.startsWith(machine.readablePrefix()))
                        .allMatch(key ->
                                Objects.equals(loaded.get(key), model.keys().get(key)));
                require(hasAll, "untested deployment: %s has loaded %s instead of %s", machine, loaded, model.keys());
            });
        }
    }

    /// Each watcher whose command can succeed has the keys that it may get, and keeps the files of the others.
    void checkWatchers(Model model) {
        for (Machine machine : machines) {
            checkWatcherRuns(machine);
            if (machine.fault() != Fault.BROKEN_COMMAND && !model.hasBadValue()) {
                eventually(FILE_POLL, () -> checkFiles(machine, model));
            }
        }
    }

    private static void checkWatcherRuns(Machine machine) {
        Program process = machine.watcher().process();
        require(process.isAlive(), "the watcher of %s has ended: %s", machine, process.errorLines());
    }

    private static void checkFiles(Machine machine, Model model) {
        Map<String, String> expected = Model.select(model.keys(), machine.readablePrefix());
        for (Map<String, String> files :
                List.of(machine.watcher().files(), machine.watcher().loaded())) {
            boolean areCurrent = Model.select(files, machine.readablePrefix()).equals(expected);
            require(areCurrent, "stale watcher: %s has %s instead of %s", machine, files, expected);
            boolean areKept = files.keySet().containsAll(machine.keptFiles());
            require(areKept, "a lost right has deleted files: %s has only %s", machine, files);
        }
    }

    /// `rumor doctor` names each wrong machine, and says "ok" if no fault is left.
    ///
    /// @return whether it has said "ok"
    boolean checkDoctor(Model model, Machine asked) {
        boolean isRepaired = !model.hasBadValue() && machines.stream().allMatch(each -> each.fault() == Fault.NONE);
        AtomicBoolean isOk = new AtomicBoolean();
        eventually(COMMAND_POLL, () -> {
            Result result = terminal.run(asked, DOCTOR);
            JsonNode report = result.lastJson();
            report.path("findings").forEach(finding -> terminal.note("  " + finding));
            // A late answer of a member must not count as the report of its fault.
            require(!report.findValuesAsString("kind").contains("unknown"), "doctor lacks an answer: %s", report);
            List<String> named = result.succeeded() ? List.of() : report.findValuesAsString("member");
            machines.stream()
                    .filter(machine -> !named.contains(machine.toString()))
                    .forEach(machine -> checkNeedsNoFinding(machine, model));
            require(result.succeeded() || !isRepaired, "doctor is not ok after all repairs: %s", report);
            isOk.set(result.succeeded());
        });
        return isOk.get();
    }

    private static void checkNeedsNoFinding(Machine machine, Model model) {
        require(machine.fault() != Fault.DAMAGED_FILE, "doctor misses an invalid file on %s", machine);
        for (Map<String, String> files :
                List.of(machine.watcher().loaded(), machine.watcher().files())) {
            Map<String, String> expected = Model.select(model.keys(), Model.APP);
            // A watcher needs no file for a key that it may not get, but a file that it has must be current.
            expected.keySet().removeIf(key -> !key.startsWith(machine.readablePrefix()) && !files.containsKey(key));
            require(files.equals(expected), "doctor misses stale files: %s has %s, not %s", machine, files, expected);
        }
    }

    void awaitSuccess(String description, BooleanSupplier command) {
        eventually(COMMAND_POLL, () -> require(command.getAsBoolean(), "%s does not succeed", description));
    }

    void eventually(Duration interval, ThrowingRunnable check) {
        try {
            await().atMost(patience).pollInSameThread().pollInterval(interval).untilAsserted(check);
        } catch (ConditionTimeoutException timeout) {
            if (timeout.getCause() instanceof AssertionError violation) {
                throw violation;
            }
            throw timeout;
        }
    }
}
