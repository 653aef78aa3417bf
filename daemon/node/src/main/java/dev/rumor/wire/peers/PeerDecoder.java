package dev.rumor.wire.peers;

import static dev.rumor.wire.frame.FieldChecks.MAX_MILLIS;
import static dev.rumor.wire.frame.FieldChecks.checkBase64;
import static dev.rumor.wire.frame.FieldChecks.checkNumber;
import static dev.rumor.wire.frame.FieldChecks.checkRange;
import static dev.rumor.wire.frame.FieldChecks.checkText;
import static dev.rumor.wire.frame.FieldChecks.decodeAll;
import static dev.rumor.wire.frame.FieldChecks.unknown;

import dev.rumor.proto.peer.v2.Commit;
import dev.rumor.proto.peer.v2.DirectoryQuery;
import dev.rumor.proto.peer.v2.Entry;
import dev.rumor.proto.peer.v2.EntryId;
import dev.rumor.proto.peer.v2.Hello;
import dev.rumor.proto.peer.v2.History;
import dev.rumor.proto.peer.v2.Missing;
import dev.rumor.proto.peer.v2.PeerFrame;
import dev.rumor.proto.peer.v2.Receipt;
import dev.rumor.proto.peer.v2.Refusal;
import dev.rumor.proto.peer.v2.Runs;
import dev.rumor.proto.peer.v2.Skipped;
import dev.rumor.proto.peer.v2.StatusAnswer;
import dev.rumor.proto.peer.v2.StatusQuery;
import dev.rumor.proto.peer.v2.Stored;
import dev.rumor.proto.peer.v2.Unavailable;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.RunCodec;
import java.nio.ByteBuffer;
import java.util.List;

/// Converts one protobuf frame to a message of the core, and checks all values.
final class PeerDecoder {

    private static final int MAX_SOFTWARE_CHARACTERS = 64;
    private static final int MAX_KEY_CHARACTERS = 44;
    private static final int MAX_ADMISSION_CHARACTERS = 24_000;
    static final int MAX_SIGNATURE_CHARACTERS = 512;

    /// A stored run must fit into each frame in which this node forwards it.
    private static final int MAX_RUN_BYTES = Framing.MAX_FRAME_BYTES - (128 << 10);
    private static final int MAX_REFUSAL_CHARACTERS = 1000;

    /// 253 for a host name, 1 for the colon, and 5 for the port.
    private static final int MAX_ADDRESS_CHARACTERS = 259;

    /// Stored runs share these objects, and maps find them without comparing names. Origins are immutable, so all
    /// threads use the array without a lock.
    private static final Origin[] RECENT_ORIGINS = new Origin[4_096];

    private final List<Origin> origins;

    /// Null before the first receipt of the message.
    private Message.Receipt lastReceipt;

    private PeerDecoder(List<Origin> origins) {
        this.origins = origins;
    }

    static Message decode(PeerFrame frame) throws MalformedException {
        return new PeerDecoder(decodeAll(frame.getOriginsList(), PeerDecoder::origin)).message(frame);
    }

    private static Origin origin(dev.rumor.proto.peer.v2.Origin message) throws MalformedException {
        return origin(message.getName(), message.getTag());
    }

    static Origin origin(String name, int tag) throws MalformedException {
        int slot = Math.floorMod(tag, RECENT_ORIGINS.length);
        Origin origin = RECENT_ORIGINS[slot];
        if (origin == null || origin.tag() != tag || !origin.name().equals(name)) {
            MalformedException.check(tag >= 0, "a tag must be below 2^31", tag);
            origin = new Origin(checkName("a name", name), tag);
            RECENT_ORIGINS[slot] = origin;
        }
        return origin;
    }

    private Message message(PeerFrame frame) throws MalformedException {
        return switch (frame.getMessageCase()) {
            case DIRECTORY_QUERY -> directoryQuery(frame.getDirectoryQuery());
            case DIRECTORY_STATUS ->
                new Message.DirectoryStatus(
                        position(frame.getDirectoryStatus().getStored()),
                        frame.getDirectoryStatus().getRemoved());
            case HELLO -> hello(frame.getHello());
            case CLAIM -> ClaimCodec.decode(frame.getClaim(), this);
            case REFUSAL -> refusal(frame.getRefusal());
            case PING -> new Message.Ping(frame.getPing().getNumber());
            case PONG -> new Message.Pong(frame.getPong().getNumber());
            case HEARTBEAT -> LivenessCodec.decode(frame.getHeartbeat());
            case REPORT_IDS -> LivenessCodec.decode(frame.getReportIds());
            case REPORTS -> LivenessCodec.decode(frame.getReports(), this);
            case ENTRIES ->
                new Message.Entries(
                        decodeAll(frame.getEntries().getEntriesList(), this::entry),
                        frame.getEntries().getComplete());
            case ENTRY_IDS ->
                new Message.EntryIds(
                        frame.getEntryIds().getRequest(),
                        decodeAll(frame.getEntryIds().getIdsList(), this::entryId));
            case ATTACH -> RouteCodec.decode(frame.getAttach());
            case SUBSCRIBE -> RouteCodec.decode(frame.getSubscribe(), this);
            case IN_TRANSIT -> new Message.InTransit();
            case RELAYED -> RouteCodec.decode(frame.getRelayed(), this);
            case CHECKPOINT -> RouteCodec.decode(frame.getCheckpoint(), this);
            case CHECKPOINT_RECEIPTS -> RouteCodec.decode(frame.getCheckpointReceipts(), this);
            case SUMMARY -> RouteCodec.decode(frame.getSummary());
            case RUNS -> runs(frame.getRuns());
            case FETCH -> new Message.Fetch(decodeAll(frame.getFetch().getMissingList(), this::missing));
            case UNAVAILABLE -> unavailable(frame.getUnavailable());
            case DIGEST ->
                new Message.Digest(
                        frame.getDigest().getCutoff(),
                        frame.getDigest().getVector(),
                        frame.getDigest().getCommits(),
                        frame.getDigest().getEntries());
            case VECTOR ->
                new Message.Vector(
                        decodeAll(frame.getVector().getStoredList(), this::stored),
                        frame.getVector().getComplete(),
                        frame.getVector().getAnswer(),
                        frame.getVector().getActive());
            case HISTORY -> history(frame.getHistory());
            case RECEIPTS -> new Message.Receipts(decodeAll(frame.getReceipts().getReceiptsList(), this::receipt));
            case COMMITS -> new Message.Commits(decodeAll(frame.getCommits().getCommitsList(), this::commit));
            case STATUS_QUERY -> statusQuery(frame.getStatusQuery());
            case STATUS_ANSWER -> statusAnswer(frame.getStatusAnswer());
            case QUERY -> QueryCodec.decode(frame.getQuery());
            case ACCESS_SYNC ->
                new Message.AccessSync(new Message.Content(frame.getAccessSync().toByteArray()));
            case QUERY_ANSWER -> QueryCodec.decode(frame.getQueryAnswer(), this);
            case STATE_SYNC ->
                new Message.StateSync(frame.getStateSync().getContent().toByteArray());
            case MESSAGE_NOT_SET -> throw new MalformedException("unknown message type");
        };
    }

    // --- new connections

    private Message directoryQuery(DirectoryQuery message) throws MalformedException {
        return new Message.DirectoryQuery(
                checkName("a cluster name", message.getCluster()),
                checkProtocol(message.getProtocol()),
                origin(message.getOrigin()),
                message.hasClaim() ? ClaimCodec.decode(message.getClaim(), this) : null);
    }

    private Message hello(Hello message) throws MalformedException {
        return new Message.Hello(
                checkName("a cluster name", message.getCluster()),
                checkProtocol(message.getProtocol()),
                origin(message.getOrigin()),
                message.getProcess(),
                checkRange("a version", message.getVersion(), 0, Member.MAX_VERSION),
                message.getAccepted(),
                message.getEntries(),
                checkText("a software version", message.getSoftware(), MAX_SOFTWARE_CHARACTERS),
                clusterVersion(message.getClusterVersion()),
                message.hasClaim() ? ClaimCodec.decode(message.getClaim(), this) : null);
    }

    private static ClusterVersion clusterVersion(String text) throws MalformedException {
        try {
            return text.isEmpty() ? ClusterVersion.FIRST : ClusterVersion.parse(text);
        } catch (IllegalArgumentException invalid) {
            throw new MalformedException(invalid.getMessage());
        }
    }

    private static Message refusal(Refusal message) throws MalformedException {
        Message.Refusal.Reason reason = switch (message.getReason()) {
            case REASON_WRONG_CLUSTER -> Message.Refusal.Reason.WRONG_CLUSTER;
            case REASON_WRONG_PROTOCOL -> Message.Refusal.Reason.WRONG_PROTOCOL;
            case REASON_NAME_IN_USE -> Message.Refusal.Reason.NAME_IN_USE;
            case REASON_SAME_PROCESS -> Message.Refusal.Reason.SAME_PROCESS;
            case REASON_DUPLICATE -> Message.Refusal.Reason.DUPLICATE;
            case REASON_UNEXPECTED_MESSAGE -> Message.Refusal.Reason.UNEXPECTED_MESSAGE;
            case REASON_UNSPECIFIED, UNRECOGNIZED -> throw unknown("reason", message.getReasonValue());
        };
        return new Message.Refusal(
                reason,
                checkText("a refusal", message.getText(), MAX_REFUSAL_CHARACTERS),
                message.getName().isEmpty() ? "" : checkName("a name", message.getName()));
    }

    // --- members

    private dev.rumor.protocol.cluster.Entry entry(Entry message) throws MalformedException {
        Origin origin = origin(message.getOrigin());
        return switch (message.getContentCase()) {
            case MEMBER -> member(origin, message.getMember());
            case ABSENCE ->
                new Absence(origin, checkVersion(message.getAbsence().getVersion()));
            case REMOVAL -> removal(origin, message.getRemoval());
            case BRANCH -> new Branch(origin, position(message.getBranch().getFirst()));
            case CONTENT_NOT_SET -> throw new MalformedException("unknown type of a member list entry");
        };
    }

    private Message.EntryId entryId(EntryId message) throws MalformedException {
        return new Message.EntryId(
                origin(message.getOrigin()),
                checkRange("a version", message.getVersion(), 0, Member.MAX_VERSION),
                message.getHash());
    }

    private static Member member(Origin origin, dev.rumor.proto.peer.v2.Member message) throws MalformedException {
        return new Member(
                origin,
                checkVersion(message.getVersion()),
                message.getActive(),
                checkRange("a time", message.getJoinedMs(), 0, MAX_MILLIS),
                message.getEphemeral(),
                decodeAll(message.getAddressesList(), each -> checkText("an address", each, MAX_ADDRESS_CHARACTERS)),
                checkText("a software version", message.getSoftware(), MAX_SOFTWARE_CHARACTERS),
                proof(message.getProof()),
                new Details(decodeAll(
                        message.getDetailsList(), each -> checkText("a detail", each, Details.MAX_PAIR_CHARACTERS))));
    }

    private static Proof proof(dev.rumor.proto.peer.v2.Proof message) throws MalformedException {
        return new Proof(
                checkBase64("a key", message.getKey(), MAX_KEY_CHARACTERS),
                checkBase64("an admission", message.getAdmission(), MAX_ADMISSION_CHARACTERS),
                checkBase64("a signature", message.getSignature(), MAX_SIGNATURE_CHARACTERS));
    }

    private static Removal removal(Origin origin, dev.rumor.proto.peer.v2.Removal message) throws MalformedException {
        Removal.Reason reason = switch (message.getReason()) {
            case REASON_REPLACED -> Removal.Reason.REPLACED;
            case REASON_ABSENT -> Removal.Reason.ABSENT;
            case REASON_EVICTED -> Removal.Reason.EVICTED;
            case REASON_LEFT -> Removal.Reason.LEFT;
            case REASON_UNSPECIFIED, UNRECOGNIZED -> throw unknown("reason", message.getReasonValue());
        };
        return new Removal(
                origin,
                reason,
                checkRange("a time", message.getRemovedMs(), 0, MAX_MILLIS),
                checkNumber(message.getStoredUpTo()),
                proof(message.getProof()),
                message.getSecondHand());
    }

    // --- records

    private Message runs(Runs message) throws MalformedException {
        return new Message.Runs(
                new Message.Delivery(message.getForwarded(), message.getUrgent()),
                decodeAll(message.getRunsList(), this::run));
    }

    private Run run(dev.rumor.proto.peer.v2.Run message) throws MalformedException {
        return run(origin(message.getOrigin()), message.getBlock().asReadOnlyByteBuffer());
    }

    static Run run(Origin origin, ByteBuffer block) throws MalformedException {
        checkRange("the size of a run", block.remaining(), 0, MAX_RUN_BYTES);
        Run run = RunCodec.withDigestIfSigned(RunCodec.decodeBlock(origin, block));
        if (!RunCodec.isIntact(run)) {
            throw new MalformedException("the run " + run + " has a wrong hash");
        }
        return run;
    }

    private Message.Missing missing(Missing message) throws MalformedException {
        Position after = position(message.getAfter());
        return new Message.Missing(
                origin(message.getOrigin()),
                after,
                checkRange("the last requested record", message.getUpTo(), after.number() + 1, Position.MAX_NUMBER));
    }

    private Message unavailable(Unavailable message) throws MalformedException {
        Position after = position(message.getAfter());
        Position next = position(message.getNext());
        if (next.number() > 0) {
            checkOrder(after, next);
        }
        return new Message.Unavailable(origin(message.getOrigin()), after, next, message.getTrimmed());
    }

    // --- anti-entropy

    private Message.Stored stored(Stored message) throws MalformedException {
        Position upTo = position(message.getUpTo());
        return new Message.Stored(
                origin(message.getOrigin()),
                upTo,
                message.hasCommitted() ? position(message.getCommitted()) : upTo,
                checkCount(message.getMembers()),
                message.getActiveHash(),
                message.hasConfirmed() ? position(message.getConfirmed()) : upTo,
                skipped(message.getSkipped()),
                checkNumber(message.getSkippedByAny()));
    }

    private static Message.Skipped skipped(Skipped message) throws MalformedException {
        Message.Skipped range = new Message.Skipped(checkNumber(message.getAfter()), checkNumber(message.getUpTo()));
        return range.isEmpty() ? Message.Skipped.NONE : range;
    }

    private Message history(History message) throws MalformedException {
        List<Position> positions = decodeAll(message.getPositionsList(), PeerDecoder::position);
        MalformedException.check(!positions.isEmpty(), "a history has at least one position", positions.size());
        for (int k = 1; k < positions.size(); k++) {
            checkOrder(positions.get(k - 1), positions.get(k));
        }
        return new Message.History(
                origin(message.getOrigin()), positions, decodeAll(message.getSkippedList(), PeerDecoder::gap));
    }

    private static Gap gap(dev.rumor.proto.peer.v2.Gap message) throws MalformedException {
        Position after = position(message.getAfter());
        Position upTo = position(message.getUpTo());
        checkOrder(after, upTo);
        return new Gap(after, upTo);
    }

    // --- receipts

    Message.Receipt receipt(Receipt message) throws MalformedException {
        boolean isRepeated = !message.hasUpTo() && lastReceipt != null;
        lastReceipt = new Message.Receipt(
                origin(message.getMember()),
                checkRange("a version", message.getVersion(), 0, Member.MAX_VERSION),
                checkRange("the number of a receipt", message.getNumber(), 0, Long.MAX_VALUE),
                isRepeated ? lastReceipt.origin() : origin(message.getOrigin()),
                isRepeated ? lastReceipt.upTo() : position(message.getUpTo()),
                skipped(message.getSkipped()));
        return lastReceipt;
    }

    Message.Commit commit(Commit message) throws MalformedException {
        return new Message.Commit(
                origin(message.getOrigin()),
                position(message.getUpTo()),
                checkCount(message.getMembers()),
                message.getActiveHash(),
                message.getComplete(),
                checkNumber(message.getSkippedByAny()));
    }

    private Message statusQuery(StatusQuery message) throws MalformedException {
        return new Message.StatusQuery(
                message.getNumber(),
                origin(message.getOrigin()),
                checkNumber(message.getRecord()),
                position(message.getEnd()));
    }

    private static Message statusAnswer(StatusAnswer message) throws MalformedException {
        return new Message.StatusAnswer(
                message.getNumber(),
                message.getKnown(),
                checkCount(message.getStored()),
                decodeAll(message.getMissingList(), each -> checkName("a name", each)));
    }

    // --- values

    /// Returns an entry of the list of origins.
    Origin origin(int index) throws MalformedException {
        if (index < 0 || index >= origins.size()) {
            throw new MalformedException(
                    "a frame with " + origins.size() + " origins refers to origin " + Integer.toUnsignedString(index));
        }
        return origins.get(index);
    }

    static Position position(dev.rumor.proto.peer.v2.Position message) throws MalformedException {
        long number = checkNumber(message.getNumber());
        return number == 0 && message.getHash() == 0 ? Position.START : new Position(number, message.getHash());
    }

    private static void checkOrder(Position before, Position after) throws MalformedException {
        if (before.number() >= after.number()) {
            throw new MalformedException("positions must be in ascending order, not " + before + " before " + after);
        }
    }

    private static long checkVersion(long version) throws MalformedException {
        return checkRange("a version", version, 1, Member.MAX_VERSION);
    }

    private static int checkCount(int members) throws MalformedException {
        MalformedException.check(
                members >= 0, "a number of members must be below 2^31", Integer.toUnsignedString(members));
        return members;
    }

    private static int checkProtocol(int version) throws MalformedException {
        MalformedException.check(version >= 1, "a protocol version must be 1 or more", version);
        return version;
    }

    private static String checkName(String subject, String text) throws MalformedException {
        MalformedException.check(Origin.isName(text), subject + " must be 1 to 64 of A-Z a-z 0-9 . _ -", text);
        return text;
    }
}
