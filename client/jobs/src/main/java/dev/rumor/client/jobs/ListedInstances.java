package dev.rumor.client.jobs;

import dev.rumor.client.CheckStatus;
import dev.rumor.client.ServiceInstance;
import dev.rumor.client.internal.Contents;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The instances of one service that a job with `restarts` lists: the healthy ones, and those that are missing only
/// because of a turn. Otherwise two services that list each other would restart without end. It is thread-safe.
@NullMarked
final class ListedInstances {

    private final Supplier<List<String>> restarting;
    private final Consumer<Map<String, Instance>> receiver;

    private Map<String, Instance> healthy = Map.of();
    private @Nullable Map<String, Instance> listed;

    /// @param restarting see [dev.rumor.client.RumorClient#restartingInstances]
    /// @param receiver gets the instances by their [Instance#key]
    ListedInstances(Supplier<List<String>> restarting, Consumer<Map<String, Instance>> receiver) {
        this.restarting = restarting;
        this.receiver = receiver;
    }

    /// A job that starts during a turn has not seen the instance before, and takes it as passing.
    synchronized void update(List<ServiceInstance> all) {
        healthy = Instance.healthy(all);
        publish(
                listed == null
                        ? Instance.healthy(
                                all.stream().map(ListedInstances::asPassing).toList())
                        : listed);
    }

    private static ServiceInstance asPassing(ServiceInstance each) {
        return new Contents.OfServiceInstance(
                        each.member(), each.definition(), each.checks(), CheckStatus.PASSING, each.written())
                .result();
    }

    /// Call this regularly, because a turn can end without a change of the catalogue.
    synchronized void refresh() {
        if (listed != null && !listed.equals(healthy)) {
            publish(listed);
        }
    }

    private void publish(Map<String, Instance> before) {
        Map<String, Instance> kept = new HashMap<>(before);
        kept.keySet().removeAll(healthy.keySet());
        if (!kept.isEmpty()) {
            Set<String> inTurn = Set.copyOf(restarting.get());
            kept.values().removeIf(each -> !inTurn.contains(each.memberAndId()));
        }
        Map<String, Instance> next = new HashMap<>(healthy);
        // A program can choose a new id at each start, and must not be listed twice until its turn ends.
        for (Instance old : kept.values()) {
            next.values()
                    .removeIf(each ->
                            !before.containsKey(each.key()) && each.line().equals(old.line()));
        }
        next.putAll(kept);
        listed = next;
        receiver.accept(next);
    }
}
