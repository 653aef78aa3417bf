package dev.rumor.simulation;

import dev.rumor.protocol.cluster.Member;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.state.map.StagedValues;
import dev.rumor.state.rollout.RolloutHost;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Connects the rollouts of a process with its disk, its gates and the observers.
@NullMarked
final class SimulatedRolloutHost implements RolloutHost {

    private static final long PAUSE_CHECK_NANOS = 100_000_000;

    private record Save(byte[] bytes, Consumer<Boolean> done) {}

    private final Simulation simulation;
    private final SimulatedHost host;
    private final SimulatedProcess process;
    private final SimulatedDisk disk;
    private final Saved saved;
    private final SplittableRandom random;
    private final ArrayDeque<Save> saves = new ArrayDeque<>();
    private boolean isComplete;

    SimulatedRolloutHost(Simulation simulation, SimulatedHost host, SimulatedProcess process, SimulatedDisk disk) {
        this.simulation = simulation;
        this.host = host;
        this.process = process;
        this.disk = disk;
        this.saved = disk.savedRollouts();
        this.isComplete = saved.isComplete();
        // A generator of its own leaves the random numbers of the other components unchanged.
        this.random = new SplittableRandom(Objects.hash(simulation.options().seed(), host.number(), simulation.now()));
        disk.saveRollouts(saved.bytes(), false);
    }

    @Override
    public List<RolloutHost.Gate> gates(String rollout, List<String> keys, long sinceNanos) {
        return simulation.gates().of(host, rollout);
    }

    /// The only tag of a simulated member is its name.
    @Override
    public boolean hasTag(Member member, String tag) {
        return member.name().equals(tag);
    }

    @Override
    public Saved saved() {
        return saved;
    }

    @Override
    public void save(byte[] bytes, Consumer<Boolean> done) {
        saves.add(new Save(bytes, done));
        if (saves.size() == 1) {
            startSave();
        }
    }

    /// A save syncs the file and then the directory. A crash can precede the new content, or only the answer.
    private void startSave() {
        afterSync(() -> {
            write(saves.element());
            afterSync(this::finishSave);
        });
    }

    private void write(Save save) {
        isComplete = !process.store().isFull();
        if (isComplete) {
            disk.saveRollouts(save.bytes(), false);
        }
    }

    private void finishSave() {
        Save finished = saves.remove();
        if (!saves.isEmpty()) {
            startSave();
        }
        finished.done().accept(isComplete);
        process.replica().setAlarm();
    }

    private void afterSync(Runnable step) {
        simulation.queue().scheduleAfter(host.syncDelay().sample(random), () -> runInProcess(step));
    }

    private void runInProcess(Runnable step) {
        if (process.hasEnded()) {
            return;
        }
        if (process.isPaused()) {
            simulation.queue().scheduleAfter(PAUSE_CHECK_NANOS, () -> runInProcess(step));
        } else {
            step.run();
        }
    }

    /// A process that stops without a crash waits for its saves.
    void closeCleanly() {
        saves.forEach(this::write);
        disk.saveRollouts(
                disk.savedRollouts().bytes(), isComplete && !process.store().isFull());
    }

    @Override
    public void stagedChanged(StagedValues before, StagedValues after) {
        simulation.observers().stagedChanged(host, after);
    }
}
