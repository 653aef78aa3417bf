package dev.rumor.api;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The keys for one process of a watch with a name, which is a temporary job without files. The stream begins with all
/// values. After [#close], the process counts until its silence ends it. Any thread can call these methods.
@NullMarked
public interface NamedWatch extends Batches<KeyBatch> {

    /// @param cursor of a `Live` event
    /// @param refusal why the program keeps its earlier values; empty if it has accepted those at the cursor
    /// @param refusedKeys see [dev.rumor.client.consumers.JobReport.Flags#refused]
    /// @throws NodeException if the cursor is invalid
    void acknowledge(String cursor, String refusal, List<String> refusedKeys);

    /// A sign of life, which the node needs every 30 seconds.
    void signal();

    /// Like [#close], if the side of the program has closed the connection.
    void closedByProgram();
}
