package dev.rumor.storage.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.log.Gap;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.simulation.disk.SimulatedStore;
import dev.rumor.simulation.time.Delay;
import dev.rumor.simulation.time.EventQueue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Performs the same random operations on a store and on the simulated one, which the simulator tests together
/// with the protocol. Both must have the same content.
///
/// This class is in the module `daemon`, so that the build of the node does not wait for the tests of the simulator.
class StoreModelTest {
    private static final int STEPS = 3_000;
    private static final int RECORD_BYTES = 300;
    private static final int SEGMENT_BYTES = 20_000;

    /// The simulated store. It completes each write immediately.
    private static final class Model implements SimulatedStore.Listener {
        private final EventQueue queue = new EventQueue();
        private final SimulatedDisk disk = new SimulatedDisk(false);
        private final SimulatedStore store = new SimulatedStore(
                queue, new Random(1), disk, Delay.NONE, Delay.NONE, () -> TestStore.WALL_MILLIS, this);
        private final List<Event> events = new ArrayList<>();

        void write(Effect effect) {
            store.write(effect);
            queue.runUntil(queue.now());
        }

        Event.Started describe() {
            return disk.start(TestStore.WALL_MILLIS);
        }

        @Override
        public void handle(Event event) {
            events.add(event);
        }

        @Override
        public void runsRead(Effect.SendRuns request, List<Run> runs) {}
    }

    private final Random random = new Random(11);
    private Model model = new Model();

    /// All writes so far, to create the model again after a crash.
    private final List<Effect> writes = new ArrayList<>();

    /// The number of writes that are certainly durable.
    private int durableWrites;

    private final List<Event> events = new ArrayList<>();
    private Store store;

    /// Null if the test uses a [MemoryStore].
    private TestStore durable;

    private FaultyDisk disk = new FaultyDisk();
    private long lastNumber;
    private int lastTag = 10;

    /// The protocol moves records only once.
    private final Set<Origin> moveTargets = new HashSet<>();

    @Test
    void theMemoryStoreMatchesTheModel() throws IOException {
        store = new MemoryStore(events::add, () -> TestStore.WALL_MILLIS);
        store.open(TestStore.WALL_MILLIS);
        for (int step = 0; step < STEPS; step++) {
            if (random.nextInt(20) == 0) {
                write(new Effect.Trim(removable(), random.nextLong(100_000), random.nextInt(3) * 400_000L));
            } else {
                writeOrRead();
            }
            assertThat(events).isEqualTo(model.events);
            events.clear();
            model.events.clear();
        }
        assertThat(lastTag).as("some records are moved").isGreaterThan(40);
    }

    @Test
    void theDiskStoreMatchesTheModel() throws IOException {
        open();
        int trims = 0;
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(60)) {
                case 0 -> reopen();
                case 1 -> crash();
                case 2, 3 -> trims += trim() ? 1 : 0;
                default -> writeOrRead();
            }
        }
        durable.close();
        assertThat(lastTag).as("some records are moved").isGreaterThan(40);
        assertThat(trims).isPositive();
    }

    // --- restarts and damage

    private void open() throws IOException {
        durable = TestStore.open(disk, SEGMENT_BYTES);
        store = durable.durableStore;
    }

    private void reopen() throws IOException {
        durable.close();
        damageOneRun();
        open();
        assertThat(content(durable.started)).isEqualTo(content(model.describe()));
        for (Event.StoredLog log : model.describe().logs()) {
            read(log);
        }
        repairDamage();
        write(new Effect.OpenOrigin(TestStore.OWN));
        durable.await(() -> durable.events.contains(new Event.OriginOpened()));
        durableWrites = writes.size();
    }

    /// The number of bytes differs, because the log on disk can contain runs that cannot be read any more.
    private static Event.Started content(Event.Started started) {
        return new Event.Started(started.origin(), started.lastClock(), started.logs(), 0, started.entries(), 0);
    }

    /// Flips one bit of a run in all segments that contain it.
    private void damageOneRun() {
        List<Run> runs = model.disk.origins().stream()
                .flatMap(origin -> model.disk.readableRuns(origin).stream())
                .toList();
        if (runs.isEmpty()) {
            return;
        }
        Run run = runs.get(random.nextInt(runs.size()));
        model.disk.corrupt(run);
        for (String segment : disk.segmentNames()) {
            int position = FaultyDisk.indexOf(disk.bytes(segment), run.bytes());
            if (position >= 0) {
                disk.flipBit(segment, 8L * position);
            }
        }
    }

    private void repairDamage() {
        for (Origin origin : model.disk.origins()) {
            for (Gap gap : model.disk.damaged(origin)) {
                Run run = model.disk.runs(origin).stream()
                        .filter(each -> each.end().equals(gap.upTo()))
                        .findAny()
                        .orElseThrow();
                write(random.nextBoolean() ? new Effect.Append(run) : new Effect.Skip(origin, gap));
            }
        }
    }

    /// After a crash, the store contains the result of the first writes, at least of those that are durable.
    private void crash() throws IOException {
        durable.runPendingTasks();
        FaultyDisk remaining;
        synchronized (disk) { // the store must not write between these calls
            disk.crash(random);
            remaining = disk.copy();
        }
        durable.close();
        disk = remaining;
        open();
        List<Effect> performed = List.copyOf(writes);
        model = new Model();
        writes.clear();
        for (Effect write : performed) {
            if (writes.size() >= durableWrites && content(durable.started).equals(content(model.describe()))) {
                break;
            }
            writes.add(write);
            model.write(write);
        }
        assertThat(content(durable.started)).isEqualTo(content(model.describe()));
        durableWrites = writes.size();
    }

    // --- writes

    private void write(Effect effect) {
        writes.add(effect);
        model.write(effect);
        switch (effect) {
            case Effect.Append append -> append(append.run());
            case Effect.OpenOrigin open -> store.openOrigin(open.origin());
            case Effect.Skip skip -> store.skip(skip.origin(), skip.gap());
            case Effect.Trim trim -> store.trim(trim.removable(), trim.maxBytes(), trim.maxAgeMillis());
            case Effect.MoveRecords move -> store.moveRecords(move.from(), move.after(), move.to());
            case Effect.Forget forget -> store.forget(forget.origin());
            case Effect.SaveEntry save -> store.saveEntry(save.entry());
            case Effect.DeleteEntry delete -> store.deleteEntry(delete.entry());
            default -> throw new IllegalArgumentException("not a write: " + effect);
        }
    }

    private void append(Run run) {
        if (durable != null) {
            durable.append(run);
        } else {
            store.append(run);
        }
    }

    private void writeOrRead() {
        List<Event.StoredLog> logs = model.describe().logs();
        Event.StoredLog log = logs.isEmpty() || random.nextInt(20) == 0
                ? new Event.StoredLog(newOrigin(), Position.START, List.of(), List.of(), List.of())
                : logs.get(random.nextInt(logs.size()));
        Position end = log.runEnds().isEmpty() ? log.begin() : log.runEnds().getLast();
        switch (random.nextInt(60)) {
            case 0 -> write(new Effect.OpenOrigin(log.origin()));
            case 1 -> write(new Effect.SaveEntry(new Absence(log.origin(), 1 + random.nextInt(100))));
            case 2 -> write(new Effect.DeleteEntry(new Absence(log.origin(), 1)));
            case 3 -> {
                lastNumber += 1 + random.nextInt(5);
                write(new Effect.Skip(log.origin(), new Gap(end, TestRuns.position(log.origin(), lastNumber))));
            }
            case 4 -> moveOrForget(log);
            default -> {
                if (random.nextInt(3) == 0) {
                    long first = lastNumber + 1 + random.nextInt(3);
                    lastNumber = first + random.nextInt(3);
                    long millis = 500_000 + lastNumber;
                    write(new Effect.Append(
                            TestRuns.runAfter(end, millis, log.origin(), first, lastNumber, RECORD_BYTES)));
                } else {
                    read(log);
                }
            }
        }
    }

    private Origin newOrigin() {
        return new Origin("node-" + random.nextInt(4), lastTag++);
    }

    private void moveOrForget(Event.StoredLog log) {
        if (log.runEnds().isEmpty()) {
            write(new Effect.Forget(log.origin()));
        } else if (!moveTargets.contains(log.origin())) {
            int index = random.nextInt(log.runEnds().size());
            Position after = index == 0 ? log.begin() : log.runEnds().get(index - 1);
            Origin target = new Origin(log.origin().name(), newOrigin().tag());
            moveTargets.add(target);
            write(new Effect.MoveRecords(log.origin(), after, target));
        }
    }

    private List<Effect.Removable> removable() {
        List<Effect.Removable> removable = new ArrayList<>();
        for (Origin origin : model.disk.origins()) {
            long stored = model.disk.storedUpTo(origin).number();
            if (random.nextInt(10) > 0) {
                removable.add(new Effect.Removable(origin, Math.max(0, stored - random.nextInt(30))));
            }
        }
        return removable;
    }

    /// The store deletes complete segments. The model then removes the same records.
    private boolean trim() {
        List<Effect.Removable> removable = removable();
        Event.Trimmed trimmed = durable.trim(random.nextInt(200_000), 0, removable.toArray(Effect.Removable[]::new));
        List<Effect.Removable> removed = new ArrayList<>();
        for (Event.LogBegin log : trimmed.logs()) {
            removed.add(new Effect.Removable(log.origin(), log.begin().number()));
        }
        Effect.Trim same = new Effect.Trim(removed, 0, 0);
        writes.add(same);
        model.write(same);
        durableWrites = removed.isEmpty() ? durableWrites : writes.size();
        for (Event.LogBegin log : trimmed.logs()) {
            assertThat(model.disk.begin(log.origin())).isEqualTo(log.begin());
        }
        return !removed.isEmpty();
    }

    // --- reads

    /// Reads after a random record, which can be in the middle of a run.
    private void read(Event.StoredLog log) {
        List<Run> runs = model.disk.runs(log.origin());
        long last = log.runEnds().isEmpty() ? 0 : log.runEnds().getLast().number();
        long after = runs.isEmpty() || random.nextInt(10) == 0
                ? random.nextLong(lastNumber + 1)
                : runs.get(random.nextInt(runs.size())).end().number() - random.nextInt(3);
        long upTo = random.nextBoolean() ? last : after + random.nextInt(20);
        int maxBytes = random.nextInt(5_000);
        List<Run> expected = new ArrayList<>();
        long next = after < log.begin().number() ? upTo : after;
        long cost = 0;
        for (Run run : runs) {
            boolean isNext = run.previous().number() <= next && next < run.end().number();
            if (isNext && run.end().number() <= upTo && model.disk.isReadable(run)) {
                cost += run.cost();
                if (expected.isEmpty() || cost <= maxBytes) {
                    expected.add(run);
                    next = run.end().number();
                }
            }
        }
        List<Run> found = read(log.origin(), after, upTo, maxBytes);
        if (durable != null && found.size() < expected.size()) {
            // The others are not in memory.
            assertThat(found).isNotEmpty();
            expected = expected.subList(0, found.size());
        }
        assertThat(found).isEqualTo(expected);
        found.forEach(TestRuns::checkContent);
        assertThat(store.nextReadable(log.origin(), after, upTo)).isEqualTo(nextReadable(runs, after, upTo));
        assertThat(store.recordCount()).isEqualTo(recordCount());
        assertThat(LogRange.allOf(store)).isEqualTo(ranges());
    }

    private List<Run> read(Origin origin, long after, long upTo, int maxBytes) {
        if (durable != null) {
            return durable.read(origin, after, upTo, maxBytes);
        }
        List<Run> found = new ArrayList<>();
        store.read(origin, after, upTo, maxBytes, found::addAll);
        return found;
    }

    private long nextReadable(List<Run> runs, long after, long upTo) {
        for (Run run : runs) {
            if (run.end().number() > after && model.disk.isReadable(run)) {
                return Math.min(upTo, Math.max(after, run.previous().number())) + 1;
            }
        }
        return upTo + 1;
    }

    private long recordCount() {
        return model.disk.origins().stream()
                .flatMap(origin -> model.disk.readableRuns(origin).stream())
                .mapToLong(Run::count)
                .sum();
    }

    private List<LogRange> ranges() {
        List<LogRange> ranges = new ArrayList<>();
        for (Event.StoredLog log : model.describe().logs()) {
            Position end = log.runEnds().isEmpty() ? log.begin() : log.runEnds().getLast();
            ranges.add(new LogRange(log.origin(), log.begin().number(), end.number()));
        }
        return ranges;
    }
}
