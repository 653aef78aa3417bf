package dev.rumor.trial.handling;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.rumor.client.ConsumerResult;
import dev.rumor.client.ConsumerResult.State;
import dev.rumor.client.Handling;
import dev.rumor.client.RumorClient;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.handling.Application.Form;
import dev.rumor.trial.handling.Application.Group;
import dev.rumor.trial.handling.Hosts.Kind;
import dev.rumor.trial.handling.Timeline.Answer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/// Replaces a transient host every ten seconds, and temporary programs in between, all in good order. Meanwhile, two
/// permanent hosts wait for the programs again and again, and each wait must succeed.
final class ScalingSteps {

    private static final int ROUNDS = 3;
    private static final Duration INTERVAL = Duration.ofSeconds(10);
    private static final Duration REPLACEMENT_PAUSE = Duration.ofMillis(300);

    /// A stopping daemon gives its programs this time to close.
    private static final Duration CLOSE_TIME = Duration.ofSeconds(3);

    /// Less than the 30 seconds for which a daemon counts a program whose end it has missed.
    private static final Duration WITHIN = Duration.ofSeconds(20);

    private static final List<Group> GROUPS = List.of(
            new Group("workers", Form.WORKER),
            new Group("handlers", Form.TEMPORARY_HANDLER),
            new Group("jobs", Form.TEMPORARY_JOB));

    private final Fleet fleet;
    private final Hosts hosts;
    private final Timeline timeline;
    private final Waits waits;
    private final Random random;
    private final List<String> transients = new ArrayList<>();
    private final Set<String> terminated = ConcurrentHashMap.newKeySet();

    /// The hosts whose programs have needed more than [#CLOSE_TIME], which is no good order.
    private final Set<String> late = ConcurrentHashMap.newKeySet();

    private final List<Answer> failed = new CopyOnWriteArrayList<>();

    ScalingSteps(Fleet fleet, long seed) {
        this.fleet = fleet;
        this.hosts = fleet.hosts;
        this.timeline = fleet.timeline;
        this.waits = fleet.waits;
        this.random = new Random(seed);
    }

    void run() {
        List<String> senders = List.of(hosts.add(), hosts.add());
        assumeFalse(hosts.runRelease06(), "release 0.6 has no temporary consumers");
        scaleOut();
        fleet.awaitContact();
        // A wait without any program fails, so these remain.
        List<Application> lasting =
                GROUPS.stream().map(each -> fleet.begin(each, Hosts.ARCHIVE)).toList();
        GROUPS.forEach(each -> fleet.begin(each, senders.getLast()));
        senders.forEach(sender -> GROUPS.forEach(group -> waits.repeat(() -> waitFor(sender, group))));

        timeline.beginScene("scaling");
        for (int round = 0; round < ROUNDS; round++) {
            long next = timeline.now() + INTERVAL.toNanos();
            scaleOut();
            do {
                replace(fleet.running(each -> !lasting.contains(each)));
                LockSupport.parkNanos(REPLACEMENT_PAUSE.toNanos());
            } while (timeline.now() < next);
            scaleIn(transients.remove(random.nextInt(transients.size())));
        }
        waits.finish();
        senders.forEach(sender -> GROUPS.forEach(group -> waitFor(sender, group)));
        reportFailures();
        fleet.settle();
    }

    private void scaleOut() {
        String host = hosts.add(Kind.TRANSIENT);
        timeline.step("added " + host);
        transients.add(host);
        for (Group group : GROUPS) {
            for (int k = random.nextInt(1, 4); k > 0; k--) {
                fleet.begin(group, host);
            }
        }
    }

    /// If the old program ends first, its host can be without a program of this name for a moment.
    private void replace(List<Application> candidates) {
        Application old = candidates.get(random.nextInt(candidates.size()));
        if (random.nextBoolean()) {
            fleet.begin(old.group, old.host);
            fleet.end(old);
        } else {
            fleet.end(old);
            fleet.begin(old.group, old.host);
        }
    }

    /// The programs get their signal together with the daemon, and need up to a second to close.
    private void scaleIn(String host) {
        timeline.step("terminate " + host + " and its programs");
        terminated.add(host);
        long signalled = timeline.now();
        fleet.noteDeparture(host);
        List<CompletableFuture<Long>> ends = fleet.on(host).stream()
                .map(each -> endAfter(each, Duration.ofMillis(random.nextBoolean() ? 0 : random.nextInt(1_000))))
                .toList();
        hosts.terminate(host);
        if (ends.stream().mapToLong(CompletableFuture::join).max().orElseThrow() - signalled >= CLOSE_TIME.toNanos()) {
            timeline.step("the programs of " + host + " have closed too late");
            late.add(host);
        }
        hosts.awaitExit(host);
        hosts.discard(host);
        fleet.noteDataLoss(host);
        timeline.step(host + " has exited");
    }

    private CompletableFuture<Long> endAfter(Application application, Duration delay) {
        return waits.inBackground(() -> {
            LockSupport.parkNanos(delay.toNanos());
            fleet.end(application);
            return timeline.now();
        });
    }

    private void waitFor(String sender, Group group) {
        Answer answer = hosts.call(sender, client -> writeAndWait(client, sender, group));
        if (!answer.isHandled()) {
            failed.add(answer);
        }
    }

    /// On a slow machine, a running host can need more time. A wait that ends early has failed in any case.
    private Answer writeAndWait(RumorClient client, String sender, Group group) {
        Answer answer = waits.writeAndWait(client, timeline.addWrite("r", group, sender), WITHIN);
        boolean isSlow = !answer.isHandled()
                && answer.time() - answer.requested() >= WITHIN.toNanos()
                && Handling.unhandled(answer.results()).stream()
                        .allMatch(each -> !terminated.contains(each.host())
                                && (each.state() == State.WAITING || each.state() == State.UNKNOWN));
        return isSlow ? waits.continueWait(client, answer.write(), TestTimeout.LIMIT) : answer;
    }

    private void reportFailures() {
        for (Answer answer : failed) {
            List<ConsumerResult> unhandled = Handling.unhandled(answer.results());
            if (unhandled.isEmpty() || !unhandled.stream().allMatch(each -> late.contains(each.host()))) {
                timeline.errors.add("needless failure of " + answer);
            }
        }
    }
}
