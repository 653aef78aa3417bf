package dev.rumor.simulation.benchmark;

import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationOptions;
import dev.rumor.simulation.experiment.ZoneTraffic;
import dev.rumor.simulation.network.NetworkConditions;
import dev.rumor.simulation.network.Zones;
import dev.rumor.simulation.time.Delay;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/// Measures a fleet in five zones. Each member has a service that changes every ten minutes, and 1 % of the members
/// fail per minute. In the middle fifth of the time, the zone of the oldest member is cut off.
///
/// A change of a service is a record of the same size. The nodes have no map of keys and no catalogue.
public final class FleetBenchmark {

    private static final int SERVICE_BYTES = 300;
    private static final Duration CHANGE_INTERVAL = Duration.ofMinutes(10);

    /// The average time between two failures of one member.
    private static final Duration FAILURE_INTERVAL = Duration.ofMinutes(100);

    private static final Duration MIN_DOWN_TIME = Duration.ofSeconds(45);
    private static final Duration MAX_DOWN_TIME = Duration.ofSeconds(75);

    /// Three data centres of one region, and one on each of two other continents.
    private static final Zones ZONES = Zones.of(5, millis(1))
            .withDelay("z1", "z4", millis(40))
            .withDelay("z2", "z4", millis(40))
            .withDelay("z3", "z4", millis(40))
            .withDelay("z1", "z5", millis(80))
            .withDelay("z2", "z5", millis(80))
            .withDelay("z3", "z5", millis(80))
            .withDelay("z4", "z5", millis(70));

    /// @param records the changes of services
    /// @param settlingTime from the end of the duration, when all members are started, until their convergence
    public record Result(
            Duration duration,
            int records,
            int failures,
            DeliveryTimes deliveries,
            Load receivedBeforeCut,
            Load sent,
            Load received,
            Memory memory,
            List<ZoneTraffic.Zone> zones,
            Duration settlingTime,
            long checks) {

        public void print(PrintStream out) {
            double seconds = duration.toSeconds();
            out.printf("%,d changes of services and %,d failures in %.0f s%n", records, failures, seconds);
            deliveries.print(out);
            receivedBeforeCut.print(
                    out,
                    "received per second before the cut",
                    timeBeforeCut(duration).toSeconds());
            received.print(out, "received per second", seconds);
            sent.print(out, "sent per second", seconds);
            memory.print(out);
            out.println("    with its own copy of the entries, reports and origins that simulated nodes share;"
                    + " without keys, catalogue and buffers");
            zones.forEach(zone -> out.printf(
                    "  zone %s: %.2f copies per record of another zone; %,.0f bytes per second from other zones%n",
                    zone.name(), zone.copiesPerRecord(), zone.receivedBytes() / seconds));
            out.printf(
                    "%,d checks of the invariants, no violation; the cluster has converged %d s after the end%n",
                    checks, settlingTime.toSeconds());
        }
    }

    private final MeasuredCluster cluster;
    private final Simulation simulation;
    private final Duration duration;
    private final SplittableRandom random;
    private int records;
    private int failures;

    private FleetBenchmark(SimulationOptions options, Duration duration) {
        Delay withinZone = Delay.uniform(Duration.ofNanos(100_000), Duration.ofNanos(400_000));
        this.cluster =
                new MeasuredCluster(options.withZones(ZONES).withNetwork(NetworkConditions.GOOD.withDelay(withinZone)));
        this.simulation = cluster.simulation;
        this.duration = duration;
        this.random = new SplittableRandom(~options.seed());
    }

    /// @param options at least five hosts
    public static Result run(SimulationOptions options, Duration duration) {
        return new FleetBenchmark(options, duration).run();
    }

    /// A one-way delay with up to 10 % of jitter.
    private static Delay millis(int least) {
        return Delay.uniform(Duration.ofMillis(least), Duration.ofNanos(least * 1_100_000L));
    }

    private Result run() {
        simulation.storeFirstRecords(SERVICE_BYTES);
        cluster.start();
        cluster.resetTraffic();
        DeliveryTimes deliveries = new DeliveryTimes(simulation, scheduleCut());
        simulation.observe(deliveries);
        ZoneTraffic zoneTraffic = ZoneTraffic.of(simulation);
        simulation.hosts().forEach(this::scheduleChanges);
        scheduleFailures();
        simulation.run(timeBeforeCut(duration));
        Load beforeCut = cluster.received();
        simulation.run(duration.minus(timeBeforeCut(duration)));

        Load sent = cluster.sent();
        Load received = cluster.received();
        Memory memory = Memory.of(received);
        List<ZoneTraffic.Zone> zones = zoneTraffic.result();
        long end = simulation.now();
        long checks = cluster.converge();
        Duration settling = Duration.ofNanos(simulation.now() - end);
        return new Result(
                duration, records, failures, deliveries, beforeCut, sent, received, memory, zones, settling, checks);
    }

    private static Duration timeBeforeCut(Duration duration) {
        return duration.multipliedBy(2).dividedBy(5);
    }

    private DeliveryTimes.Cut scheduleCut() {
        String zone = simulation.host(0).zone();
        Duration from = timeBeforeCut(duration);
        Duration until = duration.multipliedBy(3).dividedBy(5);
        simulation.scheduleAfter(from, () -> simulation.setZoneCutOff(zone, true));
        simulation.scheduleAfter(until, () -> simulation.setZoneCutOff(zone, false));
        return new DeliveryTimes.Cut(zone, simulation.now() + from.toNanos(), simulation.now() + until.toNanos());
    }

    private void scheduleChanges(SimulatedHost host) {
        repeat(randomTime(Duration.ZERO, CHANGE_INTERVAL), CHANGE_INTERVAL, () -> {
            if (host.isUp()) {
                host.broadcast(1, SERVICE_BYTES);
                records++;
            }
        });
    }

    private void scheduleFailures() {
        Duration interval = FAILURE_INTERVAL.dividedBy(simulation.hosts().size());
        repeat(randomTime(Duration.ZERO, interval), interval, this::failOneMember);
    }

    private void failOneMember() {
        List<SimulatedHost> running = cluster.running();
        SimulatedHost host = running.get(random.nextInt(running.size()));
        if (failures++ % 2 == 0) {
            host.powerOff();
        } else {
            host.kill();
        }
        simulation.scheduleAfter(randomTime(MIN_DOWN_TIME, MAX_DOWN_TIME), host::start);
    }

    private void repeat(Duration first, Duration interval, Runnable action) {
        for (Duration time = first; time.compareTo(duration) < 0; time = time.plus(interval)) {
            simulation.scheduleAfter(time, action);
        }
    }

    private Duration randomTime(Duration min, Duration max) {
        return Duration.ofNanos(random.nextLong(min.toNanos(), max.toNanos()));
    }
}
