package dev.rumor.consul.syntax;

import dev.rumor.consul.syntax.FilterTerm.Operator;
import dev.rumor.http.HttpError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the parameter `filter`, which has the grammar of HashiCorp's go-bexpr:
///
/// ```
/// or   = and {"or" and}
/// and  = not {"and" not}
/// not  = "not" not | "(" or ")" | term
/// term = selector ("==" | "!=" | ["not"] "contains" | ["not"] "matches") value
///      | selector "is" ["not"] "empty" | value ["not"] "in" selector
/// ```
public final class FilterParser<T> {

    static final int MAX_LENGTH = 4096;
    static final int MAX_DEPTH = 32;
    static final int MAX_REGEXES = 16;

    private static final Pattern NAME = Pattern.compile("[a-zA-Z][\\w/]*");
    private static final Pattern FIELD = Pattern.compile("\\.([a-zA-Z][\\w/]*|\\d+)");
    private static final Pattern NUMERAL = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?(?![^\\s)])");
    private static final Pattern STRING = Pattern.compile("\"[^\"]*\"|`[^`]*`");

    private final String text;
    private final JsonShape<T> shape;
    private int position;
    private int regexes;

    private FilterParser(String text, JsonShape<T> shape) {
        this.text = text;
        this.shape = shape;
    }

    /// An empty text accepts everything.
    ///
    /// @throws HttpError if the filter is malformed, exceeds a limit or does not fit the shape
    public static <T> Predicate<T> parse(String text, JsonShape<T> shape) {
        if (text.isEmpty()) {
            return _ -> true;
        }
        if (text.length() > MAX_LENGTH) {
            throw HttpError.invalid("invalid filter: " + text.length() + " characters, but the limit is " + MAX_LENGTH);
        }
        FilterParser<T> parser = new FilterParser<>(text, shape);
        Predicate<T> filter = parser.or(0);
        parser.require(parser.position == text.length(), "'and', 'or' or the end");
        return filter;
    }

    private Predicate<T> or(int depth) {
        Predicate<T> result = and(depth);
        while (takeWord("or")) {
            result = result.or(and(depth));
        }
        return result;
    }

    private Predicate<T> and(int depth) {
        Predicate<T> result = not(depth);
        while (takeWord("and")) {
            result = result.and(not(depth));
        }
        return result;
    }

    private Predicate<T> not(int depth) {
        require(depth <= MAX_DEPTH, "at most " + MAX_DEPTH + " levels of nesting");
        if (takeWord("not")) {
            return not(depth + 1).negate();
        }
        if (takeSymbol("(")) {
            Predicate<T> group = or(depth + 1);
            require(takeSymbol(")"), "')'");
            return group;
        }
        return shape.resolve(term(), 0);
    }

    private FilterTerm term() {
        int start = position;
        String value = value();
        boolean isNegated = takeWord("not");
        if (takeWord("in")) {
            return new FilterTerm(selector(), Operator.CONTAINS, isNegated, value);
        }
        position = start;
        return comparison(selector());
    }

    private FilterTerm comparison(List<String> selector) {
        boolean isEqual = takeSymbol("==");
        if (isEqual || takeSymbol("!=")) {
            return new FilterTerm(selector, Operator.EQUALS, !isEqual, value());
        }
        boolean testsEmptiness = takeWord("is");
        boolean isNegated = takeWord("not");
        if (testsEmptiness) {
            require(takeWord("empty"), "'empty'");
            return new FilterTerm(selector, Operator.IS_EMPTY, isNegated, "");
        }
        if (takeWord("contains")) {
            return new FilterTerm(selector, Operator.CONTAINS, isNegated, value());
        }
        require(takeWord("matches"), "==, !=, 'in', 'contains', 'matches' or 'is empty'");
        regexes++;
        require(regexes <= MAX_REGEXES, "at most " + MAX_REGEXES + " regular expressions");
        return new FilterTerm(selector, Operator.MATCHES, isNegated, value());
    }

    private List<String> selector() {
        skipSpace();
        List<String> names = new ArrayList<>(List.of(take(NAME, "a selector")));
        while (true) {
            if (text.startsWith(".", position)) {
                names.add(take(FIELD, "the name of a field").substring(1));
            } else if (takeSymbol("[")) {
                names.add(string());
                require(takeSymbol("]"), "']'");
            } else {
                return names;
            }
        }
    }

    private String value() {
        skipSpace();
        if (!peek(NAME).isEmpty()) {
            return String.join(".", selector());
        }
        return peek(STRING).isEmpty() ? take(NUMERAL, "a name, a number or a string in quotes") : string();
    }

    private String string() {
        skipSpace();
        String quoted = take(STRING, "a string in quotes");
        String content = quoted.substring(1, quoted.length() - 1);
        return quoted.startsWith("`")
                ? content.replace("\r", "")
                : GoSyntax.unescape(content)
                        .orElseThrow(() -> expected("valid escape sequences; write \\\\ for a backslash"));
    }

    private boolean takeWord(String word) {
        skipSpace();
        return peek(NAME).equals(word) && takeSymbol(word);
    }

    private boolean takeSymbol(String symbol) {
        skipSpace();
        boolean isNext = text.startsWith(symbol, position);
        position += isNext ? symbol.length() : 0;
        return isNext;
    }

    private String take(Pattern token, String description) {
        String found = peek(token);
        require(!found.isEmpty(), description);
        position += found.length();
        return found;
    }

    private String peek(Pattern token) {
        Matcher matcher = token.matcher(text).region(position, text.length());
        return matcher.lookingAt() ? matcher.group() : "";
    }

    private void skipSpace() {
        while (position < text.length() && " \t\r\n".indexOf(text.charAt(position)) >= 0) {
            position++;
        }
    }

    private void require(boolean condition, String description) {
        if (!condition) {
            throw expected(description);
        }
    }

    private HttpError expected(String description) {
        return HttpError.invalid("invalid filter at character " + (position + 1) + ": expected " + description);
    }
}
