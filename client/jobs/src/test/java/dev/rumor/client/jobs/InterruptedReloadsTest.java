package dev.rumor.client.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rumor.client.KeyAttributes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A reload whose process ends before the result is known.
class InterruptedReloadsTest extends JobScenario {

    /// The number of reloads that succeed before the next interruption; negative for no interruption.
    private int reloadsLeft = -1;

    @BeforeEach
    void install() throws IOException {
        reloads = new Reloads() {
            @Override
            public void endReload() {
                if (reloadsLeft-- == 0) {
                    throw new CancellationException();
                }
            }
        };
        set("base/a", "1");
        set("base/gone", "x");
        update();
        write("base/gone", null, KeyAttributes.NONE);
    }

    private void interruptAfter(int count) throws IOException {
        reloadsLeft = count;
        assertThatThrownBy(this::update).isInstanceOf(CancellationException.class);
        stop();
    }

    @Test
    void theNewFilesStayAndTheReloadIsRepeated() throws IOException {
        set("base/a", "2");
        interruptAfter(0);
        Path link = Files.createLink(home.resolve("link"), file("a"));

        assertThat(update()).isEmpty();
        stop();
        assertThat(update()).isEmpty();

        assertThat(reloads()).containsExactly("1 x", "2", "2");
        assertThat(Files.isSameFile(link, file("a")))
                .as("the file was never replaced")
                .isTrue();
        assertThat(file("gone")).doesNotExist();
    }

    @Test
    void afterTwoInterruptionsTheJobFailsUntilAKeyChanges() throws IOException {
        set("base/a", "2");
        interruptAfter(0);
        interruptAfter(0);

        for (int start = 0; start < 2; start++) {
            assertThat(update()).startsWith("reload: interrupted twice");
            stop();
            assertThat(file("a")).hasContent("2");
        }
        set("base/a", "3");

        assertThat(update()).isEmpty();
        assertThat(reloads()).containsExactly("1 x", "2", "2", "3");
    }

    @Test
    void aSighupPermitsTheReloadAgain() throws IOException {
        set("base/a", "2");
        interruptAfter(0);
        interruptAfter(0);
        update();

        interruptions.retry();

        assertThat(update()).isEmpty();
        assertThat(reloads()).containsExactly("1 x", "2", "2", "2");
    }

    @Test
    void theLastGoodFilesReturnIfTheRepeatedReloadFails() throws IOException {
        Files.writeString(file("foreign"), "original");
        set("base/a", "taken");
        set("base/foreign", "new");
        interruptAfter(0);

        assertThat(update()).contains("exit code 1");

        assertThat(file("a")).hasContent("1");
        assertThat(file("gone")).hasContent("x");
        assertThat(file("foreign")).hasContent("original");
    }

    @Test
    void anInterruptedReturnToThePreviousFilesCountsToo() throws IOException {
        set("base/a", "taken");
        interruptAfter(1);
        interruptAfter(1);

        assertThat(update()).startsWith("reload: interrupted twice");
        assertThat(reloads()).containsExactly("1 x", "taken", "1 x", "taken", "1 x");
    }

    @Test
    void aFailedReloadCountsIfItsProcessEndsSoonAfterwards() throws IOException {
        set("base/a", "taken");
        for (int start = 0; start < 2; start++) {
            assertThat(update()).contains("exit code 1");
            stop();
        }

        assertThat(update()).startsWith("reload: interrupted twice");
    }

    @Test
    void aProcessThatOutlivesItsReloadDoesNotCount() throws IOException {
        set("base/a", "taken");
        for (int start = 0; start < 4; start++) {
            assertThat(update()).contains("exit code 1");
            timers.forEach(Runnable::run);
            stop();
        }
    }
}
