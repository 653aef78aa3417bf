package dev.rumor.client.jobs.template;

import dev.rumor.client.RumorException;
import dev.rumor.client.cli.formats.DocumentNode;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Converts between values and the text of JSON or YAML.
@NullMarked
final class Documents {

    /// The largest cost of the nodes of the parser, as in `[0,0,0]`.
    private static final int BYTES_PER_CHARACTER = 40;

    private static final Pattern BOOLEAN = Pattern.compile("[tT]rue|TRUE|[fF]alse|FALSE");

    /// YAML 1.1, and so Ansible, reads these words as false.
    private static final Pattern OFF = Pattern.compile("[nN]o|NO|[oO]ff|OFF");

    private Documents() {}

    static Optional<Object> read(String text, Function<String, List<DocumentNode>> parser, Budget budget) {
        budget.reserve((long) text.length() * BYTES_PER_CHARACTER);
        List<DocumentNode> documents;
        try {
            documents = parser.apply(text);
        } catch (RumorException e) {
            throw RumorException.failed("cannot parse the value: " + e.getMessage());
        }
        if (documents.size() != 1) {
            throw RumorException.failed("the value must have one document, not " + documents.size());
        }
        return Optional.ofNullable(value(documents.get(0), 0, budget));
    }

    private static @Nullable Object value(DocumentNode node, int depth, Budget budget) {
        checkDepth(depth);
        budget.reserveObjects(1);
        if (node instanceof DocumentNode.Mapping mapping) {
            Values.OrderedMap fields = new Values.OrderedMap();
            mapping.fields().forEach((name, field) -> fields.put(name, value(field, depth + 1, budget)));
            return fields;
        }
        if (node instanceof DocumentNode.Sequence sequence) {
            List<@Nullable Object> items = new ArrayList<>(sequence.items().size());
            sequence.items().forEach(item -> items.add(value(item, depth + 1, budget)));
            return items;
        }
        DocumentNode.Scalar scalar = (DocumentNode.Scalar) node;
        String text = scalar.text();
        if (!scalar.isLiteral() && !scalar.isPlain()) {
            return text;
        }
        if (text.isEmpty() || text.equals("null")) {
            return null;
        }
        if (BOOLEAN.matcher(text).matches()) {
            return Boolean.valueOf(text);
        }
        if (OFF.matcher(text).matches()) {
            return new Values.Switch(text, false);
        }
        return scalar.isLiteral() ? new Values.Numeral(text) : text;
    }

    /// Returns one line of JSON that is also YAML.
    static String write(@Nullable Object value, Budget budget) {
        StringBuilder json = new StringBuilder();
        write(value, 0, json, budget);
        return json.toString();
    }

    private static void write(@Nullable Object value, int depth, StringBuilder json, Budget budget) {
        checkDepth(depth);
        budget.reserveObjects(1);
        if (Values.isText(value)) {
            quote(Values.text(value), json, budget);
        } else if (value instanceof Map || value instanceof List) {
            json.append(value instanceof Map ? '{' : '[');
            String separator = "";
            for (Object item : Values.items(value)) {
                json.append(separator);
                separator = ",";
                if (value instanceof Map && item instanceof Map.Entry<?, ?> field) {
                    quote(Values.text(field.getKey()), json, budget);
                    write(field.getValue(), depth + 1, json.append(':'), budget);
                } else {
                    write(item, depth + 1, json, budget);
                }
            }
            json.append(value instanceof Map ? '}' : ']');
        } else {
            json.append(value == null ? "null" : budget.counted(Values.text(value)));
        }
    }

    /// Unlike Jackson, this also escapes the characters that YAML forbids or reads as the end of a line.
    private static void quote(String text, StringBuilder json, Budget budget) {
        budget.reserveText(text.length());
        json.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int escape = "\"\\\n\r\t".indexOf(c);
            if (escape >= 0) {
                json.append(budget.counted("\\")).append("\"\\nrt".charAt(escape));
            } else if (Character.isISOControl(c) || "\u2028\u2029\uFEFF\uFFFE\uFFFF".indexOf(c) >= 0) {
                json.append(budget.counted("\\u" + HexFormat.of().toHexDigits(c)));
            } else {
                json.append(c);
            }
        }
        json.append('"');
    }

    private static void checkDepth(int depth) {
        if (depth > DocumentNode.MAX_DEPTH) {
            throw RumorException.failed(
                    "the value exceeds the limit of " + DocumentNode.MAX_DEPTH + " levels of nesting");
        }
    }
}
