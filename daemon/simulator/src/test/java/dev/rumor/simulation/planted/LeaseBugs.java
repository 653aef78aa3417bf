package dev.rumor.simulation.planted;

import java.util.List;

/// Each of these bugs removes one rule of the leases.
final class LeaseBugs {

    static final List<PlantedBug> ALL = List.of(
            bug(
                    "a daemon without a majority keeps granting",
                    1,
                    "Leases",
                    "silences.hasMajority() && !pauses.isSlow());",
                    "(isInTerm || silences.hasMajority()) && !pauses.isSlow());"),
            bug(
                    "the removals of a minority restore its majority",
                    19,
                    "Electorate",
                    "each.reason() != Removal.Reason.LEFT &&",
                    "each.reason() != Removal.Reason.LEFT && each.reason() != Removal.Reason.ABSENT &&"),
            bug(
                    "the newcomers of a minority restore its majority",
                    15,
                    "Electorate",
                    "isHeir(agreeing) ? 1 : 0;",
                    "isHeir(agreeing) ? 1 : 1;"),
            bug(
                    "a daemon grants without a ballot",
                    19,
                    "Leases",
                    "return canvass.isConfirmed(hash);",
                    "return isInTerm;"),
            bug(
                    "a removal ends a lease",
                    34,
                    "Leases",
                    "return !ended.contains(hash) || mayRun && !isCache;",
                    "return mayRun && (!ended.contains(hash) || !isCache);"),
            bug(
                    "a restart of the daemon ends a lease",
                    14,
                    "ProcessLease",
                    "heldUntil = mayBeHeld ? currentUntil : now;",
                    "heldUntil = currentUntil = now + (mayBeHeld ? 0 : NANOS);"),
            bug(
                    "a sender leaves out a cache as soon as it misses its host",
                    1,
                    "EndedLeases",
                    "now - Math.max(silences.nanos(), entry.silenceMillis() * 1_000_000);",
                    "now;"),
            bug(
                    "a sender that is cut off counts the silence of the others",
                    5,
                    "EndedLeases",
                    "return silences.hasHalfSince(since)\n                && silences.missesSince",
                    "return silences.missesSince"));

    private LeaseBugs() {}

    private static PlantedBug bug(String description, long seed, String type, String original, String replacement) {
        return new PlantedBug(
                "leases: " + description,
                seed,
                "protocol/leases/" + type + ".java",
                original,
                replacement,
                Clusters.LEASES);
    }
}
