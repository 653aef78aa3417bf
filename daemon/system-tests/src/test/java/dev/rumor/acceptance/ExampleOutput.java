package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.docs.DocumentationPage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Compares the output of commands with the examples of a page.
public final class ExampleOutput {

    private static final String OMITTED = "...";

    /// Text that differs in each run: cursors, record ids, origins, times, temporary directories, durations.
    private static final Pattern VARIABLE = Pattern.compile(String.join(
            "|",
            "\\bdefault(/[a-z0-9.]+~[0-9a-z]{6}/[0-9a-z]{12})+/[0-9a-z]{7}",
            "(?<=~)[0-9a-z]{6}(/[0-9a-z]{12})?",
            "\\b[0-9a-z]{12}\\b",
            "[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]+Z",
            "(?<=rollout )[0-9a-f]{10}",
            "/tmp/rumor-[0-9]+",
            "\\bnow\\b",
            "[0-9.]+ (ms|s|min|h|times)\\b( ago)?"));

    /// Maps the record ids and cursors on the page to the actual ones, because later commands use them.
    private final Map<String, String> replacements = new HashMap<>();

    public void check(DocumentationPage.Example example, List<String> printed) {
        List<String> output = omit(printed, normalize(example.output()));
        assertThat(normalize(output))
                .as(() -> example.command() + " printed " + printed)
                .isEqualTo(normalize(example.output()));
        IntStream.range(0, output.size())
                .forEach(k -> recordReplacements(example.output().get(k), output.get(k)));
    }

    /// Replaces the ids and cursors of the page with those that earlier commands have printed.
    public String withActualIds(String command) {
        String actual = command;
        for (Map.Entry<String, String> each : replacements.entrySet()) {
            actual = actual.replace(each.getKey(), each.getValue());
        }
        return actual;
    }

    /// Where the page has `...`, puts this in place of the output before the next expected line.
    private static List<String> omit(List<String> output, List<String> expected) {
        List<String> shown = new ArrayList<>(output);
        for (int k = 0; k + 1 < expected.size() && k < shown.size(); k++) {
            int count = normalize(shown.subList(k, shown.size())).indexOf(expected.get(k + 1));
            if (expected.get(k).equals(OMITTED) && count >= 0) {
                shown.subList(k, k + count).clear();
                shown.add(k, OMITTED);
            }
        }
        return shown;
    }

    /// Replaces text that differs in each run. The width of columns depends on this text, so it is ignored too.
    static List<String> normalize(List<String> lines) {
        return lines.stream()
                .map(each -> VARIABLE.matcher(each).replaceAll("*").replaceAll(" +", " "))
                .toList();
    }

    private void recordReplacements(String expected, String printed) {
        Matcher expectedMatcher = VARIABLE.matcher(expected);
        Matcher actual = VARIABLE.matcher(printed);
        while (expectedMatcher.find() && actual.find()) {
            // A duration such as "3 s" can be a part of any command, but no command refers to one.
            if (!expectedMatcher.group().contains(" ")) {
                replacements.put(expectedMatcher.group(), actual.group());
            }
        }
    }
}
