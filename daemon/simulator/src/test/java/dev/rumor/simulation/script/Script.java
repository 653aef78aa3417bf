package dev.rumor.simulation.script;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The content of a scenario file: one [Action] in each line, below the header of its [Section]. `#` begins a comment.
public record Script(List<Action> actions) {

    private static final int MAX_HOSTS = 99;

    public Script {
        actions = actions.stream().sorted(Comparator.comparing(Action::section)).toList();
    }

    public Stream<Action> all(Verb verb) {
        return actions.stream().filter(each -> each.verb() == verb);
    }

    public Optional<Action> find(Verb verb) {
        return all(verb).findFirst();
    }

    public boolean has(Verb verb) {
        return find(verb).isPresent();
    }

    public long seed() {
        return find(Verb.SEED).map(each -> Long.parseLong(each.word(0))).orElse(1L);
    }

    public int hosts() {
        return find(Verb.HOSTS).map(each -> each.number(0)).orElse(3);
    }

    public Script withSeed(long seed) {
        return new Script(Stream.concat(
                        Stream.of(Action.of(Section.SETUP, Verb.SEED, seed)),
                        actions.stream().filter(each -> each.verb() != Verb.SEED))
                .toList());
    }

    /// @throws IllegalArgumentException with the name of the file, if it is invalid or cannot be read
    public static Script read(Path file) {
        try {
            return parse(new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException(file + ": no such file", e);
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ": " + e.getMessage(), e);
        }
    }

    /// @throws IllegalArgumentException with the number of the first invalid line
    public static Script parse(String text) {
        List<String> lines = text.replaceFirst("^\\uFEFF", "").lines().toList();
        Map<Integer, Action> actions = new TreeMap<>();
        Section section = Section.SETUP;
        int number = 0;
        try {
            for (String each : lines) {
                number++;
                String line = each.split("#", -1)[0].strip();
                if (line.startsWith("[") && line.endsWith("]")) {
                    Section next = Values.constant(Section.values(), line.substring(1, line.length() - 1));
                    require(next.compareTo(section) >= 0, "%s must precede %s", line, section.header());
                    section = next;
                } else if (!line.isEmpty()) {
                    actions.put(number, parseAction(section, List.of(line.split("\\s+"))));
                }
            }
            require(!actions.isEmpty(), "the scenario has no setting and no action");
            Script script = new Script(List.copyOf(actions.values()));
            Set<String> unique = new HashSet<>();
            for (Map.Entry<Integer, Action> each : actions.entrySet()) {
                number = each.getKey();
                script.check(each.getValue());
                uniqueNames(each.getValue()).forEach(name -> require(unique.add(name), "%s occurs twice", name));
            }
            return script;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("line " + Math.max(1, number) + ": " + e.getMessage(), e);
        }
    }

    private static Action parseAction(Section section, List<String> words) {
        Verb verb = Values.constant(Verb.values(), words.getFirst());
        Action action = new Action(section, verb, words.subList(1, words.size()));
        require(
                verb.sections.contains(section),
                "'%s' belongs below %s",
                verb,
                verb.sections.getFirst().header());
        require(verb.syntax.matches(action.words()), "expected %s", verb.syntax.describe(verb));
        require(
                verb != Verb.HOSTS || action.number(0) >= 2 && action.number(0) <= MAX_HOSTS,
                "a cluster has 2 to %d hosts",
                MAX_HOSTS);
        return action;
    }

    private void check(Action action) {
        Verb verb = action.verb();
        List<Integer> named = action.hosts();
        int hosts = hosts();
        require(verb.setting == null || has(verb.setting), "'%s' needs the setting '%s'", verb, verb.setting);
        int last = verb == Verb.ZONE ? MAX_HOSTS : hosts; // a second cluster can be larger
        require(named.stream().allMatch(host -> host >= 0 && host < last), "the hosts are n1 to n%d", hosts);
        require(
                verb != Verb.PARTITION
                        || named.size() == hosts && Set.copyOf(named).size() == hosts,
                "a partition must name each host once");
        boolean needsConnections = action.section() == Section.OUTAGES
                || List.of(Verb.KEYS, Verb.ROLLOUTS, Verb.UPGRADES).contains(verb);
        require(!needsConnections || !has(Verb.DATAGRAMS), "'%s' does not work with 'datagrams'", verb);
    }

    /// The checks identify a write by its value.
    private static Stream<String> uniqueNames(Action action) {
        Verb verb = action.verb();
        if (action.section() == Section.SETUP) {
            return Stream.of("'" + verb + (verb.syntax.beginsWithHost() ? " " + action.word(0) : "") + "'");
        }
        List<String> changes = switch (verb) {
            case WRITE, OVERWRITE -> action.list(1);
            case ROLLOUT -> action.list(2);
            default -> List.of();
        };
        return changes.stream().filter(each -> each.contains("=")).map(each -> "the value " + each.split("[=:]")[1]);
    }

    private static void require(boolean condition, String format, Object... arguments) {
        if (!condition) {
            throw new IllegalArgumentException(format.formatted(arguments));
        }
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        Section section = Section.SETUP;
        for (Action action : actions) {
            if (action.section() != section) {
                section = action.section();
                text.append('\n').append(section.header()).append('\n');
            }
            text.append(action).append('\n');
        }
        return text.toString();
    }
}
