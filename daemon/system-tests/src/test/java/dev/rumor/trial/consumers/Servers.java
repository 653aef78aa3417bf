package dev.rumor.trial.consumers;

import java.util.Map;

/// Three servers of one product, each of which stores all records on disk.
interface Servers extends AutoCloseable {

    /// One way to read the records.
    interface Reader {

        /// Fixes the position: before the first stored record, or after the last one. This step is not timed.
        Reading prepare(boolean isFromStart) throws Exception;
    }

    interface Reading {

        /// Checks each record, and returns when the server has confirmed the acknowledgements, if there are any.
        void read(NumberedRecords records) throws Exception;

        /// Removes the consumer, and fails if the server lacks an acknowledgement. This step is not timed.
        default void finish() throws Exception {}
    }

    /// By their labels, in the order of the report.
    Map<String, Reader> readers();

    /// Sends the records as fast as possible, and returns when all of them are stored.
    void publish(NumberedRecords records) throws Exception;

    @Override
    void close();
}
