package dev.rumor.requests;

import dev.rumor.api.JobConnection;
import dev.rumor.api.Jobs;
import dev.rumor.api.NamedWatch;
import dev.rumor.api.NodeException;
import dev.rumor.broadcasts.consumers.ClusterConsumers;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.JobStatus;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.Wait;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.JobFiles;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.client.security.Rights;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.jobs.JobsFeature;
import dev.rumor.keys.history.RequestChanges;
import dev.rumor.wire.entries.JobEntry;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.mapping.JobMapper;
import dev.rumor.wire.questions.JobCodec;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The requests of one client about jobs.
@NullMarked
record JobRequests(ClientSession session) implements Jobs {

    private Rights rights() {
        return session.keys.client().rights();
    }

    private JobsFeature feature() {
        return session.parts.jobs();
    }

    private <T> CompletableFuture<T> ask(Consumer<Answer<T>> question) {
        return new ConsumerRequests(session).ask(question);
    }

    @Override
    public Optional<JobConnection> connect(String name) {
        return session.mayWatch()
                ? Optional.of(
                        feature().local().connect(name, session.keys.client().remoteHost(), this::rights))
                : Optional.empty();
    }

    @Override
    public CompletableFuture<NamedWatch> watch(
            String name, String prefix, List<String> declared, ClientProcess process, boolean resumes) {
        return session.start(answer -> {
            Checks.parse(() -> ConsumerOptions.checkName(name, "a watch"));
            rights().watchDenial(prefix).ifPresent(_ -> session.parts.processRefused(process.id()));
            PermittedKeys.check(List.of(prefix), rights());
            answer.after(
                    session.ready(),
                    _ -> answer.run(
                            _ -> new WatchProcess(session, name, prefix, declared, process).open(resumes, answer)));
        });
    }

    @Override
    public CompletableFuture<List<JobStatus>> list(String host) {
        Comparator<JobStatus> order = Comparator.comparing(JobStatus::host)
                .thenComparing(JobStatus::name)
                .thenComparing(JobStatus::directory);
        return ask(answer -> feature()
                .cluster()
                .list(
                        host,
                        this::maySee,
                        all -> answer.succeeded(
                                all.stream().map(this::status).sorted(order).toList())));
    }

    private JobStatus status(ClusterConsumers.Listed<JobEntry, JobCodec.Answer> job) {
        JobCodec.Answer state = job.state()
                .orElseGet(() ->
                        new JobCodec.Answer(ConsumerStatus.State.UNKNOWN.label(), job.silence(), Optional.empty()));
        boolean hasDetails = maySeeDetails(job.entry());
        return JobMapper.status(
                job.host(),
                job.entry().name(),
                hasDetails ? job.entry().directory() : "",
                state.state(),
                hasDetails ? state.description() : state.state(),
                state.installed().filter(_ -> hasDetails));
    }

    private boolean maySee(JobEntry job) {
        return mayRemove(job) || job.prefixes().stream().anyMatch(this::mayUseKeysIn);
    }

    boolean mayUseKeysIn(String prefix) {
        return rights().watchDenial(prefix).isEmpty() || rights().allows(Rights.Action.SET, prefix);
    }

    /// The reason of a failure and the message of a change can name any key of the job.
    private boolean maySeeDetails(JobEntry job) {
        return mayRemove(job) || !job.prefixes().isEmpty() && job.isReadableWith(rights());
    }

    private boolean mayRemove(JobEntry job) {
        return rights().isAdmin() || job.client().equals(rights().name());
    }

    @Override
    public CompletableFuture<List<ConsumerResult>> await(List<String> keys, Optional<String> prefix, Duration within) {
        long start = System.nanoTime();
        return ask(answer -> {
            long deadline =
                    start + Checks.parse(() -> Wait.all(within)).within().toNanos();
            Stream.concat(keys.stream(), prefix.stream())
                    .filter(each -> !mayUseKeysIn(each))
                    .forEach(each -> Checks.allow(rights().denial(Rights.Action.GET, each)));
            answer.onCancel(await(keys, prefix, deadline, answer::succeeded));
        });
    }

    /// The caller has checked the rights. Returns a task that stops waiting.
    Runnable await(List<String> keys, Optional<String> prefix, long deadline, Consumer<List<ConsumerResult>> done) {
        var counted = session.parts.handler().failedWaits().awaitingJobs(rights().name(), keys, prefix, done);
        NavigableSet<String> sorted = new TreeSet<>(keys);
        Predicate<JobEntry> isAffected = job -> prefix.filter(job::usesKeysIn).isPresent()
                || job.prefixes().stream().anyMatch(each -> hasKeyIn(sorted, each));
        return feature()
                .cluster()
                .await(
                        feature().awaited(List.copyOf(sorted), prefix, isAffected, this::maySeeDetails),
                        deadline,
                        counted);
    }

    private static boolean hasKeyIn(NavigableSet<String> keys, String prefix) {
        String first = keys.ceiling(prefix);
        return first != null && first.startsWith(prefix);
    }

    CompletableFuture<List<String>> remove(String name, String host) {
        String subject = "the job " + MalformedException.quote(name);
        return ask(answer -> feature()
                .cluster()
                .remove(JobStatus.PREFIX + name, host, subject, this::mayRemove, answer.then(result -> {
                    if (result.gone().isEmpty() && !result.answered().isEmpty()) {
                        throw new NodeException(
                                ErrorCode.INVALID,
                                subject + " is running on " + ReaderText.abridge(result.answered())
                                        + ": delete its file, and reload 'rumor apply', or stop its program");
                    }
                    answer.succeeded(result.gone());
                })));
    }

    @Override
    public CompletableFuture<RestartRequest.Reply> restart(RestartRequest step) {
        return ask(answer -> answer.succeeded(session.parts.restarts().request(step, rights())));
    }

    @Override
    public CompletableFuture<List<String>> restarting(String service, Pacing pacing) {
        return ask(answer -> {
            Checks.parse(() -> ServiceLimits.serviceName(service));
            Checks.allow(rights().denial(Rights.Action.DISCOVER, service));
            answer.succeeded(session.parts.restarts().restarting(service, pacing));
        });
    }

    @Override
    public CompletableFuture<List<String>> skipTurns(String service) {
        return ask(answer -> {
            Checks.allow(rights().denial(Rights.Action.ADMIN, ""));
            Checks.parse(() -> ServiceLimits.serviceName(service));
            RequestChanges changes = session.newChanges();
            changes.add("skip-turns", "service", service);
            answer.whenComplete((_, failure) -> changes.finish(failure));
            answer.after(
                    session.services().catalog(),
                    _ -> answer.runOnLoop(() -> session.parts.restarts().skipTurns(service, answer)));
        });
    }

    @Override
    public CompletableFuture<Boolean> retain(JobFiles files, ClientProcess process) {
        return ask(answer -> {
            String client = rights().name();
            CompletableFuture<Boolean> jobs = feature().local().retain(client, files, process);
            CompletableFuture<Boolean> handlers =
                    session.parts.consumers().local().retain(client, files, process);
            answer.after(jobs.thenCombine(handlers, Boolean::logicalAnd), answer::succeeded);
        });
    }
}
