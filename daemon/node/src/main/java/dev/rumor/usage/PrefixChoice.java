package dev.rumor.usage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Chooses the prefixes that replace the keys of a full [UsageTable].
///
/// The folder in which one client reads the most different names comes first. A million keys `users/ID/name` therefore
/// become `users/`, while `teams/a/port` and `teams/c/port` of the same client do not make it a user of `teams/b/`.
final class PrefixChoice {

    private PrefixChoice() {}

    /// Each result covers at least two of the interests. The best one is the first.
    static List<Interest> candidates(List<Interest> sorted) {
        Map<Interest, List<Interest>> branches = new TreeMap<>();
        for (int k = 1; k < sorted.size(); k++) {
            if (sorted.get(k - 1).client().equals(sorted.get(k).client())) {
                Interest prefix = common(sorted.get(k - 1), sorted.get(k));
                branches.computeIfAbsent(folderOf(prefix), any -> new ArrayList<>())
                        .add(prefix);
            }
        }
        // The empty prefix covers the keys of every team, so it is the last resort.
        return branches.values().stream()
                .sorted(Comparator.comparingInt(
                        folder -> folder.getFirst().key().isEmpty() ? 0 : -folder.size()))
                .map(PrefixChoice::coverMost)
                .toList();
    }

    /// A few other names in the folder must not widen the prefix.
    private static Interest coverMost(List<Interest> branches) {
        int outliers = branches.size() / 20;
        return common(branches.get(outliers), branches.get(branches.size() - 1 - outliers));
    }

    /// Any punctuation ends a folder. Without one, the first character takes its place.
    private static Interest folderOf(Interest prefix) {
        int end = prefix.key().length();
        while (end > 1 && Character.isLetterOrDigit(prefix.key().charAt(end - 1))) {
            end--;
        }
        return new Interest(prefix.client(), prefix.key().substring(0, end), true);
    }

    private static Interest common(Interest one, Interest other) {
        String key = one.key();
        int limit = Math.min(key.length(), other.key().length());
        int end = 0;
        while (end < limit && key.codePointAt(end) == other.key().codePointAt(end)) {
            end += Character.charCount(key.codePointAt(end));
        }
        return new Interest(one.client(), key.substring(0, end), true);
    }
}
