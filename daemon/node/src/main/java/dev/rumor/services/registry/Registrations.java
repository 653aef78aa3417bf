package dev.rumor.services.registry;

import dev.rumor.api.ChangeLog;
import dev.rumor.api.NodeException;
import dev.rumor.api.ServiceMemory;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.wire.entries.Registration;
import dev.rumor.wire.entries.Registration.Check;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The registrations of this member by id. The member itself has the empty id, and always exists.
///
/// A [draft][#draft] collects changes without affecting its base, so a request that fails changes nothing.
public final class Registrations {

    private final @Nullable Registrations base;

    /// In a draft, an empty value hides the registration of the base.
    private final Map<String, Optional<Registration>> own = new LinkedHashMap<>();

    /// The id of the registration for the id of each check in [#own].
    private final Map<String, String> owners = new HashMap<>();

    private int instanceCount;
    private long memory;

    /// The part of [#memory] that does not come from service files.
    private long requestedMemory;

    public Registrations() {
        base = null;
        own.put("", Optional.of(Registration.PLAIN_MEMBER));
    }

    private Registrations(Registrations base) {
        this.base = base;
        instanceCount = base.instanceCount;
        memory = base.memory;
        requestedMemory = base.requestedMemory;
    }

    public Registrations draft() {
        return new Registrations(this);
    }

    /// The changes of a draft, by id.
    public Map<String, Optional<Registration>> changes() {
        return own;
    }

    /// Compares a draft with its base.
    void reportChanges(ChangeLog log) {
        Registrations before = Objects.requireNonNull(base);
        own.forEach((id, after) -> ServiceChanges.compare(before.get(id), after, log));
    }

    public Optional<Registration> get(String id) {
        return base == null || own.containsKey(id) ? own.getOrDefault(id, Optional.empty()) : base.get(id);
    }

    public List<Registration> all() {
        List<Registration> all = base == null ? new ArrayList<>() : base.all();
        all.removeIf(each -> own.containsKey(each.id()));
        own.values().forEach(each -> each.ifPresent(all::add));
        return all;
    }

    public int instanceCount() {
        return instanceCount;
    }

    /// See [ServiceMemory].
    long memory() {
        return memory;
    }

    private static long memoryOf(Optional<Registration> registration, boolean countsFiles) {
        long bytes = registration
                        .filter(each -> countsFiles || !each.isFromFile())
                        .map(Registration::service)
                        .isPresent()
                ? ServiceMemory.INSTANCE_BYTES
                : 0;
        for (Check check : registration.map(Registration::checks).orElse(List.of())) {
            CheckDefinition definition = check.definition();
            bytes += definition == null || check.isFromFile() && !countsFiles ? 0 : ServiceMemory.running(definition);
        }
        return bytes;
    }

    /// A draft that needs no more than its base always passes, so an application can repeat its registration.
    void requireMemory() {
        if (base != null && memory > base.memory) {
            require(requestedMemory, base.requestedMemory, ServiceMemory.MAX_REQUESTED);
            require(memory, base.memory, ServiceMemory.MAX_FROM_FILES);
        }
    }

    private static void require(long bytes, long before, long limit) {
        if (bytes > Math.max(before, limit)) {
            throw new NodeException(ErrorCode.QUOTA, ServiceMemory.describeExcess(limit));
        }
    }

    public Optional<Registration> ownerOf(String checkId) {
        String id = owners.get(checkId);
        if (id != null) {
            return get(id);
        }
        return base == null ? Optional.empty() : base.ownerOf(checkId).filter(each -> !own.containsKey(each.id()));
    }

    public Optional<Check> check(String id) {
        return ownerOf(id).flatMap(owner -> owner.check(id));
    }

    public void put(Registration registration) {
        set(registration.id(), Optional.of(registration));
    }

    public void remove(String id) {
        set(id, id.isEmpty() ? Optional.of(Registration.PLAIN_MEMBER) : Optional.empty());
    }

    void set(String id, Optional<Registration> after) {
        Optional<Registration> before = get(id);
        memory += memoryOf(after, true) - memoryOf(before, true);
        requestedMemory += memoryOf(after, false) - memoryOf(before, false);
        instanceCount += (after.isPresent() ? 1 : 0) - (before.isPresent() ? 1 : 0);
        before.ifPresent(each -> each.checks().forEach(check -> owners.remove(check.id(), id)));
        after.ifPresent(each -> each.checks().forEach(check -> owners.put(check.id(), id)));
        if (base == null && after.isEmpty()) {
            own.remove(id);
        } else {
            own.put(id, after);
        }
    }

    public void setResult(String checkId, CheckStatus status, String output) {
        check(checkId).ifPresent(check -> put(ownerOf(checkId).orElseThrow().with(check.withResult(status, output))));
    }
}
