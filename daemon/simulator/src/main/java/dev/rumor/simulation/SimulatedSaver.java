package dev.rumor.simulation;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StateMap;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Saves the map as rarely as a daemon does: before the log removes much, and after the map has copied changes that
/// the log lacks. After a restart, the saved map is therefore usually outdated or missing.
@NullMarked
final class SimulatedSaver {

    private final SimulatedHost host;
    private final Simulation simulation;
    private final SimulatedProcess process;
    private final SimulatedDisk disk;
    private final StateMap map;

    /// For each log, the last record that the saved map contains.
    private Map<Origin, Long> saved;

    /// For each log, the first record that has changed the map since the last save.
    private final Map<Origin, Long> unsaved = new HashMap<>();

    private long unsavedBytes;
    private boolean isQuietSinceTrim;
    private long savedRepairs;
    private boolean isSaving;

    SimulatedSaver(SimulatedHost host, Simulation simulation, SimulatedProcess process, StateMap map) {
        this.host = host;
        this.simulation = simulation;
        this.process = process;
        this.disk = host.disk();
        this.map = map;
        this.saved = map.versionVector();
    }

    /// @param firstChange the first record of the run that changes the map, or [Long#MAX_VALUE]
    void applied(Run run, long firstChange) {
        unsavedBytes += run.cost();
        isQuietSinceTrim = false;
        unsaved.merge(run.origin(), firstChange, Math::min);
    }

    /// Does not remove records whose changes are not saved.
    Effect.Trim limit(Effect.Trim trim) {
        // A full log gets no further records that would make a save due.
        boolean isBlocked = isQuietSinceTrim && !withoutUnsaved(trim).equals(trim);
        if (isBlocked || unsavedBytes > trim.maxBytes() / 4 || trim.maxAgeMillis() > 0 && unsavedBytes > 0) {
            save();
        }
        isQuietSinceTrim = true;
        return withoutUnsaved(trim);
    }

    private Effect.Trim withoutUnsaved(Effect.Trim trim) {
        return trim.limitedTo(origin -> unsaved.getOrDefault(origin, Long.MAX_VALUE) - 1);
    }

    /// The save takes time, so a crash can prevent it.
    void saveIfLogIsIncomplete() {
        if (!isSaving && !isRestorable()) {
            isSaving = true;
            simulation.queue().scheduleAfter(host.syncDelay().sample(simulation.random()), () -> {
                isSaving = false;
                if (!process.hasEnded()) {
                    save();
                }
            });
        }
    }

    private boolean isRestorable() {
        return map.repairs() == savedRepairs
                && map.versionVector().entrySet().stream()
                        .allMatch(each ->
                                disk.contains(each.getKey(), saved.getOrDefault(each.getKey(), 0L), each.getValue()));
    }

    void save() {
        Snapshot snapshot = map.snapshot();
        disk.saveMap(snapshot);
        saved = snapshot.versionVector();
        savedRepairs = map.repairs();
        unsaved.clear();
        unsavedBytes = 0;
        simulation.observers().mapSaved(host);
    }
}
