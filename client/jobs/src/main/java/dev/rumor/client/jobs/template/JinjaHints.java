package dev.rumor.client.jobs.template;

import io.pebbletemplates.pebble.lexer.Token;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Shows the replacement for common forms of Jinja that a template cannot use.
@NullMarked
final class JinjaHints {

    private JinjaHints() {}

    /// Refuses only tokens that the parser or the sandbox would refuse with a less helpful message.
    static void check(List<Token> tokens) {
        int tagStart = 0;
        for (int i = 1; i < tokens.size() - 1; i++) {
            Token token = tokens.get(i);
            if (token.test(Token.Type.EXECUTE_START) || token.test(Token.Type.PRINT_START)) {
                tagStart = i;
            } else if (token.test(Token.Type.NAME)) {
                String problem = problem(tokens, tagStart, i);
                if (!problem.isEmpty()) {
                    throw Grammar.error(token.getLineNumber(), problem);
                }
            }
        }
    }

    private static String problem(List<Token> tokens, int tagStart, int index) {
        Token name = tokens.get(index);
        Token previous = tokens.get(index - 1);
        Token next = tokens.get(index + 1);
        boolean isBlock = tokens.get(tagStart).test(Token.Type.EXECUTE_START);
        boolean isLoop = isBlock && tokens.get(tagStart + 1).test(Token.Type.NAME, "for");
        boolean followsTagName = isBlock && index == tagStart + 2;
        if (isLoop && index <= tagStart + 3 && isSymbol(next, ",")) {
            return "a loop has one variable; write {% for entry in MAP %}, and use entry.key and entry.value";
        }
        if (isSymbol(previous, ".") && isSymbol(next, "(")) {
            return "a template cannot call methods; " + method(name.getValue());
        }
        if (!name.getValue().equals("if") || followsTagName || !endsExpression(previous)) {
            return "";
        }
        if (hasElse(tokens, index)) {
            return "there is no inline if; write CONDITION ? A : B instead of A if CONDITION else B";
        }
        return isLoop
                ? "a loop has no condition; write {% for ITEM in LIST %}{% if CONDITION %}"
                : "there is no inline if; write CONDITION ? A : \"\" instead of A if CONDITION";
    }

    private static boolean isSymbol(Token token, String... symbols) {
        return token.test(Token.Type.PUNCTUATION, symbols);
    }

    private static boolean endsExpression(Token token) {
        return switch (token.getType()) {
            case NAME, STRING, STRING_INTERPOLATION_END, NUMBER, LONG -> true;
            default -> isSymbol(token, ")", "]", "}");
        };
    }

    private static boolean hasElse(List<Token> tokens, int index) {
        return tokens.subList(index, tokens.size()).stream()
                .takeWhile(token -> !token.test(Token.Type.EXECUTE_END) && !token.test(Token.Type.PRINT_END))
                .anyMatch(token -> token.test(Token.Type.NAME, "else"));
    }

    private static String method(String name) {
        String replacement = switch (name) {
            case "items", "iteritems" -> "{% for entry in MAP %}";
            case "keys" -> "MAP | map(\"key\")";
            case "values" -> "MAP | map(\"value\")";
            case "get" -> "MAP[NAME] | default(VALUE)";
            case "has_key" -> "NAME in MAP";
            case "append" -> "{% set LIST = LIST | merge([ITEM]) %}";
            case "extend" -> "{% set LIST = LIST | merge(ITEMS) %}";
            case "join" -> "LIST | join(SEPARATOR)";
            case "split" -> "(TEXT | split(SEPARATOR))"; // an index often follows, and needs the brackets
            case "splitlines" -> "(TEXT | lines)";
            case "strip" -> "TEXT | trim";
            case "lower", "upper" -> "TEXT | " + name;
            case "replace" -> "TEXT | replace(OLD, NEW)";
            case "startswith" -> "TEXT is startingwith(START)";
            case "endswith" -> "TEXT is endingwith(END)";
            case "format" -> "\"#{A} and #{B}\"";
            default -> "";
        };
        return replacement.isEmpty() ? "use a filter" : "write " + replacement + " instead of ." + name + "()";
    }

    /// Returns the end of the error for an unknown variable, filter or test, or an empty text.
    ///
    /// @param name as in `filter 'd'`
    static String forUnknown(String name) {
        String replacement = switch (name) {
            case "variable 'True'" -> "true";
            case "variable 'False'" -> "false";
            case "variable 'None'" -> "null";
            case "test 'True'", "test 'true'" -> "VALUE == true";
            case "test 'False'", "test 'false'" -> "VALUE == false";
            case "test 'None'" -> "VALUE is null";
            case "test 'undefined'" -> "VALUE is not defined";
            case "filter 'd'" -> "VALUE | default(OTHER)";
            case "filter 'tojson'", "filter 'to_json'", "filter 'to_nice_json'" -> "VALUE | json";
            case "filter 'to_yaml'", "filter 'to_nice_yaml'" -> "VALUE | yaml";
            case "filter 'quote'" -> "TEXT | shell";
            case "filter 'count'" -> "LIST | length";
            case "filter 'dictsort'" -> "MAP | sort(\"key\")";
            default -> "";
        };
        return replacement.isEmpty() ? "" : "; write " + replacement;
    }
}
