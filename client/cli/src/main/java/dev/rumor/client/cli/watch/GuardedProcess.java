package dev.rumor.client.cli.watch;

import dev.rumor.client.cli.common.HiddenArguments;
import dev.rumor.client.text.Quantity;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A shell command that ends, with its children, when this process ends.
///
/// After SIGKILL, this process cannot stop anything. So a second shell, the guard, reads from a pipe that only
/// this process holds open. If the pipe closes before the command has finished, the guard stops the command.
@NullMarked
final class GuardedProcess implements AutoCloseable {

    /// Runs the script in a variable. On a command line, `pgrep -f NAME` and `pkill -f NAME` would find their own
    /// shell.
    private static final String EVALUATE = "eval \"unset RUMOR_SCRIPT; $RUMOR_SCRIPT\"";

    /// Waits until the guard exists. With `$2`, the command reads the rest of standard input.
    ///
    /// A new session is also a process group, in which the guard finds children
    /// whose parent has ended. But it has no terminal, which `sudo` and `ssh` need. A command that keeps the
    /// terminal ignores Ctrl-C, so that its children still have their parent when the guard looks for them.
    private static final String START = """
            read -r _ || exit
            [ "$2" ] || exec </dev/null
            if ! (: </dev/tty) 2>/dev/null && command -v setsid >/dev/null; then exec setsid sh -c "$1"; fi
            trap '' INT
            exec sh -c "$1"
            """;

    /// A signal to the process group of the watcher must not end the guard.
    private static final String START_GUARD = """
            trap '' HUP INT QUIT TERM
            if command -v setsid >/dev/null; then exec setsid sh -c "$@"; fi
            exec sh -c "$@"
            """;

    /// Sends SIGTERM to the process group and the descendants of the process `$1`, and SIGKILL after five
    /// seconds.
    private static final String GUARD = """
            echo
            read -r _ && exit
            tree() {
                for pid; do
                    kill -s 0 -- "$pid" || continue
                    echo "$pid"
                    [ "$pid" -lt 0 ] || tree $(cat /proc/"$pid"/task/*/children || pgrep -P "$pid")
                done
            }
            all=$(tree "-$1" "$1")
            kill -s TERM -- $all
            for pause in 0.1 0.2 0.7 1 1 1 1; do
                sleep $pause
                all=$(tree $all | sort -u)
                [ -n "$all" ] || exit
            done
            kill -s KILL -- $all
            """;

    /// Chooses standard output and error, and starts the shell.
    interface Launcher {
        Process start(ProcessBuilder shell) throws IOException, InterruptedException;
    }

    private final Process command;
    private final Process guard;
    private final Thread shutdownHook;

    private GuardedProcess(Process command, Process guard) {
        this.command = command;
        this.guard = guard;
        shutdownHook = new Thread(this::endGuard, "rumor-stop-command");
    }

    /// @param input for standard input; the command need not read it
    static GuardedProcess start(String text, Map<String, String> environment, byte[] input, Launcher launcher)
            throws IOException, InterruptedException {
        ProcessBuilder builder = shell(START, text, input.length == 0 ? "" : "input");
        builder.environment().putAll(environment);
        Process command = launcher.start(builder);
        GuardedProcess process;
        try {
            process = new GuardedProcess(command, startGuard(command));
        } catch (IOException e) {
            command.getOutputStream().close();
            throw e;
        }
        changeHooks(() -> Runtime.getRuntime().addShutdownHook(process.shutdownHook));
        Thread writer = new Thread(() -> process.permit(input), "rumor-command-input");
        writer.setDaemon(true);
        writer.start();
        return process;
    }

    private static Process startGuard(Process command) throws IOException {
        Process guard = shell(START_GUARD, GUARD, "rumor-guard", String.valueOf(command.pid()))
                .redirectError(Redirect.DISCARD)
                .start();
        if (guard.getInputStream().read() < 0) {
            throw new IOException("cannot start the shell that supervises the command");
        }
        return guard;
    }

    /// Lets the command begin. Blocks while it does not read its input.
    private void permit(byte[] input) {
        try (OutputStream stream = command.getOutputStream()) {
            stream.write('\n');
            stream.write(input);
        } catch (IOException notRead) {
            // Only the exit code decides whether the command has succeeded.
        }
    }

    private static ProcessBuilder shell(String start, String script, String... arguments) {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", start, "sh", EVALUATE);
        builder.command().addAll(List.of(arguments));
        builder.environment().keySet().removeIf(name -> name.startsWith(HiddenArguments.PREFIX));
        builder.environment().put("RUMOR_SCRIPT", script);
        return builder;
    }

    /// Returns whether the command has finished before the timeout.
    ///
    /// @param firstWarning the running time at the first warning; each further warning follows at twice the time
    /// @param timeout null if the command may run forever
    /// @param waiting the things that wait for the command, for warnings
    /// @param check runs each second; its exception ends the wait
    boolean await(
            Duration firstWarning, @Nullable Duration timeout, String waiting, Consumer<String> log, Runnable check)
            throws InterruptedException {
        Duration waited = Duration.ZERO;
        while (true) {
            Duration warning = waited.isZero() ? firstWarning : waited.multipliedBy(2);
            Duration until = timeout != null && timeout.compareTo(warning) < 0 ? timeout : warning;
            if (waitFor(until.minus(waited), check)) {
                return true;
            } else if (until.equals(timeout)) {
                return false;
            }
            waited = until;
            log.accept("the command is still running after " + Quantity.format(waited) + ", and later " + waiting
                    + " wait for it; "
                    + (timeout == null ? "--exec-timeout sets a limit" : "its limit is " + Quantity.format(timeout)));
        }
    }

    private boolean waitFor(Duration time, Runnable check) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        while (!command.waitFor(Math.min(end - System.nanoTime(), TimeUnit.SECONDS.toNanos(1)), TimeUnit.NANOSECONDS)) {
            if (end - System.nanoTime() <= 0) {
                return false;
            }
            check.run();
        }
        return true;
    }

    int exitCode() {
        return command.exitValue();
    }

    /// Stops a running command and its children. The children of a finished command continue, because they can be
    /// daemons.
    @Override
    public void close() {
        if (!command.isAlive()) {
            try {
                guard.getOutputStream().write('\n');
            } catch (IOException ended) {
                // A guard that has ended stops nothing.
            }
        }
        endGuard();
        changeHooks(() -> Runtime.getRuntime().removeShutdownHook(shutdownHook));
    }

    /// Stops a running command and its children, and waits for their end. Any thread can call this.
    void endGuard() {
        try {
            guard.getOutputStream().close();
        } catch (IOException ended) {
            // The pipe is closed already.
        }
        guard.onExit().join();
        // Somebody may have killed the guard. The method of the process would wait for a blocked write of the input.
        command.toHandle().destroyForcibly();
    }

    /// Does not return during a shutdown. The caller would report the stopped command as a failed change, and
    /// other hosts would halt.
    private static void changeHooks(Runnable change) {
        try {
            change.run();
        } catch (IllegalStateException shuttingDown) {
            while (true) {
                LockSupport.park();
            }
        }
    }
}
