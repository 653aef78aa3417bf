package dev.rumor.usage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class QuestionBudgetTest {

    private long nanos;
    private int asked;
    private final QuestionBudget<String, Integer> budget = new QuestionBudget<>(() -> nanos);

    private int ask(String key) {
        return budget.answer(key, 1_000, () -> CompletableFuture.completedFuture(++asked))
                .join();
    }

    @Test
    void aClientThatPollsSharesAnswersAndLeavesRoomForOthers() {
        assertThat(List.of(ask("a"), ask("a"))).containsExactly(1, 2);
        for (; nanos < TimeUnit.SECONDS.toNanos(1_000); nanos += 100_000_000) {
            ask("a");
        }

        assertThat(asked).isBetween(100, 110);
        assertThat(ask("b")).isEqualTo(asked);
    }

    @Test
    void tooManyDifferentQuestionsAreRefused() {
        assertThatThrownBy(() -> IntStream.range(0, 40).forEach(k -> ask("key" + k)))
                .hasMessageContaining("too many questions");
    }
}
