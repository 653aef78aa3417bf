package dev.rumor.client.jobs.template;

import dev.rumor.client.RumorException;
import io.pebbletemplates.pebble.node.expression.BinaryExpression;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.node.expression.FilterExpression;
import io.pebbletemplates.pebble.node.expression.NegativeTestExpression;
import io.pebbletemplates.pebble.node.expression.PositiveTestExpression;
import io.pebbletemplates.pebble.operator.Associativity;
import io.pebbletemplates.pebble.operator.BinaryOperator;
import io.pebbletemplates.pebble.operator.BinaryOperatorImpl;
import io.pebbletemplates.pebble.operator.BinaryOperatorType;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.utils.OperatorUtils;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The binary operators. In Pebble, `key("workers") + 1` would be 41, and `~` would accept null and have no limit.
@NullMarked
final class Operators {

    private interface Body {
        @Nullable
        Object apply(@Nullable Object left, Expression<?> right, Rendering run);
    }

    static final class Operation extends BinaryExpression<Object> {
        private final Body body;

        private Operation(Body body) {
            this.body = body;
        }

        @Override
        public @Nullable Object evaluate(PebbleTemplateImpl template, EvaluationContextImpl context) {
            Rendering run = (Rendering) context;
            return body.apply(run.evaluate(getLeftExpression()), getRightExpression(), run);
        }
    }

    private Operators() {}

    static Map<String, BinaryOperator> all() {
        return Stream.of(
                        of("or", 10, Operators::or),
                        of("and", 15, Operators::and),
                        of("in", 30, (left, right, run) -> Values.contains(run.evaluate(right), left, run.budget)),
                        of("not in", 30, (left, right, run) -> !Values.contains(run.evaluate(right), left, run.budget)),
                        of("==", 30, (left, right, run) -> Values.areEqual(left, run.evaluate(right))),
                        of("!=", 30, (left, right, run) -> !Values.areEqual(left, run.evaluate(right))),
                        numeric("<", 30, OperatorUtils::lt),
                        numeric("<=", 30, OperatorUtils::lte),
                        numeric(">", 30, OperatorUtils::gt),
                        numeric(">=", 30, OperatorUtils::gte),
                        numeric("+", 40, OperatorUtils::add),
                        numeric("-", 40, OperatorUtils::subtract),
                        of("~", 50, Operators::concatenate),
                        numeric("*", 60, OperatorUtils::multiply),
                        numeric("/", 60, (left, right) -> OperatorUtils.divide(left, divisor(right))),
                        numeric("%", 60, (left, right) -> OperatorUtils.mod(left, divisor(right))),
                        new BinaryOperatorImpl("is", 100, PositiveTestExpression.class, Associativity.LEFT),
                        new BinaryOperatorImpl("is not", 100, NegativeTestExpression.class, Associativity.LEFT),
                        new BinaryOperatorImpl("|", 100, FilterExpression.class, Associativity.LEFT))
                .collect(Collectors.toUnmodifiableMap(BinaryOperator::getSymbol, each -> each));
    }

    /// `or` also supplies a default. With `root: no` in YAML, `vars.root or "yes"` is true, but must print `no`.
    /// Doubtful text becomes the result, so it can be printed, and a condition refuses it.
    private static @Nullable Object or(@Nullable Object left, Expression<?> right, Rendering run) {
        if (Values.isDoubtful(left) || Values.isTrue(left)) {
            return left;
        }
        Object other = run.evaluate(right);
        if (left instanceof Values.Switch word) {
            return Values.isDoubtful(other) ? word.text() : new Values.Switch(word.text(), Values.isTrue(other));
        }
        return other;
    }

    /// The left side is always a condition, so its text must not survive in `CONDITION and A or B`.
    private static @Nullable Object and(@Nullable Object left, Expression<?> right, Rendering run) {
        if (Values.isTrue(left)) {
            return run.evaluate(right);
        }
        return left instanceof Values.Switch ? Boolean.FALSE : left;
    }

    static String concatenate(@Nullable Object left, Expression<?> right, Rendering run) {
        return run.budget.counted(Values.text(left)).concat(run.budget.counted(Values.text(run.evaluate(right))));
    }

    private static Number divisor(Number number) {
        if (number.doubleValue() == 0) {
            throw RumorException.failed("division by zero");
        }
        return number;
    }

    private static BinaryOperator numeric(String symbol, int precedence, BiFunction<Number, Number, Object> body) {
        return of(
                symbol,
                precedence,
                (left, right, run) -> body.apply(Values.number(left), Values.number(run.evaluate(right))));
    }

    private static BinaryOperator of(String symbol, int precedence, Body body) {
        return new BinaryOperatorImpl(
                symbol, precedence, () -> new Operation(body), BinaryOperatorType.NORMAL, Associativity.LEFT);
    }
}
