package dev.rumor.client;

import dev.rumor.client.internal.Contents;
import dev.rumor.client.internal.WrappedResult;
import dev.rumor.proto.client.v2.SchemaReply;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The result of setting a [SchemaRule]. Existing values that break the rule remain.
@NullMarked
public final class SchemaReport extends WrappedResult<Contents.OfSchemaReport> {

    SchemaReport(Contents.OfSchemaReport content) {
        super(content);
    }

    public Acknowledgement acknowledgement() {
        return content.acknowledgement();
    }

    /// The number of existing values that the node has checked against the rule.
    public int checked() {
        return content.checked();
    }

    /// The number of matching values that it has not checked, because the time limit was reached.
    public int unchecked() {
        return content.unchecked();
    }

    /// The number of checked values that break the rule.
    public int invalid() {
        return content.invalid();
    }

    /// The first of these values, sorted by key; at most 1,000.
    public List<Violation> violations() {
        return content.violations();
    }

    public static final class Violation extends WrappedResult<SchemaReply.Violation> {

        Violation(SchemaReply.Violation content) {
            super(content);
        }

        public String key() {
            return content.getKey();
        }

        /// The place in the value and the cause, for example `at /port: must have a maximum value of 65535`.
        public String problem() {
            return content.getProblem();
        }
    }
}
