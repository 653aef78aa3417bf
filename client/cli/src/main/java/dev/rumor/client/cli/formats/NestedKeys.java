package dev.rumor.client.cli.formats;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.io.JsonStringEncoder;

/// Converts a document to keys. The names on the path to a value, joined by `/`, are its key.
@NullMarked
final class NestedKeys {

    private final Map<String, InputKey> keys = new LinkedHashMap<>();
    private final ImportDialect dialect;

    private NestedKeys(ImportDialect dialect) {
        this.dialect = dialect;
    }

    static List<InputKey> of(List<DocumentNode> documents, ImportDialect dialect) {
        if (documents.isEmpty()) {
            return List.of();
        }
        if (documents.size() > 1) {
            throw InputError.at(documents.get(1).line(), "a second document begins: import each one separately");
        }
        if (!(documents.get(0) instanceof DocumentNode.Mapping root)) {
            throw InputError.at(
                    documents.get(0).line(),
                    "the document must consist of names and values; for an array of keys, use --format consul if "
                            + "the values are Base64, and otherwise convert it with jq -c '.[]'");
        }
        NestedKeys nested = new NestedKeys(dialect);
        root.fields().forEach((name, value) -> nested.add(name, value, 1));
        return List.copyOf(nested.keys.values());
    }

    /// Aliases can make a document deeper than its text, so the depth is checked again.
    private void add(String key, DocumentNode node, int depth) {
        DocumentNode.checkDepth(depth, node.line());
        if (node instanceof DocumentNode.Mapping mapping && !mapping.fields().isEmpty()) {
            mapping.fields().forEach((name, value) -> add(key + "/" + name, value, depth + 1));
            return;
        }
        String text = node instanceof DocumentNode.Scalar scalar ? scalar.text() : json(node, depth);
        InputKey added = InputKey.set(key, text, node.line());
        if (node instanceof DocumentNode.Scalar scalar && scalar.isNull()) {
            throw added.invalid("is null: remove it, or write \"\" or \"null\"");
        }
        if (keys.put(key, added) != null) {
            throw added.invalid("occurs twice");
        }
    }

    private String json(DocumentNode node, int depth) {
        DocumentNode.checkDepth(depth, node.line());
        if (node instanceof DocumentNode.Scalar scalar) {
            if (scalar.isPlain() && !scalar.isLiteral()) {
                return YamlScalars.literal(scalar, dialect).orElseGet(() -> quote(scalar.text()));
            }
            return scalar.isLiteral() ? scalar.text() : quote(scalar.text());
        }
        if (node instanceof DocumentNode.Mapping mapping) {
            StringJoiner object = new StringJoiner(",", "{", "}");
            mapping.fields().forEach((name, value) -> object.add(quote(name) + ":" + json(value, depth + 1)));
            return object.toString();
        }
        StringJoiner array = new StringJoiner(",", "[", "]");
        ((DocumentNode.Sequence) node).items().forEach(item -> array.add(json(item, depth + 1)));
        return array.toString();
    }

    private static String quote(String text) {
        return '"' + escape(text) + '"';
    }

    static String escape(String text) {
        return new String(JsonStringEncoder.getInstance().quoteAsCharArray(text));
    }
}
