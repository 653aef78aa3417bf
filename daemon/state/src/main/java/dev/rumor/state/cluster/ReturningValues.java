package dev.rumor.state.cluster;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.apply.LogFollower;
import dev.rumor.state.apply.OwnRecords;
import dev.rumor.state.apply.ReplicaContext;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.Preparation;
import dev.rumor.state.entry.SystemKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Writes the values with [Lifetime#isWhileUp] again when this node rejoins. The other members delete them when
/// they remove its former origin, but the programs that have set them still run.
///
/// The map of this node keeps such a value until the new write replaces it, so no crash in between can lose it.
@NullMarked
public final class ReturningValues {

    private static final long RESTORE_NANOS = Duration.ofSeconds(5).toNanos();
    private static final int MAX_LEAVE_REQUESTS = 1_024;

    private final ReplicaContext context;
    private final LogFollower follower;

    /// The origins of this data directory whose values return.
    private final SortedSet<Origin> origins;

    /// The members whose removal this node has undone, until it has written their [#noticeKey].
    private final SortedSet<Origin> readmitted = new TreeSet<>();

    /// The origins with which a transient node has stopped. Only the entries of the member itself return from them.
    private final SortedSet<Origin> stopped = new TreeSet<>();

    /// The last requests with which an admin removes this node.
    private final SortedSet<Long> leaveRequests = new TreeSet<>();

    private long nextRestore;

    /// @param saved the result of [#origins] before the restart
    public ReturningValues(ReplicaContext context, LogFollower follower, SortedSet<Origin> saved) {
        this.context = context;
        this.follower = follower;
        this.origins = new TreeSet<>(saved);
        context.map().lifetimes().keepValues(this::returns);
    }

    private boolean returns(KeyEntry entry) {
        return origins.contains(entry.writer())
                && (SystemKeys.isOwned(entry.key()) || !stopped.contains(entry.writer()));
    }

    public void leaveRequested(Event.LeaveRequested leave) {
        if (!leave.isStopping()) {
            leaveRequests.add(leave.request());
        }
        if (leaveRequests.size() > MAX_LEAVE_REQUESTS) {
            leaveRequests.removeFirst();
        }
    }

    public void completed(long request) {
        if (leaveRequests.contains(request)) {
            origins.clear();
        }
    }

    /// A node that has left on purpose does not get its values back. A transient node also leaves when it only stops,
    /// but it has then kept its saved origins.
    public void start(Event.Started started) {
        boolean mayHaveStopped = context.options().isTransient() && !origins.isEmpty();
        boolean hasMissedRejoin =
                !origins.isEmpty() && started.origin().filter(origins::contains).isEmpty();
        started.origin().ifPresent(origins::add);
        for (Entry entry : started.entries()) {
            if (entry instanceof Branch branch) {
                moved(branch.origin(), branch.target()); // a crash can precede the next save of the origins
            } else if (hasMissedRejoin && entry instanceof Removal removal && isUnsaved(removal, started)) {
                origins.add(removal.origin());
            }
            if (mayHaveStopped
                    && entry instanceof Removal removal
                    && removal.reason() == Removal.Reason.LEFT
                    && origins.contains(removal.origin())) {
                stopped.add(removal.origin());
            }
        }
        boolean hasLeft = started.entries().stream()
                .anyMatch(entry -> entry instanceof Removal removal
                        && removal.reason() == Removal.Reason.LEFT
                        && started.origin().filter(removal.origin()::equals).isPresent());
        if (hasLeft && mayHaveStopped) {
            stopped.addAll(origins);
        } else if (hasLeft) {
            origins.clear();
        }
    }

    /// The node can rejoin several times while its commits fail, and the log names only the last origin. Those in
    /// between have the same name, and are newer than the saved map.
    private boolean isUnsaved(Removal removal, Event.Started started) {
        return removal.reason() != Removal.Reason.LEFT
                && started.origin()
                        .filter(own -> own.name().equals(removal.origin().name()))
                        .isPresent()
                && context.map().applied(removal.origin()) == 0;
    }

    /// The directory can be a copy from a node with another name.
    public void opened(Origin own) {
        origins.removeIf(origin -> !origin.name().equals(own.name()));
        origins.add(own);
        if (origins.size() > 1) {
            readCopiedValuesAgain(own);
        }
    }

    /// While a record was damaged, the map can have copied the tombstone that the removal has left of its value.
    private void readCopiedValuesAgain(Origin own) {
        context.map().entries().stream("")
                .filter(entry -> entry.isTombstone() && entry.lifetime().equals(Lifetime.WHILE_UP))
                .filter(this::returns)
                .map(KeyEntry::id)
                .filter(id -> !id.origin().equals(own))
                .forEach(follower::rewindTo);
    }

    /// Records of this directory that move to a branch remain its own.
    public void moved(Origin from, Origin to) {
        if (origins.contains(from)) {
            origins.add(to);
        }
    }

    public SortedSet<Origin> origins() {
        return new TreeSet<>(origins);
    }

    public void readmitted(Origin member) {
        readmitted.add(member);
    }

    /// A readmitted member keeps its origin, and does not know that some nodes have deleted its values. Each of these
    /// nodes writes this key, and the member then repeats its older values.
    private static String noticeKey(Origin member) {
        return SystemKeys.of("readmitted/" + member.name());
    }

    /// Returns the notices for other members, and the values that a notice for this node requests.
    public List<Draft> afterReadmissions(Status status) {
        List<Draft> drafts = new ArrayList<>();
        Origin own = status.origin();
        if (own == null) {
            return drafts;
        }
        readmitted.forEach(member -> drafts.add(Draft.put(noticeKey(member), new byte[0])));
        readmitted.clear();
        KeyEntry notice = context.map().find(noticeKey(own));
        if (notice != null) {
            context.map().whileUpValues(own).stream()
                    .filter(entry -> entry.version().compareTo(notice.version()) < 0)
                    .forEach(entry -> drafts.add(Draft.repeat(entry)));
        }
        return drafts;
    }

    /// Writes the values of former origins again. A later call repeats a write that the node has refused.
    public void restore(Origin own, OwnRecords records) {
        for (Draft draft : context.nanos() >= nextRestore ? drafts(own) : List.<Draft>of()) {
            nextRestore = context.nanos() + RESTORE_NANOS;
            if (!records.isWriting(draft.key())
                    && records.write(List.of(draft), Attributes.NONE) instanceof Preparation.Rejected rejected) {
                context.warn("cannot set '" + draft.key() + "' again after rejoining: " + rejected.reason());
            }
        }
    }

    /// A copy of another map would skip these records, and contains only the tombstones of their values.
    public boolean isReadingOwnRecords() {
        return origins.stream().anyMatch(follower::isReading);
    }

    /// Returns the writes for the values of former origins, and forgets the origins that have no values any more.
    private List<Draft> drafts(Origin own) {
        if (origins.size() < 2 || isReadingOwnRecords()) {
            return List.of();
        }
        origins.removeIf(origin -> !origin.equals(own)
                && !follower.isBehind(origin)
                && context.map().whileUpValues(origin).isEmpty());
        return waiting(own).stream().map(Draft::repeat).toList();
    }

    /// The values that this node has yet to write again. No other map has them.
    public List<KeyEntry> waiting(Origin own) {
        return origins.stream()
                .filter(origin -> !origin.equals(own))
                .flatMap(origin -> context.map().whileUpValues(origin).stream())
                .filter(this::returns)
                .toList();
    }
}
