package dev.rumor.daemon;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Returns the heap that a daemon has needed for its start or for a load to the system. The JVM shrinks its heap only
/// after a collection, and an idle daemon allocates too little for one.
@NullMarked
public final class IdleHeap {

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /// A daemon that allocates less in an interval is idle.
    private static final long IDLE_BYTES = 1 << 20;

    /// A full collection pauses the daemon. It takes too long if more data than this can be alive.
    private static final long MAX_OLD_BYTES = 64 << 20;

    /// Loads that alternate with short pauses must not pay for a small heap each time.
    private static final int INTERVALS_BETWEEN_COLLECTIONS = 15;

    private static final long MIN_GROWTH_BYTES = 8 << 20;
    private static final int TIGHT_FREE_PERCENT = 10;

    /// What this class needs from the JVM.
    interface Heap {
        /// The bytes that all threads have allocated since the start.
        long allocated();

        long size();

        /// Whether the collector adds only a little free space to a full heap.
        void setTight(boolean isTight);

        /// The objects that have survived collections, including those that have died since.
        long oldBytes();

        void shrink();

        /// Leaves some garbage, but does not pause the daemon.
        ///
        /// @param isBusyAfter receives the time since the call
        /// @return false if a load has ended the attempt
        boolean shrinkConcurrently(Predicate<Duration> isBusyAfter);
    }

    private final Heap heap;
    private long allocated;
    private long shrunkSize;
    private int intervalsToWait;

    /// The collector also enlarges the heap of an idle daemon. That must not cause one collection after another.
    private boolean wasBusy = true;

    public IdleHeap(Heap heap) {
        this.heap = heap;
        this.allocated = heap.allocated();
    }

    /// Call this only if the process belongs to Rumor.
    static void watch() {
        Thread.ofPlatform().daemon().name("rumor-heap").start(() -> {
            try {
                IdleHeap idle = new IdleHeap(new JvmHeap());
                while (true) {
                    Thread.sleep(INTERVAL);
                    idle.intervalEnded();
                }
            } catch (InterruptedException stopped) {
                // The heap keeps its size.
            }
        });
    }

    public void intervalEnded() {
        long before = allocated;
        allocated = heap.allocated();
        boolean isBusy = allocated - before >= IDLE_BYTES;
        heap.setTight(!isBusy && heap.oldBytes() <= MAX_OLD_BYTES);
        wasBusy |= isBusy;
        if (intervalsToWait > 0) {
            intervalsToWait--;
        } else if (wasBusy && !isBusy && heap.size() > shrunkSize + MIN_GROWTH_BYTES) {
            intervalsToWait = INTERVALS_BETWEEN_COLLECTIONS;
            if (heap.oldBytes() <= MAX_OLD_BYTES) {
                heap.shrink();
            } else if (!heap.shrinkConcurrently(this::isBusyAfter)) {
                return;
            }
            shrunkSize = heap.size();
            wasBusy = false;
        }
    }

    /// @param time since the end of the last interval
    private boolean isBusyAfter(Duration time) {
        return heap.allocated() - allocated >= IDLE_BYTES * (1 + time.toMillis() / INTERVAL.toMillis());
    }

    public static final class JvmHeap implements Heap {
        private static final String MIN_FREE = "MinHeapFreeRatio";
        private static final String MAX_FREE = "MaxHeapFreeRatio";
        private static final String PERIOD = "G1PeriodicGCInterval";
        private static final Duration POLL = Duration.ofMillis(100);
        private static final int MAX_POLLS = 300;

        private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        private final HotSpotDiagnosticMXBean options =
                ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        private final int usualFreePercent =
                Integer.parseInt(options.getVMOption(MIN_FREE).getValue());

        /// By default, G1 enlarges a heap by two thirds right after it has shrunk, and garbage slowly fills this space.
        @Override
        public void setTight(boolean isTight) {
            int percent = isTight ? Math.min(usualFreePercent, TIGHT_FREE_PERCENT) : usualFreePercent;
            options.setVMOption(MIN_FREE, String.valueOf(percent));
        }

        @Override
        public long allocated() {
            return threads.getTotalThreadAllocatedBytes();
        }

        @Override
        public long size() {
            return Runtime.getRuntime().totalMemory();
        }

        /// The collectors give these pools different names. Only the pools for young objects have no threshold.
        @Override
        public long oldBytes() {
            long bytes = 0;
            for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
                if (pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported()) {
                    bytes += pool.getUsage().getUsed();
                }
            }
            return bytes;
        }

        @Override
        public void shrink() {
            withoutFreeHeap(() -> {
                System.gc();
                return true;
            });
        }

        @Override
        public boolean shrinkConcurrently(Predicate<Duration> isBusyAfter) {
            return ManagementFactory.getGarbageCollectorMXBeans().stream()
                    .filter(each -> each.getName().equals("G1 Concurrent GC"))
                    .allMatch(cycles -> withoutFreeHeap(() -> runCycle(cycles, isBusyAfter)));
        }

        /// Only the periodic collection (JEP 346) lets a running program request a concurrent cycle. It does not start
        /// under load.
        private boolean runCycle(GarbageCollectorMXBean cycles, Predicate<Duration> isBusyAfter) {
            String period = options.getVMOption(PERIOD).getValue();
            long before = cycles.getCollectionCount();
            options.setVMOption(PERIOD, "1000");
            boolean isBusy = false;
            for (int k = 1; k <= MAX_POLLS && !isBusy && cycles.getCollectionCount() == before; k++) {
                LockSupport.parkNanos(POLL.toNanos());
                isBusy = isBusyAfter.test(Duration.ofMillis(k * POLL.toMillis()));
            }
            options.setVMOption(PERIOD, period);
            return !isBusy;
        }

        /// The collector keeps up to 70 % of the heap free. That suits a busy daemon, so it changes only for this
        /// collection.
        private boolean withoutFreeHeap(BooleanSupplier collection) {
            String minFree = options.getVMOption(MIN_FREE).getValue();
            String maxFree = options.getVMOption(MAX_FREE).getValue();
            options.setVMOption(MIN_FREE, "0");
            options.setVMOption(MAX_FREE, "0");
            boolean result = collection.getAsBoolean();
            options.setVMOption(MAX_FREE, maxFree);
            options.setVMOption(MIN_FREE, minFree);
            return result;
        }
    }
}
