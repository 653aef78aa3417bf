package dev.rumor.wire.peers;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.rumor.proto.peer.v2.Attach;
import dev.rumor.proto.peer.v2.Commit;
import dev.rumor.proto.peer.v2.Commits;
import dev.rumor.proto.peer.v2.Digest;
import dev.rumor.proto.peer.v2.DirectoryQuery;
import dev.rumor.proto.peer.v2.DirectoryStatus;
import dev.rumor.proto.peer.v2.Entries;
import dev.rumor.proto.peer.v2.Entry;
import dev.rumor.proto.peer.v2.EntryIds;
import dev.rumor.proto.peer.v2.Fetch;
import dev.rumor.proto.peer.v2.Hello;
import dev.rumor.proto.peer.v2.History;
import dev.rumor.proto.peer.v2.InTransit;
import dev.rumor.proto.peer.v2.Missing;
import dev.rumor.proto.peer.v2.PeerFrame;
import dev.rumor.proto.peer.v2.Ping;
import dev.rumor.proto.peer.v2.Pong;
import dev.rumor.proto.peer.v2.Receipt;
import dev.rumor.proto.peer.v2.Receipts;
import dev.rumor.proto.peer.v2.Refusal;
import dev.rumor.proto.peer.v2.Runs;
import dev.rumor.proto.peer.v2.Skipped;
import dev.rumor.proto.peer.v2.StateSync;
import dev.rumor.proto.peer.v2.StatusAnswer;
import dev.rumor.proto.peer.v2.StatusQuery;
import dev.rumor.proto.peer.v2.Stored;
import dev.rumor.proto.peer.v2.Unavailable;
import dev.rumor.proto.peer.v2.Vector;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.wire.records.RunCodec;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/// Converts one message of the core to protobuf.
final class PeerEncoder {

    private final PeerFrame.Builder frame = PeerFrame.newBuilder();

    /// The index of each origin in the frame.
    private final Map<Origin, Integer> origins = new HashMap<>();

    private Origin lastOrigin;
    private int lastIndex;

    private PeerEncoder() {}

    static PeerFrame encode(Message content) {
        return new PeerEncoder().encodeFrame(content);
    }

    private PeerFrame encodeFrame(Message content) {
        switch (content) {
            case Message.DirectoryQuery message -> frame.setDirectoryQuery(directoryQuery(message));
            case Message.DirectoryStatus message -> frame.setDirectoryStatus(directoryStatus(message));
            case Message.Hello message -> frame.setHello(hello(message));
            case Message.Claim message -> frame.setClaim(ClaimCodec.encode(message, this));
            case Message.Refusal message -> frame.setRefusal(refusal(message));
            case Message.Ping message -> frame.setPing(Ping.newBuilder().setNumber(message.number()));
            case Message.Pong message -> frame.setPong(Pong.newBuilder().setNumber(message.number()));
            case Message.Heartbeat message -> frame.setHeartbeat(LivenessCodec.encode(message));
            case Message.ReportIds message -> frame.setReportIds(LivenessCodec.encode(message));
            case Message.Reports message -> frame.setReports(LivenessCodec.encode(message, this::index));
            case Message.Entries message -> frame.setEntries(entries(message));
            case Message.EntryIds message -> frame.setEntryIds(entryIds(message));
            case Message.Attach message -> frame.setAttach(attach(message));
            case Message.Subscribe message -> frame.setSubscribe(RouteCodec.encode(message, this));
            case Message.InTransit _ -> frame.setInTransit(InTransit.getDefaultInstance());
            case Message.Relayed message -> frame.setRelayed(RouteCodec.encode(message, this));
            case Message.Checkpoint message -> frame.setCheckpoint(RouteCodec.encode(message, this));
            case Message.CheckpointReceipts message -> frame.setCheckpointReceipts(RouteCodec.encode(message, this));
            case Message.Summary message -> frame.setSummary(RouteCodec.encode(message));
            case Message.Runs message -> frame.setRuns(runs(message));
            case Message.Fetch message -> frame.setFetch(fetch(message));
            case Message.Unavailable message -> frame.setUnavailable(unavailable(message));
            case Message.Digest message -> frame.setDigest(digest(message));
            case Message.Vector message -> frame.setVector(vector(message));
            case Message.History message -> frame.setHistory(history(message));
            case Message.Receipts message -> frame.setReceipts(receipts(message));
            case Message.Commits message -> frame.setCommits(commits(message));
            case Message.StatusQuery message -> frame.setStatusQuery(statusQuery(message));
            case Message.StatusAnswer message -> frame.setStatusAnswer(statusAnswer(message));
            case Message.Query message -> frame.setQuery(QueryCodec.encode(message));
            case Message.AccessSync message ->
                frame.setAccessSync(ByteString.copyFrom(message.content().bytes()));
            case Message.QueryAnswer message -> frame.setQueryAnswer(QueryCodec.encode(message, this));
            case Message.StateSync message ->
                frame.setStateSync(
                        StateSync.newBuilder().setContent(UnsafeByteOperations.unsafeWrap(message.content())));
        }
        return frame.build();
    }

    /// Returns the index of an origin, and adds it to the frame if necessary.
    int index(Origin origin) {
        if (!origin.equals(lastOrigin)) {
            lastOrigin = origin;
            lastIndex = origins.computeIfAbsent(origin, this::add);
        }
        return lastIndex;
    }

    private int add(Origin origin) {
        frame.addOrigins(dev.rumor.proto.peer.v2.Origin.newBuilder()
                .setName(origin.name())
                .setTag(origin.tag()));
        return origins.size();
    }

    static dev.rumor.proto.peer.v2.Position position(Position position) {
        return dev.rumor.proto.peer.v2.Position.newBuilder()
                .setNumber(position.number())
                .setHash(position.hash())
                .build();
    }

    private static dev.rumor.proto.peer.v2.Gap gap(Gap gap) {
        return dev.rumor.proto.peer.v2.Gap.newBuilder()
                .setAfter(position(gap.after()))
                .setUpTo(position(gap.upTo()))
                .build();
    }

    // --- new connections

    private DirectoryQuery.Builder directoryQuery(Message.DirectoryQuery message) {
        DirectoryQuery.Builder query = DirectoryQuery.newBuilder()
                .setCluster(message.cluster())
                .setProtocol(message.protocol())
                .setOrigin(index(message.origin()));
        return message.claim() == null ? query : query.setClaim(ClaimCodec.encode(message.claim(), this));
    }

    private static DirectoryStatus.Builder directoryStatus(Message.DirectoryStatus message) {
        return DirectoryStatus.newBuilder()
                .setStored(position(message.stored()))
                .setRemoved(message.isRemoved());
    }

    private Hello.Builder hello(Message.Hello message) {
        Hello.Builder hello = Hello.newBuilder()
                .setCluster(message.cluster())
                .setProtocol(message.protocol())
                .setOrigin(index(message.origin()))
                .setProcess(message.process())
                .setVersion(message.version())
                .setAccepted(message.wasAccepted())
                .setClusterVersion(
                        message.clusterVersion().equals(ClusterVersion.FIRST)
                                ? ""
                                : message.clusterVersion().toString())
                .setEntries(message.entries())
                .setSoftware(message.software());
        return message.claim() == null ? hello : hello.setClaim(ClaimCodec.encode(message.claim(), this));
    }

    private static Refusal.Builder refusal(Message.Refusal message) {
        return Refusal.newBuilder()
                .setReason(
                        switch (message.reason()) {
                            case WRONG_CLUSTER -> Refusal.Reason.REASON_WRONG_CLUSTER;
                            case WRONG_PROTOCOL -> Refusal.Reason.REASON_WRONG_PROTOCOL;
                            case NAME_IN_USE -> Refusal.Reason.REASON_NAME_IN_USE;
                            case SAME_PROCESS -> Refusal.Reason.REASON_SAME_PROCESS;
                            case DUPLICATE -> Refusal.Reason.REASON_DUPLICATE;
                            case UNEXPECTED_MESSAGE -> Refusal.Reason.REASON_UNEXPECTED_MESSAGE;
                        })
                .setText(message.text())
                .setName(message.name());
    }

    // --- members

    private EntryIds.Builder entryIds(Message.EntryIds message) {
        EntryIds.Builder encoded = EntryIds.newBuilder().setRequest(message.isRequest());
        for (Message.EntryId each : message.ids()) {
            encoded.addIdsBuilder()
                    .setOrigin(index(each.origin()))
                    .setVersion(each.version())
                    .setHash(each.hash());
        }
        return encoded;
    }

    private Entries.Builder entries(Message.Entries message) {
        Entries.Builder entries = Entries.newBuilder().setComplete(message.isComplete());
        message.entries().forEach(each -> entries.addEntries(entry(each)));
        return entries;
    }

    private Entry.Builder entry(dev.rumor.protocol.cluster.Entry content) {
        Entry.Builder entry = Entry.newBuilder().setOrigin(index(content.origin()));
        return switch (content) {
            case Member member -> entry.setMember(member(member));
            case Absence absence ->
                entry.setAbsence(dev.rumor.proto.peer.v2.Absence.newBuilder().setVersion(absence.version()));
            case Removal removal -> entry.setRemoval(removal(removal));
            case Branch branch ->
                entry.setBranch(dev.rumor.proto.peer.v2.Branch.newBuilder().setFirst(position(branch.first())));
        };
    }

    private static dev.rumor.proto.peer.v2.Member.Builder member(Member member) {
        var message = dev.rumor.proto.peer.v2.Member.newBuilder()
                .setVersion(member.version())
                .setActive(member.isActive())
                .setJoinedMs(member.joinedMillis())
                .setEphemeral(member.isEphemeral())
                .addAllAddresses(member.addresses())
                .setSoftware(member.software())
                .addAllDetails(member.details().pairs());
        return member.proof().isEmpty() ? message : message.setProof(proof(member.proof()));
    }

    private static dev.rumor.proto.peer.v2.Proof.Builder proof(Proof proof) {
        return dev.rumor.proto.peer.v2.Proof.newBuilder()
                .setKey(proof.key())
                .setAdmission(proof.admission())
                .setSignature(proof.signature());
    }

    private static dev.rumor.proto.peer.v2.Removal.Builder removal(Removal removal) {
        var message = dev.rumor.proto.peer.v2.Removal.newBuilder()
                .setReason(
                        switch (removal.reason()) {
                            case REPLACED -> dev.rumor.proto.peer.v2.Removal.Reason.REASON_REPLACED;
                            case ABSENT -> dev.rumor.proto.peer.v2.Removal.Reason.REASON_ABSENT;
                            case EVICTED -> dev.rumor.proto.peer.v2.Removal.Reason.REASON_EVICTED;
                            case LEFT -> dev.rumor.proto.peer.v2.Removal.Reason.REASON_LEFT;
                        })
                .setRemovedMs(removal.removedMillis())
                .setStoredUpTo(removal.storedUpTo())
                .setSecondHand(removal.isSecondHand());
        return removal.proof().isEmpty() ? message : message.setProof(proof(removal.proof()));
    }

    private static Attach.Builder attach(Message.Attach message) {
        return Attach.newBuilder()
                .setDetour(message.isDetour())
                .setUse(
                        switch (message.use()) {
                            case CHILD -> Attach.Use.USE_CHILD;
                            case BACKUP -> Attach.Use.USE_BACKUP;
                            case NONE -> Attach.Use.USE_NONE;
                        });
    }

    // --- records

    private Runs.Builder runs(Message.Runs message) {
        Runs.Builder runs = Runs.newBuilder()
                .setForwarded(message.delivery().isForwarded())
                .setUrgent(message.delivery().isReceiptUrgent());
        for (Run run : message.runs()) {
            runs.addRuns(dev.rumor.proto.peer.v2.Run.newBuilder()
                    .setOrigin(index(run.origin()))
                    .setBlock(block(run)));
        }
        return runs;
    }

    /// Does not copy the records.
    private static ByteString block(Run run) {
        ByteBuffer header = ByteBuffer.allocate(RunCodec.headerSize(run));
        RunCodec.encodeHeader(run, header);
        return UnsafeByteOperations.unsafeWrap(header.array()).concat(UnsafeByteOperations.unsafeWrap(run.bytes()));
    }

    private Fetch.Builder fetch(Message.Fetch message) {
        Fetch.Builder fetch = Fetch.newBuilder();
        for (Message.Missing each : message.missing()) {
            fetch.addMissing(Missing.newBuilder()
                    .setOrigin(index(each.origin()))
                    .setAfter(position(each.after()))
                    .setUpTo(each.upTo()));
        }
        return fetch;
    }

    private Unavailable.Builder unavailable(Message.Unavailable message) {
        return Unavailable.newBuilder()
                .setOrigin(index(message.origin()))
                .setAfter(position(message.after()))
                .setNext(position(message.next()))
                .setTrimmed(message.isTrimmed());
    }

    // --- anti-entropy

    private static Digest.Builder digest(Message.Digest message) {
        return Digest.newBuilder()
                .setCutoff(message.cutoff())
                .setVector(message.vector())
                .setCommits(message.commits())
                .setEntries(message.entries());
    }

    private Vector.Builder vector(Message.Vector message) {
        Vector.Builder vector = Vector.newBuilder()
                .setComplete(message.isComplete())
                .setAnswer(message.isAnswerRequired())
                .setActive(message.isActive());
        message.stored().forEach(each -> vector.addStored(stored(each)));
        return vector;
    }

    private Stored.Builder stored(Message.Stored message) {
        Stored.Builder stored = Stored.newBuilder()
                .setOrigin(index(message.origin()))
                .setUpTo(position(message.upTo()))
                .setMembers(message.members())
                .setActiveHash(message.activeHash())
                .setSkippedByAny(message.skippedByAny());
        if (!message.confirmed().equals(message.upTo())) {
            stored.setConfirmed(position(message.confirmed()));
        }
        if (!message.skipped().isEmpty()) {
            stored.setSkipped(skipped(message.skipped()));
        }
        return message.committed().equals(message.upTo()) ? stored : stored.setCommitted(position(message.committed()));
    }

    private static Skipped.Builder skipped(Message.Skipped range) {
        return Skipped.newBuilder().setAfter(range.after()).setUpTo(range.upTo());
    }

    private History.Builder history(Message.History message) {
        History.Builder history = History.newBuilder().setOrigin(index(message.origin()));
        message.positions().forEach(each -> history.addPositions(position(each)));
        message.skipped().forEach(each -> history.addSkipped(gap(each)));
        return history;
    }

    // --- receipts

    Receipts.Builder receipts(Message.Receipts message) {
        Receipts.Builder receipts = Receipts.newBuilder();
        Message.Receipt last = null;
        for (Message.Receipt each : message.receipts()) {
            Receipt.Builder receipt = receipts.addReceiptsBuilder()
                    .setMember(index(each.member()))
                    .setVersion(each.version())
                    .setNumber(each.number());
            if (last == null
                    || !each.upTo().equals(last.upTo())
                    || !each.origin().equals(last.origin())) {
                receipt.setOrigin(index(each.origin())).setUpTo(position(each.upTo()));
            }
            if (!each.skipped().isEmpty()) {
                receipt.setSkipped(skipped(each.skipped()));
            }
            last = each;
        }
        return receipts;
    }

    Commits.Builder commits(Message.Commits message) {
        Commits.Builder commits = Commits.newBuilder();
        for (Message.Commit each : message.commits()) {
            commits.addCommits(Commit.newBuilder()
                    .setOrigin(index(each.origin()))
                    .setUpTo(position(each.upTo()))
                    .setMembers(each.members())
                    .setActiveHash(each.activeHash())
                    .setSkippedByAny(each.skippedByAny())
                    .setComplete(each.isComplete()));
        }
        return commits;
    }

    private StatusQuery.Builder statusQuery(Message.StatusQuery message) {
        StatusQuery.Builder query = StatusQuery.newBuilder()
                .setNumber(message.number())
                .setOrigin(index(message.origin()))
                .setRecord(message.record());
        return message.end().equals(Position.START) ? query : query.setEnd(position(message.end()));
    }

    private static StatusAnswer.Builder statusAnswer(Message.StatusAnswer message) {
        return StatusAnswer.newBuilder()
                .setNumber(message.number())
                .setKnown(message.isKnown())
                .setStored(message.stored())
                .addAllMissing(message.missing());
    }
}
