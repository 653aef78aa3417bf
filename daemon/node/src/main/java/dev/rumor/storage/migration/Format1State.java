package dev.rumor.storage.migration;

import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Origin;
import dev.rumor.storage.migration.Format1Sequences.Range;
import dev.rumor.wire.records.Format1Stream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The state of a log in format 1: its streams, the id of its directory, and the members.
///
/// The tag of a member is computed from the id of its directory, so each member computes the same origins. A member
/// that still runs release 0.1 therefore counts as absent, and the others keep the records that it lacks.
@NullMarked
final class Format1State {
    private static final int SNAPSHOT = 1;
    private static final int OPENED = 2;
    private static final int HELD = 3;
    private static final int DELETED = 4;
    private static final int RETIRED = 5;
    private static final int MEMBER = 6;
    private static final int CLEAN_SHUTDOWN = 7;

    /// A log without records only serves to report a gap to a reader with an old cursor. Format 1 has one for each
    /// start of each node, and each log makes all cursors longer.
    private static final int MAX_EMPTY_LOGS = 64;

    private final Map<Format1Stream, Format1Log> logs = new HashMap<>();
    private final Map<String, List<Entry>> members = new TreeMap<>();
    private Optional<Integer> ownTag = Optional.empty();
    private boolean isComplete = true;

    Format1Log log(Format1Stream stream) {
        return logs.computeIfAbsent(stream, Format1Log::new);
    }

    /// Must be called if an unknown part of the log is lost. The next snapshot makes the state complete again.
    void markIncomplete() {
        isComplete = false;
    }

    boolean isComplete() {
        return isComplete;
    }

    /// Applies the changes in a block of the kind `STATE`. Each of them begins with a byte for its type.
    void apply(byte[] changes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(changes));
        for (int type = in.read(); type >= 0; type = in.read()) {
            switch (type) {
                case SNAPSHOT -> isComplete = true;
                case OPENED -> {
                    ownTag = readTag(in);
                    in.readLong(); // the epoch
                }
                case HELD, DELETED -> readSequences(in, type == DELETED);
                case RETIRED -> {
                    in.readUTF();
                    in.skipNBytes(2 * Long.BYTES);
                }
                case MEMBER -> readMember(in);
                case CLEAN_SHUTDOWN -> {}
                default -> throw new IOException("unknown type of state change in format 1: " + type);
            }
        }
    }

    /// Converts the id of a directory. Returns nothing if the id is 0, which stands for an unknown directory.
    private static Optional<Integer> readTag(DataInputStream in) throws IOException {
        long high = in.readLong();
        long low = in.readLong();
        return (high | low) == 0 ? Optional.empty() : Optional.of((int) Hash.combine(high, low) & Origin.MAX_TAG);
    }

    private void readSequences(DataInputStream in, boolean isDeleted) throws IOException {
        Format1Log log = log(new Format1Stream(in.readUTF(), in.readLong(), in.readInt()));
        for (int left = in.readInt(); left > 0; left--) {
            Range range = new Range(in.readLong(), in.readLong());
            log.held.add(range);
            if (isDeleted) {
                log.deleted.add(range);
            }
        }
    }

    private void readMember(DataInputStream in) throws IOException {
        String name = in.readUTF();
        long epoch = in.readLong();
        in.readLong(); // the version
        String state = in.readUTF();
        Origin origin = Format1Stream.origin(name, readTag(in).orElse(0));
        List<String> addresses = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) {
            addresses.add(in.readUTF());
        }
        in.skipNBytes(2 * Integer.BYTES); // the versions of the protocol
        String software = in.readUTF();
        in.skipNBytes(2L * Long.BYTES * in.readInt()); // the ends of earlier epochs

        Map<Origin, Entry> entries = new TreeMap<>();
        Removal.Reason reason = state.equals("LEFT") ? Removal.Reason.LEFT : Removal.Reason.EVICTED;
        // With the lowest version, each entry that the member publishes replaces this one.
        Entry member = new Member(origin, 1, state.equals("ACTIVE"), epoch, false, addresses, software);
        boolean isMember = state.equals("ACTIVE") || state.equals("JOINING");
        entries.put(origin, isMember ? member : new Removal(origin, reason, epoch, 0));
        for (int left = in.readInt(); left > 0; left--) {
            Origin removed = Format1Stream.origin(name, readTag(in).orElse(0));
            entries.put(removed, new Removal(removed, reason, epoch, 0));
        }
        members.put(name, List.copyOf(entries.values()));
    }

    /// The logs to migrate, the newest one first.
    ///
    /// @throws IOException if two streams would become the same log
    List<Format1Log> logs() throws IOException {
        List<Format1Log> sorted = new ArrayList<>(logs.values());
        sorted.sort(Comparator.comparingLong((Format1Log log) -> -log.stream.epoch())
                .thenComparing(log -> log.stream.node()));
        List<Format1Log> kept = new ArrayList<>();
        Set<Origin> origins = new HashSet<>();
        int emptyLogs = 0;
        for (Format1Log log : sorted) {
            boolean isEmpty = log.found.last() == 0 && log.missing().isEmpty();
            if (log.held.last() == 0 || isEmpty && ++emptyLogs > MAX_EMPTY_LOGS) {
                continue;
            }
            if (!origins.add(log.stream.origin())) {
                throw new IOException("two starts of a node would get the same origin " + log.stream.origin());
            }
            kept.add(log);
        }
        return kept;
    }

    /// The member list. No node continues the log of a stream, so its origin counts as removed.
    List<Entry> entries() throws IOException {
        List<Entry> entries = new ArrayList<>();
        members.values().forEach(entries::addAll);
        for (Format1Log log : logs()) {
            entries.add(new Removal(log.stream.origin(), Removal.Reason.REPLACED, log.stream.epoch(), 0));
        }
        return entries;
    }

    /// The origin of this directory. Empty if the directory needs a new one, because it may have lost records.
    Optional<Origin> origin(String name) {
        return ownTag.filter(any -> isComplete).map(tag -> Format1Stream.origin(name, tag));
    }
}
