package dev.rumor.wire.entries;

import dev.rumor.client.consumers.ClientProcess.Lease;
import dev.rumor.proto.entries.v1.LifespanValue;
import dev.rumor.wire.frame.FieldLimits;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// How long a consumer or a job counts; see `LifespanValue` in consumers.proto.
@NullMarked
public record Lifespan(
        boolean isTemporary,
        boolean isEphemeral,
        boolean isLeaving,
        List<SavedProcess> processes,
        Optional<LeaseMark> lease) {

    public static final Lifespan DURABLE = new Lifespan(false, false, false, List.of(), Optional.empty());
    public static final Lifespan TEMPORARY = new Lifespan(true, false, false, List.of(), Optional.empty());

    public static final int MAX_PROCESSES = 1_024;

    public static Lifespan of(boolean isTemporary) {
        return isTemporary ? TEMPORARY : DURABLE;
    }

    /// Whether the member has left after the end of the programs.
    public boolean hasEnded() {
        return isLeaving && processes.isEmpty();
    }

    /// The processes that a new daemon without files waits for.
    public List<SavedProcess> awaited() {
        return processes.isEmpty() ? List.of(SavedProcess.unlisted(leaseKind())) : processes;
    }

    public Lease leaseKind() {
        return lease.map(LeaseMark::kind).orElse(Lease.NONE);
    }

    static FieldLimits addLimits(FieldLimits limits) {
        return limits.with(LifespanValue.getDescriptor(), LifespanValue.PROCESSES_FIELD_NUMBER, MAX_PROCESSES);
    }

    /// Empty for the form of release 0.6.
    Optional<LifespanValue> toProtobuf() {
        return Optional.of(this)
                .filter(_ -> !equals(DURABLE))
                .map(_ -> LifespanValue.newBuilder()
                        .setTemporary(isTemporary)
                        .setEphemeral(isEphemeral)
                        .setLeaving(isLeaving)
                        .addAllProcesses(
                                processes.stream().map(SavedProcess::toProtobuf).toList()))
                .map(value -> lease.map(each -> value.setLease(each.toProtobuf()))
                        .orElse(value)
                        .build());
    }

    static Lifespan of(LifespanValue value) {
        return new Lifespan(
                value.getTemporary(),
                value.getEphemeral(),
                value.getLeaving(),
                value.getProcessesList().stream().map(SavedProcess::of).toList(),
                Optional.of(value.getLease()).filter(_ -> value.hasLease()).map(LeaseMark::of));
    }
}
