package dev.rumor.client.protocol;

import dev.rumor.client.KeyScope;
import dev.rumor.proto.client.v2.ScopeReport;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Converts the scope of a job. Both directions widen a scope that would cost a node too much memory or time.
@NullMarked
public final class ScopeMapper {

    /// For each list.
    public static final int MAX_ENTRIES = 16_384;

    private static final int MAX_CHARACTERS = 256 << 10;

    /// For each changed key.
    private static final int MAX_COMPARISONS = 2_048;

    private ScopeMapper() {}

    public static ScopeReport toProtobuf(KeyScope exact) {
        KeyScope scope = limit(exact);
        return ScopeReport.newBuilder()
                .addAllSources(scope.sources())
                .addAllNames(scope.names())
                .addAllNamePrefixes(scope.namePrefixes())
                .addAllPatterns(scope.patterns())
                .addAllIgnored(scope.ignored())
                .addAllManifests(scope.manifests())
                .build();
    }

    public static KeyScope fromProtobuf(ScopeReport report) {
        return limit(new KeyScope(
                report.getSourcesList(),
                new HashSet<>(report.getNamesList()),
                report.getNamePrefixesList(),
                report.getPatternsList(),
                new HashSet<>(report.getIgnoredList()),
                new HashSet<>(report.getManifestsList())));
    }

    private static KeyScope limit(KeyScope scope) {
        Set<String> ignored = fits(scope.ignored()) ? scope.ignored() : Set.of();
        long comparisons = scope.sources().size()
                * (1L + scope.namePrefixes().size() + scope.patterns().size());
        return comparisons <= MAX_COMPARISONS
                        && fits(scope.names())
                        && fits(scope.namePrefixes())
                        && fits(scope.patterns())
                ? new KeyScope(
                        scope.sources(),
                        scope.names(),
                        scope.namePrefixes(),
                        scope.patterns(),
                        ignored,
                        scope.manifests())
                : new KeyScope(scope.sources(), Set.of(), List.of(""), List.of(), ignored, scope.manifests());
    }

    private static boolean fits(Collection<String> texts) {
        return texts.size() <= MAX_ENTRIES
                && texts.stream().mapToLong(String::length).sum() <= MAX_CHARACTERS;
    }
}
