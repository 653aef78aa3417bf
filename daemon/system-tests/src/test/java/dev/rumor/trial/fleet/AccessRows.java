package dev.rumor.trial.fleet;

import static dev.rumor.trial.fleet.Grant.Answer.ACCEPTED;
import static dev.rumor.trial.fleet.Grant.Answer.NOT_READY;
import static dev.rumor.trial.fleet.Grant.Answer.REVOKED;

import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.trial.fleet.Row.Effort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;

/// An admin grants and revokes tokens, and clients try them at the members.
@NullMarked
final class AccessRows {

    /// How long a new member runs without a network.
    private static final Duration ALONE = Duration.ofSeconds(3);

    private AccessRows() {}

    /// The time includes the handshake of the admin.
    static Outcome revocation(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        Set<String> members = Host.membersOf(cluster.hosts());
        Grant grant = new Grant(cluster);
        List<CompletableFuture<Long>> watches =
                members.stream().map(grant::watch).toList();
        cluster.awaitFreeCores();
        long start = System.nanoTime();
        grant.revoke();
        String confirmed = Timing.text(Timing.secondsSince(start));
        LongSummaryStatistics ends =
                watches.stream().mapToLong(each -> each.join() - start).summaryStatistics();
        for (String member : members) {
            grant.require(member, REVOKED);
        }
        double last = Timing.seconds(ends.getMax());
        return ends.getMin() < 0
                ? Outcome.wrong("a connection has ended before the revocation")
                : Outcome.correct(Timing.text(last) + "; confirmed after " + confirmed, last);
    }

    /// The host restarts while it is cut off, so that TCP cannot deliver the revocation on an old connection. It has
    /// caught up when it has a key that was written after the revocation.
    static Outcome cutOff(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        Daemon host = cluster.daemons().getLast();
        Grant grant = new Grant(cluster);
        cluster.cutPower(List.of(host));
        host.start();
        host.awaitAnswer();
        CompletableFuture<Long> watch = grant.watch(host.member());
        grant.revoke(host.member());
        try (RumorClient writer = cluster.daemon(1).connect();
                RumorClient reader = host.connect()) {
            writer.set(grant.key, new byte[1]);
            if (watch.isDone()) {
                return Outcome.wrong("the connection has ended while the host was cut off");
            }
            cluster.network.repair();
            SickHost.require(() -> reader.get(grant.key).isPresent(), host.name + " does not catch up");
        }
        long caughtUp = System.nanoTime();
        double delay = Timing.seconds(Math.max(0, watch.join() - caughtUp));
        grant.require(host.member(), REVOKED);
        if (grant.values.intValue() > 0) {
            return Outcome.wrong("the revoked client has read a later value");
        }
        return Outcome.correct(
                Timing.text(delay) + " after it has caught up; later values read: " + grant.values,
                delay,
                grant.values.doubleValue());
    }

    /// Replaces the last daemon with a member that starts without a network.
    static Outcome newMember(Cluster cluster, Effort effort) throws IOException, InterruptedException {
        Daemon host = cluster.daemons().getLast();
        Grant valid = new Grant(cluster);
        Grant revoked = new Grant(cluster);
        revoked.revoke();
        host.leave(host.member());
        cluster.network.cut(List.of(host), cluster.hosts());
        host.join(cluster.seeds());
        String member = host.member();
        SickHost.require(() -> acceptsLocalToken(host), member + " does not start");
        if (Timing.await(ALONE, () -> valid.answerOf(member) != NOT_READY)) {
            return Outcome.wrong(member + " decides about a token before it has reached its cluster");
        }
        cluster.network.repair();
        long start = System.nanoTime();
        do {
            revoked.require(member, NOT_READY, REVOKED);
        } while (valid.answerOf(member) == NOT_READY && System.nanoTime() - start < Timing.LIMIT.toNanos());
        revoked.require(member, REVOKED);
        valid.require(member, ACCEPTED);
        return Outcome.correct("not ready, then only the valid token");
    }

    private static boolean acceptsLocalToken(Daemon daemon) {
        try {
            daemon.connect().close();
            return true;
        } catch (RumorException starting) {
            return false;
        }
    }
}
