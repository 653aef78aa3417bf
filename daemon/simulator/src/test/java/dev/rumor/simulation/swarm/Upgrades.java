package dev.rumor.simulation.swarm;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.message.Message;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.script.Action;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/// An operator who upgrades hosts from the previous release while faults occur. The operator also holds the
/// cluster version back, and returns to the old release, even if it is too late for this.
///
/// A host must never use a version that its software does not allow, accept a peer whose release lacks its version, or
/// send records before it has stated its version. At the end, all hosts must have the new cluster version.
final class Upgrades implements SimulationObserver {

    static final String CURRENT = Simulation.SOFTWARE;

    /// Two idle members compare their lists after at most 16 s.
    private static final int MAX_SECONDS_TO_RISE = 60;

    private final Simulation simulation;
    private final Player player;
    private final SplittableRandom random;

    /// One of this number of steps installs a release.
    private final int stepsPerChange;

    private record Connection(SimulatedHost host, long link) {}

    /// The version of each process, at the current effect.
    private final Map<SimulatedHost, ClusterVersion> versions = new HashMap<>();

    private final Map<Connection, ClusterVersion> statedVersions = new HashMap<>();
    private final Map<Connection, ClusterVersion> peerReleases = new HashMap<>();

    private int next;

    Upgrades(Simulation simulation, Player player, SplittableRandom random, int steps) {
        this.simulation = simulation;
        this.player = player;
        this.random = random;
        this.stepsPerChange = 1 + random.nextInt(1 + steps / simulation.hosts().size());
        int oldOfFour = 1 + random.nextInt(4);
        simulation
                .hosts()
                .forEach(host -> player.proposeIf(random.nextInt(4) < oldOfFour, Verb.INSTALL, host, "previous"));
        player.script()
                .all(Verb.INSTALL)
                .forEach(action -> simulation.host(action.host(0)).install(software(action)));
        player.on(Verb.UPGRADE, action -> restart(simulation.host(action.host(0)), software(action)));
    }

    private static String software(Action action) {
        String release = release(action.word(1));
        return action.option("held-at")
                .map(held -> ClusterVersion.supportedBy(release(held)).asLimitOf(release))
                .orElse(release);
    }

    private static String release(String word) {
        return word.replace("current", CURRENT).replace("previous", Simulation.PREVIOUS_SOFTWARE);
    }

    void step() {
        if (random.nextInt(stepsPerChange) == 0) {
            SimulatedHost host = simulation.host(next++ % simulation.hosts().size());
            int choice = random.nextInt(8);
            player.perform(
                    Verb.UPGRADE,
                    host,
                    choice == 0 ? "previous" : "current",
                    Values.option("held-at", choice == 1 ? "previous" : null));
        }
    }

    private static void restart(SimulatedHost host, String software) {
        host.install(software);
        if (host.settings() != null && !host.settings().software().equals(software)) {
            host.stop();
            host.start();
        }
    }

    /// Part of the repair: hosts that the cluster refuses need the upgrade.
    void upgradeAll() {
        simulation.hosts().forEach(host -> restart(host, CURRENT));
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        if (event instanceof Event.Started started) {
            versions.put(host, started.clusterVersion());
        } else if (event instanceof Event.Received(long link, Message.Hello hello)) {
            peerReleases.put(new Connection(host, link), ClusterVersion.supportedBy(hello.software()));
        }
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.SaveClusterVersion(ClusterVersion version) -> raised(host, version);
                case Effect.Send(List<Long> links, Message.Hello hello) ->
                    links.forEach(link -> statedVersions.put(new Connection(host, link), hello.clusterVersion()));
                case Effect.Accept accept -> check(peerReleases, host, accept.link(), "accepts a peer of release");
                case Effect.SendRuns runs ->
                    runs.links().forEach(link -> check(statedVersions, host, link, "sends records after stating"));
                default -> {}
            }
        }
    }

    private void raised(SimulatedHost host, ClusterVersion version) {
        String software = host.settings().software();
        Violation.unless(
                !ClusterVersion.allowedBy(software).isBefore(version)
                        && host.disk().clusterVersion().isBefore(version),
                "%s runs %s, but changes its cluster version to %s",
                host,
                software,
                version);
        versions.put(host, version);
    }

    private void check(Map<Connection, ClusterVersion> byConnection, SimulatedHost host, long link, String action) {
        ClusterVersion found = byConnection.get(new Connection(host, link));
        Violation.unless(
                !found.isBefore(versions.get(host)),
                "%s has the cluster version %s, but %s %s",
                host,
                versions.get(host),
                action,
                found);
    }

    void finish() {
        for (int seconds = 0; !notRisen().isEmpty(); seconds++) {
            Violation.unless(seconds < MAX_SECONDS_TO_RISE, "the cluster version has not risen on %s", notRisen());
            simulation.run(Duration.ofSeconds(1));
        }
    }

    private List<SimulatedHost> notRisen() {
        return simulation.hosts().stream()
                .filter(host -> host.disk().clusterVersion().isBefore(ClusterVersion.supportedBy(CURRENT)))
                .toList();
    }
}
