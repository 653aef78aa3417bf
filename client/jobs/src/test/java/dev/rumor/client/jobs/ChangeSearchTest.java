package dev.rumor.client.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ChangeSearchTest implements ChangeSearch.Steps {
    private final Set<String> deadNames = new HashSet<>();
    private final ChangeSearch search = new ChangeSearch(
            this, names -> names.stream().filter(deadNames::contains).collect(Collectors.toSet()));
    private int attempts;

    /// Like nginx, refuses an empty service.
    @Override
    public void apply(JobData data, boolean mustCheck) throws StepFailure {
        attempts++;
        if (data.keys().values().containsKey("bad")
                || data.instances().isEmpty()
                || data.instances().values().stream()
                        .anyMatch(each -> each.key().contains("bad")
                                || deadNames.contains(each.line().address()))) {
            throw new StepFailure("refused");
        }
    }

    @Override
    public void reloadPrevious() {}

    @Override
    public void check(JobData data) throws StepFailure {
        apply(data, true);
    }

    @Override
    public boolean awaitPause() {
        return true;
    }

    private ChangeSearch.Result update(String key, String... ids) {
        SortedMap<String, Instance> instances = new TreeMap<>();
        Stream.of(ids).map(id -> JobScenario.instance(id, id)).forEach(each -> instances.put(each.key(), each));
        search.retryKeys();
        attempts = 0;
        return search.update(
                Optional.of(new JobData.Keys(Map.of(key, ByteBuffer.allocate(0)), Map.of(), JobScenario.HOST)),
                instances);
    }

    private List<String> installed() {
        return search.working.instances().values().stream()
                .map(each -> each.line().address())
                .toList();
    }

    @Test
    void aNewJobStartsDespiteABadInstanceAmongAThousand() {
        String[] ids = IntStream.range(0, 1_000)
                .mapToObj(k -> k == 0 ? "bad" : "i" + k)
                .toArray(String[]::new);
        assertThat(update("1", ids).omitted()).containsOnlyKeys("web/n2/bad");
        assertThat(installed()).hasSize(999);
        assertThat(update("2", ids).failure()).isEmpty();
        assertThat(attempts).isOne();
    }

    @Test
    void aNameThatStopsResolvingIsDropped() {
        update("1", "a", "b");
        deadNames.add("a");
        assertThat(update("2", "a", "b", "c").failure()).isEmpty();
        assertThat(installed()).containsExactly("b", "c");
    }

    @Test
    void anOutageOfTheResolverDropsNothing() {
        update("1", "a", "b", "10.0.0.1");
        deadNames.addAll(List.of("a", "b"));
        assertThat(update("2", "a", "b", "10.0.0.1").failure()).isPresent();
        assertThat(installed()).hasSize(3);
    }

    @Test
    void eachGoodChangeIsAppliedWhateverFailsBesideIt() {
        Random random = new Random(71);
        update("0", "a");
        for (int step = 0; step < 2_000; step++) {
            String key = random.nextInt(3) == 0 ? "bad" : String.valueOf(step);
            List<String> ids = Stream.of("a", "b", "bad1", "bad2", "c")
                    .filter(any -> random.nextBoolean())
                    .toList();
            List<String> good = ids.stream().filter(id -> !id.contains("bad")).toList();
            assertThat(update(key, ids.toArray(String[]::new)).failure().isPresent())
                    .as("step %d", step)
                    .isEqualTo(key.equals("bad"));
            if (good.isEmpty()) {
                assertThat(installed()).hasSize(1);
            } else {
                assertThat(installed()).as("step %d", step).isEqualTo(good);
            }
        }
    }
}
