package dev.rumor.consul.kv;

import dev.rumor.api.NodeException;
import dev.rumor.api.Session;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyChange;
import dev.rumor.client.Wait;
import dev.rumor.consul.index.Indexes;
import dev.rumor.consul.query.BlockingQueries;
import dev.rumor.consul.query.ConsulRequest;
import dev.rumor.consul.query.RouteTable;
import dev.rumor.consul.query.Unsupported;
import dev.rumor.http.ApiResponse;
import dev.rumor.http.HttpError;
import dev.rumor.http.Worker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.function.Function;

/// Serves `/v1/kv` and `/v1/txn`. A write with several steps runs on a virtual thread.
public final class KvEndpoint {

    private static final ApiResponse TRUE = ApiResponse.ok(ApiResponse.JSON, "true");
    private static final ApiResponse FALSE = ApiResponse.ok(ApiResponse.JSON, "false");
    private static final Duration RETRY_PAUSE = Duration.ofMillis(2);

    private final RouteTable.Options options;
    private final Indexes indexes;

    /// Transactions with conditions run one at a time, because one can check a key that another one changes.
    private final Semaphore conditionalWrites = new Semaphore(1, true);

    /// Limits the memory for lists of keys and for responses that wait for the disk.
    private final Semaphore otherWrites = new Semaphore(4, true);

    public KvEndpoint(RouteTable.Options options, Indexes indexes) {
        this.indexes = indexes;
        this.options = options;
    }

    public void addTo(RouteTable routes, BlockingQueries queries) {
        for (String path : List.of("/kv/**", "/kv")) {
            routes.get(path, request -> queries.answer(request, KeyQuery.of(request, indexes)));
        }
        routes.put("/kv/**", this::put);
        routes.write("DELETE", "/kv/**", RouteTable.MAX_BODY_BYTES, this::delete);
        routes.withBody(
                "PUT",
                "/txn",
                RouteTable.MAX_BODY_BYTES,
                request -> ApiResponse.encoding(request.body().length, () -> transact(request)));
    }

    static String key(ConsulRequest request) {
        if (request.name().isEmpty()) {
            throw HttpError.invalid("Missing key name");
        }
        return request.name();
    }

    private ApiResponse put(ConsulRequest request) {
        String key = key(request);
        if (request.has("acquire") || request.has("release")) {
            throw Unsupported.error(Unsupported.LOCKS);
        }
        long flags = request.unsigned("flags");
        return request.has("cas")
                ? compareAndSet(request, "cas")
                : write(request, KeyChange.set(key, request.body()).flags(flags));
    }

    private ApiResponse delete(ConsulRequest request) {
        if (request.has("recurse") && request.has("cas")) {
            throw HttpError.invalid("the parameters 'recurse' and 'cas' exclude each other");
        } else if (request.has("recurse")) {
            return inTurn(otherWrites, request.session().ready(), () -> deleteTree(request));
        }
        return request.has("cas")
                ? compareAndSet(request, "delete-cas")
                : write(request, KeyChange.delete(key(request)));
    }

    private static ApiResponse write(ConsulRequest request, KeyChange change) {
        Session session = request.session();
        return ApiResponse.after(
                session.ready(),
                ready -> ApiResponse.after(session.write(List.of(change), request.note(), Wait.local()), done -> TRUE));
    }

    /// The deletion is atomic if it fits into one record. It continues if the client disconnects.
    private static ApiResponse deleteTree(ConsulRequest request) {
        Session session = request.session();
        List<String> keys = new ArrayList<>();
        session.view().join().keysToDelete(request.name()).forEachRemaining(keys::add);
        int size = Transaction.MAX_CHANGES;
        int deleted = 0;
        while (deleted < keys.size()) {
            List<String> batch = keys.subList(deleted, Math.min(keys.size(), deleted + size));
            try {
                session.write(batch.stream().map(KeyChange::delete).toList(), request.note(), Wait.local())
                        .join();
                deleted += batch.size();
            } catch (CompletionException failure) {
                NodeException cause = NodeException.of(failure);
                if (cause.code() != ErrorCode.TOO_LARGE || batch.size() == 1) {
                    throw new HttpError(
                            cause.code(), "deleted " + deleted + " of " + keys.size() + " keys: " + cause.getMessage());
                }
                size = batch.size() / 2;
            }
        }
        return TRUE;
    }

    private ApiResponse compareAndSet(ConsulRequest request, String verb) {
        KeyOperation operation = new KeyOperation(
                verb, key(request), request.body(), request.unsigned("flags"), request.unsigned("cas"));
        return transact(request, List.of(operation), transaction -> transaction.isSuccessful() ? TRUE : FALSE);
    }

    private ApiResponse transact(
            ConsulRequest request, List<KeyOperation> operations, Function<Transaction, ApiResponse> encoder) {
        if (operations.stream().anyMatch(KeyOperation::isWrite)) {
            options.requireWritable();
        }
        boolean isConditional = operations.stream().anyMatch(KeyOperation::isConditional);
        if (isConditional && !options.allowsLocalCas()) {
            throw Unsupported.error(Unsupported.CAS);
        }
        return inTurn(
                isConditional ? conditionalWrites : otherWrites,
                isConditional ? request.session().current() : request.session().ready(),
                () -> commit(request, operations, encoder));
    }

    private ApiResponse transact(ConsulRequest request) {
        return transact(request, KeyOperation.parse(request.body()), Transaction::toResponse);
    }

    private NumberedKeys keys(ConsulRequest request) {
        return NumberedKeys.read(request.reader(), indexes, indexes.kindOf(0), keys -> {
                    keys.numbering().detach();
                    return CompletableFuture.completedFuture(keys);
                })
                .join();
    }

    /// A write without a condition can overtake the transaction, which is then evaluated again.
    private ApiResponse commit(
            ConsulRequest request, List<KeyOperation> operations, Function<Transaction, ApiResponse> encoder)
            throws InterruptedException {
        long start = System.nanoTime();
        do {
            Transaction transaction = new Transaction(keys(request), indexes, request.rights(), operations);
            // Encoding can fail, and then nothing may be stored.
            ApiResponse response =
                    Worker.RESPONSES.run(() -> encoder.apply(transaction)).join();
            try {
                transaction.commit(request.session(), request.note());
                return response;
            } catch (CompletionException failure) {
                NodeException cause = NodeException.of(failure);
                if (cause.code() != ErrorCode.CONDITION_FAILED || cause.isStaged()) {
                    throw failure;
                }
            }
            Thread.sleep(RETRY_PAUSE);
        } while (System.nanoTime() - start < RouteTable.MAX_WAIT.toNanos());
        throw new HttpError(ErrorCode.OVERLOADED, "other clients write this key all the time; nothing was stored");
    }

    /// The task does not start if the client disconnects before its turn.
    private static ApiResponse inTurn(Semaphore turns, CompletableFuture<Boolean> ready, Callable<ApiResponse> task) {
        return ApiResponse.after(ready, _ -> {
            CompletableFuture<ApiResponse> result = new CompletableFuture<>();
            Thread thread = Thread.ofVirtual().name("rumor-consul-write").start(() -> run(turns, task, result));
            result.whenComplete((response, failure) -> {
                if (result.isCancelled()) {
                    thread.interrupt();
                }
            });
            return ApiResponse.after(result, response -> response);
        });
    }

    private static void run(Semaphore turns, Callable<ApiResponse> task, CompletableFuture<ApiResponse> result) {
        try {
            turns.acquire();
            try {
                result.complete(task.call());
            } finally {
                turns.release();
            }
        } catch (Exception | Error failure) {
            result.completeExceptionally(failure);
        }
    }
}
