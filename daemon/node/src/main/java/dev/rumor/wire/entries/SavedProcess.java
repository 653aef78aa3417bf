package dev.rumor.wire.entries;

import dev.rumor.client.consumers.ClientProcess.Lease;
import dev.rumor.proto.entries.v1.ProcessValue;
import org.jspecify.annotations.NullMarked;

/// See `ProcessValue` in consumers.proto.
@NullMarked
public record SavedProcess(long id, String place, String phase, int seconds, long pid, Lease lease) {

    /// The process of a file of release 0.6.
    public static final SavedProcess UNKNOWN = new SavedProcess(0, "", "", 0, 0, Lease.NONE);

    /// Stands for any processes, because a daemon that has crashed has not listed them. Real ids are odd.
    private static final long UNLISTED = 2;

    static SavedProcess unlisted(Lease lease) {
        return new SavedProcess(UNLISTED, "", "lost", 0, 0, lease);
    }

    /// Whether a daemon that starts with this state assumes a lease.
    public boolean mayHoldLease() {
        return lease != Lease.NONE && (phase.equals("connected") || phase.equals("lost"));
    }

    public boolean isUnlisted() {
        return id == UNLISTED;
    }

    ProcessValue toProtobuf() {
        return ProcessValue.newBuilder()
                .setId(id)
                .setPlace(place)
                .setPhase(phase)
                .setSeconds(seconds)
                .setPid(pid)
                .setLeased(lease != Lease.NONE)
                .setCache(lease == Lease.ENFORCED)
                .build();
    }

    static SavedProcess of(ProcessValue value) {
        return new SavedProcess(
                value.getId(),
                value.getPlace(),
                value.getPhase(),
                value.getSeconds(),
                value.getPid(),
                Lease.of(value.getLeased(), value.getCache()));
    }
}
