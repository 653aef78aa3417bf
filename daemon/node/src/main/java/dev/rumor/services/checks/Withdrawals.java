package dev.rumor.services.checks;

import dev.rumor.client.CheckState;
import dev.rumor.protocol.health.HealthNotice.Item;
import dev.rumor.protocol.health.HealthNotice.State;
import dev.rumor.services.registry.NoticeItems;
import dev.rumor.services.registry.RegistrationEditor;
import dev.rumor.services.registry.Registrations;
import dev.rumor.wire.entries.Registration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The last request for the maintenance or the removal of each instance. It applies even if the map lacks it.
///
/// A request remains after it was stored, because an earlier write with an unknown outcome can still arrive.
public final class Withdrawals {

    private final Registrations stored;
    private final OwnHealth health;
    private final Runnable requestWrite;

    /// By the id of the instance, which is empty for the member itself.
    private final Map<String, Item> requests = new HashMap<>();

    private final Set<String> unstored = new LinkedHashSet<>();

    /// @param requestWrite asks for a later call of [#writeAll]
    public Withdrawals(Registrations stored, OwnHealth health, Runnable requestWrite) {
        this.stored = stored;
        this.health = health;
        this.requestWrite = requestWrite;
    }

    public void put(String id, Item request) {
        requests.put(id, request);
        compare(id);
    }

    @Nullable
    Item get(String id) {
        return requests.get(id);
    }

    /// Call this when the stored registration has changed.
    public void compare(String id) {
        Item inMap = storedItem(id);
        if (inMap.state() == State.REMOVED) {
            requests.remove(id);
        }
        Item wanted = requests.getOrDefault(id, inMap);
        if (requests.containsKey(id) || health.tracksInstance(id)) {
            health.set(wanted, wanted.equals(inMap));
        }
        if (wanted.equals(inMap)) {
            unstored.remove(id);
        } else {
            unstored.add(id);
            requestWrite.run();
        }
    }

    private Item storedItem(String id) {
        Optional<Registration> instance = stored.get(id);
        return instance.flatMap(each ->
                        each.states().stream().filter(CheckState::isMaintenance).findAny())
                .map(check -> NoticeItems.ofInstance(id, State.MAINTENANCE, check.notes()))
                .orElseGet(() -> NoticeItems.ofInstance(id, instance.isEmpty() ? State.REMOVED : State.IN_SERVICE, ""));
    }

    public void writeAll(Registrations draft) {
        unstored.forEach(id -> write(id, draft));
    }

    void write(String id, Registrations draft) {
        Item request = requests.get(id);
        if (request != null && request.state() == State.REMOVED) {
            draft.remove(id);
        } else if (request != null) {
            draft.get(id)
                    .ifPresent(instance -> draft.put(RegistrationEditor.withMaintenance(
                            instance, request.state() == State.MAINTENANCE, request.text())));
        }
    }
}
