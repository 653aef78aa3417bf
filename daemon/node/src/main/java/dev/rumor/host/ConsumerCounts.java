package dev.rumor.host;

import org.jspecify.annotations.NullMarked;

/// The consumers of one node.
///
/// @param stopped only those for which records wait
/// @param lag the records and gaps that wait for all of them
/// @param failed like `lost` and `skipped`, a number of records since the start of the node
@NullMarked
public record ConsumerCounts(
        int all, int stuck, int failing, int stopped, long lag, long failed, long lost, long skipped) {

    public static final ConsumerCounts NONE = new ConsumerCounts(0, 0, 0, 0, 0, 0, 0, 0);
}
