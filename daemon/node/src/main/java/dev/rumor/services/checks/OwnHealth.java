package dev.rumor.services.checks;

import dev.rumor.client.CheckState;
import dev.rumor.protocol.health.HealthAnnouncer;
import dev.rumor.protocol.health.HealthNotice;
import dev.rumor.protocol.health.HealthNotice.Item;
import dev.rumor.services.registry.NoticeItems;
import dev.rumor.services.registry.Timers;
import dev.rumor.wire.entries.CheckEvidence;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Passes the health of this member's instances on without the map: to all catalogues as a [HealthNotice], and to the
/// next process as [CheckEvidence].
public final class OwnHealth {

    /// A new notice takes time for all instances of the member, so changes share one.
    private static final long BATCH_NANOS = Duration.ofMillis(100).toNanos();

    /// After a crash, the evidence is older by this time at most.
    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(1);

    private final EvidenceStore file;
    private final Timers timers;
    private final Consumer<HealthNotice> receiver;
    private HealthAnnouncer announcer;
    private final Map<Long, Long> deadlines = new HashMap<>();

    /// The evidence of the previous process, until all its checks run again.
    private CheckEvidence former;

    /// Without the draining, which the next process must not take for maintenance.
    private HealthNotice published;

    private HealthNotice announced;

    /// The reason for each instance that a job drains.
    private Map<String, String> draining = Map.of();

    private long due = HealthAnnouncer.NEVER;
    private Runnable cancelPublication = () -> {};
    private boolean isOutdated;
    private boolean isSaving;
    private boolean hasChecks;
    private boolean hasAllEntries;
    private boolean isSuspended;

    /// @param receiver gets each notice after that of the evidence
    public OwnHealth(CheckEvidence former, EvidenceStore file, Timers timers, Consumer<HealthNotice> receiver) {
        this.former = former;
        this.file = file;
        this.timers = timers;
        this.receiver = receiver;
        this.published = former.notice();
        this.announced = published;
        this.announcer = new HealthAnnouncer(published, System.nanoTime());
    }

    // --- the start

    /// Returns the state with which a stored check begins.
    CheckState startCheck(CheckState stored) {
        if (!hasChecks) {
            hasChecks = true;
            timers.schedule(Duration.ZERO, this::saveRegularly);
        }
        return NoticeItems.apply(former.notice(), stored);
    }

    /// The time that a stored TTL check has for its first report.
    Duration firstTtl(String id, Duration ttl) {
        Long deadline = former.deadlines().get(NoticeItems.checkKey(id));
        return deadline == null
                ? ttl
                : Duration.ofMillis(Math.clamp(deadline - System.currentTimeMillis(), 0, ttl.toMillis()));
    }

    /// The maintenance or removal that the previous process has announced, unless the instance has changed since.
    public Optional<Item> formerRequest(String id, Instant written) {
        return written.toEpochMilli() > former.runningMillis()
                ? Optional.empty()
                : former.notice().find(NoticeItems.instanceKey(id));
    }

    /// Call this only before the first check has started.
    public void expireEvidence() {
        former = former.with(former.notice().withoutEvidence());
        announcer = new HealthAnnouncer(former.notice(), System.nanoTime());
        publish();
    }

    /// See [HealthAnnouncer#mayLackChecks].
    public void mayLackChecks() {
        announcer.mayLackChecks();
        changed(true);
    }

    public void allChecksRun() {
        former = CheckEvidence.NONE;
        hasAllEntries = true;
        if (!isSuspended) {
            announcer.allChecksRun(System.nanoTime());
        }
        publish();
    }

    /// See [CheckSuspension].
    void setSuspended(boolean hasSuspendedChecks) {
        isSuspended = hasSuspendedChecks;
        if (isSuspended) {
            mayLackChecks();
        } else if (hasAllEntries) {
            announcer.allChecksRun(System.nanoTime());
            changed(true);
        }
    }

    // --- changes

    /// @param isStored whether the map has this state
    void set(Item item, boolean isStored) {
        changed(announcer.set(item, isStored, System.nanoTime()));
    }

    boolean tracksInstance(String id) {
        return announcer.tracks(NoticeItems.instanceKey(id));
    }

    void checkRemoved(String id) {
        announcer.remove(NoticeItems.checkKey(id), System.nanoTime());
        changed(false);
    }

    void setDeadline(String id, Duration remaining) {
        deadlines.put(NoticeItems.checkKey(id), System.currentTimeMillis() + remaining.toMillis());
    }

    void removeDeadline(String id) {
        deadlines.remove(NoticeItems.checkKey(id));
    }

    /// @param reasons by the id of the instance; they replace the previous ones
    public void drain(Map<String, String> reasons) {
        draining = reasons;
        publish();
    }

    public Optional<CheckState> drainingOf(String id) {
        return Optional.ofNullable(draining.get(id)).map(reason -> NoticeItems.drainingState(id, reason));
    }

    private void changed(boolean affectsNotice) {
        isOutdated |= affectsNotice;
        publishBy(System.nanoTime() + BATCH_NANOS);
    }

    // --- publication

    /// An old item would hide a stored change from the client that has made it.
    public void publishIfOutdated() {
        if (isOutdated) {
            publish();
        }
    }

    /// Publishes the states that the map lacks, without further delay.
    void publishAll() {
        announcer.announceAll(System.nanoTime());
        publish();
    }

    private void publishBy(long time) {
        if (time < due) {
            cancelPublication.run();
            due = time;
            cancelPublication = timers.schedule(Duration.ofNanos(time - System.nanoTime()), this::publish);
        }
    }

    private void publish() {
        long now = System.nanoTime();
        HealthNotice notice = announcer.notice(now);
        isOutdated = false;
        due = HealthAnnouncer.NEVER;
        publishBy(Math.max(announcer.alarm(now), now + BATCH_NANOS));
        if (!notice.equals(published)) {
            published = notice;
            save();
        }
        HealthNotice whole = NoticeItems.withDraining(notice, draining);
        if (!whole.equals(announced)) {
            announced = whole;
            receiver.accept(whole);
        }
    }

    // --- evidence

    /// Call this when the checks of the stored registrations run. An earlier save would make old evidence fresh.
    public void startSaving() {
        if (!isSaving) {
            isSaving = true;
            timers.schedule(Duration.ZERO, this::save);
        }
    }

    private void saveRegularly() {
        save();
        timers.schedule(SAVE_INTERVAL, this::saveRegularly);
    }

    private void save() {
        if (isSaving) {
            file.save(published, deadlines, System.currentTimeMillis());
        }
    }

    public void close() {
        publishAll();
        save();
        cancelPublication.run();
        file.close();
    }
}
