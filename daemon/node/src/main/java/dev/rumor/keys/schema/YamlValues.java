package dev.rumor.keys.schema;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/// Reads YAML 1.2 with merge keys as JSON. It uses the events of the parser, because a loader refuses the tags of
/// applications, and limits neither the depth nor the size after the expansion of aliases.
final class YamlValues {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Pattern TYPED_TAG = Pattern.compile("tag:yaml\\.org,2002:(null|bool|int|float)");
    private static final Pattern INTEGER = Pattern.compile("[-+]?\\d++|0o[0-7]++|0x\\p{XDigit}++");
    private static final Pattern FLOAT = Pattern.compile("[-+]?(\\.\\d++|\\d++(\\.\\d*+)?)([eE][-+]?\\d++)?");
    private static final Pattern NOT_FINITE = Pattern.compile("[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");
    private static final int CHARACTERS_PER_ELEMENT = 64;

    private record Anchored(JsonNode node, long elements) {}

    private final Iterator<Event> events;
    private final Map<String, Anchored> anchors = new HashMap<>();

    /// Includes the content of each alias.
    private long elements;

    private YamlValues(String text) {
        LoadSettings settings = LoadSettings.builder()
                .setBufferSize(text.length() + 2) // a long scalar needs quadratic time otherwise
                .setCodePointLimit(Integer.MAX_VALUE)
                .build();
        this.events = new Parse(settings).parseString(text).iterator();
    }

    /// Skips empty documents. A text without any other document is null.
    static List<JsonNode> parse(String text) {
        try {
            return new YamlValues(text).documents();
        } catch (MarkedYamlEngineException e) {
            throw invalid(e.getProblemMark(), e.getProblem());
        } catch (ReaderException e) {
            throw InvalidValueException.after(
                    text.substring(0, Math.max(0, text.indexOf(e.getCodePoint()))),
                    "invalid YAML: the character U+%04X is not allowed".formatted(e.getCodePoint()));
        } catch (YamlEngineException | IllegalArgumentException e) {
            throw invalid(Optional.empty(), String.valueOf(e.getMessage()));
        }
    }

    private static InvalidValueException invalid(Optional<Mark> place, String cause) {
        String problem = "invalid YAML: " + cause;
        return place.map(mark -> InvalidValueException.at(mark.getLine() + 1, mark.getColumn() + 1, problem))
                .orElseGet(() -> new InvalidValueException(problem));
    }

    private List<JsonNode> documents() {
        List<JsonNode> documents = new ArrayList<>();
        events.forEachRemaining(event -> {
            CpuBudget.check();
            if (event instanceof NodeEvent root && !isPlain(root, "")) {
                anchors.clear();
                documents.add(read(root, 0));
            }
        });
        return documents.isEmpty() ? List.of(NODES.nullNode()) : documents;
    }

    private static boolean isPlain(Event event, String text) {
        return event instanceof ScalarEvent scalar
                && scalar.isPlain()
                && scalar.getValue().equals(text);
    }

    private JsonNode read(Event event, int depth) {
        if (depth > ValueSyntax.MAX_DEPTH) {
            throw invalid(event.getStartMark(), "the depth exceeds the limit of " + ValueSyntax.MAX_DEPTH);
        }
        if (event instanceof AliasEvent alias) {
            return resolve(alias);
        }
        long before = elements;
        count(event, 1);
        JsonNode node = switch (event.getEventId()) {
            case MappingStart -> mapping(depth + 1);
            case SequenceStart -> sequence(depth + 1);
            default -> scalar((ScalarEvent) event);
        };
        ((NodeEvent) event)
                .getAnchor()
                .ifPresent(name -> anchors.put(name.getValue(), new Anchored(node, elements - before)));
        return node;
    }

    private JsonNode resolve(AliasEvent alias) {
        String name = alias.getAlias().getValue();
        Anchored anchored = anchors.get(name);
        if (anchored == null) {
            throw invalid(alias.getStartMark(), "the alias *" + name + " has no complete anchor before it");
        }
        count(alias, anchored.elements());
        return anchored.node();
    }

    private void count(Event event, long added) {
        CpuBudget.check();
        elements += added;
        if (elements > ValueSyntax.MAX_ELEMENTS) {
            throw invalid(
                    event.getStartMark(), "the value exceeds the limit of " + ValueSyntax.MAX_ELEMENTS + " elements");
        }
    }

    private JsonNode sequence(int depth) {
        ArrayNode items = NODES.arrayNode();
        for (Event next = events.next(); next instanceof NodeEvent; next = events.next()) {
            items.add(read(next, depth));
        }
        return items;
    }

    private JsonNode mapping(int depth) {
        ObjectNode fields = NODES.objectNode();
        Set<String> names = new HashSet<>();
        for (Event next = events.next(); next instanceof NodeEvent; next = events.next()) {
            String name = name(next, read(next, depth));
            JsonNode value = read(events.next(), depth);
            if (isPlain(next, "<<")) {
                merge(value, fields);
            } else if (names.add(name)) {
                fields.set(name, value);
            } else {
                throw invalid(next.getStartMark(), "the name '" + name + "' occurs twice");
            }
        }
        return fields;
    }

    /// YAML allows a collection as a name. Its position stands for it, because its text can grow exponentially.
    private String name(Event event, JsonNode name) {
        if (event instanceof ScalarEvent scalar) {
            return scalar.getValue();
        }
        return name.isContainer() ? "(collection " + elements + ")" : name.asString();
    }

    /// Anything but a mapping remains an ordinary field, as in `<<: !include common.yaml`.
    private static void merge(JsonNode value, ObjectNode fields) {
        for (JsonNode defaults : value.isArray() ? value : List.of(value)) {
            if (defaults.isObject()) {
                defaults.forEachEntry(fields::putIfAbsent);
            } else {
                fields.set("<<", value);
            }
        }
    }

    /// A scalar with the tag of an application is a string.
    private JsonNode scalar(ScalarEvent event) {
        String text = event.getValue();
        count(event, text.length() / CHARACTERS_PER_ELEMENT);
        if (!event.getTag().map(tag -> TYPED_TAG.matcher(tag).matches()).orElse(event.isPlain())) {
            return NODES.stringNode(text);
        }
        return switch (text) {
            case "", "~", "null", "Null", "NULL" -> NODES.nullNode();
            case "true", "True", "TRUE" -> NODES.booleanNode(true);
            case "false", "False", "FALSE" -> NODES.booleanNode(false);
            default -> numberOrString(text);
        };
    }

    private static JsonNode numberOrString(String text) {
        if (text.length() <= ValueSyntax.MAX_DIGITS && INTEGER.matcher(text).matches()) {
            int radix = text.startsWith("0x") ? 16 : text.startsWith("0o") ? 8 : 10;
            return NODES.numberNode(new BigInteger(radix == 10 ? text : text.substring(2), radix));
        }
        if (NOT_FINITE.matcher(text).matches()) {
            return NODES.numberNode(Double.NaN);
        }
        return FLOAT.matcher(text).matches() ? NODES.numberNode(Double.parseDouble(text)) : NODES.stringNode(text);
    }
}
