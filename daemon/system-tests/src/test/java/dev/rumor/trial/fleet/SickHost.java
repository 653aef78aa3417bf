package dev.rumor.trial.fleet;

import dev.rumor.client.RumorClient;
import dev.rumor.client.RumorException;
import dev.rumor.client.ServiceDefinition;
import dev.rumor.client.Wait;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The checks that all [SickHostRows] share. The other daemons write, and their DNS is recorded, until it is closed.
@NullMarked
final class SickHost implements AutoCloseable {

    /// The number of the daemon.
    static final int NUMBER = 3;

    private static final double FAILURE_TIMEOUT_SECONDS = 4;

    static final Target TARGET = Target.of(
            "gone after 7 s, no loss, no refusal",
            Applications.INTERVAL_SECONDS + Applications.TIMEOUT_SECONDS + FAILURE_TIMEOUT_SECONDS);

    private static final Duration WRITE_INTERVAL = Duration.ofMillis(500);
    private static final String BALLAST = "ballast/";

    /// The smallest value that occupies a MiB of the heap.
    private static final int VALUE_BYTES = (512 << 10) + 1;

    final Daemon daemon;
    final Doctor doctor;

    /// The answers of the other daemons for [Applications#FRAGILE].
    final Views fragile;

    private final Cluster cluster;
    private final List<Daemon> others;
    private final List<DnsPoller> pollers = new ArrayList<>();
    private final SteadyWrites writes;
    private final long start = System.nanoTime();
    private double slowestRemoval;
    private int ballast;

    /// Null without a secret.
    private final @Nullable Grant grant;

    /// Since when no other daemon has listed the failed instance.
    private long gone;

    SickHost(Cluster cluster) throws IOException, InterruptedException {
        this.cluster = cluster;
        daemon = cluster.daemon(NUMBER);
        others = cluster.daemons().stream().filter(each -> each != daemon).toList();
        doctor = new Doctor(others.getLast(), daemon);
        fragile = record(Applications.FRAGILE, "SRV");
        repairInstance();
        grant = cluster.variant() == Variant.SECURED ? new Grant(cluster) : null;
        writes = new SteadyWrites(others, WRITE_INTERVAL);
    }

    /// Begins to record the answers of the other daemons.
    Views record(String service, String type) {
        Views views = new Views();
        others.forEach(each -> pollers.add(each.poll(service, type, views)));
        return views;
    }

    /// Each other daemon adds an instance, and its share of new keys that occupy this much memory.
    void writeOnOthers(int mebibytes) throws IOException {
        for (Daemon each : others) {
            try (RumorClient client = each.connect()) {
                for (int k = 0; k < mebibytes / others.size(); k++) {
                    client.set(BALLAST + ballast++, new byte[VALUE_BYTES]);
                }
                client.register(ServiceDefinition.of("extra", 80).withId("extra-" + UUID.randomUUID()));
            } catch (RumorException refusal) {
                throw new IOException(each.name + " has refused a write: " + refusal.getMessage(), refusal);
            }
        }
    }

    void deleteBallast() {
        try (RumorClient client = others.getFirst().connect()) {
            while (ballast > 0) {
                client.delete(BALLAST + --ballast);
            }
        }
    }

    /// Lets the fragile instance of the sick host fail, and measures when it has left the DNS of all others.
    void failInstance() throws IOException, InterruptedException {
        cluster.applications.fail(daemon);
        awaitRemoval(fragile, System.nanoTime());
        gone = System.nanoTime();
    }

    void awaitRemoval(Views views, long failed) throws IOException, InterruptedException {
        Set<String> dead = Set.of(daemon.name);
        Set<String> observers = Host.membersOf(others);
        require(() -> views.nanosUntilGone(dead, observers, failed).isPresent(), "the failed instance stays in DNS");
        long nanos = views.nanosUntilGone(dead, observers, failed)
                .orElseThrow(() -> new IOException("the failed instance has returned"));
        slowestRemoval = Math.max(slowestRemoval, Timing.seconds(nanos));
    }

    /// Revokes a token from before the fault, which the sick host must then refuse.
    void revoke() throws IOException {
        if (grant != null) {
            grant.revokeDespite(daemon);
            grant.require(daemon.member(), Grant.Answer.REVOKED);
        }
    }

    void repairInstance() throws IOException, InterruptedException {
        cluster.applications.repair();
        awaitListed(fragile, daemon.name);
    }

    void awaitListed(Views views, String instance) throws IOException, InterruptedException {
        require(
                () -> views.allList(List.copyOf(Host.membersOf(others)), instance),
                "the passing instance of " + instance + " is not listed");
    }

    Outcome neverListed(Views views, String instance, long since, String subject) {
        List<String> listing = others.stream()
                .map(Daemon::member)
                .filter(each -> views.since(each, since).stream().anyMatch(view -> view.listsAny(Set.of(instance))))
                .toList();
        return listing.isEmpty()
                ? Outcome.correct("never listed")
                : Outcome.wrong(String.join(", ", listing) + " listed " + subject);
    }

    /// The healthy instance of the sick host must have been in each answer of the other members so far.
    void requirePassingInstance() throws IOException {
        for (String member : Host.membersOf(cluster.except(List.of(daemon)))) {
            if (cluster.views.since(member, start).stream().anyMatch(view -> view.lacks(daemon.name))) {
                throw new IOException(member + " has lost the passing instance of " + daemon.name);
            }
        }
    }

    /// Waits until a write of this daemon is on all members.
    void awaitWriteOf(Daemon writer) throws IOException, InterruptedException {
        try (Writes one = new Writes(writer, List.of())) {
            one.nanosUntilConfirmed(Wait.all(Timing.LIMIT));
        }
    }

    /// Call this after the end of the fault. It restarts nothing.
    ///
    /// @param kind of the finding that must end
    Outcome awaitRecovery(String kind) throws IOException, InterruptedException {
        long ended = System.nanoTime();
        doctor.awaitNoFinding(kind);
        cluster.awaitAgreement(Duration.ZERO);
        require(this::acceptsNewKey, daemon.name + " still refuses new keys");
        awaitWriteOf(daemon);
        double recovery = Timing.secondsSince(ended);
        if (grant != null) {
            grant.revoke(); // all members can save it now
        }
        Outcome staysGone = neverListed(fragile, daemon.name, gone, "the failed instance again");
        repairInstance();
        return Outcome.correct("gone after " + Timing.text(slowestRemoval), slowestRemoval)
                .and(Outcome.correct("doctor: " + kind + "; recovered after " + Timing.text(recovery)))
                .unless(staysGone)
                .unless(writes.check(cluster.hosts()))
                .unless(writes.refusals())
                .unless(cluster.lossesSince(start, cluster.except(List.of(daemon))));
    }

    private boolean acceptsNewKey() {
        try (RumorClient client = daemon.connect()) {
            client.set("recovered/" + UUID.randomUUID(), new byte[1]);
            return true;
        } catch (RumorException refusal) {
            return false;
        }
    }

    static void require(BooleanSupplier eventually, String problem) throws IOException, InterruptedException {
        if (!Timing.await(eventually)) {
            throw new IOException(problem);
        }
    }

    @Override
    public void close() {
        writes.close();
        pollers.forEach(DnsPoller::stop);
        deleteBallast();
    }
}
