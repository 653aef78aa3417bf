package dev.rumor.state;

import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The content of a [StateMap] at one moment. Equal content has equal bytes.
public final class Snapshot {

    // The kinds of items in a chunk.
    private static final int ORIGIN = 1;
    private static final int ENTRY = 2;
    private static final int END = 3;

    private final MapProgress progress;
    private final Entries entries;

    Snapshot(MapProgress progress, Entries entries) {
        this.progress = progress;
        this.entries = entries;
    }

    MapProgress progress() {
        return progress;
    }

    Entries entries() {
        return entries;
    }

    // --- reading, on any thread

    /// See [StateMap#stream].
    public Stream<KeyEntry> stream(String prefix) {
        return entries.stream(prefix).filter(KeyEntry::isForClients);
    }

    /// The last applied record of each origin.
    public SortedMap<Origin, Long> versionVector() {
        TreeMap<Origin, Long> vector = new TreeMap<>();
        progress.origins().forEach((origin, each) -> vector.put(origin, each.number()));
        return vector;
    }

    /// The position of a watcher that has received all values of this snapshot.
    public Map<Origin, Long> cursor() {
        return versionVector();
    }

    /// Whether the map had applied all records up to this version vector.
    public boolean contains(Map<Origin, Long> vector) {
        return vector.entrySet().stream()
                .allMatch(each -> progress.of(each.getKey()).number() >= each.getValue());
    }

    /// Whether [#changesSince] can find all changes after this version vector. Otherwise the reader has to start
    /// with [#stream], because tombstones were removed that it does not know.
    public boolean canResume(Map<Origin, Long> vector) {
        return progress.origins().entrySet().stream()
                .allMatch(each -> vector.getOrDefault(each.getKey(), 0L)
                        >= each.getValue().removed());
    }

    /// The entries that may have changed after this version vector: those that were written later, and all with a
    /// lifetime, which can have ended. An entry that is not visible is a deleted key.
    public List<KeyEntry> changesSince(Map<Origin, Long> vector, String prefix) {
        return entries.list(prefix).stream()
                .filter(entry -> !SystemKeys.contains(entry.key()))
                .filter(entry -> isAfter(vector, entry.version().id())
                        || !entry.lifetime().isPermanent())
                .toList();
    }

    private static boolean isAfter(Map<Origin, Long> vector, StateRecordId id) {
        return id.number() > vector.getOrDefault(id.origin(), 0L);
    }

    // --- encoding

    /// Encodes the content as chunks. Only a chunk with a single large value can have more than `maxBytes`.
    public Iterator<byte[]> encode(int maxBytes) {
        return new Chunks(maxBytes);
    }

    private final class Chunks implements Iterator<byte[]> {

        private final int maxBytes;
        private final Iterator<Origin> origins = progress.origins().keySet().iterator();
        private final List<KeyEntry> all = entries.list("");
        private final Format format = Format.neededFor(all);
        private final Iterator<KeyEntry> rest = all.iterator();
        private byte[] next = nextItem();

        Chunks(int maxBytes) {
            this.maxBytes = maxBytes;
        }

        @Override
        public boolean hasNext() {
            return next != null;
        }

        @Override
        public byte[] next() {
            if (next == null) {
                throw new NoSuchElementException();
            }
            Encoder chunk = Encoder.begin(format);
            do {
                chunk.raw(next);
                boolean isEnd = next[0] == END;
                next = isEnd ? null : nextItem();
            } while (next != null && chunk.size() + next.length <= maxBytes);
            return chunk.toBytes();
        }

        private byte[] nextItem() {
            if (origins.hasNext()) {
                Origin origin = origins.next();
                return new Encoder(format)
                        .number(ORIGIN)
                        .origin(origin)
                        .progress(progress.origins().get(origin))
                        .attributes(Attributes.NONE)
                        .toBytes();
            }
            return rest.hasNext()
                    ? new Encoder(format).number(ENTRY).entry(rest.next()).toBytes()
                    : new Encoder(format)
                            .number(END)
                            .number(progress.removedTimestamp())
                            .attributes(Attributes.NONE)
                            .toBytes();
        }
    }

    // --- decoding

    /// Decodes the chunks of a snapshot in order.
    public static final class Reader {

        private final TreeMap<Origin, OriginProgress> progress = new TreeMap<>();
        private final List<KeyEntry> entries = new ArrayList<>();
        private boolean isComplete;

        /// Returns the snapshot after its last chunk, and null before that.
        public Snapshot read(byte[] chunk) throws InvalidStateException {
            Decoder decoder = Decoder.begin(chunk);
            Snapshot snapshot = null;
            while (decoder.hasMore()) {
                if (isComplete) {
                    throw new InvalidStateException("there is more data after the end of the snapshot");
                }
                long kind = decoder.number();
                if (kind == ORIGIN) {
                    progress.put(decoder.origin(), decoder.progress());
                    decoder.attributes();
                } else if (kind == ENTRY) {
                    add(decoder.entry());
                } else if (kind == END) {
                    isComplete = true;
                    snapshot = new Snapshot(new MapProgress(progress, decoder.timestamp()), Entries.of(entries));
                    decoder.attributes();
                } else {
                    throw new InvalidStateException("an item has the unknown kind " + kind);
                }
            }
            return snapshot;
        }

        private void add(KeyEntry entry) throws InvalidStateException {
            if (!entries.isEmpty() && entry.key().compareTo(entries.getLast().key()) <= 0) {
                throw new InvalidStateException("the keys are not sorted");
            }
            entries.add(entry);
        }
    }
}
