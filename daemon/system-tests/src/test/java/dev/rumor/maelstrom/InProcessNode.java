package dev.rumor.maelstrom;

import dev.rumor.host.ProtocolNode;
import dev.rumor.workbench.NodeUnderTest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Supplier;

/// Runs Rumor's Maelstrom host inside the process and the virtual time of the workbench.
public final class InProcessNode implements NodeUnderTest {

    private static final long WALL_MILLIS = 1_700_000_000_000L;

    private final MaelstromHost.Options options;
    private final long seed;
    private MaelstromHost host;
    private Environment environment;
    private long alarm = Long.MAX_VALUE;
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
        host = new MaelstromHost(
                options,
                WALL_MILLIS,
                settings -> new ProtocolNode(settings, new SplittableRandom(seed)),
                environment::send,
                line -> {});
        environment.started();
    }

    @Override
    public void receive(Supplier<String> line) {
        if (!isKilled) {
            host.receive(line.get(), environment.now());
            setAlarm();
        }
    }

    private void setAlarm() {
        long next = host.nextAlarm();
        if (next != alarm && next != Long.MAX_VALUE) {
            environment.after(Duration.ofNanos(Math.max(0, next - environment.now())), () -> wake(next));
        }
        alarm = next;
    }

    private void wake(long time) {
        if (!isKilled && time == alarm) {
            alarm = Long.MAX_VALUE;
            host.wake(environment.now());
            setAlarm();
        }
    }

    @Override
    public void kill() {
        isKilled = true;
    }
}
