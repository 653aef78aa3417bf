package dev.rumor.clients;

import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import java.nio.file.Path;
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

    static final Path PYTHON_CLIENT = Checkout.ROOT.resolve("client/python");

    private static final Path PROGRAMS = Checkout.ROOT.resolve("daemon/system-tests/src/test/clients");

    static List<Language> selected() {
        return Optional.ofNullable(System.getProperty("languages"))
                .map(names -> Stream.of(names.toUpperCase(Locale.ROOT).split(","))
                        .map(Language::valueOf)
                        .toList())
                .orElse(List.of(values()));
    }

    /// Starts the program that the package describes.
    List<String> command() {
        return switch (this) {
            case PYTHON -> script("python3", "driver.py", "threads");
            case ASYNCIO -> script("python3", "driver.py", "asyncio");
            case NODE -> script("node", "driver.mjs");
            case JAVA ->
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        JavaDriver.class.getName());
        };
    }

    private static List<String> script(String interpreter, String file, String... arguments) {
        Stream<String> start = Stream.of(
                ExternalTool.required(interpreter).name(),
                PROGRAMS.resolve(file).toString());
        return Stream.concat(start, Stream.of(arguments)).toList();
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
