package dev.rumor.client.cli.formats;

import dev.rumor.client.RumorException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Selects and merges the documents of one file, by the rules of Spring Boot.
@NullMarked
final class Profiles {

    private static final String DEFAULT = "default";
    private static final Pattern CONDITION =
            Pattern.compile("(?i)spring\\.(profiles|config\\.activate\\.on[-_]?profile)(\\[\\d*])?");
    private static final Pattern PLATFORM =
            Pattern.compile("(?i)spring\\.config\\.activate\\.on[-_]?cloud[-_]?platform");
    private static final Pattern MORE_PROFILES = Pattern.compile("spring\\.profiles\\.(include|group\\.).*");

    private Profiles() {}

    static List<String> parseNames(String text) {
        List<String> names = Stream.of(text.split(",", -1)).map(String::strip).toList();
        if (names.contains("")) {
            throw new IllegalArgumentException("must name profiles, as in prod,eu or " + DEFAULT);
        }
        return names;
    }

    static List<InputKey> ofYaml(List<DocumentNode> nodes, ImportDialect dialect) {
        List<List<InputKey>> documents = nodes.stream()
                .map(each -> NestedKeys.of(List.of(each), dialect))
                .toList();
        if (!dialect.profiles().isEmpty()) {
            return select(documents, InputKey::dottedKey, dialect);
        }
        requireNoCondition(documents);
        if (documents.size() > 1) {
            throw InputError.at(
                    nodes.get(1).line(),
                    "a second document begins: import each one separately, or " + advice(documents));
        }
        return documents.isEmpty() ? List.of() : documents.get(0);
    }

    /// Without a choice, the values for a test could replace those for production.
    static void requireNoCondition(List<List<InputKey>> documents) {
        documents.stream().flatMap(Profiles::conditions).findFirst().ifPresent(condition -> {
            throw InputError.at(condition.line(), "the document has a condition of Spring: " + advice(documents));
        });
    }

    static Stream<InputKey> conditions(Collection<InputKey> document) {
        return Stream.concat(matching(document, CONDITION), matching(document, PLATFORM))
                .filter(each -> !each.text().isBlank());
    }

    private static String advice(List<List<InputKey>> documents) {
        return "choose with --profile " + KeyWording.shorten(String.join("|", names(documents)));
    }

    private static Set<String> names(List<List<InputKey>> documents) {
        Set<String> names = new LinkedHashSet<>(List.of(DEFAULT));
        documents.stream()
                .flatMap(each -> matching(each, CONDITION))
                .flatMap(ProfileCondition::names)
                .forEach(names::add);
        return names;
    }

    private static Stream<InputKey> matching(Collection<InputKey> document, Pattern name) {
        return document.stream().filter(each -> name.matcher(each.dottedKey()).matches());
    }

    /// A later document overrides values, and replaces whole lists such as `hosts[0]`.
    ///
    /// @param identity is equal for the spellings of one key. The first spelling remains
    static List<InputKey> select(
            List<List<InputKey>> documents, Function<InputKey, String> identity, ImportDialect dialect) {
        Set<String> known = names(documents);
        for (String name : dialect.profiles()) {
            if (!known.contains(name)) {
                throw RumorException.failed("the input has no profile '" + name + "': " + advice(documents));
            }
        }
        Map<String, List<InputKey>> merged = new LinkedHashMap<>();
        documents.stream()
                .filter(each -> isActive(each, dialect))
                .forEach(document -> document.stream()
                        .filter(each -> !CONDITION.matcher(each.dottedKey()).matches())
                        .collect(Collectors.groupingBy(
                                identity.andThen(name -> name.replaceFirst("\\[\\d+].*", "")),
                                LinkedHashMap::new,
                                Collectors.toList()))
                        .forEach((name, keys) -> merged.merge(name, keys, Profiles::override)));
        List<InputKey> keys = merged.values().stream().flatMap(List::stream).toList();
        matching(keys, MORE_PROFILES)
                .forEach(each -> dialect.warn(
                        each.line(), "included profiles and groups count only if --profile names their members"));
        return keys;
    }

    private static List<InputKey> override(List<InputKey> earlier, List<InputKey> later) {
        boolean isSame = later.size() == 1
                && earlier.get(0).dottedKey().equals(later.get(0).dottedKey());
        return isSame ? List.of(later.get(0).withKey(earlier.get(0).key())) : later;
    }

    private static boolean isActive(List<InputKey> document, ImportDialect dialect) {
        Optional<InputKey> platform = matching(document, PLATFORM).findFirst();
        platform.ifPresent(each -> dialect.warn(each.line(), "a document for a cloud platform is skipped"));
        List<InputKey> conditions = matching(document, CONDITION).toList();
        return platform.isEmpty()
                && (conditions.isEmpty()
                        || conditions.stream().anyMatch(each -> ProfileCondition.holds(each, dialect.profiles())));
    }
}
