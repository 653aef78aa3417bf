package dev.rumor.services.catalog;

import dev.rumor.client.CatalogMember;
import dev.rumor.services.catalog.ServiceBuilder.Instance;
import dev.rumor.wire.entries.ExternalEntry;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Follows the entries of all external nodes. A member hides the external node with its name, but does not delete
/// it: a daemon that was started with a wrong name must not destroy registrations.
public final class ExternalHosts {

    record Shown(ExternalHost host, CatalogMember node, Map<String, Instance> instances) {}

    private final Map<String, ExternalHost> hosts = new HashMap<>();
    private final Set<String> outdated = new TreeSet<>();
    private final Set<String> hidden = new TreeSet<>();
    private SortedTree<String, Shown> shown = SortedTree.empty();
    private Consumer<String> hiding = _ -> {};

    public void onHidden(Consumer<String> listener) {
        hiding = listener;
    }

    /// Also returns a node that is hidden or does not exist.
    ExternalHost get(String name) {
        return Objects.requireNonNullElseGet(hosts.get(CatalogView.key(name)), () -> ExternalHost.empty(name));
    }

    Collection<ExternalHost> all() {
        return hosts.values();
    }

    /// By [CatalogView#key].
    SortedTree<String, Shown> shown() {
        return shown;
    }

    /// @param entry null if it was deleted
    /// @throws IllegalArgumentException if the entry belongs to another path
    void set(String path, @Nullable ExternalEntry entry, Instant written) {
        ExternalHost before =
                get(entry == null ? path.split("/", 2)[0] : entry.node().name());
        if (entry != null && !before.path(entry).equals(path)) {
            throw new IllegalArgumentException("the entry has the key of another one");
        }
        ExternalHost after = before.with(path, entry, written);
        if (after != before) {
            hosts.compute(after.key(), (_, _) -> after.exists() ? after : null);
            outdated.add(after.key());
        }
    }

    public void retain(Set<String> paths) {
        List.copyOf(hosts.values()).stream()
                .flatMap(host -> host.entries().values().stream())
                .filter(each -> !paths.contains(each.path()))
                .forEach(each -> set(each.path(), null, Instant.EPOCH));
    }

    void memberChanged(String name) {
        if (hosts.containsKey(CatalogView.key(name))) {
            outdated.add(CatalogView.key(name));
        }
    }

    /// Passes the changed instances to their services, and returns whether a node can have changed.
    boolean refresh(Predicate<String> isMember, Function<Instance, ServiceBuilder> serviceOf) {
        boolean hasChanged = !outdated.isEmpty();
        for (String key : outdated) {
            Shown next = show(get(key), isMember.test(key));
            Map<String, Instance> before = shown.get(key) instanceof Shown old ? old.instances() : Map.of();
            Map<String, Instance> after = next == null ? new HashMap<>() : next.instances();
            before.forEach((path, old) -> {
                // Keeping an equal object avoids a second copy beside that of its service.
                if (!after.replace(path, old, old)) {
                    serviceOf.apply(old).remove(old);
                }
            });
            after.values().stream()
                    .filter(each -> each != before.get(each.place().path()))
                    .forEach(each -> serviceOf.apply(each).put(each));
            shown = shown.with(key, next);
        }
        outdated.clear();
        return hasChanged;
    }

    private @Nullable Shown show(ExternalHost host, boolean isMember) {
        if (!host.exists() || !isMember) {
            hidden.remove(host.key());
        } else if (hidden.add(host.key())) {
            hiding.accept(host.node().name());
        }
        if (!host.exists() || isMember) {
            return null;
        }
        CatalogMember node = host.describe();
        return new Shown(host, node, host.instances(node));
    }
}
