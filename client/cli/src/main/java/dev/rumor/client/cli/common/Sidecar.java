package dev.rumor.client.cli.common;

import dev.rumor.client.ClientIdentity;
import dev.rumor.client.RumorClient;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.SidecarRequests;
import dev.rumor.client.internal.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;

/// A process that runs commands or writes files for another program. Its daemon takes an end without an announcement
/// for a crash, after which that program may still be running.
@NullMarked
public final class Sidecar {

    public static final String STOPS_AFTER_PROGRAM = "--stops-after-program";

    public static final String STOPS_AFTER_PROGRAM_HELP =
            "With --temporary: the supervisor stops this process only after its program, so SIGTERM ends it for "
                    + "good. Otherwise waits fail after SIGTERM until it starts again, for at most 10m.";

    private static final Duration END_TIME = Duration.ofSeconds(2);

    /// 128 plus the number of SIGINT, as without a handler.
    private static final int INTERRUPTED = 130;

    private final ClientProcess process;
    private final NodeOptions node;

    /// Whether a signal means that the program needs this sidecar no longer.
    private volatile boolean isStopFinal;

    private volatile boolean hasEnded;

    private Sidecar(ClientProcess process, NodeOptions node, boolean isStopFinal) {
        this.process = process;
        this.node = node;
        this.isStopFinal = isStopFinal;
    }

    /// Any process of its host continues its work, also with other options. Its consumers and jobs count while it is
    /// stopped, so it can announce each stop.
    public static Sidecar durable(NodeOptions node) {
        return new Sidecar(ClientProcess.create(SidecarPlace.ofThisProcess().host(), false), node, true);
    }

    /// Only the same sidecar continues its work, because others of this host can act for other programs.
    public static Sidecar temporary(NodeOptions node, CommandSpec command, boolean stopsAfterProgram) {
        List<String> arguments = command.commandLine().getParseResult().originalArgs();
        String place = SidecarPlace.ofThisProcess().of(arguments);
        Sidecar sidecar = new Sidecar(ClientProcess.create(place, true), node, stopsAfterProgram);
        Signals.handle("INT", sidecar::interrupted);
        return sidecar;
    }

    /// Some supervisors stop a process with SIGINT, so only a terminal shows that a person has pressed Ctrl-C.
    private void interrupted() {
        if (Hangup.hasTerminal()) {
            isStopFinal = true;
        }
        System.exit(INTERRUPTED);
    }

    public ClientProcess process() {
        return process;
    }

    public NodeOptions node() {
        return node;
    }

    /// The process stops because of a signal. Call this before closing the connections.
    public void stop() {
        if (isStopFinal) {
            end();
        }
    }

    /// Announces the end, but does not wait long for a daemon that is gone. Call it before closing the connections.
    public void end() {
        hasEnded = CompletableFuture.runAsync(
                        () -> {
                            try (RumorClient client = node.connectOnce(ClientIdentity.INSPECTING)) {
                                new SidecarRequests(client).endProcess(process);
                            }
                        },
                        task -> DaemonThreads.start("rumor-end", task))
                .handle((result, failure) -> failure == null)
                .completeOnTimeout(false, END_TIME.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /// Says what the [#stop] of a temporary sidecar means for the waits.
    public void explainStop(Consumer<String> log) {
        if (!process.isTemporary()) {
            return;
        }
        if (hasEnded) {
            log.accept("ended; waits no longer count this sidecar");
        } else if (isStopFinal) {
            log.accept("stopped, but the daemon has not confirmed the end, so waits for this sidecar can fail for up "
                    + "to 10m");
        } else {
            log.accept("stopped; the program of this sidecar may still run, so waits for it fail until it starts "
                    + "again with the same arguments, for at most 10m; if the program always stops first, use "
                    + STOPS_AFTER_PROGRAM);
        }
    }
}
