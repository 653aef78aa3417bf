package dev.rumor.requests;

import dev.rumor.api.Catalog;
import dev.rumor.api.ChangeLog;
import dev.rumor.api.ExternalNode;
import dev.rumor.api.NodeException;
import dev.rumor.api.Principal;
import dev.rumor.api.ServiceNames;
import dev.rumor.api.Services;
import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.ServiceLimits;
import dev.rumor.client.security.Rights;
import dev.rumor.keys.history.RequestChanges;
import dev.rumor.services.LocalServices;
import dev.rumor.services.catalog.PublishedCatalog;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/// The requests of one client for services. They wait until the node is ready.
record ServiceRequests(NodeRequests parts, ClientSession session, Principal client) implements Services {

    private LocalServices own() {
        return parts.services().local();
    }

    private PublishedCatalog published() {
        return parts.services().catalog();
    }

    @Override
    public CompletableFuture<Void> register(ServiceDefinition service, OtherChecks others) {
        return whenReady(() -> checkNames(service)
                .thenCompose(_ -> logged(log -> own().register(client.rights(), log, service, others))));
    }

    private CompletableFuture<Void> checkNames(ServiceDefinition service) {
        if (client.rights().allows(Rights.Action.REGISTER, "")) {
            return CompletableFuture.allOf();
        }
        CompletableFuture<?> known = published().newest().isPresent()
                ? CompletableFuture.allOf()
                : published().awaitFirst(client);
        return known.thenRun(
                () -> Checks.allow(ServiceNames.denial(published().newest().orElseThrow(), client.rights(), service)));
    }

    @Override
    public CompletableFuture<Boolean> deregister(String id) {
        return whenLoaded(() -> logged(log -> own().deregister(client.rights(), log, id)));
    }

    @Override
    public CompletableFuture<Void> addCheck(CheckDefinition check) {
        return whenReady(() -> logged(log -> own().addCheck(client.rights(), log, check)));
    }

    @Override
    public CompletableFuture<Boolean> removeCheck(String id) {
        return whenReady(() -> logged(log -> own().removeCheck(client.rights(), log, id)));
    }

    @Override
    public CompletableFuture<Void> updateCheck(String id, CheckStatus status, String output) {
        return whenLoaded(() -> own().updateCheck(client.rights(), id, status, output));
    }

    @Override
    public CompletableFuture<Void> maintenance(String id, boolean isEnabled, String reason) {
        return whenLoaded(() -> logged(log -> own().maintenance(
                        client.rights(), log, id, isEnabled, Checks.parse(() -> ServiceLimits.notes(reason)))));
    }

    @Override
    public CompletableFuture<Void> replaceFromFiles(
            List<ServiceDefinition> services, List<CheckDefinition> checks, boolean isComplete) {
        return new Answer<Void>(parts.node()).run(answer -> {
            Checks.allow(client.rights().denial(Rights.Action.ADMIN, ""));
            pass(own().replaceFromFiles(List.copyOf(services), List.copyOf(checks), isComplete), answer);
        });
    }

    @Override
    public CompletableFuture<Void> registerExternal(ExternalNode.Update update) {
        return whenReady(() -> published()
                .awaitFirst(client)
                .thenCompose(_ -> update.service().map(this::checkNames).orElseGet(CompletableFuture::allOf))
                .thenCompose(_ -> logged(log -> parts.services().external().register(client.rights(), log, update))));
    }

    @Override
    public CompletableFuture<Void> deregisterExternal(String node, String serviceId, String checkId) {
        return whenReady(() -> published()
                .awaitFirst(client)
                .thenCompose(_ -> logged(log ->
                        parts.services().external().deregister(client.rights(), log, node, serviceId, checkId))));
    }

    @Override
    public void stopScripts(Set<List<String>> scripts) {
        Checks.allow(client.rights().denial(Rights.Action.ADMIN, ""));
        own().stopScripts(Set.copyOf(scripts));
    }

    @Override
    public CompletableFuture<Local> local() {
        return whenLoaded(() -> own().list(client.rights()));
    }

    @Override
    public CompletableFuture<Catalog> catalog() {
        return current()
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> whenReady(() -> published().awaitFirst(client)));
    }

    @Override
    public CompletableFuture<Catalog> discover(String service) {
        Optional<String> denial = client.rights().discoverDenial(service);
        return denial.isEmpty()
                ? catalog()
                : CompletableFuture.failedFuture(new NodeException(ErrorCode.DENIED, denial.get()));
    }

    @Override
    public Optional<Catalog> current() {
        return session.isReady() ? published().current(client.rights()) : Optional.empty();
    }

    @Override
    public CompletableFuture<Catalog> awaitChange(Catalog since) {
        return published().awaitChange(client, since);
    }

    @Override
    public CompletableFuture<Catalog> awaitChange(Catalog since, String service) {
        return published().awaitChange(client, since, service);
    }

    private <T> CompletableFuture<T> logged(Function<ChangeLog, CompletableFuture<T>> request) {
        RequestChanges changes = session.newChanges();
        return request.apply(changes).whenComplete((_, failure) -> changes.finish(failure));
    }

    /// For requests that need only the registrations of this member, which a node that is too small still has.
    private <T> CompletableFuture<T> whenLoaded(Supplier<CompletableFuture<T>> request) {
        return own().isLoaded()
                ? new Answer<T>(parts.node()).run(answer -> pass(request.get(), answer))
                : whenReady(request);
    }

    private <T> CompletableFuture<T> whenReady(Supplier<CompletableFuture<T>> request) {
        Answer<T> answer = new Answer<>(parts.node());
        CompletableFuture<Boolean> ready = session.ready();
        answer.whenComplete((result, failure) -> ready.cancel(false));
        answer.after(ready, _ -> answer.run(_ -> pass(request.get(), answer)));
        return answer;
    }

    private static <T> void pass(CompletableFuture<T> result, Answer<T> answer) {
        answer.after(result, answer::succeeded);
    }
}
