package dev.rumor.protocol.message;

import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.Arrays;
import java.util.List;

/// The messages between nodes. Before a node has accepted the [Hello] of a peer, it accepts only
/// [DirectoryQuery], [DirectoryStatus], [Hello] and [Refusal].
public sealed interface Message {

    /// The protocol version of this release.
    int PROTOCOL = 2;

    // --- new connections

    /// A starting node asks what the cluster knows about its data directory, before it writes records.
    ///
    /// @param claim as in a [Hello]. A refused process sends this message instead of a hello
    record DirectoryQuery(String cluster, int protocol, Origin origin, Claim claim) implements Message {
        public DirectoryQuery(String cluster, int protocol, Origin origin) {
            this(cluster, protocol, origin, null);
        }
    }

    /// @param stored the last record of the directory that the peer has stored; [Position#START] if it has none
    /// @param isRemoved whether the directory was removed from the cluster
    record DirectoryStatus(Position stored, boolean isRemoved) implements Message {}

    /// Identifies a node. The node that has opened the connection sends it first. A node repeats it when its
    /// cluster version rises.
    ///
    /// @param process random number of the process, which detects connections of a node to itself
    /// @param version version of the sender's entry in the member list, which increases with each start
    /// @param wasAccepted whether any peer has accepted this process before
    /// @param entries hash of the sender's member list; 0 asks for the complete list
    /// @param claim a peer without one must not receive a [Claim]
    record Hello(
            String cluster,
            int protocol,
            Origin origin,
            long process,
            long version,
            boolean wasAccepted,
            long entries,
            String software,
            ClusterVersion clusterVersion,
            Claim claim)
            implements Message {

        public Hello with(ClusterVersion newVersion) {
            return new Hello(
                    cluster, protocol, origin, process, version, wasAccepted, entries, software, newVersion, claim);
        }
    }

    /// A process that uses the name of a member.
    ///
    /// @param firstTag the tag that its data directory had when it started
    /// @param address where it listens, for messages to users
    /// @param takeoverMillis when an admin has last let its directory take over, or 0
    /// @param takesOver whether no peer has accepted its directory since then
    /// @param sinceMillis when a peer has first accepted it, or else when it started
    /// @param isRefused whether it has given up the name
    record Claimant(
            Origin origin,
            int firstTag,
            long process,
            String address,
            long takeoverMillis,
            boolean takesOver,
            boolean wasAccepted,
            long sinceMillis,
            boolean isRefused) {

        /// Together with a name, the address fits into a detail of a member.
        public static final int MAX_ADDRESS_CHARACTERS = 160;

        public String name() {
            return origin.name();
        }

        /// Without security: whether two processes with the same name have copies of one directory, or one of them
        /// is about to take over.
        public boolean competesWith(Claimant other) {
            return hasUsed(other.firstTag) || hasUsed(other.origin.tag()) || takesOver() || other.takesOver();
        }

        private boolean hasUsed(int tag) {
            return firstTag == tag || origin.tag() == tag;
        }
    }

    /// Shows other processes with the same name that this one runs.
    ///
    /// @param number distinguishes the questions of a process; an answer repeats it
    /// @param answered the process whose claim this one answers; 0 in a question
    /// @param signature of [#statement], in Base64; empty in a question, and without security
    record Claim(Claimant claimant, long number, long answered, String signature) implements Message {

        public Claim withSignature(String newSignature) {
            return new Claim(claimant, number, answered, newSignature);
        }

        public String statement(String cluster) {
            return "claim " + cluster + " " + claimant.origin + " " + claimant.firstTag + " " + claimant.process + " "
                    + claimant.takeoverMillis + " " + claimant.takesOver + " " + claimant.wasAccepted + " "
                    + claimant.sinceMillis + " "
                    + claimant.isRefused + " " + number + " " + answered + " " + claimant.address;
        }
    }

    /// The connection is closed for this reason.
    ///
    /// @param name the node that refuses the connection
    record Refusal(Reason reason, String text, String name) implements Message {

        public enum Reason {
            WRONG_CLUSTER,
            WRONG_PROTOCOL,
            NAME_IN_USE,
            /// The node has connected to itself.
            SAME_PROCESS,
            /// Another connection between the two processes exists.
            DUPLICATE,
            UNEXPECTED_MESSAGE
        }
    }

    /// @param number repeated in the answer
    record Ping(long number) implements Message {}

    record Pong(long number) implements Message {}

    // --- liveness

    /// Shows a neighbour that the sender runs, and that the link works in both directions.
    ///
    /// @param stamp a positive time in microseconds, which only the sender can interpret
    /// @param echo the last stamp that the sender has received on this link, or 0
    /// @param heldMicros how long ago the sender has received that stamp
    /// @param isWanted whether the sender needs these heartbeats; they end when neither side does
    /// @param timeoutMillis the receiver tolerates a silence of half this time. A late sender raises it
    /// @param reports hash of the sender's reports
    /// @param isSlow whether the sender has recently been late twice in a row
    record Heartbeat(
            long stamp,
            long echo,
            long heldMicros,
            Hearing hearing,
            boolean isWanted,
            int timeoutMillis,
            long reports,
            boolean isSlow)
            implements Message {}

    /// The state of the link, as the sender of a heartbeat sees it.
    enum Hearing {
        NOTHING,
        /// Data arrives, but the sender has not completed a round trip yet.
        ONE_WAY,
        BOTH_WAYS
    }

    /// Reports of members: those that have changed, or all.
    ///
    /// @param isAnswerRequired whether the receiver answers with the reports that this message lacks
    /// @param countdowns in such an answer: the members that the sender does not reach. The receiver uses them only
    ///     for members that it has never reached
    /// @param suspects members that are soon absent at the sender
    /// @param recent in an inquiry: the hash of all reports of the sender, and then those of its recent ones. The
    ///     receiver answers with its other recent reports. If there are suspects, it can send an inquiry back
    record Reports(
            List<Report> reports,
            boolean isAnswerRequired,
            List<Countdown> countdowns,
            List<Origin> suspects,
            List<Long> recent)
            implements Message {

        public Reports(List<Report> reports, boolean isAnswerRequired, List<Countdown> countdowns) {
            this(reports, isAnswerRequired, countdowns, List.of(), List.of());
        }
    }

    /// Names reports by their [ids][Report#id].
    record ReportIds(Purpose purpose, List<Long> ids) implements Message {

        public enum Purpose {
            /// The sender has these reports. The receiver requests those that it lacks.
            OFFER,

            /// An offer of all reports of the sender. The receiver also offers its other ones.
            COMPARISON,

            /// The receiver answers with these reports.
            REQUEST
        }
    }

    /// @param millis the time until the member is absent; 0 if it is absent already
    record Countdown(Origin member, int millis) {}

    // --- members

    /// Entries of the member list: all of them, or those that have changed.
    ///
    /// @param isComplete whether these are all entries, so that the receiver answers with those that the sender
    ///     lacks
    record Entries(List<Entry> entries, boolean isComplete) implements Message {}

    /// Names entries of the member list.
    ///
    /// @param isRequest whether the receiver answers with all its entries of these origins. Otherwise, the sender
    ///     has these entries, and the receiver requests those that it lacks
    record EntryIds(boolean isRequest, List<EntryId> ids) implements Message {}

    /// @param version that of a member; 0 for the other kinds of entries
    /// @param hash the lower half of [Entry#contentHash]
    record EntryId(Origin origin, long version, int hash) {}

    /// How the sender uses this connection, if the cluster forms a tree.
    ///
    /// @param isDetour whether the sender follows the shortest path to the root; its parent must do the same
    record Attach(TreeLink use, boolean isDetour) implements Message {

        public Attach(TreeLink use) {
            this(use, false);
        }
    }

    enum TreeLink {
        /// The sender is a child of the receiver: both send each other all records.
        CHILD,
        /// The receiver replaces the parent if it fails: both send each other their version vectors.
        BACKUP,
        NONE
    }

    // --- routes

    /// In a mesh: the logs whose new records the receiver sends on this link. Replaces the previous subscription.
    ///
    /// @param isDefault whether the link works as if it had no subscription: the receiver sends its own records
    record Subscribe(List<Wanted> logs, boolean isDefault) implements Message {}

    /// @param after the sender has received all records up to this position
    record Wanted(Origin origin, Position after) {}

    /// Records are crossing a slow link from another zone, so the receiver should not fetch them from there.
    record InTransit() implements Message {}

    /// A message between two members that have no link. A tree needs it only for [Removed].
    ///
    /// @param hops how many members have forwarded it
    /// @param signature of [Statements#text], in Base64; empty without security
    record Relayed(Origin from, Origin to, int hops, Statements statements, String signature) implements Message {

        public static final int MAX_HOPS = 72;

        public Relayed afterHop() {
            return new Relayed(from, to, hops + 1, statements, signature);
        }
    }

    /// @param queried the receiver answers with its receipts for these logs, and with the commits of its own one
    /// @param removed at most one; the receiver then ignores the other statements
    /// @param trimmed a part of the answer to a query
    record Statements(
            List<Receipt> receipts,
            List<Commit> commits,
            List<Origin> queried,
            List<Removed> removed,
            List<Trimmed> trimmed) {

        public Statements(List<Receipt> receipts, List<Commit> commits, List<Origin> queried) {
            this(receipts, commits, queried, List.of(), List.of());
        }

        public static Statements of(Removed removed) {
            return new Statements(List.of(), List.of(), List.of(), List.of(removed), List.of());
        }

        public boolean isEmpty() {
            return receipts.isEmpty()
                    && commits.isEmpty()
                    && queried.isEmpty()
                    && removed.isEmpty()
                    && trimmed.isEmpty();
        }

        /// Whether these are only the receipts of this member, and the commits of its log.
        public boolean areAbout(Origin member) {
            return receipts.stream().allMatch(each -> each.member().equals(member))
                    && commits.stream().allMatch(each -> each.origin().equals(member));
        }

        /// The text that the sender signs. Different statements never have the same text.
        public String text(String cluster, Origin sender) {
            StringBuilder text = new StringBuilder("relayed " + cluster + " " + sender);
            for (Receipt each : receipts) {
                text.append(" receipt " + each.member() + " " + each.version() + " " + each.number() + " "
                        + each.origin() + " " + each.upTo().number() + " "
                        + each.upTo().hash() + " "
                        + each.skipped().after() + " " + each.skipped().upTo());
            }
            for (Commit each : commits) {
                text.append(" commit " + each.origin() + " " + each.upTo().number() + " "
                        + each.upTo().hash() + " "
                        + each.members() + " " + each.activeHash() + " " + each.isComplete() + " "
                        + each.skippedByAny());
            }
            queried.forEach(each -> text.append(" query " + each));
            removed.forEach(each -> text.append(" removed " + each.member() + " " + each.millis()));
            trimmed.forEach(each -> text.append(" trimmed " + each.origin() + " " + each.upTo()));
            return text.toString();
        }
    }

    /// With security: the sender has removed the receiver as absent. The receiver returns this statement if it keeps
    /// its origin.
    ///
    /// @param millis the time of the removal, as the member list of the sender has it
    record Removed(Origin member, long millis) {}

    /// The sender has removed the records of a log up to this number. Its receipt still covers them.
    record Trimmed(Origin origin, long upTo) {}

    /// In a tree: the version vector of the root. The receiver forwards it to its children, and confirms it.
    ///
    /// @param id increases by one with each checkpoint of a root, from a random number
    /// @param isComplete whether these are all marks; otherwise, they change the previous checkpoint on this link
    record Checkpoint(long id, boolean isComplete, List<Mark> marks) implements Message {}

    /// @param upTo [Position#START] removes the log from the checkpoint
    /// @param gapsUpTo the root does not need to know the gaps of members up to this number
    record Mark(Origin origin, Position upTo, long gapsUpTo) {

        public boolean isRemoval() {
            return upTo.number() == 0;
        }
    }

    record CheckpointReceipts(List<CheckpointReceipt> receipts) implements Message {}

    /// Members have stored all records of a checkpoint.
    ///
    /// @param members the [hashes][dev.rumor.protocol.log.Hash#of(Origin)] of their origins
    /// @param exceptions the logs for which this is not true, and how far one member has stored them
    record CheckpointReceipt(long id, List<Long> members, List<Receipt> exceptions) {}

    /// The hashes of the buckets of a list. The receiver sends or offers its entries of the buckets that differ.
    ///
    /// @param hashes at least one
    /// @param isAnswerRequired whether the receiver also sends its own summary
    record Summary(Subject subject, List<Long> hashes, boolean isAnswerRequired) implements Message {

        public Summary {
            if (hashes.isEmpty()) {
                throw new IllegalArgumentException("a summary has at least one hash");
            }
        }
    }

    enum Subject {
        VECTOR,
        /// The version vector, and the committed positions.
        COMMITS,
        MEMBERS
    }

    // --- records

    /// Runs that the receiver lacks. Their order is that of the origin.
    record Runs(Delivery delivery, List<Run> runs) implements Message {}

    /// How the receiver handles the runs of a message.
    ///
    /// @param isForwarded whether the receiver sends the runs to its neighbours in the tree
    /// @param isReceiptUrgent whether a client waits for the receipts
    record Delivery(boolean isForwarded, boolean isReceiptUrgent) {}

    /// Requests missing records.
    record Fetch(List<Missing> missing) implements Message {}

    /// @param after the receiver has stored all records up to this position
    /// @param upTo the last record that is requested
    record Missing(Origin origin, Position after, long upTo) {}

    /// The sender cannot send the records that follow `after`.
    ///
    /// @param next the position after which it can send records again; [Position#START] if it has no later ones
    /// @param isTrimmed whether the sender has removed the records to limit the size or age of its log
    record Unavailable(Origin origin, Position after, Position next, boolean isTrimmed) implements Message {}

    // --- anti-entropy

    /// Starts a comparison. A receiver with the same hashes does not answer.
    ///
    /// @param cutoff the vector excludes records with a newer hybrid clock, because they may still be in transit
    /// @param vector hash of the sender's version vector
    /// @param commits hash of the committed positions; 0 if they have changed recently
    /// @param entries hash of the sender's member list
    record Digest(long cutoff, long vector, long commits, long entries) implements Message {}

    /// The sender's version vector.
    ///
    /// @param isComplete whether this is the whole vector; otherwise it contains only recent changes
    /// @param isAnswerRequired whether the receiver sends its own vector. If this one is not complete, the
    ///     receiver also sends its receipts for these logs
    /// @param isActive whether the sender was an active member, and therefore had all records of the cluster
    record Vector(List<Stored> stored, boolean isComplete, boolean isAnswerRequired, boolean isActive)
            implements Message {}

    /// @param upTo the sender has stored all records up to this position
    /// @param committed all active members have stored the records up to this position
    /// @param members number of active members when this was determined
    /// @param activeHash a hash of these members
    /// @param confirmed the position that counts as a receipt; the map of the sender lacks the later changes
    /// @param skipped the records that the sender lacks although it has later ones
    /// @param skippedByAny see [Commit#skippedByAny]
    record Stored(
            Origin origin,
            Position upTo,
            Position committed,
            int members,
            int activeHash,
            Position confirmed,
            Skipped skipped,
            long skippedByAny) {

        public Stored(Origin origin, Position upTo, Position committed, int members, int activeHash) {
            this(origin, upTo, committed, members, activeHash, upTo, Skipped.NONE, 0);
        }

        /// Only the statements of the sender about itself.
        public Stored withoutCommit() {
            return new Stored(origin, upTo, Position.START, 0, 0, confirmed, skipped, 0);
        }
    }

    /// A range of record numbers that contains all gaps of a member in one log.
    record Skipped(long after, long upTo) {

        public static final Skipped NONE = new Skipped(0, 0);

        public boolean contains(long number) {
            return after < number && number <= upTo;
        }

        public boolean isEmpty() {
            return upTo <= after;
        }

        /// The smallest range that contains both.
        public Skipped with(Skipped other) {
            if (isEmpty() || other.isEmpty()) {
                return isEmpty() ? other : this;
            }
            return new Skipped(Math.min(after, other.after), Math.max(upTo, other.upTo));
        }
    }

    /// The known positions in the log of an origin, to find out where two logs have diverged.
    ///
    /// @param skipped ranges without positions, because the sender lacks these records
    record History(Origin origin, List<Position> positions, List<Gap> skipped) implements Message {}

    // --- receipts

    record Receipts(List<Receipt> receipts) implements Message {}

    /// A member has stored all records of an origin up to a position.
    ///
    /// @param version the version of the member's entry in the member list, which increases with each start
    /// @param number increases with each receipt, so that the newest one is known
    /// @param skipped the records that the member lacks although it has later ones
    record Receipt(Origin member, long version, long number, Origin origin, Position upTo, Skipped skipped) {

        public Receipt(Origin member, long version, long number, Origin origin, Position upTo) {
            this(member, version, number, origin, upTo, Skipped.NONE);
        }
    }

    record Commits(List<Commit> commits) implements Message {}

    /// Several members have stored all records of an origin up to a position.
    ///
    /// @param members number of these members
    /// @param activeHash a hash of the active members; 0 if the members are a majority
    /// @param isComplete whether these are all active members; otherwise, they are a majority, or see
    ///     [#excludesSmall]
    /// @param skippedByAny some member may have got a gap in place of the records up to this number. They count as
    ///     committed, because nobody has to keep them for this member, but not as stored by it
    record Commit(Origin origin, Position upTo, int members, int activeHash, boolean isComplete, long skippedByAny) {

        public Commit(Origin origin, Position upTo, int members, int activeHash, boolean isComplete) {
            this(origin, upTo, members, activeHash, isComplete, 0);
        }

        /// Whether these are all active members except those that are too small, have a disk fault, or are
        /// unreachable. Such a commit confirms nothing to clients.
        /// The origin uses it to write further records, and a full log uses it to remove old ones.
        public boolean excludesSmall() {
            return !isComplete && activeHash != 0;
        }
    }

    /// Asks which members have stored a record. The receiver answers, or forwards the question.
    ///
    /// @param number repeated in the answer
    /// @param end the end of the run that contains the record, because two continuations of a log can use the same
    ///     number; [Position#START] if the sender does not know it
    record StatusQuery(long number, Origin origin, long record, Position end) implements Message {

        public StatusQuery(long number, Origin origin, long record) {
            this(number, origin, record, Position.START);
        }
    }

    /// @param isKnown whether the receipts for this record are known
    /// @param stored number of active members that have stored the record
    /// @param missing the first members that have not stored it, including those that are joining
    record StatusAnswer(long number, boolean isKnown, int stored, List<String> missing) implements Message {}

    // --- questions to all members. The node ignores these messages

    /// @param id a random number
    /// @param hopsLeft unless it is 0, the receiver forwards the query to its other peers
    /// @param topic defines the format of the content, and that of the answers
    record Query(long id, int hopsLeft, int topic, Content content) implements Message {

        /// Enough for the keys of the largest rollout.
        public static final int MAX_BYTES = 2_200_000;
    }

    /// @param signature in Base64; empty without security
    record QueryAnswer(long id, int hopsLeft, Origin member, Content content, String signature) implements Message {

        public static final int MAX_BYTES = 256 << 10;

        public QueryAnswer afterHop() {
            return new QueryAnswer(id, hopsLeft - 1, member, content, signature);
        }
    }

    /// Compares the grants and revocations of two hosts .
    record AccessSync(Content content) implements Message {}

    /// Bytes that only the host decodes.
    record Content(byte[] bytes) {

        @Override
        public boolean equals(Object other) {
            return other instanceof Content content && Arrays.equals(bytes, content.bytes);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(bytes);
        }

        @Override
        public String toString() {
            return bytes.length + " B";
        }
    }

    // --- replicated state

    /// A message between the replicated maps of two nodes. The core only passes it to the host.
    record StateSync(byte[] content) implements Message {

        @Override
        public boolean equals(Object other) {
            return other instanceof StateSync sync && Arrays.equals(content, sync.content);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(content);
        }

        @Override
        public String toString() {
            return "StateSync[" + content.length + " B]";
        }
    }
}
