package dev.rumor.client.cli.deploy;

import dev.rumor.client.KeyChange;
import dev.rumor.client.RolloutDetails;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.RolloutStatus;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.text.ManifestKey;
import dev.rumor.client.text.ShortList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// Describes a rollout for people. The caller escapes the text for the terminal.
@NullMarked
final class RolloutText {

    static final int MAX_NAMES = 10;

    private RolloutText() {}

    static String result(RolloutReport report) {
        return "rollout " + report.id() + " " + state(report.status()) + hint(report);
    }

    /// Empty unless the rollout is paused.
    static String hint(RolloutReport report) {
        String id = report.id();
        if (report.awaitsApproval()) {
            // The reason already names the command for the approval.
            return "; 'rumor rollout abort " + id + "' ends it";
        }
        return report.status().state() == RolloutStatus.State.PAUSED
                ? "; see 'rumor rollout resume " + id + " --tolerate N' and 'rumor rollout abort " + id + "'"
                : "";
    }

    /// A host with a stopped job has the role of an absent one, because a released enum cannot gain a constant. Only
    /// the
    /// daemon writes the reason of such a host, whereas that of a failed host can quote any program.
    static String role(RolloutReport report, RolloutStatus.Host host) {
        RolloutReport.Role role = report.roleOf(host);
        return role == RolloutReport.Role.ABSENT && host.reason().endsWith("jobs has stopped")
                ? "stopped job"
                : role(role);
    }

    /// Empty for a host whose report the rollout needs.
    static String role(RolloutReport.Role role) {
        return switch (role) {
            case USER, MEMBER -> "";
            case UNKNOWN -> "use unknown";
            case ABSENT -> "absent";
            case MAINTENANCE -> "in maintenance";
            case LEFT -> "left";
        };
    }

    static boolean takesPart(RolloutReport.Role role) {
        return switch (role) {
            case USER, MEMBER, UNKNOWN -> true;
            case ABSENT, MAINTENANCE, LEFT -> false;
        };
    }

    /// The hosts that get the values in this stage.
    static List<RolloutStatus.Host> hostsOf(RolloutReport report, int stage) {
        return report.status().hostsOf(stage).stream()
                .filter(host -> takesPart(report.roleOf(host)))
                .toList();
    }

    /// One line for each reason why hosts are not awaited.
    static List<String> unawaitedHosts(RolloutReport report) {
        Map<String, List<RolloutStatus.Host>> hosts = report.status().hosts().stream()
                .collect(Collectors.groupingBy(host -> role(report, host), TreeMap::new, Collectors.toList()));
        hosts.remove("");
        return hosts.entrySet().stream()
                .map(each -> "not awaited (" + each.getKey() + "): " + names(each.getValue()))
                .toList();
    }

    /// The keys that deserve a warning. A manifest has no users, which matters only if no other key changes.
    static List<String> keysWithoutUsers(RolloutReport report, RolloutReport.Coverage coverage) {
        boolean changesOthers = report.coverage().entrySet().stream()
                .anyMatch(each ->
                        each.getValue() != RolloutReport.Coverage.UNCHANGED && !ManifestKey.matches(each.getKey()));
        return report.keys(coverage).stream()
                .filter(key -> !changesOthers || !ManifestKey.matches(key))
                .toList();
    }

    static String coverage(RolloutReport.Coverage coverage) {
        return switch (coverage) {
            case TESTED, UNCHANGED -> coverage.label();
            case UNTESTED -> "not tested";
            case UNUSED -> "nobody uses";
            case UNKNOWN -> "users unknown";
        };
    }

    static String state(RolloutDetails details) {
        return state(details.status()) + (details.isUndone() ? ", and then undone" : "");
    }

    static String state(RolloutStatus status) {
        String label = status.state().label();
        String reason = status.reason();
        // The reason of an abort already begins with the state.
        return (reason + " ").startsWith(label + " ") ? reason : label + (reason.isEmpty() ? "" : ": " + reason);
    }

    static String stage(RolloutStatus status, int index) {
        return (index + 1) + " of " + status.stages().size() + " ("
                + status.stages().get(index) + ")";
    }

    static String author(RolloutStatus status) {
        if (status.author().isEmpty()) {
            return "unknown";
        }
        return status.author() + (status.isAuthorVerified() ? "" : " (unverified)");
    }

    static String keys(RolloutStatus status, int limit) {
        int count = status.changes().size() + status.hiddenKeys();
        List<String> shown = status.changes().stream()
                .map(KeyChange::key)
                .sorted(Comparator.comparing(ManifestKey::matches))
                .limit(limit)
                .toList();
        return shown.isEmpty() ? KeyWording.count(count) : ShortList.of(shown, count);
    }

    static String names(List<RolloutStatus.Host> hosts) {
        return hosts.isEmpty()
                ? "no further host"
                : list(hosts.stream().map(RolloutStatus.Host::name).toList());
    }

    static String list(List<String> all) {
        return ShortList.first(MAX_NAMES, all);
    }

    static Map<RolloutStatus.HostState, List<RolloutStatus.Host>> byState(List<RolloutStatus.Host> hosts) {
        return hosts.stream()
                .collect(Collectors.groupingBy(RolloutStatus.Host::state, TreeMap::new, Collectors.toList()));
    }
}
