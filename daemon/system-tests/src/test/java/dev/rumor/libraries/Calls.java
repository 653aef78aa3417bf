package dev.rumor.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.acceptance.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The output of a program that uses the classes in `compatibility/libraries`.
///
/// @param results the lines of `ClientCalls.report`
/// @param log all other lines
@NullMarked
record Calls(List<String> results, List<String> log) {

    static final String SOURCES = "compatibility/libraries/src/main/java/dev/rumor/calls/";

    static final List<String> OF_CLIENT = List.of("key: on", "record: hello", "service: {zone=a}");

    static final List<String> OF_NODE = Stream.concat(
                    OF_CLIENT.stream(),
                    Stream.of(
                            "db.json: INVALID",
                            "db.yaml: INVALID",
                            "db.toml: INVALID",
                            "peer: hello",
                            "checks: passing",
                            "metrics: true",
                            "restart: on"))
            .toList();

    private static final String PREFIX = "result of ";

    /// Runs a JVM, which must succeed.
    static Calls run(Path directory, String javaHome, List<String> arguments) {
        List<String> all = new ArrayList<>(
                List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED"));
        all.addAll(arguments);
        try (Program program = Program.start(directory, javaHome + "/bin/java", all.toArray(String[]::new))) {
            int exitCode = program.exitCode();
            List<String> lines = Stream.concat(program.outputLines().stream(), program.errorLines().stream())
                    .toList();
            assertThat(exitCode).as(String.join("\n", lines)).isZero();
            return new Calls(
                    lines.stream()
                            .filter(each -> each.startsWith(PREFIX))
                            .map(each -> each.substring(PREFIX.length()))
                            .toList(),
                    lines.stream().filter(each -> !each.startsWith(PREFIX)).toList());
        }
    }

    /// A node logs such an error and continues, so its results alone can hide it.
    Calls withoutLinkageErrors() {
        assertThat(log).noneMatch(each -> each.matches(".*java\\.lang\\.\\w+Error.*"));
        return this;
    }
}
