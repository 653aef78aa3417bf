package dev.rumor.trial.handling;

import static dev.rumor.trial.handling.History.NEVER;

import dev.rumor.client.RecordId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// A program that the test has started, such as a web server. It outlives its [Agent] if that is a sidecar.
final class Application {

    enum Form {
        CONSUMER,
        JOB,
        /// A temporary consumer in the process of the program.
        WORKER,
        TEMPORARY_HANDLER,
        TEMPORARY_JOB;

        boolean isTemporary() {
            return this != CONSUMER && this != JOB;
        }

        boolean isJob() {
            return this == JOB || this == TEMPORARY_JOB;
        }

        boolean hasSidecar() {
            return this != WORKER;
        }
    }

    /// The programs with one name, which is also their topic or the prefix of their keys. A wait concerns one group, so
    /// a stopped program hides no false success in the others.
    record Group(String name, Form form) {}

    /// A time in which the program may be out of reach. Waits need not count it once this has lasted for the limit.
    static final class Absence {
        final Cause cause;
        final long from;
        final Duration limit;
        volatile long until = NEVER;

        private Absence(Cause cause, long from, Duration limit) {
            this.cause = cause;
            this.from = from;
            this.limit = limit;
        }
    }

    enum Cause {
        BEGAN_CUT_OFF,
        HOST_AWAY,
        NOT_RECONNECTED,
        SIDECAR_CRASHED,
        /// A durable program had stopped before its host left, and the host is not back yet.
        ENDED_FIRST,
        EVICTED
    }

    record Gap(long time, RecordId first, long last) {}

    /// A failed record or a gap, whose acknowledgement the daemon has confirmed.
    ///
    /// @param gap empty for a failed record
    record Failure(long time, long confirmed, Optional<Gap> gap) {}

    final Group group;
    final String host;

    /// The host name of its sidecars.
    final String place;

    /// The first times, by label. A failed record is received, but the program has not acted on it.
    final Map<String, Long> received = new ConcurrentHashMap<>();

    final Map<String, Long> acted = new ConcurrentHashMap<>();
    final List<Gap> gaps = new CopyOnWriteArrayList<>();
    final List<Failure> failures = new CopyOnWriteArrayList<>();
    final List<Absence> absences = new CopyOnWriteArrayList<>();

    /// When its daemon has lost all data, and so its findings.
    final List<Long> dataLosses = new CopyOnWriteArrayList<>();

    volatile long began = NEVER;
    volatile long ended = NEVER;

    /// While this is set, the program is too busy to act.
    volatile boolean isBusy;

    Application(Group group, String host, String place) {
        this.group = group;
        this.host = host;
        this.place = place;
    }

    void beginAbsence(Cause cause, long time, Duration limit) {
        absences.add(new Absence(cause, time, limit));
    }

    void endAbsences(List<Cause> causes, long time) {
        absences.stream()
                .filter(each -> each.until == NEVER && causes.contains(each.cause))
                .forEach(each -> each.until = time);
    }

    @Override
    public String toString() {
        return host + "/" + group.name + "/" + place;
    }
}
