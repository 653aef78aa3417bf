package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.testcontainers.RumorContainerCluster;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import javassist.ClassPool;
import javassist.CtClass;
import javassist.CtNewMethod;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The last release has kept the Java API of those before it, so this comparison also protects theirs.
@Tag("promises")
class JavaApiIT {

    @Test
    void thePublicApiIsCompatibleWithTheLastRelease() throws Exception {
        ApiComparison.assertCompatibleWith(Release.last());
    }

    /// Checks the comparison itself.
    @Test
    void aMethodThatTheTestcontainersModuleHasLostIsFound(@TempDir Path directory) throws Exception {
        Path released = Files.copy(ApiComparison.TESTCONTAINERS_JAR, directory.resolve("released.jar"));
        ApiComparison.assertTestcontainersCompatibleWith(released);

        CtClass cluster = new ClassPool(true).get(RumorContainerCluster.class.getName());
        cluster.addMethod(CtNewMethod.make("public void shuffle() {}", cluster));
        try (FileSystem jar = FileSystems.newFileSystem(released)) {
            Files.write(jar.getPath(cluster.getName().replace('.', '/') + ".class"), cluster.toBytecode());
        }
        assertThatThrownBy(() -> ApiComparison.assertTestcontainersCompatibleWith(released))
                .hasMessageContaining("REMOVED METHOD: PUBLIC(-) void shuffle()");
    }
}
