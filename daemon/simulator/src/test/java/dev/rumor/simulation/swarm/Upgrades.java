package dev.rumor.simulation.swarm;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.version.ClusterVersion;
import dev.rumor.simulation.Release02;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.script.Action;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/// An operator who upgrades hosts from the releases 0.2 to 0.4 while faults occur. The operator also holds the
/// cluster version back, and returns to the old release, even if it is too late for this.
///
/// A host of release 0.2 must never store a change of keys that it cannot decode. At the end, all hosts must have
/// the new cluster version.
final class Upgrades implements SimulationObserver {

    static final String CURRENT = Simulation.SOFTWARE;
    static final String RELEASE_0_3 = "0.3.0";
    private static final String RELEASE_0_4 = "0.4.0";

    /// Two idle members compare their lists after at most 16 s.
    private static final int MAX_SECONDS_TO_RISE = 60;

    private final Simulation simulation;
    private final Player player;
    private final SplittableRandom random;

    /// One of this number of steps installs a release.
    private final int stepsPerChange;

    /// The hosts with a lower number begin with release 0.2, and the others with 0.3 or 0.4, if they are old.
    private final int oldestHosts;

    private int next;

    Upgrades(Simulation simulation, Player player, SplittableRandom random, int steps) {
        this.simulation = simulation;
        this.player = player;
        this.random = random;
        this.stepsPerChange = 1 + random.nextInt(1 + steps / simulation.hosts().size());
        int hosts = simulation.hosts().size();
        this.oldestHosts = switch ((int) (simulation.options().seed() % 3)) {
            case 0 -> hosts;
            case 1 -> 0;
            default -> hosts / 2;
        };
        int oldOfFour = 1 + random.nextInt(4);
        simulation
                .hosts()
                .forEach(host -> player.proposeIf(random.nextInt(4) < oldOfFour, Verb.INSTALL, host, oldRelease(host)));
        player.script()
                .all(Verb.INSTALL)
                .forEach(action -> simulation.host(action.host(0)).install(software(action)));
        player.on(Verb.UPGRADE, action -> restart(simulation.host(action.host(0)), software(action)));
    }

    private static String software(Action action) {
        String release = action.word(1).replace("current", CURRENT);
        return action.option("held-at")
                .map(held -> ClusterVersion.supportedBy(held.replace("current", CURRENT))
                        .asLimitOf(release))
                .orElse(release);
    }

    private String oldRelease(SimulatedHost host) {
        return host.number() < oldestHosts
                ? Release02.SOFTWARE
                : simulation.options().seed() % 6 == 1 ? RELEASE_0_4 : RELEASE_0_3;
    }

    void step() {
        if (random.nextInt(stepsPerChange) == 0) {
            SimulatedHost host = simulation.host(next++ % simulation.hosts().size());
            int choice = random.nextInt(8);
            player.perform(
                    Verb.UPGRADE,
                    host,
                    choice == 0 ? oldRelease(host) : "current",
                    Values.option("held-at", choice == 1 ? oldRelease(host) : null));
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
        for (Effect effect : effects) {
            if (effect instanceof Effect.Append(Run run) && !canDecodeInRelease02(run)) {
                Violation.unless(
                        ClusterVersion.V0_2.isBefore(host.status().clusterVersion()),
                        "%s has the cluster version 0.2, but stores the newer records %s",
                        host,
                        run);
            } else if (effect instanceof Effect.SaveClusterVersion(ClusterVersion version)) {
                String software = host.settings().software();
                Violation.unless(
                        !ClusterVersion.allowedBy(software).isBefore(version)
                                && host.disk().clusterVersion().isBefore(version),
                        "%s runs %s, but changes its cluster version to %s",
                        host,
                        software,
                        version);
            }
        }
    }

    private boolean canDecodeInRelease02(Run run) {
        for (int k = 0; k < run.count(); k++) {
            byte[] content = simulation.encoder().content(run, k);
            if (content != null && !Release02.canDecode(content)) {
                return false;
            }
        }
        return true;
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
