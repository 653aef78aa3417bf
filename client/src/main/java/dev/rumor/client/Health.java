package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.HealthReport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// How far clients can rely on the keys of a node.
@NullMarked
public final class Health extends WrappedResult<HealthReport> {

    Health(HealthReport content) {
        super(content);
    }

    /// Whether the node has ever had the keys of its cluster.
    public boolean synchronised() {
        return content.getSynchronised();
    }

    /// For how long no member is connected; empty if one is, or if the node is a cluster of its own.
    public Optional<Duration> outOfContact() {
        return content.hasOutOfContactMs()
                ? Optional.of(Duration.ofMillis(content.getOutOfContactMs()))
                : Optional.empty();
    }

    /// How far the clock of each connected member is ahead of the clock of this node, by name.
    public Map<String, Duration> clockOffsets() {
        return durations(content.getClockOffsetsMsMap());
    }

    /// For how long this node has known that a member is absent, by name.
    public Map<String, Duration> absentFor() {
        return durations(content.getAbsentForMsMap());
    }

    public Keys keys() {
        return new Keys(content.getKeys());
    }

    /// Whether at least half of the members are absent, see [ServiceInstance#isPresumedHealthy].
    ///
    /// @param members see [Status#members]
    public boolean isIsolated(int members) {
        return !absentFor().isEmpty() && 2 * absentFor().size() >= members;
    }

    /// The keys of the node, and their limits.
    public static final class Keys extends WrappedResult<dev.rumor.proto.client.v2.KeyUsage> {

        Keys(dev.rumor.proto.client.v2.KeyUsage content) {
            super(content);
        }

        /// The number of keys, without deleted ones.
        public long count() {
            return content.getCount();
        }

        /// The setting `--max-keys`.
        public long maxCount() {
            return content.getMaxCount();
        }

        /// The size of all keys and values, including deleted keys that the node still remembers.
        public long bytes() {
            return content.getBytes();
        }

        /// The setting `--max-keys-bytes`.
        public long maxBytes() {
            return content.getMaxBytes();
        }

        /// The heap that the keys occupy. Large values occupy more than their size.
        public long memory() {
            return content.getMemory();
        }

        /// The node refuses writes that raise `memory` above this value.
        public long capacity() {
            return content.getCapacity();
        }

        /// The member that has this capacity; can be the node itself.
        public String limitedBy() {
            return content.getLimitedBy();
        }

        /// Empty unless the node cannot hold the keys of its cluster; then a sentence with the solution.
        public String problem() {
            return content.getProblem();
        }
    }

    private static Map<String, Duration> durations(Map<String, Long> millis) {
        Map<String, Duration> durations = new TreeMap<>();
        millis.forEach((name, each) -> durations.put(name, Duration.ofMillis(each)));
        return durations;
    }
}
