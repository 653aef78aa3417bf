package dev.rumor.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BackgroundWriterTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    private record Write(String state, boolean isLast, CompletableFuture<String> result) {}

    private final EmbeddedChannel clock = new EmbeddedChannel();
    private final List<Write> writes = new ArrayList<>();
    private final BackgroundWriter writer = new BackgroundWriter(this::begin, clock.eventLoop());
    private String state = "a";

    @BeforeEach
    void stopTheClock() {
        clock.freezeTime();
    }

    private CompletableFuture<String> begin() {
        writes.add(new Write(state, writer.isClosed(), new CompletableFuture<>()));
        return writes.getLast().result();
    }

    private void finish(String problem) {
        writes.getLast().result().complete(problem);
    }

    private void advance(long millis) {
        clock.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        clock.runPendingTasks();
    }

    @Test
    void requestsDuringAWriteShareOneWriteOfTheNewestState() {
        var first = writer.save();
        state = "b";
        var second = writer.save();
        state = "c";
        var third = writer.save();
        assertThat(writes).hasSize(1);

        finish("");
        assertThat(first).isCompletedWithValue("");
        assertThat(List.of(second, third)).noneMatch(CompletableFuture::isDone);

        finish("no space");
        assertThat(second).isCompletedWithValue("no space");
        assertThat(third).isCompletedWithValue("no space");
        assertThat(writes).extracting(Write::state).containsExactly("a", "c");
    }

    @Test
    void aLaterDelayDoesNotPostponeTheWrite() {
        writer.saveAfter(SECOND);
        advance(999);
        writer.saveAfter(SECOND);
        assertThat(writes).isEmpty();

        advance(1);
        finish("");
        advance(10_000);
        assertThat(writes).hasSize(1);
    }

    @Test
    void aRequestReplacesADelayedWrite() {
        writer.saveAfter(SECOND);
        writer.save();
        finish("");
        advance(10_000);

        assertThat(writes).hasSize(1);
    }

    @Test
    void requestsWaitForTheEndOfAPause() {
        writer.save();
        writer.save();
        writer.saveAfterPause(SECOND);
        finish("");
        var result = writer.save();
        advance(999);
        assertThat(writes).hasSize(1);

        advance(1);
        finish("");
        assertThat(result).isCompletedWithValue("");
        assertThat(writes).hasSize(2);
    }

    @Test
    void aPauseEndsWithAWriteEvenWithoutARequest() {
        writer.saveAfterPause(SECOND);
        advance(1_000);

        assertThat(writes).hasSize(1);
    }

    @Test
    void aFlushWaitsForTheNewestRequestAndAddsNoWrite() {
        assertThat(writer.flush()).isCompletedWithValue("");
        writer.save();
        var ofFirst = writer.flush();
        writer.save();
        var ofSecond = writer.flush();

        finish("");
        assertThat(ofFirst).isCompletedWithValue("");
        assertThat(ofSecond).isNotDone();
        finish("");
        assertThat(writer.flush()).isCompletedWithValue("");
        assertThat(writes).hasSize(2);
    }

    @Test
    void aFlushRepeatsAFailedWriteAndTheFaultLastsUntilASuccess() {
        writer.save();
        finish("no space");
        var repeated = writer.flush();
        writer.flush();
        assertThat(writer.hasFailed()).isTrue();

        finish("");
        assertThat(repeated).isCompletedWithValue("");
        assertThat(writer.hasFailed()).isFalse();
        assertThat(writes).hasSize(2);
    }

    @Test
    void aFaultIsReportedOnceUntilAWriteSucceeds() {
        List<String> faults = new ArrayList<>();
        BackgroundWriter.BlockingWrite write = () -> {
            if (!state.isEmpty()) {
                throw new IOException(state);
            }
        };
        var blocking = new BackgroundWriter(clock.eventLoop(), write, failed -> faults.add(failed.getMessage()));
        for (String problem : List.of("first", "second", "", "third")) {
            state = problem;
            blocking.save();
            advance(0);
            assertThat(blocking.hasFailed()).isEqualTo(!problem.isEmpty());
        }

        assertThat(faults).containsExactly("first", "third");
    }

    @Test
    void anExceptionFailsOnlyItsWrite() {
        var result = writer.save();
        writer.save();
        writes.getLast().result().completeExceptionally(new IllegalStateException("bug"));

        assertThat(result.getNow("")).startsWith("internal error");
        assertThat(writes).hasSize(2);
    }

    @Test
    void theEndWaitsForTheRequestedWritesButNotBeyondItsLimit() {
        assertThat(writer.ended()).isNotDone();
        writer.save();
        writer.save();
        writer.close(false);
        finish("");
        BackgroundWriter.await(writer.ended(), Duration.ZERO);
        assertThat(writer.ended()).isNotDone();

        finish("");
        assertThat(writer.ended()).isCompleted();
        assertThat(writes).hasSize(2);
    }

    @Test
    void theLastWriteDoesNotWaitForAPause() {
        writer.save();
        writer.saveAfterPause(SECOND);
        writer.close(true);
        writer.saveAfterPause(SECOND);
        finish("no space");
        finish("no space");
        advance(10_000);

        assertThat(writes).extracting(Write::isLast).containsExactly(false, true);
        assertThat(writer.ended()).isCompleted();
    }

    @Test
    void aClosedWriterBeginsNoWriteAndConfirmsNothing() {
        writer.saveAfter(SECOND);
        writer.close(false);
        writer.saveAfter(SECOND);
        writer.close(true);
        advance(10_000);

        assertThat(writer.save()).isCompletedWithValue(BackgroundWriter.CLOSED);
        assertThat(writer.flush()).isCompletedWithValue(BackgroundWriter.CLOSED);
        assertThat(writes).isEmpty();
    }

    @Test
    void aWriteThatBlocksDelaysNeitherItsCallerNorTheExitOfTheProcess() {
        CompletableFuture<String> disk = new CompletableFuture<>();
        CompletableFuture<Thread> used = new CompletableFuture<>();
        ScheduledExecutorService thread = BackgroundWriter.newThread("test-writer");
        var result = new BackgroundWriter(
                        thread,
                        () -> {
                            used.complete(Thread.currentThread());
                            disk.join();
                        },
                        _ -> {})
                .save();

        assertThat(used.join()).matches(each -> each.isDaemon() && !each.isVirtual());
        assertThat(result).isNotDone();
        disk.complete("");
        assertThat(result.join()).isEmpty();
        thread.shutdown();
    }
}
