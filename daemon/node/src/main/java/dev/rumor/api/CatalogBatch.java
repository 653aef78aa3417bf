package dev.rumor.api;

import dev.rumor.client.CatalogMember;
import dev.rumor.client.ServiceInstance;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// A part of a list of instances or members.
///
/// @param isComplete whether this part completes the list
/// @param isLast whether no further list follows
@NullMarked
public record CatalogBatch(
        List<ServiceInstance> instances, List<CatalogMember> members, boolean isComplete, boolean isLast) {

    /// Shows only that the daemon is alive.
    public static final CatalogBatch HEARTBEAT = new CatalogBatch(List.of(), List.of(), false, false);
}
