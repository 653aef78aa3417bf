package dev.rumor.keys.replica;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.host.Callback;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.map.StateMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// The requests that wait until the map is ready, or has applied certain records. It belongs to the event loop.
@NullMarked
final class MapWaiters {

    /// An action for the time when the map contains these records.
    ///
    /// @param stopped receives the reason if the node stops before
    record Waiting(Map<Origin, Long> records, Runnable action, Consumer<String> stopped) {}

    /// A state of the map, and the requests that wait for it.
    final class Condition {

        private final BooleanSupplier isMet;
        private final Set<Runnable> tasks = new LinkedHashSet<>();

        private Condition(BooleanSupplier isMet) {
            this.isMet = isMet;
        }

        /// Waits for this state, and then for the records.
        ///
        /// @param request fails if the node stops before
        /// @return a task that stops waiting
        Runnable await(Map<Origin, Long> records, Runnable action, Callback<?> request) {
            Consumer<String> stopped = reason -> request.failed(new NodeException(ErrorCode.STOPPED, reason));
            Waiting applied = new Waiting(records, action, stopped);
            Runnable ready = () -> whenApplied(applied);
            if (isMet.getAsBoolean() || !closeReason.isEmpty()) {
                ready.run();
            } else {
                tasks.add(ready);
            }
            return () -> {
                tasks.remove(ready);
                waiting.remove(applied);
            };
        }

        void resumeIfMet() {
            if (!tasks.isEmpty() && isMet.getAsBoolean()) {
                tasks.forEach(loop::execute);
                tasks.clear();
            }
        }

        private void close() {
            List.copyOf(tasks).forEach(Runnable::run);
            tasks.clear();
        }
    }

    final Condition readable;
    final Condition writable;
    private final StateMap map;
    private final Executor loop;
    private final Set<Waiting> waiting = new LinkedHashSet<>();
    private String closeReason = "";

    MapWaiters(StateMap map, BooleanSupplier servesReads, BooleanSupplier acceptsWrites, Executor loop) {
        this.map = map;
        this.loop = loop;
        this.readable = new Condition(servesReads);
        this.writable = new Condition(acceptsWrites);
    }

    boolean waitsForRecords() {
        return !waiting.isEmpty();
    }

    void whenApplied(Waiting next) {
        if (!closeReason.isEmpty()) {
            next.stopped().accept(closeReason);
        } else if (containsAll(next.records())) {
            next.action().run();
        } else {
            waiting.add(next);
        }
    }

    void recordsApplied() {
        if (!waiting.isEmpty()) {
            for (Iterator<Waiting> each = waiting.iterator(); each.hasNext(); ) {
                Waiting next = each.next();
                if (containsAll(next.records())) {
                    each.remove();
                    loop.execute(next.action());
                }
            }
        }
    }

    private boolean containsAll(Map<Origin, Long> records) {
        return records.entrySet().stream().allMatch(each -> map.applied(each.getKey()) >= each.getValue());
    }

    /// Stops all waiting requests, and the later ones.
    void close(String reason) {
        closeReason = reason;
        readable.close();
        writable.close();
        List.copyOf(waiting).forEach(each -> each.stopped().accept(reason));
        waiting.clear();
    }
}
