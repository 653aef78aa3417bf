package dev.rumor.client.cli.formats;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Parses Java properties. [Properties] gets one entry at a time, because it reports neither lines nor repeated names.
@NullMarked
final class PropertyFile {

    private static final Pattern COMMENT = Pattern.compile("[ \\t\\f]*+([#!]|\\z)");
    private static final Pattern SEPARATOR = Pattern.compile("[#!]---\\h*+");

    private PropertyFile() {}

    /// Returns the keys sorted by name.
    static List<InputKey> parse(String text, ImportDialect dialect) throws IOException {
        List<List<InputKey>> documents = documents(text.lines().toList(), dialect);
        Map<String, InputKey> sorted = new TreeMap<>();
        if (dialect.profiles().isEmpty()) {
            Profiles.requireNoCondition(documents);
            documents.forEach(document -> document.forEach(each -> dialect.put(sorted, each)));
        } else {
            Profiles.select(documents, InputKey::key, dialect).forEach(each -> sorted.put(each.key(), each));
        }
        return List.copyOf(sorted.values());
    }

    private static List<List<InputKey>> documents(List<String> lines, ImportDialect dialect) throws IOException {
        List<Map<String, InputKey>> documents = new ArrayList<>();
        Map<String, InputKey> keys = new LinkedHashMap<>();
        boolean beginsWithComment = false;
        for (int k = 0; k < lines.size(); k++) {
            int first = k;
            String line = lines.get(k);
            int equals = line.indexOf('=');
            if (equals > 0 && isPlain(line)) {
                dialect.put(keys, InputKey.set(line.substring(0, equals), line.substring(equals + 1), k + 1));
            } else if (isSeparator(lines, k)) {
                add(documents, keys, beginsWithComment, dialect);
                keys = new LinkedHashMap<>();
                beginsWithComment = false;
            } else if (COMMENT.matcher(line).lookingAt()) {
                beginsWithComment |= keys.isEmpty() && !line.isBlank();
            } else {
                while (k + 1 < lines.size() && continues(lines.get(k))) {
                    k++;
                }
                for (InputKey each : entry(String.join("\n", lines.subList(first, k + 1)), first + 1, dialect)) {
                    dialect.put(keys, each);
                }
            }
        }
        add(documents, keys, beginsWithComment, dialect);
        return documents.stream().map(each -> List.copyOf(each.values())).toList();
    }

    /// For Spring, dashes before a comment are decoration, so the previous condition still applies. A condition of its
    /// own shows that the author has meant a new document.
    private static void add(
            List<Map<String, InputKey>> documents,
            Map<String, InputKey> keys,
            boolean beginsWithComment,
            ImportDialect dialect) {
        if (beginsWithComment
                && !documents.isEmpty()
                && Profiles.conditions(keys.values()).findAny().isEmpty()) {
            keys.values().forEach(each -> dialect.put(documents.get(documents.size() - 1), each));
        } else if (!keys.isEmpty()) {
            documents.add(keys);
        }
    }

    /// Such a line needs no parser, and [Properties] allocates large buffers for each call.
    private static boolean isPlain(String line) {
        for (int k = 0; k < line.length(); k++) {
            char each = line.charAt(k);
            if (each <= '#' || each > '~' || each == ':' || each == '\\') {
                return false;
            }
        }
        return true;
    }

    /// In a block of comments, the dashes are only decoration.
    private static boolean isSeparator(List<String> lines, int index) {
        return SEPARATOR.matcher(lines.get(index)).matches()
                && (index == 0
                        || !lines.get(index - 1)
                                .stripLeading()
                                .startsWith(lines.get(index).substring(0, 1)));
    }

    private static boolean continues(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }

    private static List<InputKey> entry(String text, int line, ImportDialect dialect) throws IOException {
        if (dialect.encoding().isEmpty() && text.chars().anyMatch(each -> each > 127)) {
            dialect.warn(
                    line,
                    "the text is read as Unicode, but some programs read properties as"
                            + " ISO-8859-1; choose with --encoding UTF-8|ISO-8859-1");
        }
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text + "\n"));
        } catch (IllegalArgumentException malformed) {
            throw InputError.at(line, "\\u needs four hexadecimal digits in properties: write a backslash as \\\\");
        }
        return properties.stringPropertyNames().stream()
                .map(name -> InputKey.set(name, properties.getProperty(name, ""), line))
                .toList();
    }
}
