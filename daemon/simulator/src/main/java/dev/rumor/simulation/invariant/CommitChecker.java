package dev.rumor.simulation.invariant;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.ReferenceModel.BroadcastRun;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// Checks the statements of nodes about records that several members have stored: commits, the confirmations of
/// clients, and the records that a node removes because all members have stored them.
final class CommitChecker {

    private final Simulation simulation;
    private final ReferenceModel model;
    private final DirectoryHistory directories;

    /// The highest correct commits so far. A node can forward them even if it knows an active member that lacks
    /// the records, because the members that have announced them did not know it.
    private final Map<Origin, Position> committed = new HashMap<>();

    private final Map<Origin, Position> storedByMajority = new HashMap<>();

    /// For each removed origin, the number up to which all members have stored its log.
    private final Map<Origin, Long> closed = new HashMap<>();

    /// The members that have stated at some time that they are too small.
    private final Set<Origin> tooSmall = new HashSet<>();

    /// The same for a disk fault.
    private final Set<Origin> withDiskFault = new HashSet<>();

    CommitChecker(Simulation simulation, ReferenceModel model, DirectoryHistory directories) {
        this.simulation = simulation;
        this.model = model;
        this.directories = directories;
    }

    void entrySaved(Entry entry) {
        if (entry instanceof Member member && member.details().has(Details.TOO_SMALL)) {
            tooSmall.add(member.origin());
        }
        if (entry instanceof Member member && member.details().has(Details.DISK)) {
            withDiskFault.add(member.origin());
        }
    }

    // --- guarantees

    void commitsAreCorrect(ProcessHistory process, Message.Commit commit) {
        // Without faulty members, such a commit excludes unreachable ones, and must be true for a majority.
        if (commit.excludesSmall() && !(tooSmall.isEmpty() && withDiskFault.isEmpty())) {
            return; // it only allows trims, which are checked
        }
        // Other members repeat the statement of the collector, even if they know fewer active members.
        Map<Origin, Position> known = commit.isComplete() ? committed : storedByMajority;
        if (commit.upTo().number()
                <= known.getOrDefault(commit.origin(), Position.START).number()) {
            return;
        }
        if (commit.members() == 0 && commit.upTo().number() <= closed.getOrDefault(commit.origin(), 0L)) {
            return; // checked when the log was closed
        }
        BroadcastRun run = run(process, commit.origin(), commit.upTo());
        Violation.unless(
                directories.countStored(run) >= commit.members()
                        || simulation.exemptions().excuse(Exemption.UNDETECTED_FORK, model.isInUndetectedBranch(run)),
                "%s reports that %d members have stored %s, but only %d have",
                process.host,
                commit.members(),
                run.run(),
                directories.countStored(run));
        Quorum quorum = commit.isComplete() ? Quorum.ALL : Quorum.MAJORITY;
        if (!simulation.exemptions().accept(() -> isReached(process, run, quorum) || isAfterUndetectedFork(run))) {
            throw violation(process, run, "reports as committed");
        }
        known.put(commit.origin(), commit.upTo());
    }

    void closedLogsAreCommitted(ProcessHistory process, Removal removal) {
        if (removal.storedUpTo() > closed.getOrDefault(removal.origin(), 0L)) {
            closed.put(removal.origin(), removal.storedUpTo());
            List<BroadcastRun> candidates = model.runsBefore(removal.origin(), removal.storedUpTo());
            if (!simulation
                    .exemptions()
                    .accept(() -> candidates.stream().anyMatch(run -> isReached(process, run, Quorum.ALL)))) {
                candidates.forEach(run -> requireQuorum(process, run, Quorum.ALL, "closes the log after"));
            }
        }
    }

    void confirmedRecordsAreStoredByTheirQuorum(ProcessHistory process, long request) {
        ProcessHistory.Broadcast broadcast = process.removeBroadcast(request);
        Violation.unless(
                broadcast != null && broadcast.run() != null,
                "%s confirms the request %d, which it has not acknowledged",
                process.host,
                request);
        BroadcastRun run = Objects.requireNonNull(broadcast).run();
        Quorum quorum = broadcast.quorum();
        Position known = (quorum.kind() == Quorum.Kind.ALL ? committed : storedByMajority)
                .getOrDefault(run.run().origin(), Position.START);
        // The members that count may have become active before this node has heard of it.
        boolean isReached = quorum.kind() == Quorum.Kind.COUNT
                ? directories.countStored(run) >= quorum.count()
                : run.run().end().number() <= known.number();
        if (!isReached) {
            requireQuorum(process, run, quorum, "confirms for the quorum " + quorum);
        }
    }

    /// Unlike other statements, this one must be correct for all members that the node knows now: they could not
    /// get the records any more. Only the logs of removed members are not sent to new ones. If the log is full,
    /// [Settings.WhenFull] decides whether it is enough that a majority had stored the records.
    void onlyCommittedRecordsAreTrimmed(ProcessHistory process, Effect.Trim trim) {
        Settings settings = process.host.settings();
        Settings.Retention retention = settings == null ? Settings.Retention.DEFAULT : settings.retention();
        if (retention.whenFull() == Settings.WhenFull.TRIM) {
            return;
        }
        boolean isMajorityEnough = retention.whenFull() == Settings.WhenFull.MAJORITY && isFull(process, retention);
        for (Effect.Removable removable : trim.removable()) {
            if (removable.upTo() <= closed.getOrDefault(removable.origin(), 0L)) {
                continue;
            }
            List<Origin> active = process.members().activeMembers();
            // After a branch, the process can have two runs with this number, of which only one is in this log.
            List<BroadcastRun> candidates = model.runsBefore(removable.origin(), removable.upTo()).stream()
                    .filter(process::hasWritten)
                    .toList();
            Position majority = storedByMajority.getOrDefault(removable.origin(), Position.START);
            if (isMajorityEnough && removable.upTo() <= majority.number()) {
                continue; // another member has announced this, possibly when it knew other active members
            }
            boolean isStored = simulation
                    .exemptions()
                    .accept(() -> candidates.stream()
                            .anyMatch(run -> active.stream().allMatch(each -> directories.hasStored(each, run))
                                    || isAfterUndetectedFork(run)
                                    || isMajorityEnough && isReached(process, run, Quorum.MAJORITY)
                                    || isFull(process, retention) && isStoredWithoutSmall(active, run)));
            if (!isStored && !candidates.isEmpty()) {
                throw violation(process, candidates.getFirst(), "trims");
            }
        }
    }

    private boolean isAfterUndetectedFork(BroadcastRun run) {
        return model.isInUndetectedBranch(run) && simulation.exemptions().allow(Exemption.UNDETECTED_FORK);
    }

    private boolean isStoredWithoutSmall(List<Origin> active, BroadcastRun run) {
        return active.stream().anyMatch(each -> directories.hasStored(each, run))
                && active.stream()
                        .allMatch(each -> directories.hasStored(each, run)
                                || tooSmall.contains(each)
                                        && simulation.exemptions().allow(Exemption.TRIM_WITHOUT_SMALL_MEMBER));
    }

    /// A node makes room before the log reaches its maximum.
    private static boolean isFull(ProcessHistory process, Settings.Retention retention) {
        return process.bytes() > (retention.bytes() + retention.maxBytes()) / 2;
    }

    // --- members

    /// Committed records remain committed when other members become active. The node can announce the commit
    /// later.
    private void requireQuorum(ProcessHistory process, BroadcastRun run, Quorum quorum, String statement) {
        if (!simulation.exemptions().accept(() -> isReached(process, run, quorum))) {
            throw violation(process, run, statement);
        }
    }

    private boolean isReached(ProcessHistory process, BroadcastRun run, Quorum quorum) {
        return process.members().activeMembersSince(run.time()).stream()
                .anyMatch(active -> hasQuorum(active, run, quorum));
    }

    /// A removed member counts as if it had stored the run, because the node that has announced the commit may
    /// know of the removal already.
    private boolean hasQuorum(List<Origin> active, BroadcastRun run, Quorum quorum) {
        int stored = 0;
        for (Origin member : active) {
            stored += directories.hasStored(member, run)
                            || directories.isRemoved(member)
                                    && simulation.exemptions().allow(Exemption.QUORUM_WITHOUT_REMOVED_MEMBER)
                    ? 1
                    : 0;
        }
        return stored >= quorum.size(countMembers(active));
    }

    /// All hosts of a cluster that uses datagrams are members from the start, even if a node has not heard of
    /// them yet.
    private int countMembers(List<Origin> active) {
        return simulation.options().usesConnections()
                ? active.size()
                : simulation.hosts().size();
    }

    private Violation violation(ProcessHistory process, BroadcastRun run, String statement) {
        List<Origin> active = process.members().activeMembers();
        List<Origin> stored = active.stream()
                .filter(member -> directories.hasStored(member, run))
                .toList();
        return new Violation(String.format(
                "%s %s %s, but of %d active members, only %s have stored it",
                process.host, statement, run.run(), countMembers(active), stored));
    }

    private BroadcastRun run(ProcessHistory process, Origin origin, Position end) {
        BroadcastRun run = model.run(end);
        Violation.unless(run != null, "%s reports commits of %s up to %s, which is no run", process.host, origin, end);
        return Objects.requireNonNull(run);
    }
}
