package dev.rumor.state.history;

import java.util.Arrays;

/// Chooses the revisions that a full history keeps. It first [counts][#count] all keys, and then
/// [shrinks][#shrink] each of them.
///
/// Earlier values, the names of deleted keys, and the authors of current values have separate shares, so that an
/// import of many new keys removes no earlier value. Each share loses its oldest part. The age of a value begins
/// when it is replaced.
final class HistoryShrinker {

    /// An age class is the beginning of a `float`, so neighbours differ by about 1 %.
    private static final int AGE_SHIFT = 17;

    private static final int AGES = 64 * 64;

    // The bytes of each age class: first those that exist, and after the division those that may remain.
    private final long[] values = new long[AGES];
    private final long[] deleted = new long[AGES];
    private final long[] current = new long[AGES];

    // The newest revisions of the keys with earlier values, which change their share when they lose these values.
    private final long[] laterDeleted = new long[AGES];
    private final long[] laterCurrent = new long[AGES];

    private final long now;
    private long horizon;
    private long countedBytes;
    private boolean isDivided;

    /// Where the current pass continues.
    String nextKey = "";

    HistoryShrinker(long nowMillis) {
        this.now = nowMillis;
    }

    private int age(Revision revision) {
        float millis = Math.max(1, now - revision.millis());
        return (Float.floatToIntBits(millis) - Float.floatToIntBits(1)) >>> AGE_SHIFT;
    }

    private static boolean isCurrent(Revision newest) {
        return newest.isMissing() && newest.lifetime().isPermanent();
    }

    private static boolean hasValues(Revisions key) {
        return key.all().size() > 1 || key.all().getLast().hasValue();
    }

    /// The age of a revision is that of its successor.
    private int age(Revisions key, int index) {
        return age(key.all().get(Math.min(index + 1, key.all().size() - 1)));
    }

    long countedBytes() {
        return countedBytes;
    }

    boolean isDivided() {
        return isDivided;
    }

    void count(Revisions key) {
        countedBytes += key.size();
        Revision newest = key.all().getLast();
        long[] share = isCurrent(newest) ? current : deleted;
        if (hasValues(key)) {
            share = isCurrent(newest) ? laterCurrent : laterDeleted;
            for (int k = 0; k < key.all().size(); k++) {
                values[age(key, k)] += key.all().get(k).size(key.key());
            }
        }
        share[age(newest)] += newest.withoutValue().size(key.key());
    }

    /// The shares leave room for new revisions, so that the history does not shrink again at once.
    void divide(long maxBytes) {
        isDivided = true;
        for (int age = limit(values, maxBytes / 2); age < AGES; age++) {
            deleted[age] += laterDeleted[age];
            current[age] += laterCurrent[age];
        }
        limit(deleted, maxBytes / 16);
        limit(current, maxBytes / 16);
    }

    /// Returns the first age class that loses bytes.
    private static int limit(long[] share, long bytes) {
        int first = AGES;
        long rest = bytes;
        for (int age = 0; age < AGES; age++) {
            if (share[age] > rest) {
                share[age] = rest;
                first = Math.min(first, age);
            }
            rest -= share[age];
        }
        Arrays.fill(share, 0, first, Long.MAX_VALUE); // commits add revisions during the pass
        return first;
    }

    private static boolean take(long[] share, int age, Revisions key, int index) {
        long bytes = key.all().get(index).size(key.key());
        boolean fits = share[age] >= bytes;
        share[age] -= fits ? bytes : 0;
        return fits;
    }

    void shrink(Revisions key) {
        Revision newest = key.all().getLast();
        int first = key.all().size();
        while (first > 0 && hasValues(key) && take(values, age(key, first - 1), key, first - 1)) {
            first--;
        }
        int kept = key.all().size() - first;
        horizon = Math.max(horizon, key.lastRecreation(first));
        key.keepNewest(Math.max(1, kept));
        if (kept == 0) {
            key.removeValue(0);
            if (!take(isCurrent(newest) ? current : deleted, age(newest), key, 0)) {
                key.keepNewest(0);
                horizon = isCurrent(newest) ? horizon : Math.max(horizon, newest.millis());
            }
        }
    }

    /// The time up to which deletions may have left no trace, or 0.
    long horizon() {
        return horizon;
    }
}
