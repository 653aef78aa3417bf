package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests when `./rumor` starts a build, and which options it passes to Java. Scripts replace Maven and Java:
/// `mvn` counts its calls, and `java` prints its arguments. The path of the checkout contains a space and a
/// colon, which scripts and class paths often do not support.
class LauncherBuildIT {

    @TempDir
    Path directory;

    private Path checkout;

    @BeforeEach
    void checkOut() throws IOException {
        checkout = Files.createDirectory(directory.resolve("my projects: rumor"));
        Files.copy(Program.LAUNCHER, checkout.resolve("rumor"));
        Files.writeString(checkout.resolve("pom.xml"), "");
        for (String module : List.of("proto", "client", "daemon")) {
            Files.createDirectories(checkout.resolve(module + "/src/main"));
        }
        Files.createDirectories(directory.resolve("jdk/bin"));
        Files.createDirectories(directory.resolve("maven"));
        Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
        script("jdk/bin/java", "echo \"$@\"");
        script("maven/mvn", """
            [ -f "$2" ] || exit 1 # mvn -f POM
            echo built >>builds
            while [ -e paused ]; do sleep 0.1; done
            if [ -e broken ]; then echo '[ERROR] compilation failed'; exit 1; fi
            mkdir -p daemon/target/lib
            touch daemon/target/rumor.jar daemon/target/built
            """);
    }

    private void script(String name, String text) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "#!/bin/sh\n" + text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /// Where the launcher finds `sh` and its tools.
    String path() {
        return System.getenv("PATH");
    }

    private Program rumor(String options, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                "JAVA_HOME=" + directory.resolve("jdk"),
                "PATH=" + directory.resolve("maven") + ":" + path(),
                options.matches("\\w+=.*") ? options : "RUMOR_JAVA_OPTS=" + options,
                "sh",
                checkout.resolve("rumor").toString()));
        command.addAll(List.of(arguments));
        return Program.start(checkout, "env", command.toArray(String[]::new));
    }

    /// The arguments of Java.
    ///
    /// @param options the value of `RUMOR_JAVA_OPTS`, or another variable with its name
    private String javaArguments(String options, String... arguments) {
        try (Program program = rumor(options, arguments)) {
            assertThat(program.exitCode()).as(program.errorLines().toString()).isZero();
            return program.outputLines().getFirst();
        }
    }

    private List<String> messages() {
        try (Program program = rumor("", "version")) {
            assertThat(program.exitCode()).isZero();
            return program.errorLines();
        }
    }

    private int builds() throws IOException {
        Path builds = checkout.resolve("builds");
        return Files.exists(builds) ? Files.readAllLines(builds).size() : 0;
    }

    @Test
    void onlyTheFirstStartBuilds() throws IOException {
        assertThat(messages()).containsExactly("rumor: building for the first time (about two minutes) ...");
        assertThat(messages()).isEmpty();
        assertThat(builds()).isEqualTo(1);
    }

    @Test
    void aChangedSourceStartsABuild() throws IOException {
        messages();
        // The `find` of BusyBox compares whole seconds.
        FileTime earlier = FileTime.from(Instant.now().minusSeconds(60));
        try (Stream<Path> all = Files.walk(checkout)) {
            for (Path each : all.toList()) {
                Files.setLastModifiedTime(each, earlier);
            }
        }
        Files.createDirectories(checkout.resolve("daemon/src/test"));
        Files.writeString(checkout.resolve("daemon/src/test/SomethingTest.java"), "");
        assertThat(messages()).as("tests are not part of the program").isEmpty();
        Files.writeString(checkout.resolve("client/src/main/Client.java"), "");
        assertThat(messages()).containsExactly("rumor: the sources have changed; building (about two minutes) ...");
        assertThat(messages()).isEmpty();
        assertThat(builds()).isEqualTo(2);
    }

    @Test
    void aFailedBuildIsReportedAndNothingStarts() throws IOException {
        Files.writeString(checkout.resolve("broken"), "");
        try (Program program = rumor("", "version")) {
            assertThat(program.exitCode()).isEqualTo(1);
            assertThat(program.outputLines()).isEmpty();
            assertThat(program.errorLines())
                    .containsExactly(
                            "rumor: building for the first time (about two minutes) ...",
                            "[ERROR] compilation failed",
                            "rumor: the build failed; the complete log is in " + checkout.toRealPath()
                                    + "/target/build.log");
        }
        Files.delete(checkout.resolve("broken"));
        assertThat(messages()).hasSize(1);
        assertThat(builds()).isEqualTo(2);
    }

    @Test
    void concurrentFirstStartsBuildOnce() throws IOException {
        Path paused = Files.writeString(checkout.resolve("paused"), "");
        try (Program first = rumor("", "version")) {
            await().untilAsserted(() -> assertThat(builds()).isEqualTo(1));
            try (Program second = rumor("", "version")) {
                await().untilAsserted(() ->
                        assertThat(second.errorLines()).containsExactly("rumor: waiting for another build ..."));
                Files.delete(paused);
                assertThat(first.exitCode()).isZero();
                assertThat(second.exitCode()).isZero();
            }
        }
        assertThat(builds()).isEqualTo(1);
    }

    @Test
    void optionsOfTheUserReplaceOnlyConflictingDefaults() {
        assertThat(javaArguments("", "daemon")).contains("-XX:MaxRAMPercentage=25 -XX:InitialRAMPercentage=0");
        assertThat(javaArguments("-Xmx4g", "daemon"))
                .containsSubsequence("-XX:+ExitOnOutOfMemoryError", "-Xmx4g")
                .endsWith("dev.rumor.Main daemon");
        assertThat(javaArguments("", "read")).contains("-XX:+UseSerialGC");
        assertThat(javaArguments("-Xlog:gc -XX:+UseZGC", "read"))
                .contains("-Xlog:gc -XX:+UseZGC")
                .doesNotContain("Serial");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "JAVA_TOOL_OPTIONS=-XX:+UseG1GC",
                "JDK_JAVA_OPTIONS=-XX:+UseG1GC",
                "_JAVA_OPTIONS=-XX:+UseG1GC",
                "JDK_JAVA_OPTIONS=@options",
                "JAVA_TOOL_OPTIONS=-XX:VMOptionsFile=options",
                "-XX:Flags=options"
            })
    void noCommandGetsASecondCollector(String options) {
        assertThat(javaArguments(options, "read") + javaArguments(options, "daemon"))
                .doesNotContainPattern("\\+Use\\w+GC");
    }

    /// Java 26 deprecates the option for a server, and Java 27 needs none.
    @ParameterizedTest
    @CsvSource({
        "25, '', -XX:+AlwaysActAsServerClassMachine",
        "26, '', -XX:+UseG1GC",
        "26, -XX:+UseCompressedOops -XX:MaxGCPauseMillis=50, -XX:+UseG1GC",
        "26, JAVA_TOOL_OPTIONS=-XX:+UseSerialGC, ''",
        "26, _JAVA_OPTIONS=-XX:+UseZGC, ''",
        "26, JDK_JAVA_OPTIONS=@options, -XX:+AlwaysActAsServerClassMachine",
        "27, '', ''"
    })
    void eachJavaGetsItsOwnOptionForG1(int version, String options, String expected) throws IOException {
        Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"" + version + ".0.1\"\n");
        assertThat(Stream.of(javaArguments(options, "daemon").split(" "))
                        .filter(each -> each.matches(".*(\\+Use\\w+GC|ServerClassMachine)"))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-Xmx512m", "-Xlog:gc -Xmx4G"})
    void aDaemonStartsWithALargerHeap(String options) {
        assertThat(javaArguments(options, "daemon")).contains("-XX:InitialHeapSize=32m");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Xmx24m",
                "-Xmx24000k",
                "-Xmx1g -Xms128m",
                "-XX:MaxHeapSize=24m",
                "-XX:MinHeapSize=128m",
                "-XX:InitialRAMPercentage=10",
                "@options"
            })
    void theInitialHeapYieldsToOptionsThatCanContradictIt(String options) {
        assertThat(javaArguments(options, "daemon")).contains(options).doesNotContain("InitialHeapSize");
    }

    @ParameterizedTest
    @ValueSource(strings = {"daemon", "apply"})
    void onlyLinuxWithGlibcGetsTheOptionThatReturnsMemory(String command) throws IOException {
        script("maven/uname", "echo Linux");
        script("maven/getconf", "echo glibc 2.36");
        assertThat(javaArguments("", command)).contains("-XX:TrimNativeHeapInterval");
        script("maven/uname", "echo Darwin");
        assertThat(javaArguments("", command)).doesNotContain("TrimNativeHeap");
        script("maven/uname", "echo Linux");
        script("maven/getconf", "exit 1");
        assertThat(javaArguments("", command)).doesNotContain("TrimNativeHeap");
    }

    @ParameterizedTest
    @ValueSource(strings = {"daemon", "read"})
    void thePrintedOptionsAreThoseOfTheCommand(String command) throws IOException {
        List<String> printed;
        try (Program program = rumor("-Xmx4g", "java-options", command)) {
            assertThat(program.exitCode()).isZero();
            printed = program.outputLines();
        }
        assertThat(builds()).isZero();
        // The path of a checkout with a colon contains the number of the process.
        assertThat(javaArguments("-Xmx4g", command).replaceAll("/proc/\\d+", ""))
                .startsWith(String.join(" ", printed).replaceAll("/proc/\\d+", "") + " -cp ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "read",
                "tail --from start",
                "export",
                "import keys.json",
                "backup -",
                "broadcast",
                "broadcast --file=lines --quiet",
                "broadcast --json --topic news --file lines",
                "broadcast --topic"
            })
    void aCommandThatCanTransferMuchGetsTheOptimisingCompilerUnlessTheUserObjects(String command) {
        assertThat(javaArguments("-XX:TieredStopAtLevel=2", command.split(" ")))
                .containsSubsequence("TieredStopAtLevel=4", "GHASH", "TieredStopAtLevel=2")
                .endsWith(command);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "get read",
                "watch",
                "tail --exec true",
                "tail --exec=true",
                "broadcast hello",
                "broadcast --topic news --quiet hello",
                "broadcast --topic=news hello",
                "broadcast -- --file"
            })
    void otherCommandsKeepTheQuickCompiler(String command) {
        assertThat(javaArguments("", command.split(" ")))
                .contains("TieredStopAtLevel=1")
                .doesNotContain("TieredStopAtLevel=4");
    }

    /// The JVM ignores an option for an unknown method, so another JDK could make TLS slow without an error.
    @ParameterizedTest
    @ValueSource(strings = {"daemon", "read"})
    void theJdkHasTheMethodsThatAreCompiledEarly(String command) throws ClassNotFoundException {
        List<MatchResult> methods = Pattern.compile("CompileThresholdScaling,([\\w.]+)::(\\w+),")
                .matcher(javaArguments("", command))
                .results()
                .toList();
        assertThat(methods).isNotEmpty();
        for (MatchResult each : methods) {
            assertThat(Class.forName(each.group(1)).getDeclaredMethods())
                    .extracting(Method::getName)
                    .contains(each.group(2));
        }
    }

    @Test
    void theCacheOfAnotherBuildIsIgnored() throws IOException {
        messages();
        script("jdk/bin/java", """
            for option; do
                case $option in -XX:AOTCacheOutput=*) echo classes >"${option#*=}" ;; esac
            done
            echo "$@"
            """);
        Path jar = Files.writeString(checkout.resolve("daemon/target/lib/rumor-node-1.jar"), "old");
        javaArguments("", "create-caches");
        assertThat(javaArguments("", "daemon")).contains("-XX:AOTCache=");

        var time = Files.getLastModifiedTime(jar);
        Files.setLastModifiedTime(Files.writeString(jar, "new"), time);
        assertThat(javaArguments("", "daemon")).doesNotContain("AOTCache");
    }

    @Test
    void aCacheIsUsedOnlyIfItsCreationWasCompleted() throws IOException {
        messages();
        script("jdk/bin/java", """
            for option; do
                case $option in
                    -XX:AOTCacheOutput=*) echo part >"${option#*=}"; [ ! -e killed ] || kill -9 $$ ;;
                esac
            done
            echo "$@"
            """);
        Path killed = Files.writeString(checkout.resolve("killed"), "");
        try (Program creation = rumor("", "create-caches")) {
            assertThat(creation.exitCode()).isEqualTo(1);
            assertThat(creation.errorLines().getLast()).startsWith("rumor: cannot create the start-up cache ");
        }
        assertThat(javaArguments("", "maelstrom")).doesNotContain("AOTCache");

        Files.delete(killed);
        try (Program creation = rumor("", "create-caches")) {
            assertThat(creation.exitCode()).isZero();
        }
        assertThat(checkout.resolve("daemon/target")).isDirectoryNotContaining("glob:**.new");
        assertThat(javaArguments("", "maelstrom")).containsPattern("-XX:AOTCache=\\S+/maelstrom.aot ");
        assertThat(javaArguments("", "daemon")).containsPattern("-XX:AOTCache=\\S+/rumor.aot ");

        // `create-caches` runs this command while a node runs, which the script above does not do.
        try (Program creation = rumor("", "create-client-cache")) {
            assertThat(creation.exitCode()).isZero();
        }
        assertThat(javaArguments("", "read"))
                .containsPattern("-XX:AOTCache=\\S+/client.aot ")
                .endsWith("dev.rumor.client.cli.ClientProgram read");
    }
}
