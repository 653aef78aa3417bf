package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.joran.spi.JoranException;
import dev.rumor.client.cli.common.Stdio;
import dev.rumor.client.jobs.JobProgram;
import dev.rumor.deploy.Checkout;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

class CliTest {

    @TempDir
    private Path state;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    /// A daemon configures the log of the whole process, which includes the other tests.
    @AfterEach
    void restoreLogging() throws JoranException {
        resetLogging();
    }

    static void resetLogging() throws JoranException {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        new ContextInitializer(context).autoConfig();
    }

    @ParameterizedTest
    @ValueSource(strings = {"version", "--version"})
    void theVersionIsOneLine(String line) {
        assertThat(run(line)).isZero();
        assertThat(out()).matches("rumor [0-9]+\\.[0-9]+\\.[0-9]+.*\n");
        assertThat(err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--help",
                "help",
                "help daemon",
                "daemon --help",
                "cluster -h",
                "maelstrom --help",
                "version --help",
                "data accept-loss --help",
                "data new-identity --help",
                "data take-over --help",
                "consul check --help",
                "broadcast --help",
                "read --help",
                "members --help",
                "status --help"
            })
    void theHelpOfEachCommandListsTheExitCodes(String line) {
        assertThat(run(line.split(" "))).isZero();
        assertThat(out()).contains("Usage: rumor").contains("3   node unreachable");
        assertThat(err()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "--help"})
    void theHelpListsEachCommandInExactlyOneGroup(String line) {
        List<String> commands = RumorCommand.commandLine(Stdio.system(), Map.of()).getSubcommands().values().stream()
                .filter(each -> !each.getCommandSpec().usageMessage().hidden())
                .map(each -> each.getCommandName())
                .toList();

        assertThat(run(line)).isZero();
        assertThat(out())
                .containsSubsequence(
                        "\nSend and receive:\n  broadcast ",
                        "\nUse keys:\n",
                        "\nGo to production:\n",
                        "\nConfigure programs:\n",
                        "\nFind services:\n",
                        "\nOperate:\n");
        assertThat(out().lines().filter(each -> each.matches("  [a-z].*")).map(each -> each.split(" +")[1]))
                .startsWith("cluster", "daemon")
                .containsExactlyInAnyOrderElementsOf(commands);
    }

    @Test
    void theHelpOfClusterNamesATemporaryDirectoryAsTheDefault() {
        assertThat(run("cluster", "--help")).isZero();
        assertThat(out().replaceAll("\\s+", " "))
                .contains("--data-dir=DIR Directory for the records.", "Default: a temporary directory.");
    }

    @Test
    void anInvalidSettingIsAnErrorWithExitCode2() {
        assertThat(run("daemon", "--fanout", "99")).isEqualTo(2);
        assertThat(err()).isEqualTo("""
            rumor: --fanout: must be 1 to 64, not '99'
            Try 'rumor daemon --help'.
            """);
        assertThat(out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "nonsense",
                "daemon --nonsense",
                "daemon --listen 0.0.0.0:7400",
                "daemon --config /nowhere/rumor.properties",
                "daemon stray",
                "maelstrom --workload nonsense",
                "maelstrom --delivery-budget 2m",
                "maelstrom --fanout",
                "maelstrom stray",
                "cluster --nodes 0",
                "cluster --nodes 65",
                "cluster --nodes 5 --base-port 65533",
                "cluster --nodes 5 --dns 65533",
                "cluster --datacenter a.b",
                "cluster --datacenter service",
                "cluster --send-interval 0",
                "cluster --send-interval 25h",
                "cluster --ephemeral --data-dir /nowhere",
                "daemon --ephemeral --data-dir /nowhere",
                "daemon --data-dir",
                "daemon --nodes 5"
            })
    void anInvalidCommandLineIsAnErrorWithExitCode2(String line) {
        assertThat(run(line.isEmpty() ? new String[0] : line.split(" "))).isEqualTo(2);
        assertThat(err()).startsWith("rumor: ").doesNotContain("\tat ");
        assertThat(out()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        nonsense              | unknown command 'nonsense': the commands are daemon, cluster, maelstrom, simulate,
        help nonsense         | unknown command 'nonsense': the commands are daemon,
        deamon                | unknown command 'deamon': did you mean daemon?
        daemon --fannout 3    | daemon has no option --fannout: did you mean --fanout?
        daemon --fanout       | --fanout needs a value: NUMBER
        daemon --insecure=yes | --insecure takes no value
        daemon stray          | unexpected argument 'stray': daemon takes only options
        cluster --nodes 65    | --nodes: must be 1 to 64, not '65'
        """)
    void theErrorNamesTheProblemAndTheSolution(String line, String message) {
        assertThat(run(line.split(" "))).isEqualTo(2);
        assertThat(err())
                .startsWith("rumor: " + message)
                .contains("\nTry 'rumor ")
                .doesNotContain("warm-up");
    }

    @Test
    void theErrorForAnInvalidVariableNamesIt() {
        assertThat(run(Map.of("RUMOR_FANOUT", "0"), "daemon")).isEqualTo(2);
        assertThat(err()).startsWith("rumor: RUMOR_FANOUT: must be 1 to 64, not '0'");
    }

    @Test
    void theErrorForAMisspeltVariableSuggestsTheRightOne() {
        assertThat(run(Map.of("RUMOR_NODES", "a:1"), "daemon")).isEqualTo(2);
        assertThat(err()).startsWith("rumor: unknown environment variable RUMOR_NODES: did you mean RUMOR_NODE?\n");
    }

    @Test
    void theVariablesOfSimilarProgramsHaveTheLowestPriority() {
        Map<String, String> environment =
                Map.of("NUM_GOROUTINES", "many", "RUMOR_NODES", "lots", "START_PORT", "0", "RUMOR_CLUSTER", "c1");
        assertThat(run(environment, "cluster", "--nodes", "all")).isEqualTo(2);
        assertThat(run(environment, "cluster")).isEqualTo(2);
        assertThat(err())
                .contains(
                        "rumor: --nodes: must be 1 to 64, not 'all'",
                        "rumor: RUMOR_NODES: must be 1 to 64, not 'lots'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        NUM_GOROUTINES    | 65    | must be 1 to 64, not '65'
        START_PORT        | 65432 | must be 0 to 65431, not '65432'
        NUM_NODES_TO_SEND | 0     | must be 1 to 64, not '0'
        SEND_INTERVAL     | 0.0   | must be 1ms to 24h, or a number of seconds such as 0.5, not '0.0'
        SEND_INTERVAL     | 86401 | must be 1ms to 24h, or a number of seconds such as 0.5, not '86401'
        """)
    void theErrorForAnInvalidVariableOfASimilarProgramNamesIt(String variable, String value, String message) {
        assertThat(run(Map.of(variable, value), "cluster")).isEqualTo(2);
        assertThat(err()).startsWith("rumor: " + variable + ": " + message);
    }

    @Test
    void aPortInUseIsAnErrorWithExitCode1() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            assertThat(run("daemon", "--name", "n1", "--listen", address)).isEqualTo(1);
            assertThat(err()).contains("rumor: cannot listen on " + address + ": the port is in use\n");
            assertThat(run("cluster", "--base-port", "" + taken.getLocalPort())).isEqualTo(1);
            assertThat(err()).endsWith(address + ": the port is in use; choose other ports with --base-port\n");
        }
    }

    @Test
    void anAddressOfAnotherMachineIsAnErrorWithExitCode1() {
        assertThat(run("daemon", "--insecure", "--listen", "192.0.2.1:7400")).isEqualTo(1);
        assertThat(err()).contains("rumor: cannot listen on 192.0.2.1:7400: this machine has no such address\n");
    }

    @Test
    void anUnknownHostIsAnErrorWithExitCode1() {
        assertThat(run("daemon", "--listen", "no.such.host.invalid:7400")).isEqualTo(1);
        assertThat(err()).contains("cannot listen on no.such.host.invalid:7400: the host has no address");
    }

    @Test
    void theErrorForADataDirectoryOfAnotherNodeNamesBothNodes() throws IOException {
        write("node", "format=1\nname=n1\n");
        assertThat(run("daemon", "--name", "n2", "--data-dir", state.toString()))
                .isEqualTo(1);
        assertThat(err())
                .endsWith("rumor: the data directory " + state
                        + " belongs to node 'n1', not to 'n2': omit the name, or use another directory\n");
    }

    @Test
    void aDataDirectoryWithANewerFormatIsRefused() throws IOException {
        write("node", "format=99\nname=n1\n");
        assertDirectoryRefused(
                "was written by a newer version of Rumor: it has format 99, and this version supports up to 8");
    }

    @Test
    void aDirectoryWithOtherFilesIsNotUsedForData() throws IOException {
        write("thesis.tex", "");
        assertDirectoryRefused(
                "was not created by Rumor: it contains 'thesis.tex', but no file 'node'; use an empty directory");
        assertThat(state).isDirectoryNotContaining("glob:**node*");
    }

    /// The launcher starts these commands with a short class path. A command that it does not list starts
    /// slowly.
    @Test
    void theLauncherListsEveryClientCommand() {
        Stdio stdio = Stdio.of(new ByteArrayInputStream(new byte[0]), out, err);
        assertThat(Checkout.read("rumor"))
                .contains(String.join(" | ", JobProgram.commands(stdio).keySet()) + " | client-warm-up)");
    }

    @Test
    void aFileInPlaceOfTheDataDirectoryIsRefused() throws IOException {
        state = write("file", "");
        assertDirectoryRefused("cannot be used: it is a file");
        state = state.resolve("below");
        assertDirectoryRefused("cannot be used: Not a directory");
    }

    private Path write(String name, String content) throws IOException {
        return Files.writeString(state.resolve(name), content);
    }

    /// The directory is checked before the node listens, so the port that is in use does not matter.
    private void assertDirectoryRefused(String problem) throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String listen = "127.0.0.1:" + taken.getLocalPort();
            assertThat(run("daemon", "--listen", listen, "--data-dir", state.toString()))
                    .isEqualTo(1);
            assertThat(err()).endsWith("rumor: the data directory " + state + " " + problem + "\n");
        }
    }

    private int run(String... arguments) {
        return run(Map.of(), arguments);
    }

    private int run(Map<String, String> environment, String... arguments) {
        Stdio stdio = Stdio.of(new ByteArrayInputStream(new byte[0]), out, err);
        Map<String, String> all = new HashMap<>(environment);
        all.put("XDG_STATE_HOME", state.toString());
        return RumorCommand.commandLine(stdio, all).execute(arguments);
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }
}
