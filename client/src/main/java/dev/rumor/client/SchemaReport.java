package dev.rumor.client;

import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.SchemaReply;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The result of setting a [SchemaRule]. Existing values that break the rule remain.
@NullMarked
public final class SchemaReport extends ResultValue {

    private final Acknowledgement acknowledgement;
    private final int checked;
    private final int unchecked;
    private final int invalid;
    private final List<Violation> violations;

    SchemaReport(Acknowledgement acknowledgement, int checked, int unchecked, int invalid, List<Violation> violations) {
        this.acknowledgement = acknowledgement;
        this.checked = checked;
        this.unchecked = unchecked;
        this.invalid = invalid;
        this.violations = List.copyOf(violations);
    }

    public Acknowledgement acknowledgement() {
        return acknowledgement;
    }

    /// The number of existing values that the node has checked against the rule.
    public int checked() {
        return checked;
    }

    /// The number of matching values that it has not checked, because the time limit was reached.
    public int unchecked() {
        return unchecked;
    }

    /// The number of checked values that break the rule.
    public int invalid() {
        return invalid;
    }

    /// The first of these values, sorted by key; at most 1,000.
    public List<Violation> violations() {
        return violations;
    }

    public static final class Violation extends WrappedResult<SchemaReply.Violation> {

        Violation(SchemaReply.Violation message) {
            super(message);
        }

        public String key() {
            return message.getKey();
        }

        /// The place in the value and the cause, for example `at /port: must have a maximum value of 65535`.
        public String problem() {
            return message.getProblem();
        }
    }

    @Override
    List<Object> content() {
        return List.of(acknowledgement, checked, unchecked, invalid, violations);
    }
}
