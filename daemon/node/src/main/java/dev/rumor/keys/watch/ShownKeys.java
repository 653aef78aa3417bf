package dev.rumor.keys.watch;

import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyValue;
import dev.rumor.client.internal.Contents;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.WatchPosition;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The keys of one moment as the readers of this member see them. The methods correspond to those of [Snapshot].
@NullMarked
public record ShownKeys(Snapshot stable, StagedKeys staged) {

    public ShownKeys withoutStaged() {
        return new ShownKeys(stable, StagedKeys.NONE);
    }

    public Optional<KeyValue> get(String key) {
        return staged.get(key, stable.get(key));
    }

    public Stream<KeyValue> stream(String prefix) {
        return stream(prefix, prefix);
    }

    public Stream<KeyValue> stream(String prefix, String from) {
        return staged.stream(prefix, from, stable.stream(prefix, from));
    }

    public long visibleHash() {
        long hash = stable.visibleHash();
        for (long mark : staged.source().marks()) {
            hash += mark;
        }
        return hash;
    }

    WatchPosition position() {
        return staged.source().position(stable);
    }

    boolean canResume(Map<Origin, Long> cursor) {
        return staged.source().canResume(stable, cursor);
    }

    Stream<KeyValue> changesSince(Map<Origin, Long> cursor, String prefix) {
        return staged.unstaged(stable.changesSince(cursor, prefix).stream());
    }

    /// The event for a key that was staged or has returned.
    ///
    /// @param last a staged value of the key, whose id the deletion gets if there is no stable value
    KeyValue changeAfter(KeyValue last) {
        return Optional.ofNullable(staged.find(last.key()))
                .or(() -> get(last.key()))
                .orElseGet(() -> new Contents.OfKeyValue(
                                last.key(), null, last.id(), last.time(), Optional.empty(), false, KeyAttributes.NONE)
                        .result());
    }
}
