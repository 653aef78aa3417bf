package dev.rumor.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Prints the CPU time of each test class on Linux. The elapsed time does not show the cost of a class, because other
/// JVMs run at the same time. Child processes count when they have ended; containers do not count.
public final class CpuTimeReport implements BeforeAllCallback, AfterAllCallback {

    private static final Path STAT = Path.of("/proc/self/stat");
    private static final double TICKS_PER_SECOND = 100;

    private record Times(double own, double children, double elapsed) {
        static Times now() throws IOException {
            String stat = Files.readString(STAT);
            // utime, stime, cutime and cstime in proc_pid_stat(5)
            double[] seconds = Stream.of(
                            stat.substring(stat.lastIndexOf(") ") + 2).split(" "))
                    .skip(11)
                    .limit(4)
                    .mapToDouble(ticks -> Long.parseLong(ticks) / TICKS_PER_SECOND)
                    .toArray();
            return new Times(seconds[0] + seconds[1], seconds[2] + seconds[3], System.nanoTime() / 1e9);
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        if (Files.exists(STAT) && context.getEnclosingTestClasses().isEmpty()) {
            context.getStore(ExtensionContext.Namespace.GLOBAL).put(Times.class, Times.now());
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (context.getStore(ExtensionContext.Namespace.GLOBAL).remove(Times.class) instanceof Times start) {
            Times end = Times.now();
            double children = end.children - start.children;
            System.out.println(String.format(
                    Locale.ROOT,
                    "CPU %.1f s (children %.1f s, elapsed %.1f s) %s",
                    end.own - start.own + children,
                    children,
                    end.elapsed - start.elapsed,
                    context.getRequiredTestClass().getName()));
        }
    }
}
