package dev.rumor.maelstrom;

import dev.rumor.host.ProtocolNode;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.workbench.NodeUnderTest;
import java.time.Duration;
import java.util.LinkedList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/// Runs Rumor's Maelstrom host inside the process and the virtual time of the workbench.
public final class InProcessNode implements NodeUnderTest {

    private static final long WALL_MILLIS = 1_700_000_000_000L;

    /// The CPU time for a line of input or output, or for an event of the protocol.
    private static final long STEP_NANOS = 100_000;

    private final MaelstromHost.Options options;
    private final long seed;
    private final List<LineQueue.Line> lines = new LinkedList<>();
    private InputDelays delays;
    private Environment environment;
    private long alarm = Long.MAX_VALUE;
    private double cpuShare = 1;
    private long steps;
    private long busyUntil;
    private boolean isKilled;

    private InProcessNode(Duration deliveryBudget, long seed) {
        this.options = new MaelstromHost.Options(Optional.empty(), deliveryBudget, Duration.ofSeconds(1), 3);
        this.seed = seed;
    }

    /// Returns a function that creates a node by its name, with the options of `rumor maelstrom`. Supports only
    /// `--delivery-budget`, in ms or s.
    public static Function<String, NodeUnderTest> nodes(List<String> arguments, long seed) {
        int budget = arguments.indexOf("--delivery-budget");
        String text = budget < 0 ? "0s" : arguments.get(budget + 1);
        Duration delivery = text.endsWith("ms")
                ? Duration.ofMillis(Long.parseLong(text.substring(0, text.length() - 2)))
                : Duration.ofSeconds(Long.parseLong(text.substring(0, text.length() - 1)));
        return name -> new InProcessNode(delivery, 31 * seed + name.hashCode());
    }

    @Override
    public void start(Environment newEnvironment) {
        environment = newEnvironment;
        delays = new InputDelays(new MaelstromHost(options, WALL_MILLIS, this::countingNode, this::send, line -> {}));
        environment.started();
    }

    private ProtocolNode countingNode(Settings settings) {
        return new ProtocolNode(settings, new SplittableRandom(seed)) {
            @Override
            public List<Effect> handle(Event event, long now) {
                steps++;
                return super.handle(event, now);
            }
        };
    }

    private void send(String line) {
        steps++;
        environment.send(line);
    }

    @Override
    public void receive(Supplier<String> line) {
        lines.add(new LineQueue.Line(line.get(), environment.now()));
        run();
    }

    @Override
    public void limitCpu(double share) {
        if (cpuShare == 0) {
            // A stopped process reads no lines either.
            lines.replaceAll(line -> new LineQueue.Line(line.text(), environment.now()));
        }
        cpuShare = share;
        busyUntil = environment.now();
        run();
    }

    /// Does the same as [MaelstromProcess]. The work takes time only while the CPU is limited.
    private void run() {
        if (isKilled || cpuShare == 0) {
            return;
        }
        long now = environment.now();
        while (now >= busyUntil && (!lines.isEmpty() || now >= delays.nextTurn())) {
            steps = 1;
            if (lines.isEmpty()) {
                delays.idle(now);
            } else {
                LineQueue.Line line = lines.removeFirst();
                delays.receive(line.text(), line.nanos(), now);
            }
            busyUntil = now + (cpuShare == 1 ? 0 : (long) (steps * STEP_NANOS / cpuShare));
        }
        long next = lines.isEmpty() ? Math.max(busyUntil, delays.nextTurn()) : busyUntil;
        if (next != alarm) {
            alarm = next;
            environment.after(Duration.ofNanos(next - now), () -> {
                if (alarm == next) {
                    run();
                }
            });
        }
    }

    @Override
    public void kill() {
        isKilled = true;
    }
}
