package dev.rumor.client.jobs;

import static dev.rumor.client.cli.common.CommandBuilder.named;
import static dev.rumor.client.cli.common.CommandBuilder.positional;

import dev.rumor.client.ClientIdentity;
import dev.rumor.client.LocalHost;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.ClientCommand;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.cli.common.ExitCode;
import dev.rumor.client.cli.common.GracefulStop;
import dev.rumor.client.cli.common.Hangup;
import dev.rumor.client.cli.common.ShowValues;
import dev.rumor.client.cli.common.Sidecar;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.cli.formats.DirectoryKeys;
import dev.rumor.client.cli.watch.ShellCommand;
import dev.rumor.client.text.UserText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.OptionSpec;

@NullMarked
public final class ApplyCommand extends ClientCommand {
    private static final String[] DESCRIPTION = {
        "Keep the files of programs current, from keys, services and templates.",
        "",
        "Runs a job, or each *.toml in a directory. A job looks like this:",
        "",
        "  sources = [\"web/base/\", \"web/zone/{zone}/\", \"service:shop\"]",
        "  directory = \"/etc/nginx/conf.d\"",
        "  check = \"nginx -t\"",
        "  reload = \"systemctl reload nginx\"",
        "",
        "Each key becomes a file, later sources override earlier ones, and *.peb are templates. If a command fails, "
                + "the previous files return, and a deployment stops. A changed job takes effect by itself. "
                + "docs/guides/apply.md adds confirm, and docs/guides/signing.md adds signatures and encrypted "
                + "files.",
        ""
    };

    private interface Task {
        boolean succeeds() throws IOException, InterruptedException, StepFailure;
    }

    private final OptionSpec with = CommandBuilder.repeatable(
            "--with", "PREFIX=DIR", "With --dry-run: use this directory instead of the keys of the prefix.");
    private final ProgramLocks locks = new ProgramLocks();
    private Path path = Path.of("");
    private String member = "";
    private boolean once;
    private boolean beforeStart;
    private boolean dryRun;
    private boolean isTemporary;
    private boolean stopsAfterProgram;

    public ApplyCommand(Stdio stdio) {
        super(stdio);
    }

    @Override
    protected CommandBuilder define() {
        return new CommandBuilder("apply", this, DESCRIPTION)
                .flag("--once", "Apply the current state, and exit.", on -> once = on)
                .flag(
                        "--before-start",
                        "For programs that have not started: install and check the files without reload and confirm, "
                                + "and exit. If that fails, keep the previous files, or wait for the first ones.",
                        on -> beforeStart = on)
                .flag(
                        "--temporary",
                        "For a sidecar: the jobs and handlers belong to this process. Many processes can then "
                                + "use their names at once.",
                        on -> isTemporary = on)
                .flag(Sidecar.STOPS_AFTER_PROGRAM, Sidecar.STOPS_AFTER_PROGRAM_HELP, on -> stopsAfterProgram = on)
                .flag("--dry-run", "Print the differences. Write nothing, and run no command.", on -> dryRun = on)
                .option(ShowValues.option())
                .option(with)
                .option(
                        named("--as", "MEMBER", "With --dry-run: use the name and the tags of this member."),
                        text -> member = text)
                .parameter(
                        positional(0, "FILE|DIR", true, "A job, or a directory of jobs."),
                        UserText::path,
                        value -> path = value);
    }

    @Override
    public Integer call() throws InterruptedException {
        checkOptions();
        Semaphore hangups = new Semaphore(0);
        boolean follows = !once && !dryRun && !beforeStart;
        if (follows) {
            Hangup.handle(hangups::release);
        } else {
            Hangup.restoreDefault();
        }
        JobList list = JobList.read(path, !dryRun, Set.of());
        if (!dryRun && runsCommands(list)) {
            ShellCommand.requireShell();
        }
        if (beforeStart && !list.names().isEmpty()) {
            return awaitFiles();
        } else if (follows && (Files.isDirectory(path) || list.errors().isEmpty())) {
            follow(list, hangups);
        }
        list.errors().values().forEach(stdio::printError);
        if (list.jobs().isEmpty()) {
            if (list.errors().isEmpty() && !list.handlers().isEmpty()) {
                stdio.printError(path + " contains only handlers of broadcasts, which have no files");
                return ExitCode.DONE.number();
            } else if (list.errors().isEmpty()) {
                stdio.printError(path + " contains no *.toml");
            }
            return ExitCode.FAILED.number();
        }
        int code = dryRun
                ? printDifferences(list.jobs().values())
                : applyOnce(list.jobs().values());
        return list.errors().isEmpty() ? code : ExitCode.FAILED.number();
    }

    private boolean runsCommands(JobList list) {
        return !once && !beforeStart && !list.handlers().isEmpty()
                || list.jobs().values().stream()
                        .map(Job::commands)
                        .anyMatch(each -> each.check().isPresent()
                                || !beforeStart
                                        && (each.reload().isPresent()
                                                || each.confirm().isPresent()));
    }

    private void checkOptions() {
        if (!dryRun && (!member.isEmpty() || !CommandBuilder.values(with).isEmpty())) {
            throw usageError("--with and --as need --dry-run");
        } else if (!dryRun && spec.commandLine().getParseResult().hasMatchedOption("--show-values")) {
            throw usageError("--show-values needs --dry-run");
        } else if (beforeStart && (once || dryRun)) {
            throw usageError("--before-start cannot be combined with --once or --dry-run");
        } else if (isTemporary && (once || dryRun || beforeStart)) {
            throw usageError("--temporary cannot be combined with --once, --before-start or --dry-run");
        } else if (stopsAfterProgram && !isTemporary) {
            throw usageError(Sidecar.STOPS_AFTER_PROGRAM + " needs --temporary");
        } else if (!dryRun && node.namesSeveral()) {
            throw usageError("a job has the name and the tags of its daemon, so name only one node");
        }
    }

    /// Never returns.
    private void follow(JobList list, Semaphore hangups) throws InterruptedException {
        if (list.jobs().isEmpty() && list.handlers().isEmpty()) {
            stdio.printError(path + " contains no valid job; add a *.toml");
        }
        Sidecar sidecar = isTemporary ? Sidecar.temporary(node, spec, stopsAfterProgram) : Sidecar.durable(node);
        try (RunningJobs jobs = new RunningJobs(path, list, sidecar, stdio::printError)) {
            Runnable stop = () -> {
                GracefulStop.await(jobs::close, stdio::printError);
                sidecar.explainStop(stdio::printError);
            };
            Runtime.getRuntime().addShutdownHook(new Thread(stop, "rumor-stop"));
            jobs.follow(hangups);
        }
    }

    private int awaitFiles() throws InterruptedException {
        try (BeforeStart start = new BeforeStart(path, node, stdio::printError)) {
            GracefulStop.atExit(start::close, stdio::printError);
            start.awaitFiles();
            return ExitCode.DONE.number();
        }
    }

    private int applyOnce(Collection<Job> jobs) {
        List<CompletableFuture<Integer>> codes = jobs.stream()
                .map(job -> CompletableFuture.supplyAsync(
                        () -> exitCode(job, () -> applyOnce(job)), task -> new Thread(task, "rumor-job").start()))
                .toList();
        return codes.stream().mapToInt(CompletableFuture::join).max().orElseThrow();
    }

    private boolean applyOnce(Job job) throws IOException, InterruptedException {
        try (JobRun run = new JobRun(job, node, locks, log(job))) {
            GracefulStop.atExit(run::close, log(job));
            return run.applyOnce();
        }
    }

    private int printDifferences(Collection<Job> jobs) {
        Map<String, Map<String, byte[]>> undeployed = undeployed(jobs);
        LocalHost host = member.isEmpty() ? JobRun.host(node) : otherHost();
        return jobs.stream()
                .mapToInt(job -> exitCode(job, () -> {
                    Layers layers = new Layers(job, host);
                    new DryRun(
                                    layers,
                                    new SingleRead(layers, node, ClientIdentity.INSPECTING, "", log(job)).first(),
                                    undeployed,
                                    log(job),
                                    hidden())
                            .print(stdio.out());
                    return true;
                }))
                .max()
                .orElseThrow();
    }

    private Map<String, Map<String, byte[]>> undeployed(Collection<Job> jobs) {
        Map<String, Map<String, byte[]>> undeployed = new TreeMap<>();
        for (String text : CommandBuilder.values(with)) {
            int end = text.indexOf("/=") + 1;
            if (end == 0 || end + 1 == text.length()) {
                throw usageError("--with must be PREFIX=DIR, as in web/=config, not '" + text + "'");
            }
            String prefix = text.substring(0, end);
            if (jobs.stream()
                    .flatMap(job -> job.sources().prefixes().stream())
                    .map(source -> source.replaceFirst("\\{.*", ""))
                    .noneMatch(source -> source.startsWith(prefix) || prefix.startsWith(source))) {
                throw usageError("--with: no job has a source in " + prefix);
            }
            Path directory = UserText.path(text.substring(end + 1));
            try {
                undeployed.put(prefix, DirectoryKeys.values(directory, prefix, stdio::printError));
            } catch (IOException e) {
                throw RumorException.failed(JobFile.cannotRead(directory, e));
            }
        }
        return undeployed;
    }

    private LocalHost otherHost() {
        try (RumorClient client = node.connect()) {
            return client.catalogMembers().stream()
                    .filter(each -> each.name().equals(member))
                    .findFirst()
                    .map(each -> new LocalHost(each.name(), each.tags()))
                    .orElseThrow(() -> RumorException.failed("--as: no member has the name '" + member + "'"));
        }
    }

    private int exitCode(Job job, Task task) {
        try {
            return (task.succeeds() ? ExitCode.DONE : ExitCode.FAILED).number();
        } catch (IOException | InterruptedException | StepFailure | RuntimeException e) {
            log(job).accept(StepFailure.describe(e));
            return (e instanceof RumorException known ? ExitCode.of(known) : ExitCode.FAILED).number();
        }
    }

    private Consumer<String> log(Job job) {
        return RunningJobs.logOf(job, stdio::printError);
    }
}
