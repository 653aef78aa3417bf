package dev.rumor.state.rollout;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.cluster.ClusterClock;
import dev.rumor.state.cluster.Members;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.rollout.JobRestarts.Progress;
import dev.rumor.state.rollout.RolloutDefinition.Target;
import dev.rumor.state.rollout.RolloutNote.Step;
import dev.rumor.state.rollout.RolloutProgress.Role;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Decides which staged values this member shows, and what it reports.
@NullMarked
final class RolloutParticipant {

    private static final String LOST_CONTACT = "the member lost contact with the cluster during the soak time";

    /// A job needs a moment to connect again after its own restart, or that of the daemon.
    private static final long JOB_RETURN_NANOS = Duration.ofSeconds(10).toNanos();

    private final ReplicaContext context;
    private final RolloutHost local;
    private final ClusterClock clock;
    private final RolloutNotes notes;
    private final Members members;

    /// The rollouts that this process has begun to show, and has not left.
    private final SortedMap<String, RolloutSoak> soaks = new TreeMap<>();

    /// For each rollout that this member shows.
    private final SortedMap<String, OtherServices> otherServices = new TreeMap<>();

    private long readyNanos;

    RolloutParticipant(
            ReplicaContext context, RolloutHost local, ClusterClock clock, RolloutNotes notes, Members members) {
        this.members = members;
        this.context = context;
        this.local = local;
        this.clock = clock;
        this.notes = notes;
    }

    @Nullable
    RolloutNote note(Rollout rollout) {
        return notes.get(rollout.id);
    }

    RolloutTally tally(Rollout rollout) {
        return new RolloutTally(rollout, context.status(), context.nanos(), note(rollout), members::hasDeparted);
    }

    boolean isShowing(Rollout rollout) {
        RolloutNote note = note(rollout);
        return note != null && !note.hasLeft();
    }

    /// Call this when the map has become ready. A backup can have older notes than the reports of this member.
    void recover(Collection<Rollout> rollouts, Origin own) {
        readyNanos = context.nanos();
        boolean hasLostNotes = notes.takeDamage();
        for (Rollout each : rollouts) {
            RolloutNote report = each.report(own);
            if (hasLostNotes && each.isRunning() && each.position(own) >= 0
                    || isShowing(each) && report != null && report.hasLeft()) {
                withdraw(each, "the member has lost its saved state");
            }
        }
        // A crash can lose a copied definition. Clients then see the stable values until it arrives again.
        notes.copy().forEach((id, note) -> {
            if (!note.hasLeft() && rollouts.stream().noneMatch(each -> each.id.equals(id))) {
                put(id, RolloutNote.of(Step.WITHDRAWN, "the member has lost its saved state"));
            }
        });
    }

    /// Leaves the rollouts that have ended, and returns the values of the others.
    SortedMap<String, KeyEntry> refresh(Collection<Rollout> rollouts, Origin own) {
        SortedMap<String, KeyEntry> values = new TreeMap<>();
        for (Rollout rollout : rollouts) {
            if (!isShowing(rollout)) {
                continue;
            }
            if (!rollout.isRunning() && !rollout.isCompleting()) {
                leave(rollout.id);
            } else if (rollout.position(own) < 0) {
                withdraw(rollout, "the member has joined the cluster again");
            } else if (!rollout.isOvertaken()) {
                for (int k = 0; k < rollout.keys.size(); k++) {
                    Rollout.Base base = rollout.base(rollout.definition.items().get(k));
                    if (base == Rollout.Base.SAME || base == Rollout.Base.OLDER) {
                        values.put(rollout.keys.get(k), rollout.staged.get(k));
                    }
                }
            }
        }
        return values;
    }

    /// Begins, checks or ends the soak of a running rollout.
    void proceed(Rollout rollout, Collection<Rollout> all, Origin own) {
        if (note(rollout) == null && rollout.position(own) >= 0 && rollout.hasAllBases() && !showsKeyOf(rollout, all)) {
            begin(rollout, own);
            return;
        }
        RolloutGates gates = rollout.isOvertaken() ? null : checkGates(rollout, own);
        RolloutNote note = note(rollout);
        RolloutSoak soak = soaks.get(rollout.id);
        if (gates == null || note == null) {
            return;
        } else if (note.step() == Step.SOAKING && soak == null) {
            repeatSoak(rollout, own);
            return;
        }
        Optional<RolloutNote> recovery = gates.recovery();
        if (recovery.isPresent()) {
            put(rollout.id, recovery.get());
            soaks.computeIfAbsent(rollout.id, any -> newSoak(rollout)).restart(context.nanos());
        } else if (note.step() == Step.SOAKING && soak != null) {
            soak(rollout, note, soak, gates);
        } else if (gates.arePassing() && !gates.result().hasResultsOf(note)) {
            conclude(rollout, gates.result()); // a program can read after the soak time
        } else if (!note.hasStoppedJob() && RolloutGates.hasStoppedJob(rollout, local)) {
            put(rollout.id, note.withJobs(note.unneeded(), true));
        } else {
            gates.missedRecovery(context.nanos()).ifPresent(failure -> conclude(rollout, failure));
        }
    }

    private void soak(Rollout rollout, RolloutNote note, RolloutSoak soak, RolloutGates gates) {
        if (gates.isUnaffected() && gates.arePassing()) {
            conclude(rollout, gates.result());
            return;
        } else if (rollout.isInWaves()) { // the next wave does not wait for the soak time of the other keys
            put(rollout.id, gates.withJobs(note));
        }
        long now = context.nanos();
        soak.proceed(now, gates.arePassing());
        if (soak.hasLostContact(now)) { // a member announces its stop just before its links close
            soak.membersChanged(context.status(), members::hasLeft);
        }
        if (soak.hasLostContact(now)) {
            withdraw(rollout, LOST_CONTACT);
        } else if (soak.isComplete()) {
            conclude(rollout, gates.result());
        } else {
            gates.missedRecovery(now).ifPresent(failure -> conclude(rollout, failure));
        }
    }

    /// Follows a clean restart. Some values cut a host off only at its next start.
    private void repeatSoak(Rollout rollout, Origin own) {
        if (isInContact(context.status(), own)) {
            soaks.put(rollout.id, newSoak(rollout));
        } else if (clock.linkedMembers() == 0 && context.nanos() - readyNanos >= RolloutSoak.ANSWER_NANOS) {
            withdraw(rollout, LOST_CONTACT);
        }
    }

    private RolloutSoak newSoak(Rollout rollout) {
        return new RolloutSoak(rollout, clock, context, readyNanos);
    }

    /// A member that returns can still lack the end of the rollout.
    private boolean isInContact(Status status, Origin own) {
        return own.equals(status.origin())
                && status.isCaughtUp()
                && (clock.linkedMembers() > 0 || status.members().size() <= 1);
    }

    /// A rollout can arrive before the end of its predecessor. Its bases do not reveal this if the predecessor has
    /// deleted a key that was already absent.
    private boolean showsKeyOf(Rollout rollout, Collection<Rollout> all) {
        Set<String> keys = new TreeSet<>(rollout.keys);
        return all.stream()
                .filter(this::isShowing)
                .flatMap(each -> each.keys.stream())
                .anyMatch(keys::contains);
    }

    private void begin(Rollout rollout, Origin own) {
        if (!isInContact(context.status(), own)) {
            return;
        }
        if (rollout.report(own) != null) {
            withdraw(rollout, "the member has lost its saved state");
            return;
        }
        RolloutNotes.Reservation reservation = notes.reserve(rollout.id);
        if (reservation == RolloutNotes.Reservation.FAILED) {
            withdraw(rollout, "the member cannot write to its data directory");
        } else if (reservation == RolloutNotes.Reservation.DURABLE) {
            show(rollout, rollout.targets().get(rollout.position(own)));
        }
    }

    private boolean isExcused(Rollout rollout, Target target) {
        return target.role() != Role.MEMBER
                && !target.isRetry()
                && context.members()
                        .filter(each -> each.origin().equals(target.origin()))
                        .anyMatch(own ->
                                local.checks(own, rollout.definition.services()).isInMaintenance());
    }

    private void show(Rollout rollout, Target target) {
        if (isExcused(rollout, target)) {
            put(rollout.id, RolloutNote.of(Step.EXCUSED, ""));
        } else if (RolloutGates.hasOnlyStoppedJobs(rollout, target, local)) {
            if (context.nanos() - Math.max(readyNanos, rollout.stageNanos()) >= JOB_RETURN_NANOS) {
                put(rollout.id, RolloutNote.of(Step.EXCUSED, "").withJobs(new BitSet(), true));
            }
        } else {
            otherServices(rollout).begin(target);
            put(rollout.id, RolloutGates.firstNote(rollout, target, local));
            soaks.put(rollout.id, newSoak(rollout));
        }
    }

    private OtherServices otherServices(Rollout rollout) {
        return otherServices.computeIfAbsent(rollout.id, any -> new OtherServices(rollout, local));
    }

    /// Leaves the rollout if a gate fails. Returns null unless the member still shows the values.
    @Nullable
    RolloutGates checkGates(Rollout rollout, Origin own) {
        followRestarts(rollout);
        RolloutNote note = note(rollout);
        int position = note == null || note.hasLeft() ? -1 : rollout.position(own);
        if (note == null || position < 0) {
            return null;
        }
        RolloutSoak soak = soaks.get(rollout.id);
        long since = soak == null ? Long.MIN_VALUE : soak.beganNanos();
        RolloutGates gates =
                new RolloutGates(rollout, rollout.targets().get(position), local, note, otherServices(rollout), since);
        gates.updateOtherServices(context.nanos());
        Optional<RolloutNote> byJob = gates.interruptionByJob();
        if (byJob.isPresent()) {
            soaks.computeIfAbsent(rollout.id, any -> newSoak(rollout)).interrupt(context.nanos());
        }
        Optional<RolloutNote> interruption = byJob.or(() -> gates.interruption(context.nanos()));
        if (interruption.isPresent()) {
            put(rollout.id, interruption.get());
            return checkGates(rollout, own);
        }
        // During the soak time, the values themselves can have caused the maintenance.
        gates.failure()
                .filter(any -> note.step() == Step.SOAKING
                        || !isExcused(rollout, rollout.targets().get(position)))
                .ifPresent(failure -> conclude(rollout, failure));
        return isShowing(rollout) ? gates : null;
    }

    /// The soak time begins when the jobs have restarted their programs.
    private void followRestarts(Rollout rollout) {
        RolloutNote note = note(rollout);
        RolloutSoak soak = soaks.get(rollout.id);
        if (note == null || soak == null) {
            return;
        }
        soak.followReload(context.nanos(), local.restarts().reloadAgeNanos() == 0);
        Progress now = note.step() == Step.SOAKING ? RolloutGates.progressOfRestarts(rollout, local) : Progress.NONE;
        if (now.isOpen() || note.restart().isOpen()) {
            soak.restart(context.nanos());
            put(rollout.id, note.withRestart(now.isOpen() ? now : Progress.RESTARTED));
        } else if (note.restart() == Progress.RESTARTED && soak.isLate(context.nanos())) {
            put(rollout.id, note.withRestart(Progress.NONE)); // the others now count this member as silent
        }
    }

    void withdraw(Rollout rollout, String reason) {
        conclude(rollout, RolloutNote.of(Step.WITHDRAWN, reason));
    }

    private void conclude(Rollout rollout, RolloutNote note) {
        put(rollout.id, note);
        if (note.hasLeft()) {
            context.warn("this member has left the rollout " + rollout.id + " and shows the stable values: "
                    + note.reason().summary().replaceAll("[\\p{Cc}\\p{Cf}]", " "));
        }
    }

    void leave(String id) {
        put(id, RolloutNote.of(Step.WITHDRAWN, "the member has seen the end of the rollout"));
    }

    private void put(String id, RolloutNote note) {
        notes.put(id, note);
        if (note.hasLeft()) {
            soaks.remove(id);
            otherServices.remove(id);
        }
    }

    /// Call this every few seconds.
    void update(Status status, Set<String> known) {
        soaks.values().forEach(each -> each.membersChanged(status, members::hasLeft));
        notes.update(known);
    }

    /// The next end of a soak time, or [Long#MAX_VALUE].
    long alarm(long nanos) {
        return soaks.values().stream()
                .mapToLong(RolloutSoak::alarm)
                .filter(each -> each > nanos)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /// The write that publishes the results of this member, if the map lacks one of them.
    Optional<Draft> report(List<Rollout> running, Origin own) {
        SortedMap<String, RolloutNote> reports = new TreeMap<>();
        boolean isNew = false;
        for (Rollout each : running) {
            RolloutNote note = note(each);
            if (note != null
                    && (note.step() != Step.SOAKING
                            || !note.unneeded().isEmpty()
                            || note.restart() != Progress.NONE
                            || each.report(own) != null)) {
                RolloutNote published = each.report(own);
                reports.put(each.id, note.asReport());
                isNew |= published == null
                        || published.step() != note.step()
                        || published.restart() != note.restart()
                        || !published.hasResultsOf(note)
                        || !published.failing().equals(note.failing());
            }
        }
        return isNew
                ? Optional.of(Draft.put(RolloutKeys.reports(own.name()), RolloutNote.encode(reports))
                        .with(Lifetime.WHILE_UP))
                : Optional.empty();
    }
}
