package dev.rumor.workbench.nodes;

import dev.rumor.workbench.NodeUnderTest;
import dev.rumor.workbench.TestWorkload;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Runs [FloodingNode] as a process.
final class StdioMain implements NodeUnderTest.Environment {

    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);

    private StdioMain() {}

    /// @param args the name of a [TestWorkload] constant
    public static void main(String[] args) throws IOException {
        StdioMain environment = new StdioMain();
        FloodingNode node = new FloodingNode(TestWorkload.valueOf(args[0]));
        node.start(environment);
        try (var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String received = line;
                environment.post(() -> node.receive(() -> received));
            }
        }
        environment.loop.shutdownNow();
    }

    @Override
    public void started() {}

    @Override
    public Runnable parse(String line) {
        return () -> out.println(line);
    }

    @Override
    public void exited(String reason) {}

    @Override
    public long now() {
        return System.nanoTime();
    }

    @Override
    public void after(Duration delay, Runnable action) {
        loop.schedule(action, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public void post(Runnable action) {
        loop.execute(action);
    }
}
