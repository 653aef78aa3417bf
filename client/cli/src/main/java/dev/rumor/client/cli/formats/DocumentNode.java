package dev.rumor.client.cli.formats;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// A part of a JSON, YAML or TOML document. Scalars keep their text, so `1.10` does not become `1.1`.
@NullMarked
public sealed interface DocumentNode {

    int MAX_DEPTH = 100;

    int line();

    /// @param isLiteral whether JSON writes the text without quotes: a number, `true`, `false` or `null`
    /// @param isPlain whether YAML derives the type from the text
    record Scalar(int line, String text, boolean isLiteral, boolean isPlain) implements DocumentNode {
        Scalar(int line, String text, boolean isLiteral) {
            this(line, text, isLiteral, false);
        }

        boolean isNull() {
            return isLiteral && text.equals("null");
        }
    }

    record Sequence(int line, List<DocumentNode> items) implements DocumentNode {}

    record Mapping(int line, Map<String, DocumentNode> fields) implements DocumentNode {
        void add(String name, DocumentNode value) {
            if (fields.put(name, value) != null) {
                throw InputError.at(value.line(), "the name '" + KeyWording.shorten(name) + "' occurs twice");
            }
        }
    }

    static void checkDepth(int depth, int line) {
        if (depth > MAX_DEPTH) {
            throw InputError.at(line, "the input exceeds the limit of " + MAX_DEPTH + " levels of nesting");
        }
    }
}
