package dev.rumor.broadcasts.consumers;

import dev.rumor.api.NodeException;
import dev.rumor.client.consumers.ClientProcess;
import dev.rumor.client.consumers.ClientProcess.Lease;
import dev.rumor.keys.replica.MemberEntries.Known;
import dev.rumor.protocol.leases.ProcessLease;
import dev.rumor.wire.entries.ConsumerEntry;
import dev.rumor.wire.entries.SavedProcess;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The leases of the processes of the [LocalConsumers].
public final class ConsumerLeases {

    private final LocalConsumer.Context context;
    private final ConsumerRegistry<ConsumerEntry> registry;
    private final Supplier<List<LocalConsumer>> processes;

    /// Stands for the leases of an earlier daemon on this host, whose processes this one does not know.
    private final ProcessLease inherited;

    private boolean isStopping;

    ConsumerLeases(
            LocalConsumer.Context context,
            ConsumerRegistry<ConsumerEntry> registry,
            Supplier<List<LocalConsumer>> processes) {
        this.context = context;
        this.registry = registry;
        this.processes = processes;
        this.inherited = new ProcessLease(context.nanos().getAsLong(), true);
    }

    /// Takes the request as a sign of life.
    public Optional<LeaseHolder> findHolder(long process) {
        Optional<LocalConsumer> found = processes.get().stream()
                .filter(each -> each.process().id() == process)
                .findAny();
        found.ifPresent(LocalConsumer::heard);
        return found.map(consumer -> new Holder(registry, consumer, consumer.process()));
    }

    private record Holder(ConsumerRegistry<ConsumerEntry> registry, LocalConsumer consumer, ProcessState process)
            implements LeaseHolder {

        @Override
        public boolean mayHoldLease() {
            return isSaved() && registry.grants(consumer.name());
        }

        /// The file of a durable consumer can still name its earlier process.
        private boolean isSaved() {
            SavedProcess saved = consumer.saver().saved().process();
            return saved.id() == process.id() && saved.mayHoldLease();
        }

        @Override
        public CompletableFuture<Void> catchUp() {
            CompletableFuture<Void> caughtUp = consumer.catchUp();
            return isSaved() ? caughtUp : consumer.saver().save().thenCompose(_ -> caughtUp);
        }

        @Override
        public boolean renew(long askedNanos, boolean isGranted) {
            return process.renew(askedNanos, isGranted);
        }
    }

    /// Completes when none of these processes holds a lease or can get one. A process gives it up when it learns the
    /// reason.
    CompletableFuture<Void> end(List<LocalConsumer> all, NodeException reason) {
        List<LocalConsumer> holders =
                all.stream().filter(each -> each.process().usesLeases()).toList();
        holders.forEach(each -> each.disconnect(reason));
        return LoopPolling.until(
                context.node(),
                () -> holders.stream().noneMatch(each -> each.process().holdsLease()));
    }

    /// Completes when no process holds a lease that an earlier daemon has granted for this name.
    CompletableFuture<Void> awaitInherited(String name) {
        Known<ConsumerEntry> former = registry.entries().of(context.self()).get(name);
        boolean wasLeased = former != null && former.entry().lifespan().lease().isPresent();
        return LoopPolling.until(
                context.node(),
                () -> !wasLeased || !inherited.isHeld(context.nanos().getAsLong()));
    }

    /// A node that is about to stop ends the streams of its caches, which then give up their leases.
    public void setStopping(boolean stops) {
        isStopping = stops;
        caches().filter(_ -> stops).forEach(each -> each.disconnect(NodeException.stopped()));
    }

    boolean admits(ClientProcess process) {
        return !isStopping || process.lease() != Lease.ENFORCED;
    }

    /// A cache of the application that contains the node ends with it.
    public boolean hasCacheWithLease() {
        return caches().anyMatch(each -> each.process().holdsLease() && !each.isInProcess());
    }

    private Stream<LocalConsumer> caches() {
        return processes.get().stream().filter(each -> each.process().isCache());
    }
}
