package dev.rumor.simulation.keys;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.script.Player;
import dev.rumor.simulation.script.Verb;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.StateEvent;
import dev.rumor.state.history.KeyTimeline;
import dev.rumor.state.history.OldValue;
import dev.rumor.state.history.Revision;
import dev.rumor.state.map.Snapshot;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// Reads the history on random hosts, and reverts keys. The history of a node has each write that the node has
/// shown, or states a gap in its place. This also holds after a crash, for the writes up to the last commit.
final class HistoryCheck implements SimulationObserver {

    private record Answer(Map<String, KeyTimeline> keys, long horizon) {}

    private static final class Directory {
        private final Set<KeyWrite> shown = new LinkedHashSet<>();

        /// The writes that were shown before the current commit began, and before the last durable one.
        private List<KeyWrite> committing = List.of();

        private List<KeyWrite> committed = List.of();
    }

    private final Simulation simulation;
    private final Player player;
    private final KeyHistory history;
    private final Holders holders;
    private final SplittableRandom random;
    private final Map<SimulatedDisk, Directory> directories = new HashMap<>();
    private int reverts;
    private Optional<Answer> lastAnswer = Optional.empty();

    HistoryCheck(Simulation simulation, Player player, KeyHistory history, Holders holders, SplittableRandom random) {
        this.holders = holders;
        this.simulation = simulation;
        this.player = player;
        this.history = history;
        this.random = random;
        player.on(Verb.READ_HISTORY, action -> lastAnswer = check(simulation.host(action.host(0))));
        player.on(Verb.REVERT, action -> {
            SimulatedHost host = simulation.host(action.host(0));
            check(host).map(answer -> answer.keys().get(action.word(1))).ifPresent(timeline -> revert(host, timeline));
        });
    }

    private Directory directory(SimulatedHost host) {
        return directories.computeIfAbsent(host.disk(), _ -> new Directory());
    }

    @Override
    public void keysChanged(SimulatedHost host, List<StateEvent> events) {
        for (StateEvent event : events) {
            if (event instanceof StateEvent.Changed(KeyEntry _, KeyEntry after)
                    && history.keys().contains(after.key())
                    && after.isVisible()) {
                directory(host).shown.add(history.find(after));
            }
        }
    }

    @Override
    public void commitBegan(SimulatedHost host) {
        directory(host).committing = List.copyOf(directory(host).shown);
    }

    @Override
    public void mapSaved(SimulatedHost host, Snapshot map) {
        directory(host).committed = directory(host).committing;
    }

    @Override
    public void processStarted(SimulatedHost host) {
        directory(host).shown.retainAll(Set.copyOf(directory(host).committed));
    }

    void step() {
        SimulatedHost host = simulation.host(random.nextInt(simulation.hosts().size()));
        if (random.nextInt(4) == 0) {
            player.perform(Verb.READ_HISTORY, host);
            lastAnswer.stream()
                    .flatMap(answer -> answer.keys().values().stream())
                    .filter(key -> random.nextInt(10) == 0)
                    .limit(1)
                    .forEach(key -> player.perform(Verb.REVERT, host, key.key()));
        }
    }

    void finish() {
        simulation.hosts().forEach(this::check);
    }

    private Optional<Answer> check(SimulatedHost host) {
        if (!host.isUp() || host.isPaused() || !host.replica().isReady()) {
            return Optional.empty();
        }
        Optional<Answer> answer = host.queryHistory(KeyWriters.PREFIX, true, view -> {
            Map<String, KeyTimeline> keys = new TreeMap<>();
            for (KeyTimeline key = view.next(); key != null; key = view.next()) {
                keys.put(key.key(), key);
            }
            return new Answer(keys, view.horizon());
        });
        answer.ifPresent(each -> {
            each.keys().values().forEach(key -> checkRevisions(host, key));
            directory(host).shown.forEach(write -> checkShown(host, write, each));
        });
        return answer;
    }

    private KeyWrite find(String key, Revision revision) {
        return history.of(key).stream()
                .filter(write -> write.has(revision.version()))
                .filter(write ->
                        !revision.hasValue() || Arrays.equals(revision.value().read(), write.change.value()))
                .findFirst()
                .orElseThrow(() -> new Violation("nobody has written the revision " + revision + " of " + key));
    }

    /// Null if the writer had no value, or if that write has not reached this host yet.
    private KeyWrite replaced(SimulatedHost host, KeyTimeline key, Revision revision) {
        KeyWrite replaced = find(key.key(), revision).replaced;
        return replaced != null
                        && holders.holds(host, replaced)
                        && host.replica().map().hasApplied(replaced.version)
                ? replaced
                : null;
    }

    private void checkRevisions(SimulatedHost host, KeyTimeline key) {
        for (int k = 0; k < key.all().size(); k++) {
            KeyWrite replaced = replaced(host, key, key.all().get(k));
            long previous = k == 0 ? 0 : key.all().get(k - 1).timestamp();
            // Values are unique, so only a deletion can repeat the write before it.
            boolean isRepeat = replaced != null
                    && replaced.isDeletion()
                    && k > 0
                    && key.all().get(k - 1).value() == OldValue.None.DELETED
                    && key.all().stream().anyMatch(each -> each.omits(replaced.version.timestamp()));
            Violation.unless(
                    replaced == null || isRepeat || replaced.version.timestamp() <= previous || key.gapBefore(k) > 0,
                    "the history of %s lacks the replaced write %s, and states no gap: %s",
                    host,
                    replaced,
                    key);
        }
    }

    private void checkShown(SimulatedHost host, KeyWrite write, Answer answer) {
        KeyTimeline key = answer.keys().get(write.key());
        if (key == null) {
            Violation.unless(
                    answer.horizon() > 0, "the history of %s lacks the key of %s, and states no gap", host, write);
            return;
        }
        boolean isKnown = key.all().stream().anyMatch(each -> write.has(each.version()) && each.hasValue());
        // Only the later writers of a key can name a write that the history has lost.
        boolean isUnnamed = key.horizon() > 0
                && key.all().stream().noneMatch(each -> find(key.key(), each).follows(write));
        Violation.unless(
                isKnown || key.begins() > 0 || isUnnamed,
                "the history of %s lacks the value %s, and states no gap: %s",
                host,
                write,
                key);
    }

    /// The new value has a suffix, because the checks need unique values.
    private void revert(SimulatedHost host, KeyTimeline key) {
        try {
            Optional<Revision> current = key.current();
            Optional<Revision> target = key.previous();
            KeyWrite replaced = current.map(each -> replaced(host, key, each)).orElse(null);
            Violation.unless(
                    replaced == null
                            || replaced.isDeletion()
                            || target.filter(each -> each.timestamp() >= replaced.version.timestamp())
                                    .isPresent(),
                    "a revert on %s skips %s",
                    host,
                    replaced);
            target.filter(each -> each.lifetime().isPermanent()).ifPresent(each -> {
                byte[] value = (new String(each.value().read(), UTF_8) + "r" + ++reverts).getBytes(UTF_8);
                host.write(List.of(Draft.put(key.key(), value)
                        .ifMatch(current.map(now -> now.version().id().toString())
                                .orElse(Draft.ABSENT))));
            });
        } catch (KeyTimeline.GapException refused) {
            Violation.unless(key.begins() > 0, "%s refuses a revert of %s, and states no gap", host, key.key());
        }
    }
}
