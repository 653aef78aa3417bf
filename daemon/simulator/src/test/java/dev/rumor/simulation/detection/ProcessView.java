package dev.rumor.simulation.detection;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.SimulatedHost;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// When a running process was paused, and which members it considers absent.
final class ProcessView {

    /// @param knownSince since when the process lists the member
    record Verdict(Member member, boolean isAbsent, long knownSince) {}

    final SimulatedHost host;
    private Map<Origin, Verdict> verdicts = Map.of();
    private long membersVersion = -1;

    /// The start of the process, or the end of its last completed pause.
    private long awakeSince;

    /// The start of the current or the last pause.
    private long pausedAt;

    /// The value of [#awakeSince] before that pause.
    private long awakeBeforePause;

    /// The failure detector starts only after the node has written its origin to the disk.
    private boolean awaitsDisk;

    private boolean hasOrigin;
    private long originSince;

    ProcessView(SimulatedHost host, long now) {
        this.host = host;
        this.awakeSince = now;
        this.pausedAt = now;
        this.awakeBeforePause = now;
    }

    // --- pauses

    void paused(long now) {
        awakeBeforePause = awakeSince;
        pausedAt = now;
    }

    void resumed(long now) {
        awakeSince = now;
    }

    /// Whether the process has run without a pause since this time.
    boolean isAwakeSince(long time) {
        return !host.isPaused() && awakeSince <= time;
    }

    /// The length of the current or the last pause.
    long pauseNanos(long now) {
        return (host.isPaused() ? now : awakeSince) - pausedAt;
    }

    /// Whether the process has run since this time, apart from its current or last pause.
    boolean hasAtMostOnePauseSince(long time) {
        return awakeBeforePause <= time;
    }

    // --- verdicts

    void openingOrigin() {
        awaitsDisk = !hasOrigin;
    }

    void originOpened(long now) {
        originSince = hasOrigin ? originSince : now;
        hasOrigin = true;
        awaitsDisk = false;
    }

    /// Whether the process has run since this time without a pause, and without waiting to write its origin.
    boolean couldJudgeSince(long time) {
        return isAwakeSince(time) && !awaitsDisk && originSince <= time;
    }

    boolean isOutdated() {
        return membersVersion != host.node().membersVersion();
    }

    /// Reads the verdicts of the node.
    ///
    /// @param changes gets the previous and the new verdict of each member whose verdict or entry has changed; the
    ///     previous one is null for a new member
    void update(long now, BiConsumer<@Nullable Verdict, Verdict> changes) {
        membersVersion = host.node().membersVersion();
        Map<Origin, Verdict> previous = verdicts;
        verdicts = new LinkedHashMap<>();
        for (Status.MemberStatus each : host.status().members()) {
            Member member = each.member();
            boolean isAbsent = each.reachability() == Status.Reachability.ABSENT;
            Verdict before = previous.get(member.origin());
            if (before != null && before.isAbsent == isAbsent && before.member.version() == member.version()) {
                verdicts.put(member.origin(), before);
            } else {
                Verdict after = new Verdict(member, isAbsent, before == null ? now : before.knownSince);
                verdicts.put(member.origin(), after);
                changes.accept(before, after);
            }
        }
    }

    Collection<Verdict> verdicts() {
        return verdicts.values();
    }

    boolean considersAbsent(ProcessView other) {
        Origin origin = other.host.origin();
        Verdict verdict = origin == null ? null : verdicts.get(origin);
        return verdict != null && verdict.isAbsent;
    }

    boolean lists(Origin member) {
        return verdicts.containsKey(member);
    }
}
