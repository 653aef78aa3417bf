package dev.rumor.acceptance;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// The JVM options that the launcher gives to the program. Tests ask the launcher, so that they run what users run.
public final class JavaOptions {

    private static final Map<String, List<String>> PRINTED = new ConcurrentHashMap<>();

    private JavaOptions() {}

    public static List<String> of(String command) {
        return PRINTED.computeIfAbsent(command, JavaOptions::askLauncher);
    }

    /// The command line of the program. As in the image, the commands of a client get the options of a daemon.
    ///
    /// @param overrides JVM options that replace those of the launcher
    public static List<String> command(List<String> overrides, List<String> arguments) {
        return Stream.of(
                        List.of(Path.of(System.getProperty("java.home"), "bin", "java")
                                .toString()),
                        of(arguments.indexOf("maelstrom") == 0 ? "maelstrom" : "daemon"),
                        overrides,
                        List.of("-cp", Program.HOME + "/target/rumor.jar", "dev.rumor.Main"),
                        arguments)
                .flatMap(List::stream)
                .toList();
    }

    private static List<String> askLauncher(String command) {
        ProcessBuilder builder = new ProcessBuilder("sh", Program.LAUNCHER.toString(), "java-options", command)
                .redirectErrorStream(true);
        builder.environment().remove("RUMOR_JAVA_OPTS");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        try {
            Process launcher = builder.start();
            List<String> lines = launcher.inputReader().lines().toList();
            if (launcher.onExit().join().exitValue() != 0) {
                throw new IllegalStateException("the launcher has failed: " + lines);
            }
            return lines;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
