package dev.rumor.protocol;

import dev.rumor.protocol.cluster.DiskFault;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Everything that can happen to a node.
///
/// A `link` is the host's number of a connection, and is never reused. A host without connections gives each
/// member a number. A `request` is the host's number of a client request, which the answer repeats.
public sealed interface Event {

    // --- process

    /// The first event: the host has opened the store.
    ///
    /// @param origin the origin of the data directory; empty if the directory is new
    /// @param lastClock the highest hybrid clock of all stored records, or 0 if the store is empty
    /// @param bytes the [cost][Run#cost] of all stored runs
    /// @param entries the member list as it was stored last
    /// @param wallMillis milliseconds since 1970
    /// @param clusterVersion see [Effect.SaveClusterVersion]
    record Started(
            Optional<Origin> origin,
            long lastClock,
            List<StoredLog> logs,
            long bytes,
            List<Entry> entries,
            long wallMillis,
            ClusterVersion clusterVersion)
            implements Event {

        public Started(
                Optional<Origin> origin,
                long lastClock,
                List<StoredLog> logs,
                long bytes,
                List<Entry> entries,
                long wallMillis) {
            this(origin, lastClock, logs, bytes, entries, wallMillis, ClusterVersion.LOWEST);
        }

        public Started with(ClusterVersion saved) {
            return new Started(origin, lastClock, logs, bytes, entries, wallMillis, saved);
        }

        public static Started empty(long wallMillis) {
            return new Started(Optional.empty(), 0, List.of(), 0, List.of(), wallMillis);
        }
    }

    /// The stored log of one origin.
    ///
    /// @param begin the log begins after this position, because earlier records were trimmed or never received
    /// @param runEnds the end of each run and of each gap after `begin`
    /// @param damaged records that cannot be read
    /// @param skipped records that were lost, see [Effect.Skip]
    record StoredLog(Origin origin, Position begin, List<Position> runEnds, List<Gap> damaged, List<Gap> skipped) {}

    /// Directly follows [Started] if the directory was refused as a [Duplicate], or may take over.
    ///
    /// @param holder see [Effect.RefuseIdentity]; empty if the directory is not refused
    /// @param takeoverMillis when an admin has last let the directory take over, or 0
    /// @param takesOver whether this takeover is pending. The host saves false at the first [Effect.Accept]
    record IdentityLoaded(String holder, long takeoverMillis, boolean takesOver) implements Event {}

    /// The store has saved the origin of [Effect.OpenOrigin].
    record OriginOpened() implements Event {}

    /// The alarm of [Effect.SetAlarm] has expired.
    record AlarmExpired() implements Event {}

    /// The process stops soon. The node accepts no new records and sends the pending ones.
    ///
    /// @param isHostStopping whether the applications stop too, because the host shuts down
    record StopRequested(boolean isHostStopping) implements Event {
        public StopRequested() {
            this(false);
        }
    }

    // --- connections

    /// @param isDialler whether this node has opened the connection
    record Connected(long link, boolean isDialler) implements Event {}

    /// With security: the peer has proved that it owns this public key. Precedes its hello.
    record Authenticated(long link, String key) implements Event {}

    record Disconnected(long link) implements Event {}

    /// Every seed has answered at least once.
    ///
    /// @param names the nodes that have answered, which can include this one
    record SeedsReached(List<String> names) implements Event {}

    /// The node has founded its cluster or has copied its keys, now or before a restart. A seed that has not answered
    /// can no longer mean that it belongs to another one.
    record Synchronised() implements Event {}

    /// Further messages on this link would only wait in memory.
    record SendBufferFull(long link) implements Event {}

    record SendBufferDrained(long link) implements Event {}

    /// Without connections: a member could not keep up with its messages, so it should not be the hub.
    ///
    /// @param member its index in [Settings#fixedMembers]; it can be this node
    /// @param times how often this has happened so far
    record Overloaded(long member, long times) implements Event {}

    record Received(long link, Message message) implements Event {}

    /// A part of a message has arrived, so the peer runs although the message takes long.
    record Receiving(long link) implements Event {}

    // --- store

    /// The runs from `after` to `upTo` are durable, and so are all runs that the store got before them.
    record Stored(Origin origin, Position after, Position upTo) implements Event {}

    /// The host has sent the runs of [Effect.SendRuns] up to this position.
    record Sent(long reference, Position upTo) implements Event {}

    /// The host could not read any run for [Effect.SendRuns].
    record NotSent(long reference) implements Event {}

    /// The store has removed the oldest records of these logs.
    ///
    /// @param bytes the cost of the removed runs
    record Trimmed(List<LogBegin> logs, long bytes) implements Event {}

    /// @param begin the log begins after this position
    record LogBegin(Origin origin, Position begin) {}

    /// The store has detected that it cannot read these records any more.
    record Damaged(Origin origin, Gap gap) implements Event {}

    /// The replicated map contains changes of this origin up to this number. It can have copied them from another
    /// member after all logs had lost them.
    record ChangesApplied(Origin origin, long upTo) implements Event {}

    /// These records must leave the log, even if a member lacks them. The host repeats the event until they have left.
    record ErasureRequested(List<Effect.Removable> records) implements Event {}

    /// The replicated map lacks the changes after `applied`, so the node does not confirm these records until
    /// [ChangesApplied]. Precedes the [Stored] event for the records up to `upTo`.
    record ChangesPending(Origin origin, long applied, long upTo) implements Event {}

    /// This node has to state something else about itself in the member list.
    ///
    /// @param name see [dev.rumor.protocol.cluster.Details]
    /// @param value empty to remove the name
    record DetailChanged(String name, String value) implements Event {}

    /// Replaces the notice of this node.
    record HealthChanged(HealthNotice notice) implements Event {}

    /// A write has failed, or writes succeed again. The store keeps the failed writes, and repeats them.
    ///
    /// @param isLog false for the store of the keys, which a write does not need
    /// @param reason a sentence for clients; empty without a fault
    record DiskChanged(boolean isLog, DiskFault fault, String reason) implements Event {}

    /// The store cannot continue, for example after an internal error.
    ///
    /// @param reason a sentence
    record StoreFailed(String reason) implements Event {}

    // --- clients

    /// @param quorum the members that must store the records before [Effect.Confirm]
    /// @param wallMillis milliseconds since 1970
    record BroadcastRequested(long request, Run.Draft draft, Quorum quorum, long wallMillis) implements Event {}

    /// The client does not wait for [Effect.Confirm] any longer.
    record WaitCancelled(long request) implements Event {}

    /// A client asks which members have stored a record.
    record StatusRequested(long request, Origin origin, long number) implements Event {}

    /// This node shall leave the cluster.
    ///
    /// @param timeout how long the other members can take to store the records of this node
    /// @param isStopping whether the node stops afterwards even if it cannot leave
    record LeaveRequested(long request, Duration timeout, boolean isStopping) implements Event {
        public LeaveRequested(long request, Duration timeout) {
            this(request, timeout, false);
        }
    }

    /// An operator removes another member.
    ///
    /// @param isForced whether to remove the member even if this node cannot reach a majority
    /// @param approval the signature of an admin in Base64; empty if there is none
    record EvictRequested(long request, String name, boolean isForced, String approval) implements Event {
        public EvictRequested(long request, String name, boolean isForced) {
            this(request, name, isForced, "");
        }
    }
}
