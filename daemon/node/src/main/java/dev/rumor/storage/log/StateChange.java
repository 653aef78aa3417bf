package dev.rumor.storage.log;

import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Proof;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// One change of [LogState]. A block of kind `STATE` contains a list of changes. Each change begins with a byte
/// for its type.
public sealed interface StateChange {

    /// The following changes describe the complete state, including everything in earlier segments.
    ///
    /// @param lastClock the highest hybrid clock of all runs that were ever stored
    record Snapshot(long lastClock) implements StateChange {}

    /// This is the origin of the data directory.
    record OriginOpened(Origin origin) implements StateChange {}

    /// The log of this origin contains the records after `begin` up to `end`.
    record Log(Origin origin, Position begin, Position end) implements StateChange {}

    /// The records up to this position were removed.
    record Trimmed(Origin origin, Position begin) implements StateChange {}

    /// These records are lost.
    record Skipped(Origin origin, Gap gap) implements StateChange {}

    /// These records, which were the last ones of `from`, belong to another origin now.
    record Moved(Origin from, Gap records, Origin to) implements StateChange {}

    record Forgotten(Origin origin) implements StateChange {}

    record EntrySaved(Entry entry) implements StateChange {}

    /// @param key see [Entry#key]
    record EntryDeleted(String key) implements StateChange {}

    record CleanShutdown() implements StateChange {}

    /// Follows a removal that is second-hand. No entry has this key.
    StateChange SECOND_HAND = new EntryDeleted("second-hand");

    static byte[] encode(List<StateChange> changes) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        try {
            for (StateChange change : changes) {
                write(change, out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    static List<StateChange> decode(ByteBuffer content) {
        byte[] bytes = new byte[content.remaining()];
        content.get(bytes);
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        List<StateChange> changes = new ArrayList<>();
        try {
            for (int type = in.read(); type >= 0; type = in.read()) {
                StateChange change = read(type, in);
                if (change instanceof EntryDeleted
                        && change.equals(SECOND_HAND)
                        && changes.getLast() instanceof EntrySaved(Removal removal)) {
                    changes.set(changes.size() - 1, new EntrySaved(removal.withSecondHand(true)));
                } else {
                    changes.add(change);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return changes;
    }

    private static void write(StateChange change, DataOutputStream out) throws IOException {
        switch (change) {
            case Snapshot(long lastClock) -> {
                out.write(1);
                out.writeLong(lastClock);
            }
            case OriginOpened(Origin origin) -> {
                out.write(2);
                write(origin, out);
            }
            case Log(Origin origin, Position begin, Position end) -> {
                out.write(3);
                write(origin, out);
                write(begin, out);
                write(end, out);
            }
            case Trimmed(Origin origin, Position begin) -> {
                out.write(4);
                write(origin, out);
                write(begin, out);
            }
            case Skipped(Origin origin, Gap gap) -> {
                out.write(5);
                write(origin, out);
                write(gap, out);
            }
            case Moved(Origin from, Gap records, Origin to) -> {
                out.write(6);
                write(from, out);
                write(records, out);
                write(to, out);
            }
            case Forgotten(Origin origin) -> {
                out.write(7);
                write(origin, out);
            }
            case EntrySaved(Entry entry) -> write(entry, out);
            case EntryDeleted(String key) -> {
                out.write(8);
                out.writeUTF(key);
            }
            case CleanShutdown _ -> out.write(9);
        }
    }

    private static void write(Entry entry, DataOutputStream out) throws IOException {
        switch (entry) {
            case Member member
            when !member.details().isEmpty() -> {
                out.write(16);
                write(member.details().pairs(), out);
                write(member.withDetails(Details.NONE), out);
            }
            case Member member -> {
                out.write(member.proof().isEmpty() ? 10 : 14);
                write(member.origin(), out);
                out.writeLong(member.version());
                out.writeBoolean(member.isActive());
                out.writeLong(member.joinedMillis());
                out.writeBoolean(member.isEphemeral());
                write(member.addresses(), out);
                out.writeUTF(member.software());
                write(member.proof(), out);
            }
            case Absence absence -> {
                out.write(11);
                write(absence.origin(), out);
                out.writeLong(absence.version());
            }
            case Removal removal -> {
                out.write(removal.proof().isEmpty() ? 12 : 15);
                write(removal.origin(), out);
                out.writeUTF(removal.reason().name());
                out.writeLong(removal.removedMillis());
                out.writeLong(removal.storedUpTo());
                write(removal.proof(), out);
                if (removal.isSecondHand()) {
                    write(SECOND_HAND, out);
                }
            }
            case Branch branch -> {
                out.write(13);
                write(branch.origin(), out);
                write(branch.first(), out);
            }
        }
    }

    private static StateChange read(int type, DataInputStream in) throws IOException {
        return switch (type) {
            case 1 -> new Snapshot(in.readLong());
            case 2 -> new OriginOpened(readOrigin(in));
            case 3 -> new Log(readOrigin(in), readPosition(in), readPosition(in));
            case 4 -> new Trimmed(readOrigin(in), readPosition(in));
            case 5 -> new Skipped(readOrigin(in), readGap(in));
            case 6 -> new Moved(readOrigin(in), readGap(in), readOrigin(in));
            case 7 -> new Forgotten(readOrigin(in));
            case 8 -> new EntryDeleted(in.readUTF());
            case 9 -> new CleanShutdown();
            case 10 -> new EntrySaved(readMember(in));
            case 11 -> new EntrySaved(new Absence(readOrigin(in), in.readLong()));
            case 12 -> new EntrySaved(readRemoval(in));
            case 13 -> new EntrySaved(new Branch(readOrigin(in), readPosition(in)));
            case 14 -> new EntrySaved(readMember(in).withProof(readProof(in)));
            case 15 -> new EntrySaved(readRemoval(in).withProof(readProof(in)));
            case 16 -> new EntrySaved(readMemberWithDetails(in));
            default -> throw new IOException("unknown type of state change: " + type);
        };
    }

    private static Member readMember(DataInputStream in) throws IOException {
        Origin origin = readOrigin(in);
        long version = in.readLong();
        boolean isActive = in.readBoolean();
        long joinedMillis = in.readLong();
        boolean isEphemeral = in.readBoolean();
        return new Member(origin, version, isActive, joinedMillis, isEphemeral, readTexts(in), in.readUTF());
    }

    private static Member readMemberWithDetails(DataInputStream in) throws IOException {
        Details details = new Details(readTexts(in));
        if (read(in.read(), in) instanceof EntrySaved(Member member)) {
            return member.withDetails(details);
        }
        throw new IOException("no member follows the details");
    }

    private static void write(List<String> texts, DataOutputStream out) throws IOException {
        out.writeInt(texts.size());
        for (String text : texts) {
            out.writeUTF(text);
        }
    }

    private static List<String> readTexts(DataInputStream in) throws IOException {
        List<String> texts = new ArrayList<>();
        for (int k = in.readInt(); k > 0; k--) {
            texts.add(in.readUTF());
        }
        return texts;
    }

    private static Removal readRemoval(DataInputStream in) throws IOException {
        return new Removal(readOrigin(in), Removal.Reason.valueOf(in.readUTF()), in.readLong(), in.readLong());
    }

    private static void write(Proof proof, DataOutputStream out) throws IOException {
        if (!proof.isEmpty()) {
            out.writeUTF(proof.key());
            out.writeUTF(proof.admission());
            out.writeUTF(proof.signature());
        }
    }

    private static Proof readProof(DataInputStream in) throws IOException {
        return new Proof(in.readUTF(), in.readUTF(), in.readUTF());
    }

    private static void write(Origin origin, DataOutputStream out) throws IOException {
        out.writeUTF(origin.name());
        out.writeInt(origin.tag());
    }

    private static Origin readOrigin(DataInputStream in) throws IOException {
        return new Origin(in.readUTF(), in.readInt());
    }

    private static void write(Position position, DataOutputStream out) throws IOException {
        out.writeLong(position.number());
        out.writeLong(position.hash());
    }

    private static Position readPosition(DataInputStream in) throws IOException {
        return new Position(in.readLong(), in.readLong());
    }

    private static void write(Gap gap, DataOutputStream out) throws IOException {
        write(gap.after(), out);
        write(gap.upTo(), out);
    }

    private static Gap readGap(DataInputStream in) throws IOException {
        return new Gap(readPosition(in), readPosition(in));
    }
}
