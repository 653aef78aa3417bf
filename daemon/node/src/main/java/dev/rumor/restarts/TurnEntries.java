package dev.rumor.restarts;

import dev.rumor.host.keys.OwnedEntries;
import dev.rumor.protocol.Status;
import dev.rumor.wire.questions.RestartCodec;
import dev.rumor.wire.questions.Turn;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/// Knows the turns in the entries of all members, and writes those of this one. No restart waits for a write.
final class TurnEntries implements OwnedEntries.Observer {
    static final String PATH = "restarts";

    /// Limits the records that a client without the right `set` can cause.
    private static final long PAUSE_NANOS = Duration.ofMillis(200).toNanos();

    private static final long RETRY_NANOS = Duration.ofSeconds(5).toNanos();

    private final String self;
    private final OwnedEntries owned;
    private final Executor loop;
    private final Consumer<List<Turn>> loaded;
    private final Map<String, List<Turn>> byHost = new HashMap<>();

    private boolean isLoaded;
    private boolean isWriting;
    private long nextWriteNanos = System.nanoTime();

    /// @param loaded gets the turns of this member once
    TurnEntries(String self, OwnedEntries owned, Executor loop, Consumer<List<Turn>> loaded) {
        this.self = self;
        this.owned = owned;
        this.loop = loop;
        this.loaded = loaded;
    }

    boolean isLoaded() {
        return isLoaded;
    }

    Map<String, List<Turn>> byHost() {
        return byHost;
    }

    /// Returns whether the entry of this member has these turns. Otherwise, call it again.
    boolean store(List<Turn> turns) {
        boolean isStored = turns.equals(byHost.getOrDefault(self, List.of()));
        if (!isStored && !isWriting && System.nanoTime() - nextWriteNanos >= 0) {
            isWriting = true;
            Optional<byte[]> value = Optional.of(turns)
                    .filter(all -> !all.isEmpty())
                    .map(all -> RestartCodec.encode(new RestartCodec.Value(all, List.of())));
            owned.write(self, Map.of(PATH, value), false)
                    .whenCompleteAsync(
                            (_, failure) -> {
                                isWriting = false;
                                nextWriteNanos = System.nanoTime() + (failure == null ? PAUSE_NANOS : RETRY_NANOS);
                            },
                            loop);
        }
        return isStored && !isWriting;
    }

    @Override
    public void membersChanged(Status status, boolean isCurrent) {}

    @Override
    public void entriesChanged(List<OwnedEntries.Value> entries, boolean isComplete) {
        if (isComplete) {
            byHost.clear();
        }
        for (OwnedEntries.Value each : entries) {
            if (!each.isExternal() && each.path().equals(PATH)) {
                Optional<List<Turn>> turns = Optional.ofNullable(each.value())
                        .flatMap(RestartCodec::decodeValue)
                        .map(RestartCodec.Value::turns);
                byHost.compute(each.writer().name(), (_, _) -> turns.orElse(null));
            }
        }
        if (isComplete && !isLoaded) {
            isLoaded = true;
            loaded.accept(byHost.getOrDefault(self, List.of()));
        }
    }

    @Override
    public void ownEntriesFound(List<OwnedEntries.Value> entries) {
        entriesChanged(entries, true);
    }
}
