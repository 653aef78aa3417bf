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
    JAVA;

    static List<Language> selected() {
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
