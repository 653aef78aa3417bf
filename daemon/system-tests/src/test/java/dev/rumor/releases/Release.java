package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.acceptance.Program;
import dev.rumor.deploy.Checkout;
import dev.rumor.node.Version;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A build of Rumor. The tests use it only as a user does: through its launcher and its jars.
///
/// @param home the directory of `rumor.jar` and `lib`
public record Release(String version, Path launcher, Path home) {

    public static final Release CURRENT =
            new Release("current", Checkout.ROOT.resolve("rumor"), Checkout.ROOT.resolve("daemon/target"));

    /// The version to which a cluster of current daemons rises.
    static final String CURRENT_CLUSTER_VERSION = "0.8";

    /// The daemons live for seconds. The optimizing compiler would use most of their CPU time.
    private static final String JVM_OPTIONS = "-Xmx320m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC";

    /// A release that `compatibility/build-releases` has built.
    private static Release of(String version) {
        Path home = Checkout.ROOT.resolve("compatibility/target/releases").resolve(version);
        assertThat(home.resolve("sources"))
                .withFailMessage("release %s is not built; run compatibility/build-releases", version)
                .exists();
        return new Release(version, home.resolve("rumor"), home);
    }

    /// The release from which a cluster is upgraded one host at a time.
    public static Release last() {
        String version = Pattern.compile("(?m)^\\uFEFF?\\h*([\\d.]+)")
                .matcher(Checkout.read("compatibility/releases"))
                .results()
                .toList()
                .getLast()
                .group(1);
        return of(version);
    }

    /// The library `rumor-testcontainers`, which is not a part of the program.
    Path testcontainersJar() {
        return equals(CURRENT)
                ? Checkout.ROOT.resolve("client/testcontainers/target/rumor-testcontainers-" + Version.TEXT + ".jar")
                : home.resolve("testcontainers.jar");
    }

    /// The files of its commit.
    public Path sources() {
        return equals(CURRENT) ? Checkout.ROOT : home.resolve("sources");
    }

    /// @param directory the working directory, which also receives the output
    public Program start(Path directory, Map<String, String> variables, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add("JAVA_HOME=" + System.getProperty("java.home"));
        command.add("RUMOR_JAVA_OPTS=" + JVM_OPTIONS);
        variables.forEach((name, value) -> command.add(name + "=" + value));
        command.add(launcher.toString());
        command.addAll(arguments);
        return Program.start(directory, "env", command.toArray(String[]::new));
    }

    /// Runs a command that must succeed, and returns its output.
    public List<String> run(Path directory, String... arguments) {
        try (Program program = start(directory, Map.of(), List.of(arguments))) {
            assertThat(program.exitCode())
                    .as(() -> "exit code of " + List.of(arguments) + " of " + this + ": " + program.errorLines())
                    .isZero();
            return program.outputLines();
        }
    }

    /// The program and all its libraries.
    public List<Path> jars() {
        try (Stream<Path> libraries = Files.list(home.resolve("lib"))) {
            return Stream.concat(Stream.of(home.resolve("rumor.jar")), libraries.sorted())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Loads the classes of this release instead of those of the tests.
    URLClassLoader newClassLoader() {
        try {
            // The manifest names the libraries.
            URL program = home.resolve("rumor.jar").toUri().toURL();
            return new URLClassLoader(version, new URL[] {program}, ClassLoader.getPlatformClassLoader());
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        return version;
    }
}
