package dev.rumor.state;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import java.util.List;
import java.util.TreeMap;

/// The last records of a member that was removed, and now returns with a new origin. The other members may lack
/// them.
final class ReturnedWrites {

    private final Replica.Host host;
    private final Origin origin;
    private final long upTo;

    /// The number of all reads of this object, see [Replica.Host#read].
    private final long read;

    private final TreeMap<StateRecordId, StateRecord> records = new TreeMap<>();
    private long position;
    private boolean isReading;

    /// @param log the log of the previous origin
    ReturnedWrites(Replica.Host host, Status.LogStatus log, long read) {
        this.read = read;
        this.host = host;
        this.origin = log.origin();
        this.position = Math.max(log.begin().number(), log.committed());
        this.upTo = log.stored().number();
    }

    long read() {
        return read;
    }

    boolean isComplete() {
        return position >= upTo;
    }

    void readNext() {
        if (!isReading) {
            isReading = true;
            host.read(read, origin, position, upTo);
        }
    }

    void received(long readUpTo, List<LoggedRecord> received) {
        isReading = false;
        position = readUpTo > position ? readUpTo : upTo; // the rest cannot be read
        for (LoggedRecord each : received) {
            try {
                records.put(new StateRecordId(origin, each.number()), withoutValues(each.decode()));
            } catch (InvalidStateException e) {
                host.undecodable(
                        "cannot repeat the changes of " + origin.recordId(each.number()) + ": " + e.getMessage());
            }
        }
    }

    /// The map has the values. Those of all records can be larger than the heap. A value becomes empty and not
    /// null, because [LocalWrites#repeat] treats a deletion differently.
    private static StateRecord withoutValues(StateRecord record) {
        List<Change> changes = record.changes().stream()
                .map(each -> new Change(
                        each.key(),
                        each.value() == null ? null : new byte[0],
                        Lifetime.PERMANENT,
                        new Writes(0, List.of())))
                .toList();
        return new StateRecord(record.timestamp(), changes);
    }

    TreeMap<StateRecordId, StateRecord> records() {
        return records;
    }
}
