package dev.rumor.simulation.swarm;

import dev.rumor.protocol.Settings;
import dev.rumor.simulation.network.DelayModel;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Values;
import dev.rumor.simulation.script.Verb;
import dev.rumor.simulation.time.Delay;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// The random configuration that belongs to a seed: the cluster, its network and disks, and the faults.
///
/// @param ephemeralHosts how many hosts lose their data when they stop; these are the last ones
/// @param faults the relative frequency of each fault that can occur
/// @param steps number of broadcasts and faults before the cluster is repaired
/// @param maxStepMillis the maximum time between two steps
/// @param broadcastsOfThree how many of three steps are broadcasts, on average; the other steps are faults
/// @param maxPayload the maximum size of a record in bytes
record Scenario(
        long seed,
        int hosts,
        int ephemeralHosts,
        boolean existingCluster,
        boolean usesConnections,
        Settings.Gossip gossip,
        Settings.Tree tree,
        Duration deliveryBudget,
        Duration forgetAfter,
        Settings.Retention retention,
        NetworkConditions network,
        Delay syncDelay,
        Delay readDelay,
        Map<Fault, Integer> faults,
        int steps,
        int maxStepMillis,
        int broadcastsOfThree,
        int maxPayload,
        Set<Feature> without) {

    /// With these, a tree has at least three levels.
    private static final int EXTRA_HOSTS = 8;

    /// @param without features that the scenario does not use. Apart from them, the scenario of a seed remains
    ///     the same.
    static Scenario of(long seed, Set<Feature> without) {
        SplittableRandom random = new SplittableRandom(seed);
        boolean usesConnections = random.nextInt(6) > 0
                || without.contains(Feature.DATAGRAMS)
                || without.contains(Feature.UNSTAGED)
                || without.contains(Feature.ORIGINALS);
        boolean isLarge = usesConnections && without.contains(Feature.MESH);
        int hosts = 2 + random.nextInt(random.nextInt(4) == 0 ? 9 : 4) + (isLarge ? EXTRA_HOSTS : 0);
        boolean isExisting = random.nextInt(3) > 0 || without.contains(Feature.JOINING);
        int ephemeralHosts = random.nextInt(6) == 0 ? random.nextInt(hosts) : 0;
        Duration forgetAfter = Duration.ofSeconds(5 + random.nextInt(56));
        boolean removesAbsentMembers = random.nextInt(5) == 0;
        boolean canRemoveMembers = usesConnections && !without.contains(Feature.REMOVAL);
        return new Scenario(
                seed,
                hosts,
                canRemoveMembers ? ephemeralHosts : 0,
                isExisting,
                usesConnections,
                gossip(random),
                tree(random, !without.contains(Feature.TREE), isLarge),
                deliveryBudget(random, !without.contains(Feature.BUDGET)),
                canRemoveMembers && (removesAbsentMembers || ephemeralHosts > 0)
                        ? forgetAfter
                        : Setup.LONG_FORGET_AFTER,
                retention(
                        random,
                        usesConnections && !without.contains(Feature.RETENTION),
                        without.contains(Feature.ORIGINALS)),
                network(random),
                delay(random, random.nextInt(4) == 0 ? 400 : 5),
                random.nextInt(3) == 0 ? delay(random, random.nextInt(4) == 0 ? 100 : 5) : Delay.NONE,
                faults(random, usesConnections, without),
                40 + random.nextInt(160),
                1 + random.nextInt(random.nextInt(4) == 0 ? 2_000 : 150),
                1 + random.nextInt(2),
                random.nextInt(3) == 0 ? 200_000 : 2_000,
                without);
    }

    // Each of these methods uses the same random numbers whether or not the feature is allowed.

    private static Settings.Gossip gossip(SplittableRandom random) {
        return new Settings.Gossip(
                Duration.ofMillis(100 + random.nextInt(1_900)), 1 + random.nextInt(4), random.nextInt(4) > 0);
    }

    private static Settings.Tree tree(SplittableRandom random, boolean isAllowed, boolean isRequired) {
        boolean isSmall = random.nextInt(3) == 0 || isRequired;
        Settings.Tree small = new Settings.Tree(2 + random.nextInt(5), 2 + random.nextInt(3));
        return isSmall && isAllowed ? small : Settings.Tree.DEFAULT;
    }

    private static Duration deliveryBudget(SplittableRandom random, boolean isAllowed) {
        Duration budget = Duration.ofMillis(random.nextInt(3) > 0 ? 0 : 10 + random.nextInt(2_000));
        return isAllowed ? budget : Duration.ZERO;
    }

    private static Settings.Retention retention(SplittableRandom random, boolean isAllowed, boolean isRequired) {
        boolean isLimited = random.nextInt(5) == 0 || isRequired;
        long bytes = 50_000L << random.nextInt(5);
        Settings.WhenFull[] choices = Settings.WhenFull.values();
        Settings.Retention limited = new Settings.Retention(
                bytes, 2 * bytes, Duration.ofSeconds(random.nextInt(3)), choices[random.nextInt(choices.length)]);
        return isLimited && isAllowed ? limited : Settings.Retention.DEFAULT;
    }

    private static NetworkConditions network(SplittableRandom random) {
        Delay delay = delay(random, 40);
        DelayModel delays = random.nextInt(5) == 0 ? Setup.REGIONS : DelayModel.everywhere(delay);
        return new NetworkConditions(
                delays,
                random.nextInt(4) == 0 ? 50_000L << random.nextInt(8) : 0,
                random.nextInt(3) == 0 ? random.nextDouble(0.3) : 0,
                Duration.ofMillis(200),
                random.nextInt(3) == 0 ? random.nextDouble(0.3) : 0,
                random.nextInt(3) == 0 ? random.nextDouble(2) : 0);
    }

    private static Delay delay(SplittableRandom random, int maxMillis) {
        Duration typical = Duration.ofNanos(1 + random.nextLong(maxMillis * 1_000_000L));
        return switch (random.nextInt(4)) {
            case 0 -> Delay.constant(typical);
            case 1 -> Delay.uniform(Duration.ZERO, typical.multipliedBy(2));
            case 2 -> Delay.exponential(Duration.ZERO, typical);
            default -> Delay.pareto(typical.dividedBy(4).plusNanos(1), 1.2);
        };
    }

    private static Map<Fault, Integer> faults(SplittableRandom random, boolean usesConnections, Set<Feature> without) {
        Map<Fault, Integer> faults = new EnumMap<>(Fault.class);
        boolean canLoseDisks = random.nextInt(4) == 0;
        boolean removesMembers = random.nextInt(4) == 0;
        for (Fault fault : Fault.values()) {
            boolean isPossible = (usesConnections || fault.worksWithDatagrams())
                    && (canLoseDisks || !fault.canLoseDisks())
                    && (removesMembers || !fault.removesMember())
                    && without.stream().noneMatch(feature -> feature.uses(fault));
            int weight = random.nextInt(5) < 2 ? 1 + random.nextInt(9) : 0;
            if (isPossible && weight > 0) {
                faults.put(fault, weight);
            }
        }
        if (without.contains(Feature.ORIGINALS)) {
            // Only a stopped host gets another disk. The clones of a seed remain.
            Stream.of(Fault.KILL, Fault.RESTORE_DISK)
                    .filter(fault -> without.stream().noneMatch(feature -> feature.uses(fault)))
                    .forEach(fault -> faults.putIfAbsent(fault, 6));
        }
        return faults;
    }

    /// Whether the members verify each other.
    boolean hasSecurity() {
        return usesConnections
                && (seed % 7 == 0 || without.contains(Feature.ORIGINALS))
                && !without.contains(Feature.SECURITY);
    }

    /// Trimming can destroy the signed runs that prove that a directory was copied.
    boolean combinesSecurityCopiesAndTrimming() {
        return hasSecurity() && canCopyDisks() && !retention.equals(Settings.Retention.DEFAULT);
    }

    /// Whether clients write keys.
    boolean usesKeys() {
        return usesConnections
                && (seed % 2 == 0
                        || without.contains(Feature.KEYLESS)
                        || without.contains(Feature.ORIGINALS)
                        || hasUpgrades());
    }

    /// Whether operators run rollouts. In half of these scenarios, other clients write keys too.
    boolean hasRollouts() {
        return without.contains(Feature.UNSTAGED) || usesConnections && seed % 16 == 4 && !hasUpgrades();
    }

    /// Whether a second cluster with users of keys follows, in which only ordinary events occur.
    boolean hasDeployments() {
        return hasRollouts() && !without.contains(Feature.USERS);
    }

    /// Whether the rollouts among the faults know their users. In the other scenarios, all members count.
    boolean knowsUsers() {
        return hasDeployments() && seed % 5 % 2 == 0 && !hasUpgrades();
    }

    /// Whether a second cluster with services follows, in which only one host has faults.
    boolean hasServices() {
        return usesConnections
                && seed % 16 == 1
                && !without.contains(Feature.SERVICES)
                && !without.contains(Feature.FAULTS);
    }

    boolean hasSmallMembers() {
        return seed % 17 < 3 && !without.contains(Feature.SMALL);
    }

    /// Whether the hosts run different releases, see [Upgrades].
    boolean hasUpgrades() {
        return usesConnections && (seed % 10 == 7 || without.contains(Feature.UNIFORM));
    }

    /// Whether the scenario ends with an [OutagePhase].
    boolean hasOutages() {
        return usesConnections && !without.contains(Feature.OUTAGES) && !without.contains(Feature.FAULTS);
    }

    /// Whether [Outages] also occur among the other faults, while the clients are active.
    boolean hasEarlyOutages() {
        return hasOutages() && seed % 11 < 3;
    }

    /// Whether acknowledged records can be lost with their disk, or while only removed members have them.
    boolean canLoseRecords() {
        return ephemeralHosts > 0
                || removesMembers()
                || faults.keySet().stream().anyMatch(Fault::canLoseDisks);
    }

    /// Whether records can disappear before a reader has read them.
    boolean canMissRecords() {
        return canLoseRecords() || canCopyDisks() || !retention.equals(Settings.Retention.DEFAULT);
    }

    boolean canCopyDisks() {
        return faults.keySet().stream().anyMatch(Fault::canCopyDisks);
    }

    boolean removesMembers() {
        return forgetAfter != Setup.LONG_FORGET_AFTER
                || faults.keySet().stream().anyMatch(Fault::removesMember);
    }

    /// Empty if the host has none. In some clusters, only a part of the hosts has a zone.
    String zone(int host) {
        if (!usesConnections || seed % 13 >= 5 || without.contains(Feature.ZONES)) {
            return "";
        }
        int zone = seed % 13 < 3 ? host % 2 : host * 3 / hosts;
        return zone == 0 && seed % 13 == 0 ? "" : "z" + zone;
    }

    boolean isEphemeral(int host) {
        return host >= hosts - ephemeralHosts;
    }

    boolean isTransient(int host) {
        return removesMembers() && seed % 3 == 0 && host % 2 == 1 && !isEphemeral(host);
    }

    /// States this configuration as the settings of a script. The workloads add their own ones.
    void proposeSettings(Player player) {
        player.propose(Verb.SEED, seed);
        player.propose(Verb.HOSTS, hosts);
        player.proposeIf(!existingCluster, Verb.JOINING);
        player.proposeIf(!usesConnections, Verb.DATAGRAMS);
        player.proposeIf(hasSecurity(), Verb.SECURITY);
        for (int host = 0; host < hosts; host++) {
            player.proposeIf(isEphemeral(host), Verb.EPHEMERAL, Values.hostName(host));
            player.proposeIf(isTransient(host), Verb.TRANSIENT, Values.hostName(host));
        }
        for (int host = 0; host < Math.max(hosts, ScenarioRun.MIN_DEPLOYMENT_HOSTS); host++) {
            player.proposeIf(!zone(host).isEmpty(), Verb.ZONE, Values.hostName(host), zone(host));
        }
        player.propose(
                Verb.GOSSIP, gossip.interval(), gossip.fanout(), Values.flag("no-push", !gossip.isPushEnabled()));
        player.proposeIf(!tree.equals(Settings.Tree.DEFAULT), Verb.TREE, tree.minMembers(), tree.fanout());
        player.proposeIf(!deliveryBudget.isZero(), Verb.DELIVERY_BUDGET, deliveryBudget);
        player.proposeIf(!forgetAfter.equals(Setup.LONG_FORGET_AFTER), Verb.FORGET_AFTER, forgetAfter);
        player.proposeIf(
                !retention.equals(Settings.Retention.DEFAULT),
                Verb.RETENTION,
                retention.bytes(),
                retention.maxBytes(),
                retention.age(),
                retention.whenFull());
        player.propose(
                Verb.NETWORK,
                network.delays() instanceof DelayModel.Everywhere(Delay delay)
                        ? Values.option("delay", delay)
                        : "regions",
                Values.option("bandwidth", network.bytesPerSecond()),
                Values.option("loss", network.loss()),
                Values.option("duplication", network.duplication()),
                Values.option("resets", network.resetsPerSecond()));
        player.propose(Verb.DISKS, Values.option("sync", syncDelay), Values.option("read", readDelay));
        player.proposeIf(usesKeys(), Verb.KEYS);
        player.proposeIf(hasRollouts(), Verb.ROLLOUTS, Values.flag("users", knowsUsers()));
        player.proposeIf(hasRollouts() && faults.containsKey(Fault.KILL), Verb.STAGING_CRASHES);
        player.proposeIf(hasUpgrades(), Verb.UPGRADES);
        player.proposeIf(hasServices(), Verb.SERVICES);
        player.proposeIf(hasDeployments(), Verb.DEPLOYMENTS);
    }

    Fault randomFault(SplittableRandom random) {
        int remaining = random.nextInt(
                faults.values().stream().mapToInt(Integer::intValue).sum());
        for (Map.Entry<Fault, Integer> each : faults.entrySet()) {
            remaining -= each.getValue();
            if (remaining < 0) {
                return each.getKey();
            }
        }
        throw new IllegalStateException("the weights do not match their sum");
    }

    /// Describes the scenario in the report of a failure.
    List<String> describe() {
        return List.of(
                hosts + " hosts, " + (ephemeralHosts > 0 ? ephemeralHosts + " of them ephemeral, " : "")
                        + (existingCluster ? "existing cluster" : "joining") + ", "
                        + (usesConnections ? "connections" : "datagrams") + (hasSecurity() ? ", security" : "")
                        + (hasUpgrades() ? ", upgrades" : "") + (zone(hosts - 1).isEmpty() ? "" : ", zones")
                        + (isTransient(1) ? ", transient members" : "") + (hasRollouts() ? ", rollouts" : "")
                        + (knowsUsers() ? ", users" : "")
                        + (usesKeys() && hasSmallMembers() ? ", small members" : "")
                        + (hasServices() ? ", services" : ""),
                gossip + ", " + tree + ", delivery budget " + deliveryBudget + ", forget after " + forgetAfter,
                retention.equals(Settings.Retention.DEFAULT) ? "unlimited retention" : retention.toString(),
                network.toString(),
                "disk sync " + syncDelay + ", read " + readDelay,
                steps + " steps of up to " + maxStepMillis + " ms, records of up to " + maxPayload + " bytes",
                "faults " + faults + (hasEarlyOutages() ? ", and outages" : ""));
    }
}
