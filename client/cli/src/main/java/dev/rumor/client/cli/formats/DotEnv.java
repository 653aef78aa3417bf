package dev.rumor.client.cli.formats;

import dev.rumor.client.cli.formats.ImportDialect.Rule;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Parses a `.env` file. The library dotenv-java would change values: it keeps single quotes, and ends an
/// unquoted password or URL at `#`. It also refuses `export`.
@NullMarked
final class DotEnv {

    private static final Pattern LINE_END = Pattern.compile("\\h*+(#[^\\n]*+)?(\\n|\\z)");
    private static final Pattern NAME = Pattern.compile("\\h*+(?:export\\h+)?([\\p{L}\\p{N}_./-]++)\\h*+=");
    private static final Pattern QUOTE = Pattern.compile("\\h*+([\"'])");
    private static final Pattern REST = Pattern.compile("[^\\n]*+");
    private static final Pattern REFERENCE_START = Pattern.compile("\\$[A-Za-z_{($]");
    private static final Pattern BARE_NAME = Pattern.compile("[A-Za-z_]\\w*+");
    private static final Pattern IN_BRACES =
            Pattern.compile("([\\p{L}\\p{N}_.]++)(?:(:?)([-+?])(.*))?", Pattern.DOTALL);

    private final String text;
    private final ImportDialect dialect;
    private final ValueText values;
    private final Matcher matcher;
    private final Map<String, InputKey> keys = new LinkedHashMap<>();
    private final ReferenceBudget budget = new ReferenceBudget();
    private int position;
    private int line = 1;

    private DotEnv(String text, ImportDialect dialect) {
        this.text = text;
        this.dialect = dialect;
        this.values = new ValueText(dialect, "#", dialect.choice(Rule.ESCAPES, "quoted"));
        this.matcher = LINE_END.matcher(text);
    }

    /// @param text has LF as its only line end
    static List<InputKey> parse(String text, ImportDialect dialect) {
        DotEnv parser = new DotEnv(text, dialect);
        for (; parser.position < text.length(); parser.line++) {
            if (!parser.consume(LINE_END)) {
                dialect.put(parser.keys, parser.assignment());
            }
        }
        return List.copyOf(parser.keys.values());
    }

    private InputKey assignment() {
        int firstLine = line;
        if (!consume(NAME)) {
            throw InputError.at(line, "expected NAME=value");
        }
        String name = matcher.group(1);
        String value = dialect.is(Rule.QUOTES, "strip") && consume(QUOTE) ? quoted() : unquoted();
        if (!consume(LINE_END)) {
            throw InputError.at(line, "unexpected text after the closing quote of " + name);
        }
        return InputKey.set(name, value, firstLine);
    }

    private String unquoted() {
        consume(REST);
        String raw = values.withoutComment(matcher.group(), line);
        if (raw.length() > 1 && raw.startsWith("`") && raw.endsWith("`")) {
            dialect.dependsOn(Rule.QUOTES, line);
        }
        return interpret(raw, false, 0);
    }

    private String quoted() {
        dialect.dependsOn(Rule.QUOTES, line);
        int end = values.closingQuote(text, position - 1);
        if (end < 0) {
            throw InputError.at(line, "the closing quote is missing");
        }
        String raw = text.substring(position, end);
        String value = text.charAt(end) == '"' ? interpret(raw, true, 0) : raw;
        line += (int) raw.chars().filter(each -> each == '\n').count();
        position = end + 1;
        return value;
    }

    private String interpret(String raw, boolean isQuoted, int depth) {
        DocumentNode.checkDepth(depth, line);
        boolean expands = dialect.is(Rule.REFERENCES, "expand");
        StringBuilder value = new StringBuilder();
        for (int k = 0; k < raw.length(); ) {
            boolean isReference = raw.charAt(k) == '$'
                    && REFERENCE_START.matcher(raw).region(k, raw.length()).lookingAt();
            if (isReference) {
                dialect.dependsOn(Rule.REFERENCES, line);
            }
            if (expands
                    && (raw.startsWith("$$", k) || (raw.startsWith("\\$", k) && !dialect.is(Rule.ESCAPES, "none")))) {
                value.append('$');
                k += 2;
            } else if (expands && isReference) {
                k = expand(raw, k + 1, word -> interpret(word, isQuoted, depth + 1), value);
            } else {
                k = values.append(raw, k, isQuoted, line, value);
            }
        }
        return value.toString();
    }

    /// Appends the value of the reference that follows a dollar sign, and returns its end.
    private int expand(String raw, int start, UnaryOperator<String> nested, StringBuilder value) {
        Matcher bare = BARE_NAME.matcher(raw).region(start, raw.length());
        if (bare.lookingAt()) {
            value.append(required(keys.get(bare.group())));
            return bare.end();
        }
        int end = raw.charAt(start) == '{' ? KeyReferences.closingBrace(raw, start) : -1;
        Matcher parts = IN_BRACES.matcher(end < 0 ? "" : raw.substring(start + 1, end));
        if (!parts.matches()) {
            throw InputError.at(
                    line,
                    "a reference must have a form such as $NAME, ${NAME} or ${NAME:-default};"
                            + " text needs single quotes");
        }
        InputKey key = keys.get(parts.group(1));
        boolean isSet = key != null && !(":".equals(parts.group(2)) && key.valueBytes() == 0);
        value.append(
                switch (Objects.toString(parts.group(3), "?")) {
                    case "-" -> isSet ? required(key) : nested.apply(parts.group(4));
                    case "+" -> isSet ? nested.apply(parts.group(4)) : "";
                    default -> required(isSet ? key : null);
                });
        return end + 1;
    }

    /// The error omits the name, which can be a part of a password.
    private String required(@Nullable InputKey key) {
        if (key == null) {
            throw InputError.at(
                    line,
                    "a reference has no value in an earlier line: define it, write"
                            + " ${NAME:-default}, or use single quotes");
        }
        return budget.spend(key.text(), line);
    }

    private boolean consume(Pattern pattern) {
        boolean found =
                matcher.usePattern(pattern).region(position, text.length()).lookingAt();
        if (found) {
            position = matcher.end();
        }
        return found;
    }
}
