package dev.rumor.protocol.liveness;

import dev.rumor.protocol.health.ReceivedNotices;
import dev.rumor.protocol.liveness.Observations.Change;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.message.Message.Countdown;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Answers for the whole node whether a member is absent. A suspicion changes no answer.
///
/// ```
///              unreachable              deadline
///   present ───────────────▶ suspected ─────────▶ absent ◀──────────┐
///      ▲  ▲                      │                  │               │ unreachable
///      │  └──────────────────────┘ reachable        │ reachable     │
///      └─────────────────────────────────────────── held ───────────┘
///                     end of the hold, usually at once
/// ```
public final class Verdicts {

    private static final int MAX_CHANGES = 10;

    /// Why a member is missing.
    enum Cause {
        LOST,
        /// This node has lost most members at once, so the fault is probably its own.
        LOST_IN_DOUBT,
        STOPPED,
        NEVER_REACHED
    }

    private enum State {
        SUSPECTED,
        ABSENT,
        HELD
    }

    private static final class Missing {
        private final Origin member;

        /// Its place in the order of [Verdicts#missing].
        private final long number;

        private State state = State.SUSPECTED;
        private Cause cause;
        private long unreachableAt;
        private long absentAt;

        /// The end of the suspicion or of the hold.
        private long deadline;

        /// The version of the member's entry when it became absent. A restart changes it.
        private long memberVersion;

        private Missing(Origin member, long number, Cause cause, long unreachableAt, long deadline) {
            this.member = member;
            this.number = number;
            this.cause = cause;
            this.unreachableAt = unreachableAt;
            this.deadline = deadline;
        }

        private boolean isLostSuspect() {
            return state == State.SUSPECTED && (cause == Cause.LOST || cause == Cause.LOST_IN_DOUBT);
        }
    }

    private static final class History {
        private final ArrayDeque<Change> changes = new ArrayDeque<>(2);
        private int absences;
        private long lastAbsenceAt;
    }

    private final Clock clock;
    private final Timing timing;
    private final Roster roster;
    private final Map<Origin, Missing> missing = new LinkedHashMap<>();

    /// The suspected and the held members. They are examined often, and in a partition thousands can be absent.
    private final Set<Missing> withDeadline = new TreeSet<>(Comparator.comparingLong(each -> each.number));

    private final Map<Origin, History> histories = new LinkedHashMap<>();
    private final Set<Origin> changed = new LinkedHashSet<>();
    private final ReceivedNotices notices = new ReceivedNotices();

    /// The result of [#missing()], or null after a change.
    private @Nullable List<Origin> missingList;

    /// The first deadline, and whether a member is held. The detector asks for them after each batch of reports.
    private boolean isAlarmKnown;

    private long alarm;
    private boolean hasHeld;

    private long added;
    private int version;

    public Verdicts(Clock clock, Timing timing, Roster roster) {
        this.clock = clock;
        this.timing = timing;
        this.roster = roster;
    }

    private Missing add(Origin member, Cause cause, long unreachableAt, long deadline) {
        Missing known = new Missing(member, added++, cause, unreachableAt, deadline);
        missing.put(member, known);
        isAlarmKnown = false;
        missingList = null;
        withDeadline.add(known);
        return known;
    }

    private void remove(Origin member) {
        Missing known = missing.remove(member);
        if (known != null) {
            withDeadline.remove(known);
            missingList = null;
            isAlarmKnown = false;
        }
    }

    private void setState(Missing known, State state) {
        known.state = state;
        isAlarmKnown = false;
        if (state == State.ABSENT) {
            withDeadline.remove(known);
        } else {
            withDeadline.add(known);
        }
    }

    private void setDeadline(Missing known, long deadline) {
        isAlarmKnown &= known.deadline == deadline;
        known.deadline = deadline;
    }

    // --- evidence

    void suspect(Origin member, Cause cause, long nanos) {
        Missing known = missing.get(member);
        if (known == null && roster.isMember(member)) {
            add(member, cause, clock.now(), clock.now() + nanos);
            if (cause != Cause.NEVER_REACHED) {
                note(member, cause == Cause.STOPPED ? Change.Kind.STOPPED : Change.Kind.UNREACHABLE);
            }
        } else if (known != null && known.state == State.HELD) {
            setState(known, State.ABSENT);
            known.unreachableAt = clock.now();
        }
    }

    /// Waits longer if so many members are lost that one of them may only have lost its neighbours, and still longer
    /// if they are more than those that this node reaches. This doubt ends when it reaches most members again and
    /// finds no further ones. Call this after each change of the reachable members.
    void adjustDeadlines(int reachable) {
        List<Missing> lost =
                withDeadline.stream().filter(Missing::isLostSuspect).toList();
        for (Missing each : lost) {
            long endOfDoubt = each.unreachableAt + timing.suspicionInDoubt();
            if (lost.size() > reachable) {
                each.cause = Cause.LOST_IN_DOUBT;
                setDeadline(each, Math.max(each.deadline, endOfDoubt));
            } else if (each.cause == Cause.LOST_IN_DOUBT) {
                setDeadline(
                        each, Math.min(Math.max(each.deadline, endOfDoubt), clock.now() + timing.suspicionOfMany()));
            } else if (lost.size() > Rings.DIRECTIONS) {
                setDeadline(each, Math.max(each.deadline, each.unreachableAt + timing.suspicionOfMany()));
            }
        }
    }

    /// A peer misses a member for which this process has no evidence of its own.
    void shorten(Origin member, long nanos) {
        suspect(member, Cause.NEVER_REACHED, timing.restart());
        Missing known = missing.get(member);
        if (known != null && known.state == State.SUSPECTED && known.cause == Cause.NEVER_REACHED) {
            setDeadline(known, Math.min(known.deadline, clock.now() + nanos));
        }
    }

    /// Gives the members that this process has never reached more time. A slow fleet postpones its first reports, see
    /// [ReportSchedule], so a missing report does not show that a member is down.
    ///
    /// Lost members get the same time meanwhile, because the missing reports can contain other paths to them.
    void awaitUnreached(long until) {
        if (withDeadline.stream().noneMatch(this::isAwaitedFirstTime)) {
            return;
        }
        for (Missing each : withDeadline) {
            if (isAwaitedFirstTime(each) || each.isLostSuspect()) {
                setDeadline(each, Math.max(each.deadline, until));
            }
        }
    }

    private boolean isAwaitedFirstTime(Missing known) {
        return known.state == State.SUSPECTED && known.cause == Cause.NEVER_REACHED && known.deadline > clock.now();
    }

    void reached(Origin member) {
        Missing known = missing.get(member);
        if (known != null && known.state == State.ABSENT) {
            setState(known, State.HELD);
            setDeadline(known, clock.now() + hold(member, known));
        } else if (known != null && known.state == State.SUSPECTED) {
            remove(member);
            if (known.cause != Cause.NEVER_REACHED) {
                note(member, Change.Kind.REACHABLE);
            }
        }
    }

    /// The member has completed a handshake with this node, so its watches get the time to go up.
    void linked(Origin member) {
        Missing known = missing.get(member);
        if (known != null && known.state == State.ABSENT && hold(member, known) == 0) {
            returned(member);
            add(member, Cause.NEVER_REACHED, clock.now(), clock.now() + timing.timeout());
        } else if (known != null && known.state == State.SUSPECTED) {
            setDeadline(known, Math.max(known.deadline, clock.now() + timing.suspicion()));
        }
    }

    /// A restart can be the repair, so a new process is not held.
    private long hold(Origin member, Missing known) {
        return known.memberVersion == roster.versionOf(member) ? timing.hold(recentAbsences(member)) : 0;
    }

    /// Makes exactly these members absent, because a former process or an oracle has found them so.
    public void assume(Collection<Origin> absent) {
        for (Origin member : missing()) {
            if (!absent.contains(member)) {
                returned(member);
            }
        }
        for (Origin member : absent) {
            if (!missing.containsKey(member) && roster.isMember(member)) {
                Missing known = add(member, Cause.NEVER_REACHED, clock.now() - Timing.SILENCE_BEFORE_REMOVAL, 0);
                declareAbsent(member, known);
            }
        }
    }

    // --- time

    /// This node knows nothing about the time in which it has not run.
    public void wasLate(long nanos) {
        for (Missing each : missing.values()) {
            each.unreachableAt = Math.min(clock.now(), each.unreachableAt + nanos);
            if (each.state == State.SUSPECTED) {
                setDeadline(each, each.deadline + nanos);
            }
        }
    }

    /// A lost member remains suspected while a watch is overdue, because its next report may wait on that link.
    ///
    /// @param heardUntil see [Watches#heardUntil]
    void expire(long heardUntil) {
        if (clock.now() < alarm() && !hasHeld) {
            return;
        }
        for (Missing known : List.copyOf(withDeadline)) {
            boolean isDue = clock.now() >= known.deadline;
            boolean isInformed = known.cause != Cause.LOST || heardUntil + timing.overdue() >= known.deadline;
            if (known.state == State.SUSPECTED && isDue && isInformed) {
                declareAbsent(known.member, known);
            } else if (known.state == State.HELD && (isDue || hold(known.member, known) == 0)) {
                returned(known.member);
            }
        }
    }

    private void declareAbsent(Origin member, Missing known) {
        setState(known, State.ABSENT);
        known.absentAt = clock.now();
        known.memberVersion = roster.versionOf(member);
        History history = note(member, Change.Kind.ABSENT);
        if (known.cause == Cause.LOST) {
            history.absences = recentAbsences(member) + 1;
            history.lastAbsenceAt = clock.now();
        }
        verdictChanged(member);
    }

    private void returned(Origin member) {
        remove(member);
        note(member, Change.Kind.PRESENT);
        verdictChanged(member);
    }

    private void verdictChanged(Origin member) {
        changed.add(member);
        version++;
    }

    private History note(Origin member, Change.Kind kind) {
        History history = histories.computeIfAbsent(member, any -> new History());
        history.changes.add(new Change(clock.wallMillis(), kind));
        if (history.changes.size() > MAX_CHANGES) {
            history.changes.remove();
        }
        return history;
    }

    long alarm() {
        if (!isAlarmKnown) {
            isAlarmKnown = true;
            alarm = Timing.NEVER;
            hasHeld = false;
            for (Missing each : withDeadline) {
                alarm = Math.min(alarm, each.deadline);
                hasHeld |= each.state == State.HELD;
            }
        }
        return alarm;
    }

    public void forgetRemovedMembers() {
        for (Origin member : missing()) {
            if (!roster.isMember(member)) {
                changed.add(member);
                remove(member);
            }
        }
        histories.keySet().removeIf(each -> !roster.isMember(each));
    }

    // --- queries

    public ReceivedNotices notices() {
        return notices;
    }

    public boolean isAbsent(Origin member) {
        Missing known = missing.isEmpty() ? null : missing.get(member);
        return known != null && known.state != State.SUSPECTED;
    }

    /// How long this node has known that the member is absent, or 0.
    public long absentNanos(Origin member) {
        Missing known = missing.get(member);
        return known == null || known.state == State.SUSPECTED ? 0 : clock.now() - known.absentAt;
    }

    /// How long an absent member has been unreachable while this node was running, or 0.
    public long silentNanos(Origin member) {
        Missing known = missing.get(member);
        return known == null || known.state != State.ABSENT ? 0 : clock.now() - known.unreachableAt;
    }

    /// Whether the member is present, and remains so for this time even without a path. False while any lost member is
    /// suspected: its only path can lead through this one, and other nodes can have less time for it.
    boolean canWaitFor(Origin member, long nanos) {
        Missing known = missing.get(member);
        return (known == null || known.state == State.SUSPECTED && known.deadline > clock.now() + nanos)
                && withDeadline.stream().noneMatch(Missing::isLostSuspect);
    }

    int missingCount() {
        return missing.size();
    }

    /// The members that are suspected or absent.
    public List<Origin> missing() {
        if (missingList == null) {
            missingList = List.copyOf(missing.keySet());
        }
        return missingList;
    }

    /// The lost members that are absent by this time, unless they become reachable.
    List<Origin> suspectsUntil(long time) {
        return withDeadline.stream()
                .filter(each -> each.isLostSuspect() && each.deadline <= time)
                .map(each -> each.member)
                .toList();
    }

    /// The unreachable members, with the time until they are absent.
    List<Countdown> countdowns() {
        List<Countdown> countdowns = new ArrayList<>();
        missing.forEach((member, known) -> {
            if (known.state != State.HELD) {
                long nanos = known.state == State.ABSENT ? 0 : Math.max(0, known.deadline - clock.now());
                countdowns.add(new Countdown(member, (int) (nanos / 1_000_000)));
            }
        });
        return countdowns;
    }

    /// How often this node has lost the member, with less than [Timing#flapMemory] in between and since.
    int recentAbsences(Origin member) {
        History history = histories.get(member);
        return history == null || clock.now() - history.lastAbsenceAt > timing.flapMemory() ? 0 : history.absences;
    }

    /// The members that were absent several times recently.
    public List<Origin> flapping() {
        return histories.keySet().stream()
                .filter(each -> timing.hold(recentAbsences(each)) > 0)
                .toList();
    }

    public Observations.Verdict describe(Origin member) {
        Missing known = missing.get(member);
        History history = histories.get(member);
        boolean isHeld = known != null && known.state == State.HELD;
        return new Observations.Verdict(
                known != null && known.state == State.SUSPECTED,
                recentAbsences(member),
                known != null && isHeld ? Math.max(0, known.deadline - clock.now()) : 0,
                history == null ? List.of() : List.copyOf(history.changes));
    }

    /// Returns the members that have become absent, present or removed since the last call.
    public List<Origin> takeChanged() {
        if (changed.isEmpty()) {
            return List.of();
        }
        List<Origin> taken = List.copyOf(changed);
        changed.clear();
        return taken;
    }

    /// Changes when a member becomes absent or present.
    public int version() {
        return version;
    }
}
