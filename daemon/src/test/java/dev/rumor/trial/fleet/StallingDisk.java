package dev.rumor.trial.fleet;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Blocks each sync of one daemon while a file exists. A frozen file system would be closer to a real fault, but it
/// needs privileges, and its processes cannot be killed.
record StallingDisk(Path flag) {

    private static final String SOURCE = """
        #include <sys/syscall.h>
        #include <unistd.h>
        static void await_disk(void) { while (access("%s", F_OK) == 0) usleep(50000); }
        int fsync(int fd) { await_disk(); return syscall(SYS_fsync, fd); }
        int fdatasync(int fd) { await_disk(); return syscall(SYS_fdatasync, fd); }
        """;

    /// Takes effect at the next start of the daemon.
    static StallingDisk install(Daemon daemon) throws IOException, InterruptedException {
        Path flag = daemon.installation.directory().resolve(daemon.name + ".stalled");
        String library = flag + ".so";
        Commands.run(SOURCE.formatted(flag), List.of("gcc", "-shared", "-fPIC", "-xc", "-o", library, "-"));
        daemon.addVariable("LD_PRELOAD", library);
        return new StallingDisk(flag);
    }

    void stall() throws IOException {
        Files.createFile(flag);
    }

    void resume() throws IOException {
        Files.deleteIfExists(flag);
    }
}
