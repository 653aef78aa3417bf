package dev.rumor.servicefiles;

import dev.rumor.client.CheckDefinition;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Groups the file of a new instance with the files of its separate checks. Without its checks, an instance would
/// count as healthy, so a group must be loaded or refused as a whole.
@NullMarked
final class ServiceFileLinks {

    private final Map<Path, Set<Path>> groups = new HashMap<>();

    /// @param accepted the files whose instances are already registered
    ServiceFileLinks(Map<Path, ServiceFile> files, Collection<ServiceFile> accepted) {
        Map<String, Path> newInstances = new HashMap<>();
        files.forEach((path, file) -> file.services().forEach(each -> newInstances.put(each.id(), path)));
        accepted.forEach(file -> file.services().forEach(each -> newInstances.remove(each.id())));
        files.forEach((path, file) -> {
            for (CheckDefinition check : file.checks()) {
                link(path, newInstances.getOrDefault(check.serviceId(), path));
            }
        });
    }

    private void link(Path first, Path second) {
        if (!group(first).contains(second)) {
            Set<Path> joined = new HashSet<>(group(first));
            joined.addAll(group(second));
            joined.forEach(each -> groups.put(each, joined));
        }
    }

    /// Includes the file itself.
    Set<Path> group(Path file) {
        return groups.getOrDefault(file, Set.of(file));
    }
}
