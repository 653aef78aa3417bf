package dev.rumor.dns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import dev.rumor.acceptance.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Needs the package `locales`.
@Tag("discovery")
class SystemResolverIT {

    @Test
    void aMissingNameIsNoOutageOnAFrenchHost(@TempDir Path directory) {
        String script = "localedef -i fr_FR -f UTF-8 ./fr_FR.UTF-8; LOCPATH=$PWD LC_ALL=fr_FR.UTF-8 LANGUAGE=fr"
                + " exec \"$0\"/bin/java -cp \"$1\" " + SystemResolverIT.class.getName();
        String classPath = System.getProperty("java.class.path");
        try (Program lookup =
                Program.start(directory, "sh", "-ec", script, System.getProperty("java.home"), classPath)) {
            assertThat(lookup.exitCode()).as("%s", lookup.errorLines()).isZero();
            assertThat(lookup.outputLines()).containsExactly("a..a: Nom ou service inconnu", "[]");
        }
    }

    /// The C library sends no query for a name with an empty label.
    public static void main(String[] arguments) throws IOException {
        System.out.println(catchIOException(() -> InetAddress.getByName("a..a")).getMessage());
        System.out.println(SystemResolver.resolve("b..b", "127.0.0.1"));
    }
}
