package dev.rumor.client.jobs.template;

import io.pebbletemplates.pebble.extension.NodeVisitor;
import io.pebbletemplates.pebble.node.ArgumentsNode;
import io.pebbletemplates.pebble.node.BodyNode;
import io.pebbletemplates.pebble.node.ForNode;
import io.pebbletemplates.pebble.node.IfNode;
import io.pebbletemplates.pebble.node.PositionalArgumentNode;
import io.pebbletemplates.pebble.node.PrintNode;
import io.pebbletemplates.pebble.node.RenderableNode;
import io.pebbletemplates.pebble.node.SetNode;
import io.pebbletemplates.pebble.node.TestInvocationExpression;
import io.pebbletemplates.pebble.node.TextNode;
import io.pebbletemplates.pebble.node.expression.ArrayExpression;
import io.pebbletemplates.pebble.node.expression.ConcatenateExpression;
import io.pebbletemplates.pebble.node.expression.ContextVariableExpression;
import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.node.expression.FilterExpression;
import io.pebbletemplates.pebble.node.expression.FilterInvocationExpression;
import io.pebbletemplates.pebble.node.expression.FunctionOrMacroInvocationExpression;
import io.pebbletemplates.pebble.node.expression.GetAttributeExpression;
import io.pebbletemplates.pebble.node.expression.LiteralBooleanExpression;
import io.pebbletemplates.pebble.node.expression.LiteralDoubleExpression;
import io.pebbletemplates.pebble.node.expression.LiteralLongExpression;
import io.pebbletemplates.pebble.node.expression.LiteralNullExpression;
import io.pebbletemplates.pebble.node.expression.LiteralStringExpression;
import io.pebbletemplates.pebble.node.expression.MapExpression;
import io.pebbletemplates.pebble.node.expression.NegativeTestExpression;
import io.pebbletemplates.pebble.node.expression.PositiveTestExpression;
import io.pebbletemplates.pebble.node.expression.TernaryExpression;
import io.pebbletemplates.pebble.node.expression.UnaryMinusExpression;
import io.pebbletemplates.pebble.node.expression.UnaryNotExpression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.utils.Pair;
import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Rebuilds a parsed template from the allowed kinds of nodes, so a new feature of Pebble stays unavailable. No
/// node uses reflection, and each expression checks the time.
@NullMarked
final class Sandbox {

    private static final Set<Class<?>> LITERALS = Set.of(
            LiteralStringExpression.class,
            LiteralLongExpression.class,
            LiteralDoubleExpression.class,
            LiteralBooleanExpression.class,
            LiteralNullExpression.class);

    private interface Action {
        @Nullable
        Object apply(Rendering run);
    }

    private record Step(int line, Action action) implements Expression<Object> {
        @Override
        public @Nullable Object evaluate(PebbleTemplateImpl template, EvaluationContextImpl context) {
            Rendering run = (Rendering) context;
            run.line = line;
            Object value = action.apply(run);
            run.budget.checkTime();
            return value;
        }

        @Override
        public int getLineNumber() {
            return line;
        }

        @Override
        public void accept(NodeVisitor visitor) {
            visitor.visit(this);
        }
    }

    /// Pebble has one scope for all items of a loop, so an item would see the new variables of the previous one.
    private static final class LoopBody extends BodyNode {
        LoopBody(BodyNode body) {
            super(body.getLineNumber(), body.getChildren());
        }

        @Override
        public void render(PebbleTemplateImpl template, Writer writer, EvaluationContextImpl context)
                throws IOException {
            context.getScopeChain().pushScope();
            super.render(template, writer, context);
            context.getScopeChain().popScope();
        }
    }

    private Sandbox() {}

    static BodyNode restrict(@Nullable BodyNode body) {
        return new BodyNode(
                0,
                body == null
                        ? List.of()
                        : body.getChildren().stream()
                                // Each remaining node uses the budget or the output, so a loop cannot run unchecked.
                                .filter(node -> !(node instanceof TextNode text && text.getData().length == 0))
                                .map(Sandbox::statement)
                                .toList());
    }

    private static RenderableNode statement(RenderableNode node) {
        if (node instanceof PrintNode print) {
            return new PrintNode(converted(print.getExpression(), Values::text), print.getLineNumber());
        }
        if (node instanceof SetNode set) {
            return new SetNode(set.getLineNumber(), set.getName(), step(set.getValue()));
        }
        if (node instanceof ForNode loop) {
            return new ForNode(
                    loop.getLineNumber(),
                    loop.getIterationVariable(),
                    converted(loop.getIterable(), Values::items),
                    new LoopBody(restrict(loop.getBody())),
                    restrict(loop.getElseBody()));
        }
        if (node instanceof IfNode choice) {
            List<Pair<Expression<?>, BodyNode>> branches = new ArrayList<>();
            for (Pair<Expression<?>, BodyNode> branch : choice.getConditionsWithBodies()) {
                branches.add(new Pair<>(converted(branch.getLeft(), Values::isTrue), restrict(branch.getRight())));
            }
            return new IfNode(choice.getLineNumber(), branches, restrict(choice.getElseBody()));
        }
        return (TextNode) node;
    }

    private static Step step(Expression<?> node) {
        return new Step(node.getLineNumber(), action(node));
    }

    private static Step converted(Expression<?> node, Function<@Nullable Object, Object> conversion) {
        Action action = action(node);
        return new Step(node.getLineNumber(), run -> conversion.apply(action.apply(run)));
    }

    private static Action action(Expression<?> node) {
        if (LITERALS.contains(node.getClass())) {
            return run -> run.evaluate(node);
        }
        if (node instanceof ContextVariableExpression variable) {
            return run -> run.variable(variable.getName());
        }
        if (node instanceof GetAttributeExpression field && field.getArgumentsNode() == null) {
            Step value = step(field.getNode());
            Action name = action(field.getAttributeNameExpression());
            return run -> Values.field(run.evaluate(value), name.apply(run));
        }
        if (node instanceof FunctionOrMacroInvocationExpression call) {
            String name = call.getFunctionName();
            return call(
                    "function '" + name + "'",
                    Builtins.function(name),
                    List.of(),
                    call.getArguments(),
                    node.getLineNumber());
        }
        if (node instanceof FilterExpression filter) {
            return filter(step(filter.getLeftExpression()), (FilterInvocationExpression) filter.getRightExpression());
        }
        if (node instanceof PositiveTestExpression test) {
            Action result = test(step(test.getLeftExpression()), (TestInvocationExpression) test.getRightExpression());
            return node instanceof NegativeTestExpression ? run -> !Values.isTrue(result.apply(run)) : result;
        }
        if (node instanceof ArrayExpression list) {
            List<Step> items = list.getValues().stream().map(Sandbox::step).toList();
            return run -> {
                run.budget.reserveObjects(items.size());
                return evaluateAll(items, run);
            };
        }
        return node instanceof MapExpression map ? map(map) : operator(node);
    }

    private static Action operator(Expression<?> node) {
        if (node instanceof TernaryExpression choice) {
            Step condition = step(choice.getExpression1());
            Step then = step(choice.getExpression2());
            Step otherwise = step(choice.getExpression3());
            return run -> run.evaluate(Values.isTrue(run.evaluate(condition)) ? then : otherwise);
        }
        if (node instanceof ConcatenateExpression interpolation) {
            Step left = step(interpolation.getLeftExpression());
            Step right = step(interpolation.getRightExpression());
            return run -> Operators.concatenate(run.evaluate(left), right, run);
        }
        if (node instanceof Operators.Operation operation) {
            operation.setLeft(step(operation.getLeftExpression()));
            operation.setRight(step(operation.getRightExpression()));
        } else if (node instanceof UnaryNotExpression not) {
            not.setChildExpression(converted(not.getChildExpression(), Values::isTrue));
        } else if (node instanceof UnaryMinusExpression minus) {
            minus.setChildExpression(converted(minus.getChildExpression(), Values::number));
        } else {
            throw Grammar.error(node.getLineNumber(), "a template cannot call methods or blocks; use a filter");
        }
        return run -> run.evaluate(node);
    }

    /// The parser loses the order of the fields, so the map is sorted, and a second value cannot replace the first.
    private static Action map(MapExpression map) {
        Map<String, Step> fields = new TreeMap<>();
        map.getEntries().forEach((name, value) -> {
            if (!(name instanceof LiteralStringExpression text) || fields.put(text.getValue(), step(value)) != null) {
                throw Grammar.error(map.getLineNumber(), "the names in a map must be in quotes, and must differ");
            }
        });
        return run -> {
            run.budget.reserveObjects(fields.size() + 1L);
            Map<String, @Nullable Object> values = new TreeMap<>();
            fields.forEach((name, value) -> values.put(name, run.evaluate(value)));
            return values;
        };
    }

    private static Action filter(Step input, FilterInvocationExpression filter) {
        String name = filter.getFilterName();
        if (!name.equals("default")) {
            return call(
                    "filter '" + name + "'",
                    Builtins.filter(name),
                    List.of(input),
                    filter.getArgs(),
                    filter.getLineNumber());
        }
        Step fallback = arguments("filter 'default'", filter.getArgs(), 1, 1, filter.getLineNumber())
                .get(0);
        return run -> {
            Object value = run.evaluateOrNull(input);
            return value != null ? value : run.evaluate(fallback);
        };
    }

    private static Action test(Step input, TestInvocationExpression test) {
        String name = test.getTestName();
        return name.equals("defined")
                ? run -> run.evaluateOrNull(input) != null
                : call(
                        "test '" + name + "'",
                        Builtins.test(name),
                        List.of(input),
                        test.getArgs(),
                        test.getLineNumber());
    }

    private static Action call(
            String name, Builtins.@Nullable Builtin builtin, List<Step> input, ArgumentsNode arguments, int line) {
        if (builtin == null) {
            throw Grammar.error(line, "unknown " + name + JinjaHints.forUnknown(name));
        }
        List<Step> steps = new ArrayList<>(input);
        steps.addAll(arguments(name, arguments, builtin.minArguments(), builtin.maxArguments(), line));
        return run -> {
            Builtins.Call call = new Builtins.Call(evaluateAll(steps, run), run.inputs, run.budget);
            run.line = line;
            return builtin.body().apply(call);
        };
    }

    private static List<Step> arguments(String name, ArgumentsNode node, int min, int max, int line) {
        List<PositionalArgumentNode> arguments = Objects.requireNonNullElse(node.getPositionalArgs(), List.of());
        if (node.getNamedArgs() != null && !node.getNamedArgs().isEmpty()) {
            throw Grammar.error(line, "the arguments of the " + name + " have no names");
        }
        if (arguments.size() < min || arguments.size() > max) {
            String count = (min == max ? "" : min + " or ") + max + (max == 1 ? " argument" : " arguments");
            throw Grammar.error(line, "the " + name + " takes " + count + ", not " + arguments.size());
        }
        return arguments.stream().map(each -> step(each.getValueExpression())).toList();
    }

    private static List<@Nullable Object> evaluateAll(List<Step> steps, Rendering run) {
        List<@Nullable Object> values = new ArrayList<>(steps.size());
        for (Step step : steps) {
            values.add(run.evaluate(step));
        }
        return values;
    }
}
