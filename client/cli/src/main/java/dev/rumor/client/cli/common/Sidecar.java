package dev.rumor.client.cli.common;

import dev.rumor.client.ClientIdentity;
import dev.rumor.client.RumorClient;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.SidecarRequests;
import dev.rumor.client.internal.DaemonThreads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// A process that runs commands or writes files for another program. Its daemon takes an end without an announcement
/// for a crash, after which that program may still be running.
@NullMarked
public record Sidecar(ClientProcess process, NodeOptions node) {

    private static final Duration END_TIME = Duration.ofSeconds(2);

    public static Sidecar create(NodeOptions node, boolean isTemporary) {
        return new Sidecar(ClientProcess.create(place(), isTemporary), node);
    }

    /// A container that restarts in its pod keeps its host name. Java would also look the name up, which can hang.
    private static String place() {
        String name;
        try {
            name = Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
        } catch (IOException notLinux) {
            name = "";
        }
        return name.isEmpty() ? "localhost" : name;
    }

    /// Announces the end, but does not wait long for a daemon that is gone. Call it before closing the connections.
    public void end() {
        CompletableFuture.runAsync(
                        () -> {
                            try (RumorClient client = node.connectOnce(ClientIdentity.INSPECTING)) {
                                new SidecarRequests(client).endProcess(process);
                            }
                        },
                        task -> DaemonThreads.start("rumor-end", task))
                .exceptionally(failure -> null)
                .completeOnTimeout(null, END_TIME.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
