package dev.rumor.client.cli.deploy;

import dev.rumor.client.RolloutAction;
import dev.rumor.client.RolloutReport;
import dev.rumor.client.cli.formats.KeyWording;
import dev.rumor.client.text.HiddenValues;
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

    static String result(RolloutReport report, HiddenValues hidden) {
        return "rollout " + report.id() + " " + state(report, hidden) + hint(report);
    }

    /// Empty unless the rollout is paused.
    static String hint(RolloutReport report) {
        String id = report.id();
        if (report.awaitsApproval()) {
            // The reason already names the command for the approval.
            return "; 'rumor rollout abort " + id + "' ends it";
        }
        return report.state() == RolloutReport.State.PAUSED
                ? "; see 'rumor rollout resume " + id + " --tolerate N' and 'rumor rollout abort " + id + "'"
                : "";
    }

    /// Empty for a host whose report the rollout needs.
    static String role(RolloutReport.Role role) {
        return switch (role) {
            case USER, MEMBER -> "";
            case UNKNOWN -> "use unknown";
            case ABSENT -> "absent";
            case MAINTENANCE -> "in maintenance";
            case LEFT -> "left";
            case STOPPED -> "stopped job";
        };
    }

    static boolean takesPart(RolloutReport.Role role) {
        return switch (role) {
            case USER, MEMBER, UNKNOWN -> true;
            case ABSENT, MAINTENANCE, LEFT, STOPPED -> false;
        };
    }

    /// The hosts that get the values in this stage.
    static List<RolloutReport.Host> hostsOf(RolloutReport report, int stage) {
        return report.hostsOf(stage).stream()
                .filter(host -> takesPart(host.role()))
                .toList();
    }

    /// One line for each reason why hosts are not awaited.
    static List<String> unawaitedHosts(RolloutReport report) {
        Map<String, List<RolloutReport.Host>> hosts = report.hosts().stream()
                .collect(Collectors.groupingBy(host -> role(host.role()), TreeMap::new, Collectors.toList()));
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

    static String state(RolloutReport report, HiddenValues hidden) {
        String label = report.state().label();
        String reason = hidden.reason(report.reason(), report.reasonWithoutOutput());
        return report.actions().stream()
                .filter(each ->
                        each.kind() == RolloutAction.Kind.ABORT && report.state() == RolloutReport.State.ABORTED)
                .flatMap(each -> each.author().stream())
                .findFirst()
                .map(author -> label + " by " + author)
                .orElse(reason.isEmpty() || reason.equals(label) ? label : label + ": " + reason);
    }

    static String stage(RolloutReport report, int index) {
        return (index + 1) + " of " + report.stages().size() + " ("
                + report.stages().get(index) + ")";
    }

    static String author(RolloutReport report) {
        if (report.author().isEmpty()) {
            return "unknown";
        }
        return report.author() + (report.isAuthorVerified() ? "" : " (unverified)");
    }

    static String keys(RolloutReport report, int limit) {
        int count = report.keys().size() + report.hiddenKeys();
        List<String> shown = report.keys().stream()
                .sorted(Comparator.comparing(ManifestKey::matches))
                .limit(limit)
                .toList();
        return shown.isEmpty() ? KeyWording.count(count) : ShortList.of(shown, count);
    }

    static String names(List<RolloutReport.Host> hosts) {
        return hosts.isEmpty()
                ? "no further host"
                : list(hosts.stream().map(RolloutReport.Host::name).toList());
    }

    static String list(List<String> all) {
        return ShortList.first(MAX_NAMES, all);
    }

    static Map<RolloutReport.HostState, List<RolloutReport.Host>> byState(List<RolloutReport.Host> hosts) {
        return hosts.stream()
                .collect(Collectors.groupingBy(RolloutReport.Host::state, TreeMap::new, Collectors.toList()));
    }
}
