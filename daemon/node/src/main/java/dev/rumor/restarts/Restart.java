package dev.rumor.restarts;

import dev.rumor.client.consumers.RestartRequest;
import dev.rumor.client.consumers.RestartRequest.Reply;
import dev.rumor.client.consumers.RestartRequest.Step;
import dev.rumor.jobs.JobDescriptions;
import dev.rumor.restarts.RestartHost.Instance;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.questions.Turn;
import dev.rumor.wire.questions.Turn.Phase;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The restart of one job, from its first request until its turn has ended.
final class Restart {
    /// Proxies must learn that an instance has returned before the next one leaves.
    private static final long RETURN_NANOS = Duration.ofSeconds(2).toNanos();

    /// After a reboot, a job needs this time to start and to claim the turn of its unfinished change.
    private static final long BOOT_NANOS = Duration.ofMinutes(1).toNanos();

    /// The first run also waits for this time, because a command can return before the old process has ended.
    private static final long CHECK_NANOS = Duration.ofSeconds(1).toNanos();

    /// The entry announces `reload` this long before it runs, because the command can kill the host at once.
    private static final long NOTICE_NANOS = Duration.ofSeconds(2).toNanos();

    /// The permission to run the commands.
    ///
    /// @param nanos the end of the draining
    /// @param verifies false if the checks have failed before the change, and so say nothing about it
    private record Permit(boolean drains, long nanos, boolean verifies) {}

    private final long job;
    private final LocalRestarts all;
    private final RestartHost node;

    /// Null for the turn of an earlier process, until its job returns.
    private @Nullable RestartRequest request;

    private Predicate<String> mayRegister = _ -> true;
    private Step step = Step.FAILED;
    private long leaseEndNanos;

    /// Empty while the node lacks the catalogue.
    private Optional<List<Instance>> instances = Optional.empty();

    private @Nullable TurnWait wait;
    private @Nullable Permit permit;

    /// A job with a permit has no turn if its instances were already down.
    private @Nullable Turn turn;

    /// The last change that has failed, until the job reports a success. This outlasts the job.
    private @Nullable String failedChange;
    /// Whether the job has taken its turn for a change that it had not tried before.
    private boolean isFirstAttempt;

    private boolean isForgotten;

    /// The end of the last reload, until the instances have passed their checks.
    private OptionalLong unverifiedNanos = OptionalLong.empty();

    private @Nullable Turn recovery;
    private long recoveryEndNanos;
    private long nextCheckNanos;
    private long returnedNanos;

    Restart(long job, LocalRestarts all, RestartHost node) {
        this.job = job;
        this.all = all;
        this.node = node;
        returnedNanos = node.nanos();
    }

    /// Continues a turn from the entry of this member.
    void restore(Turn stored) {
        turn = stored.with(Phase.KEPT);
        leaseEndNanos = node.nanos() + BOOT_NANOS;
        unverifiedNanos = OptionalLong.of(node.nanos());
    }

    /// @param isPermitted whether the client may register a service
    Reply request(RestartRequest newest, Predicate<String> isPermitted) {
        long now = node.nanos();
        if (newest.step() == Step.VERIFY && step != Step.VERIFY) {
            nextCheckNanos = now + CHECK_NANOS;
        }
        request = newest;
        mayRegister = isPermitted;
        leaseEndNanos = now + RestartRequest.LEASE.toNanos();
        isForgotten = false;
        if (newest.step() == Step.FAILED || newest.step() == Step.DONE) {
            failedChange = newest.step() == Step.FAILED ? newest.change() : null;
        } else if (failedChange == null) {
            all.loops().noteStep(job, newest, newest.step() == Step.RELOAD && step != Step.RELOAD, now);
        }
        enter(newest.step());
        if (step == Step.RELOAD || step == Step.VERIFY) {
            unverifiedNanos = OptionalLong.of(now - newest.sinceReload().toNanos());
        }
        proceed();
        return switch (step) {
            case WAIT -> describeWait(newest);
            case VERIFY ->
                permit != null && !permit.verifies() || unverifiedNanos.isEmpty()
                        ? new Reply(true, turn != null, "")
                        : new Reply(false, turn != null, whyUnverified());
            case RELOAD, FAILED, DONE -> new Reply(true, turn != null, "");
        };
    }

    private void enter(Step next) {
        step = next;
        wait = next == Step.WAIT ? wait : null;
        if (next == Step.FAILED || next == Step.DONE) {
            returnedNanos = drains() ? node.nanos() + RETURN_NANOS : returnedNanos;
            permit = null;
        }
    }

    /// Call this several times in each second.
    void proceed() {
        long now = node.nanos();
        if (now - leaseEndNanos >= 0) {
            enter(Step.DONE);
        }
        instances = node.instances(restarts())
                .map(found -> found.stream()
                        .filter(each -> mayRegister.test(each.service()))
                        .toList());
        if (instances.isEmpty()) {
            return;
        }
        if (step != Step.RELOAD && unverifiedNanos.isPresent() && havePassed(unverifiedNanos.getAsLong())) {
            unverifiedNanos = OptionalLong.empty();
        }
        if (permit == null && turn != null && now - returnedNanos >= 0 && step != Step.RELOAD && step != Step.VERIFY) {
            boolean isKept = failedChange != null
                    || step != Step.DONE && turn.phase() == Phase.KEPT
                    || unverifiedNanos.isPresent();
            turn = isKept && !(isForgotten && step == Step.DONE) ? turn.with(Phase.KEPT) : null;
        }
        followRecovery(now);
        RestartRequest current = request;
        if (current != null && step == Step.WAIT) {
            seekPermit(current);
        } else if (current != null && (step == Step.RELOAD || step == Step.VERIFY)) {
            followReload(current);
        }
    }

    private void followRecovery(long now) {
        if (step == Step.RELOAD && request != null) {
            recoveryEndNanos = now + request.pacing().confirmTimeout().toNanos();
        } else if (!drains() && unverifiedNanos.isEmpty() && recoveryEndNanos - now > RETURN_NANOS) {
            recoveryEndNanos = now + RETURN_NANOS;
        }
        recovery = now - recoveryEndNanos < 0 ? recovery : null;
    }

    private String restarts() {
        return request != null ? request.pacing().restarts() : turn == null ? "" : turn.restarts();
    }

    private List<Instance> known() {
        return instances.orElse(List.of());
    }

    private void seekPermit(RestartRequest current) {
        Optional<Turn> wanted = wanted(current);
        boolean skips = wanted.or(() -> Optional.ofNullable(turn))
                .filter(each -> all.skips(each.service()))
                .isPresent();
        if (skips && isAlone()) {
            wanted.ifPresent(this::take);
            allow(drains(), Duration.ZERO);
        } else if (permit != null && turn != null) {
            turn = turn.phase() == Phase.RESTARTING ? turn.withChange(current.change()) : turn;
        } else if (wanted.isEmpty()) {
            allowWhileDown(current);
        } else if (node.nanos() - returnedNanos >= 0) {
            permit = null;
            TurnWait waiting = wait == null
                    ? new TurnWait(node, () -> all.view(wanted.get().service(), job), wanted.get(), current.pacing())
                    : wait;
            wait = waiting;
            waiting.update(wanted.get(), current.pacing());
            waiting.proceed(isAlone()).ifPresent(verdict -> {
                take(waiting.wanted());
                allow(verdict.drains(), verdict.drains() ? current.pacing().drain() : Duration.ZERO);
            });
        }
    }

    private void allowWhileDown(RestartRequest current) {
        wait = null;
        permit = null;
        if (isAlone()) {
            allow(true, Duration.ZERO); // the old process must not return the instance to discovery
            recovery = expectRecovery(current).orElse(null);
            recoveryEndNanos = node.nanos() + current.pacing().confirmTimeout().toNanos();
        }
    }

    /// Retries do not count, because those of several hosts could delay the last healthy instance for ever. A program
    /// that registers itself has no instance while it is down.
    private Optional<Turn> expectRecovery(RestartRequest current) {
        Optional<String> service = known().isEmpty()
                ? Optional.of(restarts().toLowerCase(Locale.ROOT)).filter(mayRegister)
                : known().stream()
                        .filter(each -> !each.problem().isEmpty())
                        .map(Instance::service)
                        .findFirst();
        return service.filter(_ -> !current.change().equals(failedChange))
                .map(each -> new Turn(
                        job,
                        name(),
                        restarts(),
                        each,
                        current.change(),
                        List.of(),
                        Phase.RECOVERING,
                        0,
                        current.pacing().drain()));
    }

    /// The turn that the job needs now; empty if all its instances are down.
    private Optional<Turn> wanted(RestartRequest current) {
        List<Instance> healthy = known().stream().filter(Instance::isHealthy).toList();
        if (healthy.isEmpty()) {
            return Optional.empty();
        }
        List<String> ids =
                healthy.stream().map(Instance::id).limit(Turn.MAX_INSTANCES).toList();
        return Optional.of(new Turn(
                job,
                name(),
                restarts(),
                healthy.getFirst().service(),
                current.change(),
                turn != null && turn.instances().size() > ids.size() ? turn.instances() : ids,
                Phase.WAITING,
                ticket(current),
                current.pacing().drain()));
    }

    /// A job that keeps a turn is the first to try a newer change, so that a value which is still bad reaches no
    /// further host. Its retries have no precedence, because they would delay the other changes.
    private long ticket(RestartRequest current) {
        if (turn != null && !turn.change().equals(current.change())) {
            return 0;
        }
        return wait == null ? node.wallMillis() : wait.wanted().ticket();
    }

    private void take(Turn wanted) {
        isFirstAttempt = turn == null || !turn.change().equals(wanted.change());
        turn = wanted.with(Phase.RESTARTING);
    }

    private void allow(boolean drains, Duration delay) {
        boolean verifies =
                turn != null || failedChange != null || known().stream().anyMatch(each -> !each.isFailing());
        permit = new Permit(drains, node.nanos() + delay.toNanos(), verifies);
        wait = null;
    }

    private boolean hasOtherInstance(Turn own, RestartRequest current) {
        return TurnRule.decide(node.name(), own, current.pacing(), all.view(own.service(), job))
                .drains();
    }

    /// The commands are running, so a job whose permit was lost with the daemon or the lease gets another one.
    private void followReload(RestartRequest current) {
        if (permit == null) {
            wanted(current).ifPresent(this::take);
            allow(turn != null && hasOtherInstance(turn, current), Duration.ZERO);
        }
        if (turn != null && turn.phase() == Phase.RESTARTING) {
            turn = turn.withChange(current.change());
        }
        if (step == Step.VERIFY && unverifiedNanos.isPresent() && node.nanos() - nextCheckNanos >= 0) {
            nextCheckNanos = node.nanos() + CHECK_NANOS;
            known().forEach(each -> node.runChecks(each.id()));
        }
    }

    /// Whether no other job of this host restarts the same instances.
    private boolean isAlone() {
        return all.others(this).noneMatch(other -> other.permit != null && sharesInstances(other));
    }

    private boolean sharesInstances(Restart other) {
        return restarts().equalsIgnoreCase(other.restarts()) || !Collections.disjoint(known(), other.known());
    }

    /// A program can register again with another id, so only the number of instances counts.
    private boolean havePassed(long sinceNanos) {
        int needed = Math.clamp(
                known().size(),
                1,
                turn == null ? 1 : Math.max(1, turn.instances().size()));
        return known().stream().filter(each -> hasPassed(each, sinceNanos)).count() >= needed;
    }

    private static boolean hasPassed(Instance instance, long sinceNanos) {
        return instance.problem().isEmpty()
                && instance.checkedNanos().isPresent()
                && instance.checkedNanos().getAsLong() - sinceNanos >= 0;
    }

    private String whyUnverified() {
        if (known().isEmpty()) {
            return instances.isEmpty() ? "the daemon is not ready" : "it is not registered";
        }
        return known().stream()
                .map(Instance::problem)
                .filter(problem -> !problem.isEmpty())
                .findFirst()
                .orElse("a check has had no result since the restart");
    }

    private Reply describeWait(RestartRequest current) {
        if (permit == null) {
            return new Reply(false, false, wait == null ? "waiting for its turn" : wait.describe());
        } else if (node.nanos() - permit.nanos() < 0) {
            return new Reply(false, true, "draining");
        }
        String warning = "";
        if (turn == null && known().isEmpty()) {
            warning = "this host has no instance of '" + current.pacing().restarts() + "', so the job takes no turn";
        } else if (turn != null && !permit.drains()) {
            warning = "restarting without draining, because "
                    + (all.skips(turn.service()) ? "an admin has skipped the turns" : "no other instance is healthy");
        }
        return new Reply(true, turn != null, warning);
    }

    private boolean drains() {
        return permit != null && permit.drains();
    }

    /// The ids of the instances that must be out of discovery.
    Stream<String> drained() {
        return known().stream().filter(_ -> drains()).map(Instance::id);
    }

    String name() {
        return request != null ? printable(request.job()) : turn == null ? "" : turn.name();
    }

    static String printable(String name) {
        return MalformedException.printable(name, JobDescriptions.MAX_NAME_CHARACTERS);
    }

    /// The job was removed, or has another identity now. Its turn ends with its lease, unless the job returns.
    void forget() {
        isForgotten = true;
    }

    /// @param withClaim whether a job that is asking for its turn counts as restarting
    Stream<Turn> turns(boolean withClaim) {
        Stream<Turn> wanted = Optional.ofNullable(wait).stream()
                .map(each -> withClaim && each.isClaiming() ? each.wanted().with(Phase.RESTARTING) : each.wanted());
        boolean isBeforeReload = isFirstAttempt && permit != null && permit.nanos() - node.nanos() > NOTICE_NANOS;
        Stream<Turn> held =
                Optional.ofNullable(turn).stream().map(each -> isBeforeReload ? each.with(Phase.DRAINING) : each);
        return Stream.of(held, Optional.ofNullable(recovery).stream(), wanted).flatMap(each -> each);
    }

    Optional<TurnWait> waiting() {
        return Optional.ofNullable(wait);
    }

    /// Whether no job reports a step.
    boolean isAbandoned() {
        return step == Step.DONE;
    }

    boolean hasEnded() {
        return isAbandoned() && turn == null && recovery == null;
    }
}
