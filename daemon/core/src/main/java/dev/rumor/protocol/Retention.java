package dev.rumor.protocol;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Removes old records when the logs exceed their size or age.
///
/// Normally only committed records are removed. If the logs have almost reached their maximum size,
/// [Settings.WhenFull] decides about the others.
final class Retention {

    private static final long MAX_AGE_CHECK_NANOS = Duration.ofMinutes(1).toNanos();

    private static final long MIN_CHECK_NANOS = Duration.ofMillis(10).toNanos();

    /// A flood can fill the rest of a small log within [#MIN_CHECK_NANOS], so this growth causes an earlier check.
    private static final long MAX_UNCHECKED_BYTES = 512 << 10;

    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    private final Context context;
    private final Settings.Retention limits;
    private final Logs logs;
    private final Membership membership;
    private boolean isTrimming;
    private long nextCheck;
    private long bytesAtCheck;
    private long nextAgeCheck;

    /// The removable records of the last attempt; empty if it has removed some of them. The same attempt would
    /// probably fail again. It is repeated later, because the host can keep records until it has saved the keys.
    private List<Effect.Removable> attempted = List.of();

    private long retryAt;

    Retention(Context context, Settings settings, Logs logs, Membership membership) {
        this.membership = membership;
        this.context = context;
        this.limits = settings.retention();
        this.logs = logs;
    }

    /// Called after each event.
    void check() {
        if (isTrimming || context.now() < nextCheck && logs.writtenBytes() - bytesAtCheck < MAX_UNCHECKED_BYTES) {
            return;
        }
        bytesAtCheck = logs.writtenBytes();
        nextCheck = context.now() + MIN_CHECK_NANOS;
        boolean isAgeCheckDue = !limits.age().isZero() && context.now() >= nextAgeCheck && logs.bytes() > 0;
        if (logs.bytes() > limits.bytes() || isAgeCheckDue) {
            attempted = isAgeCheckDue ? List.of() : attempted; // the same records may be old enough now
            nextAgeCheck =
                    context.now() + Math.min(MAX_AGE_CHECK_NANOS, limits.age().toNanos() / 16);
            trim(removable(false), limits.bytes());
        }
        boolean isFull = logs.bytes() > limits.maxBytes() - reserve();
        if (!isTrimming && isFull) {
            trim(removable(true), limits.maxBytes() - 2 * reserve());
        }
    }

    /// The logs do not become fuller than this much below their maximum, if records can be removed.
    private long reserve() {
        return 3 * (limits.maxBytes() - limits.bytes()) / 8;
    }

    private List<Effect.Removable> removable(boolean isFull) {
        List<Effect.Removable> removable = new ArrayList<>();
        for (OriginLog log : logs.all()) {
            long upTo = Math.min(
                    isFull ? removableWhenFull(log) : committed(log),
                    log.stored().number());
            if (upTo > log.positions.begin().number()) {
                removable.add(new Effect.Removable(log.origin, upTo));
            }
        }
        return removable;
    }

    private long committed(OriginLog log) {
        return log.committedBy(membership.activeHash());
    }

    private long removableWhenFull(OriginLog log) {
        return switch (limits.whenFull()) {
            case MAJORITY -> Math.max(log.majority, committed(log));
            case REFUSE -> committed(log);
            case TRIM -> Long.MAX_VALUE;
        };
    }

    private void trim(List<Effect.Removable> removable, long maxBytes) {
        if (!removable.isEmpty() && (!removable.equals(attempted) || context.now() >= retryAt)) {
            retryAt = context.now() + RETRY_NANOS;
            isTrimming = true;
            attempted = removable;
            context.add(new Effect.Trim(removable, maxBytes, limits.age().toMillis()));
        }
    }

    void trimmed(Event.Trimmed event) {
        isTrimming = false;
        attempted = event.bytes() > 0 ? List.of() : attempted;
        if (event.logs().stream().anyMatch(this::isEarly)) {
            context.warn(
                    Effect.Warn.Kind.TRIMMED_EARLY,
                    "the record log has almost reached its limit of " + limits.maxBytes()
                            + " bytes, so this node has deleted records that some members may lack; start or"
                            + " remove the absent members");
        }
    }

    private boolean isEarly(Event.LogBegin trimmed) {
        OriginLog log = logs.get(trimmed.origin());
        return log != null && trimmed.begin().number() > log.committed;
    }
}
