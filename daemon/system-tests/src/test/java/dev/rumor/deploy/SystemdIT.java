package dev.rumor.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks the units in `deploy/systemd` with `systemd-analyze`, which does not need a running systemd.
@Tag("packages")
class SystemdIT {

    /// The rating of `systemd-analyze security`, from 0 (fully restricted) to 100 (no restrictions).
    private static final int MAX_EXPOSURE = 15;

    @TempDir
    private Path directory;

    @Test
    void theUnitsHaveNoWarnings() throws IOException {
        String watch = unit("rumor-watch@.service").replace("@", "@nginx");
        String files = unit("rumor-files@.service").replace("@", "@nginx");
        assertThat(ExternalTool.required("systemd-analyze")
                        .run(
                                "",
                                "verify",
                                "--man=no",
                                unit("rumor.service"),
                                unit("rumor-apply.service"),
                                watch,
                                files))
                .isEmpty();
    }

    @Test
    void noJobStartsBeforeTheHostHasASecret() throws IOException {
        for (String each : List.of("rumor-apply", "rumor-files@", "rumor-watch@")) {
            assertThat(Checkout.read("deploy/systemd/" + each + ".service"))
                    .contains("\nExecStartPre=-rumor init /etc/rumor\n");
        }
    }

    @Test
    void theServiceIsSandboxed() throws IOException {
        assertThat(ExternalTool.required("systemd-analyze")
                        .run(
                                "",
                                "security",
                                "--offline=true",
                                "--no-pager",
                                "--threshold=" + MAX_EXPOSURE,
                                unit("rumor.service")))
                .contains("Overall exposure level for rumor.service");
    }

    /// Returns the path of a copy of the unit that starts the program of this checkout, because
    /// `systemd-analyze` checks that the program exists.
    private String unit(String name) throws IOException {
        String unit = Checkout.read("deploy/systemd/" + name);
        assertThat(unit).contains("\nExecStart=rumor ");
        Path file = directory.resolve(name);
        Files.writeString(
                file,
                unit.replaceAll("(ExecStart=|ExecStartPre=[-+])rumor ", "$1" + Checkout.ROOT.resolve("rumor") + " "));
        return file.toString();
    }
}
