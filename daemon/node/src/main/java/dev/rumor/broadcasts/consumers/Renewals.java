package dev.rumor.broadcasts.consumers;

import dev.rumor.api.Renewal;
import dev.rumor.client.Finding;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.host.feature.FeatureHost;
import dev.rumor.protocol.leases.Electorate;
import dev.rumor.protocol.leases.Leases;
import dev.rumor.protocol.version.ClusterVersion;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// Answers the requests of the processes of this node for leases, and reports why it refuses them.
public final class Renewals {

    /// The refusal must arrive before the next request of the process.
    private static final long MAX_WAIT_MILLIS = 1_500;

    /// Refusals that are closer together have one cause. They are a finding when they have lasted as long.
    private static final long RUN_NANOS = Duration.ofMillis(Leases.LEASE_MILLIS).toNanos();

    private record Problem(String text, String remedy) {}

    private final FeatureHost node;
    private final Leases leases;

    /// By the id of the process.
    private final Map<Long, Request> open = new HashMap<>();

    private volatile long refusals;
    private long firstRefusalNanos;
    private long lastRefusalNanos;
    private boolean isStopping;

    Renewals(FeatureHost node, Leases leases) {
        this.node = node;
        this.leases = leases;
    }

    /// See [dev.rumor.api.Consumers#renew].
    public void renew(long process, LeaseHolder holder, long timeMillis, CompletableFuture<Renewal> result) {
        Request request = new Request(holder, timeMillis, result);
        Optional.ofNullable(open.put(process, request)).ifPresent(earlier -> earlier.result.cancel(false));
        Future<?> timer = node.loop().schedule(request::refuse, MAX_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        result.whenComplete((_, _) -> node.tryPost(() -> {
            timer.cancel(false);
            open.remove(process, request);
        }));
        request.catchUp();
    }

    /// The leases can have begun or ended.
    void proceed() {
        List.copyOf(open.values()).stream().filter(each -> each.isCaughtUp).forEach(Request::proceed);
    }

    /// A node that is about to stop or to leave grants no leases.
    public void setStopping(boolean stops) {
        isStopping = stops;
    }

    private final class Request {
        private final LeaseHolder holder;
        private final long timeMillis;
        private final CompletableFuture<Renewal> result;
        private final long askedNanos = System.nanoTime();
        private boolean isCaughtUp;

        /// The term in which the process has begun to catch up; 0 if the node itself could still lack records.
        private long term;

        Request(LeaseHolder holder, long timeMillis, CompletableFuture<Renewal> result) {
            this.holder = holder;
            this.timeMillis = timeMillis;
            this.result = result;
        }

        private long grantedTerm() {
            return !isStopping && holder.mayHoldLease() ? leases.term() : 0;
        }

        void catchUp() {
            term = grantedTerm();
            isCaughtUp = false;
            holder.catchUp()
                    .whenCompleteAsync(
                            (_, cancelled) -> {
                                isCaughtUp = cancelled == null;
                                if (isCaughtUp) {
                                    proceed();
                                } else {
                                    result.cancel(false);
                                }
                            },
                            node::tryPost);
        }

        void proceed() {
            if (result.isDone()) {
                return;
            }
            long granted = grantedTerm();
            boolean isGranted = granted != 0 && granted == term;
            if (!holder.renew(askedNanos, isGranted)) {
                result.complete(Renewal.refused("the process has ended, or has not declared that it uses leases"));
            } else if (isGranted) {
                result.complete(Renewal.until(timeMillis + Leases.LEASE_MILLIS));
            } else if (granted != 0) {
                catchUp();
            } else if (isStopping) {
                refuse();
            }
        }

        void refuse() {
            if (isStopping) {
                result.complete(Renewal.refused("the daemon is stopping"));
            } else if (holder.mayHoldLease()) {
                result.complete(Renewal.refused("this process has not confirmed its newest records or values"));
            } else if (result.complete(Renewal.refused("the daemon " + problem().text()))) {
                long now = System.nanoTime();
                firstRefusalNanos = refusals == 0 || now - lastRefusalNanos > RUN_NANOS ? now : firstRefusalNanos;
                lastRefusalNanos = now;
                refusals = refusals + 1;
            }
        }
    }

    // --- for operators

    /// The refusals that were not the fault of the process. Any thread can call this method.
    public long refusals() {
        return refusals;
    }

    public List<Finding> findings() {
        if (refusals == 0
                || System.nanoTime() - lastRefusalNanos > RUN_NANOS / 2
                || lastRefusalNanos - firstRefusalNanos < RUN_NANOS) {
            return List.of();
        }
        Problem problem = problem();
        return List.of(DiagnosisResults.finding(
                Finding.Severity.WARNING,
                "leases",
                node.node().settings().name(),
                "its programs are not current, because it grants no leases: it " + problem.text(),
                problem.remedy()));
    }

    private Problem problem() {
        return switch (leases.refusal()) {
            case NOT_SYNCHRONISED ->
                new Problem("does not have the keys of its cluster", "check its --seeds and its log");
            case OLD_CLUSTER ->
                new Problem(
                        "needs the cluster version " + ClusterVersion.V0_8,
                        "upgrade or evict "
                                + ReaderText.abridge(node.node().status().heldBackBy())
                                + ", and remove --max-cluster-version");
            case NO_MAJORITY ->
                new Problem(
                        "does not reach a majority of the members",
                        describeRemoved(leases.electorate())
                                .orElse("repair the network or start the absent members; if they are gone for good, run"
                                        + " 'rumor evict --force NAME' for each"));
            case TOO_SLOW -> new Problem("has repeatedly paused for seconds", "give it more CPU time or memory");
            case CATCHING_UP -> new Problem("is still catching up with its cluster", "wait, or check its network");
            case UNCONFIRMED ->
                new Problem(
                        "cannot store its list of programs on a majority of the members",
                        "check its disk, its clock and its network");
        };
    }

    /// The remedy for removed members that still count; empty if there are none.
    public static Optional<String> describeRemoved(Electorate electorate) {
        List<String> names = electorate.unconfirmed().stream()
                .map(each -> each.origin().name())
                .toList();
        return names.stream()
                .findFirst()
                .map(first -> "no majority has confirmed the removal of " + ReaderText.abridge(names)
                        + "; if they are gone for good, run 'rumor evict --force " + first
                        + "', which covers them all");
    }
}
