package dev.rumor.consul.query;

import dev.rumor.client.security.Rights;
import dev.rumor.consul.index.ContentVersion;
import dev.rumor.consul.index.IndexKind;
import dev.rumor.consul.index.Indexes;
import dev.rumor.consul.index.IssuedIndexes;
import dev.rumor.consul.index.IssuedIndexes.Position;
import dev.rumor.http.ApiResponse;
import dev.rumor.net.Loops;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Answers reads, and holds a read with an `index` until its result differs. Equal requests share one computation
/// for each change. A held request keeps no result in memory.
///
/// Used on the HTTP event loop only.
public final class BlockingQueries {

    /// @param change starts to wait until the result may be outdated, also by a change before this call. The future
    ///     can complete on any thread, and is cancelled when the last client has gone
    public record Reading(QueryResult result, Supplier<CompletableFuture<?>> change) {}

    /// The result may depend only on the path, the parameters and the rights of the request.
    public interface Query {

        /// Runs on the HTTP event loop. The future can complete on any thread.
        CompletableFuture<Reading> read(IndexKind kind);

        /// A hash of the question, see [IssuedIndexes#find]. It must stay the same when the rights of the client
        /// change, because the old and the new result can have the same index.
        long id();

        /// Whether the result is one key, whose `ModifyIndex` is the index of the result.
        default boolean isOneKey() {
            return false;
        }

        /// See [IndexKind#EXACT].
        default boolean hasExactIndex() {
            return false;
        }

        /// Whether the node notes who reads. Only clients with the same name then share a computation.
        default boolean notesClient() {
            return false;
        }
    }

    private record Key(
            String route,
            String name,
            Map<String, List<String>> parameters,
            Rights rights,
            Optional<String> client,
            IndexKind kind,
            long hash) {}

    /// Without it, a client that alternates between two daemons would ask as fast as they answer.
    private static final Duration FOREIGN_WAIT = Duration.ofMillis(750);

    private static final Set<String> WITHOUT_EFFECT = Set.of("index", "wait", "token", "stale", "consistent", "dc");

    private final ScheduledExecutorService loop;
    private final Indexes indexes;
    private final QueryResponses responses = new QueryResponses();
    private final Map<Key, Group> groups = new HashMap<>();

    public BlockingQueries(ScheduledExecutorService loop, Indexes indexes) {
        this.loop = loop;
        this.indexes = indexes;
    }

    public Indexes indexes() {
        return indexes;
    }

    public ApiResponse answer(ConsulRequest request, Query query) {
        long known = request.parameter("index").isEmpty() ? 0 : request.unsigned("index");
        long nanos = request.waitNanos();
        IndexKind kind = query.hasExactIndex() ? IndexKind.EXACT : indexes.kindOf(known);
        Position client = indexes.issued().find(kind, query.id(), known);
        if (client.hash().isPresent()) {
            return hold(request, query, client, client.hash().getAsLong(), nanos);
        }
        return ApiResponse.after(query.read(kind), reading -> {
            ContentVersion current = reading.result().version();
            // Remembering these reads would displace the indexes of watchers.
            if (known == 0 && query.isOneKey() && !indexes.issued().isRaised(client.query(), current.modified())) {
                return responses.of(reading.result(), new IssuedIndexes.Answer(kind, current.modified(), 0, 0));
            } else if (client.has(current)) {
                return hold(request, query, client.at(current), current.hash(), nanos);
            }
            return client.isAheadOf(current)
                    ? hold(request, query, client, current.hash(), Math.min(nanos, FOREIGN_WAIT.toNanos()))
                    : respond(reading.result(), client);
        });
    }

    /// Waits while the result has this hash.
    private ApiResponse hold(ConsulRequest request, Query query, Position client, long hash, long nanos) {
        Map<String, List<String>> parameters = new HashMap<>(request.http().queryParameters());
        parameters.keySet().removeAll(WITHOUT_EFFECT);
        Key key = new Key(
                request.route(),
                request.name(),
                Map.copyOf(parameters),
                request.rights(),
                query.notesClient() ? request.http().readerName() : Optional.empty(),
                client.kind(),
                hash);
        // Clients that have started together must not return together.
        long jitter = ThreadLocalRandom.current().nextLong(nanos / 16 + 1);
        return ApiResponse.longPoll(
                groups.computeIfAbsent(key, any -> new Group(key, query)).add(nanos + jitter),
                changed -> changed.isPresent()
                        ? respond(changed.get(), client)
                        : ApiResponse.after(query.read(client.kind()), reading -> respond(reading.result(), client)));
    }

    private ApiResponse respond(QueryResult result, Position client) {
        return responses.of(result, indexes.issued().answer(client, result.version()));
    }

    /// The clients that have the same result of the same query. A group ends with its last client.
    private final class Group {
        private final Key key;
        private final Query query;
        private final Set<CompletableFuture<Optional<QueryResult>>> clients = new LinkedHashSet<>();
        private @Nullable Future<?> awaited;

        Group(Key key, Query query) {
            this.key = key;
            this.query = query;
        }

        /// The result is empty if the time ends first.
        CompletableFuture<Optional<QueryResult>> add(long nanos) {
            CompletableFuture<Optional<QueryResult>> client = new CompletableFuture<>();
            Future<?> timer = loop.schedule(() -> client.complete(Optional.empty()), nanos, TimeUnit.NANOSECONDS);
            clients.add(client);
            client.whenComplete((result, failure) -> {
                timer.cancel(false);
                clients.remove(client);
                if (clients.isEmpty()) {
                    end();
                }
            });
            if (clients.size() == 1) {
                run(this::read);
            }
            return client;
        }

        private void end() {
            groups.remove(key);
            if (awaited != null) {
                awaited.cancel(false);
            }
        }

        private void read() {
            CompletableFuture<Reading> reading = query.read(key.kind());
            if (reading.isDone()) {
                compare(reading.join());
            } else {
                await(reading, this::compare);
            }
        }

        private void compare(Reading reading) {
            if (reading.result().version().hash() == key.hash()) {
                await(reading.change().get(), changed -> read());
            } else {
                List.copyOf(clients).forEach(client -> client.complete(Optional.of(reading.result())));
            }
        }

        private <T> void await(CompletableFuture<T> future, Consumer<T> then) {
            awaited = future;
            future.whenComplete((result, failure) -> Loops.post(loop, () -> run(() -> then.accept(future.join()))));
        }

        private void run(Runnable step) {
            try {
                if (!clients.isEmpty()) {
                    step.run();
                }
            } catch (RuntimeException failure) {
                List.copyOf(clients).forEach(client -> client.completeExceptionally(failure));
            }
        }
    }
}
