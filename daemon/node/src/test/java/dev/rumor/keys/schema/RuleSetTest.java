package dev.rumor.keys.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.KeyChange;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.text.KeyPattern;
import dev.rumor.protocol.log.Origin;
import dev.rumor.state.entry.Attributes;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.entry.Writes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class RuleSetTest {

    private static final String PORT = "{'required':['port'],'properties':{'port':{'type':'integer','maximum':99}}}";

    private static SchemaRule schema(String text) {
        return SchemaRule.ofJsonSchema("*", text.replace('\'', '"'));
    }

    /// Returns "ok", or the message of the refusal.
    private static String check(String key, byte[] value, SchemaRule... rules) {
        WriteVersion version = new WriteVersion(1, new StateRecordId(new Origin("n1", 1), 1));
        Writes writes = new Writes(0, List.of(version));
        List<KeyEntry> entries = Stream.of(rules)
                .map(rule -> new ValueRule(rule).encode())
                .map(each -> new KeyEntry(
                        each.key(), version, 1, each.value(), Lifetime.PERMANENT, false, writes, Attributes.NONE))
                .toList();
        return RuleSet.EMPTY
                .updatedTo(entries)
                .findRefusal(List.of(KeyChange.set(key, value)), true)
                .map(Throwable::getMessage)
                .orElse("ok");
    }

    private static String check(String key, String value, SchemaRule... rules) {
        return check(key, value.replace('¶', '\n').getBytes(UTF_8), rules);
    }

    @ParameterizedTest
    @CsvSource({
        "a,a,true",
        "a,ab,false",
        "a/,a/b/c,true",
        "a/,a,false",
        "*,a/b,true",
        "a/*.json,a/b/c.json,true",
        "a/*.json,a/b.jsonl,false",
        "*/x/,a/x/y,true",
        "ab*ba,aba,false",
        "a*b*b,ab,false",
        "a.c,abc,false"
    })
    void aPatternIsAKeyOrAPrefixWithWildcards(String pattern, String key, boolean matches) {
        assertThat(KeyPattern.parse(pattern).matches(key)).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        json   | {"//": 1,¶ "//": [1e999999999]}¶
        yaml   | ---¶a: !Ref b¶---¶- !custom {x: 1}¶---¶
        yaml   | a: &a {x: 1}¶b:¶  <<: *a¶  x: 😀¶? [1, 2]¶: .inf
        yaml   | a:\t"b"\t# tabs¶\t¶c: 1
        yaml   | ¶# only a comment
        toml   | [a]¶when = 1979-05-27T07:32:00Z¶[[b]]¶c = inf
        toml   | ¶
        number | -0.5e3¶
        """)
    void ordinaryFilesAreValidAlsoFromWindows(String format, String value) {
        SchemaRule rule = SchemaRule.ofFormat("k", format);
        assertThat(check("k", value, rule)).isEqualTo("ok");
        assertThat(check("k", "\uFEFF" + value.replace("¶", "\r\n"), rule)).isEqualTo("ok");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        json   | {¶"a": 1,}     | line 2, column 8
        json   | {} {}          | line 1, column 4
        json   | ''             | line 1, column 1
        json   | [¶1            | line 2
        json   | [NaN]          | line 1
        json   | // c¶1         | line 1
        yaml   | a: 1¶ b: 2     | line 2, column 3
        yaml   | a: 1¶a: 2      | line 2, column 1
        yaml   | a: &a [*a]     | line 1, column 8
        yaml   | a: 1¶b: x\033y | line 2, column 5
        toml   | a = 1¶b = on   | line 2, column 5
        toml   | a = 1¶a = 2    | line 2
        number | 1,5            | line 1, column 2
        number | NaN            | line 1, column 1
        number | ''             | line 1, column 1
        """)
    void aRefusalNamesTheKeyTheRuleAndThePlace(String format, String value, String place) {
        assertThat(check("a/k", value, SchemaRule.ofFormat("a/", format)))
                .startsWith("the value of 'a/k' breaks the rule 'a/' (" + format + "): at " + place)
                .doesNotContain("Feature", "\033");
    }

    @Test
    void aDeploymentChecksTheSyntaxByTheExtension() {
        for (String key : List.of("a.json", "a.yaml", "a.YML", "a.toml")) {
            assertThat(check(key, "{")).contains(key, "its extension: at line 1");
        }
        assertThat(check("json", "{")).isEqualTo("ok");
        assertThat(check("a.json", new byte[] {'"', (byte) 0xe4, '"'}))
                .endsWith("column 2: the text is not UTF-8; convert it" + RuleSet.SYNTAX_ADVICE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        k      | {"port": 80}                | ok
        k      | {"port": 100}               | at /port: must have a maximum value of 99
        k      | {}                          | at the top level: required property 'port' not found
        k      | {"port": 100, "port": 1}    | Duplicate
        k      | {"port": 1e999999999}       | at /port: a number must be between
        k.yaml | a: &a {port: 0x10}¶<<: *a   | ok
        k.yaml | port: 1¶---¶port: "1"       | in document 2 at /port: string found, integer expected
        k.toml | port =\2401                 | column 7: a no-break space
        k.toml | port = 80                   | ok
        k.toml | port = 1_000                | at /port: must have a maximum
        k.toml | port = 1e999999999          | at /port: a number must be between
        """)
    void aSchemaAppliesToAllFormats(String key, String value, String result) {
        assertThat(check(key, value, schema(PORT))).contains(result);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "draft-04/schema#",
                "draft-06/schema",
                "draft-07/schema#",
                "draft/2019-09/schema",
                "draft/2020-12/schema",
                "schema#"
            })
    void eachDraftWorksWithRecursiveReferences(String draft) {
        SchemaRule rule =
                schema("\uFEFF{'$schema':'http://json-schema.org/" + draft + "','items':{'$ref':'#/definitions/a'},"
                        + "'definitions':{'a':{'items':{'$ref':'#/definitions/a'},'pattern':'^\\\\u00e4\\\\d$'}}}");
        assertThat(check("k", "[[\"ä1\"]]", rule)).isEqualTo("ok");
        assertThat(check("k", "[[\"ä1\\n\"]]", rule)).contains("at /0/0: does not match");
    }

    @Test
    void allMatchingRulesApply() {
        SchemaRule[] rules = {schema("{'maximum': 5, 'remarks': 'ignored'}"), SchemaRule.ofFormat("k", "number")};
        assertThat(check("k", "5", rules)).isEqualTo("ok");
        assertThat(check("k", "6", rules)).contains("the rule '*'");
        assertThat(check("k", "true", rules)).contains("the rule 'k'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {'type': 'intger'}                                 | at /type
        {'type': 'integer',}                               | at line 1
        schema.json                                        | must be one object
        {'$ref': '#'}                                      | nested schemas
        {'items': {'$ref': '#/$defs/missing'}}             | /$defs/missing
        {'items': {'$ref': 'other.json'}}                  | leaves the schema
        {'items': {'$ref': 'classpath:draft-07/schema'}}   | leaves the schema
        {'items': {'pattern': '(?=a)'}}                    | RE2
        {'pattern': '((a{1000}){1000}){1000}'}             | repetitions
        """)
    void anUnusableSchemaCannotBeSetAndAcceptsNothing(String text, String problem) {
        assertThatThrownBy(new ValueRule(schema(text))::requireValid).hasMessageContaining(problem);
        assertThat(check("k", "1", schema(text))).contains("this node cannot use the rule");
    }

    @Test
    void theFormatOfALaterReleaseAcceptsNothing() {
        assertThat(check("k", "1", SchemaRule.ofFormat("k", "xml"))).contains("upgrade the node", "format 'xml'");
    }

    @Test
    void aReferenceReadsNoFileAndOpensNoConnection(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("any.json"), "{}");
        try (ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress("127.0.0.1", 0))) {
            server.configureBlocking(false);
            for (String target : List.of("" + file.toUri(), "http:/" + server.getLocalAddress() + "/any.json")) {
                for (String keyword : List.of("$ref", "$dynamicRef", "$schema")) {
                    assertThat(check("k", "1", schema("{'" + keyword + "':'" + target + "'}")))
                            .contains("leaves the schema");
                }
            }
            assertThat(server.accept()).isNull();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "draft-04, definitions, id, https://example.org/",
        "draft-06, definitions, $id, ''",
        "draft-07, definitions, $id, https://example.org/",
        "draft/2019-09, $defs, $id, https://example.org/",
        "draft/2020-12, $defs, $id, ''"
    })
    void theAdviceForASecondFileWorks(String draft, String place, String id, String base) {
        String main = "{'$schema':'http://json-schema.org/" + draft + "/schema','items':{'$ref':'./b.json#/not'}"
                + (base.isEmpty() ? "" : ",'" + id + "':'" + base + "a.json'");
        String advice = check("k", "[]", schema(main + "}"));
        assertThat(advice).contains("into " + place, "set the " + id);

        String address = advice.replaceFirst(".*reference to '(.*?)'.*", "$1");
        if (base.isEmpty()) {
            main += ",'" + id + "':'" + advice.replaceFirst(".* such as ", "") + "'";
        }
        SchemaRule both = schema(main + ",'" + place + "':{'b':{'" + id + "':'" + address + "','not':{'maximum':1}}}}");
        assertThat(check("k", "[1]", both)).isEqualTo("ok");
        assertThat(check("k", "[2]", both)).contains("at /0: must have a maximum");
    }

    @ParameterizedTest
    @ValueSource(strings = {"anyOf", "oneOf"})
    void branchesDecideAlsoAfterManyErrors(String keyword) {
        SchemaRule rule = schema(keyword + ": [items: {type: string}, maxItems: 1, contains: {const: 2}]");
        assertThat(check("k", "[" + "1,".repeat(21_000) + "2]", rule)).isEqualTo("ok");
        assertThat(check("k", "[1,1,1,1,1]", rule))
                .contains("at /0: integer found", "at /1: ")
                .doesNotContain("omitted");
    }

    private static String levels(String format) {
        return IntStream.range(0, 50).mapToObj(k -> format.formatted(k + 1, k)).collect(Collectors.joining());
    }

    @Test
    void depthAndSizeHaveLimits() {
        String deep = "[".repeat(100_000);
        assertThat(check("k.json", deep)).contains("depth", "200");
        assertThat(check("k.yaml", deep)).contains("depth", "200");
        assertThat(check("k.toml", "a = " + deep)).contains("depth", "200");
        assertThat(check("k.json", "9".repeat(100_000))).contains("length", "1000");
        assertThat(check("k.yaml", "- &a0 x¶" + levels("- &a%d [*a%d, *a%<d]¶")))
                .contains("200000 elements");
        assertThat(check("k", "[" + "1,".repeat(200_000) + "1]", schema("true")))
                .contains("200000");
        assertThat(check("k", "[" + "1,".repeat(30_000) + "1]", schema("items: {type: string}")))
                .contains("at /0: ", "20000 errors");
    }

    @Test
    void aPatternDoesNotBacktrack() {
        assertThat(check("k", '"' + "a".repeat(1_000) + "!\"", schema("pattern: ^(.*a){30}$")))
                .contains("not match");
    }

    private static void assertRunsOutOfTime(String schema, String value) {
        CompiledSchema compiled = CpuBudget.call(CpuBudget.LIMIT, () -> new CompiledSchema(schema));
        List<JsonNode> documents = ValueSyntax.JSON.parse(value);
        assertThat(CpuBudget.call(
                        Duration.ofMillis(100),
                        () -> ValueRule.problemOf(() -> compiled.check(documents))
                                .map(InvalidValueException::problem)))
                .get()
                .asString()
                .contains("the validation exceeds its limit");
    }

    @Test
    void anExpensiveValidationEnds() {
        String doubling = levels(" a%d: {allOf: [$ref: '#/$defs/a%d', $ref: '#/$defs/a%<d']}\n");
        assertRunsOutOfTime("items: {$ref: '#/$defs/a50'}\n$defs:\n a0: {}\n" + doubling, "[1]");
        assertRunsOutOfTime("pattern: .{1000}b", '"' + "a".repeat(4 << 20) + '"');
        List<String> equalHashes = IntStream.range(1 << 17, 2 << 17)
                .mapToObj(
                        k -> '"' + Integer.toBinaryString(k).replace("0", "Aa").replace("1", "BB") + '"')
                .toList();
        assertRunsOutOfTime("uniqueItems: true", equalHashes.toString());
    }
}
