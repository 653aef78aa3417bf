package dev.rumor.commands;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.common.Stdio;
import dev.rumor.deploy.Checkout;
import dev.rumor.docs.DocumentationPage;
import dev.rumor.docs.ShellParser;
import dev.rumor.settings.Setting;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// Checks the links and the command lines in the documentation. [SettingTablesTest] checks the settings,
/// [ExamplesTest] compiles the Java examples, and `DocumentationIT` runs the commands.
class DocumentationTest {

    private static final Stdio SILENT =
            Stdio.of(InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream());

    private static final Set<String> UPGRADE_PAGES = Set.of("docs/guides/upgrading.md");

    /// Matches "release 0.2" and "members of 0.3", but neither "0.2 ms" nor a complete version such as "0.4.0".
    private static final Pattern RELEASE = Pattern.compile(
            "(?i)\\b(rumor|releases?|version|of|from|before|since|below|at|is)(]\\([^)]*\\))?\\s+0\\.\\d\\b"
                    + "(?!\\.\\d|\\s+(%|m?s\\b|[KM]i?B))");

    @Test
    void onlyTheUpgradePagesNameReleases() {
        assertThat(DocumentationPage.all())
                .extracting(DocumentationPage::name)
                .filteredOn(name -> RELEASE.matcher(Checkout.read(name)).find())
                .containsExactlyInAnyOrderElementsOf(UPGRADE_PAGES);
    }

    @Test
    void theIndexListsAllPages() {
        Stream<String> pages = DocumentationPage.all().stream()
                .map(DocumentationPage::name)
                .filter(name -> name.startsWith("docs/") && !name.equals("docs/README.md"))
                .map(name -> name.substring("docs/".length()));
        assertThat(pages).isSubsetOf(DocumentationPage.read("docs/README.md").links());
    }

    @Test
    void thePathHasSixPagesWithAtMost4000Words() {
        assertThat(path()).hasSize(6).contains("guides/send.md", "guides/cache.md", "guides/production.md");
        String text = path().stream().map(page -> Checkout.read("docs/" + page)).collect(Collectors.joining());
        assertThat(text.split("\\s+").length).isLessThanOrEqualTo(4_000);
    }

    @Test
    void thePathNeedsNoOptionalPart() {
        assertThat(path())
                .allSatisfy(page -> assertThat(Checkout.read("docs/" + page))
                        .doesNotContainPattern(
                                "(?i)\\b(rollout|deployment|job|template|signer|signed set|consul|instance)s?\\b"));
    }

    private static List<String> path() {
        String section =
                Checkout.read("docs/README.md").split("\n## The path\n")[1].split("\n## ")[0];
        return DocumentationPage.parse("docs/README.md", section).links();
    }

    @Test
    void allLinksAreValid() {
        List<String> broken = new ArrayList<>();
        List<DocumentationPage> pages = new ArrayList<>(DocumentationPage.all());
        pages.add(DocumentationPage.read("CHANGELOG.md"));
        for (DocumentationPage page : pages) {
            for (String link : page.links()) {
                if (!link.matches("https?://.*") && !exists(page, link)) {
                    broken.add(page.name() + ": " + link);
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    private static boolean exists(DocumentationPage page, String link) {
        String[] parts = link.split("#", 2);
        String target = parts[0].isEmpty()
                ? page.name()
                : Path.of(page.name()).resolveSibling(parts[0]).normalize().toString();
        return Files.exists(Checkout.ROOT.resolve(target))
                && (parts.length == 1
                        || DocumentationPage.read(target).anchors().contains(parts[1]));
    }

    @Test
    void allCommandLinesAreValid() {
        CommandLine rumor = RumorCommand.commandLine(SILENT, Map.of());
        List<String> invalid = new ArrayList<>();
        for (DocumentationPage page : DocumentationPage.all()) {
            Stream<String> examples = page.blocks("console")
                    .flatMap(each -> each.examples().stream())
                    .map(DocumentationPage.Example::command);
            Stream.concat(page.blocks("sh").map(DocumentationPage.Block::text), examples)
                    .flatMap(text -> ShellParser.rumorArguments(text).stream())
                    .forEach(arguments -> {
                        try {
                            check(rumor.parseArgs(arguments.toArray(String[]::new))
                                    .subcommand());
                        } catch (ParameterException | IllegalArgumentException wrong) {
                            invalid.add(page.name() + ": " + arguments + ": " + wrong.getMessage());
                        }
                    });
        }
        assertThat(invalid).isEmpty();
    }

    /// Picocli does not check the values of settings.
    private static void check(ParseResult command) {
        SettingOptions.values(command).forEach(Setting::parse);
    }

    @Test
    void theReferenceContainsAllCommands() {
        String reference = Checkout.read("docs/reference/commands.md");
        assertThat(RumorCommand.commandLine(SILENT, Map.of()).getSubcommands().values())
                .filteredOn(each -> !each.getCommandSpec().usageMessage().hidden())
                .extracting(CommandLine::getCommandName)
                .filteredOn(each -> !reference.contains("`rumor " + each + "`"))
                .isEmpty();
    }

    @Test
    void allClassesInTheArchitecturePageExist() throws IOException {
        Set<String> named = Pattern.compile("`([A-Z][a-z]\\w+)`")
                .matcher(Checkout.read("docs/internals/architecture.md"))
                .results()
                .map(found -> found.group(1) + ".java")
                .collect(Collectors.toSet());
        try (Stream<Path> sources = Files.walk(Checkout.ROOT)) {
            sources.forEach(each -> named.remove(each.getFileName().toString()));
        }
        assertThat(named).isEmpty();
    }
}
