package dev.rumor.simulation.invariant;

import dev.rumor.protocol.cluster.Absence;
import dev.rumor.protocol.cluster.Branch;
import dev.rumor.protocol.cluster.Entry;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.simulation.Simulation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// The member list as one process knows it.
final class MemberView {

    private static final int MAX_FORMER_LISTS = 16;

    /// @param until when the active members have changed
    private record FormerMembers(List<Origin> active, long until) {}

    private final Simulation simulation;
    private final LoadedMembers loaded;

    /// Whether a member is active, for those that are not as in [LoadedMembers]. Empty if it is no member any
    /// more.
    private final Map<Origin, Optional<Boolean>> changed = new TreeMap<>();

    private final Set<Origin> removed = new HashSet<>();
    private final ArrayDeque<FormerMembers> formerMembers = new ArrayDeque<>();
    private List<Origin> activeMembers;

    /// The number of events that the process has handled.
    private long events;

    /// The event that has changed [#activeMembers].
    private long lastChange;

    MemberView(Simulation simulation, LoadedMembers loaded) {
        this.simulation = simulation;
        this.loaded = loaded;
        this.activeMembers = loaded.active();
        this.removed.addAll(loaded.removed());
    }

    /// Whether the member is active; empty if it is no member.
    private Optional<Boolean> isActive(Origin directory) {
        Optional<Boolean> change = changed.get(directory);
        return change != null ? change : Optional.ofNullable(loaded.isActive().get(directory));
    }

    void put(Entry entry) {
        switch (entry) {
            case Member member -> {
                Violation.unless(!removed.contains(member.origin()), "a node saves the removed %s", member.origin());
                set(member.origin(), Optional.of(member.isActive()));
            }
            case Removal removal -> {
                removed.add(removal.origin());
                set(removal.origin(), Optional.empty());
            }
            case Absence _, Branch _ -> {}
        }
    }

    void remove(Entry entry) {
        switch (entry) {
            case Member member -> set(member.origin(), Optional.empty());
            case Removal removal -> removed.remove(removal.origin());
            case Absence _, Branch _ -> {}
        }
    }

    private void set(Origin directory, Optional<Boolean> isActive) {
        Optional<Boolean> before = isActive(directory);
        if (before.equals(isActive)) {
            return;
        }
        changed.put(directory, isActive);
        if (before.orElse(false).equals(isActive.orElse(false))) {
            return;
        }
        // An event can change several entries. The states between these changes do not matter.
        if (lastChange < events) {
            formerMembers.add(new FormerMembers(activeMembers, simulation.now()));
            lastChange = events;
            if (formerMembers.size() > MAX_FORMER_LISTS) {
                formerMembers.remove();
            }
        }
        List<Origin> active = new ArrayList<>(activeMembers);
        if (isActive.orElse(false)) {
            active.add(directory);
            active.sort(null);
        } else {
            active.remove(directory);
        }
        activeMembers = active;
    }

    void eventHandled() {
        events++;
    }

    boolean isRemoved(Origin directory) {
        return removed.contains(directory);
    }

    boolean isMember(Origin directory) {
        return isActive(directory).isPresent();
    }

    List<Origin> activeMembers() {
        return activeMembers;
    }

    /// Returns the last sets of active members since this time. The last one is the current set.
    List<List<Origin>> activeMembersSince(long time) {
        List<List<Origin>> sets = new ArrayList<>();
        for (FormerMembers former : formerMembers) {
            if (former.until >= time) {
                sets.add(former.active);
            }
        }
        sets.add(activeMembers);
        return sets;
    }
}
