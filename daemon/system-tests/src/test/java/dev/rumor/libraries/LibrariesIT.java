package dev.rumor.libraries;

import static dev.rumor.OutsideProject.version;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the client and the embedded node with other versions of their libraries, as an application can choose them.
@NullMarked
@Tag("promises")
class LibrariesIT {

    private static final Path BUILT = Checkout.ROOT.resolve("compatibility/libraries/target");

    private final List<Path> oldest = Stream.of(
                    Files.readString(BUILT.resolve("classpath")).strip().split(File.pathSeparator))
            .map(Path::of)
            .toList();

    private final List<Path> current = list(Checkout.ROOT.resolve("daemon/target/lib"));
    private final Path directory;

    LibrariesIT(@TempDir Path directory) throws IOException {
        this.directory = directory;
    }

    @Test
    void theOldestLibrariesHaveAllThatRumorUses() throws IOException {
        assertLinks(oldest);
    }

    @Test
    void theOldestProtobuf4HasAllThatRumorUses() throws IOException {
        List<Path> jars = new ArrayList<>(replace(current, protobuf("protobuf-4-oldest")));
        jars.add(jar(oldest, "caffeine")); // the daemon has no cache of its own
        assertLinks(jars);
    }

    @Test
    void theLinkerFindsAMissingMethodAndAMissingClass() throws IOException {
        try (Linker linker = new Linker(replace(current, jar(oldest, "jackson-annotations")))) {
            assertThat(linker.unresolved(jar(current, "jackson-databind")))
                    .contains("com/fasterxml/jackson/annotation/JsonFormat$Value.getRadix()I")
                    .contains("com/fasterxml/jackson/annotation/JsonSerializeAs");
        }
    }

    @Test
    void aNodeWorksWithTheOldestLibraries() {
        assertThat(jar(oldest, "protobuf-java")).hasFileName("protobuf-java-" + version("protobuf-oldest") + ".jar");
        assertThat(jar(oldest, "netty-common")).hasFileName("netty-common-" + version("netty-oldest") + ".jar");

        Calls calls = run(oldest, "NodeCalls").withoutLinkageErrors();

        assertThat(calls.results()).isEqualTo(Calls.OF_NODE);
        assertThat(calls.log()).as("the log through SLF4J 1.7").anyMatch(each -> each.contains("INFO rumor.n1"));
    }

    /// Protobuf writes its warnings about old generated code to `java.util.logging`, which the commands would print.
    @Test
    void theCurrentProtobufDoesNotWarnAboutTheGeneratedCode() {
        Calls calls = run(current, "NodeCalls").withoutLinkageErrors();

        assertThat(calls.results()).isEqualTo(Calls.OF_NODE);
        assertThat(calls.log()).noneMatch(each -> each.matches("(?i).*(gencode|[AP]M com\\.google\\.protobuf).*"));
    }

    @ParameterizedTest
    @CsvSource({"protobuf-refused, 3.25", "protobuf-4-refused, 4.27.4"})
    void eachFirstCallNamesTheProtobufThatItNeeds(String refused, String needed) {
        assertRefused(
                protobuf(refused),
                "Rumor needs protobuf-java " + needed + " or newer, but found " + version(refused) + ";",
                "client watch gate subscription services node ephemeral metrics");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        netty-transport     | either 4.1 or 4.2, but found .* netty-transport 4.1.*; import io.netty:netty-bom
        bcprov-jdk18on      | bcprov-jdk18on 1.77 or newer, but found 1.71; .* the same version for bcpkix
        """)
    void anOldLibraryDoesNotFitItsCurrentNeighbours(String artifact, String message) {
        assertRefused(jar(oldest, artifact), message, "node");
    }

    /// An application that uses no rules has worked with these versions, so its node must still start.
    @Test
    void anOldLibraryForRulesIsNamedAtTheStartAndByTheFirstRule() {
        assertOnlyRulesFail(
                BUILT.resolve("others/json-schema-validator-" + version("schema-refused") + ".jar"),
                "json-schema-validator 3.0.9 or newer, but found " + version("schema-refused"));
        assertOnlyRulesFail(
                jar(oldest, "jackson-annotations"),
                "jackson-annotations 2.21 or newer, but found 2.20; .* jackson-bom.version of Spring Boot");
    }

    private void assertOnlyRulesFail(Path library, String message) {
        Calls calls = run(replace(current, library), "FirstCalls", "ephemeral", "schema");

        assertThat(calls.results().getFirst()).isEqualTo("ephemeral: works");
        assertThat(calls.results().getLast()).containsPattern(message);
        assertThat(String.join("\n", calls.log())).containsPattern("WARN .*" + message);
    }

    @ParameterizedTest
    @CsvSource({
        "json-schema-validator, 3.0.8, json-schema-validator 3.0.9 or newer",
        "re2j, 1.7, re2j 1.8 or newer",
        "snakeyaml-engine, 2.4, snakeyaml-engine 2.5 or newer",
        "sqlite-jdbc, 3.32.3, sqlite-jdbc 3.34 or newer",
        "netty-codec-http2, 4.1.135.Final, all modules of Netty from either 4.1 or 4.2"
    })
    void aVersionThatBreaksOnlyAFeatureCausesAWarning(String artifact, String found, String needed) throws IOException {
        Calls calls = run(replace(current, renamed(artifact, artifact + "-" + found)), "FirstCalls", "metrics");

        assertThat(calls.results()).containsExactly("metrics: works");
        assertThat(String.join("\n", calls.log())).containsPattern("WARN .*Rumor needs " + needed + ".*" + found);
    }

    @ParameterizedTest
    @CsvSource({"netty-common, 4.1.69.Final, 4.1.70, node", "micrometer-core, 1.4.2, 1.5, metrics"})
    void aVersionBelowTheOldestIsRefused(String artifact, String found, String needed, String call) throws IOException {
        assertRefused(
                renamed(artifact, artifact + "-" + found),
                "Rumor needs " + artifact + " " + needed + " or newer, but found " + found + ";",
                call);
    }

    @Test
    void aLibraryThatTheNodeDoesNotUseCanHaveAnyVersion() throws IOException {
        List<Path> jars = new ArrayList<>(List.of(
                renamed("sqlite-jdbc", "sqlite-jdbc-3.8.7"),
                renamed("bcprov-jdk18on", "bcprov-jdk15on-1.46"),
                renamed("micrometer-core", "micrometer-core-1.0.0")));
        jars.addAll(current);

        assertThat(run(jars, "FirstCalls", "ephemeral").results()).containsExactly("ephemeral: works");
    }

    @ParameterizedTest
    @ValueSource(strings = {"protobuf-java", "netty-common"})
    void aLibraryInTheJarOfTheApplicationIsNotRefused(String artifact) throws IOException {
        List<Path> jars = new ArrayList<>(List.of(renamed(artifact, artifact + "-demo-1.0")));
        jars.addAll(current);

        assertThat(run(jars, "FirstCalls", "ephemeral").results()).containsExactly("ephemeral: works");
    }

    /// Maven can choose the SLF4J 2 of Rumor for an application that has a backend for 1.7.
    @Test
    void aNodeDoesNotHideTheWarningAboutAnIgnoredBackend() {
        List<Path> jars = new ArrayList<>(current);
        jars.removeIf(each -> each.getFileName().toString().startsWith("logback-"));
        jars.add(jar(oldest, "slf4j-simple"));

        assertThat(run(jars, "FirstCalls", "ephemeral").log())
                .anyMatch(each -> each.contains("bindings targeting slf4j-api versions 1.7.x"));
    }

    private static void assertLinks(List<Path> jars) throws IOException {
        try (Linker linker = new Linker(jars)) {
            for (String artifact : List.of("rumor-proto", "rumor-client", "rumor-node")) {
                assertThat(linker.unresolved(jar(jars, artifact))).as(artifact).isEmpty();
            }
        }
    }

    /// @param message a regular expression for a part of the message
    private void assertRefused(Path library, String message, String calls) {
        String[] names = calls.split(" ");
        assertThat(run(replace(current, library), "FirstCalls", names).results())
                .hasSameSizeAs(names)
                .allSatisfy(each -> assertThat(each).containsPattern(message));
        assertThat(directory.resolve("data")).doesNotExist();
    }

    private Calls run(List<Path> jars, String program, String... arguments) {
        String classPath = Stream.concat(Stream.of(BUILT.resolve("classes")), jars.stream())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        List<String> command = new ArrayList<>(List.of("-cp", classPath, "dev.rumor.calls." + program));
        command.addAll(List.of(arguments));
        return Calls.run(directory, System.getProperty("java.home"), command);
    }

    /// Rumor reads a version from the name of the jar, so these tests need not download each one.
    private Path renamed(String artifact, String name) throws IOException {
        return Files.copy(jar(current, artifact), directory.resolve(name + ".jar"));
    }

    private static Path protobuf(String property) {
        return BUILT.resolve("others/protobuf-java-" + version(property) + ".jar");
    }

    private static List<Path> replace(List<Path> jars, Path library) {
        Path replaced = jar(jars, library.getFileName().toString().replaceFirst("-\\d.*", ""));
        return jars.stream().map(each -> each.equals(replaced) ? library : each).toList();
    }

    private static Path jar(List<Path> jars, String artifact) {
        return jars.stream()
                .filter(each -> each.getFileName().toString().matches(artifact + "-\\d.*"))
                .findFirst()
                .orElseThrow(() -> new AssertionError(artifact + " is not among " + jars));
    }

    private static List<Path> list(Path parent) throws IOException {
        try (Stream<Path> files = Files.list(parent)) {
            return files.sorted().toList();
        }
    }
}
