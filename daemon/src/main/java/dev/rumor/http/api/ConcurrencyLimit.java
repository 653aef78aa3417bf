package dev.rumor.http.api;

import dev.rumor.http.ApiRequest;
import dev.rumor.http.ApiResponse;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Lets only a few requests load records at the same time: each record can be large, and its JSON several times
/// larger. The other requests wait in the order of their arrival.
///
/// Used on the HTTP event loop only.
@NullMarked
final class ConcurrencyLimit {

    private static final int MAX_RUNNING = 4;

    private final SequencedSet<CompletableFuture<Boolean>> waiting = new LinkedHashSet<>();
    private int running;

    ApiResponse run(ApiRequest request, Supplier<ApiResponse> handler) {
        CompletableFuture<Boolean> turn = new CompletableFuture<>();
        waiting.add(turn);
        request.answered().thenRun(() -> {
            running -= waiting.remove(turn) ? 0 : 1;
            startNext();
        });
        startNext();
        return ApiResponse.after(turn, started -> handler.get());
    }

    private void startNext() {
        if (running < MAX_RUNNING && !waiting.isEmpty()) {
            running++;
            waiting.removeFirst().complete(true);
        }
    }
}
