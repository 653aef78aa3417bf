package dev.rumor.simulation.invariant;

import dev.rumor.protocol.Effect;
import dev.rumor.protocol.Event;
import dev.rumor.protocol.Quorum;
import dev.rumor.protocol.Status;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.cluster.Removal;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.log.Position;
import dev.rumor.protocol.log.Run;
import dev.rumor.protocol.message.Message;
import dev.rumor.simulation.Exemption;
import dev.rumor.simulation.Exemptions;
import dev.rumor.simulation.SimulatedHost;
import dev.rumor.simulation.SimulationObserver;
import dev.rumor.simulation.disk.SimulatedDisk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/// Checks what nodes tell their clients about the members that have stored a record: confirmations and status
/// answers. Unlike for a commit, a member that has received a gap does not count.
@NullMarked
public final class ReceiptChecker implements SimulationObserver {

    /// @param members those that the node knew when the client sent the request
    private record Wait(Quorum quorum, List<MemberStatus> members) {}

    private record RecordId(Origin origin, long number) {}

    private final Map<Position, Run> runs = new HashMap<>();

    /// The run of each record. If a directory was copied, several runs can contain the same id.
    private final Map<RecordId, List<Position>> runsOfRecords = new HashMap<>();

    /// The disks on which each run was ever durable.
    private final Map<Position, Set<SimulatedDisk>> holders = new HashMap<>();

    /// The disks that have used each origin.
    private final Map<Origin, Set<SimulatedDisk>> disks = new HashMap<>();

    /// The last disk that has continued a log after this record.
    private final Map<RecordId, SimulatedDisk> continuedBy = new HashMap<>();

    /// The record after which two copies of a directory have both continued its log. A later id is ambiguous.
    private final Map<Origin, Long> forks = new HashMap<>();

    private final Set<Origin> removed = new HashSet<>();

    private final Map<Long, Wait> waits = new HashMap<>();
    private final Map<Long, RecordId> records = new HashMap<>();
    private final Exemptions exemptions;

    public ReceiptChecker(Exemptions exemptions) {
        this.exemptions = exemptions;
    }

    @Override
    public void recordsEncoded(SimulatedHost host, Run run) {
        runs.put(run.end(), run);
        SimulatedDisk other =
                continuedBy.put(new RecordId(run.origin(), run.previous().number()), host.disk());
        if (other != null && other != host.disk()) {
            forks.merge(run.origin(), run.previous().number(), Math::min);
        }
        for (long number = run.first(); number <= run.end().number(); number++) {
            runsOfRecords
                    .computeIfAbsent(new RecordId(run.origin(), number), _ -> new ArrayList<>(1))
                    .add(run.end());
        }
    }

    /// A crash keeps some writes that the process has never seen as stored.
    @Override
    public void processStarted(SimulatedHost host) {
        for (Origin origin : host.disk().origins()) {
            host.disk().runs(origin).forEach(run -> addHolder(run.end(), host));
        }
        if (host.disk().origin() != null) {
            addDisk(host.disk().origin(), host);
        }
    }

    private void addHolder(Position end, SimulatedHost host) {
        holders.computeIfAbsent(end, _ -> new HashSet<>()).add(host.disk());
    }

    private void addDisk(Origin origin, SimulatedHost host) {
        disks.computeIfAbsent(origin, _ -> new LinkedHashSet<>()).add(host.disk());
    }

    @Override
    public void eventHandled(SimulatedHost host, Event event, List<Effect> effects) {
        if (event instanceof Event.Stored stored) {
            Run run = runs.get(stored.upTo());
            for (; run != null && run.end().number() > stored.after().number(); run = runs.get(run.previous())) {
                addHolder(run.end(), host);
            }
        } else if (event instanceof Event.BroadcastRequested request
                && !request.quorum().equals(Quorum.ONE)) {
            waits.put(
                    request.request(), new Wait(request.quorum(), host.status().members()));
        } else if (event instanceof Event.StatusRequested request) {
            records.put(request.request(), new RecordId(request.origin(), request.number()));
        }
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.OpenOrigin(Origin origin) -> addDisk(origin, host);
                case Effect.SaveEntry(Removal removal) -> removed.add(removal.origin());
                case Effect.Acknowledge done
                when waits.containsKey(done.request()) ->
                    records.put(done.request(), new RecordId(done.origin(), done.first() + done.count() - 1));
                case Effect.Confirm(long request) -> confirmed(host, request);
                case Effect.ReportStatus(long request, Message.StatusAnswer answer) ->
                    answered(host, request, answer, event instanceof Event.StatusRequested);
                default -> {}
            }
        }
    }

    // --- guarantees

    private void confirmed(SimulatedHost host, long request) {
        Wait wait = waits.remove(request);
        RecordId id = records.remove(request);
        if (wait == null || id == null) {
            return;
        }
        // The other members may count with an older or a newer member list, so only the members of both are certain.
        List<Member> members = wait.members.stream()
                .map(MemberStatus::member)
                .filter(member -> !isExcused(host, member))
                .toList();
        Set<Origin> active = new HashSet<>();
        host.status().members().stream()
                .filter(each -> each.member().isActive())
                .forEach(each -> active.add(each.member().origin()));
        // A host that has just rejoined is listed with two origins, so a wait for all is checked for each of them
        // below.
        IntSupplier needed = () -> wait.quorum.size((int) members.stream()
                .filter(member -> member.isActive() && active.contains(member.origin()) && !isRemoved(member))
                .count());
        Violation.unless(
                wait.quorum.equals(Quorum.ALL)
                        || exemptions.accept(() -> holders(id).size() >= needed.getAsInt()),
                "%s confirms %s for the quorum %s, but only %d members have stored the record",
                host,
                id,
                wait.quorum,
                holders(id).size());
        if (wait.quorum.equals(Quorum.ALL)) {
            for (Member member : members) {
                Violation.unless(
                        exemptions.accept(() -> hasStored(member, id) || isRemoved(member)),
                        "%s confirms %s for all members, but the %s member %s has not stored the record",
                        host,
                        id,
                        member.isActive() ? "active" : "joining",
                        member.origin());
            }
        }
    }

    private boolean isRemoved(Member member) {
        return removed.contains(member.origin()) && exemptions.allow(Exemption.QUORUM_WITHOUT_REMOVED_MEMBER);
    }

    private boolean mayAnswerWrongly(SimulatedHost host, RecordId id) {
        return exemptions.excuse(Exemption.AMBIGUOUS_STATUS, id.number > forks.getOrDefault(id.origin, Long.MAX_VALUE));
    }

    /// Nobody waits for a joining member that is absent or too small.
    private static boolean isExcused(SimulatedHost host, Member member) {
        return host.status().members().stream()
                .filter(each -> each.member().origin().equals(member.origin())
                        && !each.member().isActive())
                .anyMatch(each -> each.reachability() == Status.Reachability.ABSENT
                        || each.member().details().has(Details.TOO_SMALL));
    }

    /// @param isOwnAnswer whether the node has answered with its own member list
    private void answered(SimulatedHost host, long request, Message.StatusAnswer answer, boolean isOwnAnswer) {
        RecordId id = records.remove(request);
        if (id == null || !answer.isKnown()) {
            return;
        }
        Violation.unless(
                holders(id).size() >= answer.stored() || mayAnswerWrongly(host, id),
                "%s answers that %d members have stored %s, but only %d have",
                host,
                answer.stored(),
                id,
                holders(id).size());
        if (isOwnAnswer) {
            Status status = host.status();
            for (MemberStatus each : status.members()) {
                Member member = each.member();
                Violation.unless(
                        !member.isActive()
                                || answer.missing().contains(member.name())
                                || hasStored(member, id)
                                || mayAnswerWrongly(host, id),
                        "%s answers that %s does not lack %s, which it has never stored",
                        host,
                        member.origin(),
                        id);
            }
        }
    }

    private Set<SimulatedDisk> holders(RecordId id) {
        Set<SimulatedDisk> all = new HashSet<>();
        runsOfRecords.getOrDefault(id, List.of()).forEach(end -> all.addAll(holders.getOrDefault(end, Set.of())));
        return all;
    }

    private boolean hasStored(Member member, RecordId id) {
        return disks.getOrDefault(member.origin(), Set.of()).stream().anyMatch(holders(id)::contains);
    }
}
