package dev.rumor.releases;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/// A line of a list in `compatibility/names`, such as `option get --history` or `json status .name string`.
@NullMarked
record Name(String line) {

    /// The first word of the line.
    String kind() {
        return line.substring(0, line.indexOf(' '));
    }

    /// Whether this name cannot exist without the other one, as an option without its command.
    boolean belongsTo(Name owner) {
        String prefix = owner.path();
        String path = path();
        return path.startsWith(prefix) && path.substring(prefix.length()).matches("[ .=(\\[].*");
    }

    /// The words with which a page mentions this name.
    List<String> words() {
        String path = path();
        return switch (kind()) {
            case "command", "template" -> List.of(path);
            case "check" -> List.of(path.split(":")[0]);
            case "exit" -> List.of(line.split(" ")[1]);
            case "java" -> List.of(path.replaceAll("^([a-z]+\\.)+|\\(.*", "").split("\\."));
            case "metric" -> List.of(last(path, "[ =]").replaceFirst("_(bucket|count|sum|max)$", ""));
            case "route" -> List.of(last(path, " "));
            case "variable" -> List.of(path.matches("(daemon|cluster) RUMOR_.*") ? setting() : last(path, " "));
            default -> List.of(last(path, "[ .=()]"));
        };
    }

    /// The manual has one rule for the variables of all settings.
    private String setting() {
        return last(line, "RUMOR_").toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// The line without its kind, and without a type or an exit code.
    private String path() {
        String rest = line.substring(line.indexOf(' ') + 1);
        return switch (kind()) {
            case "exit" -> rest.replaceFirst("\\d+ ", "");
            case "json", "http", "event" -> rest.replaceFirst(" (string|number|boolean|object|array)$", "");
            case "metric", "java" -> rest.replaceFirst(" is .*", "");
            default -> rest;
        };
    }

    private static String last(String text, String separator) {
        return List.of(text.split(separator)).getLast();
    }
}
