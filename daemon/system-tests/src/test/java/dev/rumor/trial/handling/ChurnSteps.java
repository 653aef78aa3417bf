package dev.rumor.trial.handling;

import static org.awaitility.Awaitility.await;

import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.node.TestTimeout;
import dev.rumor.trial.handling.Application.Cause;
import dev.rumor.trial.handling.Application.Form;
import dev.rumor.trial.handling.Application.Group;
import dev.rumor.trial.handling.Hosts.Kind;
import dev.rumor.trial.handling.Timeline.Answer;
import dev.rumor.trial.handling.Timeline.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// Lets hosts and processes come and go, in the order that a seed chooses. During a fault, some programs are too busy
/// to act, so a wait that overlooks them succeeds too early, however fast the machine is.
final class ChurnSteps {

    private static final Duration SHORT_WAIT = Duration.ofMillis(700);

    /// Usually spans the stop of a daemon.
    private static final Duration LONG_WAIT = Duration.ofSeconds(12);

    private static final int BACKGROUND_WAITS = 3;

    private static final String FIRST = Hosts.ARCHIVE;
    private static final String PERMANENT = "n2";
    private static final String TRANSIENT = "n3";
    private static final String EPHEMERAL = "n4";

    private record Scene(String name, Runnable steps) {}

    private final Fleet fleet;
    private final Hosts hosts;
    private final Timeline timeline;
    private final Waits waits;
    private final Random random;

    /// The groups for which the test waits.
    private final List<Group> groups = new CopyOnWriteArrayList<>();

    private int groupCount;

    ChurnSteps(Fleet fleet, long seed) {
        this.fleet = fleet;
        this.hosts = fleet.hosts;
        this.timeline = fleet.timeline;
        this.waits = fleet.waits;
        this.random = new Random(seed);
    }

    void run() {
        List.of(Kind.PERMANENT, Kind.PERMANENT, Kind.TRANSIENT, Kind.EPHEMERAL).forEach(hosts::add);
        fleet.awaitContact();
        List.of(PERMANENT, TRANSIENT, EPHEMERAL).forEach(host -> begin(newGroups(FIRST), host));
        for (int k = 0; k < BACKGROUND_WAITS; k++) {
            Random traffic = new Random(random.nextLong());
            waits.repeat(() -> waitForAny(traffic));
        }
        for (Scene scene : scenes()) {
            timeline.beginScene(scene.name);
            scene.steps.run();
            fleet.settle();
        }
        timeline.beginScene("recovery");
        startSuccessors();
        fleet.settle();
        waits.finish();
        groups.forEach(this::awaitSuccess);
    }

    private List<Scene> scenes() {
        List<Scene> scenes = new ArrayList<>(List.of(
                new Scene("workers are replaced", this::replaceWorkers),
                new Scene("sidecars crash and return", this::crashAndReturn),
                new Scene("sidecars crash", this::crashSidecars),
                new Scene("a transient daemon restarts", () -> restart(TRANSIENT, false)),
                new Scene("an ephemeral daemon restarts", () -> restart(EPHEMERAL, false)),
                new Scene("an ephemeral daemon is killed", () -> restart(EPHEMERAL, true)),
                new Scene("sidecars crash around a restart", this::crashAroundRestart),
                new Scene("stopped programs across a restart", this::restartWithStoppedPrograms),
                new Scene("a sender was off", this::stopSender),
                new Scene("a sender is cut off", this::cutOffSender),
                new Scene("a host goes during a wait", () -> removeHost(false)),
                new Scene("a host is evicted", () -> removeHost(true)),
                new Scene("records fail", this::failRecords),
                new Scene("a record is lost", this::loseRecord)));
        Collections.shuffle(scenes, random);
        return scenes;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    // --- programs

    /// One group of each form, with a program on a host that answers at once. A wait without any result would fail.
    private List<Group> newGroups(String host) {
        List<Group> added = Stream.of(Form.values())
                .filter(form -> !form.isTemporary() || !hosts.runRelease06())
                .map(form -> new Group(form.name().toLowerCase(Locale.ROOT).replace('_', '-') + ++groupCount, form))
                .toList();
        added.forEach(each -> fleet.begin(each, host));
        groups.addAll(added);
        return added;
    }

    private void begin(List<Group> selected, String host) {
        for (Group group : selected) {
            for (int k = group.form().isTemporary() ? random.nextInt(2, 4) : 1; k > 0; k--) {
                fleet.begin(group, host);
            }
        }
    }

    private List<Group> groupsOn(String host) {
        return fleet.on(host).stream().map(each -> each.group).distinct().toList();
    }

    /// One program of each group, so that the other processes of its name could hide it.
    private List<Application> pickPrograms(String host) {
        return groupsOn(host).stream()
                .map(group -> pick(fleet.running(each -> each.group.equals(group) && each.host.equals(host))))
                .toList();
    }

    private void occupy(String host) {
        pickPrograms(host).forEach(each -> each.isBusy = true);
    }

    /// Ends the programs of groups that later steps do not need. The doctor names only eight findings about the
    /// consumers of a host, so stopped ones must not remain.
    private void retire(List<Group> retired) {
        groups.removeAll(retired);
        for (Application each : fleet.running(each -> retired.contains(each.group))) {
            fleet.end(each);
            if (each.group.form() == Form.CONSUMER && hosts.all().contains(each.host)) {
                waits.attempt(each.host, client -> client.removeConsumer(each.group.name(), ""));
            }
        }
    }

    private void startSuccessors() {
        fleet.running(each -> !fleet.hasAgent(each)).forEach(fleet::connect);
    }

    // --- waits

    /// Prefers the groups with a busy program, to find short times in which a sender overlooks it.
    private void waitForAny(Random traffic) {
        List<Group> busy = fleet.running(each -> each.isBusy).stream()
                .map(each -> each.group)
                .toList();
        List<Group> choices = busy.isEmpty() || traffic.nextInt(4) == 0 ? List.copyOf(groups) : busy;
        Group group = choices.get(traffic.nextInt(choices.size()));
        waits.attemptWait(traffic.nextBoolean() ? FIRST : PERMANENT, group, SHORT_WAIT.dividedBy(3));
    }

    private List<CompletableFuture<Optional<Answer>>> startWaits(String sender, List<Group> selected, Duration within) {
        return selected.stream()
                .map(group -> waits.inBackground(() -> waits.attemptWait(sender, group, within)))
                .toList();
    }

    private List<Answer> waitFor(String sender, List<Group> selected) {
        return startWaits(sender, selected, SHORT_WAIT).stream()
                .flatMap(each -> each.join().stream())
                .toList();
    }

    /// Returns when the programs on [#FIRST] have got the records, so the waits have begun.
    private void startLongWaits(List<Group> selected) {
        for (Application witness : fleet.running(each -> each.host.equals(FIRST) && selected.contains(each.group))) {
            Write write = timeline.addWrite("r", witness.group, PERMANENT);
            var wait = waits.inBackground(
                    () -> waits.attempt(PERMANENT, client -> waits.writeAndWait(client, write, LONG_WAIT)));
            await().until(() -> wait.isDone() || witness.received.containsKey(write.label));
        }
    }

    private void continueWaits(String host, List<Answer> earlier) {
        if (!hosts.runRelease06()) {
            earlier.stream()
                    .map(each -> waits.inBackground(
                            () -> waits.attempt(host, client -> waits.continueWait(client, each.write(), SHORT_WAIT))))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private void awaitSuccess(Group group) {
        await("a successful wait for " + group)
                .pollInSameThread()
                .until(
                        () -> waits.attemptWait(FIRST, group, Duration.ofSeconds(5)),
                        answer -> answer.filter(Answer::isHandled).isPresent());
    }

    // --- processes

    private String pickHost() {
        return pick(List.of(PERMANENT, TRANSIENT, EPHEMERAL));
    }

    private void replaceWorkers() {
        String host = pickHost();
        List<Application> old = pickPrograms(host).stream()
                .filter(each -> each.group.form().isTemporary() && fleet.hasAgent(each))
                .toList();
        old.forEach(each -> each.isBusy = true);
        List<Answer> answers = waitFor(FIRST, groupsOn(host));
        List<Application> added =
                old.stream().map(each -> fleet.begin(each.group, host)).toList();
        continueWaits(FIRST, answers);
        added.forEach(each -> each.isBusy = true);
        old.forEach(fleet::end);
        waitFor(FIRST, groupsOn(host));
    }

    /// The sidecars get no successor in this step, so later faults find them missing.
    private void crashSidecars() {
        String host = pickHost();
        List<Application> crashed = crash(host);
        List<Answer> answers = waitFor(FIRST, groupsOn(host));
        // The sidecar of another pod is no successor.
        crashed.stream().filter(each -> each.group.form().isTemporary()).forEach(each -> fleet.begin(each.group, host));
        // These waits outlast the two seconds after which a closed worker ends.
        startWaits(FIRST, groupsOn(host), Duration.ofSeconds(3)).forEach(CompletableFuture::join);
        continueWaits(PERMANENT, answers);
    }

    private List<Application> crash(String host) {
        List<Application> crashed = pickPrograms(host).stream()
                .filter(each -> each.group.form().hasSidecar() && fleet.hasAgent(each))
                .toList();
        crashed.forEach(fleet::crashSidecar);
        return crashed;
    }

    private void crashAndReturn() {
        crashSidecars();
        startSuccessors();
    }

    // --- restarts

    private void stop(String host, boolean kills) {
        timeline.step((kills ? "kill " : "terminate ") + host);
        fleet.noteDeparture(host);
        if (kills) {
            hosts.kill(host);
        } else {
            hosts.terminate(host);
            waitFor(host.equals(FIRST) ? PERMANENT : FIRST, groupsOn(host));
            hosts.awaitExit(host);
        }
        timeline.step(host + " has exited");
    }

    private void restart(String host, boolean kills) {
        List<Group> affected = groupsOn(host);
        occupy(host);
        startLongWaits(affected);
        stop(host, kills);
        List<Answer> answers = waitFor(FIRST, affected);
        fleet.restart(host);
        startWaits(host, affected, SHORT_WAIT);
        waitFor(FIRST, affected);
        fleet.awaitContact();
        startWaits(host, affected, SHORT_WAIT);
        startWaits(PERMANENT, affected, SHORT_WAIT);
        continueWaits(FIRST, answers);
    }

    /// The sidecars crash before or after the daemon has stopped, and get their successors after its start.
    private void crashAroundRestart() {
        String host = pickHost();
        boolean kills = random.nextBoolean();
        if (random.nextBoolean()) {
            crash(host);
            waitFor(FIRST, groupsOn(host));
            stop(host, kills);
        } else {
            stop(host, kills);
            crash(host);
        }
        List<Answer> answers = waitFor(FIRST, groupsOn(host));
        fleet.restart(host);
        fleet.awaitContact();
        waitFor(FIRST, groupsOn(host));
        startSuccessors();
        continueWaits(FIRST, answers);
    }

    /// Such a program costs no wait while its host is away, but counts again afterwards.
    private void restartWithStoppedPrograms() {
        List<Application> stopped = fleet.on(TRANSIENT).stream()
                .filter(each -> !each.group.form().isTemporary())
                .toList();
        stopped.stream().filter(each -> !fleet.hasAgent(each)).forEach(fleet::connect);
        fleet.settle();
        stopped.forEach(fleet::stopAgent);
        waitFor(FIRST, groupsOn(TRANSIENT));
        stopped.forEach(each -> each.beginAbsence(Cause.ENDED_FIRST, timeline.now(), Duration.ZERO));
        stop(TRANSIENT, false);
        waitFor(FIRST, groupsOn(TRANSIENT));
        fleet.restart(TRANSIENT);
        fleet.settle();
        stopped.forEach(each -> each.endAbsences(List.of(Cause.ENDED_FIRST), timeline.now()));
        waitFor(pick(hosts.all()), groupsOn(TRANSIENT));
        stopped.forEach(fleet::connect);
    }

    // --- senders

    private void stopSender() {
        String sender = pick(List.of(FIRST, PERMANENT));
        List<Group> added = newGroups(sender);
        stop(sender, random.nextBoolean());
        beginElsewhere(added, sender);
        // The sender has its first requests before it reaches a member.
        cut(sender, false);
        fleet.restart(sender);
        askAcrossHealing(sender, added);
    }

    private void cutOffSender() {
        String sender = pick(hosts.all());
        String other = sender.equals(FIRST) ? PERMANENT : FIRST;
        List<Group> added = newGroups(sender);
        List<Group> others = newGroups(other);
        cut(sender, random.nextBoolean());
        beginElsewhere(added, sender);
        // The majority may overlook this program, but it must get the records later.
        Group group = pick(others);
        Application hidden = new Application(group, sender, "hidden");
        hidden.beginAbsence(Cause.BEGAN_CUT_OFF, timeline.now(), Duration.ZERO);
        fleet.begin(hidden);
        waitFor(other, List.of(group));
        askAcrossHealing(sender, added);
        retire(others);
    }

    private void cut(String host, boolean isSilent) {
        timeline.step("cut off " + host + (isSilent ? ", silently" : ""));
        fleet.noteDeparture(host);
        hosts.cut((from, _) -> from.equals(host), isSilent);
    }

    private void beginElsewhere(List<Group> added, String sender) {
        String host =
                pick(hosts.all().stream().filter(each -> !each.equals(sender)).toList());
        added.forEach(group -> fleet.begin(group, host).isBusy = true);
    }

    private void askAcrossHealing(String sender, List<Group> added) {
        List<Answer> answers = waitFor(sender, added);
        timeline.step("heal the links");
        hosts.healLinks();
        startWaits(sender, added, LONG_WAIT);
        continueWaits(sender, answers);
        fleet.awaitContact();
        waitFor(sender, added);
        fleet.settle();
        added.forEach(this::awaitSuccess);
        retire(added);
    }

    // --- hosts that do not return

    private void removeHost(boolean evicts) {
        String host = hosts.add(Kind.TRANSIENT);
        timeline.step("added " + host);
        List<Group> added = newGroups(FIRST);
        begin(added, host);
        fleet.awaitContact();
        await("the end of the join of " + host)
                .until(() -> hosts.call(host, RumorClient::members).stream()
                        .allMatch(each -> each.state().equals("active")));
        occupy(host);
        startLongWaits(added);
        stop(host, evicts);
        hosts.discard(host);
        fleet.noteDataLoss(host);
        continueWaits(PERMANENT, waitFor(FIRST, added));
        if (evicts) {
            timeline.step("evict " + host);
            fleet.on(host).forEach(each -> each.beginAbsence(Cause.EVICTED, timeline.now(), Duration.ZERO));
            // After three minutes, the members have removed the host themselves.
            await("the eviction of " + host)
                    .pollInSameThread()
                    .until(() -> waits.attempt(
                                    FIRST,
                                    client -> client.members().stream()
                                                    .noneMatch(
                                                            each -> each.name().equals(host))
                                            || client.evict(host, false))
                            .isPresent());
            added.forEach(this::awaitSuccess);
        }
        retire(added);
    }

    // --- failures

    private void failRecords() {
        groupsOn(pickHost()).stream()
                .filter(group -> !group.form().isJob())
                .map(group -> waits.inBackground(() -> waits.attempt(
                        FIRST,
                        client -> waits.writeAndWait(
                                client, timeline.addWrite(ConsumerAgent.POISON, group, FIRST), SHORT_WAIT))))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private void loseRecord() {
        String host = pick(List.of(PERMANENT, TRANSIENT));
        Application stopped = fleet.running(each -> each.host.equals(host) && each.group.form() == Form.CONSUMER)
                .getFirst();
        fleet.stopAgent(stopped);
        List<Answer> answers = waitFor(FIRST, List.of(stopped.group));
        timeline.step("overflow the log of " + host);
        Wait all = Wait.members(hosts.all().size(), TestTimeout.LIMIT);
        await().pollInSameThread()
                .until(() -> waits.attempt(FIRST, client -> Steps.write(client, 2 * Hosts.LOG_KIB, all))
                        .orElse(false));
        fleet.connect(stopped);
        continueWaits(FIRST, answers);
    }
}
