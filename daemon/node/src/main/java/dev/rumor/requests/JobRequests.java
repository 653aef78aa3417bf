package dev.rumor.requests;

import dev.rumor.api.JobConnection;
import dev.rumor.api.Jobs;
import dev.rumor.api.NodeException;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.JobFiles;
import dev.rumor.client.JobStatus;
import dev.rumor.client.RestartRequest;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.Wait;
import dev.rumor.client.security.Rights;
import dev.rumor.history.RequestChanges;
import dev.rumor.jobs.JobsFeature;
import dev.rumor.wire.entries.JobEntry;
import java.time.Duration;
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
        return session.mayWatch() ? Optional.of(feature().local().connect(name, this::rights)) : Optional.empty();
    }

    @Override
    public CompletableFuture<List<JobStatus>> list(String host) {
        return ask(answer -> feature().cluster().list(host, this::maySee, this::maySeeDetails, answer::succeeded));
    }

    private boolean maySee(JobEntry job) {
        return mayRemove(job) || job.prefixes().stream().anyMatch(this::mayUseKeysIn);
    }

    private boolean mayUseKeysIn(String prefix) {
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
            NavigableSet<String> sorted = new TreeSet<>(keys);
            Predicate<JobEntry> isAffected =
                    job -> prefix.filter(job::usesKeysIn).isPresent()
                            || job.prefixes().stream().anyMatch(each -> hasKeyIn(sorted, each));
            answer.onCancel(feature().cluster().await(isAffected, this::maySeeDetails, deadline, answer::succeeded));
        });
    }

    private static boolean hasKeyIn(NavigableSet<String> keys, String prefix) {
        String first = keys.ceiling(prefix);
        return first != null && first.startsWith(prefix);
    }

    CompletableFuture<List<String>> remove(String name, String host) {
        return ask(answer -> feature().cluster().remove(name, host, this::mayRemove, answer));
    }

    @Override
    public CompletableFuture<RestartRequest.Reply> restart(RestartRequest step) {
        return ask(answer -> answer.succeeded(session.parts.restarts().request(step, rights())));
    }

    @Override
    public CompletableFuture<List<String>> skipTurns(String service) {
        return ask(answer -> {
            Checks.allow(rights().denial(Rights.Action.ADMIN, ""));
            Checks.parse(() -> ServiceLimits.serviceName(service));
            RequestChanges changes = session.newChanges();
            changes.add("skip-turns", "service", service);
            answer.whenComplete((_, failure) -> changes.finish(failure));
            session.services().catalog().whenComplete((_, failure) -> {
                if (failure == null) {
                    answer.runOnLoop(() -> session.parts.restarts().skipTurns(service, answer));
                } else {
                    answer.failed(NodeException.of(failure));
                }
            });
        });
    }

    @Override
    public CompletableFuture<Boolean> retain(JobFiles files) {
        return ask(answer -> {
            String client = rights().name();
            feature()
                    .local()
                    .retain(client, files)
                    .thenCombine(session.parts.consumers().local().retain(client, files), Boolean::logicalAnd)
                    .whenComplete((isComplete, failure) -> {
                        if (failure == null) {
                            answer.succeeded(isComplete);
                        } else {
                            answer.failed(NodeException.of(failure));
                        }
                    });
        });
    }
}
