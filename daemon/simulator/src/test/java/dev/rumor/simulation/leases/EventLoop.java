package dev.rumor.simulation.leases;

import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.links.KnownMembers;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.query.QueryHost;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.network.MessageSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Runs the tasks of one [Daemon], but none while its process is paused, and none after its end.
final class EventLoop implements QueryHost {

    private final LeaseCluster cluster;
    private final SimulatedHost host;
    private final List<Runnable> missed = new ArrayList<>();
    private boolean hasEnded;

    EventLoop(LeaseCluster cluster, SimulatedHost host) {
        this.cluster = cluster;
        this.host = host;
    }

    void post(Runnable task) {
        after(0, task);
    }

    void after(long nanos, Runnable task) {
        cluster.simulation.scheduleAfter(Duration.ofNanos(nanos), () -> run(task));
    }

    private void run(Runnable task) {
        if (host.isPaused()) {
            missed.add(task);
        } else if (!hasEnded) {
            task.run();
        }
    }

    /// A thawed daemon can run its timers before or after it reads from its peers.
    void resumed() {
        List<Runnable> tasks = List.copyOf(missed);
        missed.clear();
        tasks.forEach(cluster.random.nextBoolean() ? this::run : this::post);
    }

    void end() {
        hasEnded = true;
    }

    @Override
    public String cluster() {
        return host.settings().cluster();
    }

    @Override
    public Status status() {
        return host.status();
    }

    @Override
    public KnownMembers members() {
        return host.node().knownMembers();
    }

    @Override
    public void send(List<Long> links, Message message) {
        int bytes = MessageSize.of(message);
        host.connections().stream()
                .filter(each -> links.contains(each.number()))
                .forEach(each -> each.send(host, message, bytes));
    }

    @Override
    public long nanos() {
        return cluster.now();
    }

    @Override
    public Runnable schedule(long delayNanos, Runnable task) {
        boolean[] isCancelled = {false};
        after(delayNanos, () -> {
            if (!isCancelled[0]) {
                task.run();
            }
        });
        return () -> isCancelled[0] = true;
    }

    @Override
    public long randomId() {
        return cluster.random.nextLong();
    }

    @Override
    public @Nullable Signatures signatures() {
        return null;
    }

    /// Only signatures need it.
    @Override
    public String digest(byte[] content) {
        return "";
    }
}
