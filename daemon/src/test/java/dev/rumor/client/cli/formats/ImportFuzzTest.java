package dev.rumor.client.cli.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.internal.ClusterResults;
import dev.rumor.client.text.InvalidTextException;
import dev.rumor.fuzz.FuzzTarget;
import dev.rumor.state.entry.Change;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/// The line formats of `import`, with the default rules and with the other choices. See [FuzzTarget].
class ImportFuzzTest {

    private static final List<String> REFERENCES = List.of("$", "${", "${A}", "${A:-", "${B:", "$$", "\\\n", "\\u00");

    private static final String ENV = """
        # comment
        export A=one # remark
        B="two\\n${A:-none} $A
        more"
        C='${A}'
        D=${B:+set}\\ x
        """;

    private static final String INI = """
        ; comment
        A = one ; remark
        [remote "origin"]
        B: "two\\t${A}"
        flag
        list =
          first
          second
        """;

    private static final String PROPERTIES = """
        ! comment
        A=one
        B : two \\
          ${A:none} \\u00fc
        #---
        spring.config.activate.on-profile=prod & !(test | dev)
        A=${B}
        """;

    private static final FuzzTarget DOT_ENV = new FuzzTarget(300)
            .text(".env", REFERENCES, read(ImportFormat.ENV), ENV)
            .text(".env, expanded", REFERENCES, read(ImportFormat.ENV, "--references=expand", "--escapes=shell"), ENV);

    private static final FuzzTarget INI_FILES = new FuzzTarget(300)
            .text("INI", REFERENCES, read(ImportFormat.INI), INI)
            .text(
                    "INI, expanded",
                    REFERENCES,
                    read(ImportFormat.INI, "--references=expand", "--escapes=quoted", "--indented=key"),
                    INI);

    private static final FuzzTarget PROPERTY_FILES = new FuzzTarget(300)
            .text("properties", REFERENCES, read(ImportFormat.PROPERTIES), PROPERTIES.replace("spring.", ""))
            .text(
                    "properties of a profile",
                    List.of("${", "${A}", "${B:", "(", ")", "!", "&", "|", "\n#---\n"),
                    read(ImportFormat.PROPERTIES, "--references=expand", "--profile=prod"),
                    PROPERTIES.replace("A=${B}", "C=${B}"));

    private static final FuzzTarget EXPORT_LINES = new FuzzTarget(300)
            .text(
                    "export lines",
                    List.of("null", "true", "\\ud800", "\\u0000", "1e999", "+999999", "\"deleted\":true,", "{\"a\":"),
                    read(ImportFormat.JSONL),
                    """
                    {"key":"web/shop/a","value":"one two three","expires":"2999-01-31T08:00:00Z","node":"n1"}
                    """,
                    """
                    {"key":"web/b","value_base64":"AAEC","while_up":true,"consul_flags":7}
                    # a comment between the lines
                    {"key":"web/c","value":{"list":[1,2.5,null,"a text in a document"]}}
                    {"key":"web/d","deleted":true}
                    """);

    static Stream<byte[]> dotEnv() {
        return DOT_ENV.samples();
    }

    @MethodSource("dotEnv")
    @FuzzTest
    void anyDotEnvFileIsReadOrRefused(byte[] input) {
        DOT_ENV.run(input);
    }

    static Stream<byte[]> iniFiles() {
        return INI_FILES.samples();
    }

    @MethodSource("iniFiles")
    @FuzzTest
    void anyIniFileIsReadOrRefused(byte[] input) {
        INI_FILES.run(input);
    }

    static Stream<byte[]> propertyFiles() {
        return PROPERTY_FILES.samples();
    }

    @MethodSource("propertyFiles")
    @FuzzTest
    void anyPropertyFileIsReadOrRefused(byte[] input) {
        PROPERTY_FILES.run(input);
    }

    static Stream<byte[]> exportLines() {
        return EXPORT_LINES.samples();
    }

    @MethodSource("exportLines")
    @FuzzTest
    void anyExportLineIsReadOrRefused(byte[] input) {
        EXPORT_LINES.run(input);
    }

    private static FuzzTarget.Check read(ImportFormat format, String... options) {
        return input -> {
            ImportDialect dialect = new ImportDialect();
            CommandSpec command =
                    dialect.addTo(new CommandBuilder("import", () -> 0)).spec();
            Stream.of(options).map(each -> each.split("=")).forEach(each -> set(command.findOption(each[0]), each[1]));
            List<InputKey> keys;
            try {
                BufferedReader text = InputText.open(new ByteArrayInputStream(input), UTF_8);
                keys = format.read(text, dialect, new SkippedKeys(), _ -> {});
            } catch (RumorException | InvalidTextException refused) {
                assertThat(refused.getMessage()).isNotBlank();
                return false;
            }
            dialect.report("file", warning -> assertThat(warning).hasSizeLessThan(1_000));
            keys.forEach(ImportFuzzTest::use);
            return true;
        };
    }

    private static void set(OptionSpec option, String text) {
        try {
            option.setValue(option.converters()[0].convert(text));
        } catch (Exception invalid) {
            throw new AssertionError(invalid);
        }
    }

    /// The node must accept each key that the command accepts.
    private static void use(InputKey key) {
        try {
            key.check(ClusterResults.limits(RumorClient.MAX_PAYLOAD_BYTES, 1 << 30, 1 << 30));
        } catch (RumorException refused) {
            assertThat(refused.getMessage()).hasSizeLessThan(1_000);
            return;
        }
        assertThat(Change.findProblem(key.withRemainingLifetime().key())).isEmpty();
    }
}
