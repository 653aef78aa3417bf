package dev.rumor.simulation.script;

import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A line of a [Script]: a setting, a request or a fault.
public record Action(Section section, Verb verb, List<String> words) {

    /// Finds the hosts in a word. The tag in a stage need not belong to a host.
    static final Pattern HOST = Pattern.compile("(?<=^|,|at=|to=|routes=|reactions=)n\\d{1,2}\\b");

    public static Action of(Section section, Verb verb, Object... arguments) {
        return new Action(
                section,
                verb,
                Stream.of(arguments)
                        .map(Values::format)
                        .filter(word -> !word.isEmpty())
                        .toList());
    }

    public String word(int index) {
        return words.get(index);
    }

    public int number(int index) {
        return Integer.parseInt(word(index));
    }

    public int host(int index) {
        return Values.host(word(index));
    }

    public Duration time(int index) {
        return Values.time(word(index));
    }

    public Delay delay(int index) {
        return Values.delay(word(index));
    }

    public List<String> list(int index) {
        return Values.list(word(index));
    }

    public boolean has(String flag) {
        return words.contains(flag);
    }

    public Optional<String> option(String name) {
        return words.stream()
                .filter(word -> word.startsWith(name + "="))
                .map(word -> word.substring(name.length() + 1))
                .findFirst();
    }

    public int number(String option, int otherwise) {
        return option(option).map(Integer::parseInt).orElse(otherwise);
    }

    List<Integer> hosts() {
        return words.stream()
                .flatMap(word -> HOST.matcher(word).results())
                .map(each -> Values.host(each.group()))
                .toList();
    }

    /// @param word empty to remove the word
    Action withWord(int index, String word) {
        Object[] changed = words.toArray();
        changed[index] = word;
        return of(section, verb, changed);
    }

    @Override
    public String toString() {
        return (verb + " " + String.join(" ", words)).strip();
    }
}
