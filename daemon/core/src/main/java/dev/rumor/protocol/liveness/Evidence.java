package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.cluster.Report.Contact;
import dev.rumor.protocol.liveness.Connectivity.BrokenLink;
import dev.rumor.protocol.liveness.Observations.Observer;
import dev.rumor.protocol.log.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/// Answers the questions of an operator from the reports.
public final class Evidence {

    private final Origin self;
    private final Clock clock;
    private final Graph graph;
    private final Watches watches;

    Evidence(Origin self, Clock clock, Graph graph, Watches watches) {
        this.self = self;
        this.clock = clock;
        this.graph = graph;
        this.watches = watches;
    }

    public List<Observer> observers(Origin member) {
        List<Observer> observers = new ArrayList<>();
        for (Report report : graph.reports()) {
            for (Contact contact : report.contacts()) {
                if (contact.member().equals(member)) {
                    observers.add(observer(report.origin(), contact));
                }
            }
        }
        observers.sort(Comparator.comparing(Observer::origin));
        return observers;
    }

    private Observer observer(Origin origin, Contact contact) {
        Watch own = origin.equals(self) ? watches.get(contact.member()) : null;
        if (own != null && own.isUp()) {
            return new Observer(origin, Report.State.HEARD, own.heardMillis(), own.roundTripMicros());
        }
        long heardMillis = contact.state() == Report.State.HEARD ? clock.wallMillis() : contact.heardMillis();
        return new Observer(origin, contact.state(), heardMillis, contact.roundTripMicros());
    }

    public List<BrokenLink> brokenLinks() {
        TreeSet<BrokenLink> links =
                new TreeSet<>(Comparator.comparing(BrokenLink::one).thenComparing(BrokenLink::other));
        for (Report report : graph.reports()) {
            for (Contact contact : report.contacts()) {
                if (contact.state() == Report.State.BROKEN && graph.isReachable(contact.member())) {
                    Origin one = report.origin();
                    Origin other = contact.member();
                    links.add(one.compareTo(other) < 0 ? new BrokenLink(one, other) : new BrokenLink(other, one));
                }
            }
        }
        return List.copyOf(links);
    }
}
