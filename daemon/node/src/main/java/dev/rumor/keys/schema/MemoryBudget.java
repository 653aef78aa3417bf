package dev.rumor.keys.schema;

import com.networknt.schema.SchemaException;
import dev.rumor.client.text.Quantity;
import java.util.concurrent.atomic.AtomicLong;

/// Limits one part of the memory of a validation. It counts estimates, so that the same input has the same result
/// after a restart.
final class MemoryBudget {
    private final String subject;
    private final AtomicLong bytes = new AtomicLong();

    MemoryBudget(String subject) {
        this.subject = subject;
    }

    /// @throws SchemaException above the limit; the library would log any other exception
    void add(long added) {
        if (bytes.addAndGet(added) > ValueSyntax.MAX_MEMORY) {
            String heap = ValueSyntax.MAX_MEMORY < ValueSyntax.MEMORY_CEILING ? ", or give the node more heap" : "";
            throw new SchemaException(subject + " needs more than the limit of "
                    + Quantity.bytes(ValueSyntax.MAX_MEMORY) + " of memory; simplify the schema" + heap);
        }
    }

    long bytes() {
        return bytes.get();
    }
}
