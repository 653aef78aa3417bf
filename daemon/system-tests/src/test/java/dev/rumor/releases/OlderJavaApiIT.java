package dev.rumor.releases;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compares the Java API with the releases that [JavaApiIT] omits.
@Tag("upgrades")
class OlderJavaApiIT {

    @ParameterizedTest
    @MethodSource("dev.rumor.releases.Release#beforeLast")
    void thePublicApiIsCompatibleWith(Release release) throws Exception {
        ApiComparison.assertCompatibleWith(release);
    }
}
