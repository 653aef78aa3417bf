package dev.rumor.operator;

import static dev.rumor.operator.Checker.require;
import static dev.rumor.operator.Model.APP;
import static dev.rumor.operator.Model.BAD;
import static dev.rumor.operator.Model.WEB;
import static org.awaitility.Awaitility.await;

import dev.rumor.acceptance.Program;
import dev.rumor.node.TestTimeout;
import dev.rumor.operator.JobCommands.Change;
import dev.rumor.operator.JobHost.Fault;
import dev.rumor.operator.Terminal.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Performs actions with random arguments on hosts whose jobs accept only signed sets. At most one host has a fault,
/// so each deployment has a gate in the zone with two hosts.
final class JobOperator implements Scenario<JobAction> {

    private record Signer(Grant grant, String publicKey) {}

    private static final String SMALL_ZONE = "a";
    private static final String LARGE_ZONE = "b";

    private final Fleet fleet;
    private final Terminal terminal;
    private final List<JobHost> hosts = new ArrayList<>();
    private final Model model = new Model();
    private final JobChecker checker;
    private final JobCommands commands;
    private final Random random = new Random(0);
    private final List<String> badValues = new ArrayList<>();
    private Signer signer;
    private int counter;

    JobOperator(Fleet fleet, Terminal terminal, Duration patience) {
        this.fleet = fleet;
        this.terminal = terminal;
        for (Machine machine : fleet.machines()) {
            hosts.add(new JobHost(terminal, machine, hosts.isEmpty() ? SMALL_ZONE : LARGE_ZONE));
        }
        Checker keys = new Checker(fleet.machines(), terminal, patience);
        checker = new JobChecker(hosts, terminal, keys);
        commands = new JobCommands(hosts, terminal, model, keys, checker);
    }

    @Override
    public void begin() {
        fleet.startDaemons();
        commands.awaitNewCluster();
        signer = newSigner();
        require(run(commands.importSet(WEB, Site.FIRST_KEYS, signer.grant())), "an import fails in a new cluster");
        for (JobHost host : hosts) {
            host.grantNewToken(host.machine());
            checker.awaitAccepted(host.grant());
            host.writeJob(List.of(signer.publicKey()));
            host.start();
        }
        checker.awaitConnections();
        check();
    }

    @Override
    public boolean step(JobAction action, long seed) {
        random.setSeed(seed);
        boolean hadEffect = perform(action);
        check();
        if (random.nextBoolean()) {
            repairAll();
        }
        return hadEffect;
    }

    @Override
    public JobAction ordinaryChange() {
        return JobAction.DEPLOY;
    }

    @Override
    public void repairAll() {
        hosts.stream().filter(host -> !host.works()).forEach(this::repair);
    }

    @Override
    public void end() {
        repairAll();
        require(run(waiting(deployment(nextCommit()))), "a deployment fails after all repairs");
        check();
    }

    private void check() {
        checker.checkInstalled(model.keys(), "stale job");
        checkReports(true);
    }

    private void checkReports(boolean areKeysSigned) {
        checker.checkDoctor(model.keys(), areKeysSigned, anyMachine());
        checker.checkConsumers(model.keys(), anyMachine());
        checker.checkSeenSets();
        checker.checkContained(badValues);
    }

    private boolean perform(JobAction action) {
        return switch (action) {
            case DEPLOY -> deploy(nextCommit());
            case DEPLOY_BAD_VALUE -> !deploy(commitWith(Map.of(Site.RATE, badValue())));
            case DEPLOY_BAD_VALUE_FOR_ZONE -> deployBadValueForZone();
            case IMPORT -> run(perhapsWaiting(importOf(nextCommit())));
            case WRITE_WITHOUT_SIGNATURE -> writeWithoutSignature();
            case UNDO -> undo();
            case SIGN_WITH_UNKNOWN_TOKEN -> signWithUnknownToken();
            case REPLACE_SIGNER -> replaceSigner();
            case SIGN_OUTER_PREFIX -> signOuterPrefix();
            case SIGN_PART_OF_OUTER_PREFIX -> signPartOfOuterPrefix();
            case REVOKE_GRANT -> impair(Fault.REVOKED);
            case EXPIRE_GRANT -> impair(Fault.EXPIRED);
            case KILL_JOB -> impair(Fault.KILLED);
            case KILL_DAEMON -> killDaemon();
            case KILL_DURING_DEPLOYMENT -> killDuringDeployment();
            case CHANGE_FILE_BY_HAND -> changeFileByHand();
        };
    }

    /// Returns whether the cluster has stored the change.
    private boolean run(Change change) {
        return commands.run(anyMachine(), change);
    }

    private Change waiting(Change change) {
        return commands.waiting(change, hosts.stream().allMatch(JobHost::works));
    }

    private Change perhapsWaiting(Change change) {
        return random.nextBoolean() ? waiting(change) : change;
    }

    private boolean deploy(Map<String, String> commit) {
        return run(perhapsWaiting(deployment(commit)));
    }

    private Change deployment(Map<String, String> commit) {
        return commands.deploy(signedPrefix(), commit, signer.grant(), true);
    }

    private Change importOf(Map<String, String> commit) {
        return commands.importSet(signedPrefix(), commit, signer.grant());
    }

    private String signedPrefix() {
        return anyMachine().isSigned(APP) ? APP : WEB;
    }

    private Map<String, String> commitWith(Map<String, String> changes) {
        Map<String, String> commit = new TreeMap<>(model.keys());
        commit.putAll(changes);
        return commit;
    }

    /// Changes the files of all hosts.
    private Map<String, String> nextCommit() {
        Map<String, String> commit = commitWith(Map.of(Site.RATE, newValue(), Site.CACHE, any(List.of("on", "off"))));
        String key = any(List.of(Site.EXTRA, Site.sizeOf(SMALL_ZONE), Site.sizeOf(LARGE_ZONE)));
        commit.compute(key, (_, old) -> old != null && random.nextBoolean() ? null : newValue());
        return commit;
    }

    private boolean deployBadValueForZone() {
        return !deploy(commitWith(
                Map.of(Site.CACHE, "on", Site.sizeOf(SMALL_ZONE), newValue(), Site.sizeOf(LARGE_ZONE), badValue())));
    }

    private boolean writeWithoutSignature() {
        Change write = commands.set(Site.RATE, newValue());
        if (!run(commands.waiting(write, false))) {
            return false;
        }
        checkReports(false);
        Change repair = random.nextBoolean() ? commands.revert(Site.RATE) : importOf(model.keys());
        require(run(waiting(repair)), "cannot repair an unsigned write");
        return true;
    }

    private boolean undo() {
        if (model.deployments().isEmpty() || random.nextBoolean()) {
            deploy(nextCommit());
        }
        return !model.deployments().isEmpty() && run(perhapsWaiting(commands.undoLast()));
    }

    /// A repeated commit changes only the signature.
    private boolean signWithUnknownToken() {
        Grant unknown = newSigner().grant();
        return !run(commands.deploy(signedPrefix(), model.keys(), unknown, true))
                && !run(commands.deploy(signedPrefix(), nextCommit(), unknown, true));
    }

    /// The jobs accept both signers until the new one has deployed. The operator then regrets that deployment.
    private boolean replaceSigner() {
        Signer old = signer;
        signer = newSigner();
        trust(old, signer);
        boolean isDeployed = deploy(nextCommit());
        require(isDeployed || run(importOf(nextCommit())), "the new signer cannot import");
        trust(signer);
        revoke(old.grant());
        if (isDeployed) {
            run(commands.undoLast());
        }
        return isDeployed;
    }

    private Signer newSigner() {
        Grant grant = Grant.create(terminal, anyMachine(), "ci" + ++counter, "deploy " + APP + " set " + APP);
        checker.awaitAccepted(grant);
        return new Signer(
                grant, terminal.runLocally("token --public-key=" + grant.file()).strip());
    }

    private void trust(Signer... signers) {
        terminal.note("the jobs now list the signers "
                + Stream.of(signers).map(each -> each.grant().name()).toList());
        for (JobHost host : hosts) {
            host.writeJob(Stream.of(signers).map(Signer::publicKey).toList());
            if (host.fault() != Fault.KILLED) {
                host.reload();
            }
        }
        checker.checkInstalled(model.keys(), "stale job");
        checker.awaitConnections();
    }

    private void revoke(Grant grant) {
        requireSuccess("access revoke " + grant.name());
        checker.checkRefused(grant);
    }

    private boolean signOuterPrefix() {
        Map<String, String> commit = nextCommit();
        commit.put(Site.OUTSIDE, newValue());
        return run(perhapsWaiting(commands.deploy(APP, commit, signer.grant(), true)));
    }

    /// Another pipeline deploys a file that no job uses. A refusal protects the files of the jobs too.
    private boolean signPartOfOuterPrefix() {
        if (signedPrefix().equals(APP)) {
            requireSuccess("delete " + APP + Machine.MANIFEST + " --wait=all --within=" + TestTimeout.OPTION);
            require(run(commands.importSet(WEB, model.keys(), signer.grant())), "cannot sign the inner prefix again");
            check();
        }
        run(commands.deploy(APP, Map.of(Site.OUTSIDE, newValue()), signer.grant(), false));
        return true;
    }

    /// The host misses a change, and its daemon may forget that at a restart.
    private boolean impair(Fault fault) {
        repairAll();
        JobHost host = any(hosts);
        host.setFault(fault);
        switch (fault) {
            case REVOKED -> revoke(host.grant());
            case EXPIRED -> {
                requireSuccess("access change " + host.grant().name() + " --expires=1s");
                checker.awaitRefused(host.grant());
            }
            default -> host.close();
        }
        boolean hasChanged = deploy(nextCommit()) || run(importOf(nextCommit()));
        if (random.nextBoolean()) {
            check();
            host.machine().restartDaemon(random.nextBoolean());
            checker.awaitConnections();
        }
        return hasChanged;
    }

    private void repair(JobHost host) {
        Fault fault = host.fault();
        host.setFault(Fault.NONE);
        if (fault == Fault.REVOKED) {
            host.grantNewToken(anyMachine());
        } else if (fault == Fault.EXPIRED) {
            requireSuccess("access change " + host.grant().name() + " --expires=never");
        }
        checker.awaitAccepted(host.grant());
        if (fault == Fault.KILLED) {
            host.start();
        } else {
            host.reload();
        }
        checker.awaitConnections();
        check();
    }

    /// The host misses a change and a grant.
    private boolean killDaemon() {
        Change change = commands.waiting(importOf(nextCommit()), false);
        JobHost host = any(hosts);
        Machine asked = otherThan(host);
        terminal.note(host + ": kill the daemon, and start it after the next commands");
        host.machine().killDaemon();
        Grant grant = Grant.create(terminal, asked, "guest" + ++counter, "get " + APP);
        Result result = commands.execute(asked, change);
        host.machine().startDaemonAgain();
        checker.awaitConnections();
        checker.awaitAccepted(grant);
        return commands.accept(change, result);
    }

    /// A job or its daemon dies when the program has just loaded the staged values. A supervisor restarts it.
    private boolean killDuringDeployment() {
        repairAll();
        JobHost host = any(hosts);
        boolean killsJob = random.nextBoolean();
        Program victim = killsJob ? host.process() : host.machine().daemon();
        terminal.note(host + ": kill the " + (killsJob ? "job" : "daemon") + " at the next reload");
        host.killAtNextReload(victim);
        Change change = deployment(nextCommit());
        Machine asked = otherThan(host);
        CompletableFuture<Result> running = CompletableFuture.supplyAsync(
                () -> commands.execute(asked, change), Thread.ofPlatform().daemon()::start);
        await("the kill").until(() -> !victim.isAlive() || running.isDone());
        boolean isKilled = host.cancelKill();
        victim.close();
        if (killsJob) {
            host.start();
        } else {
            host.machine().startDaemonAgain();
        }
        checker.awaitConnections();
        commands.accept(change, running.join());
        return isKilled;
    }

    /// The job may repair the file or report it. SIGHUP must repair it.
    private boolean changeFileByHand() {
        repairAll();
        JobHost host = any(hosts);
        host.setFault(Fault.CHANGED_BY_HAND);
        any(List.<Runnable>of(host::editInstalledFile, host::editLocalFile, host::openInstalledFile))
                .run();
        check();
        repair(host);
        return true;
    }

    private void requireSuccess(String command) {
        Result result = terminal.run(anyMachine(), command);
        require(result.succeeded(), "'%s' fails: %s", command, result.errors());
    }

    private String newValue() {
        return "v" + ++counter;
    }

    /// The dot keeps one bad value from being the start of another one.
    private String badValue() {
        badValues.add(BAD + ++counter + ".");
        return badValues.getLast();
    }

    private Machine anyMachine() {
        return any(fleet.machines());
    }

    private Machine otherThan(JobHost host) {
        return any(
                fleet.machines().stream().filter(each -> each != host.machine()).toList());
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public void close() {
        hosts.forEach(JobHost::close);
    }
}
