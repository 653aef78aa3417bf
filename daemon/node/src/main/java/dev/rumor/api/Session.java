package dev.rumor.api;

import dev.rumor.client.AccessResult;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.DoctorReport;
import dev.rumor.client.Handling;
import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyScope;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.KeyValue;
import dev.rumor.client.LocalHost;
import dev.rumor.client.Member;
import dev.rumor.client.MemberDiagnosis;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.Receipts;
import dev.rumor.client.ReceivedRecord;
import dev.rumor.client.RecordId;
import dev.rumor.client.Status;
import dev.rumor.client.TopicPatterns;
import dev.rumor.client.Versions;
import dev.rumor.client.Wait;
import dev.rumor.client.security.AccessList;
import dev.rumor.client.security.AccessStatement;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The requests of one client. No method throws an exception: its future fails with a [NodeException].
///
/// Cancel the returned future when the client goes away. The request then stops waiting, and a stream that opens
/// later is closed. A write that the node has already received is still stored.
public interface Session {

    // --- keys

    boolean isValidKey(String key);

    /// Completes when the node has the keys of its cluster, and fails like [#get] if that takes too long.
    CompletableFuture<Boolean> ready();

    /// Like [#ready], but the node must also reach a majority, and have caught up with it. [#write] demands this for
    /// its conditions, so only a front end that checks conditions itself needs this method.
    CompletableFuture<Boolean> current();

    /// Whether [#ready] is complete.
    boolean isReady();

    /// Returns the current value. If the node has the keys and has reached `after`, the future is complete when
    /// this method returns, and the event loop of the node is not involved.
    ///
    /// @param after a cursor or the id of a record, whose changes the result must contain; may be empty
    CompletableFuture<Optional<KeyValue>> get(String key, String after);

    /// A session of the same client whose reads and watchers ignore the staged values of rollouts.
    Session stable();

    /// A session of the same client whose readers and watchers get suffixes instead of long cursors, so that a batch
    /// takes no time for each origin. See [dev.rumor.client.wire.CursorTracker].
    Session withCursorSuffixes();

    /// Returns the values of one moment, sorted by key, like [#get]. The iterator finds each value when the caller
    /// needs it, on any thread.
    CompletableFuture<Iterator<KeyValue>> list(String prefix);

    /// Returns all keys of this moment with their attributes, like [#get]. The view checks the rights.
    CompletableFuture<KeyView> view();

    /// Returns the latest writes of a key whose records still exist, the newest first.
    ///
    /// @param after see [#get]
    CompletableFuture<List<KeyValue>> history(String key, String after);

    /// Returns the current values, and then their changes. There are no batches while nothing changes, so a front
    /// end sends its own signs of life. Watchers do not run on the event loop of the node.
    ///
    /// @param cursor the last cursor that the client has received; empty for all values
    /// @param follows whether to continue with new changes
    CompletableFuture<Batches<KeyBatch>> watch(String prefix, String cursor, boolean follows);

    /// Follows all prefixes of a job. Needs the right to watch one of them, if it has any.
    CompletableFuture<Batches<KeyBatch>> watch(JobWatch job, String cursor);

    /// @param existed whether the first key had a value. True if the client may not get this key, which reveals
    ///     nothing
    record Written(Acknowledgement acknowledgement, boolean existed) {}

    /// Writes keys. All changes become visible at the same time.
    default CompletableFuture<Written> write(List<KeyChange> changes, Wait wait) {
        return write(changes, WriteNote.NONE, wait);
    }

    CompletableFuture<Written> write(List<KeyChange> changes, WriteNote note, Wait wait);

    History history();

    Schemas schemas();

    /// Needs the right `admin`, and security.
    ///
    /// @param name a name or an id; empty for all clients
    CompletableFuture<AccessList> listAccess(String name);

    /// Adds all statements or none, and passes them to the members. It has the conditions of [#listAccess].
    ///
    /// @param revokedName a name that should have no token left; may be empty
    CompletableFuture<AccessResult> changeAccess(List<AccessStatement> statements, String revokedName);

    /// Begins nothing until the first part is requested.
    BackupStream backup();

    // --- records

    CompletableFuture<Acknowledgement> broadcast(String topic, byte[] payload, Wait wait);

    /// Broadcasts all records or none.
    CompletableFuture<Acknowledgement> broadcast(EncodedBroadcast records, Wait wait);

    /// Broadcasts all records or none.
    ///
    /// @param batch 1 to [dev.rumor.client.RumorClient#MAX_RECORDS] records
    CompletableFuture<Acknowledgement> broadcast(List<NewRecord> batch, Wait wait);

    /// A read from now fails with [dev.rumor.client.ErrorCode#NOT_READY] while a new node has not met its cluster.
    ///
    /// @param follows whether to continue with new records. If there are none for two seconds, a batch contains
    ///     only the cursor
    CompletableFuture<Batches<RecordBatch>> read(ReadOptions options, boolean follows);

    /// See [NodeApi#outOfContact].
    Optional<Duration> outOfContact();

    /// Broadcasts a record, and waits for the consumers that this node knows. After a failure, the record is not
    /// stored, unless the code is [dev.rumor.client.ErrorCode#OUTCOME_UNKNOWN].
    CompletableFuture<Handling> broadcastHandled(String topic, byte[] payload, Duration within);

    /// Waits for all records of a batch, see [#broadcast(List, Wait)]. The result has the id of the first record, and
    /// the worst result of each consumer. It has replies only if the batch has one record.
    CompletableFuture<Handling> broadcastHandled(List<NewRecord> batch, Duration within);

    Consumers consumers();

    Jobs jobs();

    /// Fails with [dev.rumor.client.ErrorCode#NOT_KNOWN] if the node does not have the record.
    CompletableFuture<ReceivedRecord> record(RecordId id);

    /// @param records the newest first. There can be none, although the next page has some
    /// @param next `before` for the next page; empty at the beginning of the logs
    /// @param hasGaps whether the node has lost records of this time
    record RecordPage(List<ReceivedRecord> records, Optional<RecordId> next, boolean hasGaps) {}

    /// Returns the latest broadcasts that the client may read.
    CompletableFuture<RecordPage> latest(TopicPatterns topics, Optional<RecordId> before);

    /// Fails with [dev.rumor.client.ErrorCode#NOT_KNOWN] if the node does not know which members have the record.
    CompletableFuture<Receipts> receipts(RecordId id);

    // --- the users of keys

    /// A session of the same client with the name that it states, such as a user or a `User-Agent`. The name counts
    /// only without credentials, and the node shortens it. It may be empty.
    Session named(String stated);

    /// A session of the same client whose reads and watchers do not make it a user of the keys. This also applies to a
    /// [#stable] session.
    Session inspecting();

    /// Asks all members which of their clients use a key or a prefix. Needs the right to get the key or to watch the
    /// prefix. This takes a few seconds if a member is silent.
    CompletableFuture<KeyUsage> usage(String key, boolean isPrefix);

    /// Makes the members forget that a client has read a key or a prefix, until it reads again. Returns the members
    /// that had such reads, and fails if one can still have them. Needs the right to set all keys of these reads.
    ///
    /// @param host the name of a member; empty for all
    CompletableFuture<List<String>> forgetReader(String key, boolean isPrefix, String client, String host);

    /// Makes the command of a watcher a gate of this member, for the keys with this prefix that the client may get.
    /// Needs the right to watch the prefix. The future is complete when this method returns.
    ///
    /// @param program describes the command in the reason of a failure
    /// @param sharesOutput whether each client that may get the whole prefix sees the output, and not only admins
    CompletableFuture<WatcherGate> openGate(String prefix, String program, boolean sharesOutput);

    /// Like [#openGate(String, String, boolean)], for the keys that affect a job.
    CompletableFuture<WatcherGate> openGate(JobWatch job, KeyScope scope);

    /// Makes a watcher known to the doctor. Empty if the client may watch neither keys nor services.
    ///
    /// @param repeats whether the watcher repeats its report, so that its silence is a problem
    Optional<WatcherState> openWatcherState(String name, boolean repeats, boolean isJob);

    // --- rollouts

    Rollouts rollouts();

    // --- services

    Services services();

    // --- the cluster

    /// The state of the node at one moment.
    ///
    /// @param isCaughtUp whether the node has all records that another member had when they met, or is alone
    /// @param lagging the first active members that have not stored all records of this node
    /// @param lag for how long some active member has lacked a record of this node, as far as calls of [#overview]
    ///     have observed this
    /// @param httpAddresses by the name of each member that has announced one; not validated
    record Overview(
            Status status,
            List<Member> members,
            Versions versions,
            boolean isCaughtUp,
            List<String> lagging,
            Duration lag,
            Map<String, String> httpAddresses) {}

    /// Needs no right.
    CompletableFuture<Overview> overview();

    /// Needs no right. Fails with [dev.rumor.client.ErrorCode#NOT_KNOWN] if no member has this name.
    CompletableFuture<Diagnosed> diagnose(String member);

    /// Asks all members for their problems, even if this node is not ready. Needs no right, but only an admin learns
    /// which secret files are exposed.
    CompletableFuture<DoctorReport> doctor();

    /// Needs no right, and is cheaper than [#overview].
    CompletableFuture<Versions> versions();

    /// Needs no right.
    LocalHost localHost();

    /// Removes this node from the cluster, and then stops it.
    ///
    /// @param within how long the other members can take to store the records of this node
    /// @return the name of this node
    CompletableFuture<String> leave(Duration within);

    /// @param origin the origin of the member; empty if a preview names an unknown member
    /// @param needsMajority whether too few members have confirmed the eviction, so that a majority must repeat it
    record Evicted(String origin, boolean needsMajority) {}

    /// @param key of the member; empty without security
    record Diagnosed(MemberDiagnosis diagnosis, Optional<String> key) {}

    /// Removes a member that will not return.
    ///
    /// @param approval the signature of an admin in Base64; may be empty
    /// @param isPreview whether to return only the result, without removing the member
    CompletableFuture<Evicted> evict(String name, boolean isForced, String approval, boolean isPreview);
}
