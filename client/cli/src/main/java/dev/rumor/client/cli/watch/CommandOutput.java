package dev.rumor.client.cli.watch;

import dev.rumor.client.cli.files.FileWrites;
import dev.rumor.client.internal.DaemonThreads;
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

/// Connects the output of one command.
///
/// A daemon that the command starts inherits its streams, and would get SIGPIPE if their reader ended with the command
/// or with this process. So a stream that this process reads is a pipe to a `tee`, which runs until the last
/// writer has closed the pipe. This process reads only a copy, and `tee` continues without it.
@NullMarked
final class CommandOutput implements AutoCloseable {

    /// A signal to the process group of this process must not end `tee`.
    private static final String TEE = """
            trap '' HUP INT QUIT TERM PIPE
            cd /
            if command -v setsid >/dev/null; then exec setsid tee /dev/fd/3; fi
            exec tee /dev/fd/3
            """;

    /// Keeps a part of the output. Any thread can call it.
    interface Receiver {

        void add(byte[] bytes, int count);

        /// The rest of the output is missing.
        void fail(String reason);
    }

    private enum Mode {
        INHERITED,
        COPIED,
        FILE,
        REPLY
    }

    private final Mode mode;

    /// The file, or the directory for the named pipes.
    private final Path path;

    private final Receiver receiver;
    private final Semaphore endedCopies = new Semaphore(0);

    /// Opening one end of a named pipe waits for the other end. These files are both ends.
    private final List<RandomAccessFile> openPipes = new ArrayList<>();

    private final List<File> temporaryFiles = new ArrayList<>();
    private int copies;
    private volatile boolean isClosed;

    private CommandOutput(Mode mode, Path path, Receiver receiver) {
        this.mode = mode;
        this.path = path;
        this.receiver = receiver;
    }

    /// Both streams are those of this process.
    static CommandOutput inherited() {
        return new CommandOutput(Mode.INHERITED, temporaryDirectory(), new LastLines());
    }

    /// Both streams go to those of this process, and to the receiver.
    static CommandOutput copied(Receiver receiver) {
        return copied(receiver, temporaryDirectory());
    }

    static CommandOutput copied(Receiver receiver, Path temporaryDirectory) {
        return new CommandOutput(Mode.COPIED, temporaryDirectory, receiver);
    }

    /// Both streams go to a private file, and the receiver gets its end.
    static CommandOutput toFile(Path file, Receiver receiver) {
        return new CommandOutput(Mode.FILE, file, receiver);
    }

    /// Standard output goes only to the receiver.
    static CommandOutput asReply(Receiver receiver) {
        return new CommandOutput(Mode.REPLY, temporaryDirectory(), receiver);
    }

    private static Path temporaryDirectory() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    /// Starts the command, also on a host that cannot create the pipes.
    Process start(ProcessBuilder command) throws IOException, InterruptedException {
        command.redirectOutput(Redirect.INHERIT).redirectError(Redirect.INHERIT);
        if (mode == Mode.INHERITED) {
            return command.start();
        } else if (mode == Mode.REPLY) {
            return startWithReply(command);
        } else if (mode == Mode.FILE) {
            // A new file, because a daemon of an earlier command can still write to the old one.
            FileWrites.replacePrivately(path, new byte[0]);
            return command.redirectErrorStream(true)
                    .redirectOutput(path.toFile())
                    .start();
        }
        try {
            try {
                redirect(command);
            } catch (IOException e) {

                receiver.fail("only the log of the watcher has the output: " + FileWrites.message(e));
            }
            return command.start();
        } finally {
            temporaryFiles.forEach(File::delete);
            for (RandomAccessFile pipe : openPipes) {
                pipe.close();
            }
        }
    }

    /// A single stream needs no named pipe, and so no writable directory.
    private Process startWithReply(ProcessBuilder command) throws IOException {
        List<Process> both = ProcessBuilder.startPipeline(
                List.of(command.redirectOutput(Redirect.PIPE), shell(command, "exec 3>&1 >/dev/null 2>&1\n" + TEE)));
        follow(both.get(1).getInputStream());
        return both.get(0);
    }

    private void redirect(ProcessBuilder command) throws IOException, InterruptedException {
        File directory = Files.createTempDirectory(path, "rumor-exec").toFile();
        File out = new File(directory, "out");
        File err = new File(directory, "err");
        temporaryFiles.addAll(List.of(out, err, directory));
        ProcessBuilder create = shell(command, "command -v tee && exec mkfifo -m 600 out err");
        if (create.directory(directory).start().waitFor() != 0) {
            throw new IOException("tee is missing, or mkfifo fails in " + path);
        }
        follow(tee(command, out, "3>&2")
                .redirectOutput(Redirect.INHERIT)
                .start()
                .getErrorStream());
        follow(tee(command, err, "3>&1 >&2")
                .redirectError(Redirect.INHERIT)
                .start()
                .getInputStream());
        command.redirectOutput(out).redirectError(err);
    }

    /// @param redirections connect descriptor 1 to the inherited stream, and descriptor 3 to this process
    private ProcessBuilder tee(ProcessBuilder command, File pipe, String redirections) throws IOException {
        openPipes.add(new RandomAccessFile(pipe, "rw"));
        return shell(command, "exec " + redirections + " 2>/dev/null\n" + TEE).redirectInput(pipe);
    }

    /// Runs the script in the same shell as the command.
    private static ProcessBuilder shell(ProcessBuilder command, String script) {
        return new ProcessBuilder(command.command().get(0), "-c", script);
    }

    private void follow(InputStream copy) {
        DaemonThreads.start("rumor-command-output", () -> read(copy));
        copies++;
    }

    private void read(InputStream copy) {
        try (copy) {
            byte[] buffer = new byte[8192];
            for (int count = copy.read(buffer); count >= 0 && !isClosed; count = copy.read(buffer)) {
                receiver.add(buffer, count);
            }
        } catch (IOException e) {
            receiver.fail("cannot read the rest of the output: " + e.getMessage());
        } finally {
            endedCopies.release();
        }
    }

    /// Waits until the receiver has the end of the output.
    ///
    /// @param limit is needed because a background process can keep the streams open
    void await(Duration limit) throws IOException, InterruptedException {
        if (mode == Mode.FILE) {
            try (InputStream in = Files.newInputStream(path)) {
                in.skipNBytes(Math.max(0, Files.size(path) - LastLines.MAX_BYTES));
                byte[] end = in.readNBytes(LastLines.MAX_BYTES);
                receiver.add(end, end.length);
            }
        }
        endedCopies.tryAcquire(copies, limit.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
