package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import java.util.function.ToLongFunction;

/// Everything that a node can request from its host. The host performs the effects in this order, and reports
/// their results as later events.
public sealed interface Effect {

    // --- process

    /// Save the origin of this data directory, and report [Event.OriginOpened].
    record OpenOrigin(Origin origin) implements Effect {}

    /// The node accepts records now, and writes them under this origin.
    record Ready(Origin origin) implements Effect {}

    /// This node is a [Duplicate]. Serve no clients, and save this for [Event.IdentityLoaded].
    ///
    /// @param holder the address of the process that keeps the identity
    /// @param reason a sentence that names the remedies
    record RefuseIdentity(String holder, String reason) implements Effect {}

    /// Stop the process with an error.
    ///
    /// @param reason a sentence
    record Stop(String reason) implements Effect {}

    /// Report [Event.AlarmExpired] at this time, in the clock of `Node.handle`. Replaces the previous alarm.
    record SetAlarm(long time) implements Effect {}

    /// Log a warning.
    record Warn(Kind kind, String text) implements Effect {

        /// The warnings that have a metric of their own.
        public enum Kind {
            /// The log was full, and the node has removed records that some members lack.
            TRIMMED_EARLY,
            /// A peer has sent data with an invalid signature, or has used the name of another member.
            FORGED,
            /// A peer has made a statement about another member, and this node cannot verify it yet.
            UNCONFIRMED,
            OTHER
        }
    }

    // --- connections

    record Send(List<Long> links, Message message) implements Effect {}

    /// Send stored runs that follow `after` as one [Message.Runs] on all these links. Read as many whole runs as
    /// `maxBytes` allows, but at least one, and none after `upTo`. Then report [Event.Sent] or [Event.NotSent]
    /// with the same reference.
    record SendRuns(
            long reference,
            List<Long> links,
            Message.Delivery delivery,
            Origin origin,
            Position after,
            Position upTo,
            int maxBytes)
            implements Effect {}

    /// The peer at the other end of the link was identified as this member.
    record Accept(long link, String name) implements Effect {}

    /// Close the connection after all earlier messages were sent.
    ///
    /// @param name the member at the other end; empty if it is unknown
    record Close(long link, String name, String reason) implements Effect {}

    /// Connect to this member, and retry until [Disconnect].
    record Connect(String name, List<String> addresses) implements Effect {}

    /// Do not connect to this member any more. Existing connections remain.
    record Disconnect(String name) implements Effect {}

    // --- store

    /// Store a run of another origin, and report [Event.Stored]. The run can replace a damaged one.
    record Append(Run run) implements Effect {}

    /// Encode these drafts as the next run of this node, store it, and report [Event.Stored].
    ///
    /// @param clock hybrid clock of the last record
    /// @param isSealed whether the end of the run gets a [seal][Signatures#hasOwnSeal]
    record AppendOwn(Origin origin, Position previous, long first, long clock, List<Run.Draft> drafts, boolean isSealed)
            implements Effect {

        public AppendOwn(Origin origin, Position previous, long first, long clock, List<Run.Draft> drafts) {
            this(origin, previous, first, clock, drafts, false);
        }
    }

    /// Remember that these records are lost. Readers get a gap in their place.
    record Skip(Origin origin, Gap gap) implements Effect {}

    /// Remove the oldest runs until the remaining ones cost at most `maxBytes`, and those older than
    /// `maxAgeMillis` (if it is not 0). Remove only runs that `removable` allows. Then report [Event.Trimmed],
    /// even if nothing was removed.
    record Trim(List<Removable> removable, long maxBytes, long maxAgeMillis) implements Effect {

        /// @param limit returns the last record of a log that may be removed
        public Trim limitedTo(ToLongFunction<Origin> limit) {
            List<Removable> limited = removable.stream()
                    .map(each -> new Removable(
                            each.origin(), Math.min(each.upTo(), limit.applyAsLong(each.origin())), each.isExpired()))
                    .toList();
            return new Trim(limited, maxBytes, maxAgeMillis);
        }
    }

    /// @param upTo number of the last record that can be removed
    /// @param isExpired whether to remove these records regardless of size and age
    record Removable(Origin origin, long upTo, boolean isExpired) {

        public Removable(Origin origin, long upTo) {
            this(origin, upTo, false);
        }
    }

    /// Move all records of `from` that follow this position to another origin, which has no records yet.
    record MoveRecords(Origin from, Position after, Origin to) implements Effect {}

    /// Remove all information about the log of this origin, which has no records any more.
    record Forget(Origin origin) implements Effect {}

    /// Save an entry of the member list for the next start.
    record SaveEntry(Entry entry) implements Effect {}

    /// Remove an entry of the member list.
    record DeleteEntry(Entry entry) implements Effect {}

    /// Save the cluster version before all later writes. Older releases must not open the directory afterwards.
    record SaveClusterVersion(ClusterVersion version) implements Effect {}

    // --- readers and clients

    /// Pass this message to the replicated map.
    ///
    /// @param link the connection to the sender
    record ReceiveState(long link, Message.StateSync message) implements Effect {}

    /// Show these records to readers. The ranges of an origin follow each other without overlap.
    ///
    /// @param after number of the last record before the range
    /// @param upTo number of the last record of the range
    record Deliver(Origin origin, long after, long upTo) implements Effect {}

    /// The records of this broadcast are durable on this node.
    ///
    /// @param first number of the first record; the others follow without a gap
    record Acknowledge(long request, Origin origin, long first, int count) implements Effect {}

    /// The quorum of this broadcast has stored its records.
    record Confirm(long request) implements Effect {}

    /// The request was rejected and had no effect.
    ///
    /// @param reason a sentence that names the limit
    record Reject(long request, String reason, Kind kind) implements Effect {

        public enum Kind {
            INVALID,
            TOO_LARGE,
            /// The log or the disk is full.
            FULL,
            /// The node is starting, or needs other members.
            NOT_READY,
            OVERLOADED,
            STOPPING,
            /// The cluster version is too low.
            NEEDS_UPGRADE
        }

        public Reject(long request, String reason) {
            this(request, reason, Kind.NOT_READY);
        }
    }

    /// The answer to [Event.StatusRequested].
    record ReportStatus(long request, Message.StatusAnswer status) implements Effect {}

    /// The request of [Event.LeaveRequested] or [Event.EvictRequested] is complete.
    record Complete(long request) implements Effect {}
}
