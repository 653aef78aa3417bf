package dev.rumor.client.cli.formats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.FakeDaemon;
import dev.rumor.client.cli.Cli;
import dev.rumor.client.cli.Cli.Result;
import dev.rumor.client.cli.FakeKeys;
import dev.rumor.client.text.TerminalText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The resources in `import/` are the output of Consul 1.7.3 and etcd 3.4.16. The tables use `¶` for a line end.
class ImportFormatsTest {

    private static final String[] STORED = {
        "app/binary=\\xff\\u0000\\xfe", "app/db/host=10.0.0.7", "app/empty=", "app/zürich=grüezi"
    };

    private final FakeDaemon daemon = FakeDaemon.start();
    private final FakeKeys keys = new FakeKeys(daemon);

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        daemon.close();
    }

    private Result importPath(Path path, String... options) {
        return Cli.run(
                daemon,
                "",
                Stream.concat(Stream.of("import", path.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    /// @param arguments the name of the file, and then any options
    private Result importFile(String arguments, String text) throws IOException {
        String[] words = arguments.split(" +");
        Path file = Files.writeString(directory.resolve(words[0]), text.replace('¶', '\n'));
        return importPath(file, Arrays.copyOfRange(words, 1, words.length));
    }

    private Result importResource(String name) throws IOException {
        try (InputStream input = getClass().getResourceAsStream("/import/" + name)) {
            return Cli.run(daemon, input, "import");
        }
    }

    private List<String> written(Result result) {
        assertThat(result.code()).as(result.err()).isZero();
        List<String> written = keys.written().stream()
                .map(each -> each.key() + "=" + TerminalText.escape(each.value()))
                .toList();
        keys.written().clear();
        return written;
    }

    private void assertRefused(Result result, String problem) {
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).contains(problem).hasSizeLessThan(400);
        assertThat(keys.written()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"consul.json", "consul-http.json"})
    void consulValuesAreDecoded(String name) throws IOException {
        Result result = importResource(name);
        assertThat(written(result)).containsExactly(STORED);
        assertThat(result.err()).contains("1 key that Consul uses for folders").doesNotContain("flags");
    }

    @Test
    void etcdKeysAndValuesAreDecoded() throws IOException {
        Result result = importResource("etcd.json");
        assertThat(written(result)).hasSize(5).contains(STORED).contains("app/lock=held");
        assertThat(result.err()).contains("the leases of 1 key");
        assertThat(written(importResource("etcd-empty.json"))).isEmpty();
        assertRefused(importResource("etcd-limit.json"), "without --limit");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " | ", quoteCharacter = '`', textBlock = """
        a.yaml       | db:¶  a: no¶  b: 1.10¶  c: 007 # x¶  on: 12:30    | db/a=no;db/b=1.10;db/c=007;db/on=12:30
        a.yml        | a:¶b: 'null'¶c: {}¶NULL: 🦊¶---                   | a=;b=null;c={};NULL=🦊
        a.yaml       | a: [no, 007, 1.10, '1', ~, {b: true}]             | a=["no","007",1.10,"1",null,{"b":true}]
        a.yaml       | a: &x {b: 1, c: 2}¶d:¶  <<: *x¶  b: 3             | a/b=1;a/c=2;d/b=3;d/c=2
        a.yaml       | ---¶a: |¶  x¶  y                                  | a=x\\ny\\n
        a.json       | {"db": {"v": 1.10, "l": [1e3, "é"],}} // x        | db/v=1.10;db/l=[1e3,"é"]
        a.json       | {¶"key": "a",¶"header": "b"}                      | key=a;header=b
        a.json       | {"key":"a","value":"b24="}                        | a=b24=
        a.csv        | {"key":"a","value":"1"}¶{"key":"a","value":"2"}   | a=2
        a.jsonl      | {"key":"a","flags":0,"value":"b24="}              | a=on
        .env         | export A = 007 # x¶B=p#w=¶C= # x¶D=$A¶E=#fff      | A=007;B=p#w=;C=;D=$A;E=#fff
        .env.local   | A='x # \\d' # y¶B="1¶2\\"\\$"¶export=1            | A=x # \\d;B=1\\n2"$;export=1
        a.properties | db.host = é¶! x¶db.port: 0\\¶  07                 | db.host=é;db.port=007
        """)
    void valuesKeepTheirText(String name, String text, String expected) throws IOException {
        assertThat(written(importFile(name, text + "¶"))).containsExactly(expected.split(";"));
        String fromWindows = ("\uFEFF# comment¶¶" + text + "¶¶").replace("¶", "\r\n");
        assertThat(written(Cli.run(daemon, fromWindows, "import"))).containsExactly(expected.split(";"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a.yaml       | a: 1¶a: 2                            | line 2: the name 'a' occurs twice
        a.yaml       | a/b: 1¶a: {b: 2}                     | line 2: the key 'a/b' occurs twice
        a.yaml       | a: 1¶b: ~                            | line 2: the key 'b' is null
        a.yaml       | a: 1¶---¶b: 2                        | line 3: a second document
        a.yaml       | a: 1¶b: c: d                         | line 2: invalid YAML
        a.yaml       | a:¶  b:\u00a01                       | line 2: YAML reads a no-break space
        a.yaml --show-values | a: !vault x                  | the tag !vault
        a.yaml --show-values | a: &x [*x]                   | the alias *x
        a.yaml       | a: {{ b }}                           | a name must be text
        a.json       | {"a": [1,                            | the JSON is incomplete
        a.json       | {"a": "\\ud83e"}                     | not valid Unicode
        a.json       | {"a\\n": 1}                          | control character
        a.json       | {"": 1}                              | a key must have 1 to 512
        a.json       | [{"key":"a","value":"true"}]         | --format consul
        a.json       | [{"key":"a","flags":0,"value":"on"}] | not valid Base64
        a.json       | {"key":"a","vaule":"1"}              | unknown field 'vaule'
        a.env        | A="1¶2"¶B                            | line 3: expected NAME=value
        a.env        | A=1¶B="2¶C=3                         | line 2: the closing quote is missing
        a.env        | A='1'2                               | after the closing quote
        a.properties | a=C:\\users                          | four hexadecimal digits
        a.hcl        | a = 1                                | cannot detect the format
        a.toml       | a = 1¶b = text                       | line 2: invalid TOML
        a.ini        | a = 1¶[db                            | line 2: expected [section]
        a.ini        | a =\u00a01                           | line 1: a no-break space
        a.json --quotes=keep      | {"a": 1}                | --quotes does not apply to json
        a.env --references=expand | A=1¶B=$PATH             | line 2: a reference has no value
        a.env --references=expand | A=¶B=${A:?}             | line 2: a reference has no value
        a.env --references=expand | A=$(date)               | line 1: a reference must have a form
        a.yml --references=expand | a: ${b}¶b: ${a}         | in a cycle
        a.yml --profile=a         | spring.profiles: a & (b | must be a profile expression
        a            | <html>                               | cannot detect the format
        """)
    void anErrorNamesItsCause(String name, String text, String problem) throws IOException {
        assertRefused(importFile(name, text), problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        env        | A=1¶B=pw${A}       | pw${A}  | --references=expand    | pw1
        env        | A=1¶B=pw$A         | pw$A    | --references=keep      | pw$A
        env        | A=1¶B='pw'         | pw      | --quotes=keep          | 'pw'
        env        | A=1¶B=pw\\ x       | pw\\ x  | --escapes=shell        | pw x
        env        | A=1¶B=pw#x         | pw#x    | --inline-comments=all  | pw
        env        | A=1¶B=pw #x        | pw      | --inline-comments=none | pw #x
        env        | B=pw1¶B=pw2        | pw2     | --duplicates=first     | pw1
        properties | B=pw1¶B=pw2        | pw2     | --duplicates=first     | pw1
        properties | A=1¶B=pwé          | pwé     | --encoding=ISO-8859-1  | pwÃ©
        properties | A=1¶B=${C}¶C=${D}  | ${C}    | --references=expand    | ${D}
        yaml       | a: {b: 1}¶B: ${a.b:2} | ${a.b:2} | --references=expand | 1
        yaml       | A: no¶B: [no, 010] | ["no","010"] | --yaml-lists=1.1  | [false,8]
        yaml       | A: no¶B: [no, 010] | ["no","010"] | --yaml-lists=1.2  | ["no",10]
        yaml       | A: no¶B: [22:22]   | ["22:22"] | --yaml-lists=1.1     | [1342]
        ini        | A=1¶B=pw ;x        | pw      | --inline-comments=none | pw ;x
        ini        | A=1¶B="pw;x" ;y    | pw;x    | --quotes=strip         | pw;x
        ini        | A=1¶B=%(A)s%%      | %(A)s%% | --references=expand    | 1%
        ini        | B=pw¶  C=1         | pw\\nC=1 | --indented=key        | pw
        ini        | B: pw¶  C: 1       | pw\\nC: 1 | --indented=key       | pw
        """)
    void aDisputedLineHasAWarningAndAnOption(String format, String text, String usual, String option, String chosen)
            throws IOException {
        Result warned = importFile("a." + format, text);
        assertThat(written(warned)).contains("B=" + usual);
        assertThat(warned.err().replace(directory.toString(), ""))
                .contains("a." + format + ", line 2: ", option.split("=")[0])
                .doesNotContain("pw")
                .hasLineCount(2);
        Result decided = importFile("a." + format + " " + option, text);
        assertThat(written(decided)).contains("B=" + chosen);
        assertThat(decided.err()).doesNotContain("warning");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        a.toml       | title = "Shop"¶[db]¶port = 5432            | title=Shop;db/port=5432
        a.toml       | a = 1.10¶b = 0x10¶c = 2024-01-02¶d = -inf  | a=1.10;b=16;c=2024-01-02;d=-inf
        a.toml       | [[a]]¶b.c = [1, "x", true]                 | a=[{"b":{"c":[1,"x",true]}}]
        a.ini        | ; x¶title = Shop¶[db] ; y¶port: 5432¶quick | title=Shop;db/port=5432;db/quick=
        a.cfg        | [a "b"]¶  c = 1¶  d =¶    x¶    y          | a/b/c=1;a/b/d=x\\ny
        a.properties | A=${A:1}¶B=${C}¶# x\\¶D=1\\¶#2¶D=1#2       | A=${A:1};B=${C};D=1#2
        a.env        | A=5$¶A=5$                                  | A=5$
        """)
    void anUndisputedInputHasNoWarning(String name, String text, String expected) throws IOException {
        Result result = importFile(name, "\uFEFF" + text.replace("¶", "\r\n"));
        assertThat(written(result)).containsExactly(expected.split(";"));
        assertThat(result.err()).doesNotContain("warning");
    }

    @Test
    void referencesFollowTheRulesOfTheShell() throws IOException {
        String text = "A=1¶E=¶A=$A.0¶B=\"${E:-${A}x}${E-y}${A:+z}\\$A\"¶C='$A'¶D=$C$$";
        assertThat(written(importFile("a.env --references=expand", text)))
                .containsExactly("A=1.0", "E=", "B=1.0xz$A", "C=$A", "D=$A$");
        assertRefused(importFile("a.env --references=expand", "A=x¶" + "A=$A$A¶".repeat(40)), "more than 64 MiB");
    }

    @Test
    void aProfileOverridesTheCommonDocument() throws IOException {
        String yaml = "server: {port: 8080}¶---¶spring.config.activate: {on-profile: prod}¶server.port: 80¶"
                + "---¶spring.profiles: [test, 'eu & !(prod | test)']¶debug: true";
        assertRefused(importFile("a.yml", yaml), "--profile default|prod|test|eu");
        assertRefused(importFile("a.yml --profile=prd", yaml), "no profile 'prd'");
        assertThat(written(importFile("a.yml --profile=prod,eu", yaml))).containsExactly("server/port=80");
        assertThat(written(importFile("a.yml --profile=eu", yaml))).containsExactly("server/port=8080", "debug=true");
    }

    @Test
    void propertiesWithAProfileNeedAChoice() throws IOException {
        String text = "port=8080¶a[0]=x¶a[1]=y¶#---¶spring.config.activate.on-profile=prod¶# x¶#---¶port=80¶a[0]=z";
        assertRefused(importFile("a.properties", text), "line 5: the document has a condition of Spring");
        assertRefused(importFile("a.properties", text), "--profile default|prod");
        assertThat(written(importFile("a.properties --profile=prod", text))).containsExactly("a[0]=z", "port=80");
        assertThat(written(importFile("a.properties --profile=default", text)))
                .containsExactly("a[0]=x", "a[1]=y", "port=8080");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        a.properties | spring.profiles=test¶db=test
        a.properties | db=prod¶!---¶Spring.Config.Activate.onProfile : test¶db=test
        a.properties | db=prod¶# for tests¶#---¶spring.config.activate.on-profile[]=test,dev¶db=test
        a.properties | db=prod¶#---¶spring.config.activate.on-cloud-platform=kubernetes¶db=test
        no-ending    | db=prod¶#---¶spring.config.activate.on-profile=test¶db=test
        a.yml        | spring: {config: {activate: {on-profile: [test]}}}¶db: test
        a.yml        | db: prod¶---¶spring.profiles: '!prod'¶db: test
        """)
    void eachFormOfAConditionNeedsAProfile(String file, String text) throws IOException {
        assertRefused(importFile(file, text), "has a condition of Spring: choose with --profile default");
    }

    @Test
    void documentsWithoutAConditionNeedNoProfile() throws IOException {
        Result result = importFile("a.properties", "a=1¶#---¶spring.profiles.active=prod");
        assertThat(result.err()).doesNotContain("warning");
        assertThat(written(result)).containsExactly("a=1", "spring.profiles.active=prod");
    }

    @Test
    void dashesAroundAHeadingDoNotEndAProfile() throws IOException {
        String text = "db=prod¶#---¶# tests¶spring.config.activate.on-profile=test¶#---¶# database¶#---¶db=test";
        assertThat(written(importFile("a.properties --profile=default", text))).containsExactly("db=prod");
        assertThat(written(importFile("a.properties --profile=test", text))).containsExactly("db=test");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a.yml | k: *s3cret    | an alias (*) has no complete anchor
        a.yml | k: !s3cret x  | the tag (!) is not supported
        a.yml | k: !s3cret!a x | invalid YAML: the details are hidden (see --show-values)
        """)
    void anErrorQuotesTheInputOnlyOnRequest(String file, String text, String problem) throws IOException {
        assertThat(importFile(file, text).err()).contains("line 1: " + problem).doesNotContain("s3cret");
        assertThat(importFile(file + " --show-values", text).err()).contains("s3cret");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-8"})
    void aByteOrderMarkSelectsTheEncoding(String encoding) throws IOException {
        Path file = Files.writeString(directory.resolve("a"), "\uFEFFCITY=Zürich\r\n", Charset.forName(encoding));
        assertThat(written(importPath(file))).containsExactly("CITY=Zürich");
    }

    @Test
    void anotherEncodingIsNamed() throws IOException {
        Path file = Files.writeString(directory.resolve("a.env"), "A=1\nB=café", ISO_8859_1);
        assertRefused(importPath(file), "cannot read " + file + ": line 2: the text is not valid UTF-8");
        assertThat(written(importPath(file, "--encoding=latin1"))).contains("B=café");
    }

    @Test
    void utf16WithoutAMarkNeedsItsName() throws IOException {
        Path file = Files.writeString(directory.resolve("a.properties"), "city=Bern\n", StandardCharsets.UTF_16LE);
        assertRefused(importPath(file), "cannot read " + file + ": line 1: the text has a zero byte");
        assertThat(written(importPath(file, "--encoding=UTF-16LE"))).containsExactly("city=Bern");
    }

    @Test
    void anExceededLimitHasAShortError() throws IOException {
        String deep = "{\"a\":".repeat(5_000) + "1" + "}".repeat(5_000);
        assertRefused(importFile("a.json", deep), "100 levels of nesting");
        assertRefused(importFile("a.yaml", deep), "100 levels of nesting");
        assertRefused(importFile("a.yaml", "a: 1¶b: " + "🦊".repeat(300_000)), "1,200,000 bytes");
        assertRefused(importFile("a.env", "A=1¶B=" + "x".repeat(1_200_000)), "line 2: the key 'B' has a value");
        assertRefused(importFile("a.toml", "a = " + "[".repeat(50_000)), "nesting");
        assertRefused(importFile("a.toml", "a.".repeat(50_000) + "a = 1"), "nesting");
        String aliases = IntStream.range(0, 40)
                .mapToObj(k -> "a%2$s: &a%2$s [*a%1$s, *a%1$s]¶".formatted(k, k + 1))
                .collect(Collectors.joining());
        assertRefused(importFile("a.yaml", "a: &a0 x¶" + aliases), "the aliases expand to more than 64 MiB");
    }

    @Test
    void theFilesOfADirectoryKeepTheirBytes() throws IOException {
        Files.writeString(Files.createDirectory(directory.resolve(".git")).resolve("config"), "x");
        Files.writeString(Files.createDirectory(directory.resolve("..data")).resolve("b.yaml"), "b: 1\r\n");
        Files.createSymbolicLink(directory.resolve("a"), Path.of("..data"));
        Result result = importPath(directory);
        assertThat(written(result)).containsExactly("a/b.yaml=b: 1\\r\\n");
        assertThat(result.err()).contains("skipped hidden files: ..data");
    }

    @ParameterizedTest
    @CsvSource({"../other, leaves", ".git, leaves", "., contains it", "absent, missing file"})
    void aLinkMustLeadToAnImportedFile(String target, String problem) throws IOException {
        Files.writeString(directory.resolve("other"), "x");
        Files.createDirectories(directory.resolve("tree/.git"));
        Files.createSymbolicLink(directory.resolve("tree/link"), Path.of(target));
        assertRefused(importPath(directory.resolve("tree")), problem);
    }
}
