package dev.rumor.keys.schema;

import com.networknt.schema.Error;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.ValidationLimitExceededException;
import com.networknt.schema.annotation.Annotations;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.path.PathType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// One run of the validator, within limits for its time and its memory.
final class SchemaRun extends ExecutionContext {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final int MAX_ERRORS = 20_000;

    /// The checks of the keyword `format` backtrack without a limit, so it is only an annotation, as in draft 2020-12.
    private static final ExecutionConfig CONFIG = ExecutionConfig.builder()
            .locale(Locale.ROOT)
            .formatAssertionsEnabled(false)
            .maxEvaluationDepth(5 * ValueSyntax.MAX_DEPTH)
            .maxEvaluationSteps(20 * ValueSyntax.MAX_ELEMENTS)
            .build();

    private final FirstErrors errors = new FirstErrors(new ArrayList<>());
    private final Annotations annotations = new OpenAnnotations();

    private SchemaRun() {
        super(CONFIG);
        super.setErrors(errors);
    }

    /// Returns the first errors; empty if the document is valid.
    ///
    /// @throws InvalidValueException if the run exceeds a limit
    static Optional<String> findProblem(Schema schema, JsonNode document) {
        SchemaRun run = new SchemaRun();
        try {
            schema.validate(run, normalise(document));
        } catch (SchemaException e) {
            throw explain(e);
        } catch (ValidationLimitExceededException e) {
            String unit = e.getLimit() == CONFIG.getMaxEvaluationDepth() ? " nested schemas" : " steps";
            throw new InvalidValueException(
                    "the validation exceeds its limit of " + e.getLimit() + unit + "; check the $ref of the schema");
        }
        return run.errors.isEmpty() ? Optional.empty() : Optional.of(run.errors.describe());
    }

    static InvalidValueException explain(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause != null
                ? explain(cause)
                : new InvalidValueException(String.valueOf(failure.getMessage()).replaceFirst("^: ", ""));
    }

    @Override
    public Annotations getAnnotations() {
        return annotations;
    }

    /// The validator calls this method before each keyword.
    @Override
    public void evaluationPathAddLast(String keyword) {
        CpuBudget.check();
        super.evaluationPathAddLast(keyword);
    }

    @Override
    public void addError(Error error) {
        CpuBudget.check();
        super.addError(error);
        checkErrors();
    }

    /// A keyword sets a new list for its branches, and restores the previous one afterwards.
    @Override
    public void setErrors(List<Error> list) {
        checkErrors();
        super.setErrors(list instanceof FirstErrors ? list : new FirstErrors(list));
    }

    /// Errors in a branch do not count, because another branch can accept the value.
    private void checkErrors() {
        if (errors.size() > MAX_ERRORS) {
            throw new InvalidValueException(
                    errors.describe() + "; the validation ends at its limit of " + MAX_ERRORS + " errors");
        }
    }

    /// Returns a copy in which equal numbers of all formats have the same type, and no exponent is huge. Its arrays
    /// are metered, because `uniqueItems` can need quadratic time.
    static JsonNode normalise(JsonNode document) {
        return normalise(document, new NodePath(PathType.JSON_POINTER));
    }

    private static JsonNode normalise(JsonNode node, NodePath path) {
        if (node.isObject()) {
            ObjectNode copy = NODES.objectNode();
            node.forEachEntry((name, value) -> copy.set(name, normalise(value, path.append(name))));
            return copy;
        }
        if (node.isArray()) {
            List<JsonNode> items = new ArrayList<>(node.size());
            node.forEach(item -> items.add(normalise(item, path.append(items.size()))));
            return new ArrayNode(NODES, CpuBudget.metered(items));
        }
        return node.isNumber() ? number(node, path) : node;
    }

    private static JsonNode number(JsonNode node, NodePath path) {
        double value = node.numberValue().doubleValue();
        if (!Double.isFinite(value)) {
            throw new InvalidValueException(
                    InvalidValueException.place(path.toString()) + "a number must be between -1.7e308 and 1.7e308");
        }
        if (!node.isIntegralNumber()) {
            return NODES.numberNode(value);
        }
        return node.canConvertToInt() ? NODES.numberNode(node.intValue()) : NODES.numberNode(node.bigIntegerValue());
    }
}
