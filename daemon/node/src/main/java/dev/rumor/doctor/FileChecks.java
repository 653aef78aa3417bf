package dev.rumor.doctor;

import dev.rumor.api.FileProblem;
import dev.rumor.client.Finding;
import dev.rumor.client.internal.DiagnosisResults;
import dev.rumor.client.text.TerminalText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.slf4j.Logger;

/// Finds the files that this node ignores, or that would stop its next start. It logs each new reason, because a
/// finding must not quote a file.
final class FileChecks {
    static final String KIND = "file";

    private final List<Supplier<List<FileProblem>>> checks = new CopyOnWriteArrayList<>();
    private final String member;
    private final Logger log;
    private Set<FileProblem> logged = Set.of();
    private volatile double count = Double.NaN;

    FileChecks(String member, Logger log) {
        this.member = member;
        this.log = log;
    }

    void add(Supplier<List<FileProblem>> check) {
        checks.add(check);
    }

    /// Waits for the disk.
    synchronized List<Finding> run() {
        Set<FileProblem> problems = new LinkedHashSet<>();
        checks.forEach(each -> problems.addAll(each.get()));
        problems.stream()
                .filter(each -> !logged.contains(each))
                .forEach(each -> log.warn("check of the files: {}", TerminalText.escape(each.reason())));
        logged = problems;
        List<Finding> findings = problems.stream()
                .map(each -> DiagnosisResults.finding(
                        Finding.Severity.WARNING,
                        KIND,
                        member,
                        each.summary(),
                        "read the reason in its log, and correct it before the next start"))
                .distinct()
                .toList();
        count = findings.size();
        return findings;
    }

    /// The number of findings in the last run; NaN before the first one.
    double count() {
        return count;
    }
}
