package dev.rumor.acceptance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.ExternalTool;
import dev.rumor.node.Rumor;
import dev.rumor.node.TestNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Text in arguments, variables and file names stays correct in each locale, or the command refuses it.
@Tag("packages")
@ParameterizedClass
@EnumSource(LauncherShell.class)
class LauncherLocaleIT {

    /// `$latin` is not valid UTF-8.
    private static final String PROLOGUE = """
        unset LC_ALL LC_CTYPE LANG
        latin=$(printf 'Z\\374rich')
        rumor() { sh "$0" "$@"; }
        """;

    private final TestNodes nodes = new TestNodes();

    @Parameter
    private LauncherShell shell;

    @TempDir
    private Path directory;

    private Rumor node;
    private String path;

    @BeforeEach
    void start() throws IOException {
        path = shell.install(directory);
        node = nodes.start("n1").ready().join();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private Program start(String script) {
        String address = "RUMOR_NODE=" + node.address();
        return Program.start(
                directory, "env", "PATH=" + path, address, "sh", "-ec", PROLOGUE + script, "" + Program.LAUNCHER);
    }

    private List<String> output(String script) {
        try (Program program = start(script)) {
            assertThat(program.exitCode()).as(program.errorLines().toString()).isZero();
            return program.outputLines();
        }
    }

    private String refusal(String script) {
        try (Program program = start(script)) {
            assertThat(program.exitCode()).isEqualTo(2);
            return program.errorLines().getLast();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"LANG=xx_XX.UTF-8", "LC_ALL=xx_XX", "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8", "LANG=C"})
    void aMissingLocaleChangesNoText(String locale) {
        node.broadcast("köln", "x".getBytes(UTF_8)).join();
        assertThat(output("export " + locale + """

            rumor set a/grüße Zürich >/dev/null
            rumor tail --from start --limit 1 --exec 'echo "$RUMOR_TOPIC é"'
            rumor watch a/ --write ä --exec 'kill $PPID' || [ $? = 143 ]
            cat ä/grüße
            """)).containsExactly("köln é", "Zürich");
    }

    @Test
    void aLocaleThatWorksAppliesToArgumentsAndReachesCommands() {
        ExternalTool.required("localedef").run("", "-i", "de_DE", "-f", "ISO-8859-1", directory + "/de_DE");
        assertThat(output("""
            export LOCPATH=$PWD LANG=de_DE
            rumor broadcast --quiet "$latin"
            rumor tail --from start --limit 1 --exec 'echo "$(cat) $LANG ${LC_ALL-unset}"'
            unset LOCPATH
            export LANG=C.UTF-8
            rumor tail --from start --limit 1 --exec 'echo "$LANG ${LC_ALL-unset}"'
            """)).containsExactly("Zürich de_DE unset", "C.UTF-8 unset");
    }

    @Test
    void aCommandGetsNoQuestionMarksForCharactersThatItsLocaleLacks() {
        ExternalTool.required("localedef").run("", "-i", "de_DE", "-f", "ISO-8859-1", directory + "/de_DE");
        node.broadcast("東京", "x".getBytes(UTF_8)).join();

        assertThat(output("""
            rumor set a/東京 1 >/dev/null
            export LOCPATH=$PWD LANG=de_DE
            rumor watch a/ --exec 'echo "[$RUMOR_CHANGED]"; kill $PPID' || [ $? = 143 ]
            rumor tail --from start --limit 1 --exec 'printf "%s\\n" "$RUMOR_TOPIC"'
            """)).containsExactly("[]", "\\u6771\\u4eac");
    }

    @Test
    void invalidBytesAreRefused() {
        assertThat(refusal("rumor set k $latin")).startsWith("rumor: argument 3 is not valid UTF-8");
        assertThat(refusal("rumor tail --exec $latin")).startsWith("rumor: argument 3 is not valid UTF-8");
        assertThat(refusal("export RUMOR_DATA_DIR=$latin; rumor daemon")).contains("the variable RUMOR_DATA_DIR");
        assertThat(refusal("mkdir $latin; cd $latin; trap 'rmdir ../$latin' EXIT; rumor init files"))
                .contains("the name of the working directory");
    }

    @Test
    void theReplacementCharacterIsRefused() {
        assertThat(refusal("rumor set k \ufffd")).contains("argument 3", "U+FFFD");
    }

    /// As on a host without any UTF-8 locale.
    @Test
    void aProgramWithAnAsciiLocaleRefusesOtherText() {
        String java = "'" + String.join("' '", JavaOptions.command(List.of(), List.of("set", "k", "Zürich"))) + "'";
        assertThat(refusal(java)).contains("argument 3 is not valid US-ASCII", "set LC_ALL");
    }
}
