package dev.rumor.releases;

import dev.rumor.deploy.Checkout;
import dev.rumor.docs.DocumentationPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The pages of a release.
@NullMarked
final class Manual {

    private static final List<String> READMES =
            List.of("README.md", "client/python/README.md", "client/node/README.md");

    /// The files to which the pages refer for further names.
    private static final List<String> REFERENCES = List.of(
            "daemon/src/main/resources/dev/rumor/http/api/openapi.yaml",
            "deploy/prometheus/alerts.yaml",
            "client/node/lib/types.d.ts");

    private final Path sources;
    private final List<String> pages;

    Manual(Release release) throws IOException {
        sources = release.sources();
        try (Stream<Path> files = Files.walk(sources.resolve("docs"))) {
            pages = Stream.concat(
                            READMES.stream(), files.map(sources::relativize).map(Path::toString))
                    .filter(each -> each.endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    Stream<DocumentationPage> pages() {
        return pages.stream().map(name -> DocumentationPage.parse(name, read(name)));
    }

    /// Selects the names whose words are in the code of a page, in a reference, or in the help. This rule also accepts
    /// a field that only shares its name with a shown one.
    ///
    /// @param help that of all commands
    Predicate<Name> shownNames(String help) {
        String references = REFERENCES.stream().map(this::read).collect(Collectors.joining("\n"));
        CodeText all = new CodeText(String.join("\n", code(pages()).text(), references, help));
        CodeText java =
                code(pages().filter(page -> page.blocks("java").findAny().isPresent()));
        return name -> switch (name.kind()) {
            case "template" -> true; // stored jobs depend on each of them
            case "metric" -> true; // the manual refers to the output of /metrics
            case "java" -> showsInJava(java, name);
            default -> all.mentions(name);
        };
    }

    /// The manual promises each public type. An example can call a method without naming its type.
    private static boolean showsInJava(CodeText code, Name name) {
        List<String> words = name.words();
        if (!name.line().contains(" is ")) {
            return true;
        }
        return code.hasWord(words.getLast().equals("new") ? "new " + words.get(words.size() - 2) : words.getLast());
    }

    private CodeText code(Stream<DocumentationPage> selected) {
        return CodeText.ofMarkdown(selected.map(page -> read(page.name())).collect(Collectors.joining("\n")));
    }

    private String read(String name) {
        return Checkout.read(sources.resolve(name).toString());
    }
}
