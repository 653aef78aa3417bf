package dev.rumor.broadcasts.consumers;

import dev.rumor.api.NodeException;
import dev.rumor.client.ConsumerOptions;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ReadOptions;
import dev.rumor.client.consumers.ClientProcess.Lease;
import dev.rumor.host.records.ReaderStart;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.entries.Lifespan;
import dev.rumor.wire.entries.SavedAttempt;
import dev.rumor.wire.entries.SavedConsumer;
import dev.rumor.wire.entries.SavedProgress;
import dev.rumor.wire.frame.MalformedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/// Decides where a new consumer, or a new process of a temporary one, begins.
///
/// @param earlier the entry of the other processes, or that of a consumer which an earlier daemon on this host has had
/// @param mayReplaceSidecar see [ProcessState#mayPrecede]
record NewConsumer(
        LocalConsumer.Context context,
        ConsumerOptions options,
        ConsumerClient client,
        Optional<ConsumerEntry> earlier,
        boolean mayReplaceSidecar) {

    /// See [ConsumerNotes#isForgotten].
    Optional<String> place() {
        return options.isTemporary()
                ? Optional.of(client.process().place()).filter(each -> !each.isEmpty())
                : Optional.of("");
    }

    /// Whether the program may have run before, so that it must not miss the records since then unnoticed.
    /// A cache begins each connection empty.
    private boolean returns() {
        return client.connection().resumes() && client.process().lease() != Lease.ENFORCED
                || mayReplaceSidecar
                || earlier.isPresent() && !options.isTemporary()
                || place().filter(each -> context.notes().isForgotten(options.name(), each))
                        .isPresent();
    }

    /// A sidecar continues after the records that its predecessor has acknowledged, and counts its attempts.
    SavedConsumer succeed(LocalConsumer predecessor) {
        SavedConsumer last = predecessor.snapshot();
        return saved(predecessor.entry(), last.progress(), last.attempts());
    }

    SavedConsumer begin() {
        boolean returns = returns();
        boolean beginsNow = options.from().equals(ReadOptions.now().from());
        ReaderStart start;
        try {
            start = context.subscriptions().resolve(options.from(), returns);
        } catch (MalformedException invalid) {
            throw new NodeException(ErrorCode.INVALID, String.valueOf(invalid.getMessage()));
        }
        // With the earlier id, a wait that has counted the earlier consumer gets the result of this one.
        var entry = new ConsumerEntry(
                earlier.map(ConsumerEntry::id).orElseGet(ThreadLocalRandom.current()::nextLong),
                client.name(),
                options.topics(),
                options.expiry(),
                earlier.filter(_ -> returns && !beginsNow)
                        .map(ConsumerEntry::beganMillis)
                        .orElse(context.clock().getAsLong()),
                !beginsNow,
                options.file(),
                Lifespan.of(options.isTemporary()));
        if (returns) {
            Map<Origin, Long> missing = new HashMap<>(start.missing());
            boolean isTrimmed = options.from().equals(ReadOptions.start().from())
                    && start.position().values().stream().anyMatch(each -> each > 0);
            if (beginsNow || isTrimmed) {
                missing.put(context.unknownOrigin(), 1L);
            }
            return saved(
                    entry,
                    new SavedProgress(start.position(), Map.of(), start.position(), missing, List.of()),
                    List.of());
        }
        // A cursor can be ahead of this node. The consumer never gets the records in between.
        Map<Origin, Long> began = context.subscriptions().old().ends();
        start.position().forEach((origin, number) -> began.merge(origin, number, Math::max));
        return saved(
                entry, new SavedProgress(start.position(), began, Map.of(), start.missing(), List.of()), List.of());
    }

    private SavedConsumer saved(ConsumerEntry entry, SavedProgress progress, List<SavedAttempt> attempts) {
        return new SavedConsumer(
                options.name(),
                entry,
                progress,
                Optional.empty(),
                context.clock().getAsLong(),
                0,
                new ProcessState(client.process(), context.nanos()).save(),
                attempts);
    }
}
