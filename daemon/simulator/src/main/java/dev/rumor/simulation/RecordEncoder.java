package dev.rumor.simulation;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.log.Hash;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Creates the records of a simulation. Their bytes do not matter, so all payloads of the same size share one
/// array. Instead, each record has a unique number as its content, so that observers can identify it on every
/// host. The records of a run have consecutive numbers.
public final class RecordEncoder {

    /// The lower half of a running hash contains the number of the first record of the run. The upper half
    /// covers the previous runs.
    private static final long NUMBER_MASK = 0xffff_ffffL;

    private final Map<Integer, byte[]> payloads = new HashMap<>();

    /// The lengths of a single record, by length.
    private final Map<Integer, int[]> singleLengths = new HashMap<>();

    /// The records with real content, by their unique number.
    private final Map<Long, byte[]> contents = new HashMap<>();

    private final Set<Position> sealed = new HashSet<>();

    private long lastNumber;

    RecordEncoder() {}

    Run.Draft draft(int records, int bytesEach) {
        return new Run.Draft(Collections.nCopies(records, payload(bytesEach)));
    }

    Run encode(Effect.AppendOwn own) {
        int count = 0;
        for (Run.Draft draft : own.drafts()) {
            count += draft.count();
        }
        int[] lengths = new int[count];
        int size = 0;
        int k = 0;
        for (Run.Draft draft : own.drafts()) {
            for (byte[] each : draft.records()) {
                if (each != payloads.get(each.length)) {
                    contents.put(lastNumber + 1 + k, each);
                }
                lengths[k++] = each.length;
                size += each.length;
            }
        }
        long firstNumber = lastNumber + 1;
        lastNumber += count;
        long hash = Hash.combine(Hash.combine(own.previous().hash(), firstNumber), count);
        Run run = new Run(
                own.origin(),
                own.previous(),
                own.first(),
                own.clock(),
                count > 1 ? lengths : singleLengths.computeIfAbsent(size, any -> lengths),
                payload(size),
                hash & ~NUMBER_MASK | firstNumber);
        if (own.isSealed()) {
            sealed.add(run.end());
        }
        return run;
    }

    boolean isSealed(Position end) {
        return sealed.contains(end);
    }

    private byte[] payload(int bytes) {
        return payloads.computeIfAbsent(bytes, byte[]::new);
    }

    /// The content of record `k` of this run, if it is not just a payload of a certain size; otherwise null.
    public byte[] content(Run run, int k) {
        return contents.get(firstNumber(run) + k);
    }

    /// Returns the unique number of the first record in this run, at least 1.
    public static long firstNumber(Run run) {
        return run.end().hash() & NUMBER_MASK;
    }
}
