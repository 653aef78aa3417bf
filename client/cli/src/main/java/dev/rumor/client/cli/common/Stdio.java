package dev.rumor.client.cli.common;

import dev.rumor.client.text.TerminalText;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.IntPredicate;

/// Standard input, output and error of a command. Text is always UTF-8.
public final class Stdio {

    private static final int MAX_ANSWER_LENGTH = 100;

    private final InputStream in;
    private final OutputStream rawOut;
    private final OutputStream err;
    private final IntPredicate terminalCheck;
    private final Output out;
    private boolean isOfProcess;

    /// Some CI systems give their jobs a terminal, and record it.
    private boolean isRecorded;

    /// @param terminalCheck returns whether a file descriptor is a terminal: 0 for input, 1 for output, 2 for
    ///     error
    public Stdio(InputStream in, OutputStream out, OutputStream err, IntPredicate terminalCheck) {
        this.in = in;
        this.rawOut = out;
        this.err = err;
        this.terminalCheck = terminalCheck;
        this.out = new Output(out);
    }

    /// The streams of this process. This method does not use `System.out`, which hides failures and uses the
    /// charset of the locale.
    public static Stdio system() {
        Stdio stdio = new Stdio(
                new FileInputStream(FileDescriptor.in),
                new FileOutputStream(FileDescriptor.out),
                new FileOutputStream(FileDescriptor.err),
                Stdio::isTerminal);
        stdio.isRecorded = !System.getenv().getOrDefault("CI", "").matches("(?i)|false|0");
        stdio.isOfProcess = true;
        return stdio;
    }

    /// Uses these streams, and treats them as files or pipes, not as terminals.
    public static Stdio of(InputStream in, OutputStream out, OutputStream err) {
        return new Stdio(in, out, err, descriptor -> false);
    }

    public InputStream in() {
        return in;
    }

    public Output out() {
        return out;
    }

    /// Standard output without the buffer of [#out].
    public OutputStream rawOut() {
        return rawOut;
    }

    /// Call this before a command prints a secret, and before it changes anything.
    public void makeOutputPrivate() {
        if (isOfProcess) {
            Path ofLinux = Path.of("/proc/self/fd/1");
            SecretFile.makePrivate(Files.exists(ofLinux) ? ofLinux : Path.of("/dev/fd/1"), "the output file");
        }
    }

    OutputStream err() {
        return err;
    }

    /// Prints a message on standard error.
    public void printError(String message) {
        writeError("rumor: " + TerminalText.escape(message) + "\n");
    }

    /// Reports an invalid command line or setting, and returns the exit code.
    ///
    /// @param command the words that select it, such as `rumor set`
    public int printUsageError(String command, String message) {
        printError(message);
        writeError("Try '" + command + " --help'.\n");
        return ExitCode.USAGE.number();
    }

    /// Writes text to standard error without changes.
    public void writeError(String text) {
        try {
            err.write(text.getBytes(StandardCharsets.UTF_8));
            err.flush();
        } catch (IOException closed) {
            // The exit code still reports the result.
        }
    }

    /// Whether the command can show progress: standard error must be a terminal, and the output of the command
    /// must not appear on a terminal too.
    public boolean showsProgress(boolean writesOutput) {
        return terminalCheck.test(2) && !(writesOutput && terminalCheck.test(1));
    }

    /// Whether standard input is a terminal.
    public boolean readsFromTerminal() {
        return terminalCheck.test(0);
    }

    /// Whether standard output is a terminal.
    public boolean printsToTerminal() {
        return terminalCheck.test(1);
    }

    /// Whether neither standard output nor standard error is known to end in a log.
    boolean printsOnlyToPerson() {
        return !isRecorded && terminalCheck.test(1) && terminalCheck.test(2);
    }

    /// Whether standard input and standard error are terminals.
    public boolean isInteractive() {
        return terminalCheck.test(0) && terminalCheck.test(2);
    }

    /// Asks a question and waits for an answer.
    ///
    /// @return whether the answer is `y` or `yes`
    public boolean confirm(String question) throws IOException {
        writeError(TerminalText.escape(question) + " [y/N] ");
        StringBuilder line = new StringBuilder();
        for (int letter = in.read();
                letter >= 0 && letter != '\n' && line.length() < MAX_ANSWER_LENGTH;
                letter = in.read()) {
            line.append((char) letter);
        }
        return line.toString().strip().toLowerCase(Locale.ROOT).matches("y|yes");
    }

    /// Java cannot check a single stream. In the usual cases, Linux shows the answer faster than a process can start.
    private static boolean isTerminal(int descriptor) {
        try {
            Path stream = Path.of("/proc/self/fd/" + descriptor);
            String target = Files.readSymbolicLink(stream).toString();
            if (target.startsWith("pipe:") || target.equals("/dev/null") || Files.isRegularFile(stream)) {
                return false;
            }
            return target.startsWith("/dev/pts/") || runTerminalTest(descriptor);
        } catch (IOException otherSystem) {
            return runTerminalTest(descriptor);
        }
    }

    private static boolean runTerminalTest(int descriptor) {
        try {
            Process test = new ProcessBuilder("test", "-t", String.valueOf(descriptor))
                    .inheritIO()
                    .start();
            return test.waitFor() == 0;
        } catch (IOException noSuchProgram) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
