package dev.rumor.acceptance;

import dev.rumor.deploy.Checkout;
import dev.rumor.node.TestTimeout;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/// A process that a test starts, usually the built program. Its output is written to files. It ends at [#close],
/// or at the latest with the JVM of the tests.
public final class Program implements AutoCloseable {

    /// The module `daemon`, where `mvn package` writes the program.
    static final Path HOME = Checkout.ROOT.resolve("daemon");

    static final Path LAUNCHER = HOME.resolveSibling("rumor");

    private static final AtomicInteger COUNTER = new AtomicInteger();
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly)));
    }

    /// A shell without job control starts background jobs with SIGINT ignored, and child processes inherit this
    /// setting. This command restores the default, so that tests can interrupt the program.
    private static final List<String> DEFAULT_SIGNALS = defaultSignals("env", "--default-signal=INT,HUP");

    private final Process process;
    private final Path output;
    private final Path errors;

    private Program(ProcessBuilder builder, Path directory) {
        builder.command(Stream.concat(DEFAULT_SIGNALS.stream(), builder.command().stream())
                .toList());
        int number = COUNTER.incrementAndGet();
        output = directory.resolve(number + ".out");
        errors = directory.resolve(number + ".err");
        builder.redirectOutput(output.toFile()).redirectError(errors.toFile());
        builder.environment().keySet().removeIf(each -> each.startsWith("RUMOR_"));
        try {
            process = builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        RUNNING.add(process);
        process.onExit().thenAccept(RUNNING::remove);
    }

    /// Only GNU env has this option.
    private static List<String> defaultSignals(String... command) {
        try {
            List<String> test =
                    Stream.concat(Stream.of(command), Stream.of("true")).toList();
            boolean works = new ProcessBuilder(test).start().waitFor() == 0;
            return works ? List.of(command) : List.of();
        } catch (IOException missing) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /// Starts `rumor` without the launcher, which would build it again if a source has changed.
    ///
    /// @param directory for its output
    static Program startRumor(Path directory, List<String> jvmOptions, List<String> arguments) {
        return new Program(new ProcessBuilder(JavaOptions.command(jvmOptions, arguments)), directory);
    }

    /// Starts a short-lived command such as `broadcast` or `read`.
    static Program startCommand(Path directory, String... arguments) {
        return startRumor(directory, List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"), List.of(arguments));
    }

    /// Starts an executable file. Its output is written to the same directory.
    public static Program start(Path directory, String file, String... arguments) {
        List<String> command = new ArrayList<>(List.of(file));
        command.addAll(List.of(arguments));
        return new Program(new ProcessBuilder(command).directory(directory.toFile()), directory);
    }

    /// The standard input of the program.
    OutputStream input() {
        return process.getOutputStream();
    }

    /// Waits until the program ends.
    public int exitCode() {
        try {
            if (!process.waitFor(TestTimeout.LIMIT.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError(this + " still runs after " + TestTimeout.LIMIT);
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    Path output() {
        return output;
    }

    Path errors() {
        return errors;
    }

    public List<String> outputLines() {
        return lines(output);
    }

    public List<String> errorLines() {
        return lines(errors);
    }

    /// @param name without SIG
    public void signal(String name) {
        try {
            int exit = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                    .inheritIO()
                    .start()
                    .waitFor();
            if (exit != 0) {
                throw new AssertionError("kill -" + name + " exited with " + exit);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /// Linux only.
    long residentBytes() {
        return lines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .filter(each -> each.startsWith("VmRSS:"))
                .mapToLong(each -> Long.parseLong(each.replaceAll("\\D", "")) << 10)
                .findFirst()
                .orElseThrow();
    }

    /// Stops the program with SIGTERM and waits for its end.
    public void stop() {
        process.destroy();
        exitCode();
    }

    @Override
    public void close() {
        process.destroyForcibly();
        exitCode();
    }

    @Override
    public String toString() {
        return process.info().commandLine().orElse("process " + process.pid());
    }

    public long pid() {
        return process.pid();
    }

    private static List<String> lines(Path file) {
        try {
            // Files.readAllLines would also split at CR.
            String text = Files.readString(file);
            return text.isEmpty() ? List.of() : List.of(text.split("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
