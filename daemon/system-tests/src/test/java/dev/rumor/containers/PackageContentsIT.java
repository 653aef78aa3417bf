package dev.rumor.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.OneAtATime;
import dev.rumor.deploy.Checkout;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The libraries and licences in the packages, and the build without Docker.
@ExtendWith({Docker.class, RumorImage.Builder.class})
@OneAtATime
@Tag("packages")
class PackageContentsIT {

    private static final Path PORTABLE = Checkout.ROOT.resolve("deploy/target/portable");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "dpkg-deb --contents release/*.deb",
                "tar --list --file release/*-linux-x64.tar.gz",
                "tar --list --file $(ls release/*.tar.gz | grep --invert-match linux)",
                "find image"
            })
    void eachPackageHasTheLicencesAndNoUnusedModules(String list, RumorImage built) {
        assertThat(Docker.execute(List.of("sh", "-c", "cd deploy/target && " + list), Map.of()))
                .contains("licenses/THIRD-PARTY.txt", "licenses/jackson-core/NOTICE", "licenses/protobuf-java/LICENSE")
                .contains("licenses/sqlite-jdbc/LICENSE.zentus", "licenses/sqlite-jdbc/NOTICE")
                .contains("native/Linux/x86_64/libsqlitejdbc.so", "native/libnetty_transport_native_epoll_x86_64.so")
                .contains("netty-codec-dns", "netty-codec-http2", "netty-transport-native-epoll")
                .doesNotContain("netty-codec-mqtt", "netty-codec-native-quic");
    }

    @Test
    void onlyThePortableArchiveHasSqliteForOtherPlatforms(RumorImage built) throws IOException {
        String libraries = "cd deploy/target && find $0 -name '*sqlitejdbc*' | sed 's|.*/native/||'";
        assertThat(Docker.execute(List.of("sh", "-c", libraries, "program image"), Map.of())
                        .lines())
                .containsOnly("Linux/x86_64/libsqlitejdbc.so");
        assertThat(Docker.execute(List.of("sh", "-c", libraries, "portable"), Map.of()))
                .contains("Linux/aarch64/", "Linux-Musl/x86_64/", "Mac/aarch64/")
                .doesNotContain("Windows");
        try (JarFile driver = new JarFile(libraries("sqlite-jdbc-.*").getFirst().toFile())) {
            assertThat(driver.stream()).noneMatch(entry -> entry.getName().startsWith("org/sqlite/native/"));
        }
    }

    @Test
    void thePackagesHaveTheLibrariesThatTheTestsUse(RumorImage built) throws IOException {
        Path tested = Checkout.ROOT.resolve("daemon/target/lib");
        for (String each : List.of("portable/lib", "program/lib", "image/rumor/lib/app/lib")) {
            try (Stream<Path> jars = Files.list(PORTABLE.resolveSibling(each))) {
                assertThat(jars).isNotEmpty().allSatisfy(jar -> {
                    Path original = tested.resolve(jar.getFileName());
                    if (jar.getFileName().toString().startsWith("sqlite-jdbc-")) {
                        assertThat(filesWithoutNativeCode(jar)).isEqualTo(filesWithoutNativeCode(original));
                    } else {
                        assertThat(jar).hasSameBinaryContentAs(original);
                    }
                });
            }
        }
    }

    private static Map<String, Long> filesWithoutNativeCode(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.stream()
                    .filter(entry -> !entry.isDirectory() && !entry.getName().startsWith("org/sqlite/native/"))
                    .collect(Collectors.toMap(JarEntry::getName, JarEntry::getCrc));
        }
    }

    @Test
    void thePackagesHaveTheJavaThatTheTestsUse(RumorImage built) throws IOException {
        Path jdk = Path.of(System.getProperty("java.home"));
        Path runtime = PORTABLE.resolveSibling("image/rumor/lib/runtime");
        assertThat(Files.mismatch(runtime.resolve("lib/server/libjvm.so"), jdk.resolve("lib/server/libjvm.so")))
                .isEqualTo(-1);
        URI modules = URI.create("jrt:/");
        try (FileSystem shipped = FileSystems.newFileSystem(modules, Map.of("java.home", runtime.toString()))) {
            String thread = "/modules/java.base/java/lang/Thread.class";
            assertThat(Files.readAllBytes(shipped.getPath(thread)))
                    .as("a class with its line numbers")
                    .isEqualTo(Files.readAllBytes(
                            FileSystems.getFileSystem(modules).getPath(thread)));
        }
    }

    @Test
    void eachLibraryIsListedAndHasTheTextOfItsLicence(RumorImage built) throws IOException {
        Path licenses = PORTABLE.resolve("licenses");
        List<String> listed = Files.readAllLines(licenses.resolve("THIRD-PARTY.txt"));
        for (Path jar : libraries("(?!rumor-).*")) {
            String name = jar.getFileName().toString().replaceFirst("-\\d.*", "");
            assertThat(listed)
                    .filteredOn(line -> line.contains(":" + name + ":"))
                    .as(name)
                    .anyMatch(line -> line.matches(".*(Apache|EPL-2.0).*") || Files.exists(licenses.resolve(name)));
        }
        assertThat(licenses.resolve("Apache-2.0.txt")).content().contains("Apache License");
        assertThat(licenses.resolve("EPL-2.0.txt")).content().contains("Eclipse Public License - v 2.0");
        assertThat(licenses.resolve("protobuf-java/LICENSE")).content().contains("Copyright", "Redistribution");
        assertThat(licenses.resolve("pebble/LICENSE"))
                .content()
                .contains("the Twig Team", "Mitchell", "Redistribution");
        assertThat(licenses.resolve("re2j/LICENSE")).content().contains("The Go Authors", "Redistribution");
    }

    @Test
    void rumorUsesNoOmittedModuleOfNetty(RumorImage built) throws IOException {
        List<String> netty = libraries("netty-.*").stream().map(Path::toString).toList();
        List<String> arguments = new ArrayList<>(List.of("--multi-release", "25", "-cp", String.join(":", netty)));
        arguments.addAll(List.of("--regex", "io\\.netty\\..*", PORTABLE + "/rumor.jar"));
        libraries("rumor-node-.*").forEach(jar -> arguments.add(jar.toString()));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        ToolProvider.findFirst("jdeps").orElseThrow().run(writer, writer, arguments.toArray(String[]::new));
        assertThat(output.toString().lines().filter(line -> line.strip().startsWith("dev.rumor")))
                .anyMatch(line -> line.contains("netty-codec-http"))
                .noneMatch(line -> line.contains("not found"));
    }

    @Test
    void aQuietBuildWithoutDockerSaysThatItBuiltNoImage(RumorImage built, @TempDir Path directory) {
        String repository = System.getProperty("localRepository", System.getProperty("user.home") + "/.m2/repository");
        String build = "mvn -q -B -o \"-Dmaven.repo.local=$0\" -f deploy/pom.xml exec:exec@docker 2>&1";
        Map<String, String> noDocker = Map.of("DOCKER_HOST", "unix://" + directory.resolve("missing"));
        assertThat(Docker.execute(List.of("sh", "-c", build, repository), noDocker))
                .contains("The container image was not built");
    }

    private static List<Path> libraries(String pattern) throws IOException {
        try (Stream<Path> jars = Files.list(PORTABLE.resolve("lib"))) {
            return jars.filter(jar -> jar.getFileName().toString().matches(pattern))
                    .toList();
        }
    }
}
