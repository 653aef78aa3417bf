package dev.rumor.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.OutsideProject;
import dev.rumor.deploy.Checkout;
import dev.rumor.node.Config;
import dev.rumor.node.Rumor;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Builds and runs applications that use Rumor beside a framework. They set no version of any library.
@NullMarked
@Tag("applications")
class ApplicationsIT {

    private static final String JAVA_25 = System.getProperty("java.home");
    private static final String JAVA_17 = System.getenv().getOrDefault("JAVA17_HOME", JAVA_25);

    enum Use {
        CLIENT,
        NODE
    }

    private final Path directory;

    ApplicationsIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @ParameterizedTest
    @EnumSource
    void withGrpc(Use use) throws Exception {
        try (OutsideProject project = new OutsideProject("compatibility/grpc-application")) {
            build(project, use, "compile", "dependency:build-classpath");
            String jars = Files.readString(project.directory().resolve("target/classpath"));
            assertThat(jars).as("Rumor must not replace the protobuf of gRPC").contains("protobuf-java-3.25.");

            String main = use == Use.NODE ? "com.example.NodeApplication" : "com.example.ClientApplication";
            String classPath = project.directory().resolve("target/classes") + File.pathSeparator + jars;
            assertWorks(use, "SERVING", "-cp", classPath, main);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "spring-boot-3, 4.1, CLIENT",
        "spring-boot-3, 4.1, NODE",
        "spring-boot, 4.2, CLIENT",
        "spring-boot, 4.2, NODE"
    })
    void withSpringBoot(String version, String netty, Use use) throws Exception {
        try (OutsideProject project = new OutsideProject("compatibility/spring-application")) {
            String pom = Checkout.read("compatibility/spring-application/pom.xml");
            project.write("pom.xml", pom.replace("@spring-boot.version@", "@" + version + ".version@"));
            build(project, use, "package", "-Dmaven.test.skip");
            Path jar = project.directory().resolve("target/spring-application-1.jar");
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                assertThat(zip.stream().map(ZipEntry::getName))
                        .anyMatch(each -> each.contains("netty-common-" + netty));
            }

            assertWorks(use, "UP", "-jar", jar.toString());
        }
    }

    private static void build(OutsideProject project, Use use, String... goals) throws Exception {
        for (String file : List.of("ClientCalls.java", "NodeCalls.java")) {
            project.write("src/main/java/dev/rumor/calls/" + file, Checkout.read(Calls.SOURCES + file));
        }
        List<String> arguments = new ArrayList<>(List.of(goals));
        if (use == Use.NODE) {
            arguments.add("-Pnode");
        } else {
            project.onJava17();
        }
        project.maven(arguments.toArray(String[]::new));
    }

    /// @param answer what the application reads from its own server
    private void assertWorks(Use use, String answer, String... command) throws IOException {
        List<String> expected = new ArrayList<>(use == Use.NODE ? Calls.OF_NODE : Calls.OF_CLIENT);
        expected.add("framework: " + answer);
        Calls calls = use == Use.NODE ? Calls.run(directory, JAVA_25, List.of(command)) : runClient(command);

        assertThat(calls.withoutLinkageErrors().results()).isEqualTo(expected);
    }

    private Calls runClient(String... command) throws IOException {
        try (Rumor node = Rumor.start(Config.of(Map.of("listen", "127.0.0.1:0", "ephemeral", "true")))) {
            List<String> arguments = new ArrayList<>(List.of(command));
            arguments.add(node.address().toString());
            return Calls.run(directory, JAVA_17, arguments);
        }
    }
}
