package dev.rumor.metrics;

import dev.rumor.client.Health;
import dev.rumor.host.CommitLag;
import dev.rumor.host.NodeState;
import dev.rumor.host.QueueLevel;
import dev.rumor.host.QueueLevel.Unit;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.liveness.Connectivity;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Gauges for the state of the node and of its queues. Their value is NaN until the first update.
final class StatusMetrics {

    /// A member that lacks records for this time is reported by name.
    private static final Duration MIN_LAG = Duration.ofSeconds(5);

    private static final Pattern LOOPBACK = Pattern.compile("(?i)(localhost|127\\.[0-9.]+|\\[[0:]+1]):\\d+");

    private final MeterFactory meters;
    private final CommitLag commitLag;
    private final ClusterVersionMetrics clusterVersion;
    private final KeyMetrics keys;
    private final FaultMetrics memberFaults;
    private final AbsenceMetrics absences;
    private final MultiGauge blockerGauge;
    private Optional<String> blocker = Optional.empty();
    private final Set<String> queueNames = new HashSet<>();
    private volatile NodeState state;
    private volatile Map<String, QueueLevel> queues = Map.of();

    private volatile Duration lag = Duration.ZERO;

    /// @param clock monotonic nanoseconds
    StatusMetrics(MeterFactory meters, LongSupplier clock) {
        this.meters = meters;
        this.commitLag = new CommitLag(clock);
        this.clusterVersion = new ClusterVersionMetrics(meters);
        this.keys = new KeyMetrics(meters);
        this.memberFaults = new FaultMetrics(meters);
        this.absences = new AbsenceMetrics(meters);
        blockerGauge = meters.multiGauge(
                "committed.blocker",
                "1 for a member that has lacked records of this node for some seconds; absent if there is none.");
        addMemberGauges();
        addFaultGauges();
        addRecordGauges();
        addContactGauges();
        addQueue(
                "log",
                Unit.BYTES,
                stateValue(s -> s.status().bytes()),
                stateValue(s -> s.settings().retention().maxBytes()));
    }

    private void addMemberGauges() {
        for (Reachability reachability : Reachability.values()) {
            if (reachability != Reachability.SELF) {
                meters.gauge(
                        "links",
                        "",
                        "Other members by connection state: connected, indirect (connected to other members), or absent"
                                + " (not reachable by any member).",
                        stateValue(s -> count(s, each -> each.reachability() == reachability)),
                        "state",
                        MeterFactory.label(reachability));
            }
        }
        for (boolean isActive : new boolean[] {true, false}) {
            meters.gauge(
                    "members",
                    "",
                    "Members by state, including this node: active, or joining (without all records yet).",
                    stateValue(s -> count(s, each -> each.member().isActive() == isActive)),
                    "state",
                    isActive ? "active" : "joining");
        }
        addGauge(
                "members.scrapable",
                "",
                "Present members, including this node, whose --http address is not a loopback address.",
                s -> count(s, StatusMetrics::isScrapable));
    }

    private static boolean isScrapable(Status.MemberStatus status) {
        Details details = status.member().details();
        return status.reachability() != Reachability.ABSENT
                && details.has(Details.HTTP)
                && !LOOPBACK.matcher(details.get(Details.HTTP)).matches();
    }

    private void addFaultGauges() {
        addFaultGauge(
                "links.broken",
                "Pairs of reachable members that cannot connect to each other, as far as this node knows.",
                Connectivity::brokenLinks);
        addFaultGauge(
                "members.suspected", "Members that are unreachable, but not absent yet.", Connectivity::suspected);
        addFaultGauge("members.flapping", "Members that were absent several times recently.", Connectivity::flapping);
    }

    private void addFaultGauge(String name, String description, Function<Connectivity, List<?>> faults) {
        addGauge(
                name,
                "",
                description,
                s -> s.connectivity().map(faults).map(List::size).orElse(0));
    }

    private static long count(NodeState state, Predicate<Status.MemberStatus> filter) {
        return state.status().members().stream().filter(filter).count();
    }

    private void addRecordGauges() {
        addGauge(
                "open",
                "",
                "1 if the node has opened its log for writes, even if the disk is full; 0 while it starts.",
                s -> s.isReady() ? 1 : 0);
        addGauge(
                "records",
                "",
                "Records in the log of this node: broadcasts, changes of keys, and internal records.",
                NodeState::records);
        addGauge(
                "records.waiting",
                "",
                "Records that wait to be written to the log.",
                s -> s.status().waiting());
        addGauge(
                "log.retain",
                "bytes",
                "Size of the log above which committed records are trimmed (--retain-bytes).",
                s -> s.settings().retention().bytes());
        addGauge(
                "committed.lag",
                "seconds",
                "Time for which some active member has lacked a record of this node; 0 if no member lacks any.",
                s -> lag.toNanos() / 1e9);
        addGauge(
                "origins",
                "",
                "Data directories whose records are stored on this node.",
                s -> s.status().logs().size());
    }

    private void addContactGauges() {
        addHealthGauge(
                "synchronised",
                "",
                "1 if the node has ever had the keys of its cluster.",
                h -> h.synchronised() ? 1 : 0);
        addHealthGauge(
                "out.of.contact",
                "seconds",
                "Time since a member was last connected; 0 if one is, or if the node is a cluster of its own.",
                h -> h.outOfContact().orElse(Duration.ZERO).toMillis() / 1e3);
        addHealthGauge(
                "clock.offset",
                "seconds",
                "Largest difference between the clock of this node and that of a connected member.",
                h -> h.clockOffsets().values().stream()
                        .mapToDouble(offset -> offset.abs().toMillis() / 1e3)
                        .max()
                        .orElse(0));
    }

    private void addHealthGauge(String name, String unit, String description, ToDoubleFunction<Health> value) {
        addGauge(
                name,
                unit,
                description,
                s -> s.health().map(value::applyAsDouble).orElse(Double.NaN));
    }

    void identityRefused() {
        keys.identityRefused();
    }

    private void addGauge(String name, String unit, String description, ToDoubleFunction<NodeState> value) {
        meters.gauge(name, unit, description, stateValue(value));
    }

    private DoubleSupplier stateValue(ToDoubleFunction<NodeState> value) {
        return () -> {
            NodeState current = state;
            return current == null ? Double.NaN : value.applyAsDouble(current);
        };
    }

    void addQueue(String name, Unit unit, DoubleSupplier size, DoubleSupplier limit) {
        String unitLabel = MeterFactory.label(unit);
        meters.gauge(
                "queue",
                unitLabel,
                "Size of each bounded queue. If there are several queues of a kind, the size of the fullest one.",
                size,
                "queue",
                name);
        meters.gauge("queue.limit", unitLabel, "Limit of each bounded queue.", limit, "queue", name);
    }

    /// Not thread-safe, but other threads can read the gauges during an update.
    void update(NodeState newState, List<QueueLevel> newQueues) {
        lag = commitLag.update(newState);
        state = newState;
        clusterVersion.update(newState.status());
        keys.update(newState.keys());
        memberFaults.update(newState);
        absences.update(newState.settings().name(), newState.status().members());
        queues = newQueues.stream().collect(Collectors.toMap(QueueLevel::name, Function.identity()));
        for (QueueLevel queue : newQueues) {
            String name = queue.name();
            if (queueNames.add(name)) {
                addQueue(
                        name,
                        queue.unit(),
                        () -> queues.get(name).size(),
                        () -> queues.get(name).limit());
            }
        }
        Optional<String> newBlocker = lag.compareTo(MIN_LAG) < 0
                ? Optional.empty()
                : newState.laggingMembers().stream().findFirst();
        if (!newBlocker.equals(blocker)) {
            blocker = newBlocker;
            List<Row<?>> rows = newBlocker.stream()
                    .<Row<?>>map(member -> Row.of(Tags.of("member", member), 1))
                    .toList();
            blockerGauge.register(rows, true);
        }
    }
}
