package dev.rumor.state.rollout;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.RolloutKeys;
import dev.rumor.state.rollout.RolloutProgress.Coverage;
import dev.rumor.state.rollout.RolloutProgress.HostPhase;
import dev.rumor.state.rollout.RolloutProgress.HostProgress;
import dev.rumor.state.rollout.RolloutProgress.Outlook;
import dev.rumor.state.rollout.RolloutProgress.Phase;
import dev.rumor.state.rollout.RolloutProgress.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Counts the reports of a rollout at one moment.
@NullMarked
final class RolloutTally {

    /// A member is silent if its report is this late.
    private static final long GRACE_NANOS = Duration.ofSeconds(30).toNanos();

    private static final int MAX_NAMES = 5;

    private final Rollout rollout;
    private final Set<Origin> present;
    private final @Nullable RolloutEnd end;
    private final boolean isLate;
    private final List<HostProgress> hosts = new ArrayList<>();

    /// @param own the note of this member, which can be newer than its report
    RolloutTally(Rollout rollout, Status status, long nanos, @Nullable RolloutNote own) {
        this.rollout = rollout;
        this.present = Rollout.presentMembers(status);
        KeyEntry endEntry = rollout.endEntry();
        this.end = endEntry == null ? null : RolloutEnd.decode(endEntry.value());
        this.isLate = nanos - rollout.stageNanos() >= rollout.definition.soak().toNanos() + GRACE_NANOS;
        boolean hasFailed =
                own != null && (own.step() == RolloutNote.Step.GATE_FAILED || own.hasLeft() && rollout.isRunning());
        for (RolloutDefinition.Target target : rollout.definition.targets()) {
            Origin origin = target.origin();
            RolloutNote report = hasFailed && origin.equals(status.origin()) ? own : rollout.report(origin);
            boolean hasReported = report != null && rollout.isReporter(origin);
            HostPhase phase = end == null ? phase(target, hasReported) : end.phase(hosts.size());
            String reason = end == null ? "" : end.failures().getOrDefault(origin.name(), "");
            if (report != null && report.hasLeft()) {
                phase = HostPhase.FAILED;
                reason = report.reason();
            } else if (report != null && phase == HostPhase.HEALTHY) {
                reason = report.reason();
            }
            hosts.add(new HostProgress(origin, target.stage(), target.hasGates(), phase, reason, Role.MEMBER));
        }
    }

    /// An absent member cannot report a later failure, so its earlier report does not count.
    private HostPhase phase(RolloutDefinition.Target target, boolean hasReported) {
        if (target.stage() > rollout.stage()) {
            return HostPhase.WAITING;
        } else if (!present.contains(target.origin())) {
            return HostPhase.SILENT;
        } else if (hasReported) {
            return HostPhase.HEALTHY;
        }
        return isLate ? HostPhase.SILENT : HostPhase.SOAKING;
    }

    private List<HostProgress> hosts(HostPhase phase) {
        return hosts.stream().filter(each -> each.phase() == phase).toList();
    }

    /// Names the first failed member and its reason; empty if no member has failed.
    String failure() {
        return hosts(HostPhase.FAILED).stream()
                .map(each -> each.origin().name() + ": " + each.reason())
                .findFirst()
                .orElse("");
    }

    boolean isStageHealthy() {
        return failure().isEmpty() && hosts(HostPhase.SOAKING).isEmpty() && !isTooSilent();
    }

    private boolean isTooSilent() {
        return hosts(HostPhase.SILENT).size() > rollout.tolerated()
                || hosts(HostPhase.HEALTHY).isEmpty()
                        && hosts(HostPhase.SOAKING).isEmpty();
    }

    private String whyPaused() {
        String advancer = rollout.advancer();
        if (present.stream().noneMatch(each -> each.name().equals(advancer))) {
            return "the advancing member " + advancer + " is absent; resume or abort the rollout on another member";
        }
        if (isLate && !rollout.hasAllBases()) { // damaged disks can have lost them for good
            return "this member lacks the values that the rollout replaces; if they do not arrive, abort the rollout";
        }
        if (!failure().isEmpty() || !isTooSilent()) {
            return "";
        }
        List<HostProgress> silent = hosts(HostPhase.SILENT);
        List<String> names = silent.stream()
                .limit(MAX_NAMES)
                .map(each -> each.origin().name())
                .toList();
        return "no report from " + String.join(", ", names)
                + (silent.size() > MAX_NAMES ? " and " + (silent.size() - MAX_NAMES) + " more" : "");
    }

    Draft end(RolloutEnd.Cause cause, String reason) {
        return Draft.put(
                RolloutKeys.end(rollout.id, cause), RolloutEnd.of(reason, hosts).encode());
    }

    /// The changes of the record that makes the values stable.
    List<Draft> finalWrite(String reason) {
        List<Draft> drafts = new ArrayList<>(List.of(end(RolloutEnd.Cause.COMPLETED, reason)));
        for (RolloutDefinition.Item item : rollout.definition.items()) {
            Attributes attributes = item.attributes().withRank(rollout.finalRank(item));
            drafts.add(new Draft(item.key(), item.value(), Lifetime.PERMANENT, null, attributes));
        }
        return drafts;
    }

    RolloutProgress progress() {
        RolloutEnd.Cause cause = rollout.cause();
        if (cause != null) {
            return progress(cause.phase, end == null ? "" : end.reason());
        } else if (!rollout.isRunning()) {
            return progress(Phase.SUPERSEDED, rollout.whySuperseded());
        }
        String pause = whyPaused();
        return progress(pause.isEmpty() ? Phase.RUNNING : Phase.PAUSED, pause);
    }

    private RolloutProgress progress(Phase phase, String reason) {
        KeyEntry endEntry = rollout.endEntry();
        return new RolloutProgress(
                rollout.id,
                phase,
                reason,
                rollout.staged,
                rollout.definition.stages(),
                rollout.stage(),
                List.copyOf(hosts),
                rollout.definition.soak(),
                rollout.tolerated(),
                rollout.advancer(),
                endEntry == null ? 0 : endEntry.wallMillis(),
                rollout.keys.stream().map(key -> Coverage.UNKNOWN).toList(),
                List.of(),
                null,
                Outlook.ENDED);
    }
}
