package dev.rumor.keys.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.api.NodeException;
import dev.rumor.client.Acknowledgement;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.SchemaReport;
import dev.rumor.client.SchemaRule;
import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.KeyResults;
import dev.rumor.client.text.KeyPattern;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.text.Utf8;
import dev.rumor.state.entry.Change;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.SystemKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// A rule and its system entry. The value of the entry is the format, a line break, and the schema.
/// Any thread can use this class, but an event loop must not compile a rule or check a value.
public final class ValueRule {
    private static final int MAX_PATTERN_BYTES = 500;
    private static final int MAX_SCHEMA_BYTES = 256 << 10;
    private static final int MAX_VIOLATIONS = 1_000;
    private static final int MAX_REPORT_CHARACTERS = 250_000;

    /// All nodes of a process share it, as they share the heap. With 128 MiB, it holds a full [RuleSet] of
    /// ordinary schemas, whose estimate is up to 24 times their text.
    private static final CompiledCache<CompiledSchema> SCHEMAS = new CompiledCache<>(ValueSyntax.MAX_MEMORY * 3 / 2);

    private final SchemaRule definition;
    private final KeyPattern pattern;

    public ValueRule(SchemaRule definition) {
        this.definition =
                new SchemaRule(definition.pattern(), definition.format(), Utf8.withoutMark(definition.jsonSchema()));
        this.pattern = KeyPattern.parse(definition.pattern());
    }

    /// Accepts any entry, because a later release can have written it.
    static ValueRule decode(KeyEntry entry) {
        String[] parts = new String(entry.value(), UTF_8).split("\n", 2);
        String pattern = entry.key().substring(keyOf("").length());
        return new ValueRule(new SchemaRule(pattern, parts[0], parts.length == 2 ? parts[1] : ""));
    }

    public Draft encode() {
        return Draft.put(
                keyOf(definition.pattern()), (definition.format() + "\n" + definition.jsonSchema()).getBytes(UTF_8));
    }

    public static String keyOf(String pattern) {
        return SystemKeys.of(SystemKeys.RULES + pattern);
    }

    public SchemaRule definition() {
        return definition;
    }

    /// All matching keys have this prefix.
    public String prefix() {
        return pattern.prefix();
    }

    /// A manifest has its own format, so a rule for its whole prefix would prevent signing.
    boolean matches(String key) {
        return pattern.matches(key) && !ManifestKey.matches(key);
    }

    /// @throws NodeException if a client may not set this rule
    public void requireValid() {
        Optional<InvalidValueException> problem = CpuBudget.call(
                CpuBudget.LIMIT,
                () -> problemOf(() -> {
                    checkSize("pattern", definition.pattern(), MAX_PATTERN_BYTES);
                    checkSize("schema", definition.jsonSchema(), MAX_SCHEMA_BYTES);
                    String ofKey = Change.findProblem(definition.pattern());
                    if (!ofKey.isEmpty()) {
                        throw new InvalidValueException(ofKey.replace("key", "pattern"));
                    }
                    compile();
                }));
        if (problem.isPresent()) {
            throw new NodeException(
                    ErrorCode.INVALID, "invalid rule: " + problem.get().problem());
        }
    }

    private static void checkSize(String name, String text, int limit) {
        int bytes = text.getBytes(UTF_8).length;
        if (bytes > limit) {
            throw new InvalidValueException("the " + name + " has " + bytes + " bytes, and the limit is " + limit);
        }
    }

    private void compile() {
        String format = definition.format();
        if (format.equals(SchemaRule.JSON_SCHEMA)) {
            schema();
        } else if (!SchemaRule.FORMATS.contains(format)) {
            throw new InvalidValueException("unknown format '" + format + "'; use "
                    + String.join(", ", SchemaRule.FORMATS) + " or a JSON Schema");
        } else if (!definition.jsonSchema().isEmpty()) {
            throw new InvalidValueException("the format " + format + " takes no JSON Schema");
        }
    }

    private CompiledSchema schema() {
        CompiledSchema schema = SCHEMAS.get(definition.jsonSchema());
        if (schema == null) {
            schema = new CompiledSchema(definition.jsonSchema());
            SCHEMAS.put(definition.jsonSchema(), schema, schema.bytes());
        }
        return schema;
    }

    /// Frees the compiled schema. A later check compiles it again.
    void release() {
        SCHEMAS.remove(definition.jsonSchema());
    }

    /// Needs a [CpuBudget]. A rule that this node cannot compile refuses all values.
    Optional<InvalidValueException> findProblem(String key, byte[] value) {
        return CpuBudget.call(CpuBudget.LIMIT, () -> problemOf(this::compile))
                .map(invalid -> new InvalidValueException(
                        "this node cannot use the rule; upgrade the node or replace the rule: " + invalid.problem()))
                .or(() -> problemOf(() -> check(key, ValueSyntax.decode(value))));
    }

    private void check(String key, String text) {
        if (!definition.format().equals(SchemaRule.JSON_SCHEMA)) {
            ValueSyntax.valueOf(definition.format().toUpperCase(Locale.ROOT)).check(text);
            return;
        }
        CompiledSchema schema = schema();
        try {
            schema.check(ValueSyntax.ofKey(key).orElse(ValueSyntax.JSON).parse(text));
        } finally {
            SCHEMAS.put(definition.jsonSchema(), schema, schema.bytes()); // it may have grown
        }
    }

    /// A failure of a library is a problem too, so that no value passes without its check.
    static Optional<InvalidValueException> problemOf(Runnable check) {
        try {
            CpuBudget.check();
            check.run();
            return Optional.empty();
        } catch (InvalidValueException e) {
            return Optional.of(e);
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            return Optional.of(
                    new InvalidValueException("the validator has failed: " + ValidationLibraries.explain(e)));
        }
    }

    /// Checks the matching values until the time is over, and counts the rest.
    public SchemaReport report(Acknowledgement stored, Stream<KeyEntry> values, Duration within) {
        long start = System.nanoTime();
        List<SchemaReport.Violation> violations = new ArrayList<>();
        int matching = 0;
        int checked = 0;
        int invalid = 0;
        long characters = 0;
        for (Iterator<KeyEntry> rest =
                        values.filter(each -> matches(each.key())).iterator();
                rest.hasNext();
                matching++) {
            KeyEntry entry = rest.next();
            if (System.nanoTime() - start < within.toNanos()) {
                checked++;
                Optional<String> problem = CpuBudget.call(
                                CpuBudget.LIMIT, () -> findProblem(entry.key(), entry.value()))
                        .map(InvalidValueException::problem);
                if (problem.isPresent() && invalid++ < MAX_VIOLATIONS && characters < MAX_REPORT_CHARACTERS) {
                    characters += entry.key().length() + problem.get().length();
                    violations.add(KeyResults.violation(entry.key(), problem.get()));
                }
            }
        }
        return new Contents.OfSchemaReport(stored, checked, matching - checked, invalid, violations).result();
    }
}
