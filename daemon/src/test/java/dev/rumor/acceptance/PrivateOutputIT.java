package dev.rumor.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A shell redirects the output of the launcher to files.
class PrivateOutputIT {

    private static final String TOKEN = "rumor token --as ops --allow admin --secret-file secret --access-file access";

    @TempDir
    private Path directory;

    private List<String> sh(String script) {
        String start = "set -e; cd '%s'; umask 022; rumor() { '%s' \"$@\"; }\n".formatted(directory, Program.LAUNCHER);
        try (Program shell = Program.start(directory, "sh", "-c", start + script)) {
            assertThat(shell.exitCode()).as(() -> shell.errorLines().toString()).isZero();
            return shell.errorLines();
        }
    }

    private void assertMode(String mode, String... names) throws IOException {
        for (String name : names) {
            assertThat(directory.resolve(name)).isNotEmptyFile();
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(name))))
                    .as(name)
                    .isEqualTo(mode);
        }
    }

    @Test
    void eachFileWithASecretIsPrivate() throws IOException {
        sh("rumor secret >secret; " + TOKEN + " >ops; (umask 027; rumor token --signer >signer)");
        int port = DaemonProcess.freePorts(1).getFirst();
        String[] security = {
            "--secret-file=" + directory.resolve("secret"), "--access-file=" + directory.resolve("access")
        };
        try (DaemonProcess daemon = new DaemonProcess(directory, "n1", port, List.of(), security).start()) {
            daemon.awaitReady();
            sh("export RUMOR_TOKEN_FILE=ops RUMOR_NODE=" + daemon.address()
                    + "; rumor access grant web --allow 'get *' --timeout 2m >web"
                    + "; rumor backup - --timeout 2m >backup");
        }

        assertMode("rw-------", "secret", "ops", "signer", "web", "backup");
    }

    @Test
    void aChosenGroupAndOtherOutputRemain() throws IOException {
        sh("rumor secret | cat >piped; cp piped shared; chmod 640 shared; rumor secret >>shared");

        assertMode("rw-r--r--", "piped");
        assertMode("rw-r-----", "shared");
    }

    /// Nobody can change the permissions of the name of a process, not even root.
    @Test
    @EnabledOnOs(OS.LINUX)
    void nothingIsGrantedIfTheFileStaysReadable() {
        List<String> errors = sh("rumor secret >secret; if " + TOKEN + " >/proc/$$/comm; then exit 1; fi");

        assertThat(errors.toString()).contains("other users can access the output file", "use a file of your own");
        assertThat(directory.resolve("access")).doesNotExist();
    }
}
