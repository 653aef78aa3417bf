package dev.rumor.services.checks;

import dev.rumor.client.shared.GuardedProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/// One run of a script check, with the end of its output.
@NullMarked
final class ScriptProcess {

    private static final int MAX_OUTPUT_BYTES = 4096;
    private static final Duration READ_INTERVAL = Duration.ofMillis(20);

    private final GuardedProcess process;
    private byte[] tail = {};

    ScriptProcess(List<String> args) throws IOException, InterruptedException {
        process = GuardedProcess.check(
                args, all -> all.keySet().removeIf(name -> name.startsWith("RUMOR_") || name.equals("NOTIFY_SOCKET")));
    }

    /// Returns the exit code, or nothing after the timeout. It polls, because a read cannot be interrupted and a
    /// detached child can keep the pipe open. This also slows a script that prints without end.
    OptionalInt await(Duration timeout) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        InputStream output = process.output();
        OptionalInt exitCode;
        do {
            exitCode = process.await(READ_INTERVAL);
            keep(output.readNBytes(output.available()));
        } while (exitCode.isEmpty() && deadline - System.nanoTime() > 0);
        return exitCode;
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

    /// See [GuardedProcess#stop].
    List<ProcessHandle> kill() {
        return process.stop();
    }
}
