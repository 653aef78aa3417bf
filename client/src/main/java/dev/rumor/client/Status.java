package dev.rumor.client;

import java.util.List;

/// The state of a node.
///
/// @param origin the origin of the records that are broadcast on this node, see [RecordId]; empty until the node
///     accepts records
/// @param records the number of stored records
/// @param bytes the size of the stored records
/// @param logs the stored records of each origin, ordered by origin
/// @param members the number of members, including this node
/// @param connected the number of members that this node is connected to
/// @param version the version of Rumor that the node runs
/// @param ephemeral whether the node keeps records only in memory
public record Status(
        String name,
        String cluster,
        String origin,
        long records,
        long bytes,
        List<Log> logs,
        int members,
        int connected,
        Limits limits,
        String version,
        boolean ephemeral) {

    /// The stored records of one origin, as record numbers.
    ///
    /// @param begin the node has deleted the records up to this number, or has never received them
    /// @param stored the node has stored all records between `begin` and this number
    /// @param committed all active members have stored the records up to this number
    public record Log(String origin, long begin, long stored, long committed) {

        /// Whether all active members have stored all records that this node has stored.
        public boolean isCommitted() {
            return committed >= stored;
        }
    }

    /// @param maxPayload the maximum size of a payload in bytes
    /// @param retainBytes above this size of the log, the node deletes committed records
    /// @param retainHard the maximum size of the log; the setting `--when-full` determines what happens at this
    ///     size
    public record Limits(long maxPayload, long retainBytes, long retainHard) {}
}
