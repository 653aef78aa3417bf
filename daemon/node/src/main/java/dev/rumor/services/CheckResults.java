package dev.rumor.services;

import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.wire.Registration;
import dev.rumor.wire.RegistrationCodec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// The latest result of each check of this member, also if the node cannot store it. Any thread can read them.
public final class CheckResults {

    /// @param began the [System#nanoTime] at the start of the run, or of the report; empty for a stored status
    public record Latest(CheckState state, OptionalLong began) {

        public boolean beganAfter(long nanoTime) {
            return began.isPresent() && began.getAsLong() - nanoTime >= 0;
        }
    }

    private final Map<String, Latest> results = new ConcurrentHashMap<>();
    private final Map<String, Latest> failures = new ConcurrentHashMap<>();
    private volatile boolean isComplete;
    private volatile Runnable listener = () -> {};

    CheckResults() {}

    /// @param stored returns the entries of this member with a prefix. They replace the results until the checks
    ///     have started, which happens shortly after the node has become ready
    public List<Latest> all(Function<String, Stream<byte[]>> stored) {
        return isComplete
                ? List.copyOf(results.values())
                : stored.apply(RegistrationStore.PREFIX)
                        .flatMap(CheckResults::decode)
                        .filter(check -> !check.state().isMaintenance())
                        .map(check -> new Latest(check.state(), OptionalLong.empty()))
                        .toList();
    }

    private static Stream<Registration.Check> decode(byte[] entry) {
        try {
            return RegistrationCodec.decode(entry, encrypted -> Optional.empty()).checks().stream();
        } catch (IllegalArgumentException loggedByTheCatalogue) {
            return Stream.empty();
        }
    }

    /// A check can pass again before the reader has seen its failure.
    public Optional<Latest> lastFailure(String id) {
        return Optional.ofNullable(failures.get(id));
    }

    /// The listener follows each result, and must not block.
    public void setListener(Runnable newListener) {
        listener = newListener;
    }

    void complete() {
        isComplete = true;
    }

    void put(CheckState state, OptionalLong began) {
        if (state.status() != CheckStatus.PASSING && began.isPresent()) {
            failures.put(state.id(), new Latest(state, began));
        }
        results.put(state.id(), new Latest(state, began));
        listener.run();
    }

    void remove(String id) {
        results.remove(id);
        failures.remove(id);
        listener.run();
    }
}
