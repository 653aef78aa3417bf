package dev.rumor.client.jobs.template;

import dev.rumor.client.cli.formats.PastedText;
import io.pebbletemplates.pebble.error.ParserException;
import io.pebbletemplates.pebble.lexer.LexerImpl;
import io.pebbletemplates.pebble.lexer.Syntax;
import io.pebbletemplates.pebble.lexer.Token;
import io.pebbletemplates.pebble.lexer.TokenStream;
import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.node.expression.UnaryMinusExpression;
import io.pebbletemplates.pebble.node.expression.UnaryNotExpression;
import io.pebbletemplates.pebble.operator.BinaryOperator;
import io.pebbletemplates.pebble.operator.UnaryOperator;
import io.pebbletemplates.pebble.operator.UnaryOperatorImpl;
import io.pebbletemplates.pebble.parser.ParserImpl;
import io.pebbletemplates.pebble.parser.ParserOptions;
import io.pebbletemplates.pebble.tokenParser.ForTokenParser;
import io.pebbletemplates.pebble.tokenParser.IfTokenParser;
import io.pebbletemplates.pebble.tokenParser.SetTokenParser;
import io.pebbletemplates.pebble.tokenParser.TokenParser;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Configures the parser of Pebble with three tags, and with the operators of Jinja.
@NullMarked
final class Grammar {

    /// The parser is recursive, so these limits protect the stack.
    private static final int MAX_TAG_TOKENS = 500;

    private static final int MAX_BLOCK_DEPTH = 50;

    private static final Pattern ESCAPE = Pattern.compile("\\\\[nrt\"\\\\]");
    private static final Syntax SYNTAX =
            new Syntax.Builder().setEnableNewLineTrimming(false).build();
    private static final Map<String, TokenParser> TAGS =
            Map.of("if", new IfTokenParser(), "for", new ForTokenParser(), "set", new SetTokenParser());
    private static final Map<String, UnaryOperator> UNARY = Map.of(
            "not", new UnaryOperatorImpl("not", 18, UnaryNotExpression.class),
            "-", new UnaryOperatorImpl("-", 500, UnaryMinusExpression.class));
    private static final Map<String, BinaryOperator> BINARY = Operators.all();

    private Grammar() {}

    static BodyNode parse(String text) {
        List<Token> tokens = tokenize(text);
        checkNesting(tokens);
        JinjaHints.check(tokens);
        TagLines.remove(tokens);
        for (int i = 1; i < tokens.size(); i++) {
            acceptJinja(tokens, i);
        }
        TokenStream stream = new TokenStream(tokens, "");
        try {
            return new ParserImpl(UNARY, BINARY, TAGS, new ParserOptions())
                    .parse(stream)
                    .getBody();
        } catch (ClassCastException | IndexOutOfBoundsException | NumberFormatException e) {
            throw error(stream.current().getLineNumber(), "invalid expression");
        }
    }

    private static List<Token> tokenize(String text) {
        List<Token> tokens;
        try {
            // With the dots, both ends are text. Also, the lexer never returns if an open string ends with a backslash.
            tokens = new LexerImpl(SYNTAX, UNARY.values(), BINARY.values())
                    .tokenize(new StringReader("." + text + "."), "")
                    .getTokens();
        } catch (ParserException e) {
            // The message of the lexer quotes the unexpected character, which can look correct.
            throw PastedText.problem(e.getPebbleMessage())
                    .map(problem -> error(e.getLineNumber(), problem))
                    .orElse(e);
        } catch (NullPointerException e) {
            // The lexer has no message for this mistake, and does not reveal its line.
            throw error(1, "a string in the template has an unmatched bracket after #{");
        } catch (StackOverflowError e) {
            // The regular expression for strings is recursive.
            throw error(1, "a string in the template is too long or is not closed");
        }
        Token first = tokens.get(0);
        Token last = tokens.get(tokens.size() - 2);
        if (!last.test(Token.Type.TEXT)) {
            throw error(last.getLineNumber(), "the last tag is not closed");
        }
        first.setValue(first.getValue().substring(1));
        last.setValue(last.getValue().substring(0, last.getValue().length() - 1));
        return tokens;
    }

    private static void checkNesting(List<Token> tokens) {
        int tagStart = 0;
        int depth = 0;
        for (int i = 0; i < tokens.size(); i++) {
            Token token = tokens.get(i);
            if (token.test(Token.Type.EXECUTE_START)) {
                tagStart = i;
                depth += tokens.get(i + 1).test(Token.Type.NAME, "if", "for") ? 1 : 0;
                depth -= tokens.get(i + 1).test(Token.Type.NAME, "endif", "endfor") ? 1 : 0;
            } else if (token.test(Token.Type.PRINT_START) || token.test(Token.Type.TEXT)) {
                tagStart = i;
            }
            if (depth > MAX_BLOCK_DEPTH) {
                throw error(
                        token.getLineNumber(),
                        "the blocks exceed the limit of " + MAX_BLOCK_DEPTH + " levels of nesting");
            }
            if (i - tagStart > MAX_TAG_TOKENS) {
                throw error(
                        token.getLineNumber(), "the tag exceeds the limit of " + MAX_TAG_TOKENS + " words and symbols");
            }
        }
    }

    private static void acceptJinja(List<Token> tokens, int index) {
        Token token = tokens.get(index);
        Token previous = tokens.get(index - 1);
        if (token.test(Token.Type.STRING)) {
            token.setValue(ESCAPE.matcher(token.getValue())
                    .replaceAll(
                            escape -> Matcher.quoteReplacement(escape.group().translateEscapes())));
        } else if (token.test(Token.Type.NAME, "elif") && previous.test(Token.Type.EXECUTE_START)) {
            token.setValue("elseif");
        } else if (token.test(Token.Type.OPERATOR, "in")
                && tokens.get(index - 2).test(Token.Type.NAME, "for")) {
            token.setType(Token.Type.NAME);
        }
    }

    static ParserException error(int line, String message) {
        return new ParserException(null, message, line, "");
    }
}
