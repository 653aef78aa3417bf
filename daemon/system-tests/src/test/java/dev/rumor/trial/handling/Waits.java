package dev.rumor.trial.handling;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.Handling;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.trial.handling.Application.Group;
import dev.rumor.trial.handling.Timeline.Answer;
import dev.rumor.trial.handling.Timeline.Write;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;

/// Writes and waits, and adds the results to the timeline. Any thread can use it.
final class Waits {

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final Hosts hosts;
    private final Timeline timeline;
    private final Queue<CompletableFuture<?>> background = new ConcurrentLinkedQueue<>();
    private volatile boolean isRepeating = true;

    Waits(Hosts hosts, Timeline timeline) {
        this.hosts = hosts;
        this.timeline = timeline;
    }

    /// Empty if a fault has made the requests fail.
    <T> Optional<T> attempt(String host, Function<RumorClient, T> requests) {
        try {
            return Optional.of(hosts.call(host, requests));
        } catch (RumorException failure) {
            if (!Steps.FAULT_CODES.contains(failure.code())) {
                throw new AssertionError(host + " answers " + failure.code() + ": " + failure.getMessage(), failure);
            }
            return Optional.empty();
        }
    }

    /// Does not wait for the programs.
    Write write(RumorClient client, Write write) {
        write.id = write.group.form().isJob()
                ? client.set(key(write), new byte[1])
                : client.broadcast(write.group.name(), write.label.getBytes(UTF_8));
        return write;
    }

    private static String key(Write write) {
        return write.group.name() + "/" + write.label;
    }

    Optional<Answer> attemptWait(String sender, Group group, Duration within) {
        return attempt(sender, client -> writeAndWait(client, timeline.addWrite("r", group, sender), within));
    }

    Answer writeAndWait(RumorClient client, Write write, Duration within) {
        if (write.group.form().isJob()) {
            write(client, write);
            return record(write, () -> client.awaitJobs(List.of(key(write)), within));
        }
        return record(write, () -> {
            Handling handling = client.broadcastHandled(write.group.name(), write.label.getBytes(UTF_8), within);
            write.id = handling.id();
            return handling.consumers();
        });
    }

    Answer continueWait(RumorClient client, Write write, Duration within) {
        return record(write, () -> client.awaitHandling(write.id, within).consumers());
    }

    private Answer record(Write write, Supplier<List<ConsumerResult>> wait) {
        long requested = timeline.now();
        List<ConsumerResult> results = wait.get();
        Answer answer = new Answer(write, requested, timeline.now(), results, timeline.scene());
        timeline.answers.add(answer);
        return answer;
    }

    <T> CompletableFuture<T> inBackground(Supplier<T> task) {
        CompletableFuture<T> result = CompletableFuture.supplyAsync(
                task, each -> Thread.ofPlatform().daemon().start(each));
        background.add(result);
        return result;
    }

    /// Runs the task again and again on a thread of its own, until [#finish].
    void repeat(Runnable task) {
        inBackground(() -> {
            while (isRepeating) {
                task.run();
                LockSupport.parkNanos(PAUSE.toNanos());
            }
            return true;
        });
    }

    void stopRepeating() {
        isRepeating = false;
    }

    /// Waits for all tasks, and fails if one has failed.
    void finish() {
        stopRepeating();
        background.forEach(CompletableFuture::join);
    }
}
