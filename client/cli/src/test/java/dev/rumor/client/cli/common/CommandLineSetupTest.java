package dev.rumor.client.cli.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.ReservedPorts;
import dev.rumor.client.cli.Cli;
import dev.rumor.client.cli.Cli.Result;
import dev.rumor.client.text.Suggestion;
import dev.rumor.proto.client.v2.ClientRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CommandLineSetupTest {

    @ParameterizedTest
    @ValueSource(strings = {"broadcast", "read", "members", "status", "leave", "evict"})
    void helpGoesToStandardOutputAndListsTheExitCodes(String command) {
        Result help = Cli.run(command, "--help");
        assertThat(help.code()).isZero();
        assertThat(help.err()).isEmpty();
        assertThat(help.out())
                .startsWith("Usage: rumor " + command)
                .contains("--node", "RUMOR_NODE", "--timeout", "Exit codes:")
                .contains("0   success\n", "1   failed", "2   invalid", "3   node unreachable", "4   timeout");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "broadcast one two           | unexpected argument 'two': "
                        + "broadcast takes only one TEXT; put text with spaces in quotes",
                "broadcast -x                | broadcast has no option -x: "
                        + "put -- before a text that starts with a dash",
                "broadcast --topik t x       | broadcast has no option --topik: did you mean --topic?",
                "broadcast x --file f        | TEXT and --file cannot be combined",
                "broadcast --wait none x     | --wait: 'none' is not valid: "
                        + "use local, majority, all, handled or a number of members",
                "broadcast --wait 0 x        | --wait: the number of members must be 1 to 65536, not 0",
                "broadcast --within 5 x      | --within: '5' is not a duration "
                        + "from 1ms to 24h: use a number with ms, s, m or h, as in 500ms",
                "broadcast --within 5s x     | --within needs --wait with majority, all or a number of members",
                "broadcast --json --quiet x  | --json and --quiet cannot be combined",
                "status n1                   | ID: 'n1' is not a record id: "
                        + "use an id that broadcast or set has printed, as in web-1~0k3f9x/e3k9x0a1b2c4",
                "status n1~00000a/000000000001 x | unexpected argument 'x': status takes only one ID",
                "read --limit 0              | --limit: must be 1 or more, not '0'",
                "read --limit x              | --limit: must be 1 or more, not 'x'",
                "read --nod x                | read has no option --nod: did you mean --node?",
                "read stray                  | unexpected argument 'stray': read takes only options",
                "read --topic                | --topic needs a value: TOPIC",
                "read --topic --json         | --topic needs a value: TOPIC",
                "read --json=yes             | --json takes no value",
                "read --json --json          | --json is given more than once",
                "members --node n1:x         | --node: 'n1:x' is not an address: "
                        + "use HOST or HOST:PORT, and brackets for IPv6, as in [::1]:7400",
                "evict --yes                 | evict needs NAME",
                "get                         | get needs KEY",
                "delete                      | delete needs KEY",
                "set                         | set needs KEY",
                "set motd hello world        | unexpected argument 'world': "
                        + "set takes only one KEY and one VALUE; put text with spaces in quotes",
                "evict n3 n4                 | unexpected argument 'n4': evict takes only one NAME",
                "leave n3                    | unexpected argument 'n3': leave takes only options",
                "leave --within 3            | --within: '3' is not a duration "
                        + "from 1ms to 24h: use a number with ms, s, m or h, as in 500ms",
                "status --timeout 3          | --timeout: '3' is not a duration "
                        + "from 1ms to 24h: use a number with ms, s, m or h, as in 500ms",
            })
    void anInvalidCommandLineCausesOneMessageAndExitCodeTwo(String line, String message) {
        Result result = Cli.run(line.strip().split(" +"));
        String command = line.split(" ")[0];
        assertThat(result.err()).startsWith("rumor: " + message + "\n").contains("'rumor " + command + " --help'");
        assertThat(result.err()).doesNotContain("Exception", "\tat ");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "readd, : did you mean read?",
        "brodcast, : did you mean broadcast?",
        "memebrs, : did you mean members?",
        "tail, ''",
        "-n, ''",
        "'', ''"
    })
    void onlySimilarWordsAreSuggested(String word, String suggestion) {
        assertThat(Suggestion.of(word, List.of("broadcast", "read", "members", "--node", "-h")))
                .isEqualTo(suggestion);
    }

    @Test
    void aTopicAboveTheLimitIsAnInvalidOption() {
        Result result = Cli.run("broadcast", "--topic", "ä".repeat(128), "x");
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).startsWith("rumor: --topic: must have at most 255 bytes, not 256\n");
    }

    @Test
    void anUnreachableDaemonCausesExitCodeThree() throws IOException {
        String unused = ReservedPorts.address();
        assertThat(Cli.run("members", "--node", unused))
                .satisfies(result -> assertThat(result.err())
                        .startsWith("rumor: cannot reach " + unused + ": ")
                        .endsWith("; is a daemon running there?\n"))
                .returns(3, Result::code);
    }

    @Test
    void anUnknownHostCausesExitCodeThree() {
        assertThat(Cli.run("members", "--node", "no.such.host.invalid:7400"))
                .isEqualTo(new Result(3, "", "rumor: cannot reach no.such.host.invalid:7400: unknown host\n"));
    }

    @Test
    void anHttpServerCausesExitCodeOne() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            new Thread(() -> answer(server, "HTTP/1.1 400 Bad Request\r\n\r\n")).start();
            String address = "127.0.0.1:" + server.getLocalPort();
            assertThat(Cli.run("members", "--node", address))
                    .isEqualTo(new Result(
                            1,
                            "",
                            "rumor: " + address + " answered with HTTP: use the port of --listen, 7400 by default\n"));
        }
    }

    private static void answer(ServerSocket server, String answer) {
        try (Socket socket = server.accept()) {
            socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().readAllBytes();
        } catch (IOException closed) {
            // The client has closed the connection.
        }
    }

    @Test
    void aDaemonThatDoesNotAnswerCausesExitCodeFour() {
        try (FakeDaemon daemon = FakeDaemon.start().on(ClientRequest.AskedCase.STATUS, (request, connection) -> {})) {
            assertThat(Cli.run(daemon, "", "status", "--timeout", "50ms"))
                    .isEqualTo(new Result(4, "", "rumor: no answer from " + daemon.address() + " within 50 ms\n"));
        }
    }

    @Test
    void messagesOfADaemonCannotControlTheTerminal() {
        try (FakeDaemon daemon = FakeDaemon.start()) {
            daemon.on(
                    ClientRequest.AskedCase.STATUS,
                    (request, connection) -> connection.reply(request, FakeDaemon.failure("no\u001b[2J\nway", 0)));
            assertThat(Cli.run(daemon, "", "status")).isEqualTo(new Result(1, "", "rumor: no\\u001b[2J\\nway\n"));
        }
    }
}
