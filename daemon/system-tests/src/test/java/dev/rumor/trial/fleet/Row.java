package dev.rumor.trial.fleet;

import static dev.rumor.trial.fleet.Layout.EIGHTH;
import static dev.rumor.trial.fleet.Layout.FIVE_HOSTS;
import static dev.rumor.trial.fleet.Layout.FLEET;
import static dev.rumor.trial.fleet.Layout.QUARTER;
import static dev.rumor.trial.fleet.Layout.SICK_HOST;
import static dev.rumor.trial.fleet.Layout.TWO_ZONES;
import static dev.rumor.trial.fleet.Target.NORMAL_LATENCY;
import static dev.rumor.trial.fleet.Target.NO_LOSS;

import dev.rumor.trial.fleet.Table.Cell;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/// The rows of the table, in the order of the run. The rows of one layout share a cluster, which recovers before each
/// of them. So a row that leaves large logs or needs a long recovery comes last.
enum Row {
    POWER_LOSS(
            FIVE_HOSTS,
            "a host loses power: gone everywhere",
            PowerRows::oneHost,
            Target.relative("0.8 of Consul's time", 0.8, cell -> new Cell(cell.row(), Variant.CONSUL))),
    BROKEN_LINK(FIVE_HOSTS, "one broken link", NetworkRows::brokenLink, NO_LOSS),
    DETOUR(
            FIVE_HOSTS,
            "a write between two hosts without a link",
            RouteRows::missingLink,
            Target.of("3 times the direct latency, never 1 s", 3.0, 1.0)),
    GATEWAY(FIVE_HOSTS, "two sites with one gateway", NetworkRows::gateway, NO_LOSS),
    HUB(FIVE_HOSTS, "hub and spokes", NetworkRows::hubAndSpokes, NO_LOSS),
    PACKET_LOSS(FIVE_HOSTS, "a host loses 30 % of its packets", NetworkRows::packetLoss, Target.of("no other loss")),
    PAUSE(FIVE_HOSTS, "each daemon pauses for 2 s", ProcessRows::pauses, NO_LOSS),
    RESTART(FIVE_HOSTS, "each daemon restarts cleanly", ProcessRows::restarts, NO_LOSS),
    DEAD_HOST(
            FIVE_HOSTS,
            "daemons restart while a host is dead",
            PowerRows::restartsBesideDeadHost,
            Target.of("never listed")),
    MISSED_REVOCATION(
            FIVE_HOSTS,
            "a host that was cut off honours a revocation",
            AccessRows::cutOff,
            Target.of("0.5 s, no later value", 0.5, 0.0)),
    STALLED_DISK(FIVE_HOSTS, "a disk stalls under load", LoadRows::stalledDisk, NO_LOSS),
    FLOOD(FIVE_HOSTS, "a flood of records", LoadRows::flood, NO_LOSS),
    NEW_MEMBER(
            FIVE_HOSTS,
            "a new member accepts grants",
            AccessRows::newMember,
            Target.of("only when it is synchronised")),

    FULL_DISK(SICK_HOST, "its disk is full", SickHostRows::fullDisk, SickHost.TARGET),
    HANGING_DISK(SICK_HOST, "its disk hangs", SickHostRows::hangingDisk, SickHost.TARGET),
    READ_ONLY_DISK(SICK_HOST, "its disk is read-only", SickHostRows::readOnlyDisk, SickHost.TARGET),
    SMALL_HEAP(SICK_HOST, "it restarts with too small a heap", SickHostRows::smallHeap, SickHost.TARGET),
    LONG_PAUSE(SICK_HOST, "it pauses", SickHostRows::longPause, SickHost.TARGET),
    WRONG_CLOCK(SICK_HOST, "its clock is an hour ahead, then behind", SickHostRows::wrongClock, SickHost.TARGET),
    REBOOT(SICK_HOST, "it reboots without its applications", SickHostRows::reboot, SickHost.TARGET),
    CLONE(SICK_HOST, "it is cloned, then loses its network", SickHostRows::cloned, SickHost.TARGET),
    OUTGROWN_HEAP(SICK_HOST, "the keys of ten members outgrow its heap", SickHostRows::outgrownHeap, SickHost.TARGET),

    ZONES(
            TWO_ZONES,
            "a record for three members in the other zone",
            ZoneRow::measure,
            Target.of("1.2 times its bytes, one crossing", 1.2, 1.0)),

    MASS_JOIN(
            QUARTER,
            "as many members join at once",
            OverloadRows::massJoin,
            Target.of("stable after 60 s, no loss", 60.0)),

    MASS_GROWTH(EIGHTH, "the rest of the fleet joins at once", OverloadRows::massGrowth, NO_LOSS),

    IDLE(FLEET, "cost of an idle member", IdleRow::measure, Target.of("2 kB/s, 0.5 % of a core", 2.0, 0.5)),
    REVOCATION(FLEET, "a revocation holds on all members", AccessRows::revocation, Target.of("2 s", 2.0)),
    FLEET_POWER_LOSS(
            FLEET,
            "a host loses power: gone everywhere",
            PowerRows::oneHost,
            Target.relative("1.5 times the time of five hosts", 1.5, cell -> new Cell(POWER_LOSS, cell.variant()))),
    SEED_RETURNS(
            FLEET, "a seed returns after 22 s without network", NetworkRows::seedReturns, Target.of("no other loss")),
    PARTITION(FLEET, "a partition of 70 % and 30 % heals", NetworkRows::partition, Target.of("no loss within a side")),
    NAT(FLEET, "a host behind NAT", NetworkRows::hostBehindNat, NO_LOSS),
    FLEET_PACKET_LOSS(FLEET, "a host loses 30 % of its packets", NetworkRows::packetLoss, Target.of("no other loss")),
    FLEET_PAUSE(FLEET, "each daemon pauses for 2 s", ProcessRows::pauses, NO_LOSS),
    FLEET_RESTART(FLEET, "each daemon restarts cleanly", ProcessRows::restarts, NO_LOSS),
    RACK_POWER_LOSS(
            FLEET,
            "a rack with 25 % of the members loses power: gone everywhere",
            PowerRows::rack,
            Target.relative("twice the time of one host", 2, cell -> new Cell(FLEET_POWER_LOSS, cell.variant()))),
    OLDEST_POWER_LOSS(
            FLEET, "the oldest 9 % lose power: 5 s after their absence", RouteRows::oldestLosePower, NORMAL_LATENCY),
    MASS_POWER_LOSS(
            FLEET,
            "30 % with the oldest lose power: 5 s after their absence",
            RouteRows::manyLosePower,
            NORMAL_LATENCY),
    MASS_START(
            FLEET,
            "all are killed and started",
            OverloadRows::massStart,
            Target.relative(
                    "stable after 60 s, and twice the time without a secret",
                    2,
                    cell -> new Cell(cell.row(), Variant.OPEN),
                    60.0)),
    REPLACE(FLEET, "all are replaced under writes, the oldest first", ChangeRows::replaceAll, NO_LOSS),
    RESIZE(FLEET, "the size crosses 64 and 72 under writes", ChangeRows::resize, NO_LOSS);

    interface Measurement {
        /// Begins with a healthy cluster. It may leave hosts stopped and the network broken.
        Outcome run(Cluster cluster, Effort effort) throws IOException, InterruptedException;
    }

    /// @param seconds the duration of a lasting fault
    /// @param kills the number of power losses for a median
    record Effort(int fleetSize, int seconds, int kills, boolean usesAllCores) {}

    private static final Set<Row> WITH_CONSUL = EnumSet.of(POWER_LOSS, BROKEN_LINK, GATEWAY, HUB);
    private static final Set<Row> ONLY_SECURED = EnumSet.of(MISSED_REVOCATION, NEW_MEMBER, REVOCATION);

    final Layout layout;
    final String title;
    final Measurement measurement;
    final Target target;

    Row(Layout layout, String title, Measurement measurement, Target target) {
        this.layout = layout;
        this.title = title;
        this.measurement = measurement;
        this.target = target;
    }

    boolean appliesTo(Variant variant) {
        return switch (variant) {
            case OPEN -> !ONLY_SECURED.contains(this);
            case SECURED -> true;
            case CONSUL -> WITH_CONSUL.contains(this);
        };
    }

    /// Most rows wait, so several clusters can run them at the same time.
    boolean needsAllCores() {
        return this == FLOOD || this == DETOUR;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
