package dev.rumor.operator;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// The keys that the operator expects, and their past. The methods `after...` state the meaning of exit code 0 for
/// each command, and change nothing.
final class Model {

    /// The keys at a time at which no command was running.
    record Moment(Instant time, Map<String, String> keys) {}

    record Deployment(String id, Map<String, String> before, Set<String> changed) {}

    /// A directory to deploy.
    ///
    /// @param files the ordinary files, by their keys
    /// @param skipped the prefixes of hidden files, and of submodules that are not checked out
    record Commit(Map<String, String> files, Set<String> skipped, boolean prunes) {

        Map<String, String> applyTo(Map<String, String> keys) {
            Predicate<String> isPruned =
                    key -> prunes && key.startsWith(APP) && skipped.stream().noneMatch(key::startsWith);
            return replace(keys, isPruned.or(files::containsKey), files);
        }
    }

    /// The prefix of all deployments and watchers.
    static final String APP = "app/";

    static final String WEB = APP + "web/";
    static final String DB = APP + "db/";

    /// The command of each watcher refuses a value that begins with this text.
    static final String BAD = "bad";

    private final List<Moment> moments = new ArrayList<>();
    private final List<Deployment> deployments = new ArrayList<>();

    static Map<String, String> select(Map<String, String> keys, String prefix) {
        return replace(Map.of(), key -> key.startsWith(prefix), keys);
    }

    /// Gives the selected keys their state in `source`, in which they can be absent.
    private static Map<String, String> replace(
            Map<String, String> keys, Predicate<String> selected, Map<String, String> source) {
        Map<String, String> result = new TreeMap<>(keys);
        result.keySet().removeIf(selected);
        source.keySet().stream().filter(selected).forEach(key -> result.put(key, source.get(key)));
        return result;
    }

    Map<String, String> keys() {
        return moments.isEmpty() ? Map.of() : moments.getLast().keys();
    }

    boolean hasBadValue() {
        return keys().values().stream().anyMatch(value -> value.startsWith(BAD));
    }

    List<Moment> moments() {
        return moments;
    }

    List<Deployment> deployments() {
        return deployments;
    }

    /// Returns the keys that have changed.
    Set<String> advance(Map<String, String> next) {
        Set<String> changed = new TreeSet<>(keys().keySet());
        changed.addAll(next.keySet());
        changed.removeIf(key -> Objects.equals(keys().get(key), next.get(key)));
        moments.add(new Moment(Instant.now(), next));
        return changed;
    }

    /// Returns the keys that have changed.
    Set<String> deploy(String id, Commit commit) {
        Map<String, String> before = keys();
        Set<String> changed = advance(commit.applyTo(before));
        if (!changed.isEmpty()) {
            deployments.add(new Deployment(id, before, changed));
        }
        return changed;
    }

    Map<String, String> afterSet(String key, String value) {
        return replace(keys(), key::equals, Map.of(key, value));
    }

    Map<String, String> afterDelete(String prefix) {
        return replace(keys(), key -> key.startsWith(prefix), Map.of());
    }

    /// The latest value that differs from the current one.
    Optional<String> previousValue(String key) {
        return moments.reversed().stream()
                .map(moment -> moment.keys().get(key))
                .filter(value -> value != null && !value.equals(keys().get(key)))
                .findFirst();
    }

    Map<String, String> afterRevert(String key) {
        return afterSet(
                key, previousValue(key).orElseThrow(() -> new AssertionError(key + " has no value to revert to")));
    }

    Map<String, String> afterRevert(String prefix, Moment target) {
        return replace(keys(), key -> key.startsWith(prefix), target.keys());
    }

    Map<String, String> afterUndo(Deployment deployment) {
        return replace(keys(), deployment.changed()::contains, deployment.before());
    }

    Map<String, String> afterRestore(Model backup, String prefix, boolean prunes) {
        Map<String, String> saved = backup.keys();
        return replace(keys(), key -> key.startsWith(prefix) && (prunes || saved.containsKey(key)), saved);
    }

    /// A backup has the history and the rollouts too.
    Model copy() {
        Model copy = new Model();
        copy.moments.addAll(moments);
        copy.deployments.addAll(deployments);
        return copy;
    }
}
