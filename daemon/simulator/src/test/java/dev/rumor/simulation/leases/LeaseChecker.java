package dev.rumor.simulation.leases;

import static dev.rumor.simulation.leases.LeaseCluster.MILLI;

import dev.rumor.protocol.leases.Leases;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.state.entry.StateRecordId;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/// Knows every lease and every wait. A process that holds a lease has the records of all waits that have succeeded,
/// unless all disks with such a record are lost.
final class LeaseChecker {

    private record Success(StateRecordId record, String description) {}

    private final LeaseCluster cluster;
    private final Map<Kind, BitSet> required =
            new EnumMap<>(Map.of(Kind.CACHE, new BitSet(), Kind.WATCH, new BitSet()));
    private final Map<Integer, Success> successes = new HashMap<>();
    private String lateGrant = "";

    LeaseChecker(LeaseCluster cluster) {
        this.cluster = cluster;
    }

    static boolean hasAll(BitSet own, BitSet needed) {
        return own == needed || missing(own, needed).isEmpty();
    }

    private static BitSet missing(BitSet own, BitSet needed) {
        BitSet missing = (BitSet) needed.clone();
        missing.andNot(own);
        return missing;
    }

    void succeeded(Wait wait, StateRecordId record) {
        cluster.trace(() -> wait + " has succeeded");
        cluster.figures.waits++;
        successes.put(wait.number, new Success(record, wait + " at " + cluster.time()));
        required.forEach((kind, all) -> all.set(wait.number, kind == Kind.CACHE || !wait.isPurge));
        cluster.programs.forEach(this::check);
    }

    void check(Program program) {
        if (!program.holdsLease()) {
            return;
        }
        missing(program.records(), required.get(program.kind)).stream().forEach(number -> {
            Success success = successes.get(number);
            Violation.unless(
                    isLost(number, success.record),
                    "stale lease: %s holds a lease at %s without the record of %s",
                    program,
                    cluster.time(),
                    success.description);
            cluster.figures.lostRecords++;
            required.values().forEach(all -> all.clear(number));
        });
    }

    private boolean isLost(int number, StateRecordId record) {
        return cluster.hosts.stream()
                .noneMatch(host -> host.disk().storedUpTo(record.origin()).number() >= record.number()
                        || host.isUp() && Registry.findRecord(host.replica().map(), number) != null);
    }

    /// Measures for how long the daemon has been cut off from half of its members.
    void granted(Daemon daemon) {
        cluster.figures.grants++;
        // A member that the daemon has just heard of cannot have taken its majority earlier.
        long[] separated = daemon.leases.electorate().members().stream()
                .mapToLong(each -> Math.min(
                        cluster.paths.separatedNanos(daemon.host, cluster.host(each.name())),
                        cluster.now() - daemon.knownSince.computeIfAbsent(each.name(), _ -> cluster.now())))
                .sorted()
                .toArray();
        long millis = separated[separated.length / 2] / MILLI;
        long limit = daemon.leases.silenceMillis() - Leases.LEASE_MILLIS;
        cluster.figures.grantedAfterPartition(millis, limit, cluster.hasOverload());
        if (millis >= limit && lateGrant.isEmpty()) {
            lateGrant = daemon.host + " grants at " + cluster.time() + ", " + millis + " ms after a partition";
        }
    }

    /// Checks the assumption of the rules: no lease lasts until a silence after its partition. This comes last, because
    /// a stale lease is the more telling failure.
    void checkGrants() {
        Violation.unless(lateGrant.isEmpty(), "late notice: %s", lateGrant);
    }
}
