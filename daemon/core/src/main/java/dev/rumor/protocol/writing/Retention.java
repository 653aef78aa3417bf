package dev.rumor.protocol.writing;

import dev.rumor.protocol.Context;
import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Timed;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.members.Membership;
import dev.rumor.protocol.origins.Logs;
import dev.rumor.protocol.origins.OriginLog;
import dev.rumor.protocol.presence.Presence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/// Removes old records when the logs exceed their size or age.
///
/// Normally only committed records are removed. If the logs have almost reached their maximum size,
/// [Settings.WhenFull] decides about the others.
public final class Retention implements Timed {

    private static final long MAX_AGE_CHECK_NANOS = Duration.ofMinutes(1).toNanos();

    private static final long MIN_CHECK_NANOS = Duration.ofMillis(10).toNanos();

    /// A flood can fill the rest of a small log within [#MIN_CHECK_NANOS], so this growth causes an earlier check.
    private static final long MAX_UNCHECKED_BYTES = 512 << 10;

    private static final long RETRY_NANOS = Duration.ofSeconds(1).toNanos();

    /// How long a full log waits for connected members before it removes records that they lack. The time starts
    /// again whenever they have stored enough to free a quarter of the [#reserve], or if they [#areCatchingUp]. It
    /// ends before [WriteThrottle] gives up.
    private static final long GRACE_NANOS = Duration.ofSeconds(3).toNanos();

    /// A map that lags for longer has probably stopped, and the host then keeps all further records.
    private static final long MAX_MAP_LAG_NANOS = Duration.ofSeconds(1).toNanos();

    /// Members that were too slow get no grace for this time, so that they do not slow down the others.
    private static final long SLOW_NANOS = Duration.ofSeconds(10).toNanos();

    /// The last attempt of one kind. If it has removed nothing, the same attempt would probably fail again. It is
    /// repeated later, because the host can keep records until it has applied and saved the keys.
    private static final class Attempt {
        private List<Effect.Removable> removable = List.of();
        private long pause;
        private long retryAt;
    }

    private final Context context;
    private final Settings.Retention limits;
    private final Presence presence;
    private final Logs logs;
    private final Membership membership;
    private final Supplier<List<Member>> cutOff;
    private final Attempt normal = new Attempt();
    private final Attempt early = new Attempt();
    private boolean isTrimming;
    private boolean isErasing;
    private long nextCheck;
    private long bytesAtCheck;
    private long nextAgeCheck;

    /// Only a full log has an alarm, because writers wait for it and no other event may follow.
    private long alarm = Context.NEVER;

    private long freedBytes;
    private long progressAt = Long.MIN_VALUE;

    /// The records that the full log could remove at the last check.
    private List<Effect.Removable> lastRemovable = List.of();

    private long graceUntil = Context.NEVER;
    private long freedBeforeGrace;
    private long slowUntil = Long.MIN_VALUE;

    /// The commits of the logs that had uncommitted records when the grace began.
    private final Map<OriginLog, Long> awaited = new LinkedHashMap<>();

    /// When the map last had applied all removable records of a log at its limit.
    private long appliedAt = Long.MIN_VALUE;

    public Retention(
            Context context,
            Settings settings,
            Logs logs,
            Membership membership,
            Presence presence,
            Supplier<List<Member>> cutOff) {
        this.membership = membership;
        this.context = context;
        this.limits = settings.retention();
        this.presence = presence;
        this.logs = logs;
        this.cutOff = cutOff;
    }

    /// Called after each event.
    public void check() {
        if (isTrimming || context.now() < nextCheck && logs.writtenBytes() - bytesAtCheck < MAX_UNCHECKED_BYTES) {
            alarm = !isTrimming && logs.isFull() ? nextCheck : Context.NEVER;
            return;
        }
        alarm = Context.NEVER;
        bytesAtCheck = logs.writtenBytes();
        nextCheck = context.now() + MIN_CHECK_NANOS;
        boolean isAgeCheckDue = !limits.age().isZero() && context.now() >= nextAgeCheck && logs.bytes() > 0;
        if (logs.bytes() > limits.bytes() || isAgeCheckDue) {
            // The same records may be old enough now.
            normal.removable = isAgeCheckDue ? List.of() : normal.removable;
            nextAgeCheck =
                    context.now() + Math.min(MAX_AGE_CHECK_NANOS, limits.age().toNanos() / 16);
            trim(normal, removable(this::committed), limits.bytes());
        }
        if (logs.isFull()) {
            checkFull();
        } else {
            graceUntil = Context.NEVER;
        }
        logs.allowOverflow(logs.hasReachedLimit() ? neededOrigins() : any -> false);
    }

    /// Removes the committed records of these origins, unless a trim is in progress. See [ClosedLogs].
    void expire(Set<Origin> origins) {
        if (!isTrimming && !origins.isEmpty()) {
            List<Effect.Removable> expired = removable(this::committed).stream()
                    .filter(each -> origins.contains(each.origin()))
                    .map(each -> new Effect.Removable(each.origin(), each.upTo(), true))
                    .toList();
            trim(new Attempt(), expired, limits.bytes());
        }
    }

    /// Does nothing while a trim is in progress.
    public void erase(List<Effect.Removable> records) {
        if (!isTrimming) {
            isTrimming = true;
            isErasing = true;
            context.add(new Effect.Trim(records, limits.maxBytes(), 0)
                    .limitedTo(origin -> logs.get(origin) == null
                            ? 0
                            : logs.get(origin).stored().number()));
        }
    }

    private void checkFull() {
        List<Effect.Removable> removable = removable(this::removableWhenFull);
        progressAt = removable.equals(lastRemovable) ? progressAt : context.now();
        lastRemovable = removable;
        boolean isRenewed = context.now() >= graceUntil && areCatchingUp();
        progressAt = isRenewed ? context.now() : progressAt;
        if (graceUntil == Context.NEVER || freedBytes - freedBeforeGrace > reserve() / 4 || isRenewed) {
            graceUntil = context.now() + GRACE_NANOS;
            freedBeforeGrace = freedBytes;
            awaited.clear();
            logs.all().stream()
                    .filter(log -> committed(log) < log.stored().number())
                    .forEach(log -> awaited.put(log, committed(log)));
        }
        if (isTrimming || waitsForAll()) {
            return;
        }
        if (context.now() >= graceUntil || context.now() < slowUntil) {
            slowUntil = context.now() + SLOW_NANOS;
        } else if (cutOff() == 0) {
            alarm = Math.min(alarm, graceUntil);
            if (membership.hasFaulty()) {
                // A faulty member would not use the grace, and the writers would wait for all of it.
                trim(early, removable(this::storedWithoutFaulty), limits.maxBytes() - 2 * reserve());
            }
            return;
        }
        trim(early, removable, limits.maxBytes() - 2 * reserve());
    }

    /// Whether the members have stored more of each log during the grace, and the writers can still wait for them.
    /// The host frees only whole files, so a slow member can make progress for a long time without any effect.
    private boolean areCatchingUp() {
        return !awaited.isEmpty()
                && logs.bytes() <= limits.maxBytes() - reserve() / 4
                && awaited.entrySet().stream().allMatch(each -> committed(each.getKey()) > each.getValue());
    }

    /// Whether the log waits for members that catch up. It then stores the requests that must not wait any longer.
    boolean allowsOverdue() {
        return graceUntil != Context.NEVER && context.now() < graceUntil && areCatchingUp();
    }

    /// With [Settings.WhenFull#REFUSE], no member may get a gap. One that is too small still stores the records, but
    /// one with a disk fault does not.
    private boolean waitsForAll() {
        return limits.whenFull() == Settings.WhenFull.REFUSE
                && (!membership.hasTooSmall() || membership.hasDiskFault());
    }

    private long storedWithoutFaulty(OriginLog log) {
        boolean counts = membership.hasFaulty() && !waitsForAll();
        return Math.max(committed(log), counts ? log.commits().withoutSmallFor(membership.activeHash()) : 0);
    }

    /// The number of active members that are cut off; see `Liveness.cutOff`.
    private long cutOff() {
        return cutOff.get().stream().filter(Member::isActive).count();
    }

    /// The origins whose records this node stores even if its reserve is full. All members complete the first log
    /// that they cannot remove yet, remove it, and continue with the next one. The logs therefore grow by the
    /// records of one origin at most, and only while enough members are connected to remove them afterwards.
    private Predicate<Origin> neededOrigins() {
        long tolerated = limits.whenFull() == Settings.WhenFull.REFUSE ? 0 : (membership.activeMembers() - 1) / 2;
        appliedAt = logs.all().stream().anyMatch(this::isKeptForMap) ? appliedAt : context.now();
        if (cutOff() > tolerated || context.now() > appliedAt + MAX_MAP_LAG_NANOS) {
            return any -> false;
        }
        Optional<Origin> first = logs.all().stream()
                .filter(log -> log.received().number() > Math.max(log.commits().upTo(), removableWhenFull(log)))
                .map(OriginLog::origin)
                .min(Comparator.naturalOrder());
        // Without an active member, nothing is committed until one member has all records.
        return origin -> first.isEmpty() || membership.activeMembers() == 0 || origin.compareTo(first.get()) <= 0;
    }

    private boolean isKeptForMap(OriginLog log) {
        return log.isPending() && log.confirmed().number() < removableWhenFull(log);
    }

    /// The size of all runs that were removed since the start.
    long freedBytes() {
        return freedBytes;
    }

    /// The last time at which records were removed, became removable in a full log, or the grace was renewed.
    long progressAt() {
        return progressAt;
    }

    /// Whether a full log may remove all records of this origin.
    boolean isRemovable(Origin origin) {
        OriginLog log = logs.get(origin);
        return log == null || log.received().number() <= removableWhenFull(log);
    }

    @Override
    public long alarm() {
        return alarm;
    }

    /// The logs do not become fuller than this much below their maximum, if records can be removed.
    private long reserve() {
        return 3 * (limits.maxBytes() - limits.bytes()) / 8;
    }

    private List<Effect.Removable> removable(ToLongFunction<OriginLog> limit) {
        List<Effect.Removable> removable = new ArrayList<>();
        for (OriginLog log : logs.all()) {
            long upTo = Math.min(limit.applyAsLong(log), log.stored().number());
            if (upTo > log.begin().number()) {
                removable.add(new Effect.Removable(log.origin(), upTo));
            }
        }
        return removable;
    }

    private long committed(OriginLog log) {
        return log.commits().upToFor(membership.activeHash());
    }

    /// Members that are too small confirm nothing, and the deletions that help them need room in the log.
    private long removableWhenFull(OriginLog log) {
        return Math.max(removableBySetting(log), storedWithoutFaulty(log));
    }

    /// A node that is too small has no map that keeps the keys of its removed records. Its entry in the member
    /// list states this later.
    private long removableBySetting(OriginLog log) {
        boolean isTooSmall = presence.details().has(Details.TOO_SMALL);
        boolean needsMajority = limits.whenFull() == Settings.WhenFull.TRIM && isTooSmall;
        return switch (needsMajority ? Settings.WhenFull.MAJORITY : limits.whenFull()) {
            case MAJORITY -> Math.max(log.commits().majority(), committed(log));
            case REFUSE -> committed(log);
            case TRIM -> Long.MAX_VALUE;
        };
    }

    private void trim(Attempt attempt, List<Effect.Removable> removable, long maxBytes) {
        if (removable.isEmpty()) {
            return;
        }
        boolean isRepeated = removable.equals(attempt.removable);
        if (isRepeated && context.now() < attempt.retryAt) {
            boolean isSoon = logs.isFull() && attempt.pause < RETRY_NANOS;
            alarm = isSoon ? Math.min(alarm, Math.max(nextCheck, attempt.retryAt)) : alarm;
            return;
        }
        long pause = isRepeated ? 2 * attempt.pause : MIN_CHECK_NANOS;
        attempt.pause = logs.isFull() ? Math.min(pause, RETRY_NANOS) : RETRY_NANOS;
        attempt.retryAt = context.now() + attempt.pause;
        attempt.removable = removable;
        isTrimming = true;
        context.add(new Effect.Trim(removable, maxBytes, limits.age().toMillis()));
    }

    public void trimmed(Event.Trimmed event) {
        boolean wasErasing = isErasing;
        isTrimming = false;
        isErasing = false;
        if (event.bytes() > 0) {
            freedBytes += event.bytes();
            progressAt = context.now();
            normal.removable = List.of();
            early.removable = List.of();
        }
        if (!wasErasing && event.logs().stream().anyMatch(this::isEarly)) {
            context.warn(
                    Effect.Warn.Kind.TRIMMED_EARLY,
                    "the record log has almost reached its limit of " + limits.maxBytes()
                            + " bytes, so this node has deleted records that some members may lack; start or"
                            + " remove the absent members");
        }
    }

    private boolean isEarly(Event.LogBegin trimmed) {
        OriginLog log = logs.get(trimmed.origin());
        return log != null && trimmed.begin().number() > log.commits().upTo();
    }
}
