package dev.rumor.protocol;

import dev.rumor.protocol.cluster.Member;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A refused daemon that runs with a copy of a member's data directory. The members that it contacts name it in their
/// own entries, so every node knows it.
///
/// @param address where the refused daemon listens
/// @param memberAddress where the member with this name listens
@NullMarked
public record Duplicate(String name, String address, String memberAddress) {

    /// The number of duplicates that one member names.
    public static final int MAX_PER_WITNESS = 8;

    /// The name of a detail whose value is `NAME ADDRESS`.
    public static String detail(int index) {
        return "duplicate-" + index;
    }

    /// The duplicates that have recently contacted a present member, sorted by name.
    public static List<Duplicate> in(Status status) {
        return status.members().stream()
                .filter(each -> each.reachability() != Status.Reachability.ABSENT)
                .flatMap(each -> namedBy(each.member()))
                .distinct()
                .sorted()
                .map(value -> value.split(" ", 2))
                .map(parts -> new Duplicate(parts[0], parts[1], addressOf(parts[0], status)))
                .toList();
    }

    private static Stream<String> namedBy(Member witness) {
        return IntStream.range(0, MAX_PER_WITNESS)
                .mapToObj(index -> witness.details().get(detail(index)))
                .takeWhile(value -> value.contains(" "));
    }

    private static String addressOf(String name, Status status) {
        return describe(status.members().stream()
                .filter(each -> each.member().name().equals(name))
                .flatMap(each -> each.member().addresses().stream())
                .toList());
    }

    public static String describe(List<String> addresses) {
        return addresses.isEmpty() ? "an unknown address" : addresses.getFirst();
    }
}
