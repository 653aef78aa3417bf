package dev.rumor.trial.fleet;

import dev.rumor.trial.fleet.Views.View;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// The periods in which the instance of a healthy member was missing from the answers of another healthy member.
///
/// @param members the number of healthy members
/// @param nanos the length of the observation
record Losses(List<Gap> gaps, int members, long nanos) {

    record Gap(String observer, String missing, long nanos) {}

    static Losses among(Set<String> members, Views views, long start, long end) {
        List<Gap> gaps = new ArrayList<>();
        for (String observer : members) {
            List<View> answers = views.since(observer, start);
            answers.add(new View(Math.max(end, answers.getLast().nanos()), null));
            members.forEach(member -> addGaps(gaps, observer, member, answers));
        }
        return new Losses(gaps, members.size(), end - start);
    }

    private static void addGaps(List<Gap> gaps, String observer, String member, List<View> answers) {
        View first = null;
        for (View view : answers) {
            if (first == null && view.lacks(member)) {
                first = view;
            } else if (first != null && !view.lacks(member)) {
                gaps.add(new Gap(observer, member, view.nanos() - first.nanos()));
                first = null;
            }
        }
    }

    Outcome outcome() {
        if (gaps.isEmpty()) {
            return Outcome.correct("no loss");
        }
        Gap longest = Collections.max(gaps, Comparator.comparingLong(Gap::nanos));
        double total = gaps.stream().mapToLong(Gap::nanos).sum();
        long percent = Math.round(100 * total / nanos / distinct(gap -> List.of(gap.observer(), gap.missing())));
        return Outcome.wrong("%d of %d missing at %d members, for up to %s (%s at %s) and %d %% of the time"
                .formatted(
                        distinct(Gap::missing),
                        members,
                        distinct(Gap::observer),
                        Timing.text(Timing.seconds(longest.nanos())),
                        longest.missing(),
                        longest.observer(),
                        percent));
    }

    private long distinct(Function<Gap, Object> key) {
        return gaps.stream().map(key).distinct().count();
    }
}
