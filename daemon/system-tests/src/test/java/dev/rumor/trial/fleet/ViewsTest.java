package dev.rumor.trial.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The trial is only as good as its evaluation of the answers.
@Tag("processes")
class ViewsTest {

    private static final long SECOND = 1_000_000_000L;
    private static final Set<String> BOTH = Set.of("a", "b");

    private final Views views = new Views();

    @Test
    void aGapCountsFromTheStartOfTheObservationToItsEnd() {
        views.add("a", SECOND, Set.of("a"));
        views.add("b", SECOND, BOTH);
        views.add("a", 12 * SECOND, BOTH);
        views.add("a", 17 * SECOND, Set.of("a"));

        assertThat(Losses.among(BOTH, views, 10 * SECOND, 20 * SECOND).outcome())
                .isEqualTo(Outcome.wrong("1 of 2 missing at 1 members, for up to 3.0 s (b at a) and 50 % of the time"));
    }

    @Test
    void onlyACrashOfTheObserverIsALoss() {
        long start = System.nanoTime();
        views.add("a", start, BOTH);
        views.add("b", start, BOTH);

        views.ended("a", true);
        assertThat(Losses.among(BOTH, views, start, System.nanoTime()).gaps()).isEmpty();

        views.ended("b", false);
        assertThat(Losses.among(BOTH, views, start, System.nanoTime()).gaps()).hasSize(2);
    }

    @Test
    void aDeadHostIsGoneAfterItsLastAppearanceAndNotAfterAFailedQuery() {
        views.add("a", SECOND, BOTH);
        views.add("a", 3 * SECOND, Set.of("a"));
        views.add("a", 4 * SECOND, BOTH);
        views.add("a", 5 * SECOND, Set.of());
        assertThat(views.nanosUntilGone(Set.of("b"), Set.of("a"), 2 * SECOND)).isEmpty();

        views.add("a", 6 * SECOND, Set.of("a"));
        assertThat(views.nanosUntilGone(Set.of("b"), Set.of("a"), 2 * SECOND)).hasValue(4 * SECOND);
    }
}
