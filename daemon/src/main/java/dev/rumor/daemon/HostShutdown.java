package dev.rumor.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Finds out whether a signal stops only this process or the whole machine. Only systemd can say this.
@NullMarked
final class HostShutdown {

    /// Exists if the machine runs systemd, see sd_booted(3).
    private static final Path SYSTEMD = Path.of("/run/systemd/system");

    private static final int TIMEOUT_SECONDS = 1;

    private HostShutdown() {}

    static boolean isInProgress() {
        return Files.isDirectory(SYSTEMD) && printsStopping(List.of("systemctl", "is-system-running"));
    }

    /// Without an answer, the stop counts as a restart, which only keeps the instances a little longer.
    static boolean printsStopping(List<String> command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                return process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        && new String(process.getInputStream().readAllBytes(), UTF_8)
                                .strip()
                                .equals("stopping");
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException unavailable) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
