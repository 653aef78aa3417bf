package dev.rumor.broadcasts.consumers;

import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.query.MemberQueries;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The members at one moment, by name.
public record MemberList(SortedMap<String, MemberStatus> byName) {

    public static MemberList of(MemberQueries queries) {
        return of(queries.members());
    }

    static MemberList of(List<MemberStatus> members) {
        SortedMap<String, MemberStatus> byName = new TreeMap<>();
        members.forEach(each ->
                byName.merge(each.member().name(), each, (one, other) -> MemberQueries.canAnswer(one) ? one : other));
        return new MemberList(byName);
    }

    public boolean contains(String host) {
        return byName.containsKey(host);
    }

    public boolean canAnswer(String host) {
        MemberStatus status = byName.get(host);
        return status != null && MemberQueries.canAnswer(status);
    }

    /// Whether the host is connected, but has announced a stop. Its link is about to close, or it has restarted and its
    /// new entry is on the way.
    boolean isRestarting(String host) {
        MemberStatus status = byName.get(host);
        return status != null
                && status.reachability() == Reachability.CONNECTED
                && status.member().hasStopped();
    }

    /// The description of a consumer whose host has not answered.
    public String describeSilence(String host) {
        if (!contains(host)) {
            return "unknown: its daemon has left, and may be restarting";
        }
        return canAnswer(host) ? "unknown: the host has not answered" : "unknown: the host is absent";
    }

    /// The members that count for a majority. While none is active, the cluster is starting.
    private List<MemberStatus> voters() {
        List<MemberStatus> active = byName.values().stream()
                .filter(each -> each.member().isActive())
                .toList();
        return active.isEmpty() ? List.copyOf(byName.values()) : active;
    }

    boolean hasPresentMajority() {
        List<MemberStatus> voters = voters();
        return voters.size() > 1
                && 2 * voters.stream().filter(MemberQueries::canAnswer).count() > voters.size();
    }
}
