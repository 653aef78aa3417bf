package dev.rumor.bench;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/// Creates the records for one cluster, and checks that each member receives each record exactly once and in the
/// order of its origin.
///
/// One thread creates all records. Each member has its own counters, because members receive records in
/// parallel.
public final class DeliveryChecker implements BenchCluster.Receiver {

    /// A ByteBuffer for each record would count as memory that the cluster allocates.
    static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private static final int NUMBER_BITS = 48;
    private static final int SIGNIFICANT_DIGITS = 3;

    private final long[] sent;
    private final Inbox[] inboxes;
    private final AtomicLong skipped = new AtomicLong();
    private volatile boolean allowsGaps;
    private volatile String problem;

    private static final class Inbox {
        /// The number of the last record from each origin.
        final long[] last;

        final Histogram nanos = new Histogram(SIGNIFICANT_DIGITS);
        final AtomicLong own = new AtomicLong();
        final AtomicLong others = new AtomicLong();

        Inbox(int members) {
            last = new long[members];
        }
    }

    public DeliveryChecker(int members) {
        sent = new long[members];
        inboxes = Stream.generate(() -> new Inbox(members)).limit(members).toArray(Inbox[]::new);
    }

    /// Counts skipped records instead of failing. Duplicates and a wrong order still fail.
    void allowGaps() {
        allowsGaps = true;
    }

    /// The percentage of all deliveries that members or their subscribers have skipped.
    public double skippedPercent() {
        return 100.0 * skipped.get() / (Arrays.stream(sent).sum() * inboxes.length);
    }

    /// The next record of this member.
    ///
    /// @param nanos the current [System#nanoTime] if the time until delivery is measured, otherwise 0
    byte[] nextRecord(int member, int bytes, long nanos) {
        byte[] record = new byte[bytes];
        LONGS.set(record, 0, id(member, ++sent[member]));
        LONGS.set(record, Long.BYTES, nanos);
        return record;
    }

    static long id(int origin, long number) {
        return (long) origin << NUMBER_BITS | number;
    }

    @Override
    public void received(int member, long id, long sentNanos) {
        int origin = (int) (id >>> NUMBER_BITS);
        long number = id & (1L << NUMBER_BITS) - 1;
        Inbox inbox = inboxes[member];
        long expected = inbox.last[origin] + 1;
        if (number > expected && allowsGaps) {
            skipped.addAndGet(number - expected);
        } else if (number != expected) {
            failed(
                    number < expected
                            ? name(member) + " received record " + number + " of " + name(origin) + " twice"
                            : name(member) + " received record " + number + " of " + name(origin) + " but not record "
                                    + expected);
            return;
        }
        inbox.last[origin] = number;
        if (member != origin && sentNanos != 0) {
            inbox.nanos.recordValue(System.nanoTime() - sentNanos);
        }
        // Only this thread writes the counter; the sending thread may see it a little later.
        AtomicLong count = member == origin ? inbox.own : inbox.others;
        count.lazySet(count.getPlain() + 1);
    }

    /// Keeps only the first problem, because it may have caused the others.
    @Override
    public synchronized void failed(String description) {
        if (problem == null) {
            problem = description;
        }
    }

    /// @throws DeliveryException if a record was lost, duplicated or delivered out of order
    void check() {
        if (problem != null) {
            throw new DeliveryException(problem);
        }
    }

    /// The number of records that members have received from others.
    long fromOthers() {
        return Arrays.stream(inboxes).mapToLong(each -> each.others.get()).sum();
    }

    /// The number of deliveries that are still missing.
    long outstanding() {
        long own = Arrays.stream(inboxes).mapToLong(each -> each.own.get()).sum();
        return Arrays.stream(sent).sum() * inboxes.length - own - fromOthers() - skipped.get();
    }

    /// Names one record that has not arrived. Call this only when no more records arrive.
    String missing() {
        for (int member = 0; member < inboxes.length; member++) {
            for (int origin = 0; origin < sent.length; origin++) {
                if (inboxes[member].last[origin] < sent[origin]) {
                    return name(member) + " did not receive record " + (inboxes[member].last[origin] + 1) + " of "
                            + name(origin);
                }
            }
        }
        return "no record is missing";
    }

    /// The times from the call of `broadcast` until other members received the record. Call this only after all
    /// records have arrived.
    Histogram deliveryNanos() {
        Histogram all = new Histogram(SIGNIFICANT_DIGITS);
        for (Inbox each : inboxes) {
            all.add(each.nanos);
        }
        return all;
    }

    /// Starts another measurement of the times. Call this only after all records have arrived.
    void resetDeliveryNanos() {
        for (Inbox each : inboxes) {
            each.nanos.reset();
        }
    }

    private static String name(int member) {
        return "n" + (member + 1);
    }
}
