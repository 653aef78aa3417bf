package dev.rumor.consul.index;

import static dev.rumor.consul.index.PortableNumbering.MAX_TIME;
import static dev.rumor.consul.index.PortableNumbering.fingerprint;
import static dev.rumor.consul.index.PortableNumbering.index;
import static dev.rumor.consul.index.PortableNumbering.time;

/// The rules by which an index continues the one that a client has sent, which is called `known`.
public enum IndexKind {
    /// See [CountedNumbering].
    COUNTED,
    /// See [PortableNumbering].
    PORTABLE,
    /// Clients compute the index of events from the body, so it is never raised.
    EXACT;

    static final long MAX_COUNTED = Integer.MAX_VALUE;

    /// A longer step makes equal indexes on two daemons less likely, and exhausts the range sooner.
    private static final int MAX_STEP = 64;

    /// For a switch between daemons, in the lower half of the range. A client that gets beyond it switches so often
    /// that its next switch soon shows a change that equal indexes have hidden.
    private static final int MAX_SWITCH_STEP = 1 << 16;

    boolean identifies(long known, ContentVersion version) {
        return this == PORTABLE
                ? known != 0 && fingerprint(known) == fingerprint(version.hash())
                : known == version.modified();
    }

    /// The index for a client that lacks this version. If no higher index exists, the lower one makes it start again.
    ///
    /// @param isForeign whether another daemon may have sent `known`
    long after(long known, boolean isForeign, ContentVersion version) {
        int step = isForeign && known < MAX_COUNTED / 2 ? MAX_SWITCH_STEP : MAX_STEP;
        long own = version.modified();
        return switch (this) {
            case EXACT -> own;
            // The rows need a time between that of the client and that of the header.
            case PORTABLE ->
                known == 0 || time(known) + 2 > MAX_TIME ? own : Math.max(own, index(time(known) + 2, own));
            case COUNTED ->
                own > known || known > MAX_COUNTED - MAX_STEP
                        ? own
                        : known + 1 + Math.floorMod(ContentHash.add(version.hash(), own) - known, step);
        };
    }

    /// The `ModifyIndex` of a row that must count as changed. A portable one keeps its hash, which `cas` compares.
    long raise(long row, long header) {
        return this != PORTABLE || fingerprint(row) == fingerprint(header)
                ? header
                : index(Math.max(1, time(header) - 1), row);
    }
}
