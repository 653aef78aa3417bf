package dev.rumor.client.cli.watch;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Passes the output of one command to the streams of this process, and keeps its last lines.
///
/// A daemon that the command starts inherits its streams, and would get SIGPIPE if their reader ended with the
/// watcher. So each stream is a named pipe to a `tee`, which runs until the last writer has closed the pipe. This
/// process reads only a copy, and `tee` continues without it.
@NullMarked
final class CommandOutput implements AutoCloseable {

    /// A signal to the process group of the watcher must not end `tee`.
    private static final String TEE = """
            trap '' HUP INT QUIT TERM PIPE
            cd /
            if command -v setsid >/dev/null; then exec setsid tee /dev/fd/3; fi
            exec tee /dev/fd/3
            """;

    private final Path temporaryDirectory;
    private final @Nullable Path file;
    private final LastLines lines = new LastLines();
    private final Semaphore endedCopies = new Semaphore(0);

    /// Opening one end of a named pipe waits for the other end. These files are both ends.
    private final List<RandomAccessFile> openPipes = new ArrayList<>();

    private final List<File> temporaryFiles = new ArrayList<>();
    private int copies;
    private volatile boolean isClosed;

    CommandOutput(Path temporaryDirectory) {
        this(temporaryDirectory, null);
    }

    /// @param file replaces the streams of this process
    CommandOutput(Path temporaryDirectory, @Nullable Path file) {
        this.file = file;
        this.temporaryDirectory = temporaryDirectory;
    }

    /// Starts the command, also on a host that cannot create the pipes.
    Process start(ProcessBuilder command) throws IOException, InterruptedException {
        if (file != null) {
            // A new file, because a daemon of an earlier command can still write to the old one.
            FileWrites.replacePrivately(file, new byte[0]);
            return command.redirectErrorStream(true)
                    .redirectOutput(file.toFile())
                    .start();
        }
        try {
            try {
                redirect(command);
            } catch (IOException e) {
                command.redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT);
                lines.add("rumor: only the log of the watcher has the output: " + FileWrites.message(e));
            }
            return command.start();
        } finally {
            temporaryFiles.forEach(File::delete);
            for (RandomAccessFile pipe : openPipes) {
                pipe.close();
            }
        }
    }

    private void redirect(ProcessBuilder command) throws IOException, InterruptedException {
        File directory =
                Files.createTempDirectory(temporaryDirectory, "rumor-exec").toFile();
        File out = new File(directory, "out");
        File err = new File(directory, "err");
        temporaryFiles.addAll(List.of(out, err, directory));
        ProcessBuilder create = new ProcessBuilder("sh", "-c", "command -v tee && exec mkfifo -m 600 out err");
        if (create.directory(directory).start().waitFor() != 0) {
            throw new IOException("tee is missing, or mkfifo fails in " + temporaryDirectory);
        }
        follow(tee(out, "3>&2").redirectOutput(Redirect.INHERIT).start().getErrorStream());
        follow(tee(err, "3>&1 >&2").redirectError(Redirect.INHERIT).start().getInputStream());
        command.redirectOutput(out).redirectError(err);
    }

    /// @param redirections connect descriptor 1 to the inherited stream, and descriptor 3 to this process
    private ProcessBuilder tee(File pipe, String redirections) throws IOException {
        openPipes.add(new RandomAccessFile(pipe, "rw"));
        return new ProcessBuilder("sh", "-c", "exec " + redirections + " 2>/dev/null\n" + TEE).redirectInput(pipe);
    }

    private void follow(InputStream copy) {
        Thread reader = new Thread(() -> read(copy), "rumor-command-output");
        reader.setDaemon(true);
        reader.start();
        copies++;
    }

    private void read(InputStream copy) {
        try (copy) {
            byte[] buffer = new byte[8192];
            for (int count = copy.read(buffer); count >= 0 && !isClosed; count = copy.read(buffer)) {
                lines.add(buffer, count);
            }
        } catch (IOException e) {
            lines.add("rumor: cannot read the rest of the output: " + e.getMessage());
        } finally {
            endedCopies.release();
        }
    }

    /// Waits for the end of the output, and returns its last lines.
    ///
    /// @param limit is needed because a background process can keep the streams open
    String await(Duration limit) throws IOException, InterruptedException {
        if (file != null) {
            try (InputStream in = Files.newInputStream(file)) {
                in.skipNBytes(Math.max(0, Files.size(file) - LastLines.MAX_BYTES));
                byte[] end = in.readNBytes(LastLines.MAX_BYTES);
                lines.add(end, end.length);
            }
        }
        endedCopies.tryAcquire(copies, limit.toNanos(), TimeUnit.NANOSECONDS);
        return lines.text();
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
