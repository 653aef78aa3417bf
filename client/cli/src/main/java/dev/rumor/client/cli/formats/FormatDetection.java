package dev.rumor.client.cli.formats;

import dev.rumor.client.RumorException;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.jspecify.annotations.NullMarked;

/// Determines the format of an input from its first lines and its name.
@NullMarked
final class FormatDetection {

    private static final int HEAD_CHARACTERS = 256 << 10;

    private FormatDetection() {}

    /// @param name the name of the file; empty for standard input
    static List<InputKey> read(
            BufferedReader input, String name, ImportDialect dialect, SkippedKeys skipped, Consumer<String> notes)
            throws IOException {
        input.mark(HEAD_CHARACTERS + 1);
        char[] head = new char[HEAD_CHARACTERS];
        int length = IOUtils.read(input, head);
        input.reset();
        String text = new String(head, 0, length)
                .lines()
                .map(String::strip)
                .dropWhile(line -> line.isEmpty() || line.startsWith("#") || line.startsWith("//"))
                .collect(Collectors.joining("\n"));
        String lowerCaseName = name.toLowerCase(Locale.ROOT);
        // An export is recognised under any name.
        ImportFormat format =
                ofExport(text).or(() -> ofName(lowerCaseName)).orElseGet(() -> ofFirstLine(text, lowerCaseName));
        try {
            return format.read(input, dialect, skipped, notes);
        } catch (RumorException e) {
            if (format == ImportFormat.JSONL && (lowerCaseName.endsWith(".json") || text.startsWith("{\n"))) {
                notes.accept("the file was read as an export, with one object on each line; "
                        + "for nested keys, use --format json");
            }
            throw e;
        }
    }

    private static Optional<ImportFormat> ofName(String name) {
        return switch (name.substring(name.lastIndexOf('.') + 1)) {
            case "jsonl", "ndjson" -> Optional.of(ImportFormat.JSONL);
            case "json", "jsonc" -> Optional.of(ImportFormat.JSON);
            case "yaml", "yml" -> Optional.of(ImportFormat.YAML);
            case "properties" -> Optional.of(ImportFormat.PROPERTIES);
            case "env" -> Optional.of(ImportFormat.ENV);
            case "toml" -> Optional.of(ImportFormat.TOML);
            case "ini" -> Optional.of(ImportFormat.INI);
            case "hcl", "xml", "csv" -> throw unknown();
            default -> name.startsWith(".env.") ? Optional.of(ImportFormat.ENV) : Optional.empty();
        };
    }

    private static Optional<ImportFormat> ofExport(String text) {
        Set<String> fields = JsonDocuments.firstFields(text);
        if (fields.containsAll(List.of("key", "flags", "value"))
                || fields.containsAll(List.of("Key", "Flags", "Value"))
                || text.strip().equals("[]")) {
            return Optional.of(ImportFormat.CONSUL);
        }
        if (fields.contains("header") && (fields.contains("kvs") || text.contains("\"raft_term\""))) {
            return Optional.of(ImportFormat.ETCD);
        }
        // A line with a misspelt field must cause an error, and not become nested keys.
        boolean isExport = text.startsWith("{\n")
                ? fields.containsAll(List.of("key", "value"))
                : text.startsWith("{")
                        && Stream.of("key", "value", "value_base64").anyMatch(fields::contains);
        return isExport || text.isEmpty() ? Optional.of(ImportFormat.JSONL) : Optional.empty();
    }

    private static ImportFormat ofFirstLine(String text, String name) {
        if (begins(text, "\\{|/\\*|\\[\\s*\\{")) {
            return ImportFormat.JSON;
        } else if (begins(text, "(export\\h+)?\\w+\\h*=")) {
            // An env file would lose the conditions of Spring.
            return text.contains("\nspring.") ? ImportFormat.PROPERTIES : ImportFormat.ENV;
        } else if (begins(text, "[\\w./-]+\\h*=")) {
            return ImportFormat.PROPERTIES;
        } else if (begins(text, "---|%YAML|\\S+\\h*:(\\s|$)")) {
            return ImportFormat.YAML;
        } else if (begins(text, ";") || (begins(text, "\\[") && name.matches(".*\\.(cfg|cnf)"))) {
            // A section alone can also begin TOML.
            return ImportFormat.INI;
        }
        throw unknown();
    }

    private static boolean begins(String text, String pattern) {
        return Pattern.compile(pattern).matcher(text).lookingAt();
    }

    private static RumorException unknown() {
        return RumorException.failed("cannot detect the format of the input: use --format with " + ImportFormat.NAMES);
    }
}
