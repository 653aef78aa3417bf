package dev.rumor.trial.fleet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A file system for the data directory of one daemon, which another program can fill.
@NullMarked
record SmallDisk(Daemon daemon) {

    private Path root() {
        return daemon.installation.directory().resolve(daemon.name + ".disk");
    }

    /// Call this before the first start.
    void mount() throws IOException, InterruptedException {
        String script =
                "mkdir -p $0 $1; mount -t tmpfs -o size=256m disk $0; mkdir -m 700 $0/data; mount --bind $0/data $1";
        Commands.run(
                "",
                List.of("sh", "-ec", script, root().toString(), daemon.data().toString()));
    }

    /// Returns the file that takes the space.
    Path fill() throws IOException, InterruptedException {
        Path file = root().resolve("other-program.log");
        Commands.run("", List.of("sh", "-c", "! cat /dev/zero >>$0", file.toString()));
        return file;
    }
}
