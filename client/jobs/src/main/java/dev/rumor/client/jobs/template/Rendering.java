package dev.rumor.client.jobs.template;

import io.pebbletemplates.pebble.node.expression.Expression;
import io.pebbletemplates.pebble.template.EvaluationContextImpl;
import io.pebbletemplates.pebble.template.PebbleTemplateImpl;
import io.pebbletemplates.pebble.template.ScopeChain;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The state of one run of a template.
@NullMarked
final class Rendering extends EvaluationContextImpl {

    final Inputs inputs;
    final Budget budget;
    private final PebbleTemplateImpl template;

    /// The line of the latest expression, for errors.
    int line = 1;

    Rendering(PebbleTemplateImpl template, Inputs inputs, Budget budget) {
        super(template, true, Locale.ROOT, -1, null, null, null, List.of(), Map.of(), new ScopeChain(), null, null);
        this.template = template;
        this.inputs = inputs;
        this.budget = budget;
        getScopeChain().pushScope();
    }

    @Nullable
    Object evaluate(Expression<?> expression) {
        return expression.evaluate(template, this);
    }

    @Nullable
    Object evaluateOrNull(Expression<?> expression) {
        try {
            return evaluate(expression);
        } catch (MissingValue missing) {
            return null;
        }
    }

    @Nullable
    Object variable(String name) {
        Object value = getScopeChain().get(name);
        if (value != null || getScopeChain().containsKey(name)) {
            return value;
        }
        if (name.equals("host")) {
            return inputs.host();
        }
        throw new MissingValue("variable", name);
    }
}
