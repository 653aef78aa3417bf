package dev.rumor.state.apply;

import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.state.entry.Limits;
import org.jspecify.annotations.NullMarked;

/// The facts that a replica asks for, because they would be too expensive in each event. No call has an effect.
@NullMarked
public interface ReplicaInputs {

    Status status();

    /// Monotonic nanoseconds.
    long nanos();

    /// Milliseconds since 1970.
    long wallMillis();

    /// See [Settings.Tree#maxMesh].
    default int maxMesh() {
        return Settings.Tree.DEFAULT.maxMesh();
    }

    /// False while the log refuses all records because of its disk.
    default boolean isLogWritable() {
        return true;
    }

    /// The capacity that the disk allows, see [Limits#capacity].
    default long diskCapacity() {
        return Limits.UNLIMITED;
    }
}
