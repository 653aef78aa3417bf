package dev.rumor.client.cli.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CursorArgumentTest {

    @Test
    void aFileMustContainACursor(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("cursor");
        assertThatThrownBy(() -> CursorArgument.parse("@" + file)).hasMessageEndingWith("does not exist");
        Files.writeString(file, "\n");
        assertThatThrownBy(() -> CursorArgument.parse("@" + file)).hasMessageEndingWith("is empty");
        Files.writeString(file, "default/0000000\n");
        assertThat(CursorArgument.parse("@" + file)).isEqualTo("default/0000000");
    }
}
