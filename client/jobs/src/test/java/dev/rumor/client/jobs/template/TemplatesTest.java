package dev.rumor.client.jobs.template;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.rumor.client.RumorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemplatesTest {

    private final Map<String, String> keys = new HashMap<>(Map.of(
            "workers", "4\n",
            "windows", "\uFEFFoff\r\n",
            "lines", "a\nb\n",
            "empty", "",
            "env/b", "{{ 1 }}",
            "env/a", "<&>",
            "json", "{\"z\": 1.10, \"a\": [10, 9], \"n\": null}",
            "yaml", "base: &b {tls: False, mode: 0644}\nweb: {<<: *b, port: 80}\nnothing:\n"));

    private Templates templates = new Templates(Duration.ofHours(1));
    private String version = "1.2";

    private final TemplateData data = new TemplateData() {
        @Override
        public Optional<byte[]> key(String name) {
            return switch (name) {
                case "secret" -> throw RumorException.failed("cannot decrypt");
                case "binary" -> Optional.of(new byte[] {-1});
                default -> Optional.ofNullable(keys.get(name)).map(text -> text.getBytes(UTF_8));
            };
        }

        @Override
        public List<String> names(String prefix) {
            return keys.keySet().stream()
                    .filter(name -> name.startsWith(prefix))
                    .toList();
        }

        @Override
        public List<Map<String, Object>> service(String name) {
            return List.of(
                    Map.of("endpoint", "a:80", "port", 80L, "tags", List.of(), "meta", Map.of("version", version)),
                    Map.of("endpoint", "[::1]:9", "port", 9L, "tags", List.of("new"), "meta", Map.of()));
        }

        @Override
        public String hostName() {
            return "h1";
        }

        @Override
        public Map<String, String> hostTags() {
            return Map.of("zone", "eu", "rack", "7");
        }

        @Override
        public String revision() {
            return "abc";
        }
    };

    private String render(String source) throws TemplateException {
        return new String(templates.render("t.peb", source.getBytes(UTF_8), data), UTF_8);
    }

    private void assertFails(String source, String cause) {
        assertThatThrownBy(() -> render(source))
                .isInstanceOf(TemplateException.class)
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        {{ key("workers") }};{{ key("windows") | bool }};{{ key("lines") | json }} => 4;false;"a\\nb\\n"
        {{ key("x", 1) }}{{ key("x") | int | default(2) }}{{ key("empty") | default(key("x")) }} => 12
        {{ key("x") is defined }} {{ host.tags.x.y is not defined }} {{ key("empty") or "e" }} => false true e
        {% for e in keys("env/") %}{{ loop.index }}{{ e.key }}={{ e.value }}{% endfor %} => 1a=<&>2b={{ 1 }}
        {{ service("web", "new") | map("endpoint") | join(",") }} => [::1]:9
        {{ service("web") | sort("port") | map("port") | json }} => [9,80]
        {{ host.name }} {{ host.tags | json }} {{ revision() }} => h1 {"rack":"7","zone":"eu"} abc
        {{ key("json") | from_json | json }} => {"z":1.10,"a":[10,9],"n":null}
        {% set j = key("json") | from_json %}{{ j.a[-1] * 2 }} {{ j.n | default(0) }} {{ j.z == 1.1 }} => 18 0 true
        {{ (key("yaml") | from_yaml).web | yaml }} => {"port":80,"tls":false,"mode":"0644"}
        {{ key("workers") + 1 }} {{ key("workers") == 4 }} {{ -7 / 2 }} {{ 0.5 * 40000000 }} => 5 true -3 20000000
        {% if [] %}a{% elif not 1 == 2 and "a" in ["a"] and "x" not in "abc" %}b{% endif %} => b
        {{ "zone" in host.tags ? "#{host.name}!" : 0 }} {{ "a" ~ "i" | upper }} => h1! aI
        {% set n = 0 %}{% for i in range(1, 4) %}{% set n = n + i %}{% endfor %}{{ n }} => 6
        {{ "b.a.b." | split(".") | merge(["c"]) | unique | sort | json }} => ["","a","b","c"]
        {{ key("lines") | indent(1) | replace("\\n", "$") }} {{ " É " | trim | lower }} => a$ b é
        {{ key("lines") | lines | last }}{{ range(3) | first }}{{ "é" | length }} => b01
        {{ "é" | b64encode }} {{ "w6k=" | b64decode }} {{ {"b": 1, "a": 2} | json }} => w6k= é {"a":2,"b":1}
        {{ "a b" is word }} {{ "ab" is startingwith("a") }} {{ [] is empty }} => false true true
        {% verbatim %}{{ $labels.x }}{% endverbatim %} => {{ $labels.x }}
        """)
    void rendersExpressions(String source, String output) throws Exception {
        assertThat(render(source)).isEqualTo(output);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        {% if key("x") == 1 %}{% endif %} => the key 'x' does not exist
        {{ host.tags.x }} => the field 'x' does not exist
        {{ key("secret", 1) | default(2) }} => cannot decrypt
        {% if key("secret") is defined %}{% endif %} => cannot decrypt
        {{ key("binary") }} => not UTF-8
        {{ key("json").z | default(1) }} => expected a map
        {{ key("lines") | from_json | default(1) }} => invalid JSON
        {{ key("empty") | from_yaml }} => one document
        {{ (key("yaml") | from_yaml).nothing }} => expected text, not null
        {% for i in null %}{% endfor %} => expected a list or map
        {% for k, v in host.tags %}{% endfor %} => a loop has one variable
        {{ "a" ~ [] }} => not a list
        {{ "a" + 1 }} => expected a number
        {{ 1 / 0 }} => division by zero
        {{ key() }} => takes 1 or 2 arguments, not 0
        {% if false %}{{ 1 | date }}{% endif %} => unknown filter 'date'
        {{ {"a": 1, "a": 2} }} => must differ
        {{ host.class }} => does not exist
        {{ host.name.getClass() }} => cannot call methods
        {{ block("a") }} => cannot call methods
        {{ _context }} => does not exist
        {{ _self }} => does not exist
        {{ template }} => does not exist
        {% include "other" %} => Unexpected tag
        {% extends "other" %} => Unexpected tag
        {% import "other" %} => Unexpected tag
        {% macro m() %}{{ m() }}{% endmacro %} => Unexpected tag
        {{ 1 => not closed
        {{ "a\\ => Unclosed
        {{ 99999999999999999999 }} => invalid expression
        {{ range(999999999999999999) }} => memory limit
        """)
    void reportsTheLineAndTheCause(String source, String cause) {
        assertThatThrownBy(() -> render("{# a #}\r\n{{ 1 }}\n" + source))
                .hasMessageStartingWith("t.peb, line 3: ")
                .hasMessageContaining(cause)
                .isInstanceOfSatisfying(
                        TemplateException.class, e -> assertThat(e.place()).isEqualTo("t.peb, line 3"));
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", textBlock = """
        {% if i == 1 %}{% set new = "x" %}{% endif %}{{ new | default("-") }} => x-0
        {% set n = n + i %} => 3
        {% set sum = i %}{% for k in [3, 4] %}{% set sum = sum + k %}{% endfor %}{{ sum }}; => 8;9;0
        {% for k in [3, 4] %}{{ new is defined }} {% set new = k %}{% endfor %} => false false false false 0
        {% for k in [] %}{% else %}{% set new = i %}{% endfor %}{{ new }} => 120
        {% set i = i * 2 %}{{ i }}{{ loop.index }} => 21420
        """)
    void onlyAVariableThatIsFirstSetInALoopBelongsToOneItem(String body, String output) throws Exception {
        assertThat(render("{% set n = 0 %}{% for i in [1, 2] %}" + body + "{% endfor %}{{ n }}"))
                .isEqualTo(output);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no", "No", "NO", "off", "Off", "OFF"})
    void aSwitchOfYamlIsFalseInConditions(String word) throws Exception {
        keys.put("vars", "a: %1$s\nquoted: '%1$s'\ntagged: !!str %1$s\nb: yes\nlist: [%1$s]".formatted(word));
        String start = "{% set v = key('vars') | from_yaml %}{% set c = ";
        String end = " %}{% if c %}1{% else %}0{% endif %}{{ c ? 1 : 0 }}{{ not c ? 0 : 1 }}";
        for (String off : List.of("v.a", "v.a | default(true)", "v.list | first", "v.a or v.a", "v.a and v.b")) {
            assertThat(render(start + off + end)).as(off).isEqualTo("000");
        }
        for (String on : List.of("v.b", "v.a or v.b", "v.a or v.a or v.b", "not v.a")) {
            assertThat(render(start + on + end)).as(on).isEqualTo("111");
        }
        for (String text : List.of("v.quoted", "v.tagged", "v.a or v.quoted")) {
            assertFails(start + text + end, "can mean false");
        }
        assertThat(render(start + "v.a and 'x' or 'y' %}{{ c }}")).isEqualTo("y");
        assertThat(render(start + "v.a or 'false' %}{{ c }}")).isEqualTo(word);
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "False\n", "FALSE \r\n\n", "no", "N", "off", "0", "disabled", "None", "null"})
    void textThatCanMeanFalseIsNoCondition(String word) {
        keys.put("flag", word);
        for (String use : List.of(
                "{% if f %}{% endif %}",
                "{% if false %}{% elseif f %}{% endif %}",
                "{{ not f }}",
                "{{ f ? 1 : 0 }}",
                "{{ f and true }}",
                "{% if true and f %}{% endif %}",
                "{% if f or true %}{% endif %}",
                "{% if '' or f %}{% endif %}",
                "{% set c = f or true %}{{ c ? 1 : 0 }}")) {
            assertThatThrownBy(() -> render("{% set f = key('flag') %}\n" + use))
                    .as(use)
                    .hasMessageStartingWith("t.peb, line 2: a condition is text that can mean false")
                    .hasMessageContaining("| bool")
                    .isInstanceOfSatisfying(
                            TemplateException.class,
                            e -> assertThat(e.quotesNothing()).isTrue());
        }
    }

    @Test
    void textThatCanMeanFalseCanBeConvertedComparedAndPrinted() throws Exception {
        String start = "{% set f = 'off' %}";
        assertThat(render(start + "{{ f | bool ? 1 : 0 }} {{ f == 'off' ? 1 : 0 }} {{ f is not empty ? 1 : 0 }}"))
                .isEqualTo("0 1 1");
        assertThat(render(start + "{{ f or 'on' }} {{ true and f or 'on' }} {{ 'offer' and '007' ? 1 : 0 }}"))
                .isEqualTo("off off 1");
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        {{ a }} {{ a ~ "!" }} {{ "#{a}" }} {{ a | lower }} {{ a | length }} => NO NO! NO no 2
        {{ a or "yes" }} {{ a | default("yes") }} {{ a | bool }} {{ a is empty }} => NO NO false false
        {{ a == "NO" }} {{ a == false }} {{ "O" in a }} {{ a in ["NO"] }} => true false true true
        {{ [a, "A", a] | unique | sort | json }} {{ a | yaml }} {{ ({"NO": 1})[a] }} => ["A","NO"] "NO" 1
        """)
    void aSwitchOfYamlIsTextOutsideConditions(String source, String output) throws Exception {
        assertThat(render("{% set a = 'NO' %}" + source)).isEqualTo(output);
        assertThat(render("{% set a = ('a: NO' | from_yaml).a %}" + source)).isEqualTo(output);
        assertFails("{{ ('a: NO' | from_yaml).a.b | default(1) }}", "expected a map with the field 'b', not 'NO'");
    }

    /// Each line has a template of Jinja, a template with `@` for the replacement in the error, and Jinja's output.
    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
        {% for k, v in MAP.items() %} => @{{ entry.key }}{{ entry.value }}{% endfor %} => b1a2
        {% for (k, v) in MAP | dictsort %} => @{{ entry.key }}{% endfor %} => ba
        {% for e in MAP.items() %} => @{{ entry.value }}{% endfor %} => 12
        {% for e in MAP.iteritems() %} => @{{ entry.value }}{% endfor %} => 12
        {% for ITEM in LIST if CONDITION %} => @{{ ITEM }}{% endif %}{% endfor %}. => .
        {% for i in (A if CONDITION else B) %} => {{ @ }} => b
        {{ "a" if CONDITION else "b" }} => {{ @ }} => b
        {% set x = MAP["a"] if CONDITION else B %} => {% set x = @ %}{{ x }} => b
        {{ A | trim if CONDITION }}{% else %} => {{ @ }}. => .
        {{ MAP.keys() }} => {{ @ | join("") }} => ba
        {{ MAP.values() }} => {{ @ | join("") }} => 12
        {{ MAP.get(NAME, VALUE) }} => {{ @ }}{% set NAME = "x" %}{{ @ }} => 2true
        {{ MAP.has_key(NAME) }} => {{ @ }} => true
        {% set _ = LIST.append(ITEM) %} => {% for ITEM in ITEMS %}@{% endfor %}{{ LIST | json }} => [1,2,3,4]
        {% do LIST.extend(ITEMS) %} => @{{ LIST | json }} => [1,2,3,4]
        {{ ".".join(LIST) }} => {{ @ }} => 1.2
        {{ TEXT.split(".")[0] }} => {{ @[0] }} => a
        {{ TEXT.splitlines()[0] }} => {{ @[0] }} => a.B
        {{ TEXT.strip() }} => {% set TEXT = " a " %}<{{ @ }}> => <a>
        {{ TEXT.lower() }} => {{ @ }} => a.b
        {{ TEXT.upper() }} => {{ @ }} => A.B
        {{ TEXT.replace(OLD, NEW) }} => {{ @ }} => x.B
        {% if TEXT.startswith(START) %} => {{ @ }} {{ not @ }} => true false
        {% if TEXT.endswith(END) %} => {{ @ }} => true
        {{ "{} and {}".format(A, B) }} => {{ @ }} => a and b
        {{ x | default(True) }} => {{ @ ? 1 : 0 }} => 1
        {{ VALUE == False }} => {{ VALUE == @ }} => false
        {{ VALUE != None }} => {{ VALUE != @ }} => true
        {{ VALUE is True }} => {{ @ }} => true
        {{ VALUE is false }} => {{ @ }} => false
        {{ VALUE is None }} => {{ @ }} => false
        {{ VALUE is undefined }} => {{ @ }} => false
        {{ VALUE | d(1) }} => {{ @ }} => true
        {{ VALUE | to_json }} => {{ @ }} => true
        {{ VALUE | to_yaml }} => {{ @ }} => true
        {{ TEXT | quote }} => {% set TEXT = "a b" %}{{ @ }} => 'a b'
        {{ LIST | count }} => {{ @ }} => 2
        {{ MAP | dictsort }} => {% for entry in @ %}{{ entry.key }}{% endfor %} => ab
        """)
    void theErrorForJinjaShowsAReplacementThatWorks(String jinja, String usage, String output) throws Exception {
        String variables = """
            {% set MAP = "{b: 1, a: 2}" | from_yaml %}{% set NAME = "a" %}{% set VALUE = true %}{% set OTHER = 1 %}
            {% set LIST = [1, 2] %}{% set ITEMS = [3, 4] %}{% set CONDITION = false %}{% set A = "a" %}{% set B = "b" %}
            {% set TEXT = "a.B" %}{% set SEPARATOR = "." %}{% set OLD = "a" %}{% set NEW = "x" %}
            {% set START = "a" %}{% set END = "B" %}
            """;
        String error = catchThrowable(() -> render(variables + jinja)).getMessage();
        assertThat(error).startsWith("t.peb, line 5: ").contains("; write ");
        String replacement = error.split("; write | instead of |, and use ")[1];
        assertThat(render(variables + usage.replace("@", replacement))).isEqualTo(output);
    }

    @Test
    void theWordsOfJinjaRemainValidNames() throws Exception {
        assertThat(render(
                        "{% set True = true %}{% set if = {'if': 1, 'items': 2} %}{{ True }} {{ if.if }}{{ if.items }}"
                                + "{% if if %} {{ None is defined }}{% endif %}{% for i in [if, if] %}.{% endfor %}"
                                + "{% verbatim %}{{ a.b() if c }}{% endverbatim %}"))
                .isEqualTo("true 12 false..{{ a.b() if c }}");
    }

    @Test
    void verbatimDropsLeadingWhitespace() throws Exception {
        assertThat(render("a: {% verbatim %} {{ b }} {% endverbatim %}c")).isEqualTo("a: {{ b }} c");
        assertThat(render("{% verbatim %}\n\n  #!/bin/sh\n{% endverbatim %}")).isEqualTo("#!/bin/sh\n");
    }

    @Test
    void namesAPastedCharacterInATag() throws Exception {
        assertFails("\n{{\u00A01 }}", "line 2: the character U+00A0 (no-break space) must be a plain space");
        assertFails("{{ key(\u201Ca\u201D) }}", "U+201C (left double quotation mark) must be a plain quote");
        assertThat(render("\u00A0{{ '\u201C' }}")).isEqualTo("\u00A0\u201C");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void removesOnlyLinesWithoutOutput(String newline) throws Exception {
        String source = """
            \uFEFF{# comment #}
              {% for i in [1, 2] %} {# comment #}\s
              {{ i }}
              {% endfor %}

              {% if true %}a{% endif %}
            b {{- 1 -}}
            c
              {% set a = 1 %}""";
        assertThat(render(source.replace("\n", newline))).isEqualTo("  1\n  2\n\n  a\nb1c\n".replace("\n", newline));
        assertThat(render("")).isEmpty();
        assertThat(render(newline)).isEqualTo(newline);
    }

    @Test
    void quotedTextIsReadUnchanged() throws Exception {
        String text = IntStream.range(1, 256).mapToObj(Character::toString).collect(Collectors.joining()) + "\u2028😀";
        keys.put("a", text);
        assertThat(render("{{ key('a') | json | from_json | yaml | from_yaml }}"))
                .isEqualTo(text);
        Process shell = new ProcessBuilder("sh").start();
        try (var input = shell.getOutputStream()) {
            input.write(render("printf %s {{ key('a') | shell }}").getBytes(UTF_8));
        }
        assertThat(shell.getInputStream()).hasBinaryContent(text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "a;", "a\n", "}", "$a", "#", "\"", "'", "a\\"})
    void anInstanceCannotAddADirectiveToTheDocumentedExample(String text) throws Exception {
        String example =
                Files.readString(Path.of("../../docs/reference/templates.md")).split("```(jinja)?\\R")[1];
        assertThat(render(example)).contains("16;\n  server a:80; # 1.2\n  server [::1]:9; # unknown\n}");
        version = text;
        assertFails(example, "line 4: expected one word");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s = s ~ s",
                "s = \"#{s}#{s}\"",
                "s = s | replace('a', s)",
                "s = [s, s] | join(s)",
                "s = s | json",
                "s = s | shell",
                "s = s | b64encode",
                "l = l | merge(l)",
                "l = [l, l]"
            })
    void limitsGrowingValues(String assignment) {
        assertFails(
                "{% set s = 'aa' %}{% set l = [1] %}{% for i in range(90) %}{% set " + assignment
                        + " %}{% endfor %}{{ l | json }}",
                "memory limit of 128 MiB");
    }

    @Test
    void limitsTime() {
        templates = new Templates(Duration.ofMillis(20));
        assertFails(
                "{% set r = range(99) %}" + "{% for i in r %}".repeat(20) + "{% endfor %}".repeat(20), "time limit");
        keys.put("a", "a".repeat(4_000_000));
        assertFails("{{ key('a') ~ 'b' in key('a') ~ key('a') }}", "time limit");
    }

    @Test
    void limitsSizeAndDepth() {
        assertFails("{% for i in range(999) %}" + "a".repeat(99_999) + "{% endfor %}", "limit of 32 MiB");
        assertFails("a".repeat(300_000), "limit of 256 KiB");
        assertFails("{% if true %}".repeat(9_999), "50 levels");
        assertFails("{{ " + "(".repeat(9_999) + ")".repeat(9_999) + " }}", "limit of 500");
        assertFails("{{ " + "not ".repeat(495) + "a }}", "does not exist");
        assertFails("{{ '" + "\\n".repeat(99_999) + " }}", "line 1");
        assertFails(
                "{% set l = 1 %}{% for i in range(999) %}{% set l = [l] %}{% endfor %}{{ l | json }}", "100 levels");
        keys.put("a", "- &a x\n" + "- &a [*a, *a]\n".repeat(60));
        assertFails("{{ key('a') | from_yaml }}", "aliases expand");
    }

    @Test
    void aDamagedTemplateThrowsNoOtherException() {
        String valid = "{# c #}\n{% for e in keys('env/') %}{% if e.key is not null %}{{- \"#{e['key']}\\n\" | trim }}"
                + "{% else %}{% set a = {'a': [-1 ? 2 : 3]} %}{% endif %}{% endfor %}{% verbatim %}a{% endverbatim %}";
        Random random = new Random(1);
        for (int i = 0; i < 3_000; i++) {
            String source = valid.substring(0, random.nextInt(valid.length()))
                    + valid.substring(random.nextInt(valid.length() + 1));
            try {
                render(source);
            } catch (TemplateException e) {
                assertThat(e.place()).as(source).matches("t.peb, line [123]");
            }
        }
    }
}
