package dev.rumor.broadcasts.consumers;

import dev.rumor.client.ConsumerResult.State;
import dev.rumor.host.NodeLoop;
import dev.rumor.wire.entries.SavedConsumer;
import dev.rumor.wire.entries.SavedProgress;
import dev.rumor.wire.entries.SavedProgress.Unhandled;
import dev.rumor.wire.questions.ConsumerCodec;
import dev.rumor.wire.questions.ConsumerCodec.Result;
import dev.rumor.wire.questions.ConsumerCodec.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The records that the former consumers and processes of this node have not handled. Without them, such a record
/// would seem to be handled as soon as only the successful consumers are left.
@NullMarked
final class EndedConsumers {

    private static final String FILE = "ended";

    /// One for each name and its topics, so that a worker that keeps crashing displaces no other one.
    private final List<SavedConsumer> all;

    private final ConsumerSaver<List<SavedConsumer>> saver;

    /// Reads a file, so do not call it on the event loop.
    EndedConsumers(NodeLoop node, ConsumerFiles files) {
        all = new ArrayList<>(files.read(FILE, SavedConsumer::decodeAll).orElse(List.of()));
        saver = new ConsumerSaver<>(
                node,
                saved -> files.save(FILE, saved, SavedConsumer::encodeAll),
                () -> List.copyOf(all),
                List.copyOf(all));
    }

    /// @param abandoned the results of the records that it has not acknowledged
    void add(SavedConsumer ended, List<Unhandled> abandoned) {
        if (ended.progress().unhandled().isEmpty() && abandoned.isEmpty()) {
            return;
        }
        ConsumerProgress results = new ConsumerProgress(SavedProgress.NONE);
        for (SavedConsumer each : List.copyOf(all)) {
            if (each.name().equals(ended.name())
                    && each.entry().topics().equals(ended.entry().topics())) {
                all.remove(each);
                results.adopt(each.progress().unhandled(), each.progress().forgotten());
            }
        }
        results.adopt(ended.progress().unhandled(), ended.progress().forgotten());
        results.adopt(abandoned, Map.of());
        all.add(ended.with(results.save()));
        if (all.size() > ConsumerCodec.MAX_ENDED) {
            all.removeFirst();
        }
        saver.save();
    }

    /// The results for the first record, by the name of the consumer.
    Map<String, Result> results(Subject record) {
        Map<String, Result> results = new TreeMap<>();
        long number = record.numbers().getFirst();
        for (SavedConsumer each : all) {
            if (each.entry().topics().matches(record.topic())) {
                boolean isForgotten = number <= each.progress().forgotten().getOrDefault(record.origin(), 0L);
                new ConsumerProgress(each.progress())
                        .result(record.origin(), number)
                        .or(() -> Optional.of(new Unhandled(record.origin(), number, number, State.UNKNOWN, ""))
                                .filter(_ -> isForgotten))
                        .ifPresent(known ->
                                results.put(each.name(), Result.of(0, known.state(), LocalConsumer.describe(known))));
            }
        }
        return results;
    }

    void clear() {
        all.clear();
        saver.save();
    }

    void close() {
        saver.closeAfterWrite();
    }
}
