package dev.rumor.requests;

import dev.rumor.api.NodeException;
import dev.rumor.api.Session;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyUsage;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.rollout.Manifests;
import dev.rumor.state.rollout.RolloutRequest;
import dev.rumor.state.rollout.UntestableKeyException;
import dev.rumor.state.usage.Use;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Names the clients behind a refusal or a warning of a deployment. The plan knows only their members.
@NullMarked
record DeployReaders(Session session) {

    CompletableFuture<NodeException> refusal(UntestableKeyException problem) {
        if (problem.hasOnlyStoppedJobs()) {
            return CompletableFuture.completedFuture(
                    new NodeException(ErrorCode.INVALID, String.valueOf(problem.getMessage())));
        }
        return usage(problem.key())
                .thenApply(usage ->
                        new NodeException(ErrorCode.INVALID, problem.getMessage() + "; " + ReaderText.advice(usage)));
    }

    /// A client that lists all keys is probably a backup, but can be a program that reads them at its start.
    CompletableFuture<List<String>> warnings(RolloutRequest request) {
        Map<String, String> exported = new TreeMap<>();
        BitSet manifests = Manifests.accompanying(
                request.changes().stream().map(Draft::key).toList());
        request.uses().forEach((member, uses) -> {
            int key = IntStream.range(0, uses.size())
                    .filter(k -> uses.get(k) == Use.EXPORT && !manifests.get(k))
                    .findFirst()
                    .orElse(-1);
            if (key >= 0) {
                exported.put(member, request.changes().get(key).key());
            }
        });
        if (exported.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        return usage(exported.values().iterator().next())
                .thenApply(usage -> ReaderText.exports(usage, List.copyOf(exported.keySet())))
                .thenApply(
                        names -> List.of("no test is awaited from clients that have only listed all keys: " + names));
    }

    /// The names are optional, so the limit for questions must not fail a deployment.
    private CompletableFuture<KeyUsage> usage(String key) {
        return session.usage(key, false)
                .exceptionally(failure -> new Contents.OfKeyUsage(key, false, List.of()).result());
    }
}
