package dev.rumor.jobs;

import dev.rumor.api.JobConnection;
import dev.rumor.broadcasts.consumers.ProcessState;
import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerStatus.State;
import dev.rumor.client.JobStatus;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ConsumerMessages;
import dev.rumor.client.consumers.JobReport;
import dev.rumor.client.text.Quantity;
import dev.rumor.wire.entries.JobEntry;
import dev.rumor.wire.entries.Lifespan;
import dev.rumor.wire.entries.SavedProcess;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.questions.JobCodec.Answer;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// One job of this node, with the last report of each of its connections. Two pods can run the same job, so the worst
/// report counts. The lock of [LocalJobs] guards this class.
final class LocalJob {

    /// A job reconnects within this time after a reload, or after a restart of its daemon.
    static final Duration RECONNECT_TIME = Duration.ofSeconds(10);

    /// A job reports every ten seconds.
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    private static final int MAX_TEXT_CHARACTERS = 300;

    /// @param entry as this connection describes the job
    /// @param address see [dev.rumor.api.Principal#remoteHost]
    /// @param refused the hashes of [JobReport.Flags#refused]
    /// @param isWatching see [JobConnection#watching]
    record Report(
            JobEntry entry,
            ClientProcess process,
            String address,
            JobReport.Result result,
            Set<Long> refused,
            JobReport.Activity activity,
            String problem,
            boolean isWatching,
            long nanos) {}

    final JobProcesses processes;

    private final Map<JobConnection, Report> connections = new LinkedHashMap<>();

    /// The last cursor that each process of a watch has accepted; empty after a refusal. A program that has closed
    /// its connection can be about to connect again, and still uses these values.
    private final Map<Long, String> accepted = new HashMap<>();

    private final LongSupplier nanos;
    private JobEntry entry;
    private Optional<JobStatus.Change> installed = Optional.empty();

    /// When a connection with a result has last ended, or when the node has learnt of the job. A process that
    /// crashes at each start therefore remains stopped.
    private long stoppedNanos;

    /// A connection has ended during a change, and no later result has arrived. The job can have finished that change.
    private boolean mayHaveChanged;

    /// When a process has last begun to work beside another one.
    private long sharedNanos;

    private boolean hasRun;
    private String refusal = "";

    LocalJob(JobEntry entry, LongSupplier nanos) {
        this.entry = entry.with(Lifespan.of(entry.lifespan().isTemporary()));
        this.nanos = nanos;
        this.processes = new JobProcesses(nanos);
        this.stoppedNanos = nanos.getAsLong();
    }

    JobEntry entry() {
        return entry;
    }

    boolean isTemporary() {
        return entry.lifespan().isTemporary();
    }

    /// Those of the processes that have not announced their end.
    private Stream<Report> reports() {
        return connections.values().stream()
                .filter(each -> processes.isActive(each.process().id()));
    }

    /// The processes of a job can have different sources, for example during a rolling update.
    ///
    /// @return whether the entry or the processes have changed
    boolean update(JobConnection connection, Report report) {
        if (connections.put(connection, report) == null) {
            // The file of the job can return.
            processes.find(report.process().id()).ifPresent(ProcessState::withdrawEnd);
        }
        // The program of a watch uses its first values before the node learns of this, so it counts at once.
        boolean hasOtherProcesses = processes.reported(
                report.process(),
                report.address(),
                report.entry().isWatch() || !report.result().cursor().isEmpty());
        sharedNanos = hasOtherProcesses ? nanos.getAsLong() : sharedNanos;
        noteAccepted(report, hasOtherProcesses);
        JobEntry before = entry;
        JobEntry newest = JobDescriptions.union(Stream.concat(
                        processes.lacksOne() ? Stream.of(entry) : Stream.of(),
                        connections.values().stream().map(Report::entry))
                .toList());
        installed = installed.filter(_ -> newest.prefixes().equals(entry.prefixes()));
        entry = newest;
        refusal = report.result().cursor().isEmpty() ? refusal : "";
        mayHaveChanged &= report.result().cursor().isEmpty() || report.result().isBehind();
        return hasOtherProcesses || !entry.equals(before);
    }

    private void noteAccepted(Report report, boolean hasOtherProcesses) {
        if (hasOtherProcesses) {
            accepted.keySet().removeIf(id -> processes.find(id).isEmpty());
        }
        JobReport.Result result = report.result();
        if (report.entry().isWatch() && !result.cursor().isEmpty()) {
            accepted.put(report.process().id(), result.failure().isEmpty() ? result.cursor() : "");
        }
    }

    /// The map forgets a deletion after a while, and the message of a write that was replaced. So an earlier answer
    /// can know more, unless it is a staged value, which a rollout can have withdrawn.
    void setInstalled(Optional<JobStatus.Change> found) {
        Optional<JobStatus.Change> known =
                installed.filter(old -> found.map(each -> each.id().equals(old.id())
                                || !old.isStaged() && old.time().isAfter(each.time()))
                        .orElse(!old.isStaged()));
        installed = known.or(() -> found);
    }

    void disconnect(JobConnection connection, String reason, boolean isByProgram, boolean hasUnreportedKeys) {
        Report last = connections.remove(connection);
        if (last != null
                && connections.values().stream()
                        .noneMatch(each -> each.process().id() == last.process().id())) {
            processes.disconnected(last.process().id(), isByProgram);
        }
        mayHaveChanged |= hasUnreportedKeys || last != null && last.result().isBehind();
        if (last != null && !last.result().cursor().isEmpty()) {
            stoppedNanos = nanos.getAsLong();
            hasRun = true;
        }
        refusal = reason.isEmpty() ? refusal : printable(reason);
    }

    boolean isConnected() {
        return reports().findAny().isPresent();
    }

    /// Whether it is temporary, and none of its processes counts any more.
    boolean hasEnded() {
        return isTemporary() && !isConnected() && !processes.lacksOne();
    }

    /// See [dev.rumor.broadcasts.consumers.ConsumerRegistry.Local#running].
    List<SavedProcess> running() {
        return processes.running().toList();
    }

    /// Whether several processes have run this durable job for longer than a take-over needs.
    boolean isShared() {
        return !isTemporary()
                && processes.countWorking() > 1
                && since(sharedNanos).compareTo(RECONNECT_TIME) >= 0;
    }

    boolean isWatching() {
        return reports().anyMatch(Report::isWatching);
    }

    /// Whether the job is away for longer than a new connection needs.
    boolean isOverdue() {
        boolean isAway = isConnected() ? processes.hasCrashed() : !hasEnded();
        return isAway && (!refusal.isEmpty() || since(stoppedNanos).compareTo(RECONNECT_TIME) >= 0);
    }

    private Duration since(long start) {
        return Duration.ofNanos(nanos.getAsLong() - start);
    }

    private static String printable(String text) {
        return MalformedException.printable(text, MAX_TEXT_CHARACTERS);
    }

    String describeStop() {
        return describeAbsence() + label(processes.missing().findFirst());
    }

    private String describeAbsence() {
        if (isConnected()) {
            return "stopped: one of its processes is missing";
        } else if (!refusal.isEmpty()) {
            return "stopped: the node has ended its watch: " + refusal;
        }
        Duration time = Duration.ofSeconds(Math.max(1, since(stoppedNanos).toSeconds()));
        return hasRun ? "stopped for " + Quantity.format(time) : "stopped";
    }

    /// A durable job reports its silence only as a state, because it counts in any case.
    private Optional<String> doubt(Stream<ProcessState> states) {
        return ProcessState.doubtOf(states.toList()).filter(_ -> isTemporary());
    }

    Optional<String> doubt() {
        return doubt(processes.all().stream());
    }

    Answer status() {
        Optional<String> doubt = doubt();
        if (doubt.isPresent()) {
            return status(State.STUCK, "out of contact: " + doubt.get());
        } else if (!isConnected() || processes.lacksOne()) {
            return status(State.STOPPED, describeStop());
        } else if (reports().anyMatch(this::isSilent)) {
            return status(State.STUCK, "stuck: silent for more than a minute");
        }
        Optional<String> restart =
                reports().flatMap(each -> describeRestart(each).stream()).findFirst();
        if (restart.isPresent()) {
            return status(State.RUNNING, restart.get());
        }
        return reports()
                .map(each -> each.result().failure().isEmpty()
                        ? each.problem()
                        : each.result().failure())
                .filter(problem -> !problem.isEmpty())
                .findFirst()
                .map(problem -> status(State.FAILING, "failing: " + printable(problem)))
                .orElseGet(() -> status(State.RUNNING, describeRun()));
    }

    /// A job that only repeats a failed change remains failing.
    private static Optional<String> describeRestart(Report report) {
        boolean isFailing =
                !report.result().failure().isEmpty() || !report.problem().isEmpty();
        return Optional.of(printable(report.activity().text()))
                .filter(text -> !text.isEmpty() && (report.result().isBehind() || !isFailing));
    }

    Stream<JobReport.Activity> activities() {
        return reports().map(Report::activity);
    }

    private boolean isSilent(Report report) {
        return since(report.nanos()).compareTo(MAX_SILENCE) > 0;
    }

    private String describeRun() {
        if (reports().anyMatch(each -> each.result().cursor().isEmpty())) {
            return "starting";
        }
        long count = processes.countWorking();
        return reports().anyMatch(each -> each.result().isBehind())
                ? "applying a change"
                : count > 1 ? "running (" + count + " processes)" : "running";
    }

    private Answer status(State state, String description) {
        return new Answer(state.label(), description, installed.filter(_ -> !mayHaveChanged));
    }

    /// @param contains whether a cursor contains the awaited change
    /// @param awaited the hashes of its keys; empty if they are unknown
    Answer result(Predicate<String> contains, Set<Long> awaited) {
        Answer answer = resultOfReports(contains, awaited);
        Stream<ProcessState> behind = Stream.concat(
                processes.missing(),
                reports()
                        .filter(each -> !contains.test(each.result().cursor()))
                        .flatMap(each -> processes.find(each.process().id()).stream()));
        return doubt(behind)
                .filter(_ -> !ConsumerMessages.resultState(answer.state()).isFinal())
                .map(text -> result(ConsumerResult.State.UNKNOWN, "unknown: " + text))
                .orElse(answer);
    }

    private String label(Report report) {
        return label(processes.find(report.process().id()));
    }

    private String label(Optional<ProcessState> process) {
        return process.filter(_ -> entry.isWatch())
                .flatMap(ProcessState::label)
                .map(text -> " (" + text + ")")
                .orElse("");
    }

    private Answer resultOfReports(Predicate<String> contains, Set<Long> awaited) {
        if (hasEnded()) {
            return result(ConsumerResult.State.WAITING, "ending");
        } else if (!isConnected()) {
            return result(ConsumerResult.State.STOPPED, describeStop());
        }
        Answer worst = resultOfDisconnected(contains);
        for (Report each : reports().toList()) {
            boolean refusesOthers =
                    !each.refused().isEmpty() && !awaited.isEmpty() && Collections.disjoint(each.refused(), awaited);
            String failure = refusesOthers ? "" : printable(each.result().failure());
            if (!contains.test(each.result().cursor())) {
                Answer plain = failure.isEmpty()
                        ? result(ConsumerResult.State.WAITING, "has not applied the change yet" + label(each))
                        : result(ConsumerResult.State.FAILING, "failing: " + failure);
                worst = describeRestart(each)
                        .map(text -> result(ConsumerResult.State.RESTARTING, text))
                        .orElse(plain);
            } else if (!failure.isEmpty()) {
                return result(ConsumerResult.State.FAILED, "failed: " + failure);
            } else if (!refusesOthers
                    && !each.problem().isEmpty()
                    && !each.result().omitsInstances()) {
                // The job has applied the keys, but its files have changed since.
                worst = result(ConsumerResult.State.FAILING, "failing: " + printable(each.problem()));
            }
        }
        return isTemporary() ? worst.withProcesses(Math.toIntExact(processes.countWorking())) : worst;
    }

    private Answer resultOfDisconnected(Predicate<String> contains) {
        if (processes.lacksOne()) {
            return result(ConsumerResult.State.STOPPED, describeStop());
        } else if (entry.isWatch()
                && processes.closed().anyMatch(id -> !contains.test(accepted.getOrDefault(id, "")))) {
            return result(ConsumerResult.State.WAITING, "one of its processes is ending");
        }
        return result(ConsumerResult.State.HANDLED, "handled");
    }

    private static Answer result(ConsumerResult.State state, String description) {
        return new Answer(state.label(), description, Optional.empty());
    }
}
