package dev.rumor.workbench.command;

import dev.rumor.workbench.NodeUnderTest;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A node in a process of its own. One thread writes its input and another one reads its output, so that a node
/// that does not read delays no other node. Like under Maelstrom, the working directory is the temporary
/// directory.
public final class ProcessNode implements NodeUnderTest {

    private static final Path DIRECTORY = Path.of(System.getProperty("java.io.tmpdir"));

    private final String name;
    private final List<String> command;
    private final Path log;
    private final BlockingQueue<Supplier<String>> input = new LinkedBlockingQueue<>();
    private Process process;
    private boolean isKilled;
    private Thread limiter;

    /// @param log the file for standard error
    public ProcessNode(String name, List<String> command, Path log) {
        this.name = name;
        this.command = List.copyOf(command);
        this.log = log;
    }

    @Override
    public void start(Environment environment) {
        Thread.ofPlatform().daemon().name(name + " output").start(() -> run(environment));
    }

    @Override
    public void receive(Supplier<String> line) {
        input.add(line);
    }

    @Override
    public synchronized void kill() {
        isKilled = true;
        limitCpu(1);
        if (process != null) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    @Override
    public synchronized void limitCpu(double share) {
        if (limiter != null) {
            limiter.interrupt();
        }
        limiter = share == 1 ? null : CpuLimit.start(process.toHandle(), share);
    }

    /// Includes all child processes, because a script can start the node.
    @Override
    public synchronized long residentBytes() {
        return process == null
                ? 0
                : Stream.concat(Stream.of(process.toHandle()), process.descendants())
                        .mapToLong(each -> residentBytes(each.pid()))
                        .sum();
    }

    private static long residentBytes(long pid) {
        try (Stream<String> lines = Files.lines(Path.of("/proc/" + pid + "/status"))) {
            return lines.filter(line -> line.startsWith("VmRSS:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                    .sum();
        } catch (IOException ended) {
            return 0;
        }
    }

    private void run(Environment environment) {
        String end;
        try {
            Process newProcess = launch();
            environment.post(environment::started);
            Thread writer = Thread.ofPlatform().daemon().name(name + " input").start(() -> write(newProcess));
            read(newProcess, environment);
            end = "exited with status " + newProcess.waitFor() + "; its standard error is " + log;
            writer.interrupt();
        } catch (IOException | InterruptedException failed) {
            end = "failed: " + failed.getMessage();
        }
        String reason = end;
        environment.post(() -> environment.exited(reason));
    }

    private void read(Process newProcess, Environment environment) throws IOException {
        try (BufferedReader reader = newProcess.inputReader(StandardCharsets.UTF_8)) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                environment.post(environment.parse(line));
            }
        }
    }

    private synchronized Process launch() throws IOException {
        if (isKilled) {
            throw new IOException("stopped before it started");
        }
        process = new ProcessBuilder(command)
                .directory(DIRECTORY.toFile())
                .redirectError(log.toFile())
                .start();
        return process;
    }

    private void write(Process newProcess) {
        try (BufferedWriter writer = newProcess.outputWriter(StandardCharsets.UTF_8)) {
            while (true) {
                writer.write(input.take().get());
                writer.write('\n');
                if (input.isEmpty()) {
                    writer.flush();
                }
            }
        } catch (IOException | InterruptedException ended) {
            // The reading thread reports the end of the process.
        }
    }
}
