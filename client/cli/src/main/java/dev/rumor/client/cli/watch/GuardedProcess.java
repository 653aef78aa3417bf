package dev.rumor.client.cli.watch;

import dev.rumor.client.cli.common.HiddenArguments;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/// A shell command that ends, with its children, when this process ends.
///
/// After SIGKILL, this process cannot stop anything. So a second shell, the guard, reads from a pipe that only
/// this process holds open. If the pipe closes before the command has finished, the guard stops the command.
@NullMarked
final class GuardedProcess implements AutoCloseable {

    /// Runs the script in a variable. On a command line, `pgrep -f NAME` and `pkill -f NAME` would find their own
    /// shell.
    private static final String EVALUATE = "eval \"unset RUMOR_SCRIPT; $RUMOR_SCRIPT\"";

    /// Waits until the guard exists. A new session is also a process group, in which the guard finds children
    /// whose parent has ended. But it has no terminal, which `sudo` and `ssh` need. A command that keeps the
    /// terminal ignores Ctrl-C, so that its children still have their parent when the guard looks for them.
    private static final String START = """
            read -r _ || exit
            exec </dev/null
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

    private final Process command;
    private final Process guard;
    private final Thread shutdownHook;

    private GuardedProcess(Process command, Process guard) {
        this.command = command;
        this.guard = guard;
        shutdownHook = new Thread(this::endGuard, "rumor-stop-command");
    }

    static GuardedProcess start(String text, Map<String, String> environment, CommandOutput output)
            throws IOException, InterruptedException {
        ProcessBuilder builder = shell(START, text);
        builder.environment().putAll(environment);
        Process command = output.start(builder);
        try (OutputStream permission = command.getOutputStream()) {
            String pid = String.valueOf(command.pid());
            Process guard = shell(START_GUARD, GUARD, "rumor-guard", pid)
                    .redirectError(Redirect.DISCARD)
                    .start();
            if (guard.getInputStream().read() < 0) {
                throw new IOException("cannot start the shell that supervises the command");
            }
            GuardedProcess process = new GuardedProcess(command, guard);
            changeHooks(() -> Runtime.getRuntime().addShutdownHook(process.shutdownHook));
            permission.write('\n');
            return process;
        }
    }

    private static ProcessBuilder shell(String start, String script, String... arguments) {
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", start, "sh", EVALUATE);
        builder.command().addAll(List.of(arguments));
        builder.environment().keySet().removeIf(name -> name.startsWith(HiddenArguments.PREFIX));
        builder.environment().put("RUMOR_SCRIPT", script);
        return builder;
    }

    /// Returns whether the command has finished within this time.
    boolean waitFor(Duration time) throws InterruptedException {
        return command.waitFor(time.toNanos(), TimeUnit.NANOSECONDS);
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

    private void endGuard() {
        try {
            guard.getOutputStream().close();
        } catch (IOException ended) {
            // The pipe is closed already.
        }
        guard.onExit().join();
        // Somebody may have killed the guard.
        command.destroyForcibly();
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
