package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.Checkout;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The names that the manual of a release shows. A name may go only if the changelog gives its upgrade step.
@NullMarked
record RecordedNames(List<Name> names) {

    static final Path DIRECTORY = Checkout.ROOT.resolve("compatibility/names");

    static Path file(Release release) {
        return DIRECTORY.resolve(release.version() + ".txt");
    }

    static RecordedNames read(Path file) {
        return parse(Checkout.read(file.toString()));
    }

    /// Only a whole line can be a comment, because templates contain `#`.
    static RecordedNames parse(String text) {
        return new RecordedNames(text.replaceFirst("^\\uFEFF", "")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(Name::new)
                .toList());
    }

    RecordedNames only(Predicate<Name> filter) {
        return new RecordedNames(names.stream().filter(filter).toList());
    }

    Set<String> lines() {
        return names.stream().map(Name::line).collect(Collectors.toSet());
    }

    void assertKeptOrInChangelog(Collection<String> current) {
        assertThat(names).isNotEmpty();
        String version = Release.CURRENT_CLUSTER_VERSION;
        List<String> missing = unexplained(Set.copyOf(current), Checkout.read("CHANGELOG.md"), version).stream()
                .map(name -> name.line() + "    needs `" + String.join("` and `", name.words()) + "`")
                .toList();
        assertThat(missing)
                .withFailMessage(
                        "these names have gone; restore them, or give their upgrade steps in the section %s of"
                                + " CHANGELOG.md:%n%s",
                        version, String.join("\n", missing))
                .isEmpty();
    }

    /// The missing names that the section of this version does not mention. A missing command stands for its options
    /// and fields, and a missing type for its methods.
    List<Name> unexplained(Set<String> current, String changelog, String version) {
        CodeText section =
                CodeText.ofMarkdown(Pattern.compile("(?ms)^## " + Pattern.quote(version) + "\\b.*?(?=^## |\\z)")
                        .matcher(changelog)
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining()));
        List<Name> missing = only(name -> !current.contains(name.line())).names();
        List<Name> present = current.stream().map(Name::new).toList();
        List<Name> owners = missing.stream()
                .filter(owner -> present.stream().noneMatch(each -> each.belongsTo(owner)))
                .toList();
        return missing.stream()
                .filter(name -> owners.stream().noneMatch(name::belongsTo) && !section.mentions(name))
                .toList();
    }
}
