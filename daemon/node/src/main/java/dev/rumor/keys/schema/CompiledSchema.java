package dev.rumor.keys.schema;

import com.networknt.schema.AbsoluteIri;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.path.PathType;
import com.networknt.schema.regex.RegularExpression;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// A JSON Schema that refers to nothing but itself and the standard drafts. Each method needs a [CpuBudget], and
/// throws an [InvalidValueException].
final class CompiledSchema {
    private static final SpecificationVersion DRAFT = SpecificationVersion.DRAFT_2020_12;

    /// The library reads these documents from its own jar.
    private static final Pattern DRAFTS = Pattern.compile(
            "https?://json-schema\\.org/(draft-0[467]/schema|draft/(2019-09|2020-12)/(schema|meta/[a-z-]+))");

    /// Generators write this `$schema` for the latest draft.
    private static final Pattern ANY_DRAFT = Pattern.compile("https?://json-schema\\.org/schema#?");

    private final MemoryBudget memory = new MemoryBudget("the compiled schema");
    private final Schema schema;

    /// The library would log an exception of [#compileRegex] as an error of the node.
    private String regexProblem = "";

    /// @param text JSON or YAML
    CompiledSchema(String text) {
        JsonNode document = parse(text);
        try {
            Dialect draft = checkAgainstDraft(document);
            memory.add(2L * text.length() + MeteredDialects.bytesOf(document));
            schema = registry(memory, embeddingAdvice(draft, document)).getSchema(document);
            schema.initializeValidators();
        } catch (SchemaException e) {
            throw SchemaRun.explain(e);
        }
        if (!regexProblem.isEmpty()) {
            throw new InvalidValueException(regexProblem);
        }
        SchemaRun.findProblem(schema, JsonNodeFactory.instance.objectNode()); // throws for a circle of references
    }

    /// Uses a registry of its own, so that the rule does not keep the compiled draft in memory.
    private Dialect checkAgainstDraft(JsonNode document) {
        SchemaRegistry registry = registry(
                new MemoryBudget("the draft"), "set $schema to a standard draft, such as " + DRAFT.getDialectId());
        Dialect draft = registry.getDialect(document.path("$schema").asString(DRAFT.getDialectId()));
        require(registry.getSchema(SchemaLocation.of(draft.getId())), document, "");
        return draft;
    }

    /// A relative address is valid only below an absolute one.
    private static String embeddingAdvice(Dialect draft, JsonNode document) {
        String id = draft.getIdKeyword();
        boolean hasBase = document.path(id).asString("").contains(":");
        return "copy its target into " + (draft.getKeywords().containsKey("$defs") ? "$defs" : "definitions")
                + " under any name, and set the " + id + " of the copy to this address"
                + (hasBase ? "" : ", and that of the schema to a URL such as https://example.org/schema.json");
    }

    /// The estimated memory. It can grow in [#check], because the library resolves some references only then.
    long bytes() {
        return memory.bytes();
    }

    void check(List<JsonNode> documents) {
        for (int k = 0; k < documents.size(); k++) {
            require(schema, documents.get(k), documents.size() == 1 ? "" : "in document " + (k + 1) + " ");
        }
    }

    private static void require(Schema schema, JsonNode document, String place) {
        SchemaRun.findProblem(schema, document).ifPresent(problem -> {
            throw new InvalidValueException(place + problem);
        });
    }

    /// A text that begins like JSON must be JSON: as YAML, a typing error could become an ignored keyword.
    private static JsonNode parse(String text) {
        List<JsonNode> documents =
                (text.stripLeading().startsWith("{") ? ValueSyntax.JSON : ValueSyntax.YAML).parse(text);
        JsonNode document = documents.getFirst();
        if (documents.size() > 1 || !document.isObject() && !document.isBoolean()) {
            throw new InvalidValueException("a JSON Schema must be one object, such as {\"type\": \"integer\"}");
        }
        if (document instanceof ObjectNode fields
                && ANY_DRAFT.matcher(fields.path("$schema").asString("")).matches()) {
            fields.put("$schema", DRAFT.getDialectId());
        }
        return SchemaRun.normalise(document);
    }

    /// @param advice for a reference to another document
    private SchemaRegistry registry(MemoryBudget budget, String advice) {
        SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                .pathType(PathType.JSON_POINTER)
                .locale(Locale.ROOT)
                .preloadSchema(false)
                .regularExpressionFactory(this::compileRegex)
                .build();
        return SchemaRegistry.withDefaultDialect(
                DRAFT,
                builder -> builder.schemaRegistryConfig(config)
                        .dialectRegistry(new MeteredDialects(budget))
                        .schemaLoader(loader -> loader.allow(reference -> requireDraft(reference, advice))));
    }

    private static boolean requireDraft(AbsoluteIri reference, String advice) {
        if (!DRAFTS.matcher(String.valueOf(reference)).matches()) {
            throw new SchemaException("the reference to '" + reference + "' leaves the schema; " + advice);
        }
        return true;
    }

    private RegularExpression compileRegex(String text) {
        SchemaRegex regex = new SchemaRegex(text);
        try {
            regex.compile();
        } catch (SchemaException | InvalidValueException e) {
            regexProblem = String.valueOf(e.getMessage());
        }
        return regex;
    }
}
