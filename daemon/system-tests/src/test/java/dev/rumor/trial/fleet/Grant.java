package dev.rumor.trial.fleet;

import dev.rumor.access.StatementFile;
import dev.rumor.client.AccessClient;
import dev.rumor.client.AccessResult;
import dev.rumor.client.Address;
import dev.rumor.client.ConnectOptions;
import dev.rumor.client.Credentials;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.KeyEvent;
import dev.rumor.client.KeyWatch;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/// A granted token, and the answers of the members to it. The admin uses `h4`, which is no seed and has no faults.
@NullMarked
final class Grant {

    enum Answer {
        ACCEPTED,
        REVOKED,
        NOT_READY
    }

    private static final AtomicInteger COUNT = new AtomicInteger();

    private final String name = "client-" + COUNT.incrementAndGet();

    /// The token may read this key.
    final String key = "granted/" + name;

    /// How many values of the key the watches have received.
    final AtomicInteger values = new AtomicInteger();

    private final Cluster cluster;
    private final Daemon daemon;
    private final Credentials credentials;

    Grant(Cluster cluster) throws IOException {
        this.cluster = cluster;
        daemon = cluster.daemon(4);
        try (RumorClient admin = connectAdmin()) {
            AccessClient.Granted granted = admin.access().grant(name, "get " + key, Optional.empty());
            requireNames(granted.result(), "grant");
            Path file = Files.createTempFile(daemon.installation.directory(), name, ".token");
            credentials = Credentials.token(Files.writeString(file, granted.token()));
        }
    }

    /// @param missing the members that the result must name, and no others
    void revoke(String... missing) throws IOException {
        try (RumorClient admin = connectAdmin()) {
            requireNames(admin.access().revoke(name), "revoke", missing);
        }
    }

    /// The result must name the sick host unless its disk has the revocation. A full disk can have room for it,
    /// because the daemon frees space itself.
    void revokeDespite(Daemon sick) throws IOException {
        try (RumorClient admin = connectAdmin()) {
            AccessResult result = admin.access().revoke(name);
            boolean isSaved = StatementFile.read(sick.data()).orElseThrow().statements().stream()
                    .anyMatch(each -> each.isRevocation() && each.name().equals(name));
            if (!isSaved || !result.isComplete()) {
                requireNames(result, "revoke", sick.member());
            }
        }
    }

    private static void requireNames(AccessResult result, String command, String... missing) throws IOException {
        if (result.isRefused() || !result.missing().keySet().equals(Set.of(missing))) {
            throw new IOException(command + " names " + result.missing() + " instead of " + List.of(missing));
        }
    }

    private RumorClient connectAdmin() {
        return daemon.connect(
                daemon.member(), Credentials.token(daemon.installation.admin().token()));
    }

    /// Opens a new connection. Fails for any other answer, such as that the token is unknown.
    Answer answerOf(String member) {
        try {
            cluster.hostOf(member).connect(member, credentials).close();
            return Answer.ACCEPTED;
        } catch (RumorException refusal) {
            if (refusal.code() == ErrorCode.NOT_READY) {
                return Answer.NOT_READY;
            } else if (refusal.code() == ErrorCode.DENIED && refusal.toString().contains("was revoked")) {
                return Answer.REVOKED;
            }
            throw refusal;
        }
    }

    void require(String member, Answer... allowed) throws IOException {
        Answer answer = answerOf(member);
        if (!List.of(allowed).contains(answer)) {
            throw new IOException(member + " answers a token with " + answer + " instead of " + List.of(allowed));
        }
    }

    /// Opens a watch. The result is the `nanoTime` at which the member ends it.
    CompletableFuture<Long> watch(String member) {
        Host host = cluster.hostOf(member);
        List<Address> node = List.of(new Address(host.address(), host.port(member)));
        KeyWatch watch = KeyWatch.open(key, "", node, new ConnectOptions(Timing.LIMIT, credentials), loss -> {
            throw new CancellationException(loss); // new handshakes would take the cores from the other members
        });
        CompletableFuture<Long> end = new CompletableFuture<>();
        Thread.ofPlatform().daemon().start(() -> {
            try (watch) {
                watch.forEachRemaining(event -> values.addAndGet(event instanceof KeyEvent.Changed ? 1 : 0));
            } catch (CancellationException | RumorException ended) {
                end.complete(System.nanoTime());
            }
        });
        CompletableFuture.delayedExecutor(2 * Timing.LIMIT.toSeconds(), TimeUnit.SECONDS)
                .execute(() -> end.completeExceptionally(new IOException(member + " keeps the connection open")));
        return end;
    }
}
