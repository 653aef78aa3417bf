package dev.rumor.clients;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The clients. Python counts twice, because asyncio has a class of its own.
enum Language {
    PYTHON,
    ASYNCIO,
    NODE,
    JAVA,
    /// A Java program with a node of its own. Its driver has only caches and flags.
    EMBEDDED;

    static List<Language> selected() {
        return selectedWithEmbedded().stream().filter(each -> each != EMBEDDED).toList();
    }

    static List<Language> selectedWithEmbedded() {
        return Optional.ofNullable(System.getProperty("languages"))
                .map(names -> Stream.of(names.toUpperCase(Locale.ROOT).split(","))
                        .map(Language::valueOf)
                        .toList())
                .orElse(List.of(values()));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
