package dev.rumor.state.deletions;

import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.InvalidStateException;

/// The timestamps up to which a map may have forgotten deletions. After them, it knows each deletion that it has
/// applied, and never concludes anything from the absence of a key.
///
/// @param deleted for the keys that a write has deleted
/// @param any also for the values whose lifetime has ended
public record Horizon(long deleted, long any) {

    public static final Horizon NONE = at(0);

    public Horizon {
        any = Math.max(deleted, any);
    }

    public static Horizon at(long timestamp) {
        return new Horizon(timestamp, timestamp);
    }

    public Horizon max(Horizon other) {
        return new Horizon(Math.max(deleted, other.deleted), Math.max(any, other.any));
    }

    public Horizon min(Horizon other) {
        return new Horizon(Math.min(deleted, other.deleted), Math.min(any, other.any));
    }

    public Encoder encode(Encoder encoder) {
        return encoder.number(deleted).number(any);
    }

    public static Horizon decode(Decoder decoder) throws InvalidStateException {
        return new Horizon(decoder.timestamp(), decoder.timestamp());
    }
}
