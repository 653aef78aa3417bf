package dev.rumor.state.entry;

import org.jspecify.annotations.NullMarked;

/// The place of a write among the writes of its key. A plain write has the rank of its timestamp. A write of a
/// rollout follows directly after the value that it replaces, so it loses against every plain write that would
/// have replaced that value. The order is total, so all maps choose the same winner. A write that a node repeats keeps
/// the rank of its original.
///
/// @param timestamp that of the last plain write
/// @param step 0 for a plain write, odd for the final write of a rollout, and even for the write that undoes it
/// @param rollout empty for a plain write
@NullMarked
public record Rank(long timestamp, long step, String rollout) {

    /// A rank cannot exceed the timestamp of its write, so no member can lock a key.
    public static Rank of(KeyEntry entry) {
        Rank stated = entry.attributes().rank();
        long written = entry.timestamp();
        return stated == null || stated.timestamp > written ? new Rank(written, 0, "") : stated;
    }

    /// Leaves room to undo the previous rollout.
    public Rank finalWrite(String id) {
        return new Rank(timestamp, step + 1 | 1, id);
    }

    public Rank undo() {
        return new Rank(timestamp, step + 1, rollout);
    }

    public boolean isUndo() {
        return step > 0 && step % 2 == 0;
    }

    public boolean isFinalWriteOf(String id) {
        return step % 2 == 1 && rollout.equals(id);
    }

    public int compare(Rank other) {
        return timestamp != other.timestamp ? Long.compare(timestamp, other.timestamp) : Long.compare(step, other.step);
    }

    byte[] encode() {
        return new Encoder().number(timestamp).number(step).text(rollout).toBytes();
    }

    static Rank decode(byte[] bytes) throws InvalidStateException {
        Decoder decoder = new Decoder(bytes);
        long timestamp = decoder.timestamp();
        // The limit keeps the following steps decodable.
        return new Rank(timestamp, Math.min(decoder.number(), Integer.MAX_VALUE), decoder.text());
    }
}
