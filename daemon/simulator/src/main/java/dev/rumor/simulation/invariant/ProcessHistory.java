package dev.rumor.simulation.invariant;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.ReferenceModel.BroadcastRun;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What one process has done and learned so far. [InvariantChecker] compares later events with it.
final class ProcessHistory {

    /// @param run the run that contains the last record of the broadcast; null until the broadcast was
    ///     acknowledged
    record Broadcast(Quorum quorum, BroadcastRun run) {}

    final SimulatedHost host;
    private final Simulation simulation;
    private final ReferenceModel model;
    private final DirectoryHistory directories;
    private final Map<Origin, ProcessLog> logs = new HashMap<>();

    /// The runs that the process has written to its disk, including those that are not durable yet.
    private final BitSet written = new BitSet();

    private final BitSet durable = new BitSet();

    /// The runs that this process has encoded and not acknowledged completely.
    private final ArrayDeque<BroadcastRun> ownRuns = new ArrayDeque<>();

    /// The number of the last record in the first of these runs that was acknowledged.
    private long lastAcknowledged;

    private final Map<Long, Broadcast> broadcasts = new HashMap<>();
    private MemberView members;

    /// The origin of the data directory; null if it has none yet.
    private Origin directory;

    /// The cost of all runs that the process has written and not trimmed.
    private long bytes;

    ProcessHistory(SimulatedHost host, Simulation simulation, ReferenceModel model, DirectoryHistory directories) {
        this.host = host;
        this.simulation = simulation;
        this.members = new MemberView(simulation, model.loadMembers(List.of()));
        this.model = model;
        this.directories = directories;
    }

    void start(Event.Started started) {
        members = new MemberView(simulation, model.loadMembers(started.entries()));
        bytes = started.bytes();
        for (Event.StoredLog log : started.logs()) {
            Position end = log.runEnds().isEmpty() ? log.begin() : log.runEnds().getLast();
            logs.put(log.origin(), new ProcessLog(log.begin(), end, log.damaged()));
            addLoaded(end);
            // Each end of a gap can be from another copy of the directory than the runs after it.
            for (Gap gap : log.skipped()) {
                addLoaded(gap.after());
                addLoaded(gap.upTo());
            }
        }
        started.origin().ifPresent(this::setDirectory);
    }

    private void addLoaded(Position end) {
        model.forEachRun(Position.START, end, run -> {
            written.set(run.index());
            durable.set(run.index());
            model.addDurable(run);
        });
    }

    void setDirectory(Origin origin) {
        directory = origin;
        directories.addAll(origin, durable);
    }

    boolean isDirectory(Origin origin) {
        return origin.equals(directory);
    }

    MemberView members() {
        return members;
    }

    // --- logs

    /// Returns the log of this origin, which is empty if the process has not written to it.
    ProcessLog log(Origin origin) {
        return logs.computeIfAbsent(origin, any -> new ProcessLog(Position.START, Position.START, List.of()));
    }

    void addWritten(BroadcastRun run, Origin origin) {
        log(origin).extend(run.run().end());
        written.set(run.index());
    }

    void addOwn(BroadcastRun run) {
        addWritten(run, run.run().origin());
        ownRuns.add(run);
    }

    void addDurable(Origin origin, Position after, Position upTo) {
        logsWith(origin, upTo).forEach(log -> log.repair(after, upTo));
        addDurable(after, upTo);
    }

    private void addDurable(Position after, Position upTo) {
        model.forEachRun(after, upTo, run -> {
            durable.set(run.index());
            model.addDurable(run);
            if (directory != null) {
                directories.add(directory, run);
            }
        });
    }

    void addDamaged(Origin origin, Gap gap) {
        List<ProcessLog> found = logsWith(origin, gap.upTo());
        boolean wasMoved =
                found.size() > 1 && gap.upTo().number() > log(origin).end().number();
        found.get(wasMoved ? 1 : 0).addDamage(gap);
    }

    /// The log of this origin, followed by the logs to which its records were moved before the host has completed a
    /// read or write.
    private List<ProcessLog> logsWith(Origin origin, Position upTo) {
        List<ProcessLog> found = new ArrayList<>(List.of(log(origin)));
        for (Origin branch : model.branchesOf(origin)) {
            if (logs.containsKey(branch)
                    && model.runsBefore(branch, upTo.number()).contains(model.run(upTo))) {
                found.add(log(branch));
            }
        }
        return found;
    }

    void skip(Origin origin, Gap gap) {
        log(origin).extend(gap.upTo());
        model.forEachRun(gap.after(), gap.upTo(), run -> {
            written.set(run.index());
            model.addMoved(origin, run);
        });
        log(origin).repair(gap.after(), gap.upTo());
        addDurable(gap.after(), gap.upTo());
    }

    void move(Origin from, Position after, Origin to) {
        ProcessLog log = log(from);
        model.forEachRun(after, log.end(), run -> model.addMoved(to, run));
        logs.put(to, log.split(after));
    }

    void forget(Origin origin) {
        logs.remove(origin);
    }

    void trim(Event.Trimmed trimmed) {
        bytes -= trimmed.bytes();
        for (Event.LogBegin log : trimmed.logs()) {
            log(log.origin()).trim(log.begin());
        }
    }

    void addBytes(long cost) {
        bytes += cost;
    }

    /// The run does not exist yet, because the host encodes it after the event.
    void addBytes(Effect.AppendOwn own) {
        bytes += Run.RUN_OVERHEAD_BYTES;
        for (Run.Draft draft : own.drafts()) {
            bytes += (long) draft.count() * Run.RECORD_OVERHEAD_BYTES + draft.size();
        }
    }

    long bytes() {
        return bytes;
    }

    boolean hasWritten(BroadcastRun run) {
        return written.get(run.index());
    }

    boolean hasDurable(BroadcastRun run) {
        return durable.get(run.index());
    }

    /// Whether all records up to this position are durable, and none of them is damaged.
    boolean hasStored(Origin origin, Position upTo) {
        BroadcastRun run = model.run(upTo);
        return upTo.equals(Position.START)
                || run != null && hasDurable(run) && !log(origin).isDamagedBefore(upTo.number());
    }

    // --- clients

    void addBroadcast(Event.BroadcastRequested request) {
        broadcasts.put(request.request(), new Broadcast(request.quorum(), null));
    }

    /// Returns the own run that contains these records, or null. It must acknowledge all records in order.
    BroadcastRun acknowledge(long request, Origin origin, long first, int count) {
        while (!ownRuns.isEmpty() && !contains(ownRuns.element().run(), origin, first, count)) {
            ownRuns.remove();
            lastAcknowledged = 0;
        }
        BroadcastRun run = ownRuns.peek();
        if (run == null || first != Math.max(run.run().first(), lastAcknowledged + 1)) {
            return null;
        }
        lastAcknowledged = first + count - 1;
        broadcasts.computeIfPresent(request, (_, broadcast) -> new Broadcast(broadcast.quorum(), run));
        return run;
    }

    private static boolean contains(Run run, Origin origin, long first, int count) {
        return run.origin().equals(origin)
                && run.first() <= first
                && first + count - 1 <= run.end().number();
    }

    /// Removes and returns a broadcast, or returns null if it is not known.
    Broadcast removeBroadcast(long request) {
        return broadcasts.remove(request);
    }
}
