package dev.rumor.doctor;

import static dev.rumor.client.Finding.Severity.CRITICAL;
import static dev.rumor.client.Finding.Severity.UNKNOWN;
import static dev.rumor.client.Finding.Severity.WARNING;
import static dev.rumor.protocol.query.MemberQueries.canAnswer;

import dev.rumor.client.DoctorReport;
import dev.rumor.client.Finding;
import dev.rumor.client.Finding.Severity;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.text.Quantity;
import dev.rumor.client.text.ShortList;
import dev.rumor.host.NodeState;
import dev.rumor.protocol.Duplicate;
import dev.rumor.protocol.Status.MemberStatus;
import dev.rumor.protocol.Status.Reachability;
import dev.rumor.protocol.cluster.Details;
import dev.rumor.protocol.cluster.Member;
import dev.rumor.protocol.liveness.Connectivity;
import dev.rumor.protocol.log.Origin;
import dev.rumor.protocol.query.MemberQueries;
import java.lang.module.ModuleDescriptor.Version;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Combines the answers of the members with the member list and the failure detector of this node.
final class ClusterFindings {

    private static final int MAX_NAMED = 5;

    /// The reply must fit into a frame. The least severe findings are left out.
    private static final int MAX_FINDINGS = 4_096;

    private static final Pattern RELEASE = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})");

    private final NodeState state;
    private final Map<String, List<Finding>> answers;
    private final Map<String, MemberStatus> members = new TreeMap<>();
    private final List<Finding> findings = new ArrayList<>();

    /// @param answers by the name of the member that has answered
    ClusterFindings(NodeState state, Map<String, List<Finding>> answers) {
        this.state = state;
        this.answers = answers;
        // A member that has just rejoined is listed with two origins.
        for (MemberStatus each : state.status().members()) {
            members.merge(each.member().name(), each, (one, other) -> canAnswer(one) ? one : other);
        }
    }

    /// @param compared the findings that follow from the differences between the members
    DoctorReport report(ClockComparison clocks, List<Finding> compared) {
        findings.addAll(compared);
        String self = state.settings().name();
        addAnswers();
        if (answers.getOrDefault(self, List.of()).stream()
                .anyMatch(each -> each.kind().equals("duplicate"))) {
            // A refused copy has no links, so all members look absent to it.
            members.keySet().stream()
                    .filter(name -> !name.equals(self))
                    .forEach(name -> add(
                            UNKNOWN,
                            "unknown",
                            name,
                            "a refused copy cannot ask it",
                            "run 'rumor doctor' on another host"));
        } else {
            addObservations(self, clocks);
        }
        findings.sort(Comparator.comparing(Finding::severity).reversed().thenComparing(Finding::member));
        Set<String> names = new TreeSet<>(members.keySet());
        names.add(self);
        return DiagnosisResults.report(findings.stream().limit(MAX_FINDINGS).toList(), names.size(), (int)
                names.stream().filter(answers::containsKey).count());
    }

    private void addObservations(String self, ClockComparison clocks) {
        members.values().forEach(this::addPresence);
        if (!members.containsKey(self) && !answers.containsKey(self)) {
            addSilence(self);
        }
        state.missingMajority()
                .ifPresent(problem -> add(
                        CRITICAL,
                        "absent",
                        self,
                        "as this member sees it, " + problem,
                        "check the network of this host, or start the others"));
        state.connectivity().ifPresent(this::addBrokenLinks);
        Duplicate.in(state.status()).forEach(this::addDuplicate);
        state.faults().stream()
                .filter(each -> !answers.containsKey(each.member()))
                .map(OwnFindings::of)
                .forEach(findings::add);
        addVersions();
        findings.addAll(clocks.findings());
    }

    /// A member speaks only for itself, except that it cannot notice its own flapping.
    private void addAnswers() {
        Map<String, Finding> flapping = new TreeMap<>();
        Set<String> shared = new TreeSet<>();
        answers.forEach((name, stated) -> {
            for (Finding each : stated) {
                if (each.member().equals(name)) {
                    boolean isShared = DeletionFindings.isShared(each) || AccessFindings.isShared(each);
                    if (!isShared || shared.add(each.message())) {
                        findings.add(each);
                    }
                } else if (each.kind().equals("flapping") && members.containsKey(each.member())) {
                    flapping.putIfAbsent(each.member(), each);
                }
            }
        });
        findings.addAll(flapping.values());
    }

    private void addDuplicate(Duplicate copy) {
        add(
                CRITICAL,
                "duplicate",
                copy.name(),
                "it runs at " + copy.memberAddress() + ", and a copy at " + copy.address() + " was refused",
                "stop the copy, and run 'rumor data new-identity NAME' there, or 'rumor data take-over' if it is the"
                        + " real one");
    }

    private void addPresence(MemberStatus status) {
        Member member = status.member();
        String name = member.name();
        boolean isSilent = !answers.containsKey(name);
        if (status.reachability() == Reachability.ABSENT) {
            boolean isReplaceable = member.isEphemeral() || member.details().has(Details.TRANSIENT);
            String time = Quantity.number(Math.max(1, status.absentNanos() / 1_000_000_000)) + " s";
            add(
                    isReplaceable ? WARNING : CRITICAL,
                    "absent",
                    name,
                    (member.hasStopped() ? "it was stopped, and " : "it ") + "has been absent for " + time,
                    "start its daemon or repair its network, or remove it with 'rumor evict " + name + "'");
        } else if (isSilent && member.hasStopped()) {
            add(UNKNOWN, "unknown", name, "its daemon has just stopped", "start it again");
        } else if (isSilent) {
            addSilence(name);
        }
    }

    private void addSilence(String name) {
        add(
                UNKNOWN,
                "unknown",
                name,
                "it has not answered within " + MemberQueries.MAX_WAIT.toSeconds() + " s",
                "check the load and the network of this host, and run 'rumor doctor' there");
    }

    /// One firewall breaks many links, so each link counts for the end that has more broken ones.
    private void addBrokenLinks(Connectivity connectivity) {
        Map<Origin, Long> counts = connectivity.brokenLinks().stream()
                .flatMap(link -> Stream.of(link.one(), link.other()))
                .collect(Collectors.groupingBy(end -> end, Collectors.counting()));
        Map<String, List<String>> unreached = new TreeMap<>();
        for (Connectivity.BrokenLink link : connectivity.brokenLinks()) {
            boolean isFirst = counts.getOrDefault(link.one(), 0L) >= counts.getOrDefault(link.other(), 0L);
            unreached
                    .computeIfAbsent((isFirst ? link.one() : link.other()).name(), any -> new ArrayList<>())
                    .add((isFirst ? link.other() : link.one()).name());
        }
        unreached.forEach((name, others) -> add(
                WARNING,
                "broken_link",
                name,
                "it has no link to " + names(others) + ", so records take a detour",
                "check the firewalls and --advertise of these hosts"));
    }

    private void addVersions() {
        String newest = members.values().stream()
                .map(each -> release(each.member()))
                .max(Comparator.comparing(Version::parse))
                .orElse("");
        members.forEach((name, status) -> {
            String release = release(status.member());
            boolean holdsBack = state.status().heldBackBy().contains(name);
            String effect = "keeps the cluster version at " + state.status().clusterVersion();
            if (!release.equals(newest)) {
                add(
                        WARNING,
                        "version",
                        name,
                        "it runs Rumor " + release + (holdsBack ? ", and " + effect : ""),
                        "upgrade it to " + newest);
            } else if (holdsBack) {
                add(WARNING, "version", name, "it " + effect, "remove --max-cluster-version when the upgrade is final");
            }
        });
    }

    /// The stored entry of an absent member can be from release 0.2, which calls itself 0.1.0.
    private static String release(Member member) {
        Matcher numbers = RELEASE.matcher(member.software());
        return numbers.lookingAt() && !numbers.group().equals("0.1.0") ? numbers.group() : "0.2.0";
    }

    static String names(List<String> all) {
        return ShortList.first(MAX_NAMED, all.stream().sorted().toList());
    }

    private void add(Severity severity, String kind, String member, String message, String remedy) {
        findings.add(DiagnosisResults.finding(severity, kind, member, message, remedy));
    }
}
