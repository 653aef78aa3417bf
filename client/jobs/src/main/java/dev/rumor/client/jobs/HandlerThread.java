package dev.rumor.client.jobs;

import static dev.rumor.client.internal.ClientAccess.ACCESS;

import dev.rumor.client.ConsumerStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.RecordConsumer;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.NodeOptions;
import dev.rumor.client.cli.common.Sidecar;
import dev.rumor.client.cli.watch.RecordHandler;
import dev.rumor.client.cli.watch.ShellCommand;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.internal.DaemonThreads;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParameterException;

/// Runs one handler of broadcasts on a thread of its own, and starts it again after each error.
@NullMarked
final class HandlerThread {

    private static final long RESTART_MILLIS = 2_000;

    final HandlerJob job;

    private final NodeOptions node;
    private final ClientProcess process;
    private final Consumer<String> log;
    private final Thread thread;
    private final Semaphore reloads = new Semaphore(0);
    private Runnable stopRun = () -> {};
    private boolean isStopped;

    /// @param predecessor the stopped version of the handler, whose command must end first
    HandlerThread(
            String name, HandlerJob job, @Nullable HandlerThread predecessor, Sidecar sidecar, Consumer<String> log) {
        this.job = job;
        this.node = sidecar.node();
        this.process = sidecar.process();
        this.log = log;
        Optional<Thread> earlier = Optional.ofNullable(predecessor).map(each -> each.thread);
        thread = DaemonThreads.start(
                "rumor-handler", () -> repeat(new ProblemReport(name, Optional.empty(), sidecar), earlier));
    }

    private void repeat(ProblemReport report, Optional<Thread> predecessor) {
        try {
            if (predecessor.isPresent()) {
                predecessor.get().join();
            }
            while (!isStopped()) {
                runOnce(report);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            report.set("");
        }
    }

    private void runOnce(ProblemReport report) throws InterruptedException {
        try (RecordConsumer consumer = connect()) {
            RecordHandler handler = new RecordHandler(
                    job.handler().withConnection(node.environment()),
                    Clock.systemUTC(),
                    RecordHandler.FIRST_PAUSE,
                    log);
            if (start(handler, consumer)) {
                report.set("");
                handler.run(consumer, 0);
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            boolean isEnded = e instanceof RumorException known && known.code() == ErrorCode.CONDITION_FAILED;
            String problem = StepFailure.describe(e)
                    + (isEnded ? "; the handler waits until the consumer is stopped, or for SIGHUP" : "; trying again");
            if (!isStopped() && report.set("cannot run: " + problem)) {
                log.accept(problem);
            }
            reloads.drainPermits();
            boolean waits = true;
            while (waits && !isStopped()) {
                waits = !reloads.tryAcquire(RESTART_MILLIS, TimeUnit.MILLISECONDS) && isEnded && !isFree();
            }
        }
    }

    /// Whether the consumer exists, and no process runs it. Two processes would otherwise take it from each other in
    /// turns, and a removal would have no effect.
    private boolean isFree() {
        try (RumorClient client = node.connect()) {
            return client.consumers("").stream()
                    .anyMatch(each ->
                            each.name().equals(job.consumer().name()) && each.state() == ConsumerStatus.State.STOPPED);
        } catch (RumorException | ParameterException unreachable) {
            return false;
        }
    }

    private RecordConsumer connect() {
        ShellCommand.requireShell();
        try (RumorClient client = node.connect()) {
            return ACCESS.consume(
                    client,
                    process.isTemporary() ? job.consumer().temporary() : job.consumer(),
                    process,
                    job.handler().origins(),
                    log);
        }
    }

    private synchronized boolean start(RecordHandler handler, RecordConsumer consumer) {
        stopRun = () -> {
            handler.stop();
            consumer.flush();
            consumer.close();
        };
        return !isStopped;
    }

    private synchronized boolean isStopped() {
        return isStopped;
    }

    /// Starts a handler that waits after an error. A running command continues.
    void reload() {
        reloads.release();
    }

    /// Lets the running command finish. The returned thread waits for that.
    synchronized Thread stop() {
        isStopped = true;
        reloads.release();
        Thread stopper = new Thread(stopRun, "rumor-handler-stop");
        stopper.start();
        return stopper;
    }
}
