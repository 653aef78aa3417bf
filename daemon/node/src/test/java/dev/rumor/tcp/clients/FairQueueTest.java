package dev.rumor.tcp.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.rumor.tcp.channel.EventLoops;
import io.netty.channel.EventLoop;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FairQueueTest {

    private static final int MANY = 10 * FairQueue.STEPS_PER_ITERATION;

    private final EventLoop loop = EventLoops.acquire().next();
    private final FairQueue queue = new FairQueue(loop);
    private final List<Integer> completed = new CopyOnWriteArrayList<>();
    private final List<Integer> completedBeforeTheNewTask = new CopyOnWriteArrayList<>();

    @AfterEach
    void releaseEventLoops() {
        EventLoops.release();
    }

    @Test
    void aNewTaskWaitsOnlyForAFewSteps() {
        loop.execute(() -> {
            IntStream.range(0, MANY).forEach(this::add);
            loop.schedule(() -> loop.execute(this::runNewTask), 0, TimeUnit.NANOSECONDS);
        });
        await().until(() -> completed.size() == MANY);
        assertThat(completedBeforeTheNewTask).isNotEmpty().hasSizeLessThan(MANY);
        assertThat(completed).isSorted();
    }

    @Test
    void aStepThatIsAddedByAnotherStepRunsLast() {
        loop.execute(() -> {
            queue.add(() -> add(MANY));
            IntStream.range(0, MANY).forEach(this::add);
        });
        await().until(() -> completed.size() == MANY + 1);
        assertThat(completed).isSorted();
    }

    private void runNewTask() {
        completedBeforeTheNewTask.addAll(completed);
    }

    private void add(int step) {
        queue.add(() -> completed.add(step));
    }
}
