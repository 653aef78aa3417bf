package dev.rumor.simulation.swarm;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// A part of the protocol that scenarios can leave out, so that a problem can be narrowed down.
enum Feature {
    /// Starts a second process on a copy of a disk.
    CLONE(Fault.CLONE),
    /// Replaces disks with older copies.
    RESTORE(Fault.RESTORE_DISK, Fault.RESTORE_DISK_DETECTED),
    /// Replaces disks with empty ones.
    LOSS(Fault.LOSE_DISK),
    /// Damages stored records.
    DAMAGE(Fault.CORRUPT_DISK),
    /// Members leave, are evicted, or are removed after a short absence, and some lose their data when they
    /// stop.
    REMOVAL(Fault.LEAVE, Fault.EVICT),
    /// The wall clocks differ.
    CLOCKS(Fault.CHANGE_CLOCK),
    /// Small clusters use the tree.
    TREE,
    /// Most clusters use the mesh. Without this feature, all clusters with connections are larger, and use the tree.
    MESH,
    /// The hosts are in two or three zones.
    ZONES,
    /// Nodes collect records before they send them.
    BUDGET,
    /// Hosts have no connections, and messages can be lost.
    DATAGRAMS,
    /// Nodes remove old records.
    RETENTION,
    /// Nodes join a cluster, which is empty at first.
    JOINING,
    /// The members verify each other.
    SECURITY,
    /// Most clusters lack security, copied disks, trimming or keys. Without this feature, all have the four together.
    ORIGINALS,
    /// Clients only broadcast records. Without this feature, all clusters with connections have keys.
    KEYLESS,
    /// All hosts run the same release. Without this feature, all clusters with connections are upgraded from the
    /// previous release.
    UNIFORM,
    /// Values reach all hosts at once. Without this feature, all clusters have connections and run rollouts.
    UNSTAGED,
    /// Rollouts know the users of their keys, and a second cluster runs deployments among ordinary events.
    USERS,
    /// Services, and one host that is sick in several ways.
    SERVICES,
    /// Commits of the keys are slow, or fail.
    COMMITS,
    /// Members have too little memory for the keys.
    SMALL,
    /// Broken links, gateways, slow members and the other [Outages].
    OUTAGES,
    /// All faults of hosts, disks and connections. Delays and lost messages remain.
    FAULTS(Fault.values());

    private final Set<Fault> faults;

    Feature(Fault... faults) {
        this.faults = faults.length == 0 ? Set.of() : EnumSet.of(faults[0], faults);
    }

    boolean uses(Fault fault) {
        return faults.contains(fault);
    }

    /// @param names separated by commas
    static Set<Feature> parse(String names) {
        EnumSet<Feature> features = EnumSet.noneOf(Feature.class);
        for (String name : names.split(",")) {
            try {
                features.add(valueOf(name.trim().toUpperCase(Locale.ROOT)));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "unknown feature '" + name + "'; the features are " + join(EnumSet.allOf(Feature.class)), e);
            }
        }
        return features;
    }

    static String join(Set<Feature> features) {
        return features.stream()
                .map(each -> each.name().toLowerCase(Locale.ROOT))
                .collect(Collectors.joining(","));
    }
}
