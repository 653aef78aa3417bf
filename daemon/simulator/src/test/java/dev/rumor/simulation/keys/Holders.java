package dev.rumor.simulation.keys;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.state.KeyEntry;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The writes that each disk has received. Only a fault takes a write from a disk. If the node itself trims, skips
/// or overwrites a write, it still counts as a holder, so such a loss is a violation.
final class Holders implements SimulationObserver {

    private static final class Content {
        private final BitSet inLog = new BitSet();
        private final BitSet inSavedMap = new BitSet();
    }

    private final Simulation simulation;
    private final KeyHistory history;
    private final Map<SimulatedDisk, Content> disks = new HashMap<>();
    private final Set<Origin> copiedOrigins = new HashSet<>();

    Holders(Simulation simulation, KeyHistory history) {
        this.simulation = simulation;
        this.history = history;
    }

    boolean holds(SimulatedHost host, KeyWrite write) {
        Content content = disks.get(host.disk());
        return content != null && (content.inLog.get(write.index) || content.inSavedMap.get(write.index));
    }

    boolean survives(KeyWrite write) {
        return simulation.hosts().stream().anyMatch(host -> holds(host, write));
    }

    /// Whether a write of this key is destroyed, and a copy of its directory has run under the same origin.
    boolean hasLostBranch(String key) {
        return history.of(key).stream()
                .anyMatch(write -> copiedOrigins.contains(write.version.id().origin()) && !survives(write));
    }

    private Content content(SimulatedHost host) {
        return disks.computeIfAbsent(host.disk(), _ -> new Content());
    }

    /// A crash keeps some writes that the process has never seen as stored, and a copied disk has content.
    @Override
    public void processStarted(SimulatedHost host) {
        boolean isOriginal = disks.containsKey(host.disk())
                || host.starts() == 1 && simulation.hosts().contains(host);
        if (!isOriginal && host.disk().origin() != null) {
            copiedOrigins.add(host.disk().origin());
        }
        BitSet inLog = content(host).inLog;
        for (Origin origin : host.disk().origins()) {
            for (Run run : host.disk().readableRuns(origin)) {
                history.of(run).forEach(write -> inLog.set(write.index));
            }
        }
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        if (event instanceof Event.Stored stored) {
            BitSet inLog = content(host).inLog;
            history.forEach(stored.after(), stored.upTo(), write -> inLog.set(write.index));
        }
    }

    @Override
    public void mapSaved(SimulatedHost host) {
        for (String key : history.keys()) {
            KeyEntry entry = host.replica().map().find(key);
            if (entry != null) {
                content(host).inSavedMap.set(history.find(entry).index);
            }
        }
    }

    @Override
    public void diskCorrupted(SimulatedHost host, Run run) {
        history.of(run).forEach(write -> content(host).inLog.clear(write.index));
    }
}
