package dev.rumor.protocol.liveness;

/// Finds out from the heartbeats of one peer whether a report was lost. Hashes that are still changing only show
/// that reports are on their way.
final class HashComparison {

    /// If a comparison does not help, the next one waits twice as long, up to this number of heartbeats.
    private static final int MAX_PATIENCE = 64;

    private static final int PATIENCE_IN_OVERLOAD = 16;
    private static final int PATIENCE_WITH_OFFERS = 6;

    private long peerHash;
    private boolean hasPeerHash;
    private long lastDifference;
    private int repetitions;
    private int patience = 2;

    void received(long hash) {
        peerHash = hash;
        hasPeerHash = true;
    }

    /// Call this once per heartbeat. Returns whether the two nodes have to compare their reports.
    ///
    /// @param isOverloaded whether reports can wait for seconds on their way
    /// @param usesOffers whether an offer can still bring a lost report
    boolean compare(long ownHash, boolean isOverloaded, boolean usesOffers) {
        if (!hasPeerHash) {
            return false;
        }
        hasPeerHash = false;
        long difference = ownHash - peerHash;
        repetitions = difference == lastDifference ? repetitions + 1 : 1;
        patience = difference == lastDifference ? patience : 2;
        lastDifference = difference;
        int least = isOverloaded ? PATIENCE_IN_OVERLOAD : usesOffers ? PATIENCE_WITH_OFFERS : 0;
        if (difference == 0 || repetitions < Math.max(patience, least)) {
            return false;
        }
        repetitions = 0;
        patience = Math.min(MAX_PATIENCE, 2 * patience);
        return true;
    }
}
