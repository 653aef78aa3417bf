package dev.rumor.client.wire;

import dev.rumor.proto.client.v2.ScopeReport;
import java.util.Collection;
import org.jspecify.annotations.NullMarked;

/// Widens the scope of a job if it would cost a node too much memory or time. Both sides do this.
@NullMarked
public final class ScopeLimits {

    /// For each list.
    public static final int MAX_ENTRIES = 16_384;

    private static final int MAX_CHARACTERS = 256 << 10;

    /// For each changed key.
    private static final int MAX_COMPARISONS = 2_048;

    private ScopeLimits() {}

    public static ScopeReport widen(ScopeReport exact) {
        ScopeReport.Builder scope = exact.toBuilder();
        if (!fits(exact.getIgnoredList())) {
            scope.clearIgnored();
        }
        long comparisons = exact.getSourcesCount() * (1L + exact.getNamePrefixesCount() + exact.getPatternsCount());
        if (comparisons > MAX_COMPARISONS
                || !fits(exact.getNamesList())
                || !fits(exact.getNamePrefixesList())
                || !fits(exact.getPatternsList())) {
            scope.clearNames().clearPatterns().clearNamePrefixes().addNamePrefixes("");
        }
        return scope.build();
    }

    private static boolean fits(Collection<String> texts) {
        return texts.size() <= MAX_ENTRIES
                && texts.stream().mapToLong(String::length).sum() <= MAX_CHARACTERS;
    }
}
