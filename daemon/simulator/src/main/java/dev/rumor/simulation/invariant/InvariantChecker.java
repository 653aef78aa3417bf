package dev.rumor.simulation.invariant;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.invariant.ReferenceModel.BroadcastRun;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Checks the guarantees of the protocol after every event, and throws a [Violation] if one is broken.
///
/// [#checkGuarantees] lists the guarantees by the effect that could break them. [CommitChecker] checks the
/// guarantees about records that several members have stored, and [MessageLimits] checks the size of messages.
/// Each check examines only the data that the event has changed, so the simulation does not slow down as records
/// accumulate.
public final class InvariantChecker implements SimulationObserver {

    /// Messages of a process can arrive this long after its end.
    private static final long MAX_DELAY_NANOS = Duration.ofSeconds(15).toNanos();

    private final Simulation simulation;
    private final ReferenceModel model = new ReferenceModel();
    private final DirectoryHistory directories = new DirectoryHistory();
    private final CommitChecker committedRecords;
    private final Map<SimulatedHost, ProcessHistory> processes = new HashMap<>();

    /// When one of two processes with the same name has ended, by this name. Its messages can arrive later.
    private final Map<String, Long> cloneEnds = new HashMap<>();
    private final Map<SimulatedHost, SimulatedDisk> disks = new HashMap<>();

    /// When each host has last started with another disk.
    private final Map<SimulatedHost, Long> diskReplacements = new HashMap<>();

    private final Set<Origin> openedDirectories = new HashSet<>();
    private Predicate<String> isAllowedStop = reason -> false;
    private boolean canCopyDisks;
    private long checks;

    private InvariantChecker(Simulation simulation) {
        this.simulation = simulation;
        this.committedRecords = new CommitChecker(simulation, model, directories);
    }

    /// Adds a checker to a simulation that has not started yet.
    public static InvariantChecker of(Simulation simulation) {
        InvariantChecker checker = new InvariantChecker(simulation);
        simulation.observe(checker);
        return checker;
    }

    /// Allows nodes to stop by themselves for some reasons. By default, this is a violation.
    public void allowStops(Predicate<String> isAllowed) {
        isAllowedStop = isAllowed;
    }

    /// Must be called if disks can be copied or replaced by older copies. Two processes can then write under the
    /// same origin.
    public void allowCopiedDisks() {
        canCopyDisks = true;
    }

    boolean canCopyDisks() {
        return canCopyDisks;
    }

    /// The number of checked events, messages and effects.
    public long checks() {
        return checks;
    }

    ReferenceModel model() {
        return model;
    }

    /// The number of the last record of this origin that the running process has delivered to readers.
    long delivered(SimulatedHost host, Origin origin) {
        return processes.get(host).log(origin).delivered();
    }

    // --- guarantees

    private void checkGuarantees(ProcessHistory process, Effect effect) {
        switch (effect) {
            case Effect.OpenOrigin open -> directoriesGetUniqueOrigins(process, open.origin());
            case Effect.Append append -> {
                onlyBroadcastRunsAreStored(process, append.run());
                runsContinueTheLog(process, append.run());
            }
            case Effect.AppendOwn own -> {
                removedDirectoriesAreNotUsed(process, own.origin());
                process.addBytes(own);
            }
            case Effect.Skip skip -> {
                onlyLostRecordsAreSkipped(process, skip.origin(), skip.gap());
                gapsContinueTheLog(process, skip.origin(), skip.gap());
            }
            case Effect.Trim trim -> committedRecords.onlyCommittedRecordsAreTrimmed(process, trim);
            case Effect.MoveRecords move -> recordsAreMovedOnlyToBranches(process, move);
            case Effect.Forget forget -> onlyEmptyLogsAreForgotten(process, forget.origin());
            case Effect.SaveEntry save -> entryIsCorrect(process, save.entry());
            case Effect.DeleteEntry delete -> process.members().remove(delete.entry());
            case Effect.SendRuns send -> ownRecordsAreSentAfterTheyAreDurable(process, send);
            case Effect.Send send -> checkMessage(process, send.message());
            case Effect.Deliver deliver -> recordsAreDeliveredOnceAndInOrder(process, deliver);
            case Effect.Acknowledge done -> acknowledgedRecordsAreDurable(process, done);
            case Effect.Confirm confirm ->
                committedRecords.confirmedRecordsAreStoredByTheirQuorum(process, confirm.request());
            case Effect.Ready _,
                    Effect.SaveClusterVersion _,
                    Effect.Stop _,
                    Effect.RefuseIdentity _,
                    Effect.SetAlarm _,
                    Effect.Warn _,
                    Effect.Accept _,
                    Effect.Close _,
                    Effect.Connect _,
                    Effect.Disconnect _,
                    Effect.Reject _,
                    Effect.ReportStatus _,
                    Effect.ReceiveState _,
                    Effect.Complete _ -> {}
        }
    }

    private void checkMessage(ProcessHistory process, Message message) {
        switch (message) {
            case Message.Entries entries ->
                entries.entries().forEach(entry -> membersPublishTheirOwnEntries(process, entry));
            case Message.Receipts receipts -> receipts.receipts().forEach(each -> receiptsAreCorrect(process, each));
            case Message.Vector vector -> vectorsAreCorrect(process, vector);
            case Message.Commits commits ->
                commits.commits().forEach(each -> committedRecords.commitsAreCorrect(process, each));
            case Message.Relayed relayed
            when relayed.hops() == 0 -> {
                checkReceiptsOrStart(process, relayed.statements().receipts());
                checkMessage(process, new Message.Commits(relayed.statements().commits()));
            }
            case Message.CheckpointReceipts confirmations ->
                confirmations.receipts().forEach(each -> checkReceiptsOrStart(process, each.exceptions()));
            case Message.Attach _,
                    Message.Relayed _,
                    Message.DirectoryQuery _,
                    Message.DirectoryStatus _,
                    Message.Claim _,
                    Message.Hello _,
                    Message.Refusal _,
                    Message.Heartbeat _,
                    Message.Subscribe _,
                    Message.InTransit _,
                    Message.Query _,
                    Message.QueryAnswer _,
                    Message.AccessSync _,
                    Message.Checkpoint _,
                    Message.Summary _,
                    Message.Reports _,
                    Message.ReportIds _,
                    Message.EntryIds _,
                    Message.Ping _,
                    Message.Pong _,
                    Message.Runs _,
                    Message.Fetch _,
                    Message.Unavailable _,
                    Message.Digest _,
                    Message.History _,
                    Message.StatusQuery _,
                    Message.StatusAnswer _,
                    Message.StateSync _ -> {}
        }
    }

    /// The start of a log states only that the member has none of its records.
    private void checkReceiptsOrStart(ProcessHistory process, List<Message.Receipt> receipts) {
        receipts.stream().filter(each -> each.upTo().number() > 0).forEach(each -> receiptsAreCorrect(process, each));
    }

    // --- guarantees about logs

    private void onlyBroadcastRunsAreStored(ProcessHistory process, Run run) {
        Violation.unless(
                model.wasBroadcast(run),
                "%s stores %s after %s, which was never broadcast; a run with this end: %s",
                process.host,
                run,
                run.previous(),
                model.run(run.end()));
    }

    private void runsContinueTheLog(ProcessHistory process, Run run) {
        ProcessLog log = process.log(run.origin());
        Violation.unless(
                log.canWrite(run.previous(), run.end()),
                "%s stores %s after %s, but the log is %s",
                process.host,
                run,
                run.previous(),
                log);
        BroadcastRun known = model.run(run.end());
        model.addMoved(run.origin(), known);
        process.addWritten(known, run.origin());
        process.addBytes(run.cost());
    }

    private void gapsContinueTheLog(ProcessHistory process, Origin origin, Gap gap) {
        ProcessLog log = process.log(origin);
        Violation.unless(
                log.canWrite(gap.after(), gap.upTo()),
                "%s skips %s of %s, but the log is %s",
                process.host,
                gap,
                origin,
                log);
        process.skip(origin, gap);
    }

    /// A node skips records if no member has them, or if another member has trimmed them.
    private void onlyLostRecordsAreSkipped(ProcessHistory process, Origin origin, Gap gap) {
        Violation.unless(
                model.run(gap.upTo()) != null,
                "%s skips %s of %s, which does not end with a run",
                process.host,
                gap,
                origin);
        model.forEachRun(gap.after(), gap.upTo(), skipped -> {
            Run run = skipped.run().withOrigin(origin);
            for (SimulatedHost other : simulation.hosts()) {
                Violation.unless(
                        model.wasTrimmed(run) || isTrimmed(run) || !canProvide(process, other, run),
                        "%s skips %s of %s, but %s has %s",
                        process.host,
                        gap,
                        origin,
                        other,
                        run);
            }
            model.addSkipped(skipped);
        });
        model.addGap(gap);
    }

    /// Whether the run was removed from a disk, even if the process has crashed before it could report this.
    private boolean isTrimmed(Run run) {
        return simulation.hosts().stream()
                .anyMatch(host ->
                        host.disk().begin(run.origin()).number() >= run.end().number());
    }

    /// If a directory was cloned, the other members exchange records with only one of the two processes that have
    /// the same name. They cannot know that the disk of the other one has more records.
    private boolean canProvide(ProcessHistory process, SimulatedHost other, Run run) {
        Origin directory = other.disk().origin();
        return directory != null
                && process.members().isMember(directory)
                && other.disk().isReadable(run)
                && !simulation
                        .exemptions()
                        .excuse(
                                Exemption.SKIP_BESIDE_COPY,
                                isCloned(process.host) || isCloned(other) || wasJustRestored(other));
    }

    /// A backup can contain records that the previous disk had lost. The last answers of the previous process can
    /// still be on the way.
    private boolean wasJustRestored(SimulatedHost host) {
        Long time = diskReplacements.get(host);
        return time != null && simulation.now() - time < MAX_DELAY_NANOS;
    }

    private boolean isCloned(SimulatedHost host) {
        Long end = cloneEnds.get(host.name());
        return end != null && simulation.now() - end < MAX_DELAY_NANOS || hasOtherProcess(host);
    }

    private boolean hasOtherProcess(SimulatedHost host) {
        return processes.keySet().stream()
                .anyMatch(other -> other != host && other.name().equals(host.name()));
    }

    private void recordsAreMovedOnlyToBranches(ProcessHistory process, Effect.MoveRecords move) {
        Violation.unless(
                model.isBranch(move.from(), move.to()),
                "%s moves records of %s to %s, which is not a branch of it",
                process.host,
                move.from(),
                move.to());
        process.move(move.from(), move.after(), move.to());
    }

    private static void onlyEmptyLogsAreForgotten(ProcessHistory process, Origin origin) {
        ProcessLog log = process.log(origin);
        Violation.unless(log.isEmpty(), "%s forgets %s, but the log is %s", process.host, origin, log);
        process.forget(origin);
    }

    // --- guarantees for clients

    private void acknowledgedRecordsAreDurable(ProcessHistory process, Effect.Acknowledge done) {
        BroadcastRun run = process.acknowledge(done.request(), done.origin(), done.first(), done.count());
        Violation.unless(
                run != null,
                "%s acknowledges %d records from %s/%d, which it has not broadcast",
                process.host,
                done.count(),
                done.origin(),
                done.first());
        Violation.unless(process.hasDurable(run), "%s acknowledges %s before it is durable", process.host, run.run());
        model.addAcknowledged(run);
    }

    private void recordsAreDeliveredOnceAndInOrder(ProcessHistory process, Effect.Deliver deliver) {
        ProcessLog log = process.log(deliver.origin());
        Violation.unless(
                log.canDeliver(deliver.after()) && deliver.upTo() > deliver.after(),
                "%s delivers %s from %d to %d after %d",
                process.host,
                deliver.origin(),
                deliver.after(),
                deliver.upTo(),
                log.delivered());
        boolean isOwn = process.isDirectory(deliver.origin());
        boolean isStored = model.runsBefore(deliver.origin(), deliver.upTo()).stream()
                .filter(run -> run.run().end().number() == deliver.upTo())
                .anyMatch(isOwn ? process::hasDurable : process::hasWritten);
        Violation.unless(
                isStored,
                "%s delivers %s up to %d, but has not stored a run that ends there; the log is %s",
                process.host,
                deliver.origin(),
                deliver.upTo(),
                log);
        log.setDelivered(deliver.upTo());
    }

    // --- guarantees about messages

    private void ownRecordsAreSentAfterTheyAreDurable(ProcessHistory process, Effect.SendRuns send) {
        BroadcastRun last = model.run(send.upTo());
        Violation.unless(
                last != null
                        && (process.isDirectory(send.origin()) ? process.hasDurable(last) : process.hasWritten(last)),
                "%s sends %s up to %s, which it has not stored yet",
                process.host,
                send.origin(),
                send.upTo());
    }

    private void receiptsAreCorrect(ProcessHistory process, Message.Receipt receipt) {
        // If the directory was copied, the receipt can be that of the other process.
        if (process.isDirectory(receipt.member())
                && !simulation
                        .exemptions()
                        .excuse(
                                Exemption.STATEMENT_OF_COPY,
                                canCopyDisks && !process.hasStored(receipt.origin(), receipt.upTo()))) {
            nodesReportOnlyDurableRecords(process, receipt.origin(), receipt.upTo());
            return;
        }
        BroadcastRun last = model.run(receipt.upTo());
        Violation.unless(
                receipt.upTo().equals(Position.START) || last != null && directories.hasStored(receipt.member(), last),
                "%s forwards the receipt of %s for %s up to %s, which that member never had",
                process.host,
                receipt.member(),
                receipt.origin(),
                receipt.upTo());
    }

    private void vectorsAreCorrect(ProcessHistory process, Message.Vector vector) {
        for (Message.Stored stored : vector.stored()) {
            nodesReportOnlyDurableRecords(process, stored.origin(), stored.upTo());
            committedRecords.commitsAreCorrect(
                    process,
                    new Message.Commit(
                            stored.origin(), stored.committed(), stored.members(), stored.activeHash(), true));
        }
    }

    private static void nodesReportOnlyDurableRecords(ProcessHistory process, Origin origin, Position upTo) {
        Violation.unless(
                process.hasStored(origin, upTo),
                "%s reports that it has stored %s up to %s, but these records are not durable, or damaged: %s",
                process.host,
                origin,
                upTo,
                process.log(origin));
    }

    // --- guarantees about members

    private void directoriesGetUniqueOrigins(ProcessHistory process, Origin origin) {
        Violation.unless(
                process.isDirectory(origin) || openedDirectories.add(origin),
                "%s uses the origin %s, which another directory has",
                process.host,
                origin);
        process.setDirectory(origin);
        removedDirectoriesAreNotUsed(process, origin);
    }

    private static void removedDirectoriesAreNotUsed(ProcessHistory process, Origin origin) {
        Violation.unless(
                !process.members().isRemoved(origin),
                "%s writes records under %s, which was removed from the cluster",
                process.host,
                origin);
    }

    private void entryIsCorrect(ProcessHistory process, Entry entry) {
        membersPublishTheirOwnEntries(process, entry);
        if (entry instanceof Branch branch) {
            onlyLogsOfCopiedDirectoriesDiverge(process, branch);
            model.addBranch(branch);
        }
        if (entry instanceof Removal removal) {
            directories.addRemoved(removal.origin());
            committedRecords.closedLogsAreCommitted(process, removal);
        }
        committedRecords.entrySaved(entry);
        process.members().put(entry);
    }

    private void onlyLogsOfCopiedDirectoriesDiverge(ProcessHistory process, Branch branch) {
        Violation.unless(
                canCopyDisks, "%s divides the log of a directory that was never copied: %s", process.host, branch);
    }

    private void membersPublishTheirOwnEntries(ProcessHistory process, Entry entry) {
        if (!(entry instanceof Member member)) {
            return;
        }
        if (process.isDirectory(member.origin())) {
            model.addMember(member);
        }
        Violation.unless(
                model.isPublished(member) || simulation.exemptions().excuse(Exemption.STATEMENT_OF_COPY, canCopyDisks),
                "%s changes the entry of a member, which has never published %s",
                process.host,
                member);
    }

    // --- events of the simulation

    @Override
    public void storedBeforeStart(Run run) {
        model.addBroadcast(run, simulation.now(), () -> false);
        model.addAcknowledged(model.run(run.end()));
    }

    @Override
    public void processStarted(SimulatedHost host) {
        SimulatedDisk previous = disks.put(host, host.disk());
        if (previous != null && previous != host.disk()) {
            diskReplacements.put(host, simulation.now());
        }
        processes.put(host, new ProcessHistory(host, simulation, model, directories));
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        if (hasOtherProcess(host)) {
            cloneEnds.put(host.name(), simulation.now());
        }
        processes.remove(host);
        Violation.unless(
                reason.isEmpty()
                        || reason.equals("stopped")
                        || simulation
                                .exemptions()
                                .excuse(Exemption.STOP_AFTER_REMOVAL_OR_COPY, isAllowedStop.test(reason)),
                "%s stops: %s",
                host,
                reason);
    }

    @Override
    public void recordsEncoded(SimulatedHost host, Run run) {
        model.addBroadcast(
                run, simulation.now(), () -> simulation.exemptions().excuse(Exemption.REUSED_NUMBER, canCopyDisks));
        ProcessHistory process = processes.get(host);
        ProcessLog log = process.log(run.origin());
        Violation.unless(
                run.previous().equals(log.end()),
                "%s writes %s after %s, but its log is %s",
                host,
                run,
                run.previous(),
                log);
        process.addOwn(model.run(run.end()));
    }

    @Override
    public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int bytes) {
        checks++;
        MessageLimits.check(message, bytes);
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        ProcessHistory process = processes.get(host);
        updateHistory(process, event);
        checks += 1 + effects.size();
        for (Effect effect : effects) {
            checkGuarantees(process, effect);
        }
        process.members().eventHandled();
    }

    private void updateHistory(ProcessHistory process, Event event) {
        switch (event) {
            case Event.Started started -> start(process, started);
            case Event.Stored stored -> process.addDurable(stored.origin(), stored.after(), stored.upTo());
            case Event.Damaged damaged -> process.addDamaged(damaged.origin(), damaged.gap());
            case Event.Trimmed trimmed -> {
                process.trim(trimmed);
                trimmed.logs().forEach(log -> model.addTrimmed(log.begin()));
            }
            case Event.BroadcastRequested request -> process.addBroadcast(request);
            default -> {}
        }
    }

    private void start(ProcessHistory process, Event.Started started) {
        process.start(started);
        started.origin().ifPresent(openedDirectories::add);
        // The process can end after it has trimmed a log and before it is notified.
        started.logs().forEach(log -> model.addTrimmed(log.begin()));
        if (process.host.starts() == 1) {
            model.addInitialMembers(started.entries());
        }
    }
}
