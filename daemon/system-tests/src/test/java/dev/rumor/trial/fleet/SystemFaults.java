package dev.rumor.trial.fleet;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/// Faults of the disk and the clock of one daemon, from the preloaded library `faults.c`. A frozen file system needs
/// privileges, a file system with open files cannot be mounted read-only, and namespaces share the time of day.
@NullMarked
record SystemFaults(Path flags) {

    /// The library uses the same names. A wrong clock differs by an hour.
    enum Fault {
        HANGING_DISK,
        READ_ONLY_DISK,
        CLOCK_AHEAD,
        CLOCK_BEHIND
    }

    static SystemFaults of(Daemon daemon) {
        return new SystemFaults(daemon.installation.directory().resolve(daemon.name + ".faults"));
    }

    /// Takes effect at the next start of the daemon.
    static SystemFaults install(Daemon daemon) throws IOException, InterruptedException {
        SystemFaults faults = of(daemon);
        String library =
                Files.createDirectories(faults.flags).resolve("faults.so").toString();
        String data = "-DDATA=\"" + daemon.data() + "\"";
        String flags = "-DFLAGS=\"" + faults.flags + "\"";
        try (InputStream source = Objects.requireNonNull(SystemFaults.class.getResourceAsStream("faults.c"))) {
            Commands.run(
                    new String(source.readAllBytes(), UTF_8),
                    List.of("gcc", "-shared", "-fPIC", data, flags, "-xc", "-o", library, "-", "-ldl"));
        }
        daemon.addVariable("LD_PRELOAD", library);
        return faults;
    }

    /// Returns the file whose deletion ends the fault.
    Path begin(Fault fault) throws IOException {
        return Files.createFile(flags.resolve(fault.name()));
    }

    void changeBootId() throws IOException {
        Files.writeString(flags.resolve("boot_id"), UUID.randomUUID() + "\n");
    }
}
