package dev.rumor.trial.handling;

import dev.rumor.trial.handling.Application.Absence;
import dev.rumor.trial.handling.Application.Failure;
import dev.rumor.trial.handling.Application.Gap;
import dev.rumor.trial.handling.Timeline.Answer;
import dev.rumor.trial.handling.Timeline.Report;
import dev.rumor.trial.handling.Timeline.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks a timeline against the three rules of `docs/reference/consumers.md`. It knows which programs run because the
/// test
/// has started and ended them. It never asks a daemon.
final class ProgramModel {

    private final Timeline timeline;

    /// The examples of each kind of violation.
    private final Map<String, List<String>> violations = new LinkedHashMap<>();

    private final Map<String, Integer> counts = new TreeMap<>();

    ProgramModel(Timeline timeline) {
        this.timeline = timeline;
        timeline.answers.forEach(this::checkAnswer);
        for (Application application : timeline.applications) {
            application.gaps.forEach(_ -> count("gaps"));
            checkRecords(application);
            timeline.reports.forEach(report -> checkReport(application, report));
        }
    }

    /// One line for each kind.
    List<String> violations() {
        return Stream.concat(
                        timeline.errors.stream().limit(20),
                        violations.entrySet().stream()
                                .map(each -> "%s (%d times): %s"
                                        .formatted(
                                                each.getKey(),
                                                each.getValue().size(),
                                                each.getValue().getFirst())))
                .toList();
    }

    /// How often each situation has occurred. It has no entry for those that have not.
    Map<String, Integer> counts() {
        return counts;
    }

    private void count(String situation) {
        counts.merge(situation, 1, Integer::sum);
    }

    private void violation(String kind, Application application, String example) {
        violations
                .computeIfAbsent(kind + ", " + application.group.form(), _ -> new ArrayList<>())
                .add(application + " " + example);
    }

    // --- rule 1: a wait succeeds only if each program that may still be running has acted

    private void checkAnswer(Answer answer) {
        count(answer.isHandled() ? "handled waits" : "unhandled waits");
        if (!answer.isHandled()) {
            return;
        }
        for (Application each : timeline.applications) {
            if (concerns(answer.write(), each) && each.ended > answer.time() && !hasActed(each, answer)) {
                excuse(each, answer)
                        .ifPresentOrElse(
                                absence -> count("exceptions " + absence.cause),
                                () -> violation(
                                        "false success during '" + answer.scene() + "'",
                                        each,
                                        "has not acted in " + answer));
            }
        }
    }

    private static boolean concerns(Write write, Application application) {
        return write.group.equals(application.group) && application.began < write.requested;
    }

    /// After a gap, a program drops all that it knows.
    private boolean hasActed(Application application, Answer answer) {
        return application.acted.getOrDefault(answer.write().label, History.NEVER) < answer.time()
                || gaps(timeline, application, answer.write()).anyMatch(each -> each.time() < answer.time());
    }

    private static Optional<Absence> excuse(Application application, Answer answer) {
        return application.absences.stream()
                .filter(each -> answer.requested() < each.until)
                .filter(each -> Math.min(each.until, answer.time()) - each.from >= each.limit.toNanos())
                .findFirst();
    }

    // --- rule 2: a program never misses a record without being told

    private void checkRecords(Application application) {
        Map<String, Long> newest = newest(timeline, application);
        missing(timeline, application)
                .filter(each -> isOvertaken(each, newest))
                .forEach(each -> violation("missed without a gap", application, "has got later records than " + each));
    }

    /// The earlier writes that the program can still get, and must get unless it ends.
    static List<Write> outstanding(Timeline timeline, Application application, long before) {
        Map<String, Long> newest = newest(timeline, application);
        return missing(timeline, application)
                .filter(each -> each.requested < before && !isOvertaken(each, newest))
                .toList();
    }

    private static Stream<Write> missing(Timeline timeline, Application application) {
        return timeline.writes.stream()
                .filter(each -> each.id != null && concerns(each, application))
                .filter(each -> !application.received.containsKey(each.label))
                .filter(each -> gaps(timeline, application, each).findAny().isEmpty());
    }

    private static boolean isOvertaken(Write write, Map<String, Long> newest) {
        return write.id.number() < newest.getOrDefault(write.id.origin(), 0L);
    }

    /// The last record of each origin that the program has got.
    private static Map<String, Long> newest(Timeline timeline, Application application) {
        Map<String, Long> newest = new HashMap<>();
        timeline.writes.stream()
                .filter(each -> each.id != null && application.received.containsKey(each.label))
                .forEach(each -> newest.merge(each.id.origin(), each.id.number(), Math::max));
        return newest;
    }

    /// A daemon that has forgotten a program cannot name the records. Its gap has an origin that has sent nothing, and
    /// stands for all earlier records.
    private static Stream<Gap> gaps(Timeline timeline, Application application, Write write) {
        return application.gaps.stream()
                .filter(gap -> write.id != null && gap.time() > write.requested)
                .filter(gap -> gap.first().origin().equals(write.id.origin())
                        ? gap.first().number() <= write.id.number() && write.id.number() <= gap.last()
                        : !origins(timeline).contains(gap.first().origin()));
    }

    private static Set<String> origins(Timeline timeline) {
        return timeline.writes.stream()
                .filter(each -> each.id != null)
                .map(each -> each.id.origin())
                .collect(Collectors.toSet());
    }

    // --- rule 3: a record that was not handled stays visible to the operator

    private void checkReport(Application application, Report report) {
        boolean isReported = report.findings().stream()
                .anyMatch(each -> each.kind().equals("consumer")
                        && each.member().equals(application.host)
                        && each.message().contains("'" + application.group.name() + "'")
                        && each.message().matches(".*\\b(failed|lost)\\b.*"));
        for (Failure failure : application.failures) {
            boolean isForgotten = application.dataLosses.stream()
                    .anyMatch(time -> failure.time() < time && time < report.requested());
            boolean isUnhandled =
                    failure.gap().map(gap -> hidesRecord(application, gap)).orElse(true);
            if (failure.confirmed() < report.requested() && isUnhandled && !isForgotten) {
                String kind = failure.gap().isPresent() ? "losses" : "failures";
                count("findings of " + kind);
                if (!isReported) {
                    violation(
                            "no finding of " + kind,
                            application,
                            "has acknowledged one at %s, but the report of %s omits it"
                                    .formatted(Timeline.format(failure.time()), Timeline.format(report.requested())));
                }
            }
        }
    }

    private boolean hidesRecord(Application application, Gap gap) {
        return timeline.writes.stream()
                .filter(each -> each.id != null && concerns(each, application))
                .filter(each -> !application.received.containsKey(each.label))
                .anyMatch(each -> gaps(timeline, application, each).anyMatch(gap::equals));
    }
}
