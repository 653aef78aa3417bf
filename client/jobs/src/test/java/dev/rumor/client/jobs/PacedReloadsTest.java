package dev.rumor.client.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.KeyValue;
import dev.rumor.client.RumorException;
import dev.rumor.client.consumers.JobReport.Activity;
import dev.rumor.client.consumers.Pacing;
import dev.rumor.client.consumers.RestartRequest.Reply;
import dev.rumor.client.consumers.RestartRequest.Step;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A job with real files and commands. The test answers for its daemon, and notes the file at each step.
class PacedReloadsTest extends JobScenario implements PacedReloads.Daemon, PacedReloads.Run {
    private static final Reply READY = new Reply(true, true, "");
    private static final Reply WAITING = new Reply(false, false, "waiting for its turn");
    private static final Reply DOWN = new Reply(false, true, "the check is critical");

    private final List<String> steps = new ArrayList<>();
    private final List<String> changes = new ArrayList<>();
    private Function<Step, Reply> daemon = step -> READY;
    private boolean hasNewKeys;

    @BeforeEach
    void start() throws IOException {
        Pacing pacing = new Pacing("web", "1", Duration.ZERO, Duration.ofMinutes(5), Duration.ofMillis(1), false);
        reloads = new PacedReloads(pacing, this, this, log::add);
        set("base/f", "old");
        update();
        steps.clear();
    }

    private String content() {
        return Assertions.contentOf(file("f").toFile());
    }

    @Override
    public Reply send(String change, Step step) {
        String entry = step.label() + " " + content();
        if (steps.isEmpty() || !steps.get(steps.size() - 1).equals(entry)) {
            steps.add(entry);
        }
        changes.add(change);
        return daemon.apply(step);
    }

    @Override
    public void close() {}

    @Override
    public void report(Activity activity) {}

    @Override
    public boolean hasChanged() {
        return hasNewKeys;
    }

    @Override
    public boolean hasNewKeys() {
        return hasNewKeys;
    }

    @Override
    public void suspend() {}

    @Override
    public void resume() {}

    @Test
    void aJobWaitsWithThePreviousFiles() throws IOException {
        daemon = step -> steps.size() == 1 ? WAITING : READY;
        set("base/f", "new");

        assertThat(update()).isEmpty();
        assertThat(steps).containsExactly("wait new", "wait old", "reload new", "verify new", "done new");
    }

    @Test
    void refusedAndUnchangedFilesTakeNoTurn() throws IOException {
        set("base/f", "invalid");
        assertThat(update()).startsWith("check:");
        set("base/f", "old");
        assertThat(update()).isEmpty();

        assertThat(steps).isEmpty();
    }

    @Test
    void aRevertEndsTheWaitWithoutARestart() throws IOException {
        daemon = step -> WAITING;
        set("base/f", "new");
        hasNewKeys = true;
        assertThatThrownBy(this::update).isInstanceOf(Reloads.Outdated.class);
        set("base/f", "old");

        assertThat(update()).isEmpty();
        assertThat(steps).containsExactly("wait new", "done old");
        assertThat(reloads()).containsExactly("old");
    }

    @Test
    void anUnhealthyInstanceGetsThePreviousFilesAndKeepsItsTurn() throws IOException {
        daemon = step -> step == Step.VERIFY && content().equals("bad") ? DOWN : READY;
        set("base/f", "bad");

        assertThat(update()).contains("not healthy within 1 ms (confirm_timeout): the check is critical");
        assertThat(steps)
                .containsExactly("wait bad", "reload bad", "verify bad", "reload old", "verify old", "failed old");
    }

    @Test
    void newerKeysInterruptOnlyOneStartOfATurn() throws IOException {
        stop();
        Pacing patient = new Pacing("web", "1", Duration.ZERO, Duration.ofHours(1), Duration.ofHours(1), false);
        reloads = new PacedReloads(patient, this, this, log::add);
        changes.clear();
        daemon = step -> step == Step.VERIFY && changes.size() < 6 ? DOWN : READY;
        hasNewKeys = true;
        set("base/f", "second");
        assertThatThrownBy(this::update).isInstanceOf(Reloads.Outdated.class);
        set("base/f", "third");

        assertThat(update()).isEmpty();
        assertThat(steps)
                .containsExactly(
                        "wait second", "reload second", "verify second", "reload third", "verify third", "done third");
    }

    @Test
    void aJobDoesNotRestartWithoutItsDaemon() throws IOException {
        stop();
        Pacing brief = new Pacing("web", "1", Duration.ZERO, Duration.ofMillis(1), Duration.ofMillis(1), false);
        reloads = new PacedReloads(brief, this, this, log::add);
        daemon = step -> {
            throw RumorException.failed("cannot reach the daemon");
        };
        set("base/f", "new");

        assertThat(update()).isEqualTo("restarts: cannot reach the daemon");
        assertThat(reloads()).containsExactly("old");
        assertThat(content()).isEqualTo("old");
    }

    @Test
    void anAbortIsANewerChange() throws IOException {
        KeyValue stable = state().writes().values().get("base/f");
        stage("base/f", "staged");
        update();
        List<String> before = List.copyOf(changes);
        show(stable);
        update();

        assertThat(reloads()).containsExactly("old", "staged", "old");
        assertThat(changes.get(changes.size() - 1)).isNotIn(before);
    }

    @Test
    void aDeletionIsANewerChange() throws IOException {
        set("base/g", "1");
        set("base/f", "new");
        update();
        String before = changes.get(changes.size() - 1);
        set("base/g", null);
        update();

        assertThat(changes.get(changes.size() - 1)).isNotEqualTo(before);
    }
}
