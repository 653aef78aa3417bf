package dev.rumor.keys.schema;

import dev.rumor.client.wire.Library;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/// Checks the versions that an application has chosen for the libraries that validate values.
@NullMarked
final class ValidationLibraries {

    private ValidationLibraries() {}

    /// The node starts in any case, because the application may use no rules.
    static void warnIfTooOld() {
        Library.findProblem(ValidationLibraries::check)
                .ifPresent(problem -> LoggerFactory.getLogger(ValidationLibraries.class)
                        .warn("rules for values can fail: {}", problem));
    }

    /// @throws IllegalStateException if a library is too old
    private static void check() {
        Library.find("com/networknt/schema/SpecificationVersion", "json-schema-validator")
                .or(() -> Library.find("com/networknt/schema/JsonSchema", "json-schema-validator"))
                .ifPresent(found -> found.requireAtLeast("3.0.9"));
        Library.find("com/google/re2j/Pattern", "re2j").ifPresent(found -> found.requireAtLeast("1.8"));
        Library.find("org/snakeyaml/engine/v2/api/Load", "snakeyaml-engine")
                .ifPresent(found -> found.requireAtLeast("2.5"));
        // Jackson 2 and 3 have different packages, but share their annotations.
        String annotations = Library.find("tools/jackson/databind/JsonNode", "jackson-databind")
                .filter(found -> !found.isBefore("3.1"))
                .map(found -> "2.21")
                .orElse("2.20");
        Library.find("com/fasterxml/jackson/annotation/JsonValue", "jackson-annotations")
                .ifPresent(found -> found.requireAtLeast(
                        annotations, ", for example with the property jackson-bom.version of Spring Boot 3"));
    }

    /// An old library is the likely cause of a failure, and the user can replace it.
    static String explain(Throwable failure) {
        return Library.findProblem(ValidationLibraries::check)
                .map(problem -> problem + " (" + failure + ")")
                .orElseGet(failure::toString);
    }
}
