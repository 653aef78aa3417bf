package dev.rumor.wire.mapping;

import dev.rumor.client.KeyScope;
import dev.rumor.client.wire.ScopeLimits;
import dev.rumor.proto.client.v2.ScopeReport;
import java.util.HashSet;
import org.jspecify.annotations.NullMarked;

/// Decodes the scope of a job.
@NullMarked
public final class ScopeMapper {

    private ScopeMapper() {}

    public static KeyScope fromProtobuf(ScopeReport exact) {
        ScopeReport report = ScopeLimits.widen(exact);
        return new KeyScope(
                report.getSourcesList(),
                new HashSet<>(report.getNamesList()),
                report.getNamePrefixesList(),
                report.getPatternsList(),
                new HashSet<>(report.getIgnoredList()),
                new HashSet<>(report.getManifestsList()));
    }
}
