package dev.rumor.simulation.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Rank;
import dev.rumor.state.entry.SystemKeys;
import dev.rumor.state.entry.WriteVersion;

/// The change of one key in a record. A client has requested it, or a node has repeated an earlier one.
final class KeyWrite {

    /// The position in [KeyHistory#all].
    final int index;

    final Change change;
    final WriteVersion version;
    final SimulatedHost host;
    final SimulatedDisk disk;

    /// The write of a client that this one repeats, or this write itself. Null for a repeated deletion,
    /// and for a write that a rollout makes by itself.
    KeyWrite original;

    /// The write of a client that the node had when a client requested this one, or null.
    KeyWrite replaced;

    boolean isAcknowledged;

    /// Whether a node has reported that this write was lost in a conflict.
    boolean isReported;

    KeyWrite(int index, Change change, WriteVersion version, SimulatedHost host) {
        this.index = index;
        this.change = change;
        this.version = version;
        this.host = host;
        this.disk = host.disk();
    }

    String key() {
        return change.key();
    }

    boolean isOfClient() {
        return original == this;
    }

    /// Whether the write is not part of a rollout.
    boolean isPlain() {
        return !SystemKeys.contains(key()) && change.attributes().rollout().isEmpty();
    }

    boolean isDeletion() {
        return change.value() == null;
    }

    boolean isNewerThan(KeyWrite other) {
        int byRank = Long.compare(rank(), other.rank());
        return (byRank != 0 ? byRank : version.compareTo(other.version)) > 0;
    }

    /// A repeated write takes the place of its original.
    private long rank() {
        Rank stated = change.attributes().rank();
        return stated == null || !isPlain() ? version.timestamp() : stated.timestamp();
    }

    /// Whether the client has replaced the other write, directly or through further writes.
    boolean follows(KeyWrite other) {
        KeyWrite each = replaced;
        while (each != null && each != other) {
            each = each.replaced;
        }
        return each != null;
    }

    /// A branch changes the tag of the origin, so only its name is compared.
    boolean has(WriteVersion other) {
        return version.timestamp() == other.timestamp()
                && version.id().number() == other.id().number()
                && version.id().origin().name().equals(other.id().origin().name());
    }

    @Override
    public String toString() {
        return (isDeletion() ? "delete " + key() : key() + "=" + new String(change.value(), UTF_8))
                + (change.lifetime().isPermanent() ? "" : " " + change.lifetime())
                + " (" + version.id() + " at " + version.timestamp() + (isOfClient() ? ")" : ", repeated)");
    }
}
