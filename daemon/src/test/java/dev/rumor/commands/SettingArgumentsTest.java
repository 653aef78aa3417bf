package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.program.SettingArguments;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class SettingArgumentsTest {

    private static final String[] WORDS = {
        "--name",
        "--name=n1",
        "--name=",
        "--name=a=b",
        "--seeds",
        "--seeds=a,b",
        "--insecure",
        "--insecure=false",
        "--config",
        "--config=file",
        "--help",
        "--",
        "-h",
        "n1",
        "a b",
        "\"quoted\"",
        "@file",
        "=",
        "",
        "true",
        "--fanout=3"
    };

    private static SettingArguments byPicocli(String... arguments) {
        Stdio stdio = Stdio.of(
                InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
        CommandLine line = RumorCommand.commandLine(stdio, Map.of(), arguments);
        return SettingOptions.arguments(line.parseArgs(arguments).subcommand().commandSpec());
    }

    @Test
    void picocliReadsEachAcceptedLineInTheSameWay() {
        SplittableRandom random = new SplittableRandom(1);
        int accepted = 0;
        while (accepted < 200) {
            Stream<String> options =
                    random.ints(1 + random.nextInt(4), 0, WORDS.length).mapToObj(k -> WORDS[k]);
            String[] arguments = Stream.concat(Stream.of("daemon"), options).toArray(String[]::new);
            Optional<SettingArguments> parsed = DaemonCommand.parse(arguments);
            if (parsed.isPresent()) {
                assertThat(parsed).as(String.join(" ", arguments)).contains(byPicocli(arguments));
                accepted++;
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"daemon", "daemon --name n1 --insecure --seeds=a,b", "daemon --config /etc/rumor.conf"})
    void anOrdinaryLineNeedsNoPicocli(String line) {
        assertThat(DaemonCommand.parse(line.split(" "))).isPresent();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"status", "daemon --help", "daemon --name", "daemon --seeds a --seeds b", "daemon --unknown 3"})
    void picocliReadsTheOtherLines(String line) {
        assertThat(DaemonCommand.parse(line.split(" "))).isEmpty();
    }
}
