package dev.rumor.bench;

import dev.rumor.client.Address;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Starts the processes of a benchmark, and stops them.
public final class Processes implements AutoCloseable {
    private static final Pattern READY = Pattern.compile("rumor \\S+ ready on (\\S+) .*?(?:, HTTP on (\\S+)\\))?");

    public record Daemon(Process process, Address address, Optional<Address> http) {}

    private final List<String> rumor;
    private final Path directory;

    /// The running processes, with the files for their errors.
    private final Map<Process, Path> running = new ConcurrentHashMap<>();

    /// @param rumor the command that starts Rumor, without arguments
    /// @param directory an empty directory for the data and the output of the processes
    public Processes(List<String> rumor, Path directory) {
        this.rumor = List.copyOf(rumor);
        this.directory = directory;
    }

    public List<String> rumor() {
        return rumor;
    }

    public Path directory() {
        return directory;
    }

    /// Returns when the daemon is ready.
    ///
    /// @throws IOException with a sentence for the user if the daemon fails
    public Daemon startDaemon(Map<String, String> settings) throws IOException {
        Stream<String> options = settings.entrySet().stream().map(each -> "--" + each.getKey() + "=" + each.getValue());
        Process process = start(
                rumor,
                Redirect.PIPE,
                Stream.concat(Stream.of("daemon"), options).toArray(String[]::new));
        String line = process.inputReader(StandardCharsets.UTF_8).readLine();
        Matcher ready = READY.matcher(line == null ? "" : line);
        if (!ready.matches()) {
            throw new IOException("the daemon did not start: " + lastError(process));
        }
        return new Daemon(
                process,
                Address.parse(ready.group(1)),
                Optional.ofNullable(ready.group(2)).map(Address::parse));
    }

    /// Runs a program until its end.
    public void run(List<String> program, String... arguments) throws IOException, InterruptedException {
        Process process = start(program, Redirect.DISCARD, arguments);
        if (process.waitFor() != 0) {
            throw new IOException("'" + String.join(" ", arguments) + "' exited with code " + process.exitValue() + ": "
                    + lastError(process));
        }
        running.remove(process);
    }

    public Process start(List<String> program, Redirect output, String... arguments) throws IOException {
        Path errors = Files.createTempFile(directory, "process", ".err");
        ProcessBuilder builder = new ProcessBuilder(Stream.concat(program.stream(), Arrays.stream(arguments))
                        .toList())
                .redirectOutput(output)
                .redirectError(errors.toFile());
        // Other settings of the user would change the result. Options for the JVM remain, to compare their effect.
        builder.environment().keySet().removeIf(each -> each.startsWith("RUMOR_") && !each.equals("RUMOR_JAVA_OPTS"));
        Process process = builder.start();
        running.put(process, errors);
        return process;
    }

    public String lastError(Process process) throws IOException {
        Path errors = running.get(process);
        List<String> lines = errors == null ? List.of() : Files.readAllLines(errors);
        return lines.isEmpty() ? "no error message" : lines.getLast();
    }

    /// Stops all processes. More can be started afterwards.
    @Override
    public void close() {
        List<Process> all = List.copyOf(running.keySet());
        all.forEach(Process::destroy);
        all.forEach(each -> running.remove(each.onExit().join()));
    }
}
