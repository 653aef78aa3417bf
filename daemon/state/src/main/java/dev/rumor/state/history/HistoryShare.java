package dev.rumor.state.history;

import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// One part of a full history. The groups that use the most space lose their oldest values, so neither a few large
/// values nor many small ones displace all others.
@NullMarked
final class HistoryShare {

    /// An age class is the beginning of a `float`, so neighbours differ by about 1 %.
    private static final int AGE_SHIFT = 17;

    /// Enough for two years. Older values share the last class.
    private static final int AGES = 36 * 64;

    /// The bytes by group and age class: first those that exist, and after [#limit] those that may remain.
    private final Map<Group, long[]> groups = new LinkedHashMap<>();

    /// The values of a similar size in one of the [LargeFolders], or in none of them.
    record Group(String folder, int sizeClass) {

        /// Revisions without a value are all in this group.
        static final Group NAMES = new Group("", 0);

        /// The size classes begin at 0, 1 KiB, 8 KiB, 64 KiB and so on.
        static Group of(String folder, int valueBytes) {
            return new Group(folder, Math.ceilDiv(Integer.SIZE - Integer.numberOfLeadingZeros(valueBytes >> 10), 3));
        }
    }

    record Place(Group group, int age) {

        static Place of(Group group, long ageMillis) {
            int age = Float.floatToIntBits((float) Math.max(1, ageMillis)) - Float.floatToIntBits(1);
            return new Place(group, Math.min(age >>> AGE_SHIFT, AGES - 1));
        }
    }

    void add(Place place, long bytes) {
        groups.computeIfAbsent(place.group(), any -> new long[AGES])[place.age()] += bytes;
    }

    /// Adds the bytes of `source` at the places at which `limited` loses bytes, to [Group#NAMES].
    void addWhereLost(HistoryShare source, HistoryShare limited) {
        source.groups.forEach((group, ages) -> {
            for (int age = 0; age < AGES; age++) {
                if (ages[age] > 0 && limited.room(new Place(group, age)) < Long.MAX_VALUE) {
                    add(new Place(Group.NAMES, age), ages[age]);
                }
            }
        });
    }

    /// Gives each group the same space, and what it does not need to the others. Returns the unused bytes.
    long limit(long bytes) {
        List<long[]> smallestFirst = groups.values().stream()
                .sorted(Comparator.comparingLong(ages -> Arrays.stream(ages).sum()))
                .toList();
        long rest = bytes;
        for (int k = 0; k < smallestFirst.size(); k++) {
            rest -= keepNewest(smallestFirst.get(k), rest / (smallestFirst.size() - k));
        }
        return rest;
    }

    /// Returns the used bytes.
    private static long keepNewest(long[] ages, long bytes) {
        int firstLoss = AGES;
        long rest = bytes;
        for (int age = 0; age < AGES; age++) {
            if (ages[age] > rest) {
                ages[age] = rest;
                firstLoss = Math.min(firstLoss, age);
            }
            rest -= ages[age];
        }
        Arrays.fill(ages, 0, firstLoss, Long.MAX_VALUE); // commits add revisions during the pass
        return bytes - rest;
    }

    private long room(Place place) {
        long[] ages = groups.get(place.group());
        return ages == null ? Long.MAX_VALUE : ages[place.age()];
    }

    /// Returns whether these bytes may remain.
    boolean take(Place place, long bytes) {
        long room = room(place);
        if (bytes <= room && room < Long.MAX_VALUE) {
            add(place, -bytes);
        }
        return bytes <= room;
    }
}
