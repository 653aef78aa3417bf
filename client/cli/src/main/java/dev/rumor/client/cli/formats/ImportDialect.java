package dev.rumor.client.cli.formats;

import static dev.rumor.client.cli.common.CommandBuilder.named;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.common.CommandBuilder;
import dev.rumor.client.text.ShortList;
import java.nio.charset.Charset;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The options for the rules in which the readers of a format disagree, and the warnings about an input that depends on
/// such a rule. A warning names lines but no text, because values can be secrets.
@NullMarked
final class ImportDialect {

    private static final int MAX_LISTED_LINES = 10;

    /// The first choice of a rule is its default.
    enum Rule {
        REFERENCES(
                "keep|expand",
                "env ini properties yaml",
                "Whether a reference to another name of the file becomes its value.",
                "a reference such as ${NAME} is stored as text, but many programs expand it"),
        QUOTES(
                "strip|keep",
                "env ini",
                "Whether quotes around a value are removed.",
                "single and double quotes are removed, but programs differ"),
        ESCAPES(
                "quoted|shell|none",
                "env ini",
                "Whether a backslash is an escape in double quotes, as in a shell, or never,"
                        + " which is the default for INI.",
                "a backslash is an escape for some programs, and text for others"),
        INLINE_COMMENTS(
                "spaced|all|none",
                "env ini",
                "Whether a comment after a value needs a space, needs none, or is text.",
                "a comment after a value begins only after a space, but programs differ"),
        DUPLICATES(
                "last|first",
                "env ini properties",
                "The value that counts if a name is repeated.",
                "the last value of a repeated name counts, but programs differ"),
        INDENTED(
                "value|key",
                "ini",
                "Whether a deeper line of an INI file continues a value, or is a key.",
                "a deeper line continues the value above it, but some programs read it as a key"),
        YAML_LISTS(
                "text|1.1|1.2",
                "yaml",
                "Whether no or 010 in a list is text, or has its meaning in this YAML version.",
                "an item such as no or 010 is stored as text, but YAML can read it as a boolean or number");

        private final String choices;
        private final String formats;
        private final String help;
        private final String warning;

        Rule(String choices, String formats, String help, String warning) {
            this.choices = choices;
            this.formats = formats;
            this.help = help;
            this.warning = warning;
        }

        private String option() {
            return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        private String defaultChoice() {
            return choices.substring(0, choices.indexOf('|'));
        }

        private String parse(String text) {
            if (!List.of(choices.split("\\|")).contains(text)) {
                throw new IllegalArgumentException("must be " + choices.replace("|", " or ") + ", not '" + text + "'");
            }
            return text;
        }
    }

    private final Map<Rule, String> chosen = new EnumMap<>(Rule.class);
    private final Map<String, Set<Integer>> warnings = new LinkedHashMap<>();
    private List<String> profiles = List.of();
    private @Nullable Charset encoding;

    CommandBuilder addTo(CommandBuilder command) {
        command.option(
                named(
                        "--encoding",
                        "NAME",
                        "For example ISO-8859-1. Default: UTF-8, or UTF-16 with a byte order mark."),
                InputText::parseEncoding,
                value -> encoding = value);
        command.option(
                named("--profile", "NAMES", "Merge the documents of these Spring profiles, separated by commas."),
                Profiles::parseNames,
                names -> profiles = names);
        for (Rule rule : Rule.values()) {
            String help = rule.help + " One of "
                    + rule.choices.replaceFirst("\\|", " (default)|").replace("|", ", ") + ".";
            command.option(named(rule.option(), "HOW", help), rule::parse, choice -> chosen.put(rule, choice));
        }
        return command;
    }

    List<String> profiles() {
        return profiles;
    }

    Optional<Charset> encoding() {
        return Optional.ofNullable(encoding);
    }

    boolean is(Rule rule, String choice) {
        return choice(rule, rule.defaultChoice()).equals(choice);
    }

    String choice(Rule rule, String otherwise) {
        return chosen.getOrDefault(rule, otherwise);
    }

    /// Refuses an option that would have no effect.
    ///
    /// @param input the name of a format, or a description of another input
    void checkAppliesTo(String input) {
        chosen.keySet().forEach(rule -> check(rule.option(), rule.formats, input));
        if (!profiles.isEmpty()) {
            check("--profile", "properties yaml", input);
        }
    }

    private static void check(String option, String formats, String input) {
        if (!List.of(formats.split(" ")).contains(input)) {
            throw RumorException.failed(
                    option + " does not apply to " + input + ", only to " + formats.replace(" ", ", "));
        }
    }

    /// Notes that the result for a line depends on the rule.
    void dependsOn(Rule rule, int line) {
        if (!chosen.containsKey(rule)) {
            warn(line, rule.warning + "; choose with " + rule.option() + " " + rule.choices);
        }
    }

    void warn(int line, String text) {
        warnings.computeIfAbsent(text, unused -> new TreeSet<>()).add(line);
    }

    /// Adds a key whose name can be repeated.
    void put(Map<String, InputKey> keys, InputKey key) {
        InputKey earlier = is(Rule.DUPLICATES, "first") ? keys.putIfAbsent(key.key(), key) : keys.put(key.key(), key);
        if (earlier != null && !earlier.text().equals(key.text())) {
            dependsOn(Rule.DUPLICATES, key.line());
        }
    }

    void report(String file, Consumer<String> notes) {
        warnings.forEach((text, lines) -> {
            String listed = ShortList.first(
                    MAX_LISTED_LINES, lines.stream().map(String::valueOf).toList());
            notes.accept("warning: " + file + (lines.size() == 1 ? ", line " : ", lines ") + listed + ": " + text);
        });
    }
}
