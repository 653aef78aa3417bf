package dev.rumor.jobs;

import dev.rumor.client.ConsumerMessages;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.consumers.MemberList;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.questions.JobCodec;
import dev.rumor.wire.questions.JobCodec.Answer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Asks the hosts of some jobs until each job has applied a change or has failed. Only the hosts with open results
/// are asked again, and the pauses grow with the time.
final class JobWait {

    private static final long MIN_PAUSE_MILLIS = 100;
    private static final long MAX_PAUSE_MILLIS = 5_000;

    private final ClusterJobs.Parts parts;
    private final List<KnownJob> jobs;
    private final long deadline;
    private final Consumer<Map<KnownJob, Answer>> done;

    private final Map<String, List<KnownJob>> open = new HashMap<>();
    private final Map<KnownJob, Answer> answers = new IdentityHashMap<>();
    private final Set<KnownJob> removed = Collections.newSetFromMap(new IdentityHashMap<>());
    private final long startNanos = System.nanoTime();
    private Future<?> timer = CompletableFuture.completedFuture(true);
    private boolean hasAsked;
    private boolean hasEnded;

    /// @param deadline in the time of [System#nanoTime]
    /// @param done gets the jobs that still exist, in their order
    JobWait(ClusterJobs.Parts parts, List<KnownJob> jobs, long deadline, Consumer<Map<KnownJob, Answer>> done) {
        this.parts = parts;
        this.jobs = jobs;
        this.deadline = deadline;
        this.done = done;
        jobs.forEach(each ->
                open.computeIfAbsent(each.host(), _ -> new ArrayList<>()).add(each));
    }

    /// The members are asked once even if the deadline has passed.
    void proceed(Map<Origin, Long> after) {
        if (hasEnded) {
            return;
        }
        MemberList members = MemberList.of(parts.queries());
        close(job -> !(members.contains(job.host()) && parts.registry().contains(job)) && removed.add(job));
        long now = System.nanoTime();
        long remaining = TimeUnit.NANOSECONDS.toMillis(deadline - now);
        if (open.isEmpty() || hasAsked && remaining <= 0) {
            end();
            return;
        }
        hasAsked = true;
        long pause = Math.min(TimeUnit.NANOSECONDS.toMillis(now - startNanos) / 5, remaining);
        // Each member needs time for its answer, so a large cluster is asked less often.
        long millis = Math.clamp(Math.max(pause, 2L * open.size()), MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
        timer = parts.node().loop().schedule(() -> proceed(after), millis, TimeUnit.MILLISECONDS);
        Set<String> hosts = open.keySet().stream().filter(members::canAnswer).collect(Collectors.toSet());
        if (!hosts.isEmpty()) {
            var inquiry = new JobCodec.Inquiry(hosts, Optional.of(after), List.of());
            parts.queries().ask(new JobQuestion(inquiry, this::answered, () -> {}));
        }
    }

    private void close(Predicate<KnownJob> isSettled) {
        open.values().forEach(ofHost -> ofHost.removeIf(isSettled));
        open.values().removeIf(List::isEmpty);
    }

    /// A job that its host lacks remains open until its entry is gone.
    private void answered(String host, Map<Long, Answer> all) {
        List<KnownJob> ofHost = open.get(host);
        if (ofHost == null || hasEnded) {
            return;
        }
        ofHost.removeIf(job -> {
            Optional<Answer> answer = Optional.ofNullable(all.get(job.id()));
            answer.ifPresent(each -> answers.put(job, each));
            return answer.filter(JobWait::isSettled).isPresent();
        });
        if (ofHost.isEmpty()) {
            open.remove(host);
        }
        if (open.isEmpty()) {
            end();
        }
    }

    private static boolean isSettled(Answer answer) {
        State state = ConsumerMessages.resultState(answer.state());
        return state.isFinal() || state == State.UNKNOWN;
    }

    /// Reports the present results, unless it has ended already.
    void end() {
        if (hasEnded) {
            return;
        }
        cancel();
        MemberList members = MemberList.of(parts.queries());
        Map<KnownJob, Answer> results = new LinkedHashMap<>();
        jobs.stream()
                .filter(job -> !removed.contains(job))
                .forEach(job -> results.put(
                        job,
                        Optional.ofNullable(answers.get(job))
                                .filter(each -> isSettled(each) || members.canAnswer(job.host()))
                                .orElseGet(() -> ClusterJobs.silence(job, members))));
        done.accept(results);
    }

    boolean hasEnded() {
        return hasEnded;
    }

    void cancel() {
        hasEnded = true;
        timer.cancel(false);
    }
}
