package dev.rumor.api;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckState;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceDefinition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The requests of a [Session] about services and health checks. The rules of a session apply.
///
/// A change applies to this member. It needs the right `register` for the service, or for all services if it
/// affects the member itself. When its future completes, the change is stored and in the catalogue of this node.
/// A report, a maintenance and the removal of an instance wait only briefly for the disk; the node then announces
/// them, and stores them later.
///
/// An unknown id fails with [ErrorCode#NOT_KNOWN], except in a removal.
public interface Services {

    /// Adds or replaces an instance. Checks with the same id keep their state. Maintenance and the checks from
    /// [#addCheck] remain.
    default CompletableFuture<Void> register(ServiceDefinition service) {
        return register(service, OtherChecks.KEEP_SEPARATE);
    }

    /// The treatment of the existing checks of an instance that its new definition lacks, including maintenance.
    enum OtherChecks {
        KEEP,
        KEEP_SEPARATE,
        REMOVE
    }

    CompletableFuture<Void> register(ServiceDefinition service, OtherChecks others);

    /// Removes an instance with its checks, and returns whether it existed.
    CompletableFuture<Boolean> deregister(String id);

    /// Adds or replaces a check of the instance [CheckDefinition#serviceId], or of the member.
    CompletableFuture<Void> addCheck(CheckDefinition check);

    /// Returns whether the check existed.
    CompletableFuture<Boolean> removeCheck(String id);

    /// Reports the status of a TTL check. A long output is cut.
    CompletableFuture<Void> updateCheck(String id, CheckStatus status, String output);

    /// Adds or removes the critical check `_service_maintenance:ID` or `_node_maintenance`.
    ///
    /// @param id the id of an instance; empty for the member
    CompletableFuture<Void> maintenance(String id, boolean isEnabled, String reason);

    /// Replaces all instances and checks of the previous call, also one before a restart, or changes nothing. Needs
    /// the right `admin`. It does not wait for the cluster: the node publishes the definitions as soon as it has
    /// synchronised.
    default CompletableFuture<Void> replaceFromFiles(List<ServiceDefinition> services, List<CheckDefinition> checks) {
        return replaceFromFiles(services, checks, true);
    }

    /// @param isComplete false until the first call since the start that covers all files. The stored instances and
    ///     checks that no call has named then remain, because they can belong to a missing file
    CompletableFuture<Void> replaceFromFiles(
            List<ServiceDefinition> services, List<CheckDefinition> checks, boolean isComplete);

    /// Stops the scripts with these arguments until the next call. Their checks remain, and become critical.
    ///
    /// @throws NodeException without the right `admin`
    void stopScripts(Set<List<String>> scripts);

    /// Changes an external node, which belongs to no member. Needs the right `external` for
    /// the node, and `register` for each service that the change affects.
    CompletableFuture<Void> registerExternal(ExternalNode.Update update);

    /// Removes an instance with its checks; or a check, if the first id is empty; or the whole node, if both are.
    CompletableFuture<Void> deregisterExternal(String node, String serviceId, String checkId);

    /// The registrations of this member that the client may discover or register.
    ///
    /// @param services sorted by id; with the definitions of their checks only if the client may register them
    /// @param checks of the instances and of the member, with their latest output, sorted by id
    record Local(List<ServiceDefinition> services, List<CheckState> checks) {}

    CompletableFuture<Local> local();

    /// Needs no right. If the node is ready, the future is complete when this method returns, and the event loop of
    /// the node is not involved. Otherwise it waits and fails like [Session#get].
    CompletableFuture<Catalog> catalog();

    /// Like [#catalog], but fails with [ErrorCode#DENIED] if the client may not discover this service.
    ///
    /// @param service empty to require the right for any service
    CompletableFuture<Catalog> discover(String service);

    /// The catalogue without waiting; empty if the node is not ready, or has just started and does not know the
    /// absent members yet.
    Optional<Catalog> current();

    /// Completes with a newer catalogue, at once if there is one. It has no deadline and needs no thread: cancel or
    /// complete the future to stop waiting. The part that the client sees can be unchanged.
    CompletableFuture<Catalog> awaitChange(Catalog since);

    /// Like [#awaitChange(Catalog)], but only for changes of one service, which need not exist.
    CompletableFuture<Catalog> awaitChange(Catalog since, String service);
}
