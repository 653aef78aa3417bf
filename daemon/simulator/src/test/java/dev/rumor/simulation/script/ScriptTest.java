package dev.rumor.simulation.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptTest {

    @Test
    void acceptsCommentsAByteOrderMarkAndWindowsLineEnds() {
        Script script = Script.parse(
                "\uFEFF# why\r\nhosts 2\r\n\r\n[faults] # first\r\n  kill \t n2 # the last one\r\nwait 1.5s");

        assertThat(script).hasToString("hosts 2\n\n[faults]\nkill n2\nwait 1.5s\n");
        assertThat(script.actions().getLast().time(0)).hasMillis(1_500);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        host 3                              | line 1: unknown word 'host'; use one of seed,hosts,
        hosts 1                             | line 1: a cluster has 2 to 99 hosts
            ;# nothing                          | line 2: the scenario has no setting and no action
        hosts 99999999999                   | line 1: expected 'hosts N'
        hosts 2;hosts 3                     | line 2: 'hosts' occurs twice
        kill n1                             | line 1: 'kill' belongs below [faults]
        [fault]                             | line 1: unknown word 'fault'
        [outages];[faults]                  | line 2: [faults] must precede [outages]
        [faults];;wait 5                    | line 3: expected 'wait TIME'; TIME is like 250ms or 2s
        [faults];kill n4                    | line 2: the hosts are n1 to n3
        [faults];lose-messages n1 1 to=n0   | line 2: the hosts are n1 to n3
        [faults];partition one n1,n2,n2     | line 2: a partition must name each host once
        [faults];write n1 k1=v1             | line 2: 'write' needs the setting 'keys'
        keys;[faults];write n1 k1=v,k2=v:1s | line 3: the value v occurs twice
        keys;datagrams                      | line 1: 'keys' does not work with 'datagrams'
        """)
    void anErrorNamesTheLineAndTheProblem(String lines, String message) {
        assertThatThrownBy(() -> Script.parse(lines.replace(';', '\n')))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void anErrorNamesTheFile(@TempDir Path directory) {
        Path file = directory.resolve("missing");

        assertThatThrownBy(() -> Script.read(file)).hasMessage(file + ": no such file");
    }
}
