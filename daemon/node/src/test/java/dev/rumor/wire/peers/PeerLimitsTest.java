package dev.rumor.wire.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.rumor.proto.peer.v2.Absence;
import dev.rumor.proto.peer.v2.Attach;
import dev.rumor.proto.peer.v2.Branch;
import dev.rumor.proto.peer.v2.Commit;
import dev.rumor.proto.peer.v2.Commits;
import dev.rumor.proto.peer.v2.DirectoryQuery;
import dev.rumor.proto.peer.v2.DirectoryStatus;
import dev.rumor.proto.peer.v2.Entries;
import dev.rumor.proto.peer.v2.Entry;
import dev.rumor.proto.peer.v2.Fetch;
import dev.rumor.proto.peer.v2.Gap;
import dev.rumor.proto.peer.v2.Hello;
import dev.rumor.proto.peer.v2.History;
import dev.rumor.proto.peer.v2.Member;
import dev.rumor.proto.peer.v2.Missing;
import dev.rumor.proto.peer.v2.Origin;
import dev.rumor.proto.peer.v2.PeerFrame;
import dev.rumor.proto.peer.v2.Ping;
import dev.rumor.proto.peer.v2.Position;
import dev.rumor.proto.peer.v2.Receipt;
import dev.rumor.proto.peer.v2.Receipts;
import dev.rumor.proto.peer.v2.Refusal;
import dev.rumor.proto.peer.v2.Removal;
import dev.rumor.proto.peer.v2.Run;
import dev.rumor.proto.peer.v2.Runs;
import dev.rumor.proto.peer.v2.StatusAnswer;
import dev.rumor.proto.peer.v2.StatusQuery;
import dev.rumor.proto.peer.v2.Stored;
import dev.rumor.proto.peer.v2.Unavailable;
import dev.rumor.proto.peer.v2.Vector;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.SampleMessages;
import dev.rumor.wire.frame.MalformedException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// For each limit in `peer.proto`, decodes a message that exceeds the limit.
class PeerLimitsTest {
    private static final String LONG_NAME = "n".repeat(65);
    private static final Origin ORIGIN = Origin.newBuilder().setName("n").build();

    // --- names and texts

    @Test
    void namesHaveAtMost64ValidCharacters() {
        for (String name : List.of("", LONG_NAME, "a b", "naïve", "a/b", "a\n", ".", "..")) {
            assertRefused(
                    frame(f -> f.addOrigins(Origin.newBuilder().setName(name))),
                    "a name must be 1 to 64 of A-Z a-z 0-9 . _ -, not '");
            assertRefused(hello(hello -> hello.setCluster(name)), "a cluster name must be 1 to 64 of");
            assertRefused(
                    frame(f -> f.setDirectoryQuery(
                            DirectoryQuery.newBuilder().setCluster(name).setProtocol(2))),
                    "a cluster name must be 1 to 64 of");
            assertRefused(
                    frame(f -> f.setStatusAnswer(StatusAnswer.newBuilder().addMissing(name))),
                    "a name must be 1 to 64 of");
        }
        assertRefused(refusal(refusal -> refusal.setName(LONG_NAME)), "a name must be 1 to 64 of");
    }

    @Test
    void textsHaveALimitedLength() throws MalformedException {
        String software = "ü".repeat(64);
        decode(hello(hello -> hello.setSoftware(software)));
        decode(refusal(refusal -> refusal.setText("\uD83D\uDE42".repeat(1000))));
        assertRefused(
                hello(hello -> hello.setSoftware(software + "x")),
                "a software version must have at most 64 characters, not 'üüü");
        assertRefused(
                member(member -> member.setSoftware(software + "x")),
                "a software version must have at most 64 characters");
        assertRefused(
                refusal(refusal -> refusal.setText("x".repeat(1001))), "a refusal must have at most 1000 characters");
        assertRefused(member(m -> m.addAddresses("x".repeat(260))), "an address must have at most 259 characters");
    }

    @Test
    void textsHaveNoControlCharacters() {
        for (String text : List.of("\u001b[31m", "a\nb", "\u007f", "\u009b31m", "\u202eb", "\u2028")) {
            String rule = " must consist of printable characters, not '";
            assertRefused(hello(hello -> hello.setSoftware(text)), "a software version" + rule);
            assertRefused(member(member -> member.setSoftware(text)), "a software version" + rule);
            assertRefused(member(member -> member.addAddresses(text)), "an address" + rule);
            assertRefused(refusal(refusal -> refusal.setText(text)), "a refusal" + rule);
        }
    }

    @Test
    void quotedValuesAreShortAndPrintable() {
        assertRefused(
                hello(hello -> hello.setCluster("\u001b[2J" + "x".repeat(1000))), "not '�[2J" + "x".repeat(76) + "…'");
    }

    // --- numbers

    @Test
    void recordNumbersAreBelow2To62() {
        for (long number : new long[] {1L << 62, Long.MAX_VALUE, -1, Long.MIN_VALUE}) {
            Position invalid = position(number);
            String rule = "a record number must be 0 to 4611686018427387903, not " + Long.toUnsignedString(number);
            assertRefused(
                    frame(f -> f.setDirectoryStatus(DirectoryStatus.newBuilder().setStored(invalid))), rule);
            assertRefused(stored(stored -> stored.setUpTo(invalid)), rule);
            assertRefused(stored(stored -> stored.setCommitted(invalid)), rule);
            assertRefused(receipt(receipt -> receipt.setUpTo(invalid)), rule);
            assertRefused(missing(missing -> missing.setAfter(invalid)), rule);
            assertRefused(missing(missing -> missing.setUpTo(number)), "the last requested record must be 1 to");
            assertRefused(commit(commit -> commit.setUpTo(invalid)), rule);
            assertRefused(removal(removal -> removal.setStoredUpTo(number)), rule);
            assertRefused(entry(e -> e.setBranch(Branch.newBuilder().setFirst(invalid))), rule);
            assertRefused(frame(f -> f.setStatusQuery(StatusQuery.newBuilder().setRecord(number))), rule);
        }
    }

    @Test
    void versionsAndTimesAreAtMost2To50() {
        for (long version : new long[] {(1L << 50) + 1, Long.MAX_VALUE, -1}) {
            assertRefused(hello(hello -> hello.setVersion(version)), "a version must be 0 to 1125899906842624, not ");
            assertRefused(member(m -> m.setVersion(version)), "a version must be 1 to 1125899906842624, not ");
            assertRefused(member(m -> m.setJoinedMs(version)), "a time must be 0 to 1125899906842624, not ");
            assertRefused(removal(r -> r.setRemovedMs(version)), "a time must be 0 to 1125899906842624, not ");
            assertRefused(receipt(r -> r.setVersion(version)), "a version must be 0 to 1125899906842624, not ");
            assertRefused(
                    entry(e -> e.setAbsence(Absence.newBuilder().setVersion(version))),
                    "a version must be 1 to 1125899906842624, not ");
        }
        assertRefused(member(member -> member.setVersion(0)), "a version must be 1 to 1125899906842624, not 0");
        assertRefused(receipt(r -> r.setNumber(-1)), "the number of a receipt must be 0 to 9223372036854775807, not ");
    }

    @Test
    void otherNumbersAreNotNegative() {
        assertRefused(frame(f -> f.addOrigins(ORIGIN.toBuilder().setTag(-1))), "a tag must be below 2^31, not -1");
        assertRefused(hello(hello -> hello.setProtocol(0)), "a protocol version must be 1 or more, not 0");
        assertRefused(hello(hello -> hello.setProtocol(-1)), "a protocol version must be 1 or more, not -1");
        assertRefused(stored(stored -> stored.setMembers(-1)), "a number of members must be below 2^31");
        assertRefused(commit(commit -> commit.setMembers(-1)), "a number of members must be below 2^31");
        assertRefused(
                frame(f -> f.setStatusAnswer(StatusAnswer.newBuilder().setStored(-1))),
                "a number of members must be below 2^31, not '4294967295'");
    }

    @Test
    void positionsAreInOrder() throws MalformedException {
        String rule = "positions must be in ascending order, not ";
        decode(history(h -> h.addPositions(position(4)).addPositions(position(5))));
        assertRefused(history(h -> h.addPositions(position(5)).addPositions(position(5))), rule);
        assertRefused(history(h -> h.addPositions(position(5)).addSkipped(Gap.getDefaultInstance())), rule);
        assertRefused(history(h -> {}), "a history has at least one position, not 0");
        decode(unavailable(5, 0));
        decode(unavailable(5, 6));
        assertRefused(unavailable(5, 5), rule);
        assertRefused(
                missing(missing -> missing.setAfter(position(5)).setUpTo(5)),
                "the last requested record must be 6 to 4611686018427387903, not 5");
    }

    @Test
    void unknownReasonsAreRefused() {
        assertRefused(refusal(refusal -> refusal.setReasonValue(0)), "unknown reason: 0");
        assertRefused(refusal(refusal -> refusal.setReasonValue(7)), "unknown reason: 7");
        assertRefused(removal(removal -> removal.setReasonValue(0)), "unknown reason: 0");
        assertRefused(removal(removal -> removal.setReasonValue(5)), "unknown reason: 5");
        assertRefused(frame(f -> f.setAttach(Attach.newBuilder().setUseValue(3))), "unknown use: 3");
        assertRefused(entry(entry -> {}), "unknown type of a member list entry");
    }

    // --- frames

    @Test
    void aMessageRefersToAnOriginOfItsFrame() {
        String rule = "a frame with 1 origins refers to origin ";
        assertRefused(hello(hello -> hello.setOrigin(1)), rule + "1");
        assertRefused(entry(entry -> entry.setOrigin(1)), rule + "1");
        assertRefused(stored(stored -> stored.setOrigin(1)), rule + "1");
        assertRefused(receipt(receipt -> receipt.setOrigin(1)), rule + "1");
        assertRefused(receipt(receipt -> receipt.setMember(-1)), rule + "4294967295");
        assertRefused(run(run -> run.setOrigin(2)), rule + "2");
        assertRefused(
                frame(f -> f.clearOrigins().setStatusQuery(StatusQuery.getDefaultInstance())),
                "a frame with 0 origins refers to origin 0");
    }

    @Test
    void theListsOfAFrameAreLimited() {
        int tooMany = PeerCodec.MAX_ENTRIES + 1;
        assertRefused(
                frame(f -> f.addAllOrigins(Collections.nCopies(tooMany, Origin.getDefaultInstance()))),
                "a PeerFrame has at most 131,072 origins");
        assertRefused(
                frame(f -> f.setEntries(
                        Entries.newBuilder().addAllEntries(Collections.nCopies(tooMany, Entry.getDefaultInstance())))),
                "a Entries has at most 131,072 entries");
        assertRefused(
                frame(f -> f.setRuns(
                        Runs.newBuilder().addAllRuns(Collections.nCopies(tooMany, Run.getDefaultInstance())))),
                "a Runs has at most 131,072 runs");
        assertRefused(
                frame(f -> f.setFetch(
                        Fetch.newBuilder().addAllMissing(Collections.nCopies(tooMany, Missing.getDefaultInstance())))),
                "a Fetch has at most 131,072 missing");
        assertRefused(
                frame(f -> f.setVector(
                        Vector.newBuilder().addAllStored(Collections.nCopies(tooMany, Stored.getDefaultInstance())))),
                "a Vector has at most 131,072 stored");
        assertRefused(
                history(h -> h.addAllPositions(Collections.nCopies(tooMany, Position.getDefaultInstance()))),
                "a History has at most 131,072 positions");
        assertRefused(
                history(h -> h.addAllSkipped(Collections.nCopies(tooMany, Gap.getDefaultInstance()))),
                "a History has at most 131,072 skipped");
        assertRefused(
                frame(f -> f.setReceipts(Receipts.newBuilder()
                        .addAllReceipts(Collections.nCopies(tooMany, Receipt.getDefaultInstance())))),
                "a Receipts has at most 131,072 receipts");
        assertRefused(
                frame(f -> f.setCommits(
                        Commits.newBuilder().addAllCommits(Collections.nCopies(tooMany, Commit.getDefaultInstance())))),
                "a Commits has at most 131,072 commits");
        assertRefused(
                frame(f ->
                        f.setStatusAnswer(StatusAnswer.newBuilder().addAllMissing(Collections.nCopies(tooMany, "")))),
                "a StatusAnswer has at most 131,072 missing");
        assertRefused(
                member(member -> member.addAllAddresses(Collections.nCopies(9, "a:1"))),
                "a Member has at most 8 addresses");
    }

    @Test
    void aFrameHasExactlyOneMessage() {
        PeerFrame fetch = frame(f -> f.setFetch(Fetch.newBuilder().addMissing(Missing.getDefaultInstance())));
        byte[] twice = ByteString.copyFrom(List.of(fetch.toByteString(), fetch.toByteString()))
                .toByteArray();
        assertThatThrownBy(() -> PeerCodec.decode(ByteBuffer.wrap(twice)))
                .hasMessage("a PeerFrame has at most 1 fetch");
        assertRefused(PeerFrame.getDefaultInstance(), "unknown message type");
    }

    @Test
    void aRunWithAWrongHashIsRefused() throws MalformedException {
        decode(run(run -> {}));
        ByteString block = run(run -> {}).getRuns().getRuns(0).getBlock();
        byte[] changed = block.toByteArray();
        changed[changed.length - 1]++;
        assertRefused(run(run -> run.setBlock(ByteString.copyFrom(changed))), "has a wrong hash");
        assertRefused(run(run -> run.setBlock(block.substring(1))), "");
        assertRefused(run(Run.Builder::clearBlock), "a run is incomplete");
    }

    @Test
    void unknownFieldsAreIgnored() throws MalformedException {
        byte[] known = frame(f -> f.setPing(Ping.getDefaultInstance())).toByteArray();
        byte[] more = Arrays.copyOf(known, known.length + 3);
        more[known.length] = (byte) (30 << 3 | 0x80);
        more[known.length + 1] = 1;
        assertThat(PeerCodec.decode(ByteBuffer.wrap(more))).isEqualTo(new Message.Ping(0));
    }

    @Test
    void deeplyNestedGroupsAreRefused() {
        byte[] bytes = new byte[1 << 20];
        for (int k = 0; k < bytes.length; k += 2) {
            bytes[k] = (byte) (30 << 3 | 3);
            bytes[k + 1] = 1;
        }
        assertThatThrownBy(() -> PeerCodec.decode(ByteBuffer.wrap(bytes))).isInstanceOf(MalformedException.class);
    }

    // --- messages

    private static void assertRefused(PeerFrame frame, String message) {
        assertThatThrownBy(() -> decode(frame))
                .isInstanceOf(MalformedException.class)
                .hasMessageContaining(message);
    }

    private static Message decode(PeerFrame frame) throws MalformedException {
        return PeerCodec.decode(ByteBuffer.wrap(frame.toByteArray()));
    }

    /// A frame with one origin.
    private static PeerFrame frame(Consumer<PeerFrame.Builder> change) {
        PeerFrame.Builder frame = PeerFrame.newBuilder().addOrigins(ORIGIN);
        change.accept(frame);
        return frame.build();
    }

    private static Position position(long number) {
        return Position.newBuilder().setNumber(number).build();
    }

    private static PeerFrame hello(Consumer<Hello.Builder> change) {
        Hello.Builder hello = Hello.newBuilder().setCluster("c").setProtocol(2);
        change.accept(hello);
        return frame(f -> f.setHello(hello));
    }

    private static PeerFrame refusal(Consumer<Refusal.Builder> change) {
        Refusal.Builder refusal = Refusal.newBuilder().setReason(Refusal.Reason.REASON_DUPLICATE);
        change.accept(refusal);
        return frame(f -> f.setRefusal(refusal));
    }

    private static PeerFrame entry(Consumer<Entry.Builder> change) {
        Entry.Builder entry = Entry.newBuilder();
        change.accept(entry);
        return frame(f -> f.setEntries(Entries.newBuilder().addEntries(entry)));
    }

    private static PeerFrame member(Consumer<Member.Builder> change) {
        Member.Builder member = Member.newBuilder().setVersion(1);
        change.accept(member);
        return entry(entry -> entry.setMember(member));
    }

    private static PeerFrame removal(Consumer<Removal.Builder> change) {
        Removal.Builder removal = Removal.newBuilder().setReason(Removal.Reason.REASON_LEFT);
        change.accept(removal);
        return entry(entry -> entry.setRemoval(removal));
    }

    private static PeerFrame missing(Consumer<Missing.Builder> change) {
        Missing.Builder missing = Missing.newBuilder().setUpTo(1);
        change.accept(missing);
        return frame(f -> f.setFetch(Fetch.newBuilder().addMissing(missing)));
    }

    private static PeerFrame unavailable(long after, long next) {
        return frame(f -> f.setUnavailable(
                Unavailable.newBuilder().setAfter(position(after)).setNext(position(next))));
    }

    private static PeerFrame stored(Consumer<Stored.Builder> change) {
        Stored.Builder stored = Stored.newBuilder();
        change.accept(stored);
        return frame(f -> f.setVector(Vector.newBuilder().addStored(stored)));
    }

    private static PeerFrame history(Consumer<History.Builder> change) {
        History.Builder history = History.newBuilder();
        change.accept(history);
        return frame(f -> f.setHistory(history));
    }

    private static PeerFrame receipt(Consumer<Receipt.Builder> change) {
        Receipt.Builder receipt = Receipt.newBuilder();
        change.accept(receipt);
        return frame(f -> f.setReceipts(Receipts.newBuilder().addReceipts(receipt)));
    }

    private static PeerFrame commit(Consumer<Commit.Builder> change) {
        Commit.Builder commit = Commit.newBuilder();
        change.accept(commit);
        return frame(f -> f.setCommits(Commits.newBuilder().addCommits(commit)));
    }

    private static PeerFrame run(Consumer<Run.Builder> change) {
        Message runs = new Message.Runs(
                new Message.Delivery(false, false), List.of(SampleMessages.run(SampleMessages.FIRST, "one")));
        Run.Builder run = PeerEncoder.encode(runs).getRuns().getRuns(0).toBuilder();
        change.accept(run);
        return frame(f -> f.setRuns(Runs.newBuilder().addRuns(run)));
    }
}
