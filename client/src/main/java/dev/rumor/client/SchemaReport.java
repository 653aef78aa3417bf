package dev.rumor.client;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The result of setting a [SchemaRule]. Existing values that break the rule remain.
///
/// @param checked the number of existing values that the node has checked against the rule
/// @param unchecked the number of matching values that it has not checked, because the time limit was reached
/// @param invalid the number of checked values that break the rule
/// @param violations the first of these values, sorted by key; at most 1,000
@NullMarked
public record SchemaReport(
        Acknowledgement acknowledgement, int checked, int unchecked, int invalid, List<Violation> violations) {
    /// @param problem the place in the value and the cause, for example `at /port: must have a maximum value of 65535`
    public record Violation(String key, String problem) {}

    public SchemaReport {
        violations = List.copyOf(violations);
    }
}
