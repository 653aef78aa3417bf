package dev.rumor.simulation.keys;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.disk.SimulatedDisk;
import dev.rumor.state.entry.KeyEntry;
import dev.rumor.state.entry.Limits;
import dev.rumor.state.entry.StateRecordId;
import dev.rumor.state.entry.WriteVersion;
import dev.rumor.state.map.Snapshot;
import dev.rumor.state.map.StoredMap;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The writes that each disk has received. Only a fault takes a write from a disk. If the node itself trims, skips
/// or overwrites a write, it still counts as a holder, so such a loss is a violation. The exception is a
/// member that is too small: it hands a write over if it trims the record while another disk has saved the change.
final class Holders implements SimulationObserver {

    private static final class Content {
        private final BitSet inLog = new BitSet();
        private final BitSet inSavedMap = new BitSet();
        private final BitSet handedOver = new BitSet();

        /// The other disks at the begin of the current trim, if the node is too small.
        private List<Content> receivers = List.of();

        /// The writes that the saved map has applied, including replaced ones.
        private Predicate<WriteVersion> isSaved = _ -> false;

        /// A fault can damage a run before the node is notified that it is stored.
        private final BitSet damaged = new BitSet();

        private final List<Run> damagedRuns = new ArrayList<>();
    }

    private final Simulation simulation;
    private final KeyHistory history;
    private final Map<SimulatedDisk, Content> disks = new HashMap<>();
    private final Set<Origin> copiedOrigins = new HashSet<>();

    /// Includes clones, which act as the member while their original is down.
    private final Set<SimulatedHost> started = new HashSet<>();

    Holders(Simulation simulation, KeyHistory history) {
        this.simulation = simulation;
        this.history = history;
        started.addAll(simulation.hosts());
    }

    boolean holds(SimulatedHost host, KeyWrite write) {
        Content content = disks.get(host.disk());
        return content != null && (content.inLog.get(write.index) || content.inSavedMap.get(write.index));
    }

    /// Whether a fault has damaged the log of this write on the host, up to its record. A map cannot pass the damage.
    boolean isDamaged(SimulatedHost host, KeyWrite write) {
        StateRecordId id = write.version.id();
        return content(host).damagedRuns.stream()
                .anyMatch(run -> history.of(run).contains(write)
                        || run.origin().equals(id.origin()) && run.first() <= id.number());
    }

    boolean isOnAllDisks(KeyWrite write) {
        return simulation.hosts().stream().allMatch(host -> holds(host, write));
    }

    /// Whether the checks may ignore this write.
    boolean isDestroyed(KeyWrite write) {
        return !survives(write) && simulation.exemptions().allow(Exemption.DESTROYED_WRITE);
    }

    boolean survives(KeyWrite write) {
        return simulation.hosts().stream()
                .anyMatch(
                        host -> holds(host, write) && !content(host).handedOver.get(write.index));
    }

    /// Whether a copy of a directory has continued its log without a write of this key, and the nodes cannot find
    /// the two continuations, because one of them is destroyed.
    boolean hasLostBranch(String key) {
        return history.of(key).stream()
                .anyMatch(write -> copiedOrigins.contains(write.version.id().origin()) && !survives(write)
                        || history.bypassing(write).anyMatch(end -> !isStored(end) && !isFound(end)));
    }

    /// Whether a copy of its directory has passed the number of this write, and the records of one side are gone. The
    /// entries in the maps are then the same as if the copy had seen the write.
    boolean isInTrimmedFork(KeyWrite write) {
        return history.bypassing(write)
                .anyMatch(end -> !isStored(end)
                        || storedRuns().noneMatch(run -> history.of(run).contains(write)));
    }

    private boolean isFound(Position end) {
        return simulation.host(0).disk().entries().stream()
                .anyMatch(entry ->
                        entry instanceof Branch branch && branch.first().equals(end));
    }

    private boolean isStored(Position end) {
        return storedRuns().anyMatch(run -> run.end().equals(end));
    }

    private Stream<Run> storedRuns() {
        return simulation.hosts().stream()
                .map(SimulatedHost::disk)
                .flatMap(disk -> disk.origins().stream().flatMap(origin -> disk.readableRuns(origin).stream()));
    }

    private Content content(SimulatedHost host) {
        return disks.computeIfAbsent(host.disk(), _ -> new Content());
    }

    /// A crash keeps some writes that the process has never seen as stored, and a copied disk has content.
    @Override
    public void processStarted(SimulatedHost host) {
        started.add(host);
        boolean isOriginal = disks.containsKey(host.disk())
                || host.starts() == 1 && simulation.hosts().contains(host);
        if (!isOriginal && host.disk().origin() != null) {
            copiedOrigins.add(host.disk().origin());
        }
        if (!isOriginal) {
            mapSaved(
                    host,
                    new StoredMap(host.disk().keyStore())
                            .load(_ -> Limits.UNLIMITED)
                            .map());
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
            inLog.andNot(content(host).damaged);
        }
        if (event instanceof Event.Trimmed trimmed && !content(host).receivers.isEmpty()) {
            trimmed.logs().forEach(log -> handOver(content(host), log));
        }
        for (Effect effect : effects) {
            if (effect instanceof Effect.Trim) {
                content(host).receivers = started.stream()
                        .filter(other -> other.isUp() || simulation.hosts().contains(other))
                        .filter(other -> other != host && host.replica().phase().isTooSmall())
                        .map(other -> disks.get(other.disk()))
                        .filter(Objects::nonNull)
                        .toList();
            }
            if (effect instanceof Effect.Append(Run run)) {
                history.of(run).forEach(write -> content(host).damaged.clear(write.index));
                content(host).damagedRuns.removeIf(each -> each.end().equals(run.end()));
            }
        }
    }

    private void handOver(Content small, Event.LogBegin trimmed) {
        history.all().stream()
                .filter(write -> small.inLog.get(write.index) && !small.inSavedMap.get(write.index))
                .filter(write -> write.version.id().origin().equals(trimmed.origin()))
                .filter(write -> write.version.id().number() <= trimmed.begin().number())
                .filter(write -> small.receivers.stream().anyMatch(other -> other.isSaved.test(write.version)))
                .forEach(write -> small.handedOver.set(write.index));
    }

    @Override
    public void mapSaved(SimulatedHost host, Snapshot map) {
        content(host).isSaved = write -> map.progress().includes(write);
        for (String key : history.keys()) {
            KeyEntry entry = map.entries().get(key);
            // The tombstone of a while-up value does not let its writer set the value again.
            if (entry != null
                    && !(entry.value() == null && entry.lifetime().isWhileUp() && history.find(entry).host == host)) {
                content(host).inSavedMap.set(history.find(entry).index);
                content(host).handedOver.clear(history.find(entry).index);
            }
        }
    }

    @Override
    public void diskCorrupted(SimulatedHost host, Run run) {
        content(host).damagedRuns.add(run);
        history.of(run).forEach(write -> content(host).damaged.set(write.index));
        content(host).inLog.andNot(content(host).damaged);
    }
}
