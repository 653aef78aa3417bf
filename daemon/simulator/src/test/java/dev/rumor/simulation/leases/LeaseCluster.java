package dev.rumor.simulation.leases;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.network.Partition;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.entry.StateEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A simulation with a [Daemon] for each running node, and the actions of applications and operators.
final class LeaseCluster implements SimulationObserver {

    static final long MILLI = 1_000_000;
    static final long SECOND = 1_000 * MILLI;

    final Simulation simulation;
    final SplittableRandom random;
    final Paths paths;
    final LeaseChecker checker = new LeaseChecker(this);
    final Figures figures = new Figures();
    final List<Program> programs = new ArrayList<>();

    /// The hosts that have started, and are not destroyed.
    final List<SimulatedHost> hosts = new ArrayList<>();

    /// The names of the hosts that were removed or destroyed.
    final Set<String> formerMembers = new HashSet<>();

    /// See [Questions].
    final List<Object> contents = new ArrayList<>();

    private final @Nullable Daemon[] daemons;
    private final Map<String, SimulatedHost> byName = new HashMap<>();
    private final Map<SimulatedDisk, Daemon.Files> files = new IdentityHashMap<>();
    private final @Nullable Consumer<String> trace;
    private Partition partition = Partition.NONE;
    private Consumer<Removal> removalListener = _ -> {};
    private boolean hasOverload;
    private int waits;

    LeaseCluster(SimulationOptions options, @Nullable Consumer<String> trace) {
        this.trace = trace;
        simulation = new Simulation(options);
        random = new SplittableRandom(~options.seed());
        paths = new Paths(simulation);
        daemons = new Daemon[options.hosts()];
        simulation.hosts().forEach(each -> byName.put(each.name(), each));
        simulation.useKeys();
        simulation.observe(this);
    }

    // --- state

    long now() {
        return simulation.now();
    }

    String time() {
        return String.format(Locale.ROOT, "%.3f s", now() / 1e9);
    }

    void trace(Supplier<String> text) {
        if (trace != null) {
            trace.accept(time() + "  " + text.get());
        }
    }

    SimulatedHost host(String name) {
        return byName.get(name);
    }

    @Nullable
    Daemon daemon(SimulatedHost host) {
        return daemons[host.number()];
    }

    List<SimulatedHost> running() {
        return hosts.stream().filter(SimulatedHost::isUp).toList();
    }

    boolean wasReady(SimulatedHost host) {
        return files.containsKey(host.disk()) && files.get(host.disk()).wasReady;
    }

    boolean hasOverload() {
        return hasOverload;
    }

    <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    // --- time

    void run(long nanos) {
        simulation.run(Duration.ofNanos(nanos));
    }

    /// Returns whether the condition has become true within this time.
    boolean runUntil(long nanos, BooleanSupplier condition) {
        long end = now() + nanos;
        while (!condition.getAsBoolean() && now() < end) {
            run(50 * MILLI);
        }
        return condition.getAsBoolean();
    }

    void after(long nanos, Runnable task) {
        simulation.scheduleAfter(Duration.ofNanos(nanos), task);
    }

    // --- applications

    void startProgram(SimulatedHost host, Kind kind) {
        programs.add(new Program(this, host, kind));
        trace(() -> programs.getLast() + " starts");
    }

    void endProgram(Program program, boolean givesWord) {
        trace(() -> program + " ends");
        program.end(givesWord);
        programs.remove(program);
    }

    /// Does nothing on a host that is down or paused.
    @Nullable
    Wait startWait(SimulatedHost host, boolean isPurge, long nanos) {
        Daemon daemon = daemon(host);
        return daemon == null || host.isPaused() ? null : new Wait(waits++, daemon, isPurge, nanos);
    }

    // --- operators

    /// The seeds are all other hosts, or a few of them in a large cluster.
    void start(SimulatedHost host) {
        if (!hosts.contains(host)) {
            hosts.add(host);
        }
        boolean isKnown = simulation.options().existingCluster() && host.starts() == 0;
        host.start();
        if (!isKnown) {
            addSeeds(host);
        }
    }

    void addSeeds(SimulatedHost host) {
        for (SimulatedHost other : hosts) {
            if (other != host && random.nextInt(hosts.size()) < 8) {
                host.addSeed(other);
            }
        }
    }

    /// @param nanos how long the daemon waits for the word of its caches
    void stop(SimulatedHost host, long nanos) {
        Daemon daemon = daemon(host);
        if (daemon != null) {
            daemon.stop(nanos, host::stop);
        }
    }

    void leave(SimulatedHost host, long nanos) {
        Daemon daemon = daemon(host);
        if (daemon != null) {
            daemon.stop(nanos, () -> {
                host.leave(Duration.ofSeconds(2));
                daemon.loop.after(5 * SECOND, daemon::remain);
            });
        }
    }

    /// The host, its disk and its programs are gone for good.
    void destroy(SimulatedHost host) {
        host.powerOff();
        hosts.remove(host);
        formerMembers.add(host.name());
        List.copyOf(programs).stream().filter(each -> each.host == host).forEach(each -> endProgram(each, false));
    }

    void evict(SimulatedHost on, SimulatedHost other, boolean isForced) {
        Daemon daemon = daemon(on);
        if (daemon != null) {
            daemon.loop.post(() -> {
                if (isForced || daemon.leases.isInTerm()) {
                    on.evict(other, isForced);
                }
                if (isForced) {
                    daemon.leases.confirmRemovals();
                }
            });
        }
    }

    // --- faults

    void partition(Partition next, String description) {
        partition = next;
        simulation.partition(next, description);
        paths.update(next);
    }

    void overload(SimulatedHost host, Delay delay) {
        hasOverload = true;
        host.setLoopDelay(delay);
    }

    /// The listener runs before the node sends the removal.
    void onRemoval(Consumer<Removal> listener) {
        removalListener = listener;
    }

    // --- events

    @Override
    public void processStarted(SimulatedHost host) {
        trace(() -> host + " starts");
        daemons[host.number()] = new Daemon(this, host, files.computeIfAbsent(host.disk(), _ -> new Daemon.Files()));
        paths.update(partition);
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        trace(() -> host + " ends " + reason);
        withDaemon(host, Daemon::ended);
        daemons[host.number()] = null;
        paths.update(partition);
    }

    private void withDaemon(SimulatedHost host, Consumer<Daemon> action) {
        Daemon daemon = daemon(host);
        if (daemon != null) {
            action.accept(daemon);
        }
    }

    @Override
    public void processResumed(SimulatedHost host) {
        withDaemon(host, daemon -> daemon.loop.resumed());
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        withDaemon(host, daemon -> daemon.handled(event));
        for (int k = 0; k < effects.size(); k++) {
            if (effects.get(k) instanceof Effect.SaveEntry(Entry entry) && entry instanceof Removal removal) {
                trace(() -> host + " knows: " + removal.origin() + " " + removal.reason() + " " + removal.storedUpTo());
                formerMembers.add(removal.origin().name());
                removalListener.accept(removal);
            } else if (effects.get(k) instanceof Effect.Ready ready) {
                trace(() -> host + " is " + ready.origin());
            }
        }
    }

    @Override
    public void keysChanged(SimulatedHost host, List<StateEvent> events) {
        withDaemon(host, daemon -> daemon.keysChanged(events));
    }

    @Override
    public void readinessChanged(SimulatedHost host, boolean isReady) {
        trace(() -> host + (isReady ? " is ready" : " is not ready"));
        withDaemon(host, daemon -> daemon.readinessChanged(isReady));
    }

    @Override
    public void faultInjected(String description) {
        if (!description.contains("synchronise the clocks")) {
            trace(() -> "* " + description);
        }
    }
}
