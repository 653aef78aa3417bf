package dev.rumor.trial.fleet;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/// Records whose instances each member has listed as healthy, and when. The member that answers is the *observer*.
final class Views {

    /// An answer, which is valid until the next one.
    ///
    /// @param healthy null while the observer is stopped on purpose
    record View(long nanos, Set<String> healthy) {

        boolean lacks(String member) {
            return healthy != null && !healthy.contains(member);
        }

        boolean listsAny(Set<String> members) {
            return healthy != null && !Collections.disjoint(healthy, members);
        }
    }

    private final Map<String, List<View>> history = new HashMap<>();

    synchronized void add(String observer, long nanos, Set<String> healthy) {
        if (!healthy.equals(current(observer).healthy())) {
            Set<String> shared = healthy.stream().map(String::intern).collect(Collectors.toUnmodifiableSet());
            historyOf(observer).add(new View(nanos, shared));
        }
    }

    /// After a crash, the clients of the observer have lost all instances.
    synchronized void ended(String observer, boolean isIntended) {
        historyOf(observer).add(new View(System.nanoTime(), isIntended ? null : Set.of()));
    }

    synchronized View current(String observer) {
        return historyOf(observer).getLast();
    }

    /// Begins with the view that was valid at the start.
    synchronized List<View> since(String observer, long start) {
        List<View> all = historyOf(observer);
        int first = all.size() - 1;
        while (first > 0 && all.get(first).nanos() - start > 0) {
            first--;
        }
        List<View> views = new ArrayList<>(all.subList(first, all.size()));
        views.set(0, new View(start, views.getFirst().healthy()));
        return views;
    }

    synchronized boolean allList(List<String> observers, String member) {
        return observers.stream().allMatch(each -> current(each).listsAny(Set.of(member)));
    }

    /// Whether these members list exactly each other.
    synchronized boolean agree(Set<String> members) {
        return members.stream().allMatch(each -> members.equals(current(each).healthy()));
    }

    /// The time of the newest answer of these observers.
    synchronized long lastChange(Set<String> observers) {
        return observers.stream().mapToLong(each -> current(each).nanos()).max().orElseThrow();
    }

    /// Returns the time after the start since which no observer lists a dead member, or nothing if one still does. A
    /// failed query proves nothing, so an answer counts only if it lists the observer itself.
    synchronized OptionalLong nanosUntilGone(Set<String> dead, Set<String> observers, long start) {
        long longest = 0;
        for (String observer : observers) {
            OptionalLong gone = OptionalLong.empty();
            for (View view : since(observer, start)) {
                if (view.listsAny(dead)) {
                    gone = OptionalLong.empty();
                } else if (gone.isEmpty() && view.listsAny(Set.of(observer))) {
                    gone = OptionalLong.of(view.nanos() - start);
                }
            }
            if (gone.isEmpty()) {
                return gone;
            }
            longest = Math.max(longest, gone.getAsLong());
        }
        return OptionalLong.of(longest);
    }

    private List<View> historyOf(String observer) {
        return history.computeIfAbsent(observer, _ -> new ArrayList<>(List.of(new View(0, null))));
    }
}
