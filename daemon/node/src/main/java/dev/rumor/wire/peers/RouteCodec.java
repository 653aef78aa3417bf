package dev.rumor.wire.peers;

import static dev.rumor.wire.frame.FieldChecks.checkBase64;
import static dev.rumor.wire.frame.FieldChecks.checkNumber;
import static dev.rumor.wire.frame.FieldChecks.checkRange;
import static dev.rumor.wire.frame.FieldChecks.decodeAll;
import static dev.rumor.wire.frame.FieldChecks.unknown;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.rumor.proto.peer.v2.Attach;
import dev.rumor.proto.peer.v2.Checkpoint;
import dev.rumor.proto.peer.v2.CheckpointReceipts;
import dev.rumor.proto.peer.v2.Relayed;
import dev.rumor.proto.peer.v2.Removed;
import dev.rumor.proto.peer.v2.Subscribe;
import dev.rumor.proto.peer.v2.Summary;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.FieldChecks;
import dev.rumor.wire.frame.MalformedException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Converts the messages for trees, zones and detours.
@NullMarked
final class RouteCodec {

    private RouteCodec() {}

    static Subscribe.Builder encode(Message.Subscribe message, PeerEncoder frame) {
        Subscribe.Builder encoded = Subscribe.newBuilder().setReset(message.isDefault());
        for (Message.Wanted each : message.logs()) {
            encoded.addLogsBuilder().setOrigin(frame.index(each.origin())).setAfter(PeerEncoder.position(each.after()));
        }
        return encoded;
    }

    static Relayed.Builder encode(Message.Relayed message, PeerEncoder frame) {
        Message.Statements statements = message.statements();
        Relayed.Builder encoded = Relayed.newBuilder()
                .setFrom(frame.index(message.from()))
                .setTo(frame.index(message.to()))
                .setHops(message.hops())
                .setReceipts(frame.receipts(new Message.Receipts(statements.receipts())))
                .setCommits(frame.commits(new Message.Commits(statements.commits())))
                .setSignature(message.signature());
        statements.queried().forEach(each -> encoded.addQueried(frame.index(each)));
        statements
                .removed()
                .forEach(each -> encoded.getRemovedBuilder()
                        .setMember(frame.index(each.member()))
                        .setRemovedMs(each.millis()));
        for (Message.Trimmed each : statements.trimmed()) {
            encoded.addTrimmedBuilder().setOrigin(frame.index(each.origin())).setUpTo(each.upTo());
        }
        return encoded;
    }

    static Checkpoint.Builder encode(Message.Checkpoint message, PeerEncoder frame) {
        Checkpoint.Builder encoded = Checkpoint.newBuilder().setId(message.id()).setComplete(message.isComplete());
        for (Message.Mark each : message.marks()) {
            encoded.addMarksBuilder()
                    .setOrigin(frame.index(each.origin()))
                    .setUpTo(PeerEncoder.position(each.upTo()))
                    .setGapsUpTo(each.gapsUpTo());
        }
        return encoded;
    }

    static CheckpointReceipts.Builder encode(Message.CheckpointReceipts message, PeerEncoder frame) {
        CheckpointReceipts.Builder encoded = CheckpointReceipts.newBuilder();
        for (Message.CheckpointReceipt each : message.receipts()) {
            encoded.addReceiptsBuilder()
                    .setId(each.id())
                    .setMembers(encodeHashes(each.members()))
                    .setExceptions(frame.receipts(new Message.Receipts(each.exceptions())));
        }
        return encoded;
    }

    static Summary.Builder encode(Message.Summary message) {
        return Summary.newBuilder()
                .setSubjectValue(message.subject().ordinal())
                .setHashes(encodeHashes(message.hashes()))
                .setAnswer(message.isAnswerRequired());
    }

    static ByteString encodeHashes(List<Long> hashes) {
        ByteBuffer bytes = ByteBuffer.allocate(hashes.size() * Long.BYTES);
        hashes.forEach(bytes::putLong);
        return UnsafeByteOperations.unsafeWrap(bytes.array());
    }

    static Message decode(Attach message) throws MalformedException {
        Message.TreeLink use = switch (message.getUse()) {
            case USE_CHILD -> Message.TreeLink.CHILD;
            case USE_BACKUP -> Message.TreeLink.BACKUP;
            case USE_NONE -> Message.TreeLink.NONE;
            case UNRECOGNIZED -> throw unknown("use", message.getUseValue());
        };
        return new Message.Attach(use, message.getDetour());
    }

    static Message decode(Subscribe message, PeerDecoder frame) throws MalformedException {
        return new Message.Subscribe(
                decodeAll(
                        message.getLogsList(),
                        each -> new Message.Wanted(
                                frame.origin(each.getOrigin()), PeerDecoder.position(each.getAfter()))),
                message.getReset());
    }

    static Message decode(Relayed message, PeerDecoder frame) throws MalformedException {
        return new Message.Relayed(
                frame.origin(message.getFrom()),
                frame.origin(message.getTo()),
                (int) checkRange(
                        "the number of hops", Integer.toUnsignedLong(message.getHops()), 0, Message.Relayed.MAX_HOPS),
                new Message.Statements(
                        decodeAll(message.getReceipts().getReceiptsList(), frame::receipt),
                        decodeAll(message.getCommits().getCommitsList(), frame::commit),
                        decodeAll(message.getQueriedList(), frame::origin),
                        message.hasRemoved() ? List.of(decode(message.getRemoved(), frame)) : List.of(),
                        decodeAll(
                                message.getTrimmedList(),
                                each -> new Message.Trimmed(
                                        frame.origin(each.getOrigin()), checkNumber(each.getUpTo())))),
                checkBase64("a signature", message.getSignature(), PeerDecoder.MAX_SIGNATURE_CHARACTERS));
    }

    private static Message.Removed decode(Removed message, PeerDecoder frame) throws MalformedException {
        return new Message.Removed(
                frame.origin(message.getMember()),
                checkRange("a time", message.getRemovedMs(), 0, FieldChecks.MAX_MILLIS));
    }

    static Message decode(Checkpoint message, PeerDecoder frame) throws MalformedException {
        return new Message.Checkpoint(
                checkId(message.getId()),
                message.getComplete(),
                decodeAll(
                        message.getMarksList(),
                        each -> new Message.Mark(
                                frame.origin(each.getOrigin()),
                                PeerDecoder.position(each.getUpTo()),
                                checkNumber(each.getGapsUpTo()))));
    }

    static Message decode(CheckpointReceipts message, PeerDecoder frame) throws MalformedException {
        return new Message.CheckpointReceipts(decodeAll(
                message.getReceiptsList(),
                each -> new Message.CheckpointReceipt(
                        checkId(each.getId()),
                        decodeHashes(each.getMembers()),
                        decodeAll(each.getExceptions().getReceiptsList(), frame::receipt))));
    }

    static Message decode(Summary message) throws MalformedException {
        return new Message.Summary(
                LivenessCodec.constant("subject", Message.Subject.values(), message.getSubjectValue()),
                decodeHashes(message.getHashes()),
                message.getAnswer());
    }

    static List<Long> decodeHashes(ByteString bytes) throws MalformedException {
        MalformedException.check(bytes.size() % Long.BYTES == 0, "hashes must have 8 bytes each", bytes.size());
        long[] hashes =
                new long[(int) checkRange("the number of hashes", bytes.size() / Long.BYTES, 1, PeerCodec.MAX_ENTRIES)];
        bytes.asReadOnlyByteBuffer().asLongBuffer().get(hashes);
        return Arrays.stream(hashes).boxed().toList();
    }

    private static long checkId(long id) throws MalformedException {
        return checkRange("the id of a checkpoint", id, 1, Long.MAX_VALUE);
    }
}
