package dev.rumor.services.checks;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.text.Quantity;
import dev.rumor.net.CheckProbe.Result;
import dev.rumor.net.Loops;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
/// Runs script checks on threads of their own, so that hanging scripts delay no other kind of check.

@NullMarked
final class ScriptChecks {

    private static final int MAX_RUNNING = 64;

    private final ThreadPoolExecutor threads = CheckAttempts.platformThreads("rumor-check-script", MAX_RUNNING);

    /// By the id of the check. A process survives SIGKILL if it belongs to another user or waits for a dead disk.
    private final Map<String, List<ProcessHandle>> killed = new ConcurrentHashMap<>();

    /// See [CheckAttempts#start].
    Runnable start(CheckDefinition check, Consumer<Result> receiver) {
        FutureTask<Boolean> attempt = new FutureTask<>(() -> {
            receiver.accept(run(check));
            return true;
        });
        Loops.post(threads, attempt);
        return () -> {
            threads.remove(attempt);
            attempt.cancel(true);
        };
    }

    private Result run(CheckDefinition check) throws InterruptedException {
        killed.values().removeIf(tree -> tree.stream().noneMatch(ScriptChecks::isRunning));
        if (killed.containsKey(check.id())) {
            return Result.critical("the previous run of the script has not ended");
        }
        try {
            ScriptProcess script = new ScriptProcess(check.args());
            try {
                OptionalInt exitCode = script.await(check.timeout());
                if (exitCode.isEmpty()) {
                    killed.put(check.id(), script.kill());
                }
                return result(check, exitCode, script.output());
            } finally {
                script.kill();
            }
        } catch (IOException | RuntimeException e) {
            return new Result(CheckStatus.CRITICAL, "cannot run the script", String.valueOf(e.getMessage()));
        }
    }

    /// Java counts a zombie as alive, and some containers never remove zombies. They have no command.
    static boolean isRunning(ProcessHandle process) {
        return process.isAlive()
                && process.info().commandLine().filter(line -> !line.isBlank()).isPresent();
    }

    private static Result result(CheckDefinition check, OptionalInt exitCode, String output) {
        if (exitCode.isEmpty()) {
            return new Result(
                    CheckStatus.CRITICAL, "the script did not end within " + Quantity.format(check.timeout()), output);
        }
        CheckStatus status = switch (exitCode.getAsInt()) {
            case 0 -> CheckStatus.PASSING;
            case 1 -> CheckStatus.WARNING;
            default -> CheckStatus.CRITICAL;
        };
        return new Result(status, "exit code " + exitCode.getAsInt(), output);
    }

    /// Kills the running scripts and waits for that. They report no result.
    void close() {
        threads.shutdownNow();
        try {
            threads.awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
