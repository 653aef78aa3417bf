package dev.rumor.simulation.services;

import dev.rumor.protocol.Duplicate;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.invariant.Violation;
import dev.rumor.simulation.time.Delay;
import dev.rumor.state.entry.Draft;
import dev.rumor.state.entry.Limits;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/// Gives one host of a healthy cluster several faults in turn, while applications fail on all hosts and clients write.
public final class SickHostRun {

    private enum Sickness {
        /// All writes fail. The protocol treats a read-only disk in the same way.
        FULL_DISK,
        HANGING_DISK,
        SMALL_HEAP,
        PAUSE,
        WRONG_CLOCK,
        REBOOT,
        CLONE
    }

    private static final int FAULTS = 3;
    private static final Duration STEP = Duration.ofMillis(100);
    private static final Duration FAULT = Duration.ofSeconds(20);
    private static final Duration RECOVERY = Duration.ofSeconds(25);
    private static final Duration START = Duration.ofSeconds(40);
    private static final int VALUE_BYTES = 20_000;

    private final Simulation simulation;
    private final SplittableRandom random;
    private final List<Instances> all;
    private final Instances sick;
    private final List<SimulatedHost> others;
    private final ContainmentChecker checker;

    /// @param simulation has at least three hosts, and has not started yet
    public SickHostRun(Simulation simulation, SplittableRandom random) {
        this.simulation = simulation;
        this.random = random;
        simulation.useKeys();
        all = simulation.hosts().stream()
                .map(host -> new Instances(simulation, host))
                .toList();
        sick = all.get(random.nextBoolean() ? 0 : random.nextInt(all.size())); // the first host is the root of a tree
        others = simulation.hosts().stream().filter(host -> host != sick.host).toList();
        checker = new ContainmentChecker(simulation, all, sick.host);
    }

    public void run() {
        all.forEach(each -> each.start(true));
        simulation.run(FAULT);
        others.getFirst().write(List.of(Draft.put("large", new byte[VALUE_BYTES])));
        // The notices of the start must end, because they would also carry the later changes of healthy hosts.
        for (long second = 0; second < START.toSeconds(); second++) {
            all.forEach(Instances::step);
            simulation.run(Duration.ofSeconds(1));
        }
        simulation.observe(checker);
        for (int k = 0; k < FAULTS; k++) {
            Sickness sickness = Sickness.values()[random.nextInt(Sickness.values().length)];
            checker.setFault(sickness.name(), sickness == Sickness.PAUSE || sickness == Sickness.REBOOT);
            Runnable repair = inject(sickness, sick.host);
            work(FAULT);
            others.forEach(other -> Violation.unless(
                    names(sickness, other.status()), "%s does not know of the %s of %s", other, sickness, sick.host));
            repair.run();
            work(RECOVERY);
            Violation.unless(
                    sick.host.isUp() && sick.host.replica().isReady(),
                    "%s has not recovered from %s",
                    sick.host,
                    sickness);
            checker.setFault("the end of " + sickness, false);
            checker.write(sick.host, Draft.put("recovered", new byte[1]));
            work(ContainmentChecker.LIMIT.plus(STEP));
        }
    }

    /// Returns the repair.
    private Runnable inject(Sickness sickness, SimulatedHost host) {
        return switch (sickness) {
            case FULL_DISK -> {
                host.fillDisk();
                yield host::freeDisk;
            }
            case HANGING_DISK -> {
                host.setSyncDelay(Delay.constant(Duration.ofHours(1)));
                yield () -> host.setSyncDelay(simulation.options().disks().syncDelay());
            }
            case SMALL_HEAP -> {
                Limits usual = simulation.keyLimits();
                restartWith(new Limits(
                        usual.maxKeys(),
                        usual.maxBytes(),
                        usual.maxValueBytes(),
                        VALUE_BYTES / 4,
                        VALUE_BYTES / 2,
                        List.of()));
                yield () -> restartWith(null);
            }
            case PAUSE -> {
                host.pause(FAULT.multipliedBy(2));
                yield host::resume;
            }
            case WRONG_CLOCK -> {
                host.setClockOffset(Duration.ofMinutes(random.nextInt(-3_000, 3_000)));
                yield () -> host.setClockOffset(Duration.ZERO);
            }
            case REBOOT -> {
                if (random.nextBoolean()) {
                    host.powerOff();
                } else {
                    host.shutDown();
                }
                sick.setWorking(1, false);
                yield () -> sick.start(true);
            }
            case CLONE -> host.startClone()::kill;
        };
    }

    private void restartWith(Limits limits) {
        sick.host.setKeyLimits(limits);
        sick.host.stop();
        work(STEP.multipliedBy(3));
        sick.start(false);
    }

    /// Whether a member list has the fact from which `rumor doctor` names the sick host.
    private boolean names(Sickness sickness, Status status) {
        Stream<Status.MemberStatus> entries =
                status.members().stream().filter(each -> each.member().name().equals(sick.host.name()));
        return switch (sickness) {
            case FULL_DISK, HANGING_DISK ->
                entries.anyMatch(each -> each.member().details().has(Details.DISK));
            case SMALL_HEAP -> entries.anyMatch(each -> each.member().details().has(Details.TOO_SMALL));
            case PAUSE, REBOOT -> entries.anyMatch(each -> each.reachability() == Status.Reachability.ABSENT);
            case CLONE ->
                Duplicate.in(status).stream().anyMatch(each -> each.name().equals(sick.host.name()));
            // The command asks each present member for its time.
            case WRONG_CLOCK -> entries.anyMatch(Status.MemberStatus::isReached);
        };
    }

    /// The first application of each host always works. The second one fails and returns.
    private void work(Duration time) {
        for (long left = time.dividedBy(STEP); left > 0; left--) {
            for (Instances each : all) {
                if (each.host.isUp() && random.nextInt(120) == 0) {
                    each.setWorking(1, !each.works(1));
                }
                each.step();
            }
            if (random.nextInt(5) == 0) {
                checker.write(
                        others.get(random.nextInt(others.size())),
                        Draft.put("key" + random.nextInt(1_000), new byte[100]));
            }
            simulation.run(STEP);
            checker.checkAll();
        }
    }
}
