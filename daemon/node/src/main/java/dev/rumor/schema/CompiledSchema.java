package dev.rumor.schema;

import com.networknt.schema.AbsoluteIri;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.dialect.DefaultDialectRegistry;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.keyword.AnnotationKeyword;
import com.networknt.schema.path.PathType;
import com.networknt.schema.regex.RegularExpression;
import com.networknt.schema.regex.RegularExpressions;
import dev.rumor.api.RegexLimits;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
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

    private static final RegexLimits REGEX_LIMITS = new RegexLimits(4_096, 20_000, 4_096);
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|.)");

    private final Schema schema;

    /// The library would log an exception of [#compileRegex] as an error of the node.
    private String regexProblem = "";

    /// @param text JSON or YAML
    CompiledSchema(String text) {
        JsonNode document = parse(text);
        try {
            SchemaRegistry registry = registry();
            String draft = registry.getDialect(document.path("$schema").asString(DRAFT.getDialectId()))
                    .getId();
            require(registry.getSchema(SchemaLocation.of(draft)), document, "");
            // A second registry, so that the rule does not keep the compiled draft in memory.
            schema = registry().getSchema(document);
            schema.initializeValidators();
        } catch (SchemaException e) {
            throw SchemaRun.explain(e);
        }
        if (!regexProblem.isEmpty()) {
            throw new InvalidValueException(regexProblem);
        }
        SchemaRun.findProblem(schema, JsonNodeFactory.instance.objectNode()); // throws for a circle of references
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

    private SchemaRegistry registry() {
        SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                .pathType(PathType.JSON_POINTER)
                .locale(Locale.ROOT)
                .preloadSchema(false)
                .regularExpressionFactory(this::compileRegex)
                .build();
        return SchemaRegistry.withDefaultDialect(
                DRAFT,
                builder -> builder.schemaRegistryConfig(config)
                        .dialectRegistry(CompiledSchema::dialect)
                        .schemaLoader(loader -> loader.allow(CompiledSchema::requireDraft)));
    }

    /// By default, the library logs each unknown keyword, and keeps its name forever.
    private static Dialect dialect(String id, SchemaRegistry registry) {
        return Dialect.builder(new DefaultDialectRegistry().getDialect(id, registry))
                .unknownKeywordFactory((name, context) -> new AnnotationKeyword(name))
                .build();
    }

    private static boolean requireDraft(AbsoluteIri reference) {
        if (!DRAFTS.matcher(String.valueOf(reference)).matches()) {
            throw new SchemaException(
                    "the reference to '" + reference + "' leaves the schema; copy its target into $defs");
        }
        return true;
    }

    private RegularExpression compileRegex(String regex) {
        CpuBudget.check();
        String translated = ESCAPE.matcher(RegularExpressions.replaceLongformCharacterProperties(regex))
                .replaceAll(escape -> escape.group(1) == null ? "$0" : "\\\\x{$1}");
        try {
            Predicate<CharSequence> compiled = REGEX_LIMITS.compile(translated, InvalidValueException::new);
            return text -> matches(compiled, text);
        } catch (InvalidValueException e) {
            String problem =
                    "the pattern '" + regex + "' " + e.problem() + " (RE2 has no lookaround and no backreferences)";
            regexProblem = problem;
            return text -> {
                throw new SchemaException(problem);
            };
        }
    }

    /// The library logs each exception but its own, with names from the value.
    private static boolean matches(Predicate<CharSequence> regex, String text) {
        try {
            return regex.test(new CpuBudget.MeteredText(text));
        } catch (InvalidValueException e) {
            throw new SchemaException(e);
        }
    }
}
