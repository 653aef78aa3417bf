package dev.rumor.client.cli.formats;

import dev.rumor.client.cli.formats.ImportDialect.Rule;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// References between the keys of properties, YAML or INI, in any order. A reference to a name outside the file stays
/// as it is, because the program takes that value from its own environment.
@NullMarked
final class KeyReferences {

    private static final Pattern SPRING = Pattern.compile("(?<!\\\\)\\$\\{([^${}:]++)[:}]");
    private static final Pattern INI = Pattern.compile("\\$\\{([^${}]++)}|%\\(([^%()]++)\\)s|%%");

    private final Map<String, InputKey> byName = new HashMap<>();
    private final Map<String, String> expanded = new HashMap<>();
    private final ReferenceBudget budget = new ReferenceBudget();
    private final ImportFormat format;
    private final ImportDialect dialect;

    private KeyReferences(ImportFormat format, ImportDialect dialect) {
        this.format = format;
        this.dialect = dialect;
    }

    static List<InputKey> apply(List<InputKey> keys, ImportFormat format, ImportDialect dialect) {
        if (keys.stream().map(InputKey::text).noneMatch(text -> text.contains("$") || text.contains("%"))) {
            return keys;
        }
        KeyReferences references = new KeyReferences(format, dialect);
        keys.forEach(each -> references.byName.put(each.dottedKey(), each));
        if (dialect.is(Rule.REFERENCES, "expand")) {
            return keys.stream()
                    .map(each -> InputKey.set(each.key(), references.value(each, 0), each.line()))
                    .toList();
        }
        keys.forEach(references::warn);
        return keys;
    }

    /// Returns the position of the brace that closes the one at `opening`, or -1.
    static int closingBrace(String text, int opening) {
        int depth = 0;
        for (int k = opening; k < text.length(); k++) {
            if (text.charAt(k) == '{') {
                depth++;
            } else if (text.charAt(k) == '}' && --depth == 0) {
                return k;
            }
        }
        return -1;
    }

    private Matcher matcher(String text) {
        return (format == ImportFormat.INI ? INI : SPRING).matcher(text);
    }

    private void warn(InputKey key) {
        if (matcher(key.text()).results().anyMatch(each -> each.group().equals("%%") || target(key, each) != null)) {
            dialect.dependsOn(Rule.REFERENCES, key.line());
        }
    }

    /// In `PORT=${PORT:80}`, the reference means the environment and not the key itself.
    private @Nullable InputKey target(InputKey from, MatchResult reference) {
        String name = reference.group(reference.group(1) != null ? 1 : 2).replace(':', '.');
        String section = from.key().substring(0, from.key().lastIndexOf('/') + 1);
        return (format == ImportFormat.INI ? Stream.of(section, "DEFAULT.", "") : Stream.of(""))
                .flatMap(prefix -> Stream.ofNullable(byName.get((prefix + name).replace('/', '.'))))
                .filter(each -> !each.key().equals(from.key()))
                .findFirst()
                .orElse(null);
    }

    private String value(InputKey key, int depth) {
        if (depth > DocumentNode.MAX_DEPTH) {
            throw key.invalid("has references in a cycle, or over more than " + DocumentNode.MAX_DEPTH + " levels");
        }
        String value = expanded.get(key.key());
        if (value == null) {
            value = expand(key, key.text(), depth);
            expanded.put(key.key(), value);
        }
        return value;
    }

    private String expand(InputKey key, String text, int depth) {
        StringBuilder value = new StringBuilder();
        int position = 0;
        for (Matcher match = matcher(text); match.find(position); ) {
            int end = match.group().endsWith(":") ? closingBrace(text, match.start() + 1) + 1 : match.end();
            if (end == 0) {
                break;
            }
            boolean isPercent = match.group().equals("%%");
            InputKey target = isPercent ? null : target(key, match);
            if (target == null) {
                value.append(text, position, isPercent ? end - 1 : end);
            } else {
                value.append(text, position, match.start())
                        .append(inserted(value(target, depth + 1), text, key.line()));
            }
            position = end;
        }
        return value.append(text, position, text.length()).toString();
    }

    /// A list of YAML is stored as JSON, and must remain valid.
    private String inserted(String value, String into, int line) {
        boolean isJson =
                format == ImportFormat.YAML && into.startsWith("[") && into.endsWith("]") && into.contains("\"");
        return budget.spend(isJson ? NestedKeys.escape(value) : value, line);
    }
}
