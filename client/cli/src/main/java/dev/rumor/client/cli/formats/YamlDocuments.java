package dev.rumor.client.cli.formats;

import dev.rumor.client.text.Quantity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/// Parses YAML. It uses the events of the parser, because a loader converts scalars and does not limit the depth.
@NullMarked
public final class YamlDocuments {

    private static final Pattern JSON_LITERAL =
            Pattern.compile("true|false|-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?");
    private static final Set<String> NULLS = Set.of("~", "null", "Null", "NULL");
    private static final String STANDARD_TAG = "tag:yaml.org,2002:";
    private static final Set<String> TAGS = Set.of("!!str", "!!int", "!!float", "!!bool", "!!map", "!!seq");

    /// Text from a web page can have this character as indentation or after a name.
    private static final Pattern MISPLACED_SPACE = Pattern.compile("(\\S+:)?\\xA0");

    /// Aliases of aliases multiply, so a few lines could fill the memory.
    private static final long MAX_ALIAS_BYTES = 64 << 20;

    private static final int NODE_BYTES = 64;

    private record Anchored(DocumentNode node, long bytes) {}

    private final Iterator<Event> events;
    private final Map<String, Anchored> anchors = new HashMap<>();

    /// The estimated size of all nodes so far, with the content of each alias.
    private long bytes;

    private long aliasBytes;

    private YamlDocuments(String text) {
        // With a smaller buffer, the parser needs quadratic time for a long scalar.
        LoadSettings settings = LoadSettings.builder()
                .setCodePointLimit(Integer.MAX_VALUE)
                .setBufferSize(text.length() + 2)
                .build();
        events = new Parse(settings).parseString(text).iterator();
    }

    public static List<DocumentNode> parse(String text) {
        try {
            return new YamlDocuments(text).documents();
        } catch (MarkedYamlEngineException e) {
            throw InputError.ofParser(line(e.getProblemMark()), "YAML", e.getProblem());
        } catch (YamlEngineException | IllegalArgumentException e) {
            throw InputError.ofParser(0, "YAML", e.getMessage());
        }
    }

    private static int line(Optional<Mark> mark) {
        return mark.map(each -> each.getLine() + 1).orElse(0);
    }

    private List<DocumentNode> documents() {
        List<DocumentNode> documents = new ArrayList<>();
        while (events.hasNext()) {
            Event event = events.next();
            boolean isEmpty =
                    event instanceof ScalarEvent scalar && scalar.getValue().isEmpty();
            if (event instanceof NodeEvent && !isEmpty) {
                documents.add(read(event, 0));
            }
        }
        return documents;
    }

    private DocumentNode read(Event event, int depth) {
        int line = line(event.getStartMark());
        DocumentNode.checkDepth(depth, line);
        if (event instanceof AliasEvent alias) {
            return resolve(alias.getAlias().getValue(), line);
        }
        long before = bytes;
        bytes += NODE_BYTES;
        DocumentNode node;
        if (event instanceof ScalarEvent scalar) {
            node = scalar(scalar, line);
        } else {
            checkTag(((CollectionStartEvent) event).getTag(), line);
            node = event.getEventId() == Event.ID.MappingStart ? mapping(line, depth) : sequence(line, depth);
        }
        Anchored anchored = new Anchored(node, bytes - before);
        ((NodeEvent) event).getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), anchored));
        return node;
    }

    private DocumentNode resolve(String alias, int line) {
        Anchored anchored = anchors.get(alias);
        if (anchored == null) {
            String problem = " has no complete anchor before it; text needs quotes";
            throw InputError.quoting(line, "the alias *" + alias + problem, "an alias (*)" + problem);
        }
        bytes += anchored.bytes();
        aliasBytes += anchored.bytes();
        if (aliasBytes > MAX_ALIAS_BYTES) {
            throw InputError.at(line, "the aliases expand to more than " + Quantity.bytes(MAX_ALIAS_BYTES));
        }
        return anchored.node();
    }

    private static void checkTag(Optional<String> tag, int line) {
        String name = tag.orElse("!!str").replace(STANDARD_TAG, "!!");
        if (!TAGS.contains(name)) {
            String problem = " is not supported; text needs quotes";
            throw InputError.quoting(line, "the tag " + name + problem, "the tag (!)" + problem);
        }
    }

    private DocumentNode scalar(ScalarEvent event, int line) {
        checkTag(event.getTag(), line);
        String text = event.getValue();
        if (event.isPlain() && MISPLACED_SPACE.matcher(text).lookingAt()) {
            throw InputError.at(line, "YAML reads a no-break space (U+00A0) as text: use a space, or quotes");
        }
        bytes += text.length();
        boolean isPlain = event.isPlain() && !event.getTag().equals(Optional.of(STANDARD_TAG + "str"));
        return isPlain && NULLS.contains(text)
                ? new DocumentNode.Scalar(line, "null", true)
                : new DocumentNode.Scalar(
                        line, text, isPlain && JSON_LITERAL.matcher(text).matches(), isPlain);
    }

    private DocumentNode sequence(int line, int depth) {
        List<DocumentNode> items = new ArrayList<>();
        for (Event next = events.next(); next.getEventId() != Event.ID.SequenceEnd; next = events.next()) {
            items.add(read(next, depth + 1));
        }
        return new DocumentNode.Sequence(line, items);
    }

    private DocumentNode mapping(int line, int depth) {
        DocumentNode.Mapping mapping = new DocumentNode.Mapping(line, new LinkedHashMap<>());
        List<DocumentNode> merged = new ArrayList<>();
        for (Event next = events.next(); next.getEventId() != Event.ID.MappingEnd; next = events.next()) {
            if (!(read(next, depth + 1) instanceof DocumentNode.Scalar name)) {
                throw InputError.at(line(next.getStartMark()), "a name must be text; {{ and [ need quotes");
            }
            DocumentNode value = read(events.next(), depth + 1);
            if (next instanceof ScalarEvent written
                    && written.isPlain()
                    && name.text().equals("<<")) {
                merged.addAll(value instanceof DocumentNode.Sequence list ? list.items() : List.of(value));
            } else {
                mapping.add(next instanceof ScalarEvent original ? original.getValue() : name.text(), value);
            }
        }
        for (DocumentNode each : merged) {
            if (!(each instanceof DocumentNode.Mapping defaults)) {
                throw InputError.at(each.line(), "<< needs a mapping or a list of mappings");
            }
            defaults.fields().forEach(mapping.fields()::putIfAbsent);
        }
        return mapping;
    }
}
