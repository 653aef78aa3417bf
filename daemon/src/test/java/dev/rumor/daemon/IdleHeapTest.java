package dev.rumor.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class IdleHeapTest {

    private static final long MIB = 1 << 20;

    private static final class TestHeap implements IdleHeap.Heap {
        private boolean isTight;
        private long allocated;
        private long size = 200 * MIB;
        private long old = 10 * MIB;
        private int collections;
        private long allocatedInCycle;

        @Override
        public long allocated() {
            return allocated;
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public void setTight(boolean isTight) {
            this.isTight = isTight;
        }

        @Override
        public long oldBytes() {
            return old;
        }

        @Override
        public void shrink() {
            size = old;
            collections++;
        }

        @Override
        public boolean shrinkConcurrently(Predicate<Duration> isBusyAfter) {
            allocated += allocatedInCycle;
            boolean isBusy = isBusyAfter.test(Duration.ofSeconds(10));
            size = isBusy ? size : old;
            return !isBusy;
        }
    }

    private final TestHeap heap = new TestHeap();
    private final IdleHeap idle = new IdleHeap(heap);

    private void pass(int intervals, long allocatedInEach) {
        for (int k = 0; k < intervals; k++) {
            heap.allocated += allocatedInEach;
            idle.intervalEnded();
        }
    }

    @Test
    void theHeapShrinksOnceAfterEachLoad() {
        for (int load = 1; load <= 2; load++) {
            heap.size = 200 * MIB;
            pass(100, 5 * MIB);
            assertThat(heap.collections).isEqualTo(load - 1);
            pass(100, 1_000);
            assertThat(heap.collections).isEqualTo(load);
        }
    }

    @Test
    void onlyASmallIdleHeapIsTight() {
        pass(1, 0);
        assertThat(heap.isTight).isTrue();
        pass(1, 5 * MIB);
        assertThat(heap.isTight).isFalse();
        heap.old = 150 * MIB;
        pass(1, 0);
        assertThat(heap.isTight).isFalse();
    }

    @Test
    void shortPausesOfALoadCauseFewCollections() {
        for (int k = 0; k < 8; k++) {
            heap.size = 200 * MIB;
            pass(1, 50 * MIB);
            pass(1, 0);
        }
        assertThat(heap.collections).isOne();
    }

    @Test
    void anIdleDaemonDoesNotCollectAgainWhenTheCollectorEnlargesItsHeap() {
        pass(1, 0);
        heap.size = 40 * MIB;
        pass(100, 1_000);
        assertThat(heap.collections).isOne();
    }

    @Test
    void aDaemonWithMuchDataIsNotPaused() {
        heap.old = 150 * MIB;
        pass(100, 0);
        assertThat(heap.collections).isZero();
        assertThat(heap.size).isEqualTo(heap.old);
    }

    @Test
    void aLoadEndsAConcurrentCycleAndTheNextPauseRepeatsIt() {
        heap.old = 150 * MIB;
        heap.allocatedInCycle = 50 * MIB;
        pass(1, 0);
        assertThat(heap.size).isEqualTo(200 * MIB);

        heap.allocatedInCycle = 2 * MIB; // little for a cycle of this length
        pass(100, 0);
        assertThat(heap.size).isEqualTo(heap.old);
    }

    @Test
    void theFiguresOfTheJvmArePlausible() {
        IdleHeap.Heap jvm = new IdleHeap.JvmHeap();
        assertThat(jvm.allocated()).isPositive();
        assertThat(jvm.oldBytes()).isBetween(0L, jvm.size());
    }
}
