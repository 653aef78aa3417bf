package dev.rumor.broadcasts.consumers;

import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.ConsumerStatus;
import dev.rumor.host.NodeLoop;
import dev.rumor.wire.entries.ConsumerNote;
import dev.rumor.wire.entries.SavedProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// What this node remembers of the names of its consumers, also after their end: the records that they have not
/// handled, and the programs that it has forgotten.
final class ConsumerNotes {

    static final Duration FINDING_TIME = Duration.ofDays(1);

    private static final String FILE = "notes";
    private static final int MAX_NOTES = 1_024;
    private static final int MAX_PLACES = 64;

    /// The ordinal is the answer to `DismissQuery` in questions.proto.
    enum Dismissed {
        NOTHING,
        YES,
        DENIED
    }

    private final LongSupplier clock;
    private final ConsumerSaver<List<ConsumerNote>> saver;

    /// The oldest change comes first.
    private final SequencedMap<String, ConsumerNote> notes = new LinkedHashMap<>();

    /// Since the start of the node. A gap counts as one record.
    private final Map<State, Long> counts = new EnumMap<>(State.class);

    /// By name: until this time, any new sidecar can succeed one that the node has forgotten in a crash.
    private final Map<String, Long> unlisted = new HashMap<>();

    /// Reads a file, so do not call it on the event loop.
    ConsumerNotes(NodeLoop node, ConsumerFiles files, LongSupplier clock) {
        this.clock = clock;
        List<ConsumerNote> saved = files.read(FILE, ConsumerNote::decode).orElse(List.of());
        saved.forEach(each -> notes.put(each.name(), each));
        this.saver = new ConsumerSaver<>(
                node, all -> files.save(FILE, all, ConsumerNote::encode), () -> List.copyOf(notes.values()), saved);
    }

    private ConsumerNote note(String name) {
        ConsumerNote note = notes.getOrDefault(name, new ConsumerNote(name, "", 0, Optional.empty(), List.of()));
        return hasFailures(note) ? note : note.withoutFailures();
    }

    private boolean hasFailures(ConsumerNote note) {
        return note.lastFailure()
                .filter(each -> clock.getAsLong() - each.time().toEpochMilli() < FINDING_TIME.toMillis())
                .isPresent();
    }

    private void put(ConsumerNote note) {
        notes.remove(note.name());
        if (note.failures() > 0 || !note.forgotten().isEmpty()) {
            notes.put(note.name(), note);
        }
        if (notes.size() > MAX_NOTES) {
            notes.pollFirstEntry();
        }
        saver.save();
    }

    // --- failures

    /// A consumer has chosen to skip these records, so they cause no finding.
    void skipped(long count) {
        counts.merge(State.SKIPPED, count, Long::sum);
    }

    /// @param state failed or lost
    void failed(String name, String client, State state, long count, ConsumerStatus.LastFailure last) {
        counts.merge(state, count, Long::sum);
        ConsumerNote note = note(name);
        put(new ConsumerNote(name, client, note.failures() + count, Optional.of(last), note.forgotten()));
    }

    long count(State state) {
        return counts.getOrDefault(state, 0L);
    }

    Stream<ConsumerNote> failures() {
        return notes.values().stream().filter(this::hasFailures);
    }

    /// @param client empty for an admin
    Dismissed dismiss(String name, Optional<String> client) {
        ConsumerNote note = note(name);
        if (note.failures() == 0) {
            return Dismissed.NOTHING;
        } else if (!client.orElse(note.client()).equals(note.client())) {
            return Dismissed.DENIED;
        }
        put(note.withoutFailures());
        return Dismissed.YES;
    }

    // --- forgotten programs

    /// @param place that of a temporary sidecar, or empty for a durable consumer
    boolean isForgotten(String name, String place) {
        return note(name).forgotten().contains(place)
                || !place.isEmpty() && unlisted.getOrDefault(name, 0L) > clock.getAsLong();
    }

    /// The node has lost the positions of these processes of a temporary consumer.
    void forgetSidecars(String name, List<SavedProcess> processes) {
        if (processes.stream().anyMatch(SavedProcess::isUnlisted)) {
            unlisted.put(name, clock.getAsLong() + ProcessState.CRASH_SECONDS * 1_000L);
        }
        processes.stream()
                .map(SavedProcess::place)
                .filter(each -> !each.isEmpty())
                .forEach(each -> setForgotten(name, each, true));
    }

    void setForgotten(String name, String place, boolean isForgotten) {
        List<String> places = new ArrayList<>(note(name).forgotten());
        if (isForgotten != places.contains(place)) {
            places.remove(place);
            if (isForgotten) {
                places.add(place);
            }
            put(note(name)
                    .withForgotten(
                            List.copyOf(places.subList(Math.max(0, places.size() - MAX_PLACES), places.size()))));
        }
    }

    void clear() {
        notes.clear();
        saver.save();
    }

    void close() {
        saver.closeAfterWrite();
    }
}
