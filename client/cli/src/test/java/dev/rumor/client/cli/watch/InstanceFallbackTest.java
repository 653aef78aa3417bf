package dev.rumor.client.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.client.cli.state.InstanceList;
import dev.rumor.client.cli.watch.InstanceFallback.Result;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class InstanceFallbackTest {

    private final List<String> log = new ArrayList<>();
    private final List<String> loaded = new ArrayList<>();
    private Predicate<String> isRejected = address -> address.startsWith("bad");
    private Predicate<String> isUnresolved = isRejected;
    private String file = "";
    private int runs;
    private boolean isRunning;

    private final InstanceFallback fallback = new InstanceFallback(
            this::accepts, names -> names.stream().filter(isUnresolved).collect(Collectors.toSet()), log::add);

    private boolean accepts(InstanceList list) {
        runs++;
        isRunning = list.content().lines().noneMatch(isRejected);
        if (!isRunning) {
            return false;
        }
        file = list.content();
        loaded.add(file.strip().replace('\n', ' '));
        return true;
    }

    private Result change(String before, String after) throws IOException {
        isRunning = false; // the command has failed with the whole list
        file = before.replace(' ', '\n') + "\n";
        List<InstanceList.Line> lines = Stream.of(after.split(" "))
                .map(each -> new InstanceList.Line(each, each, 80, each))
                .toList();
        return fallback.apply(new InstanceList("key", lines), file, () -> false);
    }

    @Test
    void onlyTheRejectedLinesAreOmittedEvenIfTheWatcherResolvesNoName() throws IOException {
        isUnresolved = name -> true;
        assertThat(change("a 10.0.0.1", "a bad b bad::1 10.0.0.2 ::1")).isEqualTo(new Result(true, 2, true));
        assertThat(loaded).allMatch(each -> each.startsWith("a ")).endsWith("a b 10.0.0.2 ::1");
        assertThat(log).singleElement().asString().contains(": bad, bad::1;");
    }

    @Test
    void aNameThatStopsResolvingMakesRoomForItsSuccessor() throws IOException {
        assertThat(change("bad", "bad b").isApplied()).isTrue();
        assertThat(loaded).containsExactly("b");
    }

    @Test
    void anOutageOfTheResolverDoesNotSendAllTrafficToTheRest() throws IOException {
        assertThat(change("bad1 bad2", "bad1 bad2 10.0.0.1")).isEqualTo(new Result(false, 0, true));
        assertThat(change("bad1 bad2", "bad1")).isEqualTo(new Result(false, 0, true));
        assertThat(loaded).isEmpty();
    }

    @Test
    void aRetryReloadsOnlyForANameThatHasBegunToResolve() throws IOException {
        change("a", "a bad1 bad2");
        assertThat(fallback.takeRetry()).isFalse();
        isRejected = "bad2"::equals;
        isUnresolved = isRejected;
        assertThat(fallback.takeRetry()).isTrue();
        assertThat(change("a", "a bad1 bad2").omitted()).isEqualTo(1);
        assertThat(loaded).endsWith("a bad1");
        assertThat(fallback.takeRetry()).isFalse();
    }

    @Test
    void aLineThatIsRejectedForAnotherReasonGetsOneRetry() throws IOException {
        change("a", "a bad::1");
        assertThat(fallback.takeRetry()).isTrue();
        change("a", "a bad::1");
        assertThat(fallback.takeRetry()).isFalse();
    }

    @Test
    void aFailureWithAnotherCauseStartsNoSearch() throws IOException {
        isRejected = address -> true;
        assertThat(change("10.0.0.1", "10.0.0.1 10.0.0.2")).isEqualTo(Result.NONE);
        assertThat(runs).isZero();
        assertThat(change("a", "a b c d").isApplied()).isFalse();
        assertThat(runs).isOne();
    }

    @Test
    void manyRejectedLinesCostALimitedNumberOfRunsAndDelayNoLaterInstance() throws IOException {
        String bad = IntStream.range(0, 500).mapToObj(k -> " bad" + k).collect(Collectors.joining());
        assertThat(change("a", "a" + bad).omitted()).isEqualTo(500);
        assertThat(runs).isEqualTo(16 + 1);
        change("a", "a b" + bad);
        assertThat(loaded).endsWith("a b");
    }

    @Test
    void theLastRunHasTheAcceptedList() throws IOException {
        for (String list : List.of("a bad1 bad2", "a bad", "a bad", "bad")) {
            assertThat(change("a", list).isApplied()).isEqualTo(list.startsWith("a"));
            assertThat(isRunning).as(list).isTrue();
            assertThat(file).isEqualTo("a\n");
        }
    }

    @Test
    void aProgramThatDoesNotStartAgainIsAFailure() throws IOException {
        isRejected = address -> runs > 1;
        assertThat(change("a", "a bad1 bad2")).isEqualTo(new Result(false, 0, true));
        assertThat(fallback.takeRetry()).isTrue();
    }

    @Test
    void oneNameThatResolvesShowsThatTheResolverWorks() throws IOException {
        assertThat(change("a bad1 bad2", "a bad1 bad2 10.0.0.1")).isEqualTo(new Result(true, 2, true));
        assertThat(change("bad1 bad2", "bad1 bad2 b")).isEqualTo(new Result(true, 2, true));
        assertThat(loaded).contains("a 10.0.0.1").endsWith("b");
    }
}
