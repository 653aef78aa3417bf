package dev.rumor.simulation.services;

import dev.rumor.protocol.Event;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.health.HealthAnnouncer;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.health.HealthNotice.Item;
import dev.rumor.protocol.health.HealthNotice.State;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Lifetime;
import dev.rumor.state.entry.SystemKeys;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/// The applications of one host, and a model of their checks. Like a daemon, it stores each result in an owned entry,
/// and lets the [HealthAnnouncer] announce the results that the map lacks.
final class Instances {

    static final int COUNT = 2;
    static final Duration INTERVAL = Duration.ofSeconds(1);

    final SimulatedHost host;

    private final Simulation simulation;
    private final boolean[] works = {true, true};
    private final long[] changedAt = new long[COUNT];
    private final String[] keys = new String[COUNT];
    private final State[] results = new State[COUNT];

    /// The result and the stored state that the announcer has last received.
    private final Object[] compared = new Object[COUNT];

    private HealthAnnouncer announcer;
    private HealthNotice published = HealthNotice.NONE;
    private boolean hasAllChecks;
    private long nextCheck;

    Instances(Simulation simulation, SimulatedHost host) {
        this.simulation = simulation;
        this.host = host;
        Arrays.setAll(keys, instance -> SystemKeys.ownedBy(host.name(), "services/" + instance));
        Arrays.fill(results, State.CRITICAL);
    }

    /// Starts the process of the host.
    void start(boolean isReboot) {
        host.start();
        if (isReboot) {
            Arrays.fill(results, State.CRITICAL);
            published = published.withoutEvidence();
        }
        announcer = new HealthAnnouncer(published, simulation.now());
        hasAllChecks = false;
        Arrays.fill(compared, null);
        host.handle(new Event.HealthChanged(published));
    }

    void setWorking(int instance, boolean isWorking) {
        if (works[instance] != isWorking) {
            works[instance] = isWorking;
            changedAt[instance] = simulation.now();
        }
    }

    boolean works(int instance) {
        return works[instance];
    }

    Duration unchangedFor(int instance) {
        return Duration.ofNanos(simulation.now() - changedAt[instance]);
    }

    void step() {
        if (!host.isUp()
                || host.isPaused()
                || !host.replica().isReady() && !host.replica().phase().isTooSmall()) {
            return;
        }
        long now = simulation.now();
        if (!hasAllChecks && !host.replica().isReady()) {
            announcer.mayLackChecks();
        }
        boolean isDue = now >= nextCheck;
        nextCheck = isDue ? now + INTERVAL.toNanos() : nextCheck;
        for (int instance = 0; instance < COUNT; instance++) {
            if (isDue) {
                check(instance);
            }
            compare(instance);
        }
        if (!hasAllChecks && host.replica().isReady()) {
            hasAllChecks = true;
            announcer.allChecksRun(now);
        }
        HealthNotice notice = announcer.notice(now);
        if (!notice.equals(published)) {
            published = notice;
            host.handle(new Event.HealthChanged(notice));
        }
    }

    private void check(int instance) {
        results[instance] = works[instance] ? State.PASSING : State.CRITICAL;
        if (storedAt(host, instance) != results[instance]) {
            host.write(List.of(Draft.put(keys[instance], new byte[] {(byte) results[instance].ordinal()})
                    .with(Lifetime.WHILE_UP)));
        }
    }

    private void compare(int instance) {
        State stored = storedAt(host, instance);
        List<State> pair = List.of(results[instance], stored);
        if (!pair.equals(compared[instance])) {
            compared[instance] = pair;
            announcer.set(new Item(instance, results[instance], ""), stored == results[instance], simulation.now());
        }
    }

    private State storedAt(SimulatedHost viewer, int instance) {
        KeyEntry entry = viewer.replica().map().find(keys[instance]);
        return entry == null || !entry.isVisible() ? State.REMOVED : State.values()[entry.value()[0]];
    }

    /// Whether DNS on another host would answer with this instance.
    ///
    /// @param member this host in the member list of the viewer
    boolean isListedAt(SimulatedHost viewer, MemberStatus member, int instance) {
        State stored = storedAt(viewer, instance);
        return stored != State.REMOVED
                && member.reachability() != Reachability.ABSENT
                && member.health().findResult(instance).map(Item::state).orElse(stored) == State.PASSING;
    }
}
