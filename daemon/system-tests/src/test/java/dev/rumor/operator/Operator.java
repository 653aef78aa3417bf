package dev.rumor.operator;

import static dev.rumor.operator.Checker.require;
import static dev.rumor.operator.Model.APP;
import static dev.rumor.operator.Model.BAD;
import static dev.rumor.operator.Model.DB;
import static dev.rumor.operator.Model.WEB;

import dev.rumor.operator.Machine.Fault;
import dev.rumor.operator.Model.Commit;
import dev.rumor.operator.Model.Deployment;
import dev.rumor.operator.Model.Moment;
import dev.rumor.operator.Terminal.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Performs actions with random arguments. The model follows each command with exit code 0, and any other command
/// must leave the keys as they are.
final class Operator implements Scenario<Action> {

    private record Backup(String file, Model content) {}

    private record Job(Commit commit, Result result) {}

    private record Edit(String file, String text) {}

    private static final List<String> WEB_KEYS = List.of(WEB + "rate", WEB + "site", WEB + "flag");
    private static final List<String> DB_KEYS = List.of(DB + "host", DB + "port");

    /// Each commit has this file. A deployment skips it, so the operator sets its key.
    private static final String HIDDEN = WEB + ".htpasswd";

    private static final List<Edit> VALID_EDITS = List.of(
            new Edit("services/optional.json", ""),
            new Edit(Machine.SERVICE, "{\"service\": {\"name\": \"web\", \"port\": 8080}}"),
            new Edit(Machine.SETTINGS, "retain-for=7d"));

    private static final List<Edit> INVALID_EDITS = List.of(
            new Edit(Machine.SECRET, "short"),
            new Edit(Machine.ACCESS, "web gte app/"),
            new Edit(Machine.SERVICE, "{\"service\": {"),
            new Edit(Machine.SETTINGS, "retain-for=soon"));

    private final Fleet fleet;
    private final Terminal terminal;
    private final Checker checker;
    private final Random random = new Random(0);
    private final List<Backup> backups = new ArrayList<>();
    private Model model = new Model();
    private BooleanSupplier lastCommand;
    private int counter;

    Operator(Fleet fleet, Terminal terminal, Duration patience) {
        this.fleet = fleet;
        this.terminal = terminal;
        checker = new Checker(fleet.machines(), terminal, patience);
    }

    @Override
    public void begin() {
        fleet.start();
        checker.awaitConnections();
        awaitDeployable();
        Map<String, String> files = Map.of(WEB + "rate", "v0", WEB + "site", "v0", DB + "host", "v0");
        // No command for the prefix may change the key 'apple'.
        require(
                deploy(new Commit(files, Set.of(HIDDEN), false)) && set("apple", "v0") && set(HIDDEN, "v0") && backUp(),
                "a command fails in a new cluster");
    }

    @Override
    public boolean step(Action action, long seed) {
        random.setSeed(seed);
        boolean hadEffect = perform(action);
        check();
        fleet.machines().stream().filter(_ -> random.nextInt(3) == 0).forEach(Machine::repair);
        if (random.nextBoolean()) {
            replaceBadValues();
        }
        checker.checkWatchers(model);
        return hadEffect;
    }

    @Override
    public Action ordinaryChange() {
        return Action.SET;
    }

    @Override
    public void repairAll() {
        fleet.machines().forEach(Machine::repair);
        replaceBadValues();
        checker.checkWatchers(model);
    }

    @Override
    public void end() {
        repairAll();
        check();
        fleet.machines().forEach(this::restartDaemon);
        check();
    }

    private void check() {
        checker.checkKeys(model);
        checker.checkWatchers(model);
        if (checker.checkDoctor(model, anyMachine())) {
            // A start is expensive, and the other daemons have already started with their current files.
            fleet.machines().stream().filter(Machine::isEditedSinceStart).forEach(this::restartDaemon);
        }
    }

    private boolean perform(Action action) {
        return switch (action) {
            case SET -> set(anyKey(), newValue());
            case SET_BAD_VALUE -> set(any(WEB_KEYS), BAD + ++counter);
            case DEPLOY -> deploy(commitWith(anyKey(), newValue()));
            case DEPLOY_BAD_VALUE -> !deploy(commitWith(any(WEB_KEYS), BAD + ++counter));
            case DEPLOY_CONCURRENTLY -> deployConcurrently();
            case PRUNE -> prune();
            case PRUNE_WITHOUT_SUBMODULE -> pruneWithoutSubmodule();
            case RETRY -> retry();
            case REVERT -> revertAnyKey();
            case REVERT_RETRIED_WRITE -> revertRetriedWrite();
            case REVERT_PREFIX -> revertPrefix();
            case UNDO -> undo();
            case BACKUP -> backUp();
            case RESTORE_PREFIX -> perform(Action.SET) && restorePrefix();
            case RESTORE_DRILL -> restoreDrill();
            case RESTORE_CLUSTER -> restoreCluster();
            case REVOKE_RIGHT -> revokeRight();
            case BREAK_COMMAND -> breakCommand();
            case EDIT_FILE -> editFile();
            case DAMAGE_FILE -> damageFile();
            case RESTART_DAEMON -> restartDaemon(anyMachine());
            case RESTART_WATCHER -> restartWatcher();
        };
    }

    /// Returns whether the command has succeeded and changed a key.
    private boolean write(String command, Supplier<Map<String, String>> promised) {
        return runFirstTime(() -> {
            boolean succeeded = terminal.run(anyMachine(), command).succeeded();
            if (succeeded) {
                model.advance(promised.get());
            }
            checker.checkKeys(model);
            return succeeded;
        });
    }

    private boolean runFirstTime(BooleanSupplier command) {
        Map<String, String> before = model.keys();
        lastCommand = command;
        return command.getAsBoolean() && !model.keys().equals(before);
    }

    private boolean retry() {
        return lastCommand.getAsBoolean();
    }

    private boolean set(String key, String value) {
        return write("set " + key + " " + value, () -> model.afterSet(key, value));
    }

    private boolean delete(String prefix) {
        return write("delete --prefix=" + prefix, () -> model.afterDelete(prefix));
    }

    private void ensureExists(String key) {
        if (!model.keys().containsKey(key)) {
            set(key, newValue());
        }
    }

    private void replaceBadValues() {
        WEB_KEYS.stream()
                .filter(key -> model.keys().getOrDefault(key, "").startsWith(BAD))
                .forEach(key -> require(set(key, newValue()), "cannot replace the bad value of %s", key));
    }

    private Commit commitWith(String key, String value) {
        Map<String, String> files = Model.select(model.afterSet(key, value), APP);
        files.remove(HIDDEN);
        return new Commit(files, Set.of(HIDDEN), false);
    }

    private boolean deploy(Commit commit) {
        return runFirstTime(() -> {
            Result result = terminal.run(anyMachine(), checkOut(commit));
            accept(List.of(new Job(commit, result)));
            return result.succeeded();
        });
    }

    /// The result must be that of the successful jobs in one of the two orders.
    private boolean deployConcurrently() {
        Commit first = commitWith(any(WEB_KEYS), newValue());
        Commit second = commitWith(any(DB_KEYS), newValue());
        Supplier<Result> running = terminal.start(fleet.machines().getFirst(), checkOut(first));
        Result result = terminal.run(fleet.machines().getLast(), checkOut(second));
        List<Job> jobs = List.of(new Job(first, running.get()), new Job(second, result));
        fleet.machines().forEach(Machine::awaitReplication);
        boolean isInOrder = anyMachine().stableKeys().equals(second.applyTo(first.applyTo(model.keys())));
        accept(isInOrder ? jobs : jobs.reversed());
        // Each job may fail because of the other one.
        return jobs.stream().anyMatch(job -> job.result().succeeded()) || deploy(second);
    }

    private void accept(List<Job> jobs) {
        Set<String> changed = Set.of();
        for (Job job : jobs) {
            if (job.result().succeeded()) {
                changed = model.deploy(job.result().lastJson().path("id").asString(""), job.commit());
            }
        }
        checker.checkKeys(model);
        checker.checkDeployed(model, changed);
    }

    /// Writes the directory, and returns the command that deploys it.
    private String checkOut(Commit commit) {
        String name = "commit" + ++counter;
        terminal.note(name + " has " + commit.files());
        Path root = terminal.directory().resolve(name);
        commit.files().forEach((key, value) -> TextFiles.write(root.resolve(key.substring(APP.length())), value));
        TextFiles.write(root.resolve(HIDDEN.substring(APP.length())), "skipped");
        if (commit.skipped().contains(DB)) {
            TextFiles.write(root.resolve(".gitmodules"), "[submodule \"db\"]\n\tpath = db\n\turl = ../db\n");
            TextFiles.createDirectory(root.resolve("db"));
        }
        // A deployment can wait for a watcher that may not get its keys. The model accepts both results.
        boolean canWait = fleet.machines().stream().anyMatch(each -> each.fault() == Fault.MISSING_RIGHT);
        return "deploy ./" + name + " --prefix=" + APP + " --soak=200ms --json"
                + (commit.prunes() ? " --prune" : "")
                + (canWait ? " --deadline=10s" : "");
    }

    /// A new cluster accepts deployments when its version has risen.
    private void awaitDeployable() {
        String command = checkOut(commitWith(any(WEB_KEYS), newValue())) + " --dry-run";
        for (Machine machine : fleet.machines()) {
            checker.awaitSuccess(
                    "a dry run", () -> terminal.run(machine, command).succeeded());
        }
    }

    private boolean prune() {
        String removed = anyKey();
        ensureExists(removed);
        ensureExists(HIDDEN);
        Map<String, String> files = commitWith(anyKey(), newValue()).files();
        files.remove(removed);
        return deploy(new Commit(files, Set.of(HIDDEN), true));
    }

    /// A refusal protects the keys of the submodule too.
    private boolean pruneWithoutSubmodule() {
        ensureExists(any(DB_KEYS));
        Map<String, String> files = commitWith(any(WEB_KEYS), newValue()).files();
        deploy(new Commit(Model.select(files, WEB), Set.of(HIDDEN, DB), true));
        return true;
    }

    private boolean revertAnyKey() {
        String key = anyKey();
        if (model.previousValue(key).isEmpty()) {
            set(key, newValue());
        }
        return revert(key);
    }

    private boolean revertRetriedWrite() {
        String key = any(WEB_KEYS);
        ensureExists(key);
        return set(key, BAD + ++counter) && retry() && revert(key);
    }

    private boolean revert(String key) {
        return write("revert " + key, () -> model.afterRevert(key));
    }

    private boolean revertPrefix() {
        String prefix = anyPrefix();
        Moment target = anyRecent(model.moments(), 6);
        if (random.nextBoolean()) {
            delete(prefix);
        }
        return write(
                "revert --prefix=" + prefix + " --to=" + target.time().truncatedTo(ChronoUnit.MILLIS),
                () -> model.afterRevert(prefix, target));
    }

    private boolean undo() {
        if (random.nextBoolean()) {
            perform(Action.DEPLOY);
        }
        Deployment deployment = anyRecent(model.deployments(), 2);
        return write("rollout undo " + deployment.id(), () -> model.afterUndo(deployment));
    }

    private boolean backUp() {
        // A watcher keeps its files if a restored cluster has no key with its prefix.
        ensureExists(HIDDEN);
        String file = "backup" + ++counter;
        return terminal.run(anyMachine(), "backup ./" + file).succeeded()
                && backups.add(new Backup(file, model.copy()));
    }

    private boolean restorePrefix() {
        Backup backup = any(backups);
        String prefix = anyPrefix();
        boolean prunes = random.nextBoolean();
        return write(
                "restore ./" + backup.file() + " --yes --prefix=" + prefix + (prunes ? " --prune --force" : ""),
                () -> model.afterRestore(backup.content(), prefix, prunes));
    }

    private boolean restoreDrill() {
        Backup backup = any(backups);
        Machine spare = fleet.startDrill(backup.file());
        Map<String, String> keys = spare.stableKeys();
        boolean succeeded = terminal.run(spare, "set " + anyKey() + " drill").succeeded();
        checker.checkKeys(model);
        require(
                keys.equals(backup.content().keys()),
                "the drill has %s, not %s",
                keys,
                backup.content().keys());
        return succeeded;
    }

    private boolean restoreCluster() {
        Backup backup = any(backups);
        fleet.restore(backup.file(), anyMachine());
        model = backup.content().copy();
        // The last command can name a time of the lost cluster.
        lastCommand = () -> perform(Action.DEPLOY) && retry();
        checker.awaitConnections();
        awaitDeployable();
        return true;
    }

    private boolean revokeRight() {
        anyMachine().revokeRight(model.keys());
        return set(any(DB_KEYS), newValue());
    }

    private boolean breakCommand() {
        anyMachine().breakCommand();
        return set(anyKey(), newValue());
    }

    private boolean editFile() {
        Machine machine = anyMachine();
        Edit edit = any(VALID_EDITS);
        machine.repairFiles();
        machine.edit(edit.file(), edit.text());
        return true;
    }

    private boolean damageFile() {
        Edit edit = any(INVALID_EDITS);
        anyMachine().damage(edit.file(), edit.text());
        return true;
    }

    private boolean restartDaemon(Machine machine) {
        machine.repairFiles();
        machine.restartDaemon(random.nextBoolean());
        checker.awaitConnections();
        return true;
    }

    private boolean restartWatcher() {
        Machine machine = anyMachine();
        terminal.note(machine + ": kill the watcher, and start it after the next command");
        machine.watcher().close();
        boolean hasChanged = random.nextBoolean() ? perform(Action.SET) : delete(anyPrefix());
        machine.watcher().start();
        checker.awaitConnections();
        return hasChanged;
    }

    private String newValue() {
        return "v" + ++counter;
    }

    private Machine anyMachine() {
        return any(fleet.machines());
    }

    private String anyKey() {
        return any(random.nextBoolean() ? WEB_KEYS : DB_KEYS);
    }

    private String anyPrefix() {
        return any(List.of(APP, WEB, DB));
    }

    private <T> T anyRecent(List<T> choices, int count) {
        return any(choices.subList(Math.max(0, choices.size() - count), choices.size()));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
