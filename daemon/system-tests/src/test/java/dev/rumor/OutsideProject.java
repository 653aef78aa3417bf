package dev.rumor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A Maven project in a temporary directory outside the checkout. It sees this build as an application sees a release:
/// only the published poms and jars, and the BOM. The build must have reached the phase `package`.
///
/// Its poms take versions from the root pom: `@project.version@`, a property such as `@grpc.version@`, or a plugin such
/// as `@maven-compiler-plugin.version@`. Options like `-Dnetty.version` would also override the BOMs of frameworks.
///
/// The project has a local repository of its own, so the artifacts of Rumor never reach that of the user. All other
/// groups are links to the repository of the user, so Maven downloads each library only once.
@NullMarked
public final class OutsideProject implements AutoCloseable {

    private static final String ROOT_POM = Checkout.read("pom.xml");
    private static final String VERSION = first("<version>(.*?)<", ROOT_POM).orElseThrow();
    private static final Pattern PLACEHOLDER = Pattern.compile("@([\\w.-]+)\\.version@");
    private static final Path GROUP = Path.of("dev", "rumor");
    private static final Path USER_REPOSITORY = Path.of(
                    System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository"))
            .toAbsolutePath();

    private final Path root = Files.createTempDirectory("rumor-outside-");
    private final Path directory = root.resolve("project");
    private final Path repository = root.resolve("repository");
    private String javaHome = System.getProperty("java.home");

    /// @param source the directory of the project, relative to the root of the checkout, such as
    ///     `daemon/system-tests/src/test/projects/NAME`. It must not contain `src/test/java`, because `.ci/run`
    ///     selects the tests of Rumor by this path.
    public OutsideProject(String source) throws IOException {
        try {
            copy(Checkout.ROOT.resolve(source));
            Files.createDirectories(repository.resolve(GROUP));
            linkOtherGroups(Path.of(""));
            linkOtherGroups(GROUP.getParent());
            installPublishedModules();
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    /// Returns a version from the root pom.
    ///
    /// @param name `project`, the name of a property without `.version`, or the artifact of a plugin
    public static String version(String name) {
        String quoted = Pattern.quote(name);
        return name.equals("project")
                ? VERSION
                : first("<" + quoted + "\\.version>(.*?)<", ROOT_POM)
                        .or(() -> first("<artifactId>" + quoted + "</artifactId>\\s*<version>([^$]*?)<", ROOT_POM))
                        .orElseThrow(() -> new IllegalArgumentException("the root pom has no version of " + name));
    }

    /// The directory of the copy.
    public Path directory() {
        return directory;
    }

    /// Runs Maven and its tests on the oldest supported Java, if `JAVA17_HOME` is set. `.ci/run` sets it.
    public OutsideProject onJava17() {
        javaHome = System.getenv().getOrDefault("JAVA17_HOME", javaHome);
        return this;
    }

    /// Adds or replaces a file of the copy. The placeholders in a `pom.xml` become versions.
    public void write(String path, String text) throws IOException {
        Path file = directory.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(
                file,
                file.endsWith("pom.xml")
                        ? PLACEHOLDER
                                .matcher(text)
                                .replaceAll(found -> Matcher.quoteReplacement(version(found.group(1))))
                        : text);
    }

    /// Runs Maven in the copy and returns its output. The test fails if Maven fails.
    public String maven(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("mvn", "-B", "-ntp", "-Dmaven.repo.local=" + repository));
        command.addAll(List.of(arguments));
        Path log = root.resolve("maven.log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", javaHome);
        // Maven runs for a few seconds. The optimizing compiler would use most of its CPU time.
        builder.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (given, added) -> given + " " + added);
        Process process = builder.start();
        try {
            int exitCode = process.waitFor();
            String output = Files.readString(log);
            assertThat(exitCode)
                    .withFailMessage("%s failed:%n%s", String.join(" ", command), output)
                    .isZero();
            return output;
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }

    @Override
    public void close() throws IOException {
        try {
            keepNewGroups(Path.of(""));
            keepNewGroups(GROUP.getParent());
        } finally {
            // The walk does not follow the links.
            for (Path each :
                    walk(root).stream().sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }

    private void copy(Path source) throws IOException {
        for (Path file : walk(source)) {
            Path relative = source.relativize(file);
            if (file.endsWith("pom.xml")) {
                write(relative.toString(), Files.readString(file));
            } else if (Files.isRegularFile(file) && !relative.startsWith("target")) {
                Files.createDirectories(directory.resolve(relative).getParent());
                Files.copy(file, directory.resolve(relative));
            }
        }
    }

    private void installPublishedModules() throws IOException {
        String modules = first("(?s)<modules>(.*?)</modules>", ROOT_POM).orElseThrow();
        for (String module : (". bom " + modules.replaceAll("</?module>", " ")).split("\\s+")) {
            String pom = Checkout.read(module + "/pom.xml");
            if (pom.contains("<maven.deploy.skip>true<")) {
                continue;
            }
            String artifact = first("<artifactId>(.*?)<", pom.replaceFirst("(?s)<parent>.*?</parent>", ""))
                    .orElseThrow();
            String name = artifact + "-" + VERSION;
            Path target = Files.createDirectories(
                    repository.resolve(GROUP).resolve(artifact).resolve(VERSION));
            Files.writeString(target.resolve(name + ".pom"), pom);
            if (!pom.contains("<packaging>pom<")) {
                Files.copy(Checkout.ROOT.resolve(module + "/target/" + name + ".jar"), target.resolve(name + ".jar"));
            }
        }
    }

    private void linkOtherGroups(Path parent) throws IOException {
        for (Path group : otherGroups(USER_REPOSITORY, parent)) {
            Files.createSymbolicLink(repository.resolve(group), USER_REPOSITORY.resolve(group));
        }
    }

    /// Copies the downloads of groups that had no link, because the repository of the user lacked them.
    private void keepNewGroups(Path parent) throws IOException {
        for (Path group : otherGroups(repository, parent)) {
            for (Path file : walk(repository.resolve(group))) {
                Path target = USER_REPOSITORY.resolve(repository.relativize(file));
                if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && !Files.exists(target)) {
                    // Another build must not see a part of the file.
                    Path part = Files.createDirectories(target.getParent()).resolve(root.getFileName() + ".part");
                    Files.move(Files.copy(file, part), target, StandardCopyOption.ATOMIC_MOVE);
                }
            }
        }
    }

    /// Returns the directories below the parent that cannot contain artifacts of Rumor, relative to the repository.
    private static List<Path> otherGroups(Path repository, Path parent) throws IOException {
        if (!Files.isDirectory(repository.resolve(parent))) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(repository.resolve(parent))) {
            return entries.filter(Files::isDirectory)
                    .map(repository::relativize)
                    .filter(group -> !GROUP.startsWith(group))
                    .toList();
        }
    }

    private static List<Path> walk(Path start) throws IOException {
        try (Stream<Path> files = Files.walk(start)) {
            return files.toList();
        }
    }

    private static Optional<String> first(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst().map(found -> found.group(1));
    }
}
