package dev.rumor.trial.handling;

import static dev.rumor.trial.handling.History.NEVER;
import static org.awaitility.Awaitility.await;

import dev.rumor.client.DoctorReport;
import dev.rumor.client.RumorClient;
import dev.rumor.client.Wait;
import dev.rumor.client.consumers.SidecarRequests;
import dev.rumor.trial.handling.Application.Cause;
import dev.rumor.trial.handling.Application.Group;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// Starts and ends the programs on the hosts, and notes in the timeline which of them run.
final class Fleet implements AutoCloseable {

    /// A host that needs longer to reach a majority counts as cut off.
    private static final Duration CONFIRMATION_TIME = Duration.ofSeconds(5);

    private static final Duration SILENCE_TIME = Duration.ofSeconds(30);
    private static final Duration CRASH_TIME = Duration.ofMinutes(10);

    final Hosts hosts;
    final Timeline timeline;
    final Waits waits;

    private final Map<Application, Agent> agents = new ConcurrentHashMap<>();

    Fleet(Hosts hosts, Timeline timeline) {
        this.hosts = hosts;
        this.timeline = timeline;
        this.waits = new Waits(hosts, timeline);
    }

    /// The programs that have not ended, with or without an agent.
    List<Application> running(Predicate<Application> isSelected) {
        return timeline.applications.stream()
                .filter(each -> each.ended == NEVER && isSelected.test(each))
                .toList();
    }

    List<Application> on(String host) {
        return running(each -> each.host.equals(host));
    }

    boolean hasAgent(Application application) {
        return agents.containsKey(application);
    }

    // --- programs

    Application begin(Group group, String host) {
        return begin(new Application(group, host, "pod" + timeline.applications.size()));
    }

    Application begin(Application application) {
        timeline.applications.add(application);
        long requested = connect(application);
        if (timeline.now() - requested >= CONFIRMATION_TIME.toNanos()) {
            application.beginAbsence(Cause.BEGAN_CUT_OFF, requested, Duration.ZERO);
        }
        application.began = timeline.now();
        return application;
    }

    /// Starts an agent, and returns when the successful attempt has begun.
    long connect(Application application) {
        long requested = await("the start of " + application)
                .pollInSameThread()
                .until(() -> waits.attempt(application.host, client -> open(application, client)), Optional::isPresent)
                .orElseThrow();
        timeline.step("started a process of " + application);
        return requested;
    }

    private long open(Application application, RumorClient client) {
        long requested = timeline.now();
        Agent agent = application.group.form().isJob()
                ? new JobAgent(timeline, application, hosts.address(application.host))
                : new ConsumerAgent(timeline, application, client);
        agents.put(application, agent.start());
        return requested;
    }

    /// The program ends together with its agent.
    void end(Application application) {
        application.ended = timeline.now();
        stopAgent(application);
    }

    /// Stops the agent in good order, if the program has one.
    void stopAgent(Application application) {
        Agent agent = agents.remove(application);
        if (agent != null) {
            if (application.group.form().hasSidecar() && !hosts.runRelease06()) {
                waits.attempt(application.host, client -> {
                    new SidecarRequests(client).endProcess(agent.process);
                    return true;
                });
            }
            agent.close();
            timeline.step("stopped the process of " + application);
        }
    }

    void crashSidecar(Application application) {
        timeline.step("crash the sidecar of " + application);
        application.beginAbsence(Cause.SIDECAR_CRASHED, timeline.now(), CRASH_TIME);
        agents.remove(application).close();
    }

    // --- hosts

    /// Call this before the host stops or is cut off.
    void noteDeparture(String host) {
        on(host).forEach(each -> each.beginAbsence(Cause.HOST_AWAY, timeline.now(), hosts.kind(host).returnTime));
    }

    /// Call this after the end of a daemon whose data is gone.
    void noteDataLoss(String host) {
        timeline.applications.stream()
                .filter(each -> each.host.equals(host))
                .forEach(each -> each.dataLosses.add(timeline.now()));
    }

    void restart(String host) {
        timeline.step("start " + host);
        if (hosts.kind(host) == Hosts.Kind.EPHEMERAL) {
            noteDataLoss(host);
        }
        on(host).stream()
                .filter(each -> each.group.form().isTemporary())
                .forEach(each -> each.beginAbsence(Cause.NOT_RECONNECTED, timeline.now(), SILENCE_TIME));
        hosts.startKilled();
        timeline.step(host + " runs");
    }

    /// Waits until each host has the earlier records of all others.
    void awaitContact() {
        Wait all = Wait.members(hosts.all().size(), Duration.ofSeconds(5));
        for (String host : hosts.all()) {
            await("a write on " + host)
                    .pollInSameThread()
                    .until(() -> waits.attempt(host, client -> Steps.write(client, 1, all))
                            .orElse(false));
        }
    }

    // --- recovery

    /// Waits until each program with an agent has got all earlier records. From then on, no exception applies to it.
    void settle() {
        running(_ -> true).forEach(each -> each.isBusy = false);
        awaitContact();
        List<Group> groups = running(this::hasAgent).stream()
                .map(each -> each.group)
                .distinct()
                .toList();
        hosts.all().forEach(host -> probe(host, groups));
        long probed = timeline.now();
        for (Application each : running(this::hasAgent)) {
            await("the records for " + each).pollInSameThread().until(() -> outstanding(each, probed), List::isEmpty);
        }
        for (Application each : running(_ -> true)) {
            if (hasAgent(each)) {
                each.endAbsences(List.of(Cause.values()), timeline.now());
            } else if (hosts.kind(each.host) != Hosts.Kind.EPHEMERAL) {
                // A daemon that has returned with its directory still knows the program.
                each.endAbsences(List.of(Cause.HOST_AWAY, Cause.NOT_RECONNECTED), timeline.now());
            }
        }
        askDoctor();
        timeline.step("settled");
    }

    /// A program that gets these records shows that it is connected, and that it will not get any earlier ones.
    private void probe(String host, List<Group> groups) {
        await("probes on " + host)
                .pollInSameThread()
                .until(() -> waits.attempt(host, client -> {
                            groups.forEach(each -> waits.write(client, timeline.addWrite("probe", each, host)));
                            return true;
                        })
                        .isPresent());
    }

    /// The failure of an agent is an error already. The run continues with a new one, to find further violations.
    private List<Timeline.Write> outstanding(Application application, long before) {
        if (!agents.get(application).isAlive()) {
            agents.remove(application).close();
            connect(application);
            hosts.all().forEach(host -> probe(host, List.of(application.group)));
        }
        return ProgramModel.outstanding(timeline, application, before);
    }

    private void askDoctor() {
        long requested = timeline.now();
        DoctorReport report = await("a complete report")
                .pollInSameThread()
                .until(
                        () -> hosts.call(Hosts.ARCHIVE, RumorClient::doctor),
                        each -> each.answered() >= hosts.all().size());
        timeline.reports.add(new Timeline.Report(requested, report.findings()));
    }

    /// Close the hosts first, so that no request remains.
    @Override
    public void close() {
        waits.stopRepeating();
        agents.values().forEach(Agent::close);
    }
}
