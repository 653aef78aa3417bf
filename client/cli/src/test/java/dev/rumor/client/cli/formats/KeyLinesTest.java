package dev.rumor.client.cli.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.KeyAttributes;
import dev.rumor.client.KeyChange;
import dev.rumor.client.RecordId;
import dev.rumor.client.cli.Cli;
import dev.rumor.client.cli.Cli.Result;
import dev.rumor.client.cli.FakeKeys;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.json.JsonFormat;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The input of `import` and `set --batch`. The tables use `'` for `"`.
class KeyLinesTest {

    private final FakeDaemon daemon = FakeDaemon.start();
    private final FakeKeys keys = new FakeKeys(daemon);

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        daemon.close();
    }

    private static byte[] json(String text) {
        return text.replace('\'', '"').getBytes(UTF_8);
    }

    private List<Result> runBothCommands(byte[] input) throws IOException {
        Path file = Files.write(directory.resolve("keys.jsonl"), input);
        return List.of(
                Cli.run(daemon, new ByteArrayInputStream(input), "import"),
                Cli.run(daemon, "", "set", "--batch", file.toString()));
    }

    private void assertWrites(byte[] input, KeyChange... changes) throws IOException {
        assertThat(runBothCommands(input))
                .allSatisfy(result -> assertThat(result.code()).as(result.err()).isZero());
        assertThat(keys.written())
                .hasSize(2 * changes.length)
                .startsWith(changes)
                .endsWith(changes);
    }

    private void assertUndecodable(byte[] input, String problem) throws IOException {
        assertThat(runBothCommands(input))
                .allSatisfy(result -> assertThat(result.code()).isEqualTo(1))
                .satisfiesExactly(
                        piped -> assertThat(piped.err()).startsWith("rumor: cannot read standard input: " + problem),
                        batch -> assertThat(batch.err()).endsWith("keys.jsonl: " + problem + "\n"));
        assertThat(keys.written()).isEmpty();
    }

    private void assertRefused(byte[] input, String problem) throws IOException {
        assertThat(runBothCommands(input)).allSatisfy(result -> {
            assertThat(result.code()).isEqualTo(1);
            assertThat(result.err()).startsWith("rumor: " + problem).hasLineCount(1);
        });
        assertThat(keys.written()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'enabled':true,'percent':10}",
                "{'key':'other','value':'x'}",
                "[1, {'a': null, 'a': 'é}\\u00e9'}]",
                "{}",
                "[]",
                "1.50",
                "-1e400",
                "12345678901234567890123",
                "false"
            })
    void aValueThatIsNoStringIsStoredAsItsJsonText(String value) throws IOException {
        assertWrites(
                json("{'key':'🦊','value':" + value + "}\n{'value': " + value + " ,'key':'b'}"),
                KeyChange.set("🦊", json(value)),
                KeyChange.set("b", json(value)));
    }

    @Test
    void aLongObjectIsStoredCompletely() throws IOException {
        String value = "[" + "{'a':'é'},".repeat(20_000) + "1]";
        assertWrites(json("{'key':'a','value':" + value + "}"), KeyChange.set("a", json(value)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "{'key':'a','value':null}                      | 'value' is null",
                "{'key':'a','value_base64':null}               | 'value_base64' is null",
                "{'key':null,'value':'1'}                      | 'key' is null",
                "{'key':'a','value':'1','ttl':'30s'}           | unknown field 'ttl'",
                "{'key':'a','flags':0,'value':'b24='}          | unknown field 'flags'",
                "{'key':'a','value':'1','expire':'x'}          | unknown field 'expire': did you mean expires?",
                "{'key':'a','key':'b','value':'1'}             | the field 'key' occurs twice",
                "{'key':'a','value':'1','value_base64':'AA=='} | 'value' and 'value_base64' cannot be combined",
                "{'key':'a','value':'1','deleted':true}        | a value and \"deleted\": true cannot be combined",
                "{'key':'a','value':'1'}{'key':'b'}            | unexpected text after the object at column 24",
                "{'key':'a','value':'1'} x                     | unexpected text after the object at column 25",
                "{'key':'a','value':{'b':}}                    | invalid JSON at column",
                "{'key':'a','value':'\\ud83e'}                 | 'value' contains half of a surrogate pair",
                "{'key':'\\udd8a','value':'1'}                 | 'key' contains half of a surrogate pair",
                "{'key':'a','value_base64':'a-b_'}             | 'value_base64' is not valid Base64",
                "{'key':'a','value_base64':1234}               | 'value_base64' must be a string",
                "{'key':['a'],'value':'1'}                     | 'key' must be a string",
                "{'key':'a','value':'1','node':{'key':'b'}}    | 'node' must be a string",
                "{'key':'a','deleted':'true'}                  | 'deleted' must be true or false",
                "{'key':'a','value':'1','while_up':1}          | 'while_up' must be true or false",
                "{'key':'a','value':'1','expires':'2999-01-31 08:00:00'} | 'expires' must be a time such as",
                "{'key':'a','value':'1','expires':'23:59Z'}    | 'expires' must be a time such as",
                "{'key':'a','value':'1','expires':'30s'}       | 'expires' must be a time such as",
                "{'key':'a','value':'1','expires':'+999999999-01-01T00:00:00Z'} | 'expires' must be a time such as",
            })
    void anInvalidLineIsNamedAndNothingIsWritten(String line, String problem) throws IOException {
        assertRefused(json("{'key':'first','value':'1'}\n" + line), "line 2: " + problem);
    }

    @Test
    void anotherEncodingIsNamed() throws IOException {
        String line = "{\"key\":\"a\",\"value\":\"café\"}";
        assertUndecodable(("\n" + line).getBytes(ISO_8859_1), "line 2: the text is not valid UTF-8");
        assertUndecodable(line.getBytes(UTF_16LE), "line 1: the text has a zero byte");
        assertWrites(("\uFEFF" + line).getBytes(UTF_16LE), KeyChange.set("a", json("café")));
    }

    @Test
    void deepNestingIsRefusedWithTheLimit() throws IOException {
        assertRefused(
                json("{'key':'a','value':" + "[".repeat(5_000) + "]".repeat(5_000) + "}"),
                "line 1: the JSON exceeds a limit: 1,000 levels");
    }

    @Test
    void byteOrderMarksAndAllLineEndsAreAccepted() throws IOException {
        assertWrites(
                json("\uFEFF{'key':'a','value':'\uFEFF'} \r\n\r\n\uFEFF{'key':'b','value':''}\r{'key':7,'value':''}"),
                KeyChange.set("a", json("\uFEFF")),
                KeyChange.set("b", json("")),
                KeyChange.set("7", json("")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'T'HH:mm:ssXXX", " HH:mm:ss.SSSSSSxxx", "'T'HH:mm:ssxx", " HH:mm:ss xx", " HH:mm:ssx"})
    void anExpiryCanHaveASpaceAndAnyFormOfOffset(String pattern) throws IOException {
        Instant end = Instant.now().plus(Duration.ofDays(2));
        for (ZoneOffset offset : List.of(ZoneOffset.UTC, ZoneOffset.ofHours(-8))) {
            String time = DateTimeFormatter.ofPattern("uuuu-MM-dd" + pattern).format(end.atOffset(offset));
            assertThat(runBothCommands(json("{'key':'a','value':'1','expires':'" + time + "'}")))
                    .allSatisfy(
                            result -> assertThat(result.code()).as(result.err()).isZero());
        }
        assertThat(keys.written())
                .hasSize(4)
                .allSatisfy(each -> assertThat(each.ttl()).isBetween(Duration.ofHours(47), Duration.ofHours(48)));
    }

    @Test
    void commentLinesAreSkipped() throws IOException {
        assertWrites(json("# keys\n  {'key':'a','value':'# 1'}\n // end"), KeyChange.set("a", json("# 1")));
    }

    @Test
    void anUnusedFieldCanBeNullOrEmpty() throws IOException {
        assertWrites(json("""
                        {'key':'a','value':null,'deleted':true}
                        {'key':'b','value':'','deleted':true}
                        {'key':'c','value':null,'value_base64':'MQ==','deleted':false,'expires':null}
                        """), KeyChange.delete("a"), KeyChange.delete("b"), KeyChange.set("c", json("1")));
    }

    @Test
    void everyExportedValueIsImportedUnchanged() throws IOException {
        KeyChange[] changes = {
            KeyChange.set("größe/日本語", "🦊 \uFFFD \u2028 \u0085 \0 \r\n \" \\".getBytes(UTF_8)),
            KeyChange.set("binary", new byte[] {-1, -2, 0}),
            KeyChange.set("json", json("{'key':null}")),
            KeyChange.set("empty", new byte[0]).whileUp(true),
            KeyChange.delete("deleted")
        };
        StringBuilder lines = new StringBuilder(exported(KeyChange.set("expired", json("1")), Instant.EPOCH));
        for (KeyChange each : changes) {
            lines.append(exported(each, null));
        }
        assertWrites(lines.toString().getBytes(UTF_8), changes);
    }

    private static String exported(KeyChange change, Instant expires) {
        RecordId id = new RecordId("n1~00000a", 1);
        return JsonFormat.value(new Contents.OfKeyValue(
                                change.key(),
                                change.value(),
                                id,
                                Instant.EPOCH,
                                Optional.ofNullable(expires),
                                change.whileUp(),
                                KeyAttributes.NONE)
                        .result())
                + "\n";
    }

    @Test
    void anInvalidLineAfterTheFirstBatchPreventsAllWrites() {
        String lines = IntStream.range(0, 1_002)
                .mapToObj(k -> "{\"key\":\"k" + k + "\",\"value\":\"1\"}\n")
                .collect(Collectors.joining());
        Result result = Cli.run(daemon, lines + "oops", "import");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).contains("line 1003: invalid");
        assertThat(keys.written()).isEmpty();
    }
}
