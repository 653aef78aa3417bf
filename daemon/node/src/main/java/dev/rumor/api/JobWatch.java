package dev.rumor.api;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/// The watch of a job of `rumor apply`.
///
/// @param prefixes the constructor sorts them, and drops each one that another one covers
@NullMarked
public record JobWatch(String name, List<String> prefixes, boolean isGate) {

    public JobWatch {
        List<String> disjoint = new ArrayList<>();
        for (String prefix : new TreeSet<>(prefixes)) {
            if (disjoint.isEmpty() || !prefix.startsWith(disjoint.getLast())) {
                disjoint.add(prefix);
            }
        }
        prefixes = List.copyOf(disjoint);
    }
}
