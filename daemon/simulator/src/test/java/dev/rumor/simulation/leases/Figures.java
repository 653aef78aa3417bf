package dev.rumor.simulation.leases;

/// What one or many seeds have done and measured.
final class Figures {

    long events;
    long grants;
    long waits;
    long lostRecords;

    /// The clusters that needed `evict --force` after their faults, because some hosts never returned.
    long forced;

    /// The latest grant after a partition with the default failure timeout, without and with overload.
    private long latestMillis;

    private long latestOverloadedMillis;

    void grantedAfterPartition(long millis, long limit, boolean isOverloaded) {
        if (limit == 54_000) {
            latestMillis = Math.max(latestMillis, isOverloaded ? 0 : millis);
            latestOverloadedMillis = Math.max(latestOverloadedMillis, isOverloaded ? millis : 0);
        }
    }

    void add(Figures other) {
        events += other.events;
        grants += other.grants;
        waits += other.waits;
        lostRecords += other.lostRecords;
        forced += other.forced;
        latestMillis = Math.max(latestMillis, other.latestMillis);
        latestOverloadedMillis = Math.max(latestOverloadedMillis, other.latestOverloadedMillis);
    }

    @Override
    public String toString() {
        return """
            %,d events, %,d grants, %,d successful waits; %d records were lost on all disks
            the latest grant came %.1f s after a partition, and %.1f s with overload
            %d clusters needed evict --force for hosts that never returned""".formatted(
                        events, grants, waits, lostRecords, latestMillis / 1e3, latestOverloadedMillis / 1e3, forced);
    }
}
