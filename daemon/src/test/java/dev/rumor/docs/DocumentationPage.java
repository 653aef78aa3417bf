package dev.rumor.docs;

import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.parser.IncludeSourceSpans;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;

/// One page of the documentation.
///
/// @param name its path in the repository
/// @param links the destinations of its links and images
/// @param anchors the anchors that GitHub creates for its headings
public record DocumentationPage(String name, List<Block> blocks, List<String> links, Set<String> anchors) {

    /// Pages outside `docs/`.
    private static final List<String> OTHER_PAGES =
            List.of("README.md", "CONTRIBUTING.md", "deploy/README.md", "deploy/release.md");

    /// @param file the path under which the reader saves it, or empty; it follows the language
    /// @param line the number of its first line, starting at 1
    public record Block(String language, String file, String text, int line) {

        /// The commands of a `console` block. Each begins with `$ ` or `HOST$ `, and its output follows.
        public List<Example> examples() {
            List<Example> examples = new ArrayList<>();
            for (String each : text.replace("\\\n", "\\\0").split("\n")) {
                if (each.matches("\\w*\\$ .*")) {
                    String[] parts = each.split("\\$ ", 2);
                    examples.add(new Example(parts[0], parts[1].replace('\0', '\n'), new ArrayList<>()));
                } else {
                    examples.getLast().output().add(each);
                }
            }
            return examples;
        }
    }

    /// @param host the name in the prompt, or empty
    public record Example(String host, String command, List<String> output) {}

    /// All pages of the documentation.
    public static List<DocumentationPage> all() {
        try (Stream<Path> docs = Files.walk(Checkout.ROOT.resolve("docs"))) {
            Stream<String> names = docs.map(
                            each -> Checkout.ROOT.relativize(each).toString())
                    .filter(each -> each.endsWith(".md"))
                    .sorted();
            return Stream.concat(OTHER_PAGES.stream(), names)
                    .map(DocumentationPage::read)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static DocumentationPage read(String name) {
        return parse(name, Checkout.read(name));
    }

    public static DocumentationPage parse(String name, String text) {
        Reader reader = new Reader();
        Parser.builder()
                .includeSourceSpans(IncludeSourceSpans.BLOCKS)
                .build()
                .parse(text)
                .accept(reader);
        return new DocumentationPage(name, reader.blocks, reader.links, reader.anchors);
    }

    public Stream<Block> blocks(String... languages) {
        return blocks.stream().filter(each -> List.of(languages).contains(each.language()));
    }

    /// Saves the blocks that name a file.
    public void saveFiles(Path directory) throws IOException {
        for (Block block : blocks) {
            if (!block.file().isEmpty()) {
                Files.createDirectories(directory.resolve(block.file()).getParent());
                Files.writeString(directory.resolve(block.file()), block.text());
            }
        }
    }

    private static final class Reader extends AbstractVisitor {
        private final List<Block> blocks = new ArrayList<>();
        private final List<String> links = new ArrayList<>();
        private final Set<String> anchors = new HashSet<>();

        @Override
        public void visit(FencedCodeBlock block) {
            int line = block.getSourceSpans().getFirst().getLineIndex() + 1;
            String[] info = block.getInfo().split(" ", 2);
            blocks.add(new Block(info[0], info.length == 2 ? info[1] : "", block.getLiteral(), line));
        }

        @Override
        public void visit(Link link) {
            links.add(link.getDestination());
            visitChildren(link);
        }

        @Override
        public void visit(Image image) {
            links.add(image.getDestination());
            visitChildren(image);
        }

        @Override
        public void visit(Heading heading) {
            anchors.add(TextContentRenderer.builder()
                    .build()
                    .render(heading)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-'));
            visitChildren(heading);
        }
    }
}
