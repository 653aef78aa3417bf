package dev.rumor.jobs;

import dev.rumor.broadcasts.consumers.ProcessState;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.wire.entries.SavedProcess;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/// The processes of one job. A process that has crashed or lost its daemon still counts, so that another process of the
/// job does not hide it.
final class JobProcesses {

    private final Map<Long, ProcessState> processes = new LinkedHashMap<>();

    /// The connected processes that have no result yet. Their program does not depend on them.
    private final Set<Long> starting = new HashSet<>();

    private final LongSupplier nanos;

    JobProcesses(LongSupplier nanos) {
        this.nanos = nanos;
    }

    void restore(List<SavedProcess> saved, boolean isTemporary) {
        saved.forEach(each -> processes.put(each.id(), new ProcessState(each, isTemporary, nanos)));
    }

    List<SavedProcess> save() {
        return processes.values().stream()
                .filter(each -> !starting.contains(each.id()))
                .map(ProcessState::save)
                .toList();
    }

    /// With its first result, a process succeeds a missing one. That of a temporary job must have crashed at the same
    /// place, because the others belong to other programs.
    ///
    /// @return whether more than its time has changed
    boolean reported(ClientProcess process, String address, boolean hasResult) {
        if (!processes.containsKey(process.id())) {
            starting.add(process.id());
        }
        ProcessState state = processes.computeIfAbsent(process.id(), _ -> new ProcessState(process, nanos));
        boolean wasConnected = state.isConnected();
        state.connected(process, address);
        if (!hasResult || !starting.remove(process.id())) {
            return !wasConnected;
        }

        missing()
                .filter(each -> !process.isTemporary() || each.hasCrashed() && each.precedes(process))
                .max(Comparator.comparing(each -> each.precedes(process)))
                .ifPresent(predecessor -> processes.remove(predecessor.id()));
        processes.values().forEach(each -> each.joinedBy(process));
        return true;
    }

    /// The last connection of this process has ended.
    void disconnected(long id, boolean isByProgram) {
        ProcessState state = starting.remove(id) ? processes.remove(id) : processes.get(id);
        if (state != null) {
            state.disconnected(isByProgram);
        }
    }

    Optional<ProcessState> find(long id) {
        return Optional.ofNullable(processes.get(id));
    }

    /// Whether the reports of this process count.
    boolean isActive(long id) {
        return find(id).filter(each -> !each.isEnding()).isPresent();
    }

    Collection<ProcessState> all() {
        return processes.values();
    }

    /// Returns whether a process has ended.
    boolean removeEnded() {
        boolean haveEnded = processes.values().removeIf(ProcessState::hasEnded);
        starting.retainAll(processes.keySet());
        return haveEnded;
    }

    /// The processes that may be running without a connection.
    Stream<ProcessState> missing() {
        return processes.values().stream().filter(each -> !each.isConnected() && each.mayRun());
    }

    /// The ids of the processes that have closed their connection within the last seconds.
    Stream<Long> closed() {
        return processes.values().stream().filter(each -> !each.mayRun()).map(ProcessState::id);
    }

    boolean lacksOne() {
        return missing().findAny().isPresent();
    }

    boolean hasCrashed() {
        return missing().anyMatch(ProcessState::hasCrashed);
    }

    long countWorking() {
        return processes.values().stream()
                .filter(each -> each.isConnected() && !each.isEnding() && !starting.contains(each.id()))
                .count();
    }

    Stream<SavedProcess> running() {
        return processes.values().stream().filter(ProcessState::mayRun).map(ProcessState::save);
    }

    int size() {
        return processes.size();
    }

    boolean isEmpty() {
        return processes.isEmpty();
    }

    boolean needsTicks(boolean isTemporary) {
        return isTemporary || !processes.values().stream().allMatch(ProcessState::isConnected);
    }
}
