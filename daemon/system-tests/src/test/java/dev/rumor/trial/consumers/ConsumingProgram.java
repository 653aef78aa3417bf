package dev.rumor.trial.consumers;

import dev.rumor.bench.Processes;
import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A program in Python or Node.js that runs in all rounds, so that its start is not timed.
///
/// It gets one line for each round, with tabs between the fields. It then connects, checks and acknowledges the
/// records,
/// and prints `done` when the server has confirmed the last acknowledgement.
record ConsumingProgram(Processes processes, Process process) {

    static final Path DIRECTORY = Checkout.ROOT.resolve("daemon/system-tests/src/test/clients");

    static ConsumingProgram start(Processes processes, List<String> interpreter, String file) throws IOException {
        return new ConsumingProgram(
                processes,
                processes.start(
                        interpreter, Redirect.PIPE, DIRECTORY.resolve(file).toString()));
    }

    void consume(Object... fields) throws IOException {
        String line = Stream.of(fields).map(String::valueOf).collect(Collectors.joining("\t", "", "\n"));
        process.outputWriter(StandardCharsets.UTF_8).append(line).flush();
        if (!"done".equals(process.inputReader(StandardCharsets.UTF_8).readLine())) {
            throw new IOException("the program has failed: " + processes.lastError(process));
        }
    }
}
