package dev.rumor.client.cli.files;

import dev.rumor.client.RumorException;
import dev.rumor.client.text.KeyPattern;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// Chooses the path, the mode and the owner of each file of a job.
///
/// A file has a *name*, which comes from its key, and a *path*. The path is relative if the file is below the main
/// directory, and otherwise absolute and without symbolic links. So no file has two paths.
///
/// @param directory the main directory
/// @param rules the first matching rule applies
@NullMarked
public record FileLayout(Path directory, String mode, String owner, List<Rule> rules) {

    /// An empty `mode` or `owner` chooses nothing.
    ///
    /// @param directory replaces the directories at the beginning of the pattern, as with `cp PATTERN DIRECTORY`
    public record Rule(String pattern, Optional<Path> directory, String mode, String owner) {

        boolean matches(String name) {
            return KeyPattern.parse(pattern).matches(name);
        }

        private Rule resolved() {
            return new Rule(pattern, directory.map(FilePaths::real), mode, owner);
        }
    }

    /// Returns the contents by path.
    ///
    /// @throws RumorException if the files do not fit together
    public SortedMap<String, byte[]> place(Map<String, byte[]> byName) {
        SortedMap<String, byte[]> byPath = new TreeMap<>();
        resolved().namesByPath(byName.keySet()).forEach((path, name) -> byPath.put(path, byName.get(name)));
        return byPath;
    }

    /// A mistyped pattern gives a file the wrong mode. It is no error, because the last such key can be deleted.
    public List<String> unusedRules(Set<String> names) {
        return rules.stream()
                .filter(rule -> names.stream().noneMatch(name -> ruleOf(name).equals(rule)))
                .map(rule -> "[match.\"" + rule.pattern() + "\"] applies to no file")
                .toList();
    }

    /// The layout without symbolic links.
    FileLayout resolved() {
        return new FileLayout(
                FilePaths.real(directory),
                mode,
                owner,
                rules.stream().map(Rule::resolved).toList());
    }

    /// The directories of the rules.
    List<Path> furtherDirectories() {
        return rules.stream()
                .flatMap(rule -> rule.directory().stream())
                .filter(each -> !each.equals(directory))
                .distinct()
                .toList();
    }

    /// For the files that match no rule.
    Rule mainRule() {
        return new Rule("*", Optional.empty(), mode, owner);
    }

    Rule ruleOf(String name) {
        return rules.stream().filter(rule -> rule.matches(name)).findFirst().orElseGet(this::mainRule);
    }

    /// Needs a [#resolved] layout.
    String pathOf(String name) {
        Rule rule = ruleOf(name);
        if (rule.directory().isEmpty()) {
            return name;
        }
        int start = KeyPattern.parse(rule.pattern()).prefix().lastIndexOf('/') + 1;
        Path file = rule.directory().get().resolve(name.substring(start));
        return (file.startsWith(directory) ? directory.relativize(file) : file).toString();
    }

    /// Needs a [#resolved] layout.
    SortedMap<String, String> namesByPath(Set<String> names) {
        requireValid(names, "");
        SortedMap<String, String> byPath = new TreeMap<>();
        for (String name : new TreeSet<>(names)) {
            String other = byPath.put(pathOf(name), name);
            if (other != null) {
                throw RumorException.failed("'" + other + "' and '" + name + "' would both be the file "
                        + directory.resolve(pathOf(name)) + "; rename one");
            }
        }
        if (!rules.isEmpty()) {
            requireValid(
                    byPath.keySet().stream()
                            .filter(path -> path.startsWith("/"))
                            .toList(),
                    "/");
            requireValid(
                    byPath.keySet().stream()
                            .filter(path -> !path.startsWith("/"))
                            .toList(),
                    "");
        }
        return byPath;
    }

    /// @param root precedes each path
    /// @throws RumorException if a file cannot have its path
    public static void requireValid(Iterable<String> paths, String root) {
        SortedMap<String, byte[]> files = new TreeMap<>();
        paths.forEach(path -> files.put(path, new byte[0]));
        FilePaths.of(root, files, (path, problem) -> {
            throw RumorException.failed("cannot write '" + path + "': " + problem);
        });
    }
}
