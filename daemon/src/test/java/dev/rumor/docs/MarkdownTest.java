package dev.rumor.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Checks the syntax of all Markdown pages of the repository. In the examples, `~` stands for a line break.
class MarkdownTest {

    private static final Set<String> SKIPPED_DIRECTORIES = Set.of(".git", "target", "node_modules");

    @Test
    void noPageHasBrokenMarkup() throws IOException {
        List<String> pages = pagesBelow(Checkout.ROOT);
        assertThat(pages).contains("SECURITY.md", "deploy/README.md", "docs/reference/troubleshooting.md");

        List<String> problems = new ArrayList<>();
        for (String page : pages) {
            MarkdownProblems.find(Checkout.read(page)).forEach(each -> problems.add(page + ":" + each));
        }
        assertThat(problems).isEmpty();
    }

    /// Does not enter the skipped directories, because other tests delete files there.
    private static List<String> pagesBelow(Path directory) throws IOException {
        List<String> pages = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path each : entries.sorted().toList()) {
                String name = each.getFileName().toString();
                if (Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS) && !SKIPPED_DIRECTORIES.contains(name)) {
                    pages.addAll(pagesBelow(each));
                } else if (name.endsWith(".md")) {
                    pages.add(Checkout.ROOT.relativize(each).toString());
                }
            }
        }
        return pages;
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = "=>",
            value = {
                "| a | b | |---|---|~| 1 | 2 |   => 1: a row is not part of a table",
                "| a | b |~|---|~| 1 | 2 |       => 1: a row is not part of a table",
                "| a |~|---|~| 1 |~~| 2 |        => 5: a row is not part of a table",
                "text~~    | a |~    |---|       => 3: a row is not part of a table",
                "<details>~| a |~|---|           => 2: a row is not part of a table",
                "| a |~|---|---|~| 1 |           => 1: a row is not part of a table",
                "| a | b |~|---|---|~| 1 |       => 3: the header has 2 cells, and this row has 1",
                "| a | b |~|---|---|~| 1 | `|` | => 3: the header has 2 cells, and this row has 3",
                "| a |~|---|~| 1 |~text          => 4: a table includes a line",
                "| a |~|---|~| 1 |~this | that   => 4: a table includes a line",
                "| a |~|---|~| 1 | text          => 3: a table includes a line",
                "| a |~|---|~| b |~|---|         => 4: a table includes the next table",
                "```sh~ls                        => 1: a code block is not closed",
                "```sh~ls~~text~~```sh~ls~```    => 1: a code block is not closed",
                "one~an `open span               => 2: markup appears as text",
                "some **bold text                => 1: markup appears as text",
                "a [link](with space.md)         => 1: markup appears as text",
                "a [link][undefined]             => 1: markup appears as text",
                "text ## Heading                 => 1: markup appears as text",
                "text~~#Heading                  => 3: markup appears as text",
                "text~---                        => 1: a rule turns text into a heading",
                "run it on <host>                => 1: text disappears as HTML",
                "<!-- open~~text                 => 1: text disappears as HTML"
            })
    void aMistakeIsFoundInItsLine(String page, String problem) {
        assertThat(MarkdownProblems.find(page.replace('~', '\n'))).anyMatch(each -> each.startsWith(problem));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "| a | b |~|---|--:|~| `x \\| y` | |~~text",
                "* item~~  | a |~  |---|~  | 1 |",
                "````md~```sh~| a |~```~````",
                "# Heading~~<!-- note -->~~**a** \\` `<host>` [b](c.md)<br>"
            })
    void correctMarkupPasses(String page) {
        assertThat(MarkdownProblems.find(page.replace('~', '\n'))).isEmpty();
    }
}
