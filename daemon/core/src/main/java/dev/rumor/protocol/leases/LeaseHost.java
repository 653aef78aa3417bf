package dev.rumor.protocol.leases;

import dev.rumor.protocol.Status;
import dev.rumor.protocol.log.Origin;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// What [Leases] needs from its process. All calls and tasks run on one thread. A call can come while the node handles
/// an event, so the host postpones each action that would call the node or [Leases].
public interface LeaseHost {

    /// Null while the node has no origin.
    @Nullable
    Roll roll();

    /// Whether the node is synchronised, and knows the entries.
    boolean isReady();

    /// Those of all members. Return the same object until one changes.
    List<LeasedEntry> entries();

    List<Status.LogStatus> logs();

    /// Whether the entries, the consumers and the watches of this node can have this log up to this number.
    boolean has(Origin origin, long number);

    /// Sends the request to all members, including this one, which pass it to [Leases#vote].
    void ask(Ballot.Request request, BiConsumer<Origin, Ballot.Vote> receiver);

    /// The entries of this member need the new [Leases#term].
    void termChanged();

    /// A result of [Leases#grants] or [Leases#refusal] can have changed.
    void grantsChanged();

    /// Sets [dev.rumor.protocol.cluster.Details#VOTER]; an empty value removes it.
    void setVoter(String value);

    /// Saves a value for the constructor of [Leases] in the next process.
    void saveConfirmedUntil(long millis);

    /// A monotonic clock.
    long nanos();

    long wallMillis();

    void schedule(long delayNanos, Runnable task);

    long randomId();
}
