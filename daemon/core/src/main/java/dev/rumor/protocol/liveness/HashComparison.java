package dev.rumor.protocol.liveness;

/// Finds out from the heartbeats of one peer whether a report was lost. Hashes that are still changing only show
/// that reports are on their way.
final class HashComparison {

    /// If a comparison does not help, the next one waits twice as long, up to this number of heartbeats.
    private static final int MAX_PATIENCE = 64;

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
    boolean compare(long ownHash) {
        if (!hasPeerHash) {
            return false;
        }
        hasPeerHash = false;
        long difference = ownHash - peerHash;
        repetitions = difference == lastDifference ? repetitions + 1 : 1;
        patience = difference == lastDifference ? patience : 2;
        lastDifference = difference;
        if (difference == 0 || repetitions < patience) {
            return false;
        }
        repetitions = 0;
        patience = Math.min(MAX_PATIENCE, 2 * patience);
        return true;
    }
}
