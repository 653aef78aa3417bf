package dev.rumor.node;

import dev.rumor.client.text.Quantity;
import dev.rumor.host.NodeState;
import dev.rumor.host.PeriodicChecks;
import dev.rumor.protocol.Settings;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.cluster.Details;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// Logs the changes that an operator must know about: members that became unreachable or reachable again, a
/// missing majority, and a record log that is nearly full. Checks the node every five seconds and reports each
/// change once.
final class HealthLog implements AutoCloseable {

    /// The number of members that are named in one check. The others are only counted, because all members
    /// become unreachable at once when a network fails.
    private static final int MAX_NAMED = 10;

    private final Logger log;
    private final InstantSource clock;
    private final Map<String, Instant> unreachableSince = new HashMap<>();
    private final KeyLimitLog keys;
    private boolean nearlyFull;
    private boolean lacksMajority;
    private Future<?> timer;

    HealthLog(Logger log, InstantSource clock) {
        this.log = log;
        this.clock = clock;
        this.keys = new KeyLimitLog(log);
    }

    /// @param loop the event loop of the node
    /// @param state returns the current state of the node
    void start(ScheduledExecutorService loop, Supplier<CompletableFuture<NodeState>> state) {
        timer = PeriodicChecks.start(loop, () -> state.get().thenAccept(this::check));
    }

    void check(NodeState state) {
        checkMajority(state);
        checkMembers(state);
        checkRecords(state);
        state.keys().ifPresent(keys::check);
    }

    private void checkMembers(NodeState state) {
        List<String> unreachable = new ArrayList<>();
        List<String> reachable = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Status.MemberStatus each : state.status().members()) {
            String name = each.member().name();
            names.add(name);
            if (each.reachability() != Status.Reachability.ABSENT) {
                Instant since = unreachableSince.remove(name);
                if (since != null) {
                    reachable.add(name + " is reachable again; it was unreachable since " + since);
                }
            } else if (!unreachableSince.containsKey(name)) {
                unreachableSince.put(name, clock.instant().truncatedTo(ChronoUnit.SECONDS));
                unreachable.add(name + " is unreachable; if it will not return, remove it with 'rumor evict " + name
                        + "'" + automaticRemoval(each, state.settings()));
            }
        }
        unreachableSince.keySet().retainAll(names);
        logLines(reachable, "reachable again", log::info);
        logLines(unreachable, "unreachable", log::warn);
    }

    private static String automaticRemoval(Status.MemberStatus member, Settings settings) {
        Details details = member.member().details();
        if (member.member().isEphemeral() || details.has(Details.TRANSIENT)) {
            return "";
        }
        return ", or wait until it is removed after " + Quantity.format(settings.forgetAfter()) + " (--forget-after)";
    }

    /// The log can take days to fill, so this warning comes long before the first refused write.
    private void checkMajority(NodeState state) {
        Optional<String> problem = state.missingMajority();
        boolean lackedMajority = lacksMajority;
        lacksMajority = problem.isPresent();
        if (lacksMajority && !lackedMajority && state.settings().retention().whenFull() != Settings.WhenFull.TRIM) {
            log.warn(
                    "{}, and this node refuses writes when its log is full; start these members, or remove them with"
                            + " 'rumor evict --absent-for DURATION'",
                    problem.get());
        } else if (lackedMajority && !lacksMajority) {
            log.info("a majority of the members is present again");
        }
    }

    private static void logLines(List<String> lines, String state, Consumer<String> level) {
        lines.stream().limit(MAX_NAMED).forEach(level);
        if (lines.size() > MAX_NAMED) {
            level.accept((lines.size() - MAX_NAMED) + " more members are " + state);
        }
    }

    /// A log of up to --retain-bytes is normal. The node reports when half of the space up to --retain-hard is
    /// used, and reports that it has recovered when three quarters are free, so that a log that stays at the
    /// limit is reported once.
    private void checkRecords(NodeState state) {
        Settings.Retention limits = state.settings().retention();
        long bytes = state.status().bytes();
        long percent = state.logPercent();
        long reserve = limits.maxBytes() - limits.bytes();
        if (!nearlyFull && state.isLogNearlyFull()) {
            nearlyFull = true;
            log.warn("the record log is {} % full: {}", percent, explain(state));
        } else if (nearlyFull && bytes < limits.bytes() + reserve / 4) {
            nearlyFull = false;
            log.info("the record log is only {} % full again", percent);
        }
    }

    /// The reason, the consequence and the solution for the operator.
    private static String explain(NodeState state) {
        String consequence = switch (state.settings().retention().whenFull()) {
            case MAJORITY ->
                "When it is full (--retain-hard), this node deletes records that a majority of the members has stored,"
                        + " and otherwise refuses broadcasts.";
            case REFUSE -> "When it is full (--retain-hard), this node refuses broadcasts.";
            case TRIM -> "When it is full (--retain-hard), this node deletes the oldest records.";
        };
        if (state.laggingMembers().isEmpty()) {
            return "some members have not stored the oldest records yet. " + consequence;
        }
        String name = state.laggingMembers().getFirst();
        return name + " lacks records, which are kept until it has received them. " + consequence + " Restart " + name
                + ", or remove it with 'rumor evict " + name + "'.";
    }

    @Override
    public void close() {
        timer.cancel(false);
    }
}
