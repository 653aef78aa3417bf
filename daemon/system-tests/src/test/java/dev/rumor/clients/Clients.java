package dev.rumor.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.Checkout;
import dev.rumor.deploy.ExternalTool;
import dev.rumor.releases.Release;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/// The clients of one release, with the programs that the package describes.
///
/// @param sources the root of its source tree
/// @param classPath has its Java client and its [JavaDriver]
record Clients(Path sources, String classPath) {

    static final Clients CURRENT = new Clients(Checkout.ROOT, System.getProperty("java.class.path"));

    private static final String TESTS = "daemon/system-tests/src/test/";

    /// @param classes receives the compiled driver
    static Clients of(Release release, Path classes) {
        // The class path of the tests comes last, and supplies the records of Driver.
        String classPath = Stream.of(List.of(classes), release.jars(), List.of(CURRENT.classPath))
                .flatMap(List::stream)
                .map(Object::toString)
                .collect(Collectors.joining(File.pathSeparator));
        Path driver = release.sources().resolve(TESTS + "java/dev/rumor/clients/JavaDriver.java");
        String[] arguments = {"-proc:none", "-cp", classPath, "-d", classes.toString(), driver.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .as("exit code of the compiler for %s", driver)
                .isZero();
        return new Clients(release.sources(), classPath);
    }

    Path python() {
        return sources.resolve("client/python");
    }

    List<String> command(Language language) {
        return switch (language) {
            case PYTHON -> script("python3", "driver.py", "threads");
            case ASYNCIO -> script("python3", "driver.py", "asyncio");
            case NODE -> script("node", "driver.mjs");
            case JAVA, EMBEDDED ->
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp",
                        classPath,
                        JavaDriver.class.getName());
        };
    }

    private List<String> script(String interpreter, String file, String... arguments) {
        Stream<String> start = Stream.of(
                ExternalTool.required(interpreter).name(),
                sources.resolve(TESTS + "clients").resolve(file).toString());
        return Stream.concat(start, Stream.of(arguments)).toList();
    }
}
