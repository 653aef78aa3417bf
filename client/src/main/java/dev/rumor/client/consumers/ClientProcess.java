package dev.rumor.client.consumers;

import dev.rumor.proto.client.v2.ProcessSpec;
import java.security.SecureRandom;
import org.jspecify.annotations.NullMarked;

/// The process that runs a consumer or a job; see `ProcessSpec` in client.proto.
///
/// @param place empty unless the process is a sidecar
@NullMarked
public record ClientProcess(long id, String place, boolean isTemporary, long pid, Lease lease) {
    /// How a process uses leases. Each kind promises more than the one before.
    public enum Lease {
        NONE,
        /// It shows its lease to the application, which can ignore it.
        SHOWN,
        /// It is a cache, which uses no data without a lease.
        ENFORCED;

        public static Lease of(boolean isLeased, boolean isCache) {
            return isCache ? ENFORCED : isLeased ? SHOWN : NONE;
        }
    }

    private static final int MAX_PLACE_CHARACTERS = 255;

    public ClientProcess {
        place = place.substring(0, Math.min(place.length(), MAX_PLACE_CHARACTERS));
    }

    /// A process without a lease, whose id in its operating system is unknown.
    public ClientProcess(long id, String place, boolean isTemporary) {
        this(id, place, isTemporary, 0, Lease.NONE);
    }

    /// Another client must not be able to predict it, because it is enough to end the process.
    public static long newId() {
        return new SecureRandom().nextLong() | 1;
    }

    /// Stands for the calling process.
    public static ClientProcess create(String place, boolean isTemporary) {
        return new ClientProcess(
                newId(), place, isTemporary, ProcessHandle.current().pid(), Lease.NONE);
    }

    public ClientProcess with(Lease other) {
        return new ClientProcess(id, place, isTemporary, pid, other);
    }

    public static ClientProcess fromProtobuf(ProcessSpec process) {
        return new ClientProcess(
                process.getId(),
                process.getPlace(),
                process.getTemporary(),
                process.getPid(),
                Lease.of(process.getLeased(), process.getCache() && process.getTemporary()));
    }

    public ProcessSpec toProtobuf() {
        return ProcessSpec.newBuilder()
                .setId(id)
                .setPlace(place)
                .setTemporary(isTemporary)
                .setPid(pid)
                .setLeased(lease != Lease.NONE)
                .setCache(lease == Lease.ENFORCED)
                .build();
    }
}
