package dev.rumor;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/// Returns the heap that a daemon has needed for its start to the system. Loading classes triples the heap, and an
/// idle daemon allocates too little for another collection.
@NullMarked
final class StartupGarbage {

    /// The first connections to other members load classes too.
    private static final int DELAY_SECONDS = 3;

    /// A daemon with a larger heap has data or work. The collection would pause it for too long.
    private static final long MAX_HEAP_BYTES = 64 << 20;

    private static final String MIN_FREE = "MinHeapFreeRatio";
    private static final String MAX_FREE = "MaxHeapFreeRatio";

    private StartupGarbage() {}

    /// Call this only if the process belongs to Rumor.
    static void collectSoon() {
        CompletableFuture.delayedExecutor(DELAY_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(StartupGarbage::collect);
    }

    /// The collector keeps up to 70 % of the heap free. That suits a busy daemon, so it changes only for this
    /// collection.
    private static void collect() {
        if (Runtime.getRuntime().totalMemory() > MAX_HEAP_BYTES) {
            return;
        }
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        String minFree = jvm.getVMOption(MIN_FREE).getValue();
        String maxFree = jvm.getVMOption(MAX_FREE).getValue();
        jvm.setVMOption(MIN_FREE, "0");
        jvm.setVMOption(MAX_FREE, "0");
        System.gc();
        jvm.setVMOption(MAX_FREE, maxFree);
        jvm.setVMOption(MIN_FREE, minFree);
    }
}
