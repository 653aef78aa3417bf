package dev.rumor.services.checks;

import dev.rumor.client.text.TerminalText;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// One run of a script check, with all processes that it starts.
@NullMarked
final class ScriptProcess {

    /// Leads a new process group, which also has the children whose parent has ended. The background job kills the
    /// group when the daemon closes the pipe, so this works even after a SIGKILL of the daemon.
    private static final String SUPERVISOR = """
            exec 3<&0 </dev/null 2>/dev/null
            (trap '' TERM; read -r _ <&3; kill -s KILL 0) >/dev/null &
            trap : TERM
            (exec "$@" 2>&1 3<&-)
            code=$?
            trap '' TERM
            kill -s TERM 0
            kill -s KILL $!
            wait
            exit $code
            """;

    /// Has the supervisor and the arguments. On a command line, `pgrep -f NAME` would find the supervisor, and pass.
    private static final String VARIABLE = "RUMOR_SCRIPT";

    /// Empty on macOS and in the container image.
    private static final List<String> PREFIX = Stream.of("/usr/bin/setsid", "/bin/setsid")
            .filter(setsid -> new File(setsid).canExecute() && new File("/bin/sh").canExecute())
            .limit(1)
            .flatMap(setsid -> Stream.of(setsid, "/bin/sh", "-c", "eval \"$" + VARIABLE + "\"", "rumor-check"))
            .toList();

    private static final int MAX_OUTPUT_BYTES = 4096;
    private static final Duration READ_INTERVAL = Duration.ofMillis(20);

    private final Process process;
    private byte[] tail = {};

    ScriptProcess(List<String> args) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(PREFIX.isEmpty() ? args : PREFIX);
        builder.environment().keySet().removeIf(name -> name.startsWith("RUMOR_") || name.equals("NOTIFY_SOCKET"));
        if (!PREFIX.isEmpty()) {
            builder.environment().put(VARIABLE, "unset " + VARIABLE + "; set -- " + quote(args) + "\n" + SUPERVISOR);
        }
        process = builder.redirectErrorStream(true).start();
        if (PREFIX.isEmpty()) {
            closeInput();
        }
    }

    private static String quote(List<String> args) {
        return args.stream().map(TerminalText::shellWord).collect(Collectors.joining(" "));
    }

    /// Returns the exit code, or nothing after the timeout. It polls, because a read cannot be interrupted and a
    /// detached child can keep the pipe open. This also slows a script that prints without end.
    OptionalInt await(Duration timeout) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        InputStream output = process.getInputStream();
        do {
            boolean hasEnded = process.waitFor(READ_INTERVAL);
            keep(output.readNBytes(output.available()));
            if (hasEnded) {
                return OptionalInt.of(process.exitValue());
            }
        } while (deadline - System.nanoTime() > 0);
        return OptionalInt.empty();
    }

    private void keep(byte[] more) {
        byte[] all = ByteBuffer.allocate(tail.length + more.length)
                .put(tail)
                .put(more)
                .array();
        tail = Arrays.copyOfRange(all, Math.max(0, all.length - MAX_OUTPUT_BYTES), all.length);
    }

    /// The end of standard output and standard error.
    String output() {
        return new String(tail, StandardCharsets.UTF_8).strip();
    }

    /// Kills a running script with its group, and the descendants that have left the group. Returns the processes
    /// that it has found.
    List<ProcessHandle> kill() {
        if (!process.isAlive()) {
            return List.of();
        }
        List<ProcessHandle> tree = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        if (!PREFIX.isEmpty()) {
            closeInput();
            process.onExit().completeOnTimeout(process, 2, TimeUnit.SECONDS).join();
        }
        tree.forEach(ProcessHandle::destroyForcibly);
        return tree;
    }

    private void closeInput() {
        try {
            process.getOutputStream().close();
        } catch (IOException ended) {
            // The pipe is closed already.
        }
    }
}
