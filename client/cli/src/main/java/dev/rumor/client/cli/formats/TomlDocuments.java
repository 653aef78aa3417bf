package dev.rumor.client.cli.formats;

import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.toml.TomlFactory;
import tools.jackson.dataformat.toml.TomlMapper;

/// Parses TOML. Only `import`, `deploy` and `apply` have the library in their class path. It reports lines only for
/// errors.
@NullMarked
final class TomlDocuments {

    private static final Pattern STRING_OR_COMMENT = Pattern.compile(
            "(?s)\"{3}.*?(\"{3}|\\z)|'{3}.*?('{3}|\\z)|\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'[^'\n]*+'|#[^\n]*+");

    private TomlDocuments() {}

    static List<DocumentNode> parse(String text) {
        StreamReadConstraints limits = StreamReadConstraints.builder()
                .maxNestingDepth(DocumentNode.MAX_DEPTH)
                .build();
        try {
            return List.of(convert(
                    new TomlMapper(TomlFactory.builder()
                                    .streamReadConstraints(limits)
                                    .build())
                            .readTree(text),
                    0));
        } catch (JacksonException e) {
            String problem = e.getOriginalMessage()
                    .replaceAll(", from `[^`]*`", "")
                    .replace("Unknown token", "unexpected text; a string needs quotes");
            int line = e.getLocation() == null ? 0 : e.getLocation().getLineNr();
            Optional<String> pasted = pastedText(text, line);
            throw pasted.isPresent() || e instanceof StreamConstraintsException
                    ? InputError.at(line, "invalid TOML: " + pasted.orElse(KeyWording.shorten(problem)))
                    : InputError.ofParser(line, "TOML", KeyWording.shorten(problem));
        }
    }

    /// Strings and comments may contain any character.
    private static Optional<String> pastedText(String text, int line) {
        String syntax =
                STRING_OR_COMMENT.matcher(text).replaceAll(each -> each.group().replaceAll("[^\n]+", "x"));
        return syntax.lines()
                .skip(Math.max(0, line - 1))
                .findFirst()
                .flatMap(each ->
                        each.startsWith("```") ? Optional.of("delete the ``` of Markdown") : PastedText.problem(each));
    }

    private static DocumentNode convert(JsonNode node, int depth) {
        DocumentNode.checkDepth(depth, 0);
        if (node.isObject()) {
            DocumentNode.Mapping mapping = new DocumentNode.Mapping(0, new LinkedHashMap<>());
            node.properties().forEach(each -> mapping.add(each.getKey(), convert(each.getValue(), depth + 1)));
            return mapping;
        } else if (node.isArray()) {
            return new DocumentNode.Sequence(
                    0, node.valueStream().map(each -> convert(each, depth + 1)).toList());
        } else if (node.isDouble() && !Double.isFinite(node.doubleValue())) {
            return new DocumentNode.Scalar(
                    0, node.asString().replace("Infinity", "inf").replace("NaN", "nan"), false);
        }
        return new DocumentNode.Scalar(
                0, node.isBigDecimal() ? decimal(node.decimalValue()) : node.asString(), !node.isString());
    }

    /// Keeps `0.0000001`, which Java would write with an exponent.
    private static String decimal(BigDecimal number) {
        return number.scale() > 0 && number.scale() < 30 ? number.toPlainString() : number.toString();
    }
}
