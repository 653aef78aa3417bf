package dev.rumor.acceptance;

import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// Runs the tests of the superclass with each shell.
@Tag("packages")
@ParameterizedClass
@EnumSource(LauncherShell.class)
class LauncherBuildShellsIT extends LauncherBuildIT {

    @Parameter
    private LauncherShell shell;

    private String path;

    @BeforeEach
    void installTheShell() throws IOException {
        path = shell.install(directory);
    }

    @Override
    String path() {
        return path;
    }
}
