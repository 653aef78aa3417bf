package dev.rumor.client.text;

import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// The message with which a node refuses a value. Nodes send it only as text, so its beginning must not change.
///
/// @param isOfSyntax false if the value breaks a rule
/// @param summary the beginning of the message, which quotes nothing of the value
@NullMarked
public record ValueRefusal(String key, boolean isOfSyntax, String summary) {

    public static final String SYNTAX_ADVICE = "; if its program accepts it, name the key in --skip-syntax-check";

    private static final Pattern MESSAGE = Pattern.compile("(?s)the value of '(.*?)' "
            + "(?:breaks the rule '.*?' \\(.*?\\)|(lacks the format of its extension))"
            + "(?:: at line \\d+, column \\d+)?");

    public static Optional<ValueRefusal> parse(String message) {
        return MESSAGE.matcher(message)
                .results()
                .findFirst()
                .map(found ->
                        new ValueRefusal(found.group(1), found.group(2) != null, message.substring(0, found.end())));
    }
}
