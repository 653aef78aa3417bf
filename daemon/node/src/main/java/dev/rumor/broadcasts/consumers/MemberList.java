package dev.rumor.broadcasts.consumers;

import dev.rumor.api.NodeException;
import dev.rumor.client.ErrorCode;
import dev.rumor.client.shared.ReaderText;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.query.MemberQueries;
import dev.rumor.protocol.query.Question;
import dev.rumor.protocol.version.ClusterVersion;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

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

    public boolean isBeforeRelease06(String host) {
        MemberStatus status = byName.get(host);
        return status != null && !Question.Topic.HANDLING.isKnownTo(status.member());
    }

    /// The description of a consumer whose host has not answered.
    public String describeSilence(String host) {
        if (!contains(host)) {
            return "unknown: its daemon has left, and may be restarting";
        }
        return canAnswer(host) ? "unknown: the host has not answered" : "unknown: the host is absent";
    }

    /// The members that count for a majority. While none is active, the cluster is starting.
    List<MemberStatus> voters() {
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

    static boolean hasRelease07(MemberStatus status) {
        return !ClusterVersion.supportedBy(status.member().software()).isBefore(ClusterVersion.V0_7);
    }

    /// @throws NodeException if a member would not answer questions about consumers
    public MemberList requireRelease06() {
        return refuseOlder(this::isBeforeRelease06, "asking the members about consumers needs release 0.6");
    }

    /// @throws NodeException if a member has an earlier release
    public void requireRelease07(String feature) {
        refuseOlder(host -> !hasRelease07(Objects.requireNonNull(byName.get(host))), feature + " needs release 0.7");
    }

    private MemberList refuseOlder(Predicate<String> isOlder, String problem) {
        List<String> older = byName.keySet().stream().filter(isOlder).toList();
        if (!older.isEmpty()) {
            throw new NodeException(
                    ErrorCode.NEEDS_UPGRADE,
                    problem + " on all of them: upgrade " + ReaderText.abridge(older)
                            + ", or evict members that will not return");
        }
        return this;
    }
}
