package dev.rumor.state.rollout;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.cluster.ClusterClock;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.RolloutKeys;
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

    private final ReplicaContext context;
    private final RolloutHost local;
    private final ClusterClock clock;
    private final RolloutNotes notes;

    /// The rollouts that this process has begun to show, and has not left.
    private final SortedMap<String, RolloutSoak> soaks = new TreeMap<>();

    RolloutParticipant(ReplicaContext context, RolloutHost local, ClusterClock clock, RolloutNotes notes) {
        this.context = context;
        this.local = local;
        this.clock = clock;
        this.notes = notes;
    }

    @Nullable
    RolloutNote note(Rollout rollout) {
        return notes.get(rollout.id);
    }

    boolean isShowing(Rollout rollout) {
        RolloutNote note = note(rollout);
        return note != null && !note.hasLeft();
    }

    /// Call this when the map has become ready. A backup can have older notes than the reports of this member.
    void recover(Collection<Rollout> rollouts, Origin own) {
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
                put(id, RolloutNote.of(RolloutNote.Step.WITHDRAWN, "the member has lost its saved state"));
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
        RolloutNote note = note(rollout);
        if (note == null || note.hasLeft() || rollout.isOvertaken()) {
            return;
        }
        boolean areGatesPassing = checkGates(rollout);
        RolloutSoak soak = soaks.get(rollout.id);
        if (soak != null && note.step() == RolloutNote.Step.SOAKING) {
            soak.proceed(context.nanos(), areGatesPassing);
            if (soak.hasLostContact(context.nanos())) {
                withdraw(rollout, "the member lost contact with the cluster during the soak time");
            } else if (soak.isComplete()) {
                boolean hasGates = !note.checks().isEmpty()
                        || local.gates(rollout.id, rollout.keys, soak.beganNanos()).stream()
                                .anyMatch(RolloutHost.Gate::isCommand);
                String remark = hasGates ? "" : "no gate has tested the values";
                put(rollout.id, new RolloutNote(RolloutNote.Step.HEALTHY, remark, note.checks()));
            }
        }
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
        Status status = context.status();
        // A member that returns can still lack the end of the rollout.
        if (!own.equals(status.origin())
                || !status.isCaughtUp()
                || clock.linkedMembers() == 0 && status.members().size() > 1) {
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
            show(rollout, status);
        }
    }

    private void show(Rollout rollout, Status status) {
        List<String> checks = local.gates(rollout.id, rollout.keys, Long.MIN_VALUE).stream()
                .filter(gate -> gate.verdict() == RolloutHost.Verdict.PASSING
                        || gate.verdict() == RolloutHost.Verdict.UNCHECKED)
                .map(RolloutHost.Gate::name)
                .toList();
        put(rollout.id, new RolloutNote(RolloutNote.Step.SOAKING, "", checks));
        soaks.put(rollout.id, new RolloutSoak(rollout, clock, status, context.nanos()));
    }

    /// Leaves the rollout if a gate fails. Returns whether all gates pass; one that has disappeared does not.
    boolean checkGates(Rollout rollout) {
        RolloutNote note = note(rollout);
        if (note == null || note.hasLeft()) {
            return false;
        }
        RolloutSoak soak = soaks.get(rollout.id);
        long since = soak == null ? Long.MIN_VALUE : soak.beganNanos();
        Set<String> missing = new TreeSet<>(note.checks());
        boolean arePassing = true;
        for (RolloutHost.Gate gate : local.gates(rollout.id, rollout.keys, since)) {
            if (missing.remove(gate.name()) || gate.isCommand()) {
                if (gate.verdict() == RolloutHost.Verdict.FAILING) {
                    String detail = gate.detail().isEmpty() ? "" : ": " + gate.detail();
                    fail(rollout, RolloutNote.of(RolloutNote.Step.GATE_FAILED, gate.name() + " failed" + detail));
                    return false;
                }
                arePassing &= gate.verdict() == RolloutHost.Verdict.PASSING;
            }
        }
        return arePassing && missing.isEmpty();
    }

    void withdraw(Rollout rollout, String reason) {
        fail(rollout, RolloutNote.of(RolloutNote.Step.WITHDRAWN, reason));
    }

    private void fail(Rollout rollout, RolloutNote note) {
        put(rollout.id, note);
        context.warn("this member has left the rollout " + rollout.id + " and shows the stable values: "
                + note.reason().replaceAll("[\\p{Cc}\\p{Cf}]", " "));
    }

    void leave(String id) {
        put(id, RolloutNote.of(RolloutNote.Step.WITHDRAWN, "the member has seen the end of the rollout"));
    }

    private void put(String id, RolloutNote note) {
        notes.put(id, note);
        if (note.hasLeft()) {
            soaks.remove(id);
        }
    }

    /// Call this every few seconds.
    void update(Status status, Set<String> known) {
        soaks.values().forEach(each -> each.membersChanged(status));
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
            if (note != null && note.step() != RolloutNote.Step.SOAKING) {
                RolloutNote published = each.report(own);
                reports.put(each.id, RolloutNote.of(note.step(), note.reason()));
                isNew |= published == null || published.step() != note.step();
            }
        }
        return isNew
                ? Optional.of(Draft.put(RolloutKeys.reports(own.name()), RolloutNote.encode(reports))
                        .with(Lifetime.WHILE_UP))
                : Optional.empty();
    }
}
