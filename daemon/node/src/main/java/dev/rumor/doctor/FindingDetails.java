package dev.rumor.doctor;

import dev.rumor.client.Finding;
import dev.rumor.client.internal.DiagnosisResults;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Shortens the findings that name files, keys and commands.
final class FindingDetails {
    private static final int MAX_PER_KIND = 8;

    /// The details would show a client with few rights where it can get more, and which keys exist.
    private static final Map<String, String> SUBJECTS = Map.of(
            HostFiles.SECRET_FILE,
            "a secret file",
            FileChecks.KIND,
            "a file",
            WatcherStates.KIND,
            "a watcher",
            AccessFindings.KIND,
            "the access of a client");

    private FindingDetails() {}

    /// For a client that is no admin.
    static Finding hide(Finding finding) {
        String subject = SUBJECTS.get(finding.kind());
        String remedy = "run 'rumor doctor' with the right 'admin' for the details";
        return subject == null ? finding : with(finding, subject + " needs attention", remedy);
    }

    /// An answer has a limited size, and one kind must not displace the others.
    static List<Finding> limit(List<Finding> ofOneKind) {
        if (ofOneKind.size() <= MAX_PER_KIND) {
            return ofOneKind;
        }
        Finding rest = with(
                ofOneKind.getLast(),
                "it has " + (ofOneKind.size() - MAX_PER_KIND) + " more of this kind",
                "solve the others, and run 'rumor doctor' again");
        return Stream.concat(ofOneKind.stream().limit(MAX_PER_KIND), Stream.of(rest))
                .toList();
    }

    private static Finding with(Finding finding, String message, String remedy) {
        return DiagnosisResults.finding(finding.severity(), finding.kind(), finding.member(), message, remedy);
    }
}
