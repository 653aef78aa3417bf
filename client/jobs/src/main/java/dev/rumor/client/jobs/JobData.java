package dev.rumor.client.jobs;

import dev.rumor.client.LocalHost;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.NullMarked;

/// All that the files of a job are made of. Secrets are still encrypted.
///
/// @param instances by [Instance#key]
@NullMarked
record JobData(Keys keys, SortedMap<String, Instance> instances) {

    /// The part that is accepted or rejected as a whole. Each buffer wraps a whole array.
    ///
    /// @param values verified, by name
    record Keys(Map<String, ByteBuffer> values, Map<String, ByteBuffer> localFiles, LocalHost host) {}
}
