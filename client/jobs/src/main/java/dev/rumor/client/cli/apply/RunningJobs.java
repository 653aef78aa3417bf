package dev.rumor.client.cli.apply;

import dev.rumor.client.ConnectOptions;
import dev.rumor.client.LocalHost;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.NodeOptions;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.ParameterException;

/// Keeps the running jobs equal to their files. A wrong file never stops a job.
@NullMarked
final class RunningJobs implements AutoCloseable {
    private final Path path;
    private final NodeOptions node;
    private final Consumer<String> log;
    private final Map<String, JobThread> threads = new TreeMap<>();
    private final List<ProblemReport> reports = new ArrayList<>();

    RunningJobs(Path path, NodeOptions node, Consumer<String> log) {
        this.path = path;
        this.node = node;
        this.log = log;
    }

    static Consumer<String> logOf(Job job, Consumer<String> log) {
        return message -> log.accept(job.name() + ": " + message);
    }

    synchronized void start(JobList list) {
        update(list, Optional.empty());
    }

    synchronized void reload() {
        try {
            JobList list = JobList.read(path, true, threads.keySet());
            update(list, checkAtNode(list));
            log.accept("reloaded after SIGHUP");
        } catch (RumorException e) {
            log.accept(e.getMessage() + "; the jobs continue");
        }
    }

    /// Refuses the new version of a job that names a missing tag. Returns the credentials if the node accepts them.
    private Optional<ConnectOptions> checkAtNode(JobList list) {
        try {
            LocalHost host = JobRun.host(node);
            for (Job job : List.copyOf(list.jobs().values())) {
                JobThread running = threads.get(job.name());
                if (running != null && !running.job.equals(job)) {
                    checkTags(job, host, list);
                }
            }
            return Optional.of(node.options());
        } catch (RumorException | ParameterException e) {
            log.accept("cannot connect again after SIGHUP: " + e.getMessage());
            return Optional.empty();
        }
    }

    private static void checkTags(Job job, LocalHost host, JobList list) {
        try {
            job.sources().prefixesOf(host);
        } catch (RumorException e) {
            list.jobs().remove(job.name());
            list.errors().put(job.name(), StepFailure.describe(e));
        }
    }

    private void update(JobList list, Optional<ConnectOptions> credentials) {
        report(list.errors());
        Map<String, JobThread> before = Map.copyOf(threads);
        before.forEach((name, thread) -> {
            if (list.errors().containsKey(name) || thread.job.equals(list.jobs().get(name))) {
                thread.reload(credentials);
            } else {
                thread.stop();
                threads.remove(name);
            }
        });
        list.jobs()
                .forEach((name, job) -> threads.computeIfAbsent(
                        name, any -> new JobThread(job, before.get(name), node, logOf(job, log))));
    }

    private void report(Map<String, String> errors) {
        reports.forEach(each -> each.set(""));
        reports.clear();
        errors.forEach((name, error) -> {
            String problem = error + (threads.containsKey(name) ? "; the previous version continues" : "");
            log.accept(problem);
            ProblemReport report = new ProblemReport(name, node);
            report.set(problem);
            reports.add(report);
        });
    }

    @Override
    public synchronized void close() {
        report(Map.of());
        try {
            for (Thread stopper : threads.values().stream().map(JobThread::stop).toList()) {
                stopper.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
