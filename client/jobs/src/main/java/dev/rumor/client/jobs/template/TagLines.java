package dev.rumor.client.jobs.template;

import io.pebbletemplates.pebble.lexer.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Removes the lines that have only block tags and comments. The option of Pebble for this also joins a line that ends
/// with `}}` to the next one.
@NullMarked
final class TagLines {

    private static final Pattern BLANK_LINE_END = Pattern.compile("[ \\t]*+(\\r?\\n|\\z)");

    private TagLines() {}

    /// Comments have no tokens, but a tag or a comment lies between any two tokens of text.
    static void remove(List<Token> tokens) {
        List<Token> blankLine = new ArrayList<>(); // empty as soon as the current line has output
        for (int i = 0; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            if (token.test(Token.Type.PRINT_START)) {
                blankLine.clear();
            } else if (token.test(Token.Type.TEXT)) {
                boolean startsLine = i == 0;
                Matcher end = BLANK_LINE_END.matcher(token.getValue());
                if (!blankLine.isEmpty() && end.lookingAt()) {
                    if (end.group(1).isEmpty() && !tokens.get(i + 1).test(Token.Type.EOF)) {
                        blankLine.add(token);
                        continue;
                    }
                    blankLine.forEach(each -> each.setValue(withoutFinalBlanks(each.getValue())));
                    token.setValue(token.getValue().substring(end.end()));
                    startsLine = true;
                }
                blankLine.clear();
                String text = withoutFinalBlanks(token.getValue());
                if (text.isEmpty() ? startsLine : text.endsWith("\n")) {
                    blankLine.add(token);
                }
            }
        }
    }

    private static String withoutFinalBlanks(String text) {
        int end = text.length();
        while (end > 0 && " \t".indexOf(text.charAt(end - 1)) >= 0) {
            end--;
        }
        return text.substring(0, end);
    }
}
