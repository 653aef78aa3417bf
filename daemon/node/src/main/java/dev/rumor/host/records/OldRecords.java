package dev.rumor.host.records;

import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Decides which records are old for a reader from now. A new node has none yet, although its cluster has.
@NullMarked
public final class OldRecords {

    private final ReadableLogs logs;
    private Supplier<Optional<Map<Origin, Long>>> elsewhere = () -> Optional.of(Map.of());

    OldRecords(ReadableLogs logs) {
        this.logs = logs;
    }

    /// @param source returns the last record of each origin that is known to exist on other members. The result
    ///     is empty while a new node has not met its cluster
    public void setElsewhere(Supplier<Optional<Map<Origin, Long>>> source) {
        elsewhere = source;
    }

    boolean areKnown() {
        return elsewhere.get().isPresent();
    }

    /// The last old record of each origin.
    public Map<Origin, Long> ends() {
        Map<Origin, Long> numbers = logs.newest();
        elsewhere.get().orElse(Map.of()).forEach((origin, number) -> {
            if (number > logs.last(origin) && !logs.isGone(origin, number)) {
                numbers.put(origin, number);
            }
        });
        return numbers;
    }

    /// For a reader that cannot wait until the node has met its cluster. The records that the cluster has at that
    /// meeting are old, except those that were written after this call.
    Predicate<Run> decideLater() {
        return new Predicate<>() {
            private final long startMillis = System.currentTimeMillis();
            private @Nullable Map<Origin, Long> atMeeting;

            @Override
            public boolean test(Run run) {
                atMeeting = atMeeting == null && areKnown() ? ends() : atMeeting;
                return RecordFilter.isBefore(run, startMillis)
                        && (atMeeting == null || run.end().number() <= atMeeting.getOrDefault(run.origin(), 0L));
            }
        };
    }
}
