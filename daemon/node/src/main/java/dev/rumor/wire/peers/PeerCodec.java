package dev.rumor.wire.peers;

import dev.rumor.proto.peer.v2.Checkpoint;
import dev.rumor.proto.peer.v2.CheckpointReceipts;
import dev.rumor.proto.peer.v2.Commits;
import dev.rumor.proto.peer.v2.Entries;
import dev.rumor.proto.peer.v2.Entry;
import dev.rumor.proto.peer.v2.Fetch;
import dev.rumor.proto.peer.v2.History;
import dev.rumor.proto.peer.v2.Member;
import dev.rumor.proto.peer.v2.Notice;
import dev.rumor.proto.peer.v2.PeerFrame;
import dev.rumor.proto.peer.v2.Receipts;
import dev.rumor.proto.peer.v2.Relayed;
import dev.rumor.proto.peer.v2.Report;
import dev.rumor.proto.peer.v2.Reports;
import dev.rumor.proto.peer.v2.Runs;
import dev.rumor.proto.peer.v2.StatusAnswer;
import dev.rumor.proto.peer.v2.Subscribe;
import dev.rumor.proto.peer.v2.Vector;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.message.Message;
import dev.rumor.wire.frame.FieldLimits;
import dev.rumor.wire.frame.Framing;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.frame.ProtobufCodec;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;

/// Encodes and decodes the messages between nodes. The decoder enforces all limits of `peer.proto`, so the core
/// receives only valid messages.
public final class PeerCodec {

    /// The maximum number of entries in each list of a frame.
    public static final int MAX_ENTRIES = 131_072;

    /// The maximum number of addresses of a member.
    public static final int MAX_ADDRESSES = 8;

    /// A frame with this number of receipts is smaller than 9 MiB, even if all names are long.
    private static final int MAX_PART = 32_768;

    /// A mesh has far fewer members.
    private static final int MAX_SUBSCRIBED = 1_024;

    private static final FieldLimits LIMITS = new FieldLimits(PeerFrame.getDescriptor())
            .with(PeerFrame.getDescriptor(), PeerFrame.ORIGINS_FIELD_NUMBER, MAX_ENTRIES)
            .with(Entries.getDescriptor(), Entries.ENTRIES_FIELD_NUMBER, MAX_ENTRIES)
            .with(Entry.getDescriptor(), Entry.MEMBER_FIELD_NUMBER, 1)
            .with(Member.getDescriptor(), Member.ADDRESSES_FIELD_NUMBER, MAX_ADDRESSES)
            .with(Member.getDescriptor(), Member.DETAILS_FIELD_NUMBER, Details.MAX_PAIRS)
            .with(Reports.getDescriptor(), Reports.REPORTS_FIELD_NUMBER, MAX_ENTRIES)
            .with(Reports.getDescriptor(), Reports.COUNTDOWNS_FIELD_NUMBER, MAX_ENTRIES)
            .with(Reports.getDescriptor(), Reports.SUSPECTS_FIELD_NUMBER, MAX_ENTRIES)
            .with(Report.getDescriptor(), Report.HEALTH_FIELD_NUMBER, 1)
            .with(Notice.getDescriptor(), Notice.ITEMS_FIELD_NUMBER, HealthNotice.MAX_ITEMS)
            .with(Report.getDescriptor(), Report.CONTACTS_FIELD_NUMBER, dev.rumor.protocol.cluster.Report.MAX_CONTACTS)
            .with(Subscribe.getDescriptor(), Subscribe.LOGS_FIELD_NUMBER, MAX_SUBSCRIBED)
            .with(Relayed.getDescriptor(), Relayed.QUERIED_FIELD_NUMBER, MAX_ENTRIES)
            .with(Relayed.getDescriptor(), Relayed.TRIMMED_FIELD_NUMBER, MAX_ENTRIES)
            .with(Checkpoint.getDescriptor(), Checkpoint.MARKS_FIELD_NUMBER, MAX_ENTRIES)
            .with(CheckpointReceipts.getDescriptor(), CheckpointReceipts.RECEIPTS_FIELD_NUMBER, MAX_ENTRIES)
            .with(Runs.getDescriptor(), Runs.RUNS_FIELD_NUMBER, MAX_ENTRIES)
            .with(Fetch.getDescriptor(), Fetch.MISSING_FIELD_NUMBER, MAX_ENTRIES)
            .with(Vector.getDescriptor(), Vector.STORED_FIELD_NUMBER, MAX_ENTRIES)
            .with(History.getDescriptor(), History.POSITIONS_FIELD_NUMBER, MAX_ENTRIES)
            .with(History.getDescriptor(), History.SKIPPED_FIELD_NUMBER, MAX_ENTRIES)
            .with(Receipts.getDescriptor(), Receipts.RECEIPTS_FIELD_NUMBER, MAX_ENTRIES)
            .with(Commits.getDescriptor(), Commits.COMMITS_FIELD_NUMBER, MAX_ENTRIES)
            .with(StatusAnswer.getDescriptor(), StatusAnswer.MISSING_FIELD_NUMBER, MAX_ENTRIES);

    private PeerCodec() {}

    /// Encodes a frame with its length prefix. The same array can be written to several connections. For a very
    /// long list, the array contains several frames.
    ///
    /// @throws IllegalArgumentException if the frame is larger than [Framing#MAX_FRAME_BYTES]
    public static byte[] encode(Message message) {
        return switch (message) {
            case Message.Receipts(var receipts)
            when receipts.size() > MAX_PART -> encodeParts(receipts, MAX_PART, Message.Receipts::new);
            case Message.Commits(var commits)
            when commits.size() > MAX_PART -> encodeParts(commits, MAX_PART, Message.Commits::new);
            case Message.Fetch(var missing)
            when missing.size() > MAX_PART -> encodeParts(missing, MAX_PART, Message.Fetch::new);
            case Message.Entries entries -> encodeEntries(entries);
            default -> ProtobufCodec.encodeFrame(PeerEncoder.encode(message));
        };
    }

    /// Divides the list only if necessary, because the parts do not count as complete: the receiver does not
    /// answer with the entries that the sender lacks. The sender receives them after a later comparison.
    private static byte[] encodeEntries(Message.Entries message) {
        PeerFrame frame = PeerEncoder.encode(message);
        List<dev.rumor.protocol.cluster.Entry> entries = message.entries();
        return frame.getSerializedSize() <= Framing.MAX_FRAME_BYTES
                ? ProtobufCodec.encodeFrame(frame)
                : encodeParts(entries, entries.size() / 2, part -> new Message.Entries(part, false));
    }

    private static <T> byte[] encodeParts(List<T> entries, int firstSize, Function<List<T>, Message> message) {
        byte[] first = encode(message.apply(entries.subList(0, firstSize)));
        byte[] rest = encode(message.apply(entries.subList(firstSize, entries.size())));
        return ByteBuffer.allocate(first.length + rest.length)
                .put(first)
                .put(rest)
                .array();
    }

    /// Decodes a frame without its length prefix. The result does not refer to the buffer.
    ///
    /// @throws MalformedException if the frame violates `peer.proto`, or if a run has a wrong hash; no input
    ///     causes any other exception
    public static Message decode(ByteBuffer frame) throws MalformedException {
        Message runs = RunsFrame.decode(frame);
        return runs != null ? runs : decodeProtobuf(frame);
    }

    static Message decodeProtobuf(ByteBuffer frame) throws MalformedException {
        return PeerDecoder.decode(ProtobufCodec.parse(frame, LIMITS, PeerFrame.getDefaultInstance()));
    }
}
