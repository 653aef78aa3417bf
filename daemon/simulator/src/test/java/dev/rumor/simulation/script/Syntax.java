package dev.rumor.simulation.script;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The arguments of a [Verb]. Capitals name a type, brackets mark an option, `|` separates choices, and `,...` follows
/// the element of a list.
final class Syntax {

    private static final String DURATION = "\\d{1,9}(\\.\\d{1,6})?m?s";
    private static final Pattern TYPE = Pattern.compile("([A-Z_]+)(,\\.\\.\\.)?");

    private enum Type {
        SEED("\\d{1,18}", "42"),
        N("\\d{1,9}", "3"),
        HOST("n\\d{1,2}", "n1"),
        WORD("\\w+", "abc"),
        TIME(DURATION, "250ms or 2s"),
        OFFSET("-?" + DURATION, "-60s"),
        SHARE("0(\\.\\d+)?|1(\\.0)?", "0.25"),
        RATE("\\d{1,3}(\\.\\d+)?", "1.5"),
        DELAY("T|(uniform|exponential):T:T|pareto:T:[1-9]\\.\\d+".replace("T", DURATION), "1ms or uniform:0ms:5ms"),
        RELEASE("current|previous", "current or previous"),
        KEY("k\\w+", "k1"),
        CHANGE("-k\\w+|k\\w+=\\w+(:while-up|:" + DURATION + ")?", "k1=v1, k1=v2:while-up, k1=v3:5s or -k1"),
        STAGED_KEY("[abc]", "a, b or c"),
        STAGED_CHANGE("-[abc]|[abc]=\\w+", "a=w1 or -a"),
        ID("r\\d{1,4}", "r1"),
        STAGE("all|\\d{1,3}%?|tag:\\w+", "1, 50%, tag:n1 or all"),
        SITUATION(
                Values.format(List.of(Situation.values())).replace(',', '|'),
                Values.format(List.of(Situation.values())).replace(",", ", ")),
        REACTION("n\\d{1,2}:(none|fails|fails-later|cuts-off|crashes):" + DURATION, "n1:fails:20ms");

        private final String pattern;
        private final String example;

        Type(String pattern, String example) {
            this.pattern = "(" + pattern + ")";
            this.example = example;
        }
    }

    private final String text;
    private final Pattern pattern;

    Syntax(String text) {
        this.text = text;
        this.pattern = Pattern.compile(
                text.isEmpty()
                        ? ""
                        : Stream.of(text.split(" ")).map(Syntax::toPattern).collect(Collectors.joining()));
    }

    private static String toPattern(String argument) {
        if (argument.startsWith("[")) {
            return toPattern(argument.substring(1, argument.length() - 1)) + "?";
        }
        String expanded = TYPE.matcher(argument).replaceAll(type -> {
            String one = Type.valueOf(type.group(1)).pattern;
            return Matcher.quoteReplacement(type.group(2) == null ? one : one + "(," + one + ")*");
        });
        return "( (" + expanded + "))";
    }

    boolean matches(List<String> words) {
        return pattern.matcher(words.isEmpty() ? "" : " " + String.join(" ", words))
                .matches();
    }

    /// Whether the verb can occur once for each host.
    boolean beginsWithHost() {
        return text.startsWith("HOST");
    }

    String describe(Verb verb) {
        return "'" + (verb + " " + text).strip() + "'"
                + TYPE.matcher(text)
                        .results()
                        .map(type -> Type.valueOf(type.group(1)))
                        .distinct()
                        .map(type -> "; " + type + " is like " + type.example)
                        .collect(Collectors.joining());
    }
}
