package dev.rumor.consul.syntax;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.rumor.client.ServiceDefinition;
import dev.rumor.consul.definitions.DefinitionJson;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// In the tables, `~` is a line end.
class HclReaderTest {

    private static final String SAMPLE = """
        # comment
        services {
          name = "billing" port = 0x50, /* two
          lines */ tags = ["blue", "${v}\\x32",]
          meta { cost-centre = 42 }
          meta = { "a.b" = "c" } // comment
          tagged_addresses "lan" { address = "10.0.0.1", port = "81" }
          weights = [{ passing = 2.0, warning = 1 }]
          enable_tag_override = true
          check { ttl = "1h" }
          check { ttl = "2h" }
          checks = [{ ttl = "3h", notes = <<-END
            text
            END
          }]
        }
        services = [{ name = "web" }]
        """;

    @Test
    void hclMeansTheSameAsJson() {
        List<ServiceDefinition> expected = services(JsonFields.parse("""
            {"services": [{"name": "billing", "port": 80, "tags": ["blue", "${v}2"],
              "meta": {"cost-centre": "42", "a.b": "c"}, "weights": {"passing": 2, "warning": 1},
              "tagged_addresses": {"lan": {"address": "10.0.0.1", "port": 81}}, "enable_tag_override": true,
              "checks": [{"ttl": "1h"}, {"ttl": "2h"}, {"ttl": "3h", "notes": "text\\n"}]}, {"name": "web"}]}
            """.getBytes(UTF_8)));
        assertThat(services(parse(SAMPLE))).hasSize(2).isEqualTo(expected);
        assertThat(services(parse(SAMPLE.replace('\n', '\r')))).isEqualTo(expected);
        assertThat(services(parse("\uFEFF" + SAMPLE.replace("\n", "\r\n")))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a = "\\u00fc\\xc3\\xbc\\101\\U0001F600" | üüA😀
        a = "\\"\\\\\\n # // $"                 | "\\~ # // $
        a = "${f("{\\n}")}"                     | ${f("{\\n}")}
        a = <<X~x\\n~ X y~X~                    | x\\n~ X y~
        a = <<-X~  x~   y~  X~                  | x~ y~
        a = <<-X~x~  y~  X~                     | x~  y~
        a = "x" a = "y"                         | y
        a = 010                                 | 8
        {"a": "json"}                           | json
        """)
    void readsValuesAsConsulDoes(String hcl, String value) {
        assertThat(parse(hcl).text("a")).isEqualTo(value.replace('~', '\n'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ~a {~b = 1~                       | 2 | closing '}' is missing
        ~a = [1,~                         | 2 | is missing
        a = [1~2]                         | 2 | expected ','
        /*~*/ a = s3cret                  | 2 | double quotes
        a = "s3cret~"                     | 1 | string has no end
        a = "C:\\s3cret"                  | 1 | unknown escape
        a = "\\xff"                       | 1 | UTF-8
        a = "${s3cret"~~                  | 1 | has no '}'
        ~a = <<X~s3cret~                  | 2 | heredoc has no end
        ~/* s3cret~                       | 2 | comment has no end
        a = 10s                           | 1 | double quotes
        a = 99999999999999999999          | 1 | 64 bits
        a: 1                              | 1 | expected '=' or '{'
        a {}~}                            | 2 | name of a field
        services {~name="a"~port="x"}     | 3 | must be an integer
        services {~name="a"~prot=1}       | 3 | field 'prot'
        services {name="a"~check {id=1}}  | 2 | a check needs
        """)
    void anErrorNamesTheLineButNoValue(String hcl, int line, String problem) {
        assertRefused(hcl, line, problem);
    }

    @Test
    void anErrorInAJsonFileNamesTheLine() {
        JsonFields file =
                JsonFields.parseFile("{\"services\":[\n{\"name\":\"a\",\n\"port\":1.5}]}", Set.of("services"));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> file.forEachObject("services", DefinitionJson::service))
                .withMessageStartingWith("line 3: the field 'Port'");
    }

    @Test
    void refusesDeepLargeAndUndecodableFiles() {
        for (String level : List.of("[", "{a=", "{" + "a ".repeat(20))) {
            assertRefused("~a=" + level.repeat(50_000), 2, "16 levels");
        }
        assertRefused("a{}~".repeat(1_000_000), 80_001, "80000 values");
        assertRefused("~#" + "x".repeat(HclReader.MAX_BYTES), 2, "4194304 bytes");
        for (String start : List.of("/*", "a=\"", "a=\"${", "a=<<X~")) {
            assertRefused(start + "\\n*$".repeat(100_000), 1, "has no");
        }
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HclReader.parse("\na=\"ü\"".getBytes(ISO_8859_1)))
                .withMessageContainingAll("line 2", "UTF-8");
    }

    @Test
    void aDamagedFileLoadsOrGetsAShortErrorWithItsLine() {
        Random random = new Random(1);
        int refused = 0;
        for (int round = 0; round < 10_000; round++) {
            StringBuilder text = new StringBuilder(SAMPLE);
            for (int edits = random.nextInt(3); edits >= 0; edits--) {
                int at = 1 + random.nextInt(text.length() - 1);
                int from = random.nextInt(SAMPLE.length() - 8);
                text.replace(
                        at,
                        at + random.nextInt(8),
                        random.nextBoolean()
                                ? SAMPLE.substring(from, from + random.nextInt(8))
                                : Character.toString(random.nextInt(256)));
            }
            try {
                services(parse(text.toString()));
            } catch (IllegalArgumentException error) {
                assertThat(error.getMessage()).as("%s", text).matches("(?s)line [1-9]\\d?: .{10,250}");
                refused++;
            }
        }
        assertThat(refused).isBetween(5_000, 9_900);
    }

    private static void assertRefused(String hcl, int line, String problem) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> services(parse(hcl)))
                .withMessageStartingWith("line " + line + ": ")
                .withMessageContaining(problem)
                .withMessageNotContaining("s3cret");
    }

    private static JsonFields parse(String hcl) {
        return HclReader.parse(hcl.replace('~', '\n').getBytes(UTF_8));
    }

    private static List<ServiceDefinition> services(JsonFields file) {
        return file.objects("services").stream()
                .map(each -> each.read(DefinitionJson::service))
                .toList();
    }
}
