package dev.rumor.simulation.experiment;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.RecordEncoder;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.Simulation;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.disk.SimulatedDisk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/// Observes an experiment and computes its result: the path of each record, and the traffic over time.
final class Statistics implements SimulationObserver {

    static final int MAX_RECORDS = 1_000_000;

    /// The approximate number of records for which [ExperimentResult.Propagation] is recorded.
    private static final int RECORDED_PATHS = 48;

    /// The number of periods of equal length in the timeline. The arrays below have one more element for the
    /// time after the last period.
    static final int PERIODS = 240;

    private final Simulation simulation;
    private final ExperimentPlan plan;
    private final Consumer<TrackedRecord> onAllNodes;
    private final long periodNanos;
    private final int pathInterval;
    private long startedAt = Long.MAX_VALUE;

    private final List<TrackedRecord> records = new ArrayList<>();

    /// The time of each broadcast that was not confirmed yet, by request number.
    private final Map<Long, Long> requestTimes = new HashMap<>();

    /// For each host and each record that it has not encoded yet, the request number.
    private final Map<SimulatedHost, ArrayDeque<Long>> waitingRecords = new HashMap<>();

    private final Map<SimulatedHost, ArrayDeque<TrackedRecord>> unacknowledged = new HashMap<>();
    private final Map<Origin, Long> lastAcknowledged = new HashMap<>();
    private final List<Long> confirmTimes = new ArrayList<>();

    /// The requests of a rollout. They do not wait for the quorum of the plan.
    private final Set<Long> withoutQuorum = new HashSet<>();

    private final OpenRequests openRequests = new OpenRequests();
    private long receivedCopies;
    private long deliveries;
    private long repaired;
    private long requests;

    private final long[][] messages = new long[TrafficKind.values().length][PERIODS + 1];
    private final long[][] bytes = new long[TrafficKind.values().length][PERIODS + 1];
    private final int[] down = new int[PERIODS + 1];
    private final int[] broadcasts = new int[PERIODS + 1];
    private final int[] completions = new int[PERIODS + 1];
    private final List<ExperimentResult.Fault> faults = new ArrayList<>();

    /// @param onAllNodes called for each record when it has reached all nodes
    Statistics(Simulation simulation, ExperimentPlan plan, Consumer<TrackedRecord> onAllNodes) {
        this.simulation = simulation;
        this.plan = plan;
        this.onAllNodes = onAllNodes;
        this.periodNanos = Math.max(1, plan.duration().toNanos() / PERIODS);
        this.pathInterval = (int) Math.max(1, plan.expectedRecords() / RECORDED_PATHS);
    }

    /// Starts the measurement after the cluster has formed.
    void start() {
        startedAt = simulation.now();
        receivedCopies = 0;
        deliveries = 0;
        repaired = 0;
        requests = 0;
        confirmTimes.clear();
        faults.clear();
    }

    long periodNanos() {
        return periodNanos;
    }

    private int period() {
        return (int) Math.min(PERIODS, (simulation.now() - startedAt) / periodNanos);
    }

    /// Counts the nodes that are down at the end of a period.
    void endPeriod() {
        int period = (int) Math.min(PERIODS, (simulation.now() - startedAt - 1) / periodNanos);
        down[period] =
                (int) simulation.hosts().stream().filter(host -> !host.isUp()).count();
    }

    boolean haveAcknowledgedRecordsReachedAll() {
        return records.stream().allMatch(record -> !record.isAcknowledged || record.hasReachedAll());
    }

    /// Whether the disk contains all acknowledged records.
    boolean hasAllRecords(SimulatedDisk disk) {
        return lastAcknowledged.entrySet().stream()
                .allMatch(each -> disk.storedUpTo(each.getKey()).number() >= each.getValue());
    }

    // --- observed events

    @Override
    public void processStarted(SimulatedHost host) {
        waitingRecords.remove(host);
        unacknowledged.remove(host);
    }

    @Override
    public void processEnded(SimulatedHost host, String reason) {
        openRequests.removeAll(host);
    }

    @Override
    public void faultInjected(String description) {
        faults.add(new ExperimentResult.Fault((simulation.now() - startedAt) / 1e9, description));
    }

    @Override
    public void broadcastRequested(SimulatedHost host, long request, int count) {
        requestTimes.put(request, simulation.now());
        ArrayDeque<Long> waiting = waitingRecords.computeIfAbsent(host, any -> new ArrayDeque<>());
        for (int k = 0; k < count; k++) {
            waiting.add(request);
        }
    }

    /// A host encodes its records in the order of the requests.
    @Override
    public void recordsEncoded(SimulatedHost host, Run run) {
        for (int k = 0; k < run.count(); k++) {
            int number = (int) RecordEncoder.firstNumber(run) + k;
            long requestedAt = requestTimes.get(waitingRecords.get(host).remove());
            TrackedRecord record = new TrackedRecord(
                    number, host.number(), requestedAt, plan.nodes(), number % pathInterval == 0 || number == 1);
            records.add(record);
            unacknowledged.computeIfAbsent(host, any -> new ArrayDeque<>()).add(record);
            broadcasts[period()]++;
            markReached(record, host.number(), host.number());
        }
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        if (event instanceof Event.Received(long link, Message.Runs message)) {
            runsReceived(host, link, message, effects);
        } else if (event instanceof Event.BroadcastRequested request
                && !request.quorum().equals(plan.quorum())) {
            withoutQuorum.add(request.request());
        }
        for (int k = 0; k < effects.size(); k++) {
            switch (effects.get(k)) {
                case Effect.Send(List<Long> links, Message.Fetch fetch) -> {
                    requests += links.size();
                    links.forEach(link -> openRequests.add(host, host.peer(link), fetch.missing()));
                }
                case Effect.Acknowledge done -> acknowledged(host, done);
                case Effect.Confirm done -> confirmed(done.request());
                case Effect.Reject rejected -> {
                    requestTimes.remove(rejected.request());
                    waitingRecords.get(host).removeIf(request -> request == rejected.request());
                }
                default -> {}
            }
        }
    }

    private void confirmed(long request) {
        long requestedAt = requestTimes.remove(request);
        if (!withoutQuorum.remove(request)) {
            confirmTimes.add(simulation.now() - requestedAt);
        }
    }

    private void acknowledged(SimulatedHost host, Effect.Acknowledge done) {
        for (int k = 0; k < done.count(); k++) {
            unacknowledged.get(host).remove().isAcknowledged = true;
        }
        lastAcknowledged.merge(done.origin(), done.first() + done.count() - 1, Math::max);
    }

    private void runsReceived(SimulatedHost host, long link, Message.Runs message, List<Effect> effects) {
        for (Run run : message.runs()) {
            receivedCopies += run.count();
        }
        for (int k = 0; k < effects.size(); k++) {
            if (effects.get(k) instanceof Effect.Append(Run run)) {
                newRecordsReceived(host, link, run);
            }
        }
    }

    private void newRecordsReceived(SimulatedHost host, long link, Run run) {
        SimulatedHost sender = host.peer(link);
        boolean wasRequested = openRequests.contains(host, sender, run);
        int firstIndex = (int) RecordEncoder.firstNumber(run) - 1;
        for (int k = 0; k < run.count(); k++) {
            TrackedRecord record = records.get(firstIndex + k);
            if (!record.hasReached(host.number())) {
                markReached(record, host.number(), sender == null ? record.origin : sender.number());
                deliveries++;
                repaired += wasRequested ? 1 : 0;
            }
        }
    }

    private void markReached(TrackedRecord record, int node, int sender) {
        record.markReached(node, sender, simulation.now());
        if (record.hasReachedAll()) {
            completions[period()]++;
            onAllNodes.accept(record);
        }
    }

    @Override
    public void messageSent(SimulatedHost from, SimulatedHost to, Message message, int size) {
        if (simulation.now() < startedAt) {
            return;
        }
        boolean wasRequested = message instanceof Message.Runs runs
                && openRequests.contains(to, from, runs.runs().getFirst());
        int kind = TrafficKind.of(message, wasRequested).ordinal();
        messages[kind][period()]++;
        bytes[kind][period()] += size;
    }

    // --- result

    /// @param settledNanos see [ExperimentResult]
    ExperimentResult result(
            long settledNanos,
            int crashes,
            long checks,
            Optional<ExperimentRollout.Result> rollout,
            List<ZoneTraffic.Zone> zones) {
        List<TrackedRecord> acknowledged =
                records.stream().filter(record -> record.isAcknowledged).toList();
        return new ExperimentResult(
                acknowledged.size(),
                records.size() - acknowledged.size(),
                acknowledged.stream().filter(TrackedRecord::hasReachedAll).count(),
                new ExperimentResult.TimeToReach(
                        percentiles(acknowledged, TrackedRecord::halfAfter),
                        percentiles(acknowledged, TrackedRecord::percent99After),
                        percentiles(acknowledged, TrackedRecord::allAfter)),
                hops(acknowledged),
                percentiles(confirmTimes.stream().mapToLong(each -> each)),
                deliveries == 0 ? 0 : (double) receivedCopies / deliveries,
                deliveries,
                repaired,
                requests,
                traffic(),
                startedAt,
                settledNanos,
                plan.partitions().size(),
                crashes,
                checks,
                simulation.events(),
                timeline(),
                acknowledged.stream()
                        .filter(TrackedRecord::recordsPath)
                        .map(record -> record.propagation(startedAt))
                        .toList(),
                rollout,
                zones);
    }

    /// Ignores the records that did not reach enough nodes.
    private static ExperimentResult.Percentiles percentiles(
            List<TrackedRecord> records, ToLongFunction<TrackedRecord> time) {
        return percentiles(records.stream().mapToLong(time).filter(each -> each >= 0));
    }

    private static ExperimentResult.Percentiles percentiles(LongStream times) {
        long[] sorted = times.sorted().toArray();
        return sorted.length == 0
                ? new ExperimentResult.Percentiles(-1, -1, -1)
                : new ExperimentResult.Percentiles(
                        sorted[(sorted.length - 1) / 2],
                        sorted[(int) Math.ceil(sorted.length * 0.99) - 1],
                        sorted[sorted.length - 1]);
    }

    private static ExperimentResult.Hops hops(List<TrackedRecord> records) {
        long hops = records.stream().mapToLong(TrackedRecord::hopsSum).sum();
        long reached = records.stream().mapToLong(TrackedRecord::deliveries).sum();
        int max = records.stream().mapToInt(TrackedRecord::maxHops).max().orElse(0);
        return new ExperimentResult.Hops(reached == 0 ? 0 : (double) hops / reached, max);
    }

    private List<ExperimentResult.Traffic> traffic() {
        List<ExperimentResult.Traffic> traffic = new ArrayList<>();
        for (TrafficKind kind : TrafficKind.values()) {
            traffic.add(new ExperimentResult.Traffic(
                    kind, perNodeAndSecond(messages[kind.ordinal()]), perNodeAndSecond(bytes[kind.ordinal()])));
        }
        return traffic;
    }

    private double perNodeAndSecond(long[] periods) {
        return Arrays.stream(periods).limit(PERIODS).sum() / (plan.duration().toNanos() / 1e9) / plan.nodes();
    }

    private ExperimentResult.Timeline timeline() {
        double seconds = periodNanos / 1e9;
        List<List<Double>> bytesByKind = new ArrayList<>();
        for (long[] periods : bytes) {
            bytesByKind.add(Arrays.stream(periods)
                    .limit(PERIODS)
                    .mapToObj(each -> each / seconds / plan.nodes())
                    .toList());
        }
        List<Integer> pending = new ArrayList<>();
        int open = 0;
        for (int period = 0; period < PERIODS; period++) {
            open += broadcasts[period] - completions[period];
            pending.add(open);
        }
        return new ExperimentResult.Timeline(
                seconds * PERIODS,
                Arrays.stream(down).limit(PERIODS).boxed().toList(),
                bytesByKind,
                pending,
                List.copyOf(faults));
    }
}
