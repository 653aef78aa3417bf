package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.liveness.Timing;
import dev.rumor.protocol.log.Origin;
import java.time.Duration;
import java.util.List;

/// The configuration of a node.
///
/// @param name see [Origin#isName]
/// @param cluster nodes connect only to nodes of the same cluster; same characters as names
/// @param addresses `host:port` where other nodes can connect to this one; can be empty
/// @param hasSeeds whether the host connects to existing members at the start
/// @param isEphemeral whether the node loses its data when it stops
/// @param deliveryBudget how long a record can take to reach all members; 0 to send each record immediately, or
///     10 ms to 1 min
/// @param forgetAfter how long a member can be unreachable before it is removed
/// @param failureTimeout see [Timing]
/// @param fixedMembers the names of all members, including this one, if the host has no connections; empty
///     otherwise. Link `k` then is the member with the k-th name, and the network can lose, duplicate and
///     reorder messages
/// @param software release of the program, see [dev.rumor.protocol.version.ClusterVersion]
public record Settings(
        String name,
        String cluster,
        List<String> addresses,
        boolean hasSeeds,
        boolean isEphemeral,
        Gossip gossip,
        Tree tree,
        Retention retention,
        int maxPayload,
        Duration deliveryBudget,
        Duration forgetAfter,
        Duration failureTimeout,
        List<String> fixedMembers,
        String software) {

    /// @param interval time between comparisons while members have different records, 10 ms to 1 h; when nothing
    ///     changes, it grows up to eight times
    /// @param fanout number of members in each comparison, 1 to 64
    /// @param isPushEnabled whether new records are sent immediately; otherwise members get them only by
    ///     comparisons
    public record Gossip(Duration interval, int fanout, boolean isPushEnabled) {

        public static final Gossip DEFAULT = new Gossip(Duration.ofSeconds(1), 3, true);

        public Gossip {
            require(isBetween(interval, Duration.ofMillis(10), Duration.ofHours(1)), "gossip interval", interval);
            require(fanout >= 1 && fanout <= 64, "gossip fanout", fanout);
        }
    }

    /// @param minMembers clusters with more members use the tree; it must be the same at all members
    /// @param fanout number of children of each inner member, 2 to 64
    public record Tree(int minMembers, int fanout) {

        public static final Tree DEFAULT = new Tree(72, 32);

        public Tree {
            require(minMembers >= 2 && minMembers <= 72, "tree size", minMembers);
            require(fanout >= 2 && fanout <= 64, "tree fanout", fanout);
        }

        /// A cluster with at most this number of members never uses the tree.
        public int maxMesh() {
            return minMembers - minMembers / 9;
        }
    }

    /// What a node does when its log has reached [Retention#maxBytes] and some members have not stored the
    /// oldest records.
    public enum WhenFull {
        /// Remove records that a majority has stored, and otherwise reject new records.
        MAJORITY,
        /// Reject new records.
        REFUSE,
        /// Remove the oldest records.
        TRIM
    }

    /// @param bytes the node removes committed records when its log is larger
    /// @param maxBytes new records wait before the log reaches this size. It grows further only by one large
    ///     request, and by the records that members have to exchange before they can remove any
    /// @param age the node removes committed records that are older; 0 for no limit, or 1 s to 3650 days
    /// @param removals how many removed members the node remembers; the same on all members
    public record Retention(long bytes, long maxBytes, Duration age, WhenFull whenFull, int removals) {

        public static final Retention DEFAULT = new Retention(256L << 20, 512L << 20, Duration.ZERO, WhenFull.MAJORITY);

        /// The middle between the two limits. The rest of the space is for records that arrive during a trim.
        public long almostFullBytes() {
            return bytes / 2 + maxBytes / 2;
        }

        /// Above this size, [WhenFull] applies. A log that is not larger always accepts the next request.
        public long fullBytes() {
            return maxBytes - 3 * (maxBytes - bytes) / 8;
        }

        public Retention {
            require(bytes >= 0 && maxBytes >= bytes, "retention size", bytes + " to " + maxBytes);
            require(age.isZero() || isBetween(age, Duration.ofSeconds(1), Duration.ofDays(3650)), "retention age", age);
            require(removals >= 1 && removals <= Removal.MAX_KEPT, "number of kept removals", removals);
        }

        public Retention(long bytes, long maxBytes, Duration age, WhenFull whenFull) {
            this(bytes, maxBytes, age, whenFull, Removal.MAX_KEPT);
        }
    }

    public static final int MAX_PAYLOAD = 8 << 20;

    private static final int MAX_FIXED_MEMBERS = 65;

    public Settings {
        require(Origin.isName(name), "name", name);
        require(Origin.isName(cluster), "cluster", cluster);
        require(maxPayload >= 1 && maxPayload <= MAX_PAYLOAD, "payload limit", maxPayload);
        require(
                deliveryBudget.isZero() || isBetween(deliveryBudget, Duration.ofMillis(10), Duration.ofMinutes(1)),
                "delivery budget",
                deliveryBudget);
        require(!forgetAfter.isNegative() && !forgetAfter.isZero(), "time until a member is removed", forgetAfter);
        require(isBetween(failureTimeout, Timing.MIN_TIMEOUT, Timing.MAX_TIMEOUT), "failure timeout", failureTimeout);
        require(
                fixedMembers.isEmpty() || fixedMembers.contains(name) && fixedMembers.size() <= MAX_FIXED_MEMBERS,
                "list of members",
                fixedMembers);
        addresses = List.copyOf(addresses);
        fixedMembers = fixedMembers.stream().sorted().distinct().toList();
    }

    private static boolean isBetween(Duration value, Duration min, Duration max) {
        return value.compareTo(min) >= 0 && value.compareTo(max) <= 0;
    }

    private static void require(boolean isValid, String setting, Object value) {
        if (!isValid) {
            throw new IllegalArgumentException("invalid " + setting + ": " + value);
        }
    }

    public static Settings of(String name, String cluster, List<String> addresses, boolean hasSeeds, String software) {
        return new Settings(
                name,
                cluster,
                addresses,
                hasSeeds,
                false,
                Gossip.DEFAULT,
                Tree.DEFAULT,
                Retention.DEFAULT,
                1 << 20,
                Duration.ZERO,
                Duration.ofHours(72),
                Timing.DEFAULT_TIMEOUT,
                List.of(),
                software);
    }

    public Settings withGossip(Gossip newGossip) {
        return with(newGossip, tree, retention, deliveryBudget, isEphemeral, forgetAfter, failureTimeout, fixedMembers);
    }

    public Settings withTree(Tree newTree) {
        return with(gossip, newTree, retention, deliveryBudget, isEphemeral, forgetAfter, failureTimeout, fixedMembers);
    }

    public Settings withRetention(Retention newRetention) {
        return with(gossip, tree, newRetention, deliveryBudget, isEphemeral, forgetAfter, failureTimeout, fixedMembers);
    }

    public Settings withDeliveryBudget(Duration newBudget) {
        return with(gossip, tree, retention, newBudget, isEphemeral, forgetAfter, failureTimeout, fixedMembers);
    }

    public Settings withForgetAfter(boolean newEphemeral, Duration newForgetAfter) {
        return with(
                gossip, tree, retention, deliveryBudget, newEphemeral, newForgetAfter, failureTimeout, fixedMembers);
    }

    public Settings withFixedMembers(List<String> newMembers) {
        return with(gossip, tree, retention, deliveryBudget, isEphemeral, forgetAfter, failureTimeout, newMembers);
    }

    public Settings withFailureTimeout(Duration newTimeout) {
        return with(gossip, tree, retention, deliveryBudget, isEphemeral, forgetAfter, newTimeout, fixedMembers);
    }

    private Settings with(
            Gossip newGossip,
            Tree newTree,
            Retention newRetention,
            Duration newBudget,
            boolean newEphemeral,
            Duration newForgetAfter,
            Duration newTimeout,
            List<String> newMembers) {
        return new Settings(
                name,
                cluster,
                addresses,
                hasSeeds,
                newEphemeral,
                newGossip,
                newTree,
                newRetention,
                maxPayload,
                newBudget,
                newForgetAfter,
                newTimeout,
                newMembers,
                software);
    }

    public Timing timing() {
        return new Timing(failureTimeout.toNanos());
    }

    /// How long a member keeps its instances, and the status of its checks, after a clean stop.
    public Duration restartGrace() {
        return Duration.ofNanos(timing().restart());
    }

    public boolean hasConnections() {
        return fixedMembers.isEmpty();
    }
}
