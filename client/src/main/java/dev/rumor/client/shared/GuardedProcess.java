package dev.rumor.client.shared;

import dev.rumor.client.internal.DaemonThreads;
import dev.rumor.client.text.HostText;
import dev.rumor.client.text.TerminalText;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A process that ends, with its children, when this process ends. Handlers, jobs, watchers and script checks use it.
///
/// After SIGKILL, this process cannot stop anything. So a shell, the guard, reads from a pipe that only this process
/// holds open. If the pipe closes before the command has finished, the guard stops the command. The scripts must work
/// in dash, bash and BusyBox, whose `kill` does not know `--`.
@NullMarked
public final class GuardedProcess implements AutoCloseable {

    /// Runs the script in a variable. On a command line, `pgrep -f NAME` and `pkill -f NAME` would find their own
    /// shell.
    private static final String EVALUATE = "eval \"unset RUMOR_SCRIPT; $RUMOR_SCRIPT\"";

    /// Waits until the guard exists. With `$2`, the command reads the rest of standard input. With `$3`, it keeps a
    /// terminal.
    ///
    /// A new session is also a process group, in which the guard finds children
    /// whose parent has ended. But it has no terminal, which `sudo` and `ssh` need. A command that keeps the
    /// terminal ignores Ctrl-C, so that its children still have their parent when the guard looks for them.
    private static final String START = """
            read -r _ || exit
            [ "$2" ] || exec </dev/null
            if ! { [ "$3" ] && (: </dev/tty) 2>/dev/null; } && command -v setsid >/dev/null; then
                exec setsid "$0" -c "$1" sh
            fi
            trap '' INT
            exec "$0" -c "$1" sh
            """;

    /// A signal to the process group of this process must not end the guard.
    private static final String START_GUARD = """
            trap '' HUP INT QUIT TERM
            if command -v setsid >/dev/null; then exec setsid "$0" -c "$@"; fi
            exec "$0" -c "$@"
            """;

    /// Guards the process `$1`. A line says that it has finished, and can name a signal for the rest of its group.
    /// Without a line, the group and the descendants get SIGTERM, and SIGKILL after the pauses in `$2`.
    private static final String GUARD = """
            echo
            if read -r signal; then
                [ -z "$signal" ] || kill "-$signal" "-$1"
                exit
            fi
            tree() {
                for pid; do
                    kill -0 "$pid" || continue
                    echo "$pid"
                    [ "$pid" -lt 0 ] || tree $(cat /proc/"$pid"/task/*/children || pgrep -P "$pid")
                done
            }
            all=$(tree "-$1" "$1")
            [ -z "$2" ] || kill -TERM $all
            for pause in $2; do
                sleep "$pause"
                all=$(tree $all | sort -u)
                [ -n "$all" ] || exit
            done
            kill -KILL $all
            """;

    /// The time from SIGTERM to SIGKILL, and the pauses of the guard that fill it.
    public static final Duration STOP_TIME = Duration.ofSeconds(5);

    private static final String STOP_PAUSES = "0.1 0.2 0.7 1 1 1 1";

    /// Chooses standard output and error, and starts the process.
    public interface Launcher {

        Process start(ProcessBuilder builder) throws IOException, InterruptedException;
    }

    private final Process process;

    /// Null on a host without a shell.
    private final @Nullable Process guard;

    private final boolean isCheck;

    private GuardedProcess(Process process, @Nullable Process guard, boolean isCheck) {
        this.process = process;
        this.guard = guard;
        this.isCheck = isCheck;
    }

    /// Starts a shell command. It gets the [#STOP_TIME]. Its background processes continue after its own end,
    /// because they can be daemons.
    ///
    /// @param environment changes the variables of this process
    /// @param input for standard input; the command need not read it
    public static GuardedProcess command(
            String text, Consumer<Map<String, String>> environment, byte[] input, Launcher launcher)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder();
        environment.accept(builder.environment());
        String shell = findShell(builder.environment()).orElseThrow(() -> new IOException("there is no shell"));
        return start(shell, builder, text, input, false, launcher);
    }

    /// Starts a program that runs again and again, and so must leave no process behind. It gets no time to stop.
    /// Without a shell, it has no guard, and only its current descendants can be stopped.
    public static GuardedProcess check(List<String> args, Consumer<Map<String, String>> environment)
            throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(args).redirectErrorStream(true);
        environment.accept(builder.environment());
        Optional<String> shell = findShell(builder.environment());
        if (shell.isPresent()) {
            String text = args.stream().map(TerminalText::shellWord).collect(Collectors.joining(" ", "exec ", ""));
            return start(shell.get(), builder, text, new byte[0], true, ProcessBuilder::start);
        }
        HostText.checkEncodable(builder);
        Process process = builder.start();
        process.getOutputStream().close();
        return new GuardedProcess(process, null, true);
    }

    /// The file `sh` in a directory of `PATH`, or in `/bin`.
    public static Optional<String> findShell(Map<String, String> environment) {
        return Stream.of((environment.getOrDefault("PATH", "") + ":/bin").split(":"))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> new File(directory, "sh"))
                .filter(file -> file.isFile() && file.canExecute())
                .map(File::getAbsolutePath)
                .findFirst();
    }

    private static GuardedProcess start(
            String shell, ProcessBuilder builder, String text, byte[] input, boolean isCheck, Launcher launcher)
            throws IOException, InterruptedException {
        HostText.checkEncodable(builder.command(text));
        builder.command(shell, "-c", START, shell, EVALUATE, input.length == 0 ? "" : "input", isCheck ? "" : "tty");
        builder.environment().put("RUMOR_SCRIPT", text);
        Process process = launcher.start(builder);
        GuardedProcess guarded;
        try {
            guarded = new GuardedProcess(process, startGuard(shell, builder, process, isCheck), isCheck);
        } catch (IOException e) {
            process.getOutputStream().close();
            throw e;
        }
        if (input.length == 0) {
            guarded.permit(input);
        } else {
            DaemonThreads.start("rumor-command-input", () -> guarded.permit(input));
        }
        return guarded;
    }

    private static Process startGuard(String shell, ProcessBuilder command, Process process, boolean isCheck)
            throws IOException {
        String pid = String.valueOf(process.pid());
        ProcessBuilder builder = new ProcessBuilder(
                shell, "-c", START_GUARD, shell, EVALUATE, "rumor-guard", pid, isCheck ? "" : STOP_PAUSES);
        builder.environment().clear();
        Optional.ofNullable(command.environment().get("PATH"))
                .ifPresent(path -> builder.environment().put("PATH", path));
        builder.environment().put("RUMOR_SCRIPT", GUARD);
        Process guard = builder.redirectError(Redirect.DISCARD).start();
        if (guard.getInputStream().read() < 0) {
            throw new IOException("cannot start the shell that supervises the command");
        }
        return guard;
    }

    /// Lets the command begin. Blocks while it does not read its input.
    private void permit(byte[] input) {
        try (OutputStream stream = process.getOutputStream()) {
            stream.write('\n');
            stream.write(input);
        } catch (IOException notRead) {
            // Only the exit code decides whether the command has succeeded.
        }
    }

    /// Returns the exit code, or nothing if the process still runs after this time.
    public OptionalInt await(Duration time) throws InterruptedException {
        return process.waitFor(time.toNanos(), TimeUnit.NANOSECONDS)
                ? OptionalInt.of(process.exitValue())
                : OptionalInt.empty();
    }

    /// Standard output and standard error of a [#check].
    public InputStream output() {
        return process.getInputStream();
    }

    /// Stops a running process and its children, and waits for their end. Any thread can call this.
    ///
    /// @return the processes that it has tried to stop
    public synchronized List<ProcessHandle> stop() {
        List<ProcessHandle> tree = process.isAlive()
                ? Stream.concat(Stream.of(process.toHandle()), process.descendants())
                        .toList()
                : List.of();
        if (guard != null) {
            try (OutputStream pipe = guard.getOutputStream()) {
                if (tree.isEmpty()) {
                    pipe.write((isCheck ? "TERM\n" : "\n").getBytes(StandardCharsets.US_ASCII));
                }
            } catch (IOException ended) {
                // A guard that has ended stops nothing.
            }
            guard.onExit().join();
        }
        // Somebody may have killed the guard. The method of the process would wait for a blocked write of the input.
        tree.forEach(ProcessHandle::destroyForcibly);
        return tree;
    }

    @Override
    public void close() {
        stop();
    }
}
