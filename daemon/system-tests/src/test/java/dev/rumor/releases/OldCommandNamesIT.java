package dev.rumor.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// At current daemons, the commands of the last release end as they did at its own, and print the same fields.
@Tag("upgrades")
class OldCommandNamesIT {

    @Test
    void eachRecordedExitCodeAndFieldAppears(@TempDir Path directory) throws IOException {
        Release old = Release.last();
        Set<String> recorded = RecordedNames.read(RecordedNames.file(old))
                .only(name -> List.of("exit", "json", "template").contains(name.kind()))
                .lines();

        try (LoadedProgram commands = new LoadedProgram(old.newClassLoader())) {
            Set<String> found = new OutputNames(Release.CURRENT, old, commands::run, directory).collect();

            assertThat(recorded)
                    .isNotEmpty()
                    .filteredOn(name -> !found.contains(name))
                    .isEmpty();
        }
    }
}
