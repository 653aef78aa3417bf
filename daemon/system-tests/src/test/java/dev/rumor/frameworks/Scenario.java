package dev.rumor.frameworks;

import static dev.rumor.frameworks.Promise.ANSWER_AT_ONCE;
import static dev.rumor.frameworks.Promise.ANSWER_BY_DEADLINE;
import static dev.rumor.frameworks.Promise.FAILURE_AT_ONCE;
import static dev.rumor.frameworks.Promise.NONE;
import static dev.rumor.frameworks.Promise.SUCCESS_AFTER_LEASE;
import static dev.rumor.frameworks.Promise.SUCCESS_AT_ONCE;
import static org.awaitility.Awaitility.await;

import dev.rumor.frameworks.History.Expectation;
import dev.rumor.frameworks.History.Read;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The phases of a run. Each causes its faults, and notes which [Promise] holds for which application.
///
/// A phase ends only when each application has had hits and confirmed purges. It also waits for them during a fault,
/// where the guarantees allow them. So a fleet that never caches or never confirms cannot pass.
final class Scenario {

    enum Phase {
        NO_FAULT,
        NEW_WORKERS,
        FROZEN_WORKERS,
        DAEMON_RESTARTS,
        STOPPED_DAEMONS,
        POWER_LOSS,
        PARTITION
    }

    /// After this time without a daemon or a majority, purges fail at once.
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    /// After this time without a host, purges succeed again. The daemons have the default `--failure-timeout`.
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private static final Duration SHORT_OVERLOAD = Duration.ofSeconds(20);
    private static final int SAVES = 3;
    private static final int HITS = 3;

    private final Fleet fleet;
    private final Load load;
    private final History history;
    private final List<Application> all;
    private Phase phase = Phase.NO_FAULT;

    Scenario(Fleet fleet, Load load, History history) {
        this.fleet = fleet;
        this.load = load;
        this.history = history;
        all = fleet.applications;
        awaitSuccess(all); // the first requests load classes and open connections
    }

    void run(Phase next) throws IOException, InterruptedException {
        phase = next;
        expect(all, SUCCESS_AT_ONCE);
        switch (phase) {
            case NO_FAULT -> awaitSuccess(all);
            case NEW_WORKERS -> replaceWorkers();
            case FROZEN_WORKERS -> freezeWorkers();
            case DAEMON_RESTARTS -> restartDaemons();
            case STOPPED_DAEMONS -> stopDaemons(fleet.hosts.subList(3, 5));
            case POWER_LOSS -> losePower(fleet.hosts.subList(3, 4));
            case PARTITION -> partition(fleet.hosts.subList(3, 5));
        }
        expect(all, SUCCESS_AT_ONCE);
        awaitSuccess(all);
    }

    /// The first purge of a new process includes its own start, which the guarantee does not cover.
    private void replaceWorkers() {
        for (Application each : all.subList(0, 4)) {
            expect(List.of(each), SUCCESS_AFTER_LEASE);
            each.replaceWorkers();
            awaitSuccess(List.of(each));
            expect(List.of(each), SUCCESS_AT_ONCE);
        }
    }

    /// Freezes the workers of one application of each kind. One of them shares its host with a running application.
    private void freezeWorkers() throws InterruptedException {
        List<Application> frozen = List.of(all.get(2), all.get(3), all.get(5));
        List<Application> running =
                all.stream().filter(each -> !frozen.contains(each)).toList();
        expect(frozen, NONE);
        expect(running, SUCCESS_AFTER_LEASE);
        frozen.forEach(each -> each.signalWorkers("STOP"));
        Thread.sleep(SUCCESS_AFTER_LEASE.limit);
        expect(running, SUCCESS_AT_ONCE);
        awaitSuccess(running);

        // These reads are the first work of the thawed workers, whose caches still have the old rows.
        frozen.forEach(load::readAllRows);
        Thread.sleep(Load.SAVE_PAUSE);
        frozen.forEach(each -> each.signalWorkers("CONT"));
        awaitSuccess(frozen);
    }

    private void restartDaemons() {
        for (Host host : fleet.hosts) {
            List<Application> own = fleet.on(List.of(host));
            expect(own, ANSWER_BY_DEADLINE);
            host.stopDaemon();
            host.startDaemon();
            awaitSuccess(own);
            expect(own, SUCCESS_AT_ONCE);
        }
    }

    private void stopDaemons(List<Host> stopped) throws InterruptedException {
        List<Application> own = fleet.on(stopped);
        expect(own, ANSWER_BY_DEADLINE);
        stopped.forEach(Host::stopDaemon);
        // Each process counts the five seconds from its own first failed purge.
        own.stream().filter(each -> each.framework == Framework.DJANGO).forEach(load::saveInEachWorker);
        Thread.sleep(PATIENCE.plus(Load.SAVE_PAUSE));
        expect(own, FAILURE_AT_ONCE);
        awaitSaves(own, false);
        awaitSuccess(fleet.on(fleet.without(stopped)));
        expect(own, ANSWER_BY_DEADLINE);
        stopped.forEach(Host::startDaemon);
        awaitSuccess(own);
    }

    private void losePower(List<Host> lost) throws IOException, InterruptedException {
        expect(all, ANSWER_BY_DEADLINE);
        long start = history.now();
        fleet.cutOff(lost);
        fleet.on(lost).forEach(Application::kill);
        lost.forEach(Host::killDaemon);
        outlive(lost, start);

        repairNetwork();
        lost.forEach(Host::startDaemon);
        fleet.on(lost).forEach(Application::start);
        awaitReturn(lost);
    }

    private void partition(List<Host> lost) throws IOException, InterruptedException {
        expect(all, ANSWER_BY_DEADLINE);
        long start = history.now();
        fleet.cutOff(lost);
        Thread.sleep(PATIENCE);
        expect(fleet.on(lost), FAILURE_AT_ONCE);
        outlive(lost, start);
        awaitSaves(fleet.on(lost), false);

        repairNetwork();
        awaitReturn(lost);
    }

    /// Returns when the other hosts have removed these, and their purges succeed again.
    private void outlive(List<Host> lost, long start) throws InterruptedException {
        List<Application> others = fleet.on(fleet.without(lost));
        fleet.awaitAbsence(lost);
        long absence = history.now();
        expect(others, FAILURE_AT_ONCE);
        // The minute cannot have begun before the fault. The margin covers the last heartbeat before it.
        long earliestEnd = start + SILENCE.minus(PATIENCE).toMillis();
        expect(others, ANSWER_AT_ONCE, Math.max(absence, earliestEnd));
        Thread.sleep(SILENCE);
        if (history.hasOverloadIn(history.since(start))) {
            awaitSuccess(others); // a daemon that is late begins the minute again
        }
        expect(others, SUCCESS_AT_ONCE);
        fleet.awaitRemoval(lost);
        awaitSuccess(others);
    }

    /// A removed host first appears with its old entries, and purges cannot know whether these have leases.
    private void repairNetwork() throws IOException, InterruptedException {
        expect(all, ANSWER_BY_DEADLINE);
        fleet.network.repair();
    }

    private void awaitReturn(List<Host> lost) {
        fleet.awaitAllMembers();
        awaitSuccess(fleet.on(lost));
    }

    private void expect(List<Application> applications, Promise promise) {
        expect(applications, promise, history.now());
    }

    private void expect(List<Application> applications, Promise promise, long start) {
        applications.forEach(each -> history.expectations.add(new Expectation(each.name, start, "" + phase, promise)));
    }

    /// Waits for new confirmed purges and new hits in each application.
    private void awaitSuccess(List<Application> applications) {
        long start = history.now();
        awaitSaves(applications, true);
        for (Application each : applications) {
            awaitCount(
                    "hits at " + each.name,
                    HITS,
                    () -> history.reads.stream()
                            .filter(read -> read.application().equals(each.name)
                                    && read.span().start() > start)
                            .filter(Read::isHit));
        }
    }

    /// Waits out a short overload, so that the checker can judge these saves.
    private void awaitSaves(List<Application> applications, boolean isConfirmed) {
        long start = history.now();
        for (Application each : applications) {
            String kind = isConfirmed ? "confirmed" : "unconfirmed";
            awaitCount(
                    kind + " purges at " + each.name,
                    SAVES,
                    () -> history.saves.stream()
                            .filter(save -> save.application().equals(each.name)
                                    && save.span().start() > start)
                            .filter(save -> save.isConfirmed() == isConfirmed)
                            .filter(save ->
                                    history.canJudge(save) || save.span().start() > start + SHORT_OVERLOAD.toMillis()));
        }
    }

    private void awaitCount(String name, int count, Supplier<Stream<?>> events) {
        await(name + " in the phase " + phase).until(() -> events.get().count() >= count);
    }
}
