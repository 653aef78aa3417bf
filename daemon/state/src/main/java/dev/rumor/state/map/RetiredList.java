package dev.rumor.state.map;

import dev.rumor.protocol.log.Hash;
import dev.rumor.state.entry.Decoder;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Encoder;
import dev.rumor.state.entry.Entries;
import dev.rumor.state.entry.InvalidStateException;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.SystemKeys;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The last records of some removed origins. Each list is the value of a system key, and continues an earlier list.
///
/// The id is the hash of the content, including the id of the earlier list. It therefore means the same on every
/// node, also if two members write lists at the same time.
///
/// @param previous the id of the earlier list, or [#NONE]
@NullMarked
public record RetiredList(long id, long previous, List<StateRecordId> ends) {

    public static final long NONE = 0;

    /// The prefix of the keys of all lists.
    public static final String PREFIX = SystemKeys.of("retired/");

    /// The value of this key is the [Chain] that cursors may use.
    public static final String LAST_KEY = PREFIX + "~last";

    public static RetiredList of(long previous, List<StateRecordId> ends) {
        long hash = previous;
        for (StateRecordId end : ends) {
            hash = Hash.combine(hash, end.hash());
        }
        return new RetiredList(hash | 1, previous, List.copyOf(ends));
    }

    public static String key(long id) {
        return PREFIX + Long.toUnsignedString(id, Character.MAX_RADIX);
    }

    public Draft toDraft() {
        Encoder encoder = new Encoder();
        encoder.fixed(previous).list(ends, encoder::id);
        return Draft.put(key(id), encoder.toBytes());
    }

    /// Returns null if the entry is not a valid list.
    public static @Nullable RetiredList decode(@Nullable KeyEntry entry) {
        if (entry == null || !entry.isVisible()) {
            return null;
        }
        try {
            Decoder decoder = new Decoder(entry.value());
            RetiredList list = of(decoder.fixed(), decoder.list(decoder.number(), decoder::id));
            return key(list.id).equals(entry.key()) ? list : null;
        } catch (InvalidStateException invalid) {
            return null;
        }
    }

    /// A list and its predecessors.
    ///
    /// @param length the number of lists, including the last one
    public record Chain(long last, long length) {

        static final Chain EMPTY = new Chain(NONE, 0);

        static Chain in(Entries entries) {
            KeyEntry entry = entries.getVisible(LAST_KEY);
            if (entry == null) {
                return EMPTY;
            }
            try {
                Decoder decoder = new Decoder(entry.value());
                return new Chain(decoder.fixed(), decoder.number());
            } catch (InvalidStateException invalid) {
                return EMPTY;
            }
        }

        public Draft toDraft() {
            return Draft.put(LAST_KEY, new Encoder().fixed(last).number(length).toBytes());
        }
    }
}
