package dev.rumor.client.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.rumor.client.FakeDaemon;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Runs a command in a locale that translates the error messages of the system.
@Tag("clusters")
class LocaleIT {

    private final FakeDaemon daemon = FakeDaemon.start();

    @BeforeEach
    void broadcast() {
        ProcessTest.fill(daemon);
    }

    @AfterEach
    void stop() {
        daemon.close();
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "localedef is a program of glibc")
    void readEndsSilentlyInAFrenchLocaleWhenThePipeIsClosed(@TempDir Path locales) throws Exception {
        assumeThat(compilesFrenchLocale(locales))
                .as("the package `locales` is installed")
                .isTrue();
        ProcessBuilder rumor = ProcessTest.rumor(daemon, "read");
        rumor.environment().putAll(Map.of("LOCPATH", locales.toString(), "LC_ALL", "fr_FR.UTF-8"));
        Process read = rumor.start();
        read.getInputStream().close();
        assertThat(new String(read.getErrorStream().readAllBytes(), UTF_8)).isEmpty();
        assertThat(read.waitFor()).isZero();
    }

    private static boolean compilesFrenchLocale(Path directory) throws Exception {
        String locale = directory.resolve("fr_FR.UTF-8").toString();
        return new ProcessBuilder("localedef", "-i", "fr_FR", "-f", "UTF-8", locale)
                        .redirectErrorStream(true)
                        .redirectOutput(Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }
}
