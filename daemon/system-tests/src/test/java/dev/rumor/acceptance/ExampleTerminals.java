package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.docs.DocumentationPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs the `console` examples of one page, like a reader who types the commands in terminals.
///
/// A command that keeps running has a terminal of its own until the page ends. If the page repeats the command,
/// the example continues in the same terminal. `^C` stops the command.
///
/// The examples use the default ports from 7400 and 7500, others from 7600 and 7700, and Consul's ports from 8500 and
/// 8600. This class replaces them with free ports.
final class ExampleTerminals implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String INTERRUPT = "^C";
    private static final String HOME = "/home/ada";
    private static final int NODES = 5;

    private static final Pattern KEEPS_RUNNING = Pattern.compile(
            "\\./rumor (cluster|daemon|watch|apply(?!.* --(once|dry-run))|tail(?!.* --limit)).*"
                    + "|curl .*-N.*|(python3 web|venv/bin/python (app|pages|news)|node shop).*",
            Pattern.DOTALL);

    private static final Pattern NODES_START = Pattern.compile("\\./rumor (cluster|daemon).*");

    private static final Pattern PORT = Pattern.compile("\\b(7[4-7]|8[56])0[0-4]\\b");

    /// Consul's ports get the same free ports as those from 7600 and 7700.
    private static final int CONSUL_PORT = 8500;

    private static final int HTTP_OFFSET = 100;
    private static final int CONSUL_OFFSET = 200;

    private final Path directory;
    private final int firstPort = DaemonProcess.firstOfConsecutiveFreePorts(NODES);
    private final Map<String, Program> running = new LinkedHashMap<>();
    private final ExampleOutput expectedOutput = new ExampleOutput();

    /// @param directory the current directory and the home directory of the reader
    ExampleTerminals(Path directory) throws IOException {
        this.directory = directory;
        Files.writeString(directory.resolve(".curlrc"), "silent\nshow-error\n");
        Path launcher = Files.writeString(directory.resolve("rumor"), """
            #!/bin/sh
            case $1 in
                cluster) export RUMOR_BASE_PORT=%1$d ;;
                daemon) export RUMOR_LISTEN=127.0.0.1:%1$d ;;
                *) export RUMOR_NODE=127.0.0.1:%1$d ;;
            esac
            # The reader has a terminal, on which these commands print values.
            case "$* " in
                *' -- '*) ;;
                set* | delete* | import* | deploy* | restore* | revert* | rollout* | 'schema set'*)
                    set -- "$@" --show-values ;;
            esac
            exec '%2$s' "$@"
            """.formatted(firstPort, Program.LAUNCHER));
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    void run(DocumentationPage.Example example) {
        if (KEEPS_RUNNING.matcher(example.command()).matches()) {
            runInBackground(example);
        } else if (example.command().startsWith("./rumor deploy")) {
            // A second attempt would hide the result of the first.
            compare(example);
        } else {
            // A record may need some time to reach the node that the command reads from.
            await().atMost(TIMEOUT).untilAsserted(() -> compare(example));
        }
    }

    /// Runs a command whose output the page does not show. Its first attempt must succeed.
    void runOnce(String command) {
        try (Program program = start(command)) {
            assertThat(program.exitCode())
                    .as(() -> "exit code of " + command + ": " + output(program))
                    .isZero();
        }
    }

    /// Presses Ctrl-C in each terminal whose command still runs.
    void interruptAll() {
        List.copyOf(running.keySet()).forEach(this::interrupt);
    }

    private void interrupt(String command) {
        Program program = running.get(command);
        program.signal("INT");
        assertThat(program.exitCode()).as(command).isZero();
        running.remove(command);
    }

    private void compare(DocumentationPage.Example example) {
        try (Program program = start(example.command())) {
            program.exitCode();
            expectedOutput.check(example, output(program));
        }
    }

    /// The program may print more than the page shows, such as its log.
    private void runInBackground(DocumentationPage.Example example) {
        Program program = running.computeIfAbsent(example.command(), this::start);
        boolean interrupted = example.output().contains(INTERRUPT);
        List<String> expected = example.output().stream()
                .filter(each -> !each.equals(INTERRUPT))
                .toList();
        await().atMost(TIMEOUT).untilAsserted(() -> {
            List<String> output = output(program);
            if (NODES_START.matcher(example.command()).matches()) {
                assertThat(output).anyMatch(line -> line.contains(" ready on "));
            }
            if (!expected.isEmpty()) {
                assertThat(ExampleOutput.normalize(output))
                        .as(example.command())
                        .containsSubsequence(ExampleOutput.normalize(expected));
            }
        });
        if (interrupted) {
            interrupt(example.command());
        }
    }

    private Program start(String command) {
        Matcher port = PORT.matcher(command);
        String actual = expectedOutput.withActualIds(port.replaceAll(match -> String.valueOf(port(match))));
        String replaced = KEEPS_RUNNING.matcher(command).matches() ? "exec " + actual : actual;
        return Program.start(
                directory,
                "env",
                "-u",
                "XDG_STATE_HOME",
                "HOME=" + directory,
                "CONSUL_HTTP_ADDR=127.0.0.1:" + (firstPort + CONSUL_OFFSET),
                "RUMOR_URL=http://127.0.0.1:" + (firstPort + HTTP_OFFSET),
                DocumentationIT.PYTHON_CLIENT,
                "RUMOR_JAVA_OPTS=-XX:TieredStopAtLevel=1 -Duser.name=ada",
                "bash",
                "-c",
                "exec 2>&1; " + replaced);
    }

    private int port(MatchResult match) {
        int port = Integer.parseInt(match.group());
        return firstPort + (port < CONSUL_PORT ? port - 7400 : port - CONSUL_PORT + CONSUL_OFFSET);
    }

    /// The output of a program, with the ports and the home directory that the page uses.
    private List<String> output(Program program) {
        return program.outputLines().stream().map(this::asOnThePage).toList();
    }

    private String asOnThePage(String line) {
        String text = line.replace(directory.toString(), HOME);
        for (int k = 0; k < NODES; k++) {
            for (int offset = k; offset < 400; offset += 100) {
                text = text.replace(String.valueOf(firstPort + offset), String.valueOf(7400 + offset));
            }
        }
        return text;
    }

    @Override
    public void close() {
        running.values().forEach(Program::stop);
    }
}
