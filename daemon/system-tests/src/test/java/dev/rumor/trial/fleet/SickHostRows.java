package dev.rumor.trial.fleet;

import dev.rumor.client.CheckDefinition;
import dev.rumor.client.CheckStatus;
import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.trial.fleet.Row.Effort;
import dev.rumor.trial.fleet.SystemFaults.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// One host has a fault, and one of its two instances fails meanwhile.
@NullMarked
final class SickHostRows {

    /// Holds about 12 MiB of keys.
    private static final String SMALL_HEAP = "64m";

    private static final int TOO_MANY_MIB = 16;

    /// More than the smallest capacity that a member can announce.
    private static final int SOME_MIB = 4;

    /// The smallest cluster in which one heap limits no writer.
    private static final int MEMBERS_WITHOUT_VETO = 10;

    private static final String TTL_SERVICE = "jobs";

    private SickHostRows() {}

    static Outcome fullDisk(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        try (SickHost sick = new SickHost(cluster)) {
            SmallDisk disk = new SmallDisk(sick.daemon);
            Path cause = disk.fill();
            try {
                checkBadDisk(sick, "full");
                disk.fill(); // takes the space that the daemon has freed
                sick.revoke();
            } finally {
                Files.delete(cause);
            }
            return recoverWithoutLoss(sick, "disk");
        }
    }

    static Outcome hangingDisk(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        try (SickHost sick = new SickHost(cluster)) {
            Path cause = SystemFaults.of(sick.daemon).begin(Fault.HANGING_DISK);
            try {
                checkFault(sick, "disk", "hang"); // the instance fails before the daemon can know of the fault
                sick.revoke();
            } finally {
                Files.delete(cause);
            }
            return recoverWithoutLoss(sick, "disk");
        }
    }

    static Outcome readOnlyDisk(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        try (SickHost sick = new SickHost(cluster)) {
            Path cause = SystemFaults.of(sick.daemon).begin(Fault.READ_ONLY_DISK);
            try {
                checkBadDisk(sick, "read-only");
                sick.revoke();
            } finally {
                Files.delete(cause);
            }
            return recoverWithoutLoss(sick, "disk");
        }
    }

    private static void checkBadDisk(SickHost sick, String words) throws IOException, InterruptedException {
        writeUntilFailure(sick.daemon);
        checkFault(sick, "disk", words);
    }

    /// Uses up the space that the log has allocated, and proves that the fault has an effect.
    private static void writeUntilFailure(Daemon daemon) throws IOException {
        try (RumorClient client = daemon.connect()) {
            for (int k = 0; k < 1_000; k++) {
                client.broadcast("load", new byte[64 << 10]);
            }
        } catch (RumorException expected) {
            return;
        }
        throw new IOException(daemon.name + " stores records although its disk should fail");
    }

    /// The large writes come last, when the others know of the fault.
    private static void checkFault(SickHost sick, String kind, String words) throws IOException, InterruptedException {
        sick.failInstance();
        sick.doctor.awaitFinding(kind, words);
        sick.writeOnOthers(SOME_MIB);
    }

    private static Outcome recoverWithoutLoss(SickHost sick, String kind) throws IOException, InterruptedException {
        Outcome outcome = sick.awaitRecovery(kind);
        sick.requirePassingInstance();
        return outcome;
    }

    static Outcome smallHeap(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        try (SickHost sick = new SickHost(cluster)) {
            sick.writeOnOthers(TOO_MANY_MIB);
            sick.awaitWriteOf(cluster.daemon(1));
            try {
                sick.daemon.restartWithHeap(SMALL_HEAP);
                awaitTooSmall(sick.daemon);
                checkFault(sick, "capacity", "");
                sick.revoke();
            } finally {
                sick.daemon.restartWithHeap(Daemon.HEAP);
            }
            return recoverWithoutLoss(sick, "capacity");
        }
    }

    /// Leaves the further members and the small heap in the cluster.
    static Outcome outgrownHeap(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        Rack rack = cluster.addRack();
        rack.start();
        for (int k = Cluster.DAEMONS; k < MEMBERS_WITHOUT_VETO; k++) {
            rack.join(cluster.seeds());
        }
        cluster.daemon(SickHost.NUMBER).restartWithHeap(SMALL_HEAP);
        cluster.recover();
        try (SickHost sick = new SickHost(cluster)) {
            sick.writeOnOthers(TOO_MANY_MIB);
            awaitTooSmall(sick.daemon);
            checkFault(sick, "capacity", "");
            sick.revoke();
            sick.deleteBallast();
            return recoverWithoutLoss(sick, "capacity");
        }
    }

    private static void awaitTooSmall(Daemon daemon) throws IOException, InterruptedException {
        SickHost.require(() -> !daemon.isRunning() || isTooSmall(daemon), daemon.name + " does not become too small");
        if (!daemon.isRunning()) {
            throw daemon.ended();
        }
    }

    private static boolean isTooSmall(Daemon daemon) {
        try (RumorClient client = daemon.connect()) {
            return !client.status().health().keys().problem().isEmpty();
        } catch (RumorException starting) {
            return false;
        }
    }

    static Outcome wrongClock(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        try (SickHost sick = new SickHost(cluster)) {
            for (Fault fault : List.of(Fault.CLOCK_AHEAD, Fault.CLOCK_BEHIND)) {
                sick.repairInstance();
                Path cause = SystemFaults.of(sick.daemon).begin(fault);
                try {
                    checkFault(sick, "clock", fault == Fault.CLOCK_AHEAD ? "ahead" : "behind");
                } finally {
                    Files.delete(cause);
                }
            }
            return recoverWithoutLoss(sick, "clock");
        }
    }

    static Outcome longPause(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        try (SickHost sick = new SickHost(cluster)) {
            sick.daemon.signal("STOP");
            try {
                long start = System.nanoTime();
                checkFault(sick, "absent", "");
                Thread.sleep(Duration.ofSeconds(effort.seconds()).minusNanos(System.nanoTime() - start));
            } finally {
                sick.daemon.signal("CONT");
            }
            return sick.awaitRecovery("absent");
        }
    }

    /// The host returns as early as possible, so that only its boot id distinguishes this from a restart of the daemon.
    static Outcome reboot(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        try (SickHost sick = new SickHost(cluster)) {
            Views jobs = sick.record(TTL_SERVICE, "SRV");
            cluster.daemons().forEach(SickHostRows::reportJob);
            sick.awaitListed(jobs, sick.daemon.name);
            long start = System.nanoTime();
            cluster.cutPower(List.of(sick.daemon));
            checkFault(sick, "absent", "");
            sick.awaitRemoval(jobs, start);
            long gone = System.nanoTime();
            SystemFaults.of(sick.daemon).changeBootId();
            cluster.recover();
            Outcome outcome = sick.awaitRecovery("absent")
                    .unless(sick.neverListed(
                            jobs, sick.daemon.name, gone, "an instance without a heartbeat since the reboot"));
            reportJob(sick.daemon);
            sick.awaitListed(jobs, sick.daemon.name);
            return outcome;
        }
    }

    private static void reportJob(Daemon daemon) {
        try (RumorClient client = daemon.connect()) {
            client.register(
                    ServiceDefinition.of(TTL_SERVICE, 80).withChecks(List.of(CheckDefinition.ttl(Duration.ofDays(1)))));
            client.updateCheck("service:" + TTL_SERVICE, CheckStatus.PASSING, "");
        }
    }

    /// Both instances of the clone pass their checks. Later the original loses its network.
    static Outcome cloned(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        try (SickHost sick = new SickHost(cluster)) {
            long start = System.nanoTime();
            Views addresses = sick.record(Installation.SERVICE, "A");
            Daemon clone = sick.daemon.copyTo(cluster.network.addHost());
            SystemFaults.install(clone).changeBootId();
            try {
                clone.start();
                sick.doctor.awaitFinding("duplicate", "");
                checkFault(sick, "duplicate", "");
                sick.requirePassingInstance();
                cluster.network.cut(List.of(sick.daemon), cluster.hosts());
                cluster.network.cut(List.of(sick.daemon), List.of(clone));
                if (!clone.isRunning()) {
                    clone.start(); // without a secret, a duplicate ends, and its service manager starts it again
                }
                Thread.sleep(Duration.ofSeconds(effort.seconds()));
                cluster.network.repair();
                sick.awaitListed(addresses, sick.daemon.address());
            } finally {
                clone.kill();
            }
            return sick.awaitRecovery("duplicate")
                    .unless(sick.neverListed(addresses, clone.address(), start, "the address of the clone"));
        }
    }
}
