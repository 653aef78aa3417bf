package dev.rumor.frameworks;

import dev.rumor.frameworks.History.Expectation;
import dev.rumor.frameworks.History.Read;
import dev.rumor.frameworks.History.Save;
import dev.rumor.frameworks.History.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks a finished history: no read is stale after a confirmed purge, no request fails, and each save keeps the
/// [Promise] of its time.
///
/// The limits must not depend on the speed of the machine. So the delay of a save excludes the time of a usual save,
/// and the stalls that the [StallMeter] has measured meanwhile. A wait for a lease or a deadline takes seconds that
/// neither of them explains.
final class Checker {

    /// The time in which a promise holds for an application.
    private record Period(Expectation expectation, Span span) {}

    private final History history;
    private final List<Period> periods = new ArrayList<>();

    /// The median of the saves in the first phase, which has no fault.
    private final long usualSave;

    Checker(History history) {
        this.history = history;
        Map<String, Long> ends = new LinkedHashMap<>();
        for (Expectation each : List.copyOf(history.expectations).reversed()) {
            long end = ends.getOrDefault(each.application(), Long.MAX_VALUE);
            periods.addFirst(new Period(each, new Span(each.start(), end)));
            ends.put(each.application(), each.start());
        }
        usualSave = median(history.saves.stream()
                .filter(save -> periodsOf(save).stream().anyMatch(this::isInFirstPhase))
                .map(save -> save.span().length()));
    }

    List<String> violations() {
        Stream<String> failures = history.failures.stream().map("failed request: "::concat);
        Stream<String> broken = history.saves.stream().filter(history::canJudge).flatMap(this::brokenPromises);
        return Stream.of(staleReads(), failures, broken).flatMap(each -> each).toList();
    }

    private Stream<String> staleReads() {
        Map<Integer, List<Save>> confirmed =
                history.saves.stream().filter(Save::isConfirmed).collect(Collectors.groupingBy(Save::row));
        return history.reads.stream()
                .flatMap(read -> confirmed.getOrDefault(read.row(), List.of()).stream()
                        .filter(save -> save.span().end() < read.span().start() && save.version() > read.version())
                        .limit(1)
                        .map(save -> "stale read at %s: %s after %s".formatted(read.application(), read, save)));
    }

    /// A save can span several periods. It may spend no more than the limit in each, nor more than the largest limit
    /// in all, and one of them must allow its result.
    private Stream<String> brokenPromises(Save save) {
        List<Period> spanned = periodsOf(save);
        if (spanned.isEmpty()) {
            return Stream.of();
        }
        List<Promise> promises =
                spanned.stream().map(each -> each.expectation.promise()).toList();
        String text = "%s with a delay of %d ms, against %s"
                .formatted(
                        save,
                        delay(save.span()),
                        spanned.stream().map(Period::expectation).toList());
        if (promises.stream().noneMatch(each -> each.allows(save.isConfirmed()))) {
            return Stream.of("wrong result: " + text);
        }
        boolean isLate = promises.stream().allMatch(each -> exceeds(save.span(), each))
                || spanned.stream().anyMatch(each -> exceeds(each.span.cut(save.span()), each.expectation.promise()));
        return isLate ? Stream.of("late purge: " + text) : Stream.of();
    }

    private boolean exceeds(Span span, Promise promise) {
        return delay(span) > promise.limit.toMillis();
    }

    private long delay(Span span) {
        return Math.max(0, span.length() - history.stalledIn(span) - usualSave);
    }

    private List<Period> periodsOf(Save save) {
        return periods.stream()
                .filter(each -> each.expectation.application().equals(save.application()))
                .filter(each -> each.span.overlap(save.span()) > 0)
                .toList();
    }

    private boolean isInFirstPhase(Period period) {
        return period.expectation.phase().equals(history.expectations.element().phase());
    }

    /// A table of the saves by phase and promise, in milliseconds. A save counts for its most lenient promise.
    List<String> report() {
        Map<String, List<Save>> groups = new LinkedHashMap<>();
        for (Save save : history.saves) {
            periodsOf(save).stream()
                    .map(Period::expectation)
                    .max(Comparator.comparing(Expectation::promise))
                    .map(each -> "%-18s %-20s".formatted(each.phase(), each.promise()))
                    .ifPresent(label -> groups.computeIfAbsent(label, _ -> new ArrayList<>())
                            .add(save));
        }
        List<String> lines = new ArrayList<>();
        lines.add(" ".repeat(39) + "    saves   judged confirmed   median  longest  longest delay");
        groups.forEach((label, saves) -> lines.add("%s %8d %8d %9d %8d %8d %14d"
                .formatted(
                        label,
                        saves.size(),
                        saves.stream().filter(history::canJudge).count(),
                        saves.stream().filter(Save::isConfirmed).count(),
                        median(saves.stream().map(each -> each.span().length())),
                        saves.stream()
                                .mapToLong(each -> each.span().length())
                                .max()
                                .orElseThrow(),
                        saves.stream()
                                .mapToLong(each -> delay(each.span()))
                                .max()
                                .orElseThrow())));
        long hits = history.reads.stream().filter(Read::isHit).count();
        lines.add("%d reads, %d hits".formatted(history.reads.size(), hits));
        return lines;
    }

    private static long median(Stream<Long> values) {
        List<Long> sorted = values.sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get(sorted.size() / 2);
    }
}
