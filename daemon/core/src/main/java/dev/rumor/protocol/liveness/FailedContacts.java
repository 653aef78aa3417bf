package dev.rumor.protocol.liveness;

import dev.rumor.protocol.cluster.Report;
import dev.rumor.protocol.cluster.Report.Contact;
import dev.rumor.protocol.log.Origin;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The members that this node has lost or cannot connect to. Its report names them, so that an operator sees on any
/// node the last observers of a member, and the broken links.
final class FailedContacts {

    /// The report names at most this number of such members.
    private static final int MAX_CONTACTS = 32;

    private record Failure(Contact contact, long since) {}

    private final Clock clock;
    private final Timing timing;
    private final Graph graph;
    private final Roster roster;
    private final Map<Origin, Failure> failures = new LinkedHashMap<>();

    /// Since when this node cannot connect to each member that it reaches through others.
    private final Map<Origin, Long> failingSince = new LinkedHashMap<>();

    FailedContacts(Clock clock, Timing timing, Graph graph, Roster roster) {
        this.clock = clock;
        this.timing = timing;
        this.graph = graph;
        this.roster = roster;
    }

    void lost(Watch watch) {
        Report report = graph.newest(watch.member);
        long version = report == null ? 0 : report.version();
        if (failures.size() >= MAX_CONTACTS) {
            failures.remove(failures.keySet().iterator().next());
        }
        put(new Contact(watch.member, Report.State.LOST, version, watch.heardMillis(), watch.roundTripMicros()));
    }

    private void put(Contact contact) {
        failures.put(contact.member(), new Failure(contact, clock.now()));
    }

    /// Returns for how long the report has named this member as lost or broken, or -1.
    long heard(Origin member) {
        failingSince.remove(member);
        Failure failure = failures.remove(member);
        return failure == null ? -1 : clock.now() - failure.since;
    }

    /// Returns whether the contacts have changed.
    ///
    /// @param failing the members to which this node tries to connect in vain
    boolean update(Set<Origin> failing) {
        if (failing.isEmpty() && failures.isEmpty()) {
            failingSince.clear();
            return false;
        }
        List<Contact> before = contacts();
        failingSince.keySet().removeIf(each -> !failing.contains(each) || !graph.isReachable(each));
        failing.stream().filter(graph::isReachable).forEach(each -> failingSince.putIfAbsent(each, clock.now()));
        failures.values().removeIf(this::hasEnded);
        failingSince.forEach((member, since) -> {
            if (clock.now() - since >= timing.broken()) {
                markBroken(member);
            }
        });
        return !before.equals(contacts());
    }

    private boolean hasEnded(Failure failure) {
        Origin member = failure.contact.member();
        boolean isBroken = failure.contact.state() == Report.State.BROKEN;
        boolean isOld = clock.now() - failure.since >= timing.broken();
        return !roster.isMember(member)
                || !failingSince.containsKey(member) && (isBroken || isOld && graph.isReachable(member));
    }

    private void markBroken(Origin member) {
        Failure known = failures.get(member);
        if (known != null) {
            Contact last = known.contact;
            put(new Contact(member, Report.State.BROKEN, last.version(), last.heardMillis(), last.roundTripMicros()));
        } else if (failures.size() < MAX_CONTACTS && roster.isMember(member)) {
            put(new Contact(member, Report.State.BROKEN, 0, 0, 0));
        }
    }

    List<Contact> contacts() {
        return failures.values().stream().map(Failure::contact).toList();
    }
}
