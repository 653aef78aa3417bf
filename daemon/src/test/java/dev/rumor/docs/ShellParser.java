package dev.rumor.docs;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the arguments of `rumor` in shell examples, also if another program starts `rumor`, for example
/// `docker exec n1 rumor read`.
public final class ShellParser {

    private static final Pattern TOKEN = Pattern.compile(String.join(
            "|",
            "\\\\\n", // a line that continues
            "(?<=\\s|^)#[^\n]*",
            "[0-9]?>&?\\s*[^\\s|&;()]+",
            "(?<end>[|&;()\n]+)",
            "(?<word>(?:[^\\s'\"|&;()<>]|'[^']*'|\"[^\"]*\")+)"));

    private static final Pattern ASSIGNMENT = Pattern.compile("\\w+=.*", Pattern.DOTALL);

    private ShellParser() {}

    /// Returns the arguments of each call of `rumor` in the text.
    public static List<List<String>> rumorArguments(String text) {
        List<List<String>> found = new ArrayList<>();
        List<String> command = new ArrayList<>();
        Matcher token = TOKEN.matcher(text + "\n");
        while (token.find()) {
            if (token.group("word") != null) {
                command.add(token.group("word").replaceAll("[\"'$]", ""));
            } else if (token.group("end") != null) {
                arguments(command).ifPresent(found::add);
                command = new ArrayList<>();
            }
        }
        return found;
    }

    private static Optional<List<String>> arguments(List<String> command) {
        List<String> words = command.stream()
                .dropWhile(each -> ASSIGNMENT.matcher(each).matches() || each.equals("sudo"))
                .toList();
        List<String> programs =
                words.stream().map(each -> each.replaceFirst(".*/", "")).toList();
        int programIndex = -1;
        if (programs.indexOf("rumor") == 0) {
            programIndex = 0;
        } else if (programs.indexOf("maelstrom") == 0) {
            programIndex = words.indexOf("--");
        } else if (words.contains("exec") || words.contains("run")) {
            // Without arguments, the image runs its default command.
            programIndex = programs.getLast().equals("rumor") ? -1 : programs.lastIndexOf("rumor");
        }
        return programIndex < 0 ? Optional.empty() : Optional.of(words.subList(programIndex + 1, words.size()));
    }
}
