package dev.rumor.protocol.origins;

import dev.rumor.protocol.Signatures;
import dev.rumor.protocol.log.Origin;
import org.jspecify.annotations.NullMarked;

/// The [seal][Signatures#hasOwnSeal] of a run below the cluster version 0.5. Older releases verify the whole
/// hash, but accept unused numbers between runs. So a run ends at a number whose last 16 bits are a keyed hash
/// of the others. Up to 16,000 runs per second, the numbers do not overtake the clock.
///
/// This seal does not cover the hash, so it proves nothing about a number that the log has used.
@NullMarked
public final class NumberSeal {

    private static final int BITS = 16;

    private NumberSeal() {}

    /// The first sealed number from this one on.
    public static long atOrAfter(Signatures signatures, Origin origin, long number) {
        long sealed = inRange(signatures, origin, number >> BITS);
        return sealed >= number ? sealed : inRange(signatures, origin, (number >> BITS) + 1);
    }

    public static boolean isValid(Signatures signatures, Origin origin, long number) {
        return number == inRange(signatures, origin, number >> BITS);
    }

    private static long inRange(Signatures signatures, Origin origin, long range) {
        return range << BITS | signatures.keyedHash("number " + origin + " " + range) >>> Long.SIZE - BITS;
    }
}
