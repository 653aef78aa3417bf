package dev.rumor.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.internal.DaemonThreads;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The test thread plays each called thread. A task "blocks" by playing the other threads before it returns.
class CompletionsTest {

    private final Queue<Runnable> called = new ArrayDeque<>();
    private final List<String> ended = new ArrayList<>();
    private boolean canStartThreads = true;
    private Runnable duringFailure = () -> {};

    private final Executor completions = new Completions(thread -> {
        if (!canStartThreads) {
            duringFailure.run();
            throw new OutOfMemoryError("unable to create native thread");
        }
        called.add(thread);
    });

    private void add(String name) {
        completions.execute(() -> ended.add(name));
    }

    private void addBlocking(String name, Runnable meanwhile) {
        completions.execute(() -> {
            meanwhile.run();
            while (!called.isEmpty()) {
                called.remove().run();
            }
            ended.add(name);
        });
    }

    @Test
    void oneThreadRunsManyTasks() {
        IntStream.range(0, 1000).forEach(k -> add("task " + k));
        assertThat(ended).isEmpty();
        assertThat(called).hasSize(1);
        called.remove().run();
        assertThat(ended).hasSize(1000);
        assertThat(called).hasSize(1);
    }

    @Test
    void queuedTasksDoNotWaitForBlockedOnes() {
        addBlocking("first", () -> {});
        addBlocking("second", () -> {});
        add("third");
        called.remove().run();
        assertThat(ended).containsExactly("third", "second", "first");
    }

    @Test
    void aTaskCanWaitForOneThatArrivesLater() {
        addBlocking("first", () -> add("later"));
        called.remove().run();
        assertThat(ended).containsExactly("later", "first");
    }

    @Test
    void eachOfManyRealThreadsCanWaitForTheNextFuture() {
        Executor real = new Completions(DaemonThreads.POOL);
        List<CompletableFuture<Integer>> all = IntStream.range(0, 50)
                .mapToObj(k -> new CompletableFuture<Integer>())
                .toList();
        for (int k = 0; k < all.size(); k++) {
            int next = k + 1;
            all.get(k)
                    .completeAsync(() -> next == all.size() ? 1 : all.get(next).join() + 1, real);
        }
        assertThat(all.get(0).join()).isEqualTo(50);
    }

    @Test
    void withoutAThreadTheCallerRunsItsTaskAndThoseThatReliedOnThatThread() {
        canStartThreads = false;
        duringFailure = () -> {
            duringFailure = () -> {};
            add("of another caller");
        };
        Thread.currentThread().interrupt();
        add("own");
        assertThat(Thread.interrupted()).isTrue();
        assertThat(ended).containsExactly("own", "of another caller");

        canStartThreads = true;
        add("afterwards");
        assertThat(ended).hasSize(2);
        called.remove().run();
        assertThat(ended).endsWith("afterwards");
    }

    @Test
    void aThreadThatCannotCallAnotherOneRunsAllTasks() {
        List.of("first", "second", "third").forEach(this::add);
        canStartThreads = false;
        called.remove().run();
        assertThat(ended).containsExactly("first", "second", "third");
    }

    @Test
    void anInterruptDoesNotReachTheNextTask() {
        completions.execute(() -> Thread.currentThread().interrupt());
        completions.execute(() -> ended.add("interrupted: " + Thread.interrupted()));
        called.remove().run();
        assertThat(ended).containsExactly("interrupted: false");
    }
}
