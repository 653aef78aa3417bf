package dev.rumor.trial.fleet;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/// Runs a Java program as the first process of new user, network, mount and process namespaces. Its network has no
/// connection to this machine. When it ends, the kernel kills its other processes and removes its interfaces, rules
/// and files. So nothing remains, even if the trial is killed.
public final class Sandbox {

    /// A private file system in memory. Real hosts do not share a disk.
    static final Path FILES = Path.of("/dev/shm");

    private static final String UNSHARE = "unshare --map-root-user --net --mount --pid --mount-proc --kill-child";
    private static final String SETUP = "mount -t tmpfs tmpfs " + FILES + "; ip link set lo up; exec \"$@\"";
    private static final String MARK = "fleet.sandbox";
    private static final int EXIT_SECONDS = 20;

    private Sandbox() {}

    static boolean isInside() {
        return Boolean.getBoolean(MARK);
    }

    /// Copies the output of the program, and returns its exit code.
    public static int run(Class<?> main, List<String> arguments, PrintWriter out)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(UNSHARE.split(" ")));
        command.addAll(List.of("sh", "-ec", SETUP, "sandbox", Commands.JAVA, "-D" + MARK + "=true", "-Xmx512m"));
        command.addAll(Host.SMALL_JVM);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(arguments);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("RUMOR_") || name.startsWith("CONSUL_"));
        builder.environment().put("PATH", Commands.PATH);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process process = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(process)));
        Thread copier = Thread.ofPlatform().daemon().start(() -> copy(process, out));
        try {
            int exitCode = process.waitFor();
            copier.join();
            return exitCode;
        } finally {
            stop(process);
        }
    }

    /// Ends the program in the sandbox when its standard input closes, which also happens if its parent is killed.
    public static void endWithParent() {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                System.in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException closed) {
                // The parent is gone in this case too.
            }
            Runtime.getRuntime().halt(1);
        });
    }

    private static void copy(Process process, PrintWriter out) {
        process.inputReader().lines().forEach(line -> {
            out.println(line);
            out.flush();
        });
    }

    private static void stop(Process process) {
        try {
            process.getOutputStream().close();
            process.waitFor(EXIT_SECONDS, TimeUnit.SECONDS);
        } catch (IOException closed) {
            // The program has ended already.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            process.destroyForcibly();
        }
    }
}
