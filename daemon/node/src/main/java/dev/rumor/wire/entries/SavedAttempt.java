package dev.rumor.wire.entries;

import dev.rumor.proto.entries.v1.ConsumerFile;
import dev.rumor.protocol.log.Origin;
import dev.rumor.wire.frame.MalformedException;
import dev.rumor.wire.records.OriginCodec;
import org.jspecify.annotations.NullMarked;

/// See `ConsumerFile.Attempt` in consumers.proto.
@NullMarked
public record SavedAttempt(
        Origin origin,
        long first,
        long last,
        boolean isGap,
        long runner,
        long number,
        long failedMillis,
        String reason) {

    public boolean isRunning() {
        return failedMillis == 0;
    }

    /// @param millis 0 while it runs
    public SavedAttempt withFailure(long millis, String why) {
        return new SavedAttempt(origin, first, last, isGap, runner, number, millis, why);
    }

    public SavedAttempt movedTo(Origin other) {
        return new SavedAttempt(other, first, last, isGap, runner, number, failedMillis, reason);
    }

    ConsumerFile.Attempt toProtobuf() {
        return ConsumerFile.Attempt.newBuilder()
                .setOrigin(origin.toString())
                .setFirst(first)
                .setLast(last)
                .setGap(isGap)
                .setRunner(runner)
                .setNumber(number)
                .setFailedMs(failedMillis)
                .setReason(reason)
                .build();
    }

    static SavedAttempt of(ConsumerFile.Attempt value) throws MalformedException {
        return new SavedAttempt(
                OriginCodec.decode(value.getOrigin()),
                value.getFirst(),
                value.getLast(),
                value.getGap(),
                value.getRunner(),
                value.getNumber(),
                value.getFailedMs(),
                value.getReason());
    }
}
