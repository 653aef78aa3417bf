package dev.rumor.client.cli;

import dev.rumor.client.KeyChange;
import dev.rumor.client.KeyValue;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RumorException;
import dev.rumor.client.cli.formats.InputKey;
import dev.rumor.client.cli.formats.KeyDiff;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.cli.formats.SkippedKeys;
import dev.rumor.client.text.JsonObject;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.text.Quantity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The differences between an input and the keys of a node.
@NullMarked
final class ImportPlan {

    private final Map<String, InputKey> writes;
    private final List<InputKey> pruned = new ArrayList<>();

    /// Only [#print] needs the previous values.
    private final Map<String, KeyValue> previous = new HashMap<>();

    private final Set<String> staged = new HashSet<>();
    private final SkippedKeys skipped;
    private final boolean isPrinted;
    private int unchanged;
    private int kept;
    private int existing;
    private int emptied;

    /// If the input repeats a key, its last value counts.
    ImportPlan(List<InputKey> input, SkippedKeys skipped, boolean isPrinted) {
        this.writes = new LinkedHashMap<>(2 * input.size());
        this.skipped = skipped;
        this.isPrinted = isPrinted;
        for (InputKey each : input) {
            writes.remove(each.key()); // errors rely on the order of the lines
            writes.put(each.key(), each);
        }
    }

    /// The longest prefix of all keys of the input.
    String commonPrefix() {
        return KeyWording.commonPrefix(writes.keySet());
    }

    /// Writes the keys of open rollouts even if they are unchanged. Otherwise, a rollout could complete during or after
    /// the import, and replace a part of a signed set. Call this before [#compare].
    void supersede(List<RolloutReport> rollouts) {
        rollouts.stream()
                .filter(each -> !each.state().hasEnded())
                .flatMap(each -> each.keys().stream())
                .forEach(staged::add);
    }

    /// Call this once for each value of the node.
    ///
    /// @param isOutdated whether other nodes may have a newer value, which the import must replace
    void compare(KeyValue current, boolean prunes, boolean isOutdated) {
        InputKey wanted = writes.get(current.key());
        boolean isManifest = ManifestKey.matches(current.key());
        if (isManifest && wanted == null) {
            return;
        }
        // A value with a lifetime belongs to a running program, for example the address of a service.
        boolean isPermanent = current.expires().isEmpty() && !current.whileUp();
        existing += isPermanent && !isManifest ? 1 : 0;
        if (wanted == null) {
            if (!prunes || !isPermanent || skipped.contains(current.key())) {
                kept++;
                return;
            }
            pruned.add(InputKey.delete(current.key()));
        } else if (isPermanent
                && !isOutdated
                && !staged.contains(current.key())
                && wanted.change()
                        .equals(KeyChange.set(current.key(), current.value())
                                .flags(current.attributes().flags()))) {
            writes.remove(current.key());
            unchanged += isManifest ? 0 : 1;
            return;
        } else if (isPermanent && !isManifest && wanted.valueBytes() == 0 && current.value().length > 0) {
            emptied++;
        }
        if (isPrinted) {
            previous.put(current.key(), current);
        }
    }

    /// The loss of most values indicates a wrong file or prefix, or the output of `etcdctl get --keys-only`.
    void checkPruning() {
        int lost = pruned.size() + emptied;
        if (lost > existing / 2) {
            throw RumorException.failed("--prune would delete or empty " + Quantity.number(lost) + " of "
                    + KeyWording.count(existing) + ", which is more than half; nothing was written: check the input "
                    + "with --dry-run, and add --force if it is right");
        }
    }

    /// The pruned keys come last, so a failure cannot leave a renamed key without both of its names.
    List<InputKey> changes() {
        return Stream.concat(writes.values().stream(), pruned.stream()).toList();
    }

    void print(KeyDiff diff) {
        changes().forEach(each -> diff.print(each.change(), previous.get(each.key())));
    }

    /// The number of values that the input lacks, and that remain.
    int kept() {
        return kept;
    }

    /// The arguments are the verbs for both kinds of changes.
    String summary(String written, String deleted) {
        long keys = writtenKeys();
        return written + " "
                + KeyWording.count(keys)
                + (keys == writes.size() ? "" : " and the manifest")
                + (pruned.isEmpty() ? "" : ", " + deleted + " " + KeyWording.count(pruned.size()))
                + (unchanged == 0 ? "" : ", " + Quantity.number(unchanged) + " unchanged");
    }

    private long writtenKeys() {
        return writes.keySet().stream().filter(key -> !ManifestKey.matches(key)).count();
    }

    JsonObject counts(String written) {
        return new JsonObject()
                .put(written, writtenKeys())
                .put("pruned", pruned.size())
                .put("unchanged", unchanged);
    }
}
