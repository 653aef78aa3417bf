package dev.rumor.frameworks;

import dev.rumor.frameworks.History.Expectation;
import dev.rumor.frameworks.History.Read;
import dev.rumor.frameworks.History.Save;
import dev.rumor.frameworks.History.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Checks a finished history: no read is stale after a confirmed purge, no request fails, and each save keeps the
/// [Promise] of its time.
///
/// The limits must not depend on the speed of the machine. So the *delay* of a save excludes the time of a few usual
/// saves, and the stalls that the [StallMeter] has measured meanwhile. A wait for a lease or a deadline takes seconds
/// that neither of them explains. During an overload, single saves prove nothing, but their median must keep the limit.
final class Checker {

    /// The time in which a promise holds for an application.
    private record Period(String application, Span span, Situation situation) {}

    private record Situation(String phase, Promise promise) {}

    /// A daemon that has just started is slower than usual, and the more so on a slow processor.
    private static final int COLD_FACTOR = 5;

    /// Otherwise purges that always wait would excuse themselves.
    private static final long MAX_ALLOWANCE = 1_000;

    private final History history;
    private final List<Period> periods = new ArrayList<>();

    /// A save belongs to the most lenient of its situations.
    private final Map<Situation, List<Save>> groups = new LinkedHashMap<>();

    private final long allowance;

    Checker(History history) {
        this.history = history;
        Map<String, Long> ends = new HashMap<>();
        for (Expectation each : List.copyOf(history.expectations).reversed()) {
            Span span = new Span(each.start(), ends.getOrDefault(each.application(), Long.MAX_VALUE));
            periods.addFirst(new Period(each.application(), span, new Situation(each.phase(), each.promise())));
            ends.put(each.application(), each.start());
        }
        for (Save save : history.saves) {
            periodsOf(save).stream()
                    .map(Period::situation)
                    .max(Comparator.comparing(Situation::promise))
                    .ifPresent(each ->
                            groups.computeIfAbsent(each, _ -> new ArrayList<>()).add(save));
        }
        long usual = median(groups.keySet().stream()
                .filter(each -> each.promise == Promise.SUCCESS_AT_ONCE)
                .flatMap(each -> groups.get(each).stream())
                .map(each -> unstalled(each.span())));
        allowance = Math.min(MAX_ALLOWANCE, COLD_FACTOR * usual);
    }

    List<String> violations() {
        Stream<String> failures = history.failures.stream().map("failed request: "::concat);
        Stream<String> broken = groups.values().stream()
                .flatMap(List::stream)
                .filter(history::canJudge)
                .flatMap(this::brokenPromises);
        Stream<String> slow = groups.keySet().stream()
                .filter(each -> median(delays(groups.get(each))) > each.promise.limit.toMillis())
                .map(each -> "late median: " + each);
        return Stream.of(staleReads(), failures, broken, slow)
                .flatMap(each -> each)
                .toList();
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
        String text = "%s with a delay of %d ms, in %s".formatted(save, delay(save.span()), spanned);
        if (spanned.stream().noneMatch(each -> each.situation.promise.allows(save.isConfirmed()))) {
            return Stream.of("wrong result: " + text);
        }
        boolean isLate = spanned.stream().allMatch(each -> exceeds(save.span(), each))
                || spanned.stream().anyMatch(each -> exceeds(each.span.cut(save.span()), each));
        return isLate ? Stream.of("late purge: " + text) : Stream.of();
    }

    private List<Period> periodsOf(Save save) {
        return periods.stream()
                .filter(each -> each.application.equals(save.application()) && each.span.overlap(save.span()) > 0)
                .toList();
    }

    private boolean exceeds(Span span, Period period) {
        return delay(span) > period.situation.promise.limit.toMillis();
    }

    private Stream<Long> delays(List<Save> saves) {
        return saves.stream().map(each -> delay(each.span()));
    }

    private long delay(Span span) {
        return Math.max(0, unstalled(span) - allowance);
    }

    private long unstalled(Span span) {
        return span.length() - history.stalledIn(span);
    }

    /// A table of the saves in each situation, with times in milliseconds.
    List<String> report() {
        List<String> lines = new ArrayList<>();
        String format = "%-16s %-20s %6s %7s %10s %7s %8s %14s";
        lines.add(format.formatted(
                "phase", "promise", "saves", "judged", "confirmed", "median", "longest", "longest delay"));
        groups.forEach((situation, saves) -> lines.add(format.formatted(
                situation.phase,
                situation.promise,
                saves.size(),
                saves.stream().filter(history::canJudge).count(),
                saves.stream().filter(Save::isConfirmed).count(),
                median(saves.stream().map(each -> each.span().length())),
                saves.stream().mapToLong(each -> each.span().length()).max().orElseThrow(),
                delays(saves).max(Long::compare).orElseThrow())));
        long hits = history.reads.stream().filter(Read::isHit).count();
        lines.add("%d reads, %d hits".formatted(history.reads.size(), hits));
        return lines;
    }

    private static long median(Stream<Long> values) {
        List<Long> sorted = values.sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get((sorted.size() - 1) / 2);
    }
}
