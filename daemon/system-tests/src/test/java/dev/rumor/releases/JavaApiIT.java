package dev.rumor.releases;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The last release has kept the Java API of those before it, so this comparison also protects theirs.
@Tag("promises")
class JavaApiIT {

    @Test
    void thePublicApiIsCompatibleWithTheLastRelease() throws Exception {
        ApiComparison.assertCompatibleWith(Release.last());
    }
}
