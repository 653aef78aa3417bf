package dev.rumor.jobs;

import dev.rumor.api.NodeException;
import dev.rumor.client.ConsumerMessages;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.JobStatus;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.consumers.ClusterConsumers;
import dev.rumor.consumers.MemberList;
import dev.rumor.host.Callback;
import dev.rumor.host.NodeLoop;
import dev.rumor.host.watch.SerialExecutor;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.wire.entries.JobEntry;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.questions.ConsumerCodec;
import dev.rumor.wire.questions.JobCodec;
import dev.rumor.wire.questions.JobCodec.Answer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Asks the members about their jobs. The registry must be loaded. A method throws a [NodeException] if it cannot ask.
public final class ClusterJobs {

    private static final String OLD_HOST = "unknown: the host runs a release before 0.6";

    record Parts(NodeLoop node, MemberQueries queries, JobRegistry registry) {}

    private final Parts parts;
    private final Supplier<JobKeys> keys;
    private final Set<JobWait> waits = new HashSet<>();

    /// Waits search the keys one after the other, so that they cannot take all processors.
    private final Executor searches = new SerialExecutor("rumor-job-waits");

    ClusterJobs(Parts parts, Supplier<JobKeys> keys) {
        this.parts = parts;
        this.keys = keys;
    }

    /// The jobs of all members with release 0.6, also stopped ones. Those of a removed member can remain for a while.
    /// Any thread can call this method.
    public List<KnownJob> all() {
        return parts.registry().all();
    }

    /// See [dev.rumor.api.Consumers] for `host`.
    private Set<String> select(String host, MemberList members) {
        String self = parts.queries().self().name();
        if (host.equals(ConsumerCodec.Listing.ALL_HOSTS)) {
            return members.byName().keySet();
        } else if (!host.isEmpty() && !host.equals(self) && !members.contains(host)) {
            throw new NodeException(ErrorCode.NOT_KNOWN, "no member has the name " + MalformedException.quote(host));
        }
        return Set.of(host.isEmpty() ? self : host);
    }

    private List<KnownJob> jobsOf(Set<String> hosts, MemberList members, Predicate<JobEntry> isSelected) {
        return hosts.stream()
                .filter(each -> !members.isBeforeRelease06(each))
                .flatMap(each -> parts.registry().of(each).stream())
                .filter(each -> isSelected.test(each.entry()))
                .sorted(Comparator.comparing(KnownJob::host)
                        .thenComparing(each -> each.entry().name())
                        .thenComparing(each -> each.entry().directory()))
                .toList();
    }

    static Answer silence(KnownJob job, MemberList members) {
        return new Answer(ConsumerStatus.State.UNKNOWN.label(), members.describeSilence(job.host()), Optional.empty());
    }

    private static Answer shown(Answer answer, boolean withDetails) {
        return withDetails ? answer : new Answer(answer.state(), answer.state(), Optional.empty());
    }

    public void list(
            String host,
            Predicate<JobEntry> isVisible,
            Predicate<JobEntry> hasDetails,
            Consumer<List<JobStatus>> done) {
        MemberList members = MemberList.of(parts.queries());
        Set<String> hosts = select(host, members);
        List<KnownJob> jobs = jobsOf(hosts, members, isVisible);
        ask(jobs, List.of(), answers -> {
            List<JobStatus> all = new ArrayList<>();
            for (KnownJob job : jobs) {
                Map<Long, Answer> ofHost = answers.get(job.host());
                Answer answer = ofHost == null ? silence(job, members) : ofHost.get(job.id());
                if (answer != null) {
                    all.add(status(job, answer, hasDetails.test(job.entry())));
                }
            }
            hosts.stream()
                    .filter(members::isBeforeRelease06)
                    .forEach(each -> all.add(
                            new JobStatus(each, "", "", ConsumerStatus.State.UNKNOWN, OLD_HOST, Optional.empty())));
            all.sort(Comparator.comparing(JobStatus::host));
            done.accept(List.copyOf(all));
        });
    }

    private static JobStatus status(KnownJob job, Answer whole, boolean withDetails) {
        Answer answer = shown(whole, withDetails);
        return new JobStatus(
                job.host(),
                job.entry().name(),
                withDetails ? job.entry().directory() : "",
                ConsumerMessages.state(answer.state()),
                answer.description(),
                answer.installed());
    }

    /// @param done receives the jobs of each member that has answered
    private void ask(List<KnownJob> jobs, List<Long> removals, Consumer<Map<String, Map<Long, Answer>>> done) {
        MemberList members = MemberList.of(parts.queries());
        Set<String> hosts =
                jobs.stream().map(KnownJob::host).filter(members::canAnswer).collect(Collectors.toSet());
        Map<String, Map<Long, Answer>> answers = new HashMap<>();
        if (hosts.isEmpty()) {
            done.accept(answers);
        } else {
            var inquiry = new JobCodec.Inquiry(hosts, Optional.empty(), removals);
            parts.queries().ask(new JobQuestion(inquiry, answers::put, () -> done.accept(answers)));
        }
    }

    /// Waits for everything that this node has for the sources of the jobs, and not only for one write. So a repeated
    /// command, which has nothing left to write, has the same result.
    ///
    /// @param deadline in the time of [System#nanoTime]
    /// @return a task that stops waiting without a result
    public Runnable await(
            Predicate<JobEntry> isAffected,
            Predicate<JobEntry> hasDetails,
            long deadline,
            Consumer<List<ConsumerResult>> done) {
        MemberList members = MemberList.of(parts.queries());
        List<KnownJob> jobs = jobsOf(members.byName().keySet(), members, isAffected);
        JobWait wait = new JobWait(parts, jobs, deadline, answers -> {
            waits.removeIf(JobWait::hasEnded);
            done.accept(results(answers, hasDetails, members));
        });
        waits.add(wait);
        List<String> prefixes =
                jobs.stream().flatMap(job -> job.entry().prefixes().stream()).toList();
        JobKeys current = keys.get();
        CompletableFuture.supplyAsync(() -> current.lastWrites(prefixes), searches)
                .thenAcceptAsync(wait::proceed, parts.node()::tryPost);
        return () -> {
            waits.remove(wait);
            wait.cancel();
        };
    }

    private static List<ConsumerResult> results(
            Map<KnownJob, Answer> answers, Predicate<JobEntry> hasDetails, MemberList members) {
        List<ConsumerResult> all = new ArrayList<>();
        answers.forEach((job, answer) -> all.add(new ConsumerResult(
                job.host(),
                JobStatus.PREFIX + job.entry().name(),
                ConsumerMessages.resultState(answer.state()),
                shown(answer, hasDetails.test(job.entry())).description(),
                Optional.empty())));
        members.byName().keySet().stream()
                .filter(members::isBeforeRelease06)
                .forEach(each -> all.add(
                        new ConsumerResult(each, "", ConsumerResult.State.UNKNOWN, OLD_HOST, Optional.empty())));
        all.sort(Comparator.comparing(ConsumerResult::host));
        return List.copyOf(all);
    }

    /// Removes the stopped jobs with a name, and nothing if the client may not remove all of them.
    public void remove(String name, String host, Predicate<JobEntry> mayRemove, Callback<List<String>> done) {
        MemberList members = MemberList.of(parts.queries());
        List<KnownJob> jobs =
                jobsOf(select(host, members), members, each -> each.name().equals(name));
        String subject = "the job " + MalformedException.quote(name);
        if (!jobs.stream().map(KnownJob::entry).allMatch(mayRemove)) {
            throw new NodeException(
                    ErrorCode.DENIED,
                    "permission denied: " + subject + " belongs to another client, so only an admin can remove it");
        }
        ask(jobs, jobs.stream().map(KnownJob::id).distinct().toList(), answers -> {
            List<String> silent = hosts(jobs, job -> !answers.containsKey(job.host()));
            List<String> removed = hosts(
                    jobs,
                    job -> answers.containsKey(job.host())
                            && !answers.get(job.host()).containsKey(job.id()));
            if (!silent.isEmpty()) {
                done.failed(ClusterConsumers.incompleteRemoval(subject, removed, silent));
            } else if (removed.isEmpty() && !jobs.isEmpty()) {
                done.failed(new NodeException(
                        ErrorCode.INVALID,
                        subject + " is running on " + ReaderText.abridge(hosts(jobs, _ -> true))
                                + ": delete its file, and reload 'rumor apply'"));
            } else {
                done.succeeded(removed);
            }
        });
    }

    private static List<String> hosts(List<KnownJob> jobs, Predicate<KnownJob> isSelected) {
        return jobs.stream().filter(isSelected).map(KnownJob::host).distinct().toList();
    }

    void close() {
        List.copyOf(waits).forEach(JobWait::end);
    }
}
