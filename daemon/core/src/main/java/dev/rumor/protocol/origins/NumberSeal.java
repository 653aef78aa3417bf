package dev.rumor.protocol.origins;

import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.log.Origin;
import org.jspecify.annotations.NullMarked;

/// The [seal][Signatures#hasOwnSeal] of a stored run that was written below the cluster version 0.5. Such a run ends
/// at a number whose last 16 bits are a keyed hash of the others.
///
/// This seal does not cover the hash, so it proves nothing about a number that the log has used.
@NullMarked
public final class NumberSeal {

    private static final int BITS = 16;

    private NumberSeal() {}

    public static boolean isValid(Signatures signatures, Origin origin, long number) {
        long range = number >> BITS;
        return number == (range << BITS | signatures.keyedHash("number " + origin + " " + range) >>> Long.SIZE - BITS);
    }
}
