package dev.rumor.client.cli.common;

import dev.rumor.client.text.Quantity;
import java.time.Duration;

/// Shows the progress of a command on standard error, if this is a terminal and the command takes longer than a
/// second.
public final class Progress implements AutoCloseable {

    private static final long INITIAL_DELAY_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long INTERVAL_NANOS = Duration.ofMillis(200).toNanos();
    private static final String ERASE_LINE = "\r\033[K";

    private final Stdio stdio;
    private final String unit;
    private final String action;
    private final boolean writesOutput;
    private final long start = System.nanoTime();
    private long nextNanos = start + INITIAL_DELAY_NANOS;
    /// Null during the first second, because the check whether standard error is a terminal starts a process.
    private Boolean visible;
    private long records;
    private long bytes;

    /// @param action a verb for the counted records, for example "stored" or "read"
    /// @param writesOutput whether the command writes to standard output at the same time
    public Progress(Stdio stdio, String action, boolean writesOutput) {
        this(stdio, "records", action, writesOutput);
    }

    /// @param unit follows the count, for example "of 5,000 keys"
    public Progress(Stdio stdio, String unit, String action, boolean writesOutput) {
        this.stdio = stdio;
        this.unit = unit;
        this.action = action;
        this.writesOutput = writesOutput;
    }

    public void advance(long moreRecords, long moreBytes) {
        records += moreRecords;
        bytes += moreBytes;
        long now = System.nanoTime();
        if (now - nextNanos < 0) {
            return;
        }
        nextNanos = now + INTERVAL_NANOS;
        if (visible == null) {
            visible = stdio.showsProgress(writesOutput);
        }
        if (visible) {
            stdio.writeError(ERASE_LINE + line(now - start));
        }
    }

    private String line(long nanos) {
        long perSecond = (long) (records * 1e9 / nanos);
        return Quantity.number(records) + " " + unit + " " + action + ", " + Quantity.bytes(bytes) + ", "
                + Quantity.number(perSecond) + "/s";
    }

    public void erase() {
        if (visible != null && visible) {
            stdio.writeError(ERASE_LINE);
        }
    }

    @Override
    public void close() {
        erase();
    }
}
