package dev.rumor.keys.schema;

import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaContext;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.DefaultDialectRegistry;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.DialectRegistry;
import com.networknt.schema.keyword.AnnotationKeyword;
import com.networknt.schema.keyword.ContentMediaTypeValidator;
import com.networknt.schema.keyword.Keyword;
import com.networknt.schema.keyword.KeywordValidator;
import com.networknt.schema.path.NodePath;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/// The standard drafts, with keywords that count their memory before they are compiled. The size of a schema is no
/// bound for this memory: the library compiles a part again for each reference to one of its parents.
final class MeteredDialects implements DialectRegistry {
    private static final long DIALECT_BYTES = 20_000;
    private static final long KEYWORD_BYTES = 250;
    private static final long OBJECT_BYTES = 200;
    private static final long ELEMENT_BYTES = 100;

    private final Map<String, Dialect> dialects = new ConcurrentHashMap<>();
    private final MemoryBudget memory;

    MeteredDialects(MemoryBudget memory) {
        this.memory = memory;
    }

    @Override
    public Dialect getDialect(String id, SchemaRegistry registry) {
        // This call can ask for another dialect, so it must not run inside the map.
        Dialect standard = new DefaultDialectRegistry().getDialect(id, registry);
        return dialects.computeIfAbsent(id, _ -> metered(standard));
    }

    private Dialect metered(Dialect standard) {
        memory.add(DIALECT_BYTES);
        Dialect.Builder builder = Dialect.builder(standard);
        standard.getKeywords().values().stream()
                .filter(each -> !each.getValue().equals("format")) // the library forbids a replacement
                .forEach(each -> builder.keyword(new MeteredKeyword(each, memory)));
        // By default, the library logs each unknown keyword, and keeps its name forever.
        return builder.unknownKeywordFactory((name, _) -> new MeteredKeyword(new AnnotationKeyword(name), memory))
                .build();
    }

    /// The memory of a parsed document.
    static long bytesOf(JsonNode node) {
        long bytes = node.isObject()
                ? OBJECT_BYTES
                : ELEMENT_BYTES + 2L * node.stringValueOpt().orElse("").length();
        for (String name : node.propertyNames()) {
            bytes += ELEMENT_BYTES + 2L * name.length();
        }
        for (JsonNode child : node) {
            bytes += bytesOf(child);
        }
        return bytes;
    }

    private record MeteredKeyword(Keyword keyword, MemoryBudget memory) implements Keyword {
        @Override
        public String getValue() {
            return keyword.getValue();
        }

        @Override
        public KeywordValidator newValidator(SchemaLocation place, JsonNode node, Schema parent, SchemaContext context)
                throws Exception {
            memory.add(KEYWORD_BYTES + contentBytes(place, node));
            KeywordValidator validator = keyword.newValidator(place, node, parent, context);
            return validator instanceof ContentMediaTypeValidator
                            && node.asString().equals("application/json")
                    ? new JsonContent(place, node, parent, context)
                    : validator;
        }

        private long contentBytes(SchemaLocation place, JsonNode node) {
            return switch (getValue()) {
                case "enum", "dependencies", "dependentRequired" -> bytesOf(node);
                case "$ref", "$dynamicRef", "$id", "id", "$anchor", "$dynamicAnchor" ->
                    addressBytes(place, node.asString(""));
                case "$defs", "definitions" ->
                    node.propertyNames().stream()
                            .mapToLong(name -> OBJECT_BYTES + addressBytes(place, name))
                            .sum();
                default -> OBJECT_BYTES * node.size();
            };
        }

        /// The library keeps up to two texts with the whole address.
        private static long addressBytes(SchemaLocation place, String name) {
            long length = String.valueOf(place.getAbsoluteIri()).length() + name.length();
            for (NodePath path = place.getFragment(); path.getParent() != null; path = path.getParent()) {
                length += path.getName(-1).length() + 1;
            }
            return 4 * length;
        }
    }

    /// In draft 7, the library parses such a string, without a limit.
    private static final class JsonContent extends ContentMediaTypeValidator {
        private static final long CHARACTER_BYTES = 50;

        JsonContent(SchemaLocation place, JsonNode node, Schema parent, SchemaContext context) {
            super(place, node, parent, context);
        }

        @Override
        public void validate(ExecutionContext run, JsonNode node, JsonNode root, NodePath place) {
            new MemoryBudget("contentMediaType")
                    .add(CHARACTER_BYTES * node.stringValueOpt().orElse("").length());
            super.validate(run, node, root, place);
        }
    }
}
