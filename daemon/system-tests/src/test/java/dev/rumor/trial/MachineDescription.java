package dev.rumor.trial;

import dev.rumor.bench.Environment;
import java.nio.file.Path;

/// The machine that a measurement runs on.
public final class MachineDescription {

    private MachineDescription() {}

    /// Describes the machine, the JVM and the file system of the directory.
    public static String of(Path directory) {
        Environment environment = Environment.current();
        return environment.machine() + ", " + Environment.fileSystem(directory) + ", " + environment.virtualMachine();
    }
}
