package dev.rumor.consul.syntax;

import dev.rumor.http.HttpError;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/// One comparison in a filter, for example `Service.Meta.env != prod`.
record FilterTerm(List<String> selector, Operator operator, boolean isNegated, String value) {

    enum Operator {
        EQUALS,
        CONTAINS,
        MATCHES,
        IS_EMPTY
    }

    private static final int MAX_QUOTED = 100;

    boolean endsAt(int depth) {
        return depth == selector.size();
    }

    /// In Consul, a key that a map lacks also satisfies `matches`, whatever the expression is.
    boolean acceptsMissingKey() {
        return isNegated || operator == Operator.MATCHES;
    }

    Predicate<String> onText() {
        Predicate<String> matches = switch (operator) {
            case EQUALS -> value::equals;
            case CONTAINS -> text -> text.contains(value);
            case MATCHES -> BoundedRegex.compile("filter", value);
            case IS_EMPTY -> throw wrongOperator("a string; compare it with \"\"");
        };
        return isNegated ? matches.negate() : matches;
    }

    Predicate<Number> onNumber() {
        if (operator != Operator.EQUALS) {
            throw wrongOperator("a number; use == or !=");
        }
        try {
            long expected = Long.decode(value);
            return number -> (number.longValue() == expected) != isNegated;
        } catch (NumberFormatException _) {
            throw invalid("must be compared with an integer");
        }
    }

    Predicate<Boolean> onBoolean() {
        if (operator != Operator.EQUALS) {
            throw wrongOperator("a boolean; use == or !=");
        }
        boolean expected = GoSyntax.bool(value).orElseThrow(() -> invalid("must be compared with true or false"));
        return actual -> (actual == expected) != isNegated;
    }

    Predicate<Collection<?>> onCollection(boolean hasStrings) {
        if (operator == Operator.IS_EMPTY) {
            return values -> values.isEmpty() != isNegated;
        }
        if (operator == Operator.CONTAINS && hasStrings) {
            return values -> values.contains(value) != isNegated;
        }
        throw wrongOperator(hasStrings ? "a collection; use 'in' or 'is empty'" : "a list of objects; use 'is empty'");
    }

    HttpError unknownSelector() {
        return invalid("is not a supported selector of this endpoint");
    }

    HttpError wrongOperator(String type) {
        return invalid("does not support this operator, because it is " + type);
    }

    private HttpError invalid(String problem) {
        String name = String.join(".", selector);
        return HttpError.invalid(
                "invalid filter: '" + name.substring(0, Math.min(name.length(), MAX_QUOTED)) + "' " + problem);
    }
}
